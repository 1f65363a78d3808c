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

import java.util.List;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;

/**
 * The leases that a reactive transaction keeps. Its calls may run in parallel, so it can
 * get further ones while a call waits.
 */
@FunctionalInterface
public interface CallTransaction {

	/** There is no such transaction. */
	CallTransaction NONE = (key) -> List.of();

	/**
	 * Returns the leases for a key. May be called by any thread.
	 * @param key the key
	 * @return the leases that are kept now
	 */
	List<LockLease> of(LockKey key);

}
