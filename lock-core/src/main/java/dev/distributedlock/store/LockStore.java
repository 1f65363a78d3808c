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
package dev.distributedlock.store;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.StoredLock;
import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.Nullable;

/**
 * A store that can hold locks. The engine adds waiting, queueing, renewal, re-entrancy
 * and loss detection, in the same way for every store.
 * <p>
 * A store implements {@link #name}, {@link #acquire}, {@link #renew} and
 * {@link #release}. Everything else has a default, and {@link #traits} describes the
 * store's optional features. Decorators should extend {@link DelegatingLockStore}, which
 * preserves them.
 * <p>
 * <strong>Contract.</strong> No method waits for a lock to become free, and none blocks
 * the calling thread on I/O; {@link BlockingCalls} adapts drivers that do. Every method
 * is idempotent for the same owner, because a response may be lost after the store has
 * executed the command. A returned stage always completes. It fails with
 * {@link LockStoreException}, including for exceptions of the client library, and the
 * outcome is then unknown. Implementations are thread-safe.
 * <p>
 * <strong>Identity.</strong> An owner is one acquisition of one lock by one instance; its
 * id is never used for another key, another instance or a later acquisition. A grant is
 * identified by the owner together with the first of its tokens, and renewals and
 * releases refer to both. A store that has lost its data may grant the lock to the same
 * owner again if an attempt arrives late. That is a different grant, and renewals and
 * releases of the lost one do not affect it.
 * <p>
 * <strong>Expiry.</strong> A grant is valid for its lease, counted from before the
 * command was sent. The store frees the lock when the lease has passed since the last
 * grant or renewal, and no earlier.
 */
public interface LockStore extends AutoCloseable {

	/**
	 * A wildcard for the first token of a grant that matches any grant of the owner. Used
	 * for attempts whose outcome is unknown.
	 */
	long ANY_GRANT = 0;

	/** The key prefix of a store for which none is set. */
	String DEFAULT_KEY_PREFIX = "lock";

	/**
	 * Returns the name of this kind of store, as in {@code distributed-lock.store}.
	 * @return the name, constant and lower case
	 */
	String name();

	/**
	 * Returns the features and limits of this store.
	 * @return the traits, constant
	 */
	default StoreTraits traits() {
		return StoreTraits.PLAIN;
	}

	/**
	 * Returns a store with the same keys as one that is auto-configured with the given
	 * {@code distributed-lock.key-prefix}. The result takes ownership of this store, so
	 * call this method only on a new store, and then use and close only the result. If
	 * the result is a bean, the property does not apply to it.
	 * <p>
	 * Only stores with {@link StoreFeature#KEY_PREFIX} need to override this method.
	 * @param keyPrefix the key prefix, which replaces the current one
	 * @return the store to use instead of this one
	 * @throws IllegalArgumentException if the store does not accept the prefix
	 * @throws UnsupportedOperationException if the prefix cannot be replaced, as with the
	 * Redis stores, whose constructors require it
	 */
	default LockStore withKeyPrefix(String keyPrefix) {
		if (traits().has(StoreFeature.KEY_PREFIX)) {
			throw new UnsupportedOperationException("Cannot set the key prefix '" + keyPrefix + "': the store '"
					+ name() + "' already has one. Pass the prefix to its constructor. If it wraps other stores, "
					+ "set the prefix on those");
		}
		return new ExplicitPrefixLockStore(this, keyPrefix);
	}

	/**
	 * Tries once to acquire a lock. If the owner already holds it, the same grant is
	 * returned with a new lease.
	 * @param command what to acquire
	 * @return {@link AcquireResult.Acquired} or {@link AcquireResult.Denied}
	 */
	CompletionStage<AcquireResult> acquire(AcquireCommand command);

