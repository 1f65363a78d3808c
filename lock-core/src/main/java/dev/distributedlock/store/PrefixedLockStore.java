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
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.StoredLock;
import dev.distributedlock.internal.Internal;
import dev.distributedlock.internal.Padding;
import org.jspecify.annotations.Nullable;

/**
 * A decorator that prefixes all keys, so that its locks are independent of those of
 * applications with a different prefix or none. The prefix counts toward the
 * {@linkplain LockKey#MAX_BYTES length} of a key. It is only visible in the store itself.
 *
 * @hidden
 */
@Internal
public final class PrefixedLockStore extends DelegatingLockStore {

	private final LockKey prefix;

	/**
	 * Creates a decorator.
	 * @param store the store
	 * @param prefix the prefix, the same in all instances of an application
	 */
	public PrefixedLockStore(LockStore store, String prefix) {
		super(store);
		if (prefix.isBlank()) {
			throw new IllegalArgumentException("The key prefix must not be blank");
		}
		Padding.reject("keyPrefix", prefix);
		// No part of a key is empty, so no key without a prefix starts like this.
		this.prefix = LockKey.parse(':' + LockKey.of(prefix).value());
	}

	private LockKey stored(LockKey key) {
		return this.prefix.with(key);
	}

	private LockKey unstored(LockKey key) {
		return LockKey.parse(key.value().substring(this.prefix.value().length() + 1));
	}

	private AcquireCommand stored(AcquireCommand command) {
		return new AcquireCommand(stored(command.key()), command.owner(), command.instance(), command.lease(),
				command.waiting(), command.tokens(), command.maxHolders(), command.tokenFloor(), command.name(),
				command.renewed());
	}

	@Override
	public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
		return super.acquire(stored(command));
	}

	@Override
	public CompletionStage<Boolean> raiseTokens(LockKey key, String owner, long token) {
		return super.raiseTokens(stored(key), owner, token);
	}

	@Override
	public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
		return super.renew(stored(key), owner, token, lease);
	}

	@Override
	public List<CompletionStage<Boolean>> renewAll(List<RenewCommand> commands) {
		return super.renewAll(commands.stream()
			.map((command) -> new RenewCommand(stored(command.key()), command.owner(), command.token(),
					command.lease()))
			.toList());
	}

	@Override
	public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
		return super.release(stored(key), owner, token);
	}

	@Override
	public CompletionStage<Boolean> shorten(LockKey key, String owner, Duration rest) {
		return super.shorten(stored(key), owner, rest);
	}

	@Override
	public CompletionStage<Exchange> exchange(String previous, long token, AcquireCommand next) {
		return super.exchange(previous, token, stored(next));
	}

	@Override
	public Subscription subscribe(StoreListener listener) {
		return super.subscribe(new Own(listener));
	}

	@Override
	public Subscription addLossListener(StoreListener listener) {
		return super.addLossListener(new Own(listener));
	}

	@Override
	public CompletionStage<Optional<LockHolder>> holder(LockKey key) {
		return super.holder(stored(key));
	}

	@Override
	public CompletionStage<List<StoredLock>> list(@Nullable LockKey within, int limit) {
		return super.list((within != null) ? stored(within) : this.prefix, limit).thenApply((locks) -> locks.stream()
			.map((lock) -> new StoredLock(unstored(lock.key()), lock.holders(), lock.waiters()))
			.toList());
	}

	@Override
	public CompletionStage<Boolean> revoke(LockKey key, long token) {
		return super.revoke(stored(key), token);
	}

	/** Forwards the messages for locks with the prefix. */
	private final class Own implements StoreListener {

		private final StoreListener listener;

		private Own(StoreListener listener) {
			this.listener = listener;
		}

		private void pass(LockKey stored, Consumer<LockKey> message) {
			if (stored.isWithin(PrefixedLockStore.this.prefix)) {
				message.accept(unstored(stored));
			}
		}

		@Override
		public void granted(Grant grant) {
			pass(grant.key(),
					(key) -> this.listener.granted(new Grant(key, grant.owner(), grant.acquired(), grant.lease())));
		}

		@Override
		public void mayBeFree(LockKey stored) {
			pass(stored, this.listener::mayBeFree);
		}

		@Override
		public void lost(LockKey stored, String owner) {
			pass(stored, (key) -> this.listener.lost(key, owner));
		}

		@Override
		public void revoked(LockKey stored, String owner) {
			pass(stored, (key) -> this.listener.revoked(key, owner));
		}

		@Override
		public void resumed() {
			this.listener.resumed();
		}

	}

}
