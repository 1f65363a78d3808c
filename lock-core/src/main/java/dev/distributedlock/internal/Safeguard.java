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
package dev.distributedlock.internal;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A check or protection that inspects another library. Its failure does not fail a call,
 * and is logged once. Thread-safe.
 */
public final class Safeguard {

	private static final Logger logger = LoggerFactory.getLogger(Safeguard.class);

	private final String consequence;

	private final AtomicBoolean warned = new AtomicBoolean();

	/**
	 * Creates a safeguard that has not failed.
	 * @param consequence what no longer works after a failure
	 */
	public Safeguard(String consequence) {
		this.consequence = consequence;
	}

	/**
	 * Runs an inspection.
	 * @param <T> the type of its result
	 * @param inspection the inspection
	 * @return the result, empty if it is {@code null} or the inspection failed
	 */
	public <T> Optional<T> get(Supplier<@Nullable T> inspection) {
		try {
			return Optional.ofNullable(inspection.get());
		}
		catch (RuntimeException | LinkageError ex) {
			failed(ex);
			return Optional.empty();
		}
	}

	/**
	 * Reports a failure.
	 * @param failure the cause, if there is one
	 */
	public void failed(@Nullable Throwable failure) {
		if (!this.warned.getAndSet(true)) {
			logger.warn("{}. If another library was upgraded, compare its version with {}", this.consequence,
					Guides.URL + "reference/compatibility.md#tested-versions", failure);
		}
	}

}
