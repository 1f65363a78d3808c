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

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.redis.Claims.Held;
import dev.distributedlock.store.redis.Colocation.Scope;
import dev.distributedlock.store.redis.ScriptCall.Response;

/**
 * The commands that a recovery sends, for any roster. Thread-safe.
 */
final class RecoveryCommands {

	private static final long RESEND_NANOS = TimeUnit.MILLISECONDS.toNanos(2_500);

	/** How long a recovery waits for resent releases. The rest follow afterwards. */
	private static final long RELEASES_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

	/** The name of this instance in the roster. */
	final String member;

	private final AtomicBoolean investigating = new AtomicBoolean();

	private final RedisTransport transport;

	private final RedisKeys keys;

	private final Colocation colocation;

	private final RecentReleases releases;

	private final ServerInfo facts;

	private final Duration gracePeriod;

	private final RecoveryMode mode;

	private final HeartbeatTimer timer;

	private final Timeline time;

	RecoveryCommands(RedisTransport transport, RedisKeys keys, Colocation colocation, RecentReleases releases,
			ServerInfo facts, RecoveryOptions options, RecoveryMode mode, HeartbeatTimer timer, Timeline time) {
		this.member = UUID.randomUUID().toString().substring(24) + ' ' + options.instance();
		this.transport = transport;
		this.keys = keys;
		this.colocation = colocation;
		this.releases = releases;
		this.facts = facts;
		this.gracePeriod = options.gracePeriod();
		this.mode = mode;
		this.timer = timer;
		this.time = time;
	}

	/** Returns whether the server can have a gate, and switches recovery off if not. */
	CompletionStage<Boolean> checkForShards() {
		if (this.transport.isCluster()) {
			return CompletableFuture.completedStage(true);
		}
		Scope known = this.colocation.known();
		CompletionStage<Scope> scope = (known == Scope.ALL) ? CompletableFuture.completedStage(known)
				: (known == Scope.UNKNOWN && this.mode.isOn()) ? this.colocation.verify() : this.colocation.scope();
		return scope.thenApply((found) -> {
			if (found != Scope.ALL) {
				this.mode.switchOff((found == Scope.UNKNOWN) ? "the check for shards has not succeeded"
						: "the address leads to several shards");
			}
			return found == Scope.ALL;
		});
	}

	CompletionStage<List<Object>> heartbeat(List<String> roster, MembershipState.Status status, boolean withMembers) {
		HeartbeatReply last = status.last();
		List<String> arguments = new ArrayList<>(
				List.of(this.member, last.gate(), this.facts.wanted() ? last.server() : "-", last.version(),
						Long.toString(last.micros()), status.reclaimed() ? "1" : "0", status.paused() ? "1" : "0",
						Long.toString(TimeUnit.NANOSECONDS.toMillis(this.timer.periodNanos)),
						Long.toString(this.gracePeriod.toMillis())));
		arguments.addAll(withMembers ? last.members() : List.of());
		return repeatHeartbeat(roster, arguments, new CompletableFuture<>());
	}

	/**
	 * Sends a heartbeat until the first result arrives. With a long command timeout, a
	 * single lost one would otherwise let the gate expire, and renewals wait for it.
	 */
	private CompletionStage<List<Object>> repeatHeartbeat(List<String> roster, List<String> arguments,
			CompletableFuture<List<Object>> result) {
		Runnable cancel = this.time.after(RESEND_NANOS, () -> {
			if (this.timer.isRunning()) {
				CompletionStage<?> ignored = repeatHeartbeat(roster, arguments, result);
			}
		});
		CompletionStage<?> ignored = CompletableFuture.completedStage(LockScript.HEARTBEAT)
			.thenCompose((script) -> this.transport.list(script, roster, arguments.toArray(new String[0])))
			.handle((reply, failure) -> (failure != null) ? result.completeExceptionally(failure)
					: result.complete(reply));
		return result.whenComplete((reply, failure) -> cancel.run());
	}

	/** Reclaims grants in an epoch, and returns those that the server has refused. */
	CompletionStage<List<Held>> reclaim(MembershipState.Batch batch, String gate, String epochArgument) {
		List<Held> grants = batch.grants();
		if (grants.isEmpty()) {
			return CompletableFuture.completedStage(grants);
		}
		List<String> names = new ArrayList<>();
		List<String> arguments = new ArrayList<>();
		long now = this.time.nanos();
		for (Held held : grants) {
			AcquireCommand command = held.command();
			names.addAll(this.keys.all(command.key()).subList(0, 2));
			Collections.addAll(arguments, command.owner(), Long.toString(held.tokens().token()),
					Long.toString(held.tokens().lastToken()),
					Long.toString(Math.max(0, TimeUnit.NANOSECONDS.toMillis(held.until() - now)) + 1),
					LockScript.instance(command), Integer.toString(command.maxHolders()),
					held.lost() ? "" : Long.toString(batch.origin().heldAtMicros(held)));
		}
		CompletableFuture<List<Held>> refused = new CompletableFuture<>();
		ScriptCall call = new ScriptCall(LockScript.RECLAIM, names, arguments.toArray(new String[0]),
				Response.completing(refused,
						(reply) -> IntStream.range(0, grants.size())
							.filter((i) -> (Long) reply.get(i) != 1)
							.mapToObj(grants::get)
							.toList()));
		this.transport.send(this.mode.isOn() ? call.with(gate, epochArgument) : call);
		return refused;
	}

	/** Resends releases, so that released locks do not appear busy after a recovery. */
	CompletionStage<Boolean> resendReleases() {
		return this.time.completeOnTimeout(this.releases.resendAll().thenApply((sent) -> true).toCompletableFuture(),
				false, RELEASES_NANOS);
	}

	/**
	 * Retries the resends that have failed, because an idle instance has no other
	 * occasion.
	 */
	void retryReleases() {
		// A resend that is postponed would make a stopped store join the roster again.
		if (this.timer.isRunning()) {
			this.releases.sendDue();
		}
	}

	CompletionStage<Boolean> leave(List<String> roster) {
		return this.transport.test(LockScript.HEARTBEAT, roster, this.member);
	}

	/**
	 * Finds out why the server contradicts itself: a proxy may have a new shard, or some
	 * connections may still lead to the old master.
	 */
	void investigate(String gate) {
		if (this.transport.isCluster() || this.investigating.getAndSet(true)) {
			return;
		}
		CompletionStage<?> ignored = this.colocation.verify().whenComplete((scope, failure) -> {
			if (this.colocation.known() == Scope.ALL) {
				this.transport.reconnect(gate);
			}
			Runnable unused = this.time.after(this.timer.tickNanos, () -> this.investigating.set(false));
		});
	}

}