	/**
	 * Extends a lock to at least a lease time from now, and never shortens it. A lease
	 * below the store's minimum is rounded up.
	 * @param key the lock
	 * @param owner the owner, which must hold it
	 * @param token the first token of the grant, or {@link #ANY_GRANT}
	 * @param lease the lease time
	 * @return {@code false} if the owner does not, or no longer, hold the lock by this
	 * grant; another grant to the owner is not affected
	 */
	CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease);

	/**
	 * Renews several locks as {@link #renew} does. Locks are renewed independently of
	 * each other: a failure, or a part of the store that does not respond, does not
	 * affect the results for other locks. Override this method if the store can renew
	 * many locks with few commands.
	 * @param commands what to renew; the most urgent first
	 * @return one stage for each command, in the same order
	 */
	default List<CompletionStage<Boolean>> renewAll(List<RenewCommand> commands) {
		List<CompletionStage<Boolean>> responses = new ArrayList<>(commands.size());
		for (RenewCommand command : commands) {
			CompletionStage<Boolean> response;
			try {
				response = Objects.requireNonNull(
						renew(command.key(), command.owner(), command.token(), command.lease()),
						"it returned no stage");
			}
			catch (Throwable ex) {
				response = CompletableFuture.failedStage(ex);
			}
			responses.add(response);
		}
		return responses;
	}

	/**
	 * Releases a lock and removes all data of the grant. An owner that waits in the
	 * store's {@linkplain StoreFeature#QUEUE queue} is removed from it.
	 * @param key the lock
	 * @param owner the owner, which must hold it
	 * @param token the first token of the grant, or {@link #ANY_GRANT}
	 * @return {@code false} if the owner does not, or no longer, hold the lock by this
	 * grant; another grant to the owner is not affected
	 */
	CompletionStage<Boolean> release(LockKey key, String owner, long token);

	/**
	 * Releases a lock, regardless of the grant by which the owner holds it.
	 * @param key the lock
	 * @param owner the owner, which must hold it
	 * @return {@code false} if the owner does not, or no longer, hold the lock
	 */
	default CompletionStage<Boolean> release(LockKey key, String owner) {
		return release(key, owner, ANY_GRANT);
	}

	/**
	 * Shortens the grant of an owner so that it expires after the given time, if it would
	 * otherwise last longer. The owner has finished its work, and the lock stays held
	 * only for the rest of its minimum hold time. The grant keeps its tokens, and the
	 * lock is never free before that time. The owner still releases it afterwards, unless
	 * its instance dies. The default implementation does nothing. This is safe but
	 * violates the contract: the lock of a dead instance then becomes free only when its
	 * lease expires.
	 * @param key the lock
	 * @param owner the owner, which must hold it
	 * @param rest the remaining time; a store that rounds must round up
	 * @return whether the owner holds the lock, and for no longer than that time
	 */
	default CompletionStage<Boolean> shorten(LockKey key, String owner, Duration rest) {
		return CompletableFuture.completedStage(false);
	}

	/**
	 * Releases a lock and makes an attempt for another owner of this instance, atomically
	 * if the store supports it. Owners that are already queued take precedence. By
	 * default, the two steps run one after the other.
	 * @param previous the owner whose grant ends
	 * @param token the first token of that grant, or {@link #ANY_GRANT}
	 * @param next the attempt, for the same lock
	 * @return the outcome of both steps; fails if it is unknown
	 */
	default CompletionStage<Exchange> exchange(String previous, long token, AcquireCommand next) {
		return release(next.key(), previous, token)
			.thenCompose((released) -> acquire(next).thenApply((result) -> new Exchange(released, result)));
	}

	/**
	 * Ensures that every later grant of a lock has larger tokens than a given one. Only
	 * supported with {@link StoreFeature#TOKEN_FLOOR}.
	 * @param key the lock
	 * @param owner the owner, which must hold it
	 * @param token the token to exceed
	 * @return {@code false} if the owner does not, or no longer, hold the lock
	 */
	default CompletionStage<Boolean> raiseTokens(LockKey key, String owner, long token) {
		return CompletableFuture
			.failedStage(new UnsupportedOperationException("'" + name() + "' does not support a token floor"));
	}

	/**
	 * Starts to deliver messages. Called before the first attempt of a registry if the
	 * store reports {@linkplain StoreFeature#LOSSES losses}, otherwise when a waiting
	 * attempt is denied for the first time or, with {@link StoreFeature#REVOCATION}, when
	 * a lock has been held for a second. Returns immediately, possibly before the
	 * connection is established, and does not throw if the store is unavailable. Several
	 * listeners may subscribe. By default nothing is delivered.
	 * @param listener receives messages for owners of this instance
	 * @return the subscription
	 */
	default Subscription subscribe(StoreListener listener) {
		return () -> {
		};
	}

	/**
	 * Starts to report the losses that this instance detects without messages from the
	 * server, for example when it cannot restore a grant after a failover. Called when a
	 * registry is created, which may never {@linkplain #subscribe subscribe}. Must not
	 * connect or block. By default nothing is reported.
	 * @param listener receives {@link StoreListener#lost}, on any thread
	 * @return removes the listener
	 */
	default Subscription addLossListener(StoreListener listener) {
		return () -> {
		};
	}

	/**
	 * Looks up the holder of a lock. Only useful with {@link StoreFeature#HOLDER}.
	 * @param key the lock
	 * @return the holder, empty if the lock is free or if the store does not support this
	 */
	default CompletionStage<Optional<LockHolder>> holder(LockKey key) {
		return CompletableFuture.completedStage(Optional.empty());
	}

	/**
	 * Lists locks that are held or waited for, in any order. Locks that change during the
	 * call may be missing. The cost may grow with the size of the store, so this is meant
	 * for operators and for occasional checks. Only with
	 * {@link StoreFeature#ADMINISTRATION}.
	 * @param within restricts the result to this key and the keys that start with its
	 * parts, such as all locks with one name; {@code null} for all
	 * @param limit the maximum number of locks to return
	 * @return the locks
	 */
	default CompletionStage<List<StoredLock>> list(@Nullable LockKey within, int limit) {
		return CompletableFuture.failedStage(new UnsupportedOperationException("'" + name() + "' cannot list locks"));
	}

	/**
	 * Revokes a grant of any instance, as if its lease had expired: the next owner gets
	 * the lock, with larger tokens. The previous owner detects this immediately with
	 * {@link StoreFeature#REVOCATION}, otherwise at its next renewal. Only with
	 * {@link StoreFeature#ADMINISTRATION}.
	 * @param key the lock
	 * @param token one of the tokens of the grant
	 * @return {@code false} if the lock is not held by a grant with that token
	 */
	default CompletionStage<Boolean> revoke(LockKey key, long token) {
		return CompletableFuture
			.failedStage(new UnsupportedOperationException("'" + name() + "' cannot revoke grants"));
	}

	/**
	 * Probes the store with one cheap round trip. Fails if the store cannot currently
	 * grant a lock, for example because it is unreachable, read-only or still loading.
	 * Only useful with {@link StoreFeature#PROBE}.
	 * @return details for operators, such as the store's version and mode, without
	 * credentials or other secrets
	 */
	default CompletionStage<Map<String, Object>> probe() {
		return CompletableFuture.completedStage(Map.of());
	}

	/**
	 * Returns the sleep state of this store.
	 * @return the state, always the same object
	 * @hidden
	 */
	@Internal
	default StoreSleep sleepState() {
		return StoreSleep.NEVER;
	}

	/**
	 * Describes the connections and the waiting commands of this client, for the message
	 * of a timeout. Does not block.
	 * @return a short phrase, or an empty string
	 * @hidden
	 */
	@Internal
	default String describeLoad() {
		return "";
	}

	/**
	 * Releases the store's own resources: threads and subscriptions. Locks that are still
	 * held end as if the instance had crashed. Further calls have no effect. Objects
	 * supplied by the application, such as a client, stay open.
	 */
	@Override
	default void close() {
	}

	/**
	 * The outcome of an exchange.
	 *
	 * @param released whether the previous owner still held the lock by that grant
	 * @param next the outcome of the attempt; {@code null} if it has to be repeated,
	 * because the store releases locks but grants none at present
	 */
	record Exchange(boolean released, @Nullable AcquireResult next) {
	}

	/** A subscription that can be ended. */
	@FunctionalInterface
	interface Subscription extends AutoCloseable {

		/** Ends the subscription. */
		@Override
		void close();

	}

}
