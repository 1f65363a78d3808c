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

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Stream;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.call.CommandGroup;
import dev.distributedlock.store.redis.Colocation.Scope;

/**
 * Renews many locks with few scripts. The {@link Colocation} determines which locks a
 * script may contain. Scripts to the same node are sent together.
 */
final class Renewals {

	/**
	 * The maximum number of locks in one script. Such a script blocks Redis for a few
	 * milliseconds.
	 */
	static final int LARGEST = 1000;

	private final Queue<ScriptCall> queued = new ConcurrentLinkedQueue<>();

	/** A single instance, so that a group runs it only once. */
	private final Runnable endOfGroup = this::sendQueued;

	private final RedisKeys keys;

	private final RedisTransport transport;

	private final Consumer<ScriptCall> gated;

	private final Colocation colocation;

	/**
	 * Creates an instance.
	 * @param gated sends a script together with the epoch of this instance
	 */
	Renewals(RedisKeys keys, RedisTransport transport, Consumer<ScriptCall> gated, Colocation colocation) {
		this.colocation = colocation;
		this.keys = keys;
		this.transport = transport;
		this.gated = gated;
	}

	/**
	 * Sends {@link LockScript#RENEW} for one lock, at the end of the current
	 * {@link CommandGroup}, which must exist.
	 */
	void send(ScriptCall renewal) {
		this.queued.add(renewal);
		CommandGroup.whenComplete(this.endOfGroup);
	}

	private void sendQueued() {
		List<ScriptCall> renewals = Stream.generate(this.queued::poll).takeWhile(Objects::nonNull).toList();
		if (renewals.size() < 2) {
			sendEvenly(renewals);
			return;
		}
		CompletionStage<?> ignored = this.colocation.scope()
			.thenAccept((scope) -> send(renewals, scope))
			.exceptionally((ex) -> {
				LockStoreException failure = LockStoreException.retryable("Renewals could not be sent", ex);
				renewals.forEach((renewal) -> renewal.response().fail(failure));
				return null;
			});
	}

	private void send(List<ScriptCall> renewals, Scope scope) {
		if (scope == Scope.BUCKET) {
			Map<Integer, List<ScriptCall>> buckets = new LinkedHashMap<>();
			for (ScriptCall renewal : renewals) {
				buckets.computeIfAbsent(this.keys.bucketOf(renewal.keys().get(0)), (bucket) -> new ArrayList<>())
					.add(renewal);
			}
			buckets.values().forEach(this::sendEvenly);
		}
		else if (scope == Scope.ALL) {
			sendEvenly(renewals);
		}
		else {
			renewals.forEach((renewal) -> this.gated.accept(together(List.of(renewal))));
		}
	}

	private void sendEvenly(List<ScriptCall> renewals) {
		int parts = (renewals.size() + LARGEST - 1) / LARGEST;
		for (int part = 0; part < parts; part++) {
			this.gated.accept(together(renewals.subList((int) ((long) renewals.size() * part / parts),
					(int) ((long) renewals.size() * (part + 1) / parts))));
		}
	}

	private ScriptCall together(List<ScriptCall> renewals) {
		return ScriptCall.batch(LockScript.RENEW, renewals, (failure) -> {
			if (renewals.size() > 1 && RedisErrors.isCrossSlot(failure)) {
				this.colocation.found(Scope.BUCKET);
				send(renewals, Scope.LOCK);
			}
			else if (String.valueOf(failure.getMessage()).contains("TRYAGAIN")) {
				// While a slot is being migrated, a node rejects scripts if it lacks some
				// of their keys. The gate is such a key, too.
				renewals.forEach((renewal) -> this.transport
					.send(ScriptCall.batch(LockScript.RENEW, List.of(renewal), renewal.response()::fail)));
			}
			else {
				renewals.forEach((renewal) -> renewal.response().fail(failure));
			}
		});
	}

}
