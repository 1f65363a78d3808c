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
package dev.distributedlock.benchmarks.interfaces;

import java.util.Locale;

/**
 * An interface through which an application locks, and the peer that it is compared with.
 */
enum Api {

	ANNOTATION("`RLock` aspect"),

	OPERATIONS("`RLock` aspect"),

	TRANSACTIONAL("`RLock` aspect"),

	FENCING("`RLock` aspect, no guard"),

	SHARED("`RReadWriteLock`"),

	FAIR("fair `RLock`"),

	PERMITS("`RPermitExpirableSemaphore`"),

	FUTURE("`RLock` aspect"),

	MONO("`RLockReactive`"),

	SUSPENDING("`RLockReactive`"),

	WITH_LOCK("`RLockReactive`"),

	IN_TRANSACTION("advisory lock"),

	KEYS("multi-lock"),

	FLUX("`RLockReactive`"),

	FLOW("`RLockReactive`"),

	IDEMPOTENT("unique key"),

	JOB("ShedLock");

	private final String peer;

	Api(String peer) {
		this.peer = peer;
	}

	String peer() {
		return this.peer;
	}

	/** Returns the name in settings and tables. */
	String label() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

	/** Returns the {@code distributed-lock.store} of the application. */
	String store() {
		return (this == JOB) ? "jdbc" : "redis";
	}

	/** Returns whether calls can lock distinct keys. A job has only its name. */
	boolean hasKeys() {
		return this != JOB;
	}

}
