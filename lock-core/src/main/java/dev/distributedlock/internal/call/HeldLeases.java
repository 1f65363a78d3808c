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

import java.util.ArrayList;
import java.util.List;

import dev.distributedlock.LockLease;

/**
 * The leases that a call holds while it waits for another lock. They are listed only if
 * the wait lasts long enough to be a deadlock, so that the cost of a call does not grow
 * with their number.
 */
@FunctionalInterface
public interface HeldLeases {

	/** No leases. A call that passes this instance is not watched for deadlocks. */
	HeldLeases NONE = List::of;

	/**
	 * Lists the leases. May be called by any thread, and is accurate only while the call
	 * waits.
	 * @return the leases
	 */
	List<LockLease> list();

	/**
	 * Adds further leases.
	 * @param others the further leases
	 * @return the leases of both
	 */
	default HeldLeases and(HeldLeases others) {
		if (this == NONE || others == NONE) {
			return (this == NONE) ? others : this;
		}
		return () -> {
			List<LockLease> all = new ArrayList<>(list());
			all.addAll(others.list());
			return all;
		};
	}

	/**
	 * Returns an instance for leases that are already listed.
	 * @param leases the leases, which must not change
	 * @return the instance
	 */
	static HeldLeases of(List<LockLease> leases) {
		return leases.isEmpty() ? NONE : () -> leases;
	}

}
