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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.Futures;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.redis.Colocation.Scope;
import org.jspecify.annotations.Nullable;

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

	private final RedisKeys keys;

	private final RedisTransport transport;

	private final Colocation colocation;

	Renewals(RedisKeys keys, RedisTransport transport, Colocation colocation) {
		this.colocation = colocation;
		this.keys = keys;
		this.transport = transport;
	}

	List<CompletionStage<Boolean>> renew(List<RenewCommand> commands) {
		List<Renewal> renewals = commands.stream().map(Renewal::new).toList();
		if (renewals.size() < 2) {
			sendEvenly(renewals);
		}
		else {
			CompletionStage<?> ignored = this.colocation.scope()
				.thenAccept((scope) -> send(renewals, scope))
				.exceptionally((failure) -> {
					renewals.forEach((renewal) -> renewal.fail(failure));
					return null;
				});
		}
		return renewals.stream().<CompletionStage<Boolean>>map(Renewal::outcome).toList();
	}

	private void send(List<Renewal> renewals, Scope scope) {
		if (scope == Scope.BUCKET) {
			Map<String, List<Renewal>> buckets = new LinkedHashMap<>();
			for (Renewal renewal : renewals) {
				buckets.computeIfAbsent(this.keys.token(renewal.command.key()), (bucket) -> new ArrayList<>())
					.add(renewal);
			}
			buckets.values().forEach(this::sendEvenly);
		}
		else if (scope == Scope.ALL) {
			sendEvenly(renewals);
		}
		else {
			renewals.forEach((renewal) -> sendScript(List.of(renewal)));
		}
	}

	private void sendEvenly(List<Renewal> renewals) {
		int parts = (renewals.size() + LARGEST - 1) / LARGEST;
		for (int part = 0; part < parts; part++) {
			List<Renewal> some = renewals.subList((int) ((long) renewals.size() * part / parts),
					(int) ((long) renewals.size() * (part + 1) / parts));
			sendScript(some);
		}
	}

	private void sendScript(List<Renewal> renewals) {
		List<String> locks = new ArrayList<>(renewals.size());
		String[] arguments = new String[2 * renewals.size()];
		for (int i = 0; i < renewals.size(); i++) {
			RenewCommand command = renewals.get(i).command;
			locks.add(this.keys.lock(command.key()));
			arguments[2 * i] = RedisLockStore.grant(command.owner(), command.token());
			arguments[2 * i + 1] = Long.toString(Math.max(1, command.lease().toMillis()));
		}
		this.transport.list(LockScript.RENEW, locks, arguments)
			.whenComplete((reply, failure) -> onReply(renewals, reply, failure));
	}

	private void onReply(List<Renewal> renewals, @Nullable List<Object> reply, @Nullable Throwable failure) {
		if (reply != null) {
			for (int i = 0; i < renewals.size(); i++) {
				renewals.get(i).respond(reply.get(i));
			}
		}
		else if (failure != null && renewals.size() > 1 && RedisErrors.isCrossSlot(failure)) {
			this.colocation.found(Scope.BUCKET);
			send(renewals, Scope.LOCK);
		}
		else if (failure != null && renewals.size() > 1 && mentions(failure, "TRYAGAIN")) {
			// While a slot is being migrated, a node rejects scripts if it lacks some of
			// their keys.
			renewals.forEach((renewal) -> sendScript(List.of(renewal)));
		}
		else {
			renewals.forEach((renewal) -> renewal.fail(failure));
		}
	}

	private static boolean mentions(Throwable failure, String code) {
		return String.valueOf(failure.getMessage()).contains(code);
	}

	private record Renewal(RenewCommand command, CompletableFuture<Boolean> outcome) {

		Renewal(RenewCommand command) {
			this(command, new CompletableFuture<>());
		}

		private void respond(Object reply) {
			if (reply instanceof Long renewed) {
				this.outcome.complete(renewed == 1);
			}
			else {
				String text = (String) reply;
				this.outcome.completeExceptionally(RedisErrors.exception(
						"Redis could not " + LockScript.RENEW.action() + ": ", RedisErrors.code(text), text, null));
			}
		}

		private void fail(@Nullable Throwable failure) {
			Throwable cause = (failure != null) ? Futures.unwrap(failure) : null;
			this.outcome.completeExceptionally(
					(cause != null) ? cause : LockStoreException.retryable("Redis returned no result"));
		}

	}

}
