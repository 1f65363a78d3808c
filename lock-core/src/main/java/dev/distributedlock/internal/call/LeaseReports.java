/*
 * Copyright 2026-present the original author or authors.
 *
 * Licensed under the Apache License, Version 2.0 (the "License");
 * you may not use this file except in compliance with the License.
 * You may obtain a copy of the License at
 *
 *      https://www.apache.org/licenses/LICENSE-2.0
 *
 * Unless required by applicable law or agreed to in writing, software
 * distributed under the License is distributed on an "AS IS" BASIS,
 * WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
 * See the License for the specific language governing permissions and
 * limitations under the License.
 */
package dev.distributedlock.internal.call;

import java.util.Map;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.StaleTokenException;

/**
 * What a {@link LockLease} reports to logs and listeners.
 */
public interface LeaseReports {

	/** For the leases of a custom registry, and for mocks. */
	LeaseReports NONE = new LeaseReports() {
	};

	/**
	 * Returns the reports of a lease.
	 * @param lease any lease
	 * @return the reports
	 */
	static LeaseReports of(LockLease lease) {
		return (lease instanceof LeaseReports own) ? own : NONE;
	}

	/**
	 * Notifies the {@linkplain LockListener#staleWrite listeners} of the registry that a
	 * resource has rejected the fencing token of the lease.
	 * @param rejection the exception for the holder
	 */
	default void staleWrite(StaleTokenException rejection) {
	}

	/**
	 * Returns the MDC entries of a thread that {@linkplain LockContext runs under} the
	 * lease.
	 * @return the entries, none by default
	 */
	default Map<String, String> mdc() {
		return Map.of();
	}

}
