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
package dev.distributedlock.store.redis;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.distributedlock.store.StoreListener;
import org.redisson.api.RTopic;
import org.redisson.api.RedissonClient;
import org.redisson.api.listener.BaseStatusListener;
import org.redisson.client.codec.StringCodec;

/**
 * The plain channel on which this instance receives its grants. There is one
 * subscription, regardless of the number of locks and listeners, and it lasts as long as
 * there is a listener.
 * <p>
 * {@link #reconcile()} brings the actual state (subscribed) in line with the wanted state
 * (a listener exists), one step at a time in the order of {@link #steps}: a close during
 * a subscription that is still in progress comes after it. If Redis cannot be reached,
 * the next waiting attempt starts the next step; no timer is involved.
 */
final class RedissonGrantChannel {

	private final RTopic topic;

	private final String name;

	private final RedissonLazyConnector contact;

	private final GrantListeners listeners;

	private final AtomicBoolean stepPending = new AtomicBoolean();

	private volatile boolean subscribed;

	private volatile CompletionStage<Void> steps = CompletableFuture.completedStage(null);

	RedissonGrantChannel(RedissonClient client, RedissonLazyConnector contact, String name, GrantListeners listeners) {
		this.topic = client.getTopic(name, StringCodec.INSTANCE);
		this.name = this.topic.getChannelNames().get(0);
		this.contact = contact;
		this.listeners = listeners;
	}

	/**
	 * Returns the name under which Redis knows the channel. A client may map names.
	 * @return the name to publish to
	 */
	String name() {
		return this.name;
	}

	/** Starts delivering messages to a newly added listener. */
	void join(StoreListener listener) {
		if (this.subscribed) {
			listener.resumed();
		}
		ensure();
	}

	/**
	 * Subscribes if a subscription is wanted and missing, or unsubscribes in the reverse
	 * case.
	 */
	void ensure() {
		if (this.subscribed == this.listeners.isEmpty() && this.stepPending.compareAndSet(false, true)) {
			// an unexpected failure of one step must not end the chain
			this.steps = this.steps.exceptionally((ex) -> null).thenCompose((done) -> reconcile());
		}
	}

	/** Unsubscribes if the last listener has been removed. */
	CompletionStage<Void> settle() {
		ensure();
		return this.steps;
	}

	private CompletionStage<Void> reconcile() {
		boolean wanted = !this.listeners.isEmpty();
		CompletionStage<Void> step = CompletableFuture.completedStage(null);
		try {
			if (wanted != this.subscribed) {
				step = wanted ? start() : stop();
			}
		}
		catch (RuntimeException | Error ex) {
			step = CompletableFuture.failedStage(ex);
		}
		return step.handle((done, ex) -> {
			this.stepPending.set(false);
			if (ex != null) {
				this.listeners.failed(name(), RedissonFailure.of("subscribe to grants", ex));
			}
			else if (this.subscribed == this.listeners.isEmpty()) {
				// a listener was added or removed in the meantime, while a step was
				// pending
				ensure();
			}
			return null;
		});
	}

	private CompletionStage<Void> start() {
		return this.contact.make()
			.thenCompose((made) -> this.topic.addListenerAsync(String.class,
					(channel, text) -> this.listeners.onMessage(text)))
			.thenCompose((id) -> this.topic.addListenerAsync(new Resumption()))
			// otherwise the next start would add a second listener, and all messages
			// would arrive twice
			.exceptionallyCompose((ex) -> this.topic.removeAllListenersAsync().handle((done, failure) -> {
				throw new CompletionException(ex);
			}))
			.thenAccept((id) -> {
				this.subscribed = true;
				this.listeners.resumed(name());
			});
	}

	private CompletionStage<Void> stop() {
		this.subscribed = false;
		return this.topic.removeAllListenersAsync();
	}

	/** Notified when the server confirms the subscription again after a reconnect. */
	private final class Resumption extends BaseStatusListener {

		@Override
		public void onSubscribe(String channel) {
			RedissonGrantChannel.this.listeners.resumed(name());
		}

	}

}
