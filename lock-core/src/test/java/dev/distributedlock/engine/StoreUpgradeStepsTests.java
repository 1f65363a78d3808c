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
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.StoreTraits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Follows the upgrade steps in {@code CHANGELOG.md} for a wrapper of a store.
 */
class StoreUpgradeStepsTests {

	private static final LockRequest ORDER = LockRequest.of("orders", 42).waitTime(Duration.ofMinutes(1));

	@RegisterExtension
	private final Registries registries = new Registries();

	private final RecoveringStore store = new RecoveringStore(this.registries.store);

	private final Wrapper wrapper = new Wrapper(this.store);

	private final LockRegistry locks = this.registries.create(this.wrapper,
			(builder) -> builder.handOver(0, Duration.ofMillis(10)));

	@Test
	void holderIsNotifiedOfALossThroughAWrapperThatDelegatesTheListener() {
		LockLease lease = Registries.granted(this.locks.acquireAsync(ORDER));
		assertThat(lease.isValid()).isTrue();
		this.store.lossListeners.forEach((listener) -> listener.lost(ORDER.key(), this.store.attempts.get(0).owner()));
		assertThat(lease.isValid()).isFalse();
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
	}

	@Test
	void waiterIsServedThroughAWrapperThatAcceptsAnExchangeWithoutAnOutcome() {
		LockLease first = Registries.granted(this.locks.acquireAsync(ORDER));
		CompletionStage<LockLease> waiter = this.locks.acquireAsync(ORDER);
		first.close();
		try (LockLease second = Registries.granted(waiter)) {
			assertThat(second.token()).isGreaterThan(first.token());
			assertThat(this.wrapper.exchanges).containsExactly(new LockStore.Exchange(true, null));
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void copyOfACommandTellsTheStoreWhetherTheLeaseIsRenewed(boolean renew) {
		Registries.granted(this.locks.acquireAsync(ORDER.renew(renew))).close();
		assertThat(this.store.attempts).singleElement()
			.returns("wrapped", AcquireCommand::instance)
			.returns(renew, AcquireCommand::renewed);
	}

	/** Does not extend {@link DelegatingLockStore}, and copies each attempt. */
	private static final class Wrapper implements LockStore {

		private final List<Exchange> exchanges = new CopyOnWriteArrayList<>();

		private final LockStore delegate;

		Wrapper(LockStore delegate) {
			this.delegate = delegate;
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
			return this.delegate.acquire(copy(command));
		}

		@Override
		public CompletionStage<Exchange> exchange(String previous, long token, AcquireCommand next) {
			return this.delegate.exchange(previous, token, copy(next)).thenApply((exchange) -> {
				this.exchanges.add(exchange);
				return exchange;
			});
		}

		@Override
		public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
			return this.delegate.renew(key, owner, token, lease);
		}

		@Override
		public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
			return this.delegate.release(key, owner, token);
		}

		@Override
		public Subscription subscribe(StoreListener listener) {
			return this.delegate.subscribe(listener);
		}

		@Override
		public Subscription addLossListener(StoreListener listener) {
			return this.delegate.addLossListener(listener);
		}

		private static AcquireCommand copy(AcquireCommand command) {
			return new AcquireCommand(command.key(), command.owner(), "wrapped", command.lease(), command.waiting(),
					command.tokens(), command.maxHolders(), command.tokenFloor(), command.name(), command.renewed());
		}

	}

	/**
	 * Like Redis after a failover: it detects losses itself, and an exchange only
	 * releases.
	 */
	private static final class RecoveringStore extends DelegatingLockStore {

		private final List<AcquireCommand> attempts = new CopyOnWriteArrayList<>();

		private final List<StoreListener> lossListeners = new CopyOnWriteArrayList<>();

		RecoveringStore(LockStore delegate) {
			super(delegate);
		}

		@Override
		public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
			this.attempts.add(command);
			return super.acquire(command);
		}

		@Override
		public CompletionStage<Exchange> exchange(String previous, long token, AcquireCommand next) {
			return release(next.key(), previous, token).thenApply((released) -> new Exchange(released, null));
		}

		@Override
		public Subscription addLossListener(StoreListener listener) {
			this.lossListeners.add(listener);
			return () -> this.lossListeners.remove(listener);
		}

	}

}
