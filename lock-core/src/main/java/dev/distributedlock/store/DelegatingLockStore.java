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
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.StoredLock;
import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Base class for decorators of a {@link LockStore}. Delegates all methods, including the
 * traits. A decorator that changes renewals must override both {@link #renew} and
 * {@link #renewAll}. One that changes acquisitions or releases must also override
 * {@link #exchange}. Only {@link #withKeyPrefix} is not delegated, because its result
 * would bypass the decorator.
 */
public class DelegatingLockStore implements LockStore {

	private final LockStore delegate;

	/**
	 * Creates a decorator.
	 * @param delegate the store
	 */
	protected DelegatingLockStore(LockStore delegate) {
		this.delegate = Objects.requireNonNull(delegate, "'delegate' must not be null");
	}

	/**
	 * Returns the decorated store.
	 * @return the store
	 */
	protected final LockStore delegate() {
		return this.delegate;
	}

	@Override
	public String name() {
		return this.delegate.name();
	}

	@Override
	public StoreTraits traits() {
		return this.delegate.traits();
	}

	@Override
	public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
		return this.delegate.acquire(command);
	}

	@Override
	public CompletionStage<Boolean> raiseTokens(LockKey key, String owner, long token) {
		return this.delegate.raiseTokens(key, owner, token);
	}

	@Override
	public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
		return this.delegate.renew(key, owner, token, lease);
	}

	@Override
	public List<CompletionStage<Boolean>> renewAll(List<RenewCommand> commands) {
		return this.delegate.renewAll(commands);
	}

	@Override
	public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
		return this.delegate.release(key, owner, token);
	}

	@Override
	public CompletionStage<Boolean> shorten(LockKey key, String owner, Duration rest) {
		return this.delegate.shorten(key, owner, rest);
	}

	@Override
	public CompletionStage<Exchange> exchange(String previous, long token, AcquireCommand next) {
		return this.delegate.exchange(previous, token, next);
	}

	@Override
	public Subscription subscribe(StoreListener listener) {
		return this.delegate.subscribe(listener);
	}

	@Override
	public Subscription addLossListener(StoreListener listener) {
		return this.delegate.addLossListener(listener);
	}

	@Override
	public CompletionStage<Optional<LockHolder>> holder(LockKey key) {
		return this.delegate.holder(key);
	}

	@Override
	public CompletionStage<List<StoredLock>> list(@Nullable LockKey within, int limit) {
		return this.delegate.list(within, limit);
	}

	@Override
	public CompletionStage<Boolean> revoke(LockKey key, long token) {
		return this.delegate.revoke(key, token);
	}

	@Override
	public CompletionStage<Map<String, Object>> probe() {
		return this.delegate.probe();
	}

	/**
	 * {@inheritDoc}
	 * @hidden
	 */
	@Override
	@Internal
	public StoreSleep sleepState() {
		return this.delegate.sleepState();
	}

	/**
	 * {@inheritDoc}
	 * @hidden
	 */
	@Override
	@Internal
	public String describeLoad() {
		return this.delegate.describeLoad();
	}

	@Override
	public void close() {
		this.delegate.close();
	}

}
