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
import java.util.stream.Collectors;

import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import org.jspecify.annotations.Nullable;

/**
 * The limit on the locks of one name that a call may acquire: {@code max-keys}.
 */
public final class KeyLimit {

	private KeyLimit() {
	}

	/**
	 * Checks the locks of a call. A key that is requested twice counts once.
	 * @param requests the locks, in any order
	 * @param settings the limits
	 * @throws InvalidLockKeyException if there are too many of one name
	 */
	public static void check(List<LockRequest> requests, LockSettings settings) {
		if (requests.size() > 1) {
			requests.stream()
				.collect(Collectors.groupingBy(LockRequest::name))
				.forEach((name, ofName) -> check(name, ofName,
						settings.resolve(name, ofName.get(0).options()).maxKeys()));
		}
	}

	private static void check(String name, List<LockRequest> requests, @Nullable Integer max) {
		if (max == null || max == 0 || requests.size() <= max) {
			return;
		}
		long keys = requests.stream().map(LockRequest::key).distinct().count();
		if (keys > max) {
			throw new InvalidLockKeyException("One call requests " + keys + " locks named '" + name + "', but at most "
					+ max + " are allowed; none was acquired. Next step: split the work, or set "
					+ "distributed-lock.locks." + name + ".max-keys");
		}
	}

}
