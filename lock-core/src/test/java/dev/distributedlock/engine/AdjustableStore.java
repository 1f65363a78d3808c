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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.StoreTraits;

/**
 * A store whose features a test defines, and whose messages it can send.
 */
final class AdjustableStore extends DelegatingLockStore {

	private final List<StoreListener> listeners = new CopyOnWriteArrayList<>();

	private final List<String> log = new ArrayList<>();

	private StoreTraits traits;

	private int mostTokens = Integer.MAX_VALUE;

	private String lastOwner = "none";

	AdjustableStore(LockStore store) {
		super(store);
		this.traits = store.traits();
	}

	void traits(StoreTraits traits) {
		this.traits = traits;
	}

	void mostTokens(int mostTokens) {
		this.mostTokens = mostTokens;
	}

	/** Returns the subscribed listeners. */
	List<StoreListener> listeners() {
		return this.listeners;
	}

	/** Returns the owner of the latest request. */
	String lastOwner() {
		return this.lastOwner;
	}

	long count(String command) {
		return this.log.stream().filter(command::equals).count();
	}

	@Override
	public StoreTraits traits() {
		return this.traits;
	}

	@Override
	public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
		AcquireCommand asked = new AcquireCommand(command.key(), command.owner(), command.instance(), command.lease(),
				command.waiting() && this.traits.has(StoreFeature.QUEUE), Math.min(command.tokens(), this.mostTokens),
				command.maxHolders());
		this.lastOwner = command.owner();
		return logged("acquire", () -> super.acquire(asked));
	}

	@Override
	public CompletionStage<Exchange> exchange(String previous, long token, AcquireCommand next) {
		return logged("exchange", () -> super.exchange(previous, token, next));
	}

	@Override
	public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
		return logged("renew", () -> super.renew(key, owner, token, lease));
	}

	@Override
	public List<CompletionStage<Boolean>> renewAll(List<RenewCommand> commands) {
		return commands.stream()
			.map((command) -> renew(command.key(), command.owner(), command.token(), command.lease()))
			.toList();
	}

	@Override
	public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
		return logged("release", () -> super.release(key, owner, token));
	}

	@Override
	public Subscription subscribe(StoreListener listener) {
		this.listeners.add(listener);
		Subscription subscription = super.subscribe(listener);
		return () -> {
			this.listeners.remove(listener);
			subscription.close();
		};
	}

	private <T> CompletionStage<T> logged(String name, Supplier<CompletionStage<T>> command) {
		this.log.add(name);
		return command.get();
	}

}
