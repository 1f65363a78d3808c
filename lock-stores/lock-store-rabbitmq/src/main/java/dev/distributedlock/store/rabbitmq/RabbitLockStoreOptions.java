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
package dev.distributedlock.store.rabbitmq;

import java.time.Duration;
import java.util.Objects;

import dev.distributedlock.internal.Padding;

/**
 * Options for a {@link RabbitLockStore}.
 *
 * @param stream the log stream, which all instances share; snapshots are stored under the
 * same name with the suffix {@code -snapshots}
 * @param createStreams whether to create streams that do not exist
 * @param responseTimeout how long to wait for a response
 */
public record RabbitLockStoreOptions(String stream, boolean createStreams, Duration responseTimeout) {

	public RabbitLockStoreOptions {
		Objects.requireNonNull(stream, "'stream' must not be null");
		if (stream.isBlank()) {
			throw new IllegalArgumentException("'stream' must not be blank");
		}
		Padding.reject("stream", stream);
		if (responseTimeout.isNegative() || responseTimeout.isZero()) {
			throw new IllegalArgumentException("'responseTimeout' must be positive but was " + responseTimeout);
		}
	}

	/**
	 * Returns the default options: the stream {@code distributed-locks}, created if it
	 * does not exist.
	 * @return the options
	 */
	public static RabbitLockStoreOptions defaults() {
		return new RabbitLockStoreOptions("distributed-locks", true, Duration.ofSeconds(5));
	}

	/**
	 * Returns a copy with the given stream.
	 * @param stream the stream
	 * @return the copy
	 */
	public RabbitLockStoreOptions withStream(String stream) {
		return new RabbitLockStoreOptions(stream, this.createStreams, this.responseTimeout);
	}

	/**
	 * Returns a copy that expects the streams to exist.
	 * @return the copy
	 */
	public RabbitLockStoreOptions withExistingStreams() {
		return new RabbitLockStoreOptions(this.stream, false, this.responseTimeout);
	}

	/**
	 * Returns a copy with the given response timeout.
	 * @param responseTimeout how long to wait for a response
	 * @return the copy
	 */
	public RabbitLockStoreOptions withResponseTimeout(Duration responseTimeout) {
		return new RabbitLockStoreOptions(this.stream, this.createStreams, responseTimeout);
	}

	String snapshotStream() {
		return this.stream + "-snapshots";
	}

}
