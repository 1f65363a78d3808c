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

import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.MarkerFactory;

/**
 * Logs lock events under a single, stable logger name: acquisition and release at DEBUG,
 * contention at TRACE. State changes are logged once, by the code that detects them,
 * under the same name.
 */
final class LoggingListener implements LockListener {

	/** The name of the logger. */
	static final String NAME = "dev.distributedlock.locks";

	// Event markers. Filters, alerts and structured logs can refer to them, while
	// the messages may change.

	static final Marker WAITING = MarkerFactory.getMarker("lock-waiting");

	static final Marker ACQUIRED = MarkerFactory.getMarker("lock-acquired");

	static final Marker NOT_ACQUIRED = MarkerFactory.getMarker("lock-not-acquired");

	static final Marker RENEWED = MarkerFactory.getMarker("lock-renewed");

	static final Marker RENEWAL_FAILED = MarkerFactory.getMarker("lock-renewal-failed");

	static final Marker RELEASED = MarkerFactory.getMarker("lock-released");

	static final Marker RELEASE_FAILED = MarkerFactory.getMarker("lock-release-failed");

	static final Marker LOST = MarkerFactory.getMarker("lock-lost");

	static final Marker OVERDUE = MarkerFactory.getMarker("lock-overdue");

	static final Marker ABANDONED = MarkerFactory.getMarker("lock-abandoned");

	static final Marker DEADLOCK = MarkerFactory.getMarker("lock-deadlock");

	static final Marker POOL = MarkerFactory.getMarker("lock-connection-pool");

	static final Marker SHUTDOWN = MarkerFactory.getMarker("lock-shutdown");

	static final Marker STORE_FAILED = MarkerFactory.getMarker("lock-store-failed");

	static final Marker STORE_WORKS = MarkerFactory.getMarker("lock-store-works");

	private static final Logger logger = LoggerFactory.getLogger(NAME);

	private static final int MAX_NAMES = 1_000;

	private final LockKeyDisplay keys;

	private final Set<String> closedElsewhere = ConcurrentHashMap.newKeySet();

	LoggingListener(LockKeyDisplay keys) {
		this.keys = keys;
	}

	@Override
	public void waitStarted(LockRequest request) {
		if (logger.isTraceEnabled()) {
			logger.trace(WAITING, "Waiting for lock {} ({})", describe(request), request.mode());
		}
	}

	@Override
	public void acquired(LockLease lease, Duration waited) {
		if (logger.isDebugEnabled()) {
			logger.debug(ACQUIRED, "Acquired lock {} after {}, with token {}", describe(lease),
					LockMessages.duration(waited), lease.token());
		}
	}

	@Override
	public void notAcquired(LockRequest request, DistributedLockException failure, Duration waited) {
		if (logger.isTraceEnabled()) {
			String holder = Arrays.stream(failure.getSuppressed())
				.filter(Rejections.HeldBy.class::isInstance)
				.map((heldBy) -> ". " + heldBy.getMessage())
				.collect(Collectors.joining());
			logger.trace(NOT_ACQUIRED, "Lock {} not acquired after {}: {}{}", describe(request),
					LockMessages.duration(waited), failure.getMessage(), holder);
		}
	}

	@Override
	public void renewed(LockLease lease) {
		if (logger.isTraceEnabled()) {
			logger.trace(RENEWED, "Renewed lock {}, valid for another {}", describe(lease),
					LockMessages.duration(lease.remaining()));
		}
	}

	@Override
	public void ended(LockLease lease, Duration held, Outcome outcome) {
		if (logger.isDebugEnabled()) {
			logger.debug(RELEASED, "{} lock {} after {}, with token {}", switch (outcome) {
				case RELEASED -> "Released";
				case LOST -> "Closed lost";
				case UNCONFIRMED -> "Released (unconfirmed)";
			}, describe(lease), LockMessages.duration(held), lease.token());
		}
	}

	@Override
	public void closedElsewhere(LockLease lease, String acquirer, String closer) {
		if (this.closedElsewhere.size() < MAX_NAMES && this.closedElsewhere.add(lease.name())) {
			logger.warn("Lock '{}' was acquired by thread '{}' and its lease closed by thread '{}', without "
					+ "LockLease.detach(). It is released, but until then another acquisition of the same key by "
					+ "thread '{}' would have been nested. Call detach() on the lease before handing it to another "
					+ "thread. Logged once per lock", lease.name(), acquirer, closer, acquirer);
		}
	}

	private String describe(LockRequest request) {
		return this.keys.describe(request.name(), request.key());
	}

	private String describe(LockLease lease) {
		return this.keys.describe(lease.name(), lease.key());
	}

}
