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
package dev.distributedlock.actuate.endpoint;

import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockStoreException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.MarkerFactory;

import org.springframework.boot.actuate.audit.AuditEvent;

/**
 * Revokes grants on behalf of operators. Each revocation is logged and reported as an
 * {@link AuditEvent}, even if the store did not confirm it.
 */
public final class LockRevocation {

	/** The type of the audit events. */
	public static final String AUDIT_TYPE = "DISTRIBUTED_LOCK_REVOKED";

	private static final Logger logger = LoggerFactory.getLogger(LockRevocation.class);

	/** The name of the event in the log. */
	private static final Marker REVOKED = MarkerFactory.getMarker("lock-revoked");

	private static final String UNKNOWN = "unknown";

	/**
	 * The maximum number of locks to scan when looking for a lock with several holders.
	 */
	private static final int SEARCHED = 1000;

	private final boolean enabled;

	private final LockMonitor monitor;

	private final LockKeyDisplay keys;

	private final Consumer<AuditEvent> audit;

	/**
	 * Creates an instance.
	 * @param enabled whether grants may be revoked
	 * @param monitor performs the revocation
	 * @param keys how keys are shown in the log and in audit events
	 * @param audit receives the audit events
	 */
	public LockRevocation(boolean enabled, LockMonitor monitor, LockKeyDisplay keys, Consumer<AuditEvent> audit) {
		this.enabled = enabled;
		this.monitor = Objects.requireNonNull(monitor, "'monitor' must not be null");
		this.keys = Objects.requireNonNull(keys, "'keys' must not be null");
		this.audit = Objects.requireNonNull(audit, "'audit' must not be null");
	}

	boolean isEnabled() {
		return this.enabled;
	}

	/**
	 * Revokes a grant.
	 * @param key the identity of the lock
	 * @param names the names that may be logged
	 * @param token a token of the grant
	 * @param principal the user who requested the revocation, {@code null} if unknown
	 * @param instance the name of this instance, {@code null} if it has none
	 * @return the name of the instance that held the lock, empty if no grant has the
	 * token
	 */
	Optional<String> revoke(LockKey key, KnownNames names, long token, @Nullable String principal,
			@Nullable String instance) {
		String shown = names.identity(key, this.keys);
		String operator = Objects.requireNonNullElse(principal, UNKNOWN);
		String holder = (instance != null && isHeldHere(key, token)) ? instance : findHolder(key, token);
		try {
			if (!this.monitor.revokeGrant(key, token)) {
				return Optional.empty();
			}
		}
		catch (LockStoreException ex) {
			logger.warn(REVOKED, "Lock {} may have been revoked: the store did not confirm it "
					+ "(holder '{}', token {}, requested by '{}')", shown, holder, token, operator);
			publish(principal, names.nameOf(key), shown, token, holder, /* confirmed= */ false);
			throw ex;
		}
		logger.warn(REVOKED, "Lock {} was revoked, but its holder may still be working "
				+ "(holder '{}', token {}, requested by '{}')", shown, holder, token, operator);
		publish(principal, names.nameOf(key), shown, token, holder, /* confirmed= */ true);
		return Optional.of(holder);
	}

	private void publish(@Nullable String principal, @Nullable String name, String key, long token, String holder,
			boolean confirmed) {
		String known = Objects.requireNonNullElse(name, UNKNOWN);
		this.audit.accept(new AuditEvent(principal, AUDIT_TYPE,
				Map.of("name", known, "key", key, "token", token, "holder", holder, "confirmed", confirmed)));
	}

	/** A store may list a group of holders with only the token of its oldest member. */
	private boolean isHeldHere(LockKey key, long token) {
		return this.monitor.held().stream().anyMatch((held) -> held.key().equals(key) && held.token() == token);
	}

	private String findHolder(LockKey key, long token) {
		Optional<LockHolder> first = this.monitor.findHolder(key);
		if (first.isPresent() && first.get().others() == 0) {
			return first.get().instance();
		}
		try {
			// A grant has a range of tokens, of which the store returns the first.
			return this.monitor.stored(key, SEARCHED)
				.stream()
				.filter((lock) -> lock.key().equals(key))
				.flatMap((lock) -> lock.holders().stream())
				.filter((holder) -> holder.token() <= token)
				.max(Comparator.comparingLong(LockHolder::token))
				.map(LockHolder::instance)
				.orElse(UNKNOWN);
		}
		catch (LockStoreException ex) {
			// A store with a lot of other data may be too slow to list locks and still be
			// able to revoke a grant.
			return UNKNOWN;
		}
	}

}
