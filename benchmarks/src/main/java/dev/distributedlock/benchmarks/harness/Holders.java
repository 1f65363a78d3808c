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
package dev.distributedlock.benchmarks.harness;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Counts the holds during which the same lock was granted again, while both holders
 * considered it valid.
 */
public final class Holders {

	private final List<Hold> current = new ArrayList<>();

	private final Set<Hold> overlapped = new HashSet<>();

	/**
	 * Records the start of a hold.
	 * @param key the lock
	 * @param valid whether the holder considers the lock valid; must not block
	 * @return records the end of the hold; to be run before the release
	 */
	public synchronized Runnable enter(String key, BooleanSupplier valid) {
		for (Hold other : this.current) {
			if (other.key.equals(key) && other.valid.getAsBoolean() && valid.getAsBoolean()) {
				this.overlapped.add(other);
			}
		}
		Hold hold = new Hold(key, valid);
		this.current.add(hold);
		return () -> leave(hold);
	}

	private synchronized void leave(Hold hold) {
		this.current.remove(hold);
	}

	public synchronized int withSecondHolder() {
		return this.overlapped.size();
	}

	/** Not a record, because two holds of the same key are different holds. */
	private static final class Hold {

		private final String key;

		private final BooleanSupplier valid;

		private Hold(String key, BooleanSupplier valid) {
			this.key = key;
			this.valid = valid;
		}

	}

}
