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
package dev.distributedlock.engine;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * Creates the owner ids of one registry, which are unique among all instances.
 * Thread-safe.
 */
final class OwnerIds {

	private final Supplier<String> instanceIds;

	/**
	 * Created lazily, because several instances may be restored from the same JVM image.
	 */
	private final AtomicReference<@Nullable String> ownerPrefix = new AtomicReference<>();

	private final AtomicLong ownerNumbers = new AtomicLong();

	OwnerIds(Supplier<String> instanceIds) {
		this.instanceIds = instanceIds;
	}

	String next() {
		String prefix = this.ownerPrefix.get();
		if (prefix == null) {
			prefix = this.ownerPrefix.updateAndGet((known) -> (known != null) ? known : this.instanceIds.get() + '-');
		}
		// Before JIT warm-up, this is faster than a StringBuilder that has to grow.
		return Objects.requireNonNull(prefix).concat(Long.toString(this.ownerNumbers.incrementAndGet(), 36));
	}

	boolean isOwn(String owner) {
		String prefix = this.ownerPrefix.get();
		return prefix != null && owner.startsWith(prefix);
	}

}
