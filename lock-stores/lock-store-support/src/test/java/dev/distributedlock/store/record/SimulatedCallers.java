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
package dev.distributedlock.store.record;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreListener;
import org.jspecify.annotations.Nullable;

/**
 * Instances and callers of one lock that send the commands of the engine, in virtual
 * time. Checks the number of valid holders and their tokens.
 */
final class SimulatedCallers {

	static final LockKey KEY = LockKey.of("orders", 1);

	static final Duration LEASE = Duration.ofSeconds(10);

	static final Duration FOREVER = Duration.ofDays(1);

	final List<String> violations = new ArrayList<>();

	/** The callers that got the lock, in that order. */
	final List<Caller> served = new ArrayList<>();

	/**
	 * The commands that failed, and the grants that a renewal or release did not find.
	 */
	int failures;

	/** The lease of callers that start later. */
	Duration lease = LEASE;

	private final SimulatedRecords world;

	private final Set<Caller> holders = new HashSet<>();

	private final Set<Long> tokens = new HashSet<>();

	private long lastToken;

	private long lastExclusiveToken;

	private int owners;

	SimulatedCallers(SimulatedRecords world) {
		this.world = world;
	}

	List<Instance> start(int count) {
		List<Instance> started = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			started.add(new Instance());
		}
		return started;
	}

	long validHolders() {
		return this.holders.stream().filter(Caller::isValid).count();
	}

	private void check(Caller next) {
		this.holders.removeIf((holder) -> !holder.isValid());
		this.holders.add(next);
		int limit = this.holders.stream().mapToInt((holder) -> holder.attempt.maxHolders()).min().orElseThrow();
		if (this.holders.size() > limit) {
			this.violations.add(this.holders.size() + " holders with a limit of " + limit);
		}
		boolean exclusive = next.attempt.maxHolders() == 1;
		if (!this.tokens.add(next.token) || next.token <= (exclusive ? this.lastToken : this.lastExclusiveToken)) {
			this.violations.add("token " + next.token + " after " + this.lastToken);
		}
		this.lastToken = Math.max(this.lastToken, next.token);
		this.lastExclusiveToken = exclusive ? next.token : this.lastExclusiveToken;
		this.served.add(next);
	}

	final class Instance implements StoreListener {

		final LockStore store = SimulatedCallers.this.world.instance(Duration.ZERO);

		private final Map<String, Caller> callers = new HashMap<>();

		private boolean dead;

		int turns;

		Instance() {
			this.store.subscribe(this);
		}

		/** Asks for the lock, and holds it for a time. */
		Caller call(int maxHolders, Duration work) {
			return call(maxHolders, work, FOREVER, () -> {
			});
		}

		Caller call(int maxHolders, Duration work, Duration wait, Runnable then) {
			Caller caller = new Caller(this, maxHolders, work, then);
			this.callers.put(caller.attempt.owner(), caller);
			caller.ask();
			caller.later(wait.toNanos(), () -> {
				if (caller.token == 0) {
					caller.end();
				}
			});
			return caller;
		}

		/** Calls again whenever the previous call has ended. */
		void loop(int maxHolders, Duration work) {
			call(maxHolders, work, FOREVER, () -> loop(maxHolders, work));
		}

		void kill() {
			this.dead = true;
			this.store.close();
		}

		@Override
		public void granted(Grant grant) {
			Caller caller = this.callers.get(grant.owner());
			if (caller != null && !this.dead) {
				caller.confirm(grant.acquired().token());
			}
		}

	}

	final class Caller {

		final Instance instance;

		final AcquireCommand attempt;

		private final Duration work;

		private final Runnable then;

		private long validUntil;

		private boolean ended;

		long token;

		long servedAt;

		Caller(Instance instance, int maxHolders, Duration work, Runnable then) {
			this.instance = instance;
			this.attempt = new AcquireCommand(KEY, "0123456789abcdef0123456789abcdef:" + SimulatedCallers.this.owners++,
					"shop-7d9c5b6f4-x2k4p", SimulatedCallers.this.lease, /* waiting= */ true, 1, maxHolders);
			this.work = work;
			this.then = then;
		}

		boolean isValid() {
			return !this.ended && !this.instance.dead && this.validUntil > now();
		}

		private void ask() {
			long sentAt = now();
			await(this.instance.store.acquire(this.attempt), (AcquireResult result) -> {
				long pause = Duration.ofMillis(500 + SimulatedCallers.this.world.random.nextInt(500)).toNanos();
				if (result instanceof Acquired grant) {
					use(grant.token(), sentAt);
				}
				else if (result instanceof Denied denied) {
					Duration remaining = (denied.holder() != null) ? denied.holder().remaining() : null;
					pause = Math.min(pause,
							((remaining != null) ? remaining : this.attempt.lease()).plusMillis(10).toNanos());
				}
				later(pause, () -> {
					if (this.token == 0) {
						ask();
					}
				});
			});
		}

		private void confirm(long offered) {
			long sentAt = now();
			await(this.instance.store.renew(KEY, this.attempt.owner(), offered, this.attempt.lease()),
					(Boolean held) -> {
						if (Boolean.TRUE.equals(held)) {
							use(offered, sentAt);
						}
					});
		}

		private void use(long granted, long since) {
			Duration lease = this.attempt.lease();
			if (this.token == 0 && !this.ended && since + lease.toNanos() > now()) {
				this.token = granted;
				this.validUntil = since + lease.toNanos();
				this.servedAt = now();
				this.instance.turns++;
				check(this);
				later(lease.dividedBy(3).toNanos(), this::renew);
				later(this.work.toNanos(), this::end);
			}
		}

		private void renew() {
			long sentAt = now();
			await(this.instance.store.renew(KEY, this.attempt.owner(), this.token, this.attempt.lease()),
					(Boolean held) -> {
						if (Boolean.TRUE.equals(held) && isValid()) {
							this.validUntil = sentAt + this.attempt.lease().toNanos();
						}
						SimulatedCallers.this.failures += (Boolean.FALSE.equals(held) && isValid()) ? 1 : 0;
						later(this.attempt.lease().dividedBy((held != null) ? 3 : 100).toNanos(), this::renew);
					});
		}

		/** Releases the lock, or stops waiting for it. */
		void end() {
			boolean valid = isValid();
			this.ended = true;
			this.instance.callers.remove(this.attempt.owner());
			release(valid);
		}

		private void release(boolean valid) {
			await(this.instance.store.release(KEY, this.attempt.owner(), this.token), (Boolean held) -> {
				SimulatedCallers.this.failures += (valid && Boolean.FALSE.equals(held)) ? 1 : 0;
				if (held == null) {
					release(false);
				}
				else {
					this.then.run();
				}
			});
		}

		private <T> void await(CompletionStage<T> answer, Consumer<@Nullable T> next) {
			CompletionStage<?> ignored = answer.whenComplete((value, failure) -> {
				if (!this.instance.dead) {
					SimulatedCallers.this.failures += (failure != null) ? 1 : 0;
					SimulatedCallers.this.world.after(0, () -> next.accept(value));
				}
			});
		}

		private void later(long nanos, Runnable task) {
			SimulatedCallers.this.world.after(nanos, () -> {
				if (!this.ended && !this.instance.dead) {
					task.run();
				}
			});
		}

		private long now() {
			return SimulatedCallers.this.world.nanos();
		}

	}

}
