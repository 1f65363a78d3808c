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
package dev.distributedlock.benchmarks.rival;

import java.time.Duration;
import java.util.Map;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.benchmarks.rival.Library.Held;
import dev.distributedlock.benchmarks.rival.Library.Instance;
import org.jspecify.annotations.Nullable;

/**
 * An application with the starter of this library.
 */
final class OurInstance implements Instance {

	private final OurApplication application;

	OurInstance(String url, Duration lease) {
		this(new OurApplication(url, null, Map.of("distributed-lock.defaults.lease-time", lease.toMillis() + "ms")));
	}

	OurInstance(OurApplication application) {
		this.application = application;
	}

	@Override
	public @Nullable Held lock(String key, Duration wait) {
		return lock(LockRequest.of("orders", key).waitTime(wait));
	}

	@Override
	public @Nullable Held lockFairly(String key, Duration wait) {
		return lock(LockRequest.of("orders", key).waitTime(wait).fair(true));
	}

	private @Nullable Held lock(LockRequest request) {
		return this.application.registry().tryAcquire(request).map(Lease::new).orElse(null);
	}

	@Override
	public long token(String key) {
		try (LockLease lease = this.application.registry().acquire(LockRequest.of("orders", key))) {
			return lease.token();
		}
	}

	@Override
	public void close() {
		this.application.close();
	}

	private static final class Lease implements Held {

		private final LockLease lease;

		Lease(LockLease lease) {
			this.lease = lease;
		}

		@Override
		public boolean look() {
			return this.lease.isValid();
		}

		@Override
		public boolean isKnownInvalid() {
			return !this.lease.isValid();
		}

		@Override
		public boolean onLost(Runnable listener) {
			this.lease.onLost((event) -> listener.run());
			return true;
		}

		@Override
		public void unlock() {
			this.lease.close();
		}

	}

}
