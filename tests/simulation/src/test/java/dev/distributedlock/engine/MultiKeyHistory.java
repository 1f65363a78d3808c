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
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLeases;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.internal.call.Call;
import dev.distributedlock.internal.call.CallTransaction;
import dev.distributedlock.internal.call.Enclosing;
import dev.distributedlock.internal.call.LockSequence;
import dev.distributedlock.internal.hook.LockTracer;

/**
 * A history of calls with overlapping keys on several nodes, in virtual time and on one
 * thread. It depends only on its seed.
 */
final class MultiKeyHistory {

	private static final long MS = VirtualTime.MS;

	private static final Duration LONG = Duration.ofSeconds(30);

	private static final LockSettings SETTINGS = new LockSettings(LockOptions.NONE, Map.of());

	private final VirtualTime time;

	private final Random random;

	private final SimulatedStore store;

	private final HistoryChecks checks;

	private final List<SimulatedNode> nodes = new ArrayList<>();

	private final List<LockKey> keys;

	private final boolean batches;

	/** The call to which each request belongs. */
	private final Map<LockRequest, Object> calls = new IdentityHashMap<>();

	private boolean faults;

	private int successes;

	/**
	 * Creates a cluster without callers.
	 * @param batches {@code false} to acquire all locks one after another
	 */
	MultiKeyHistory(long seed, int keys, boolean batches, boolean errors) {
		this.time = new VirtualTime(seed);
		this.random = this.time.random;
		this.store = new SimulatedStore(this.time, /* log= */ seed % 2 != 0);
		this.checks = new HistoryChecks(this.time, this.store, errors);
		this.keys = IntStream.range(0, keys).mapToObj((i) -> LockKey.of("k", 1000 + i)).toList();
		this.batches = batches;
		for (int i = 0; i < 3; i++) {
			this.nodes.add(new SimulatedNode(this.time, this.store, this.checks, i, Workload.busy(this.keys, errors)));
		}
	}

	/**
	 * Runs callers of all kinds. In every third history, the network is unreliable.
	 * @param errors whether Errors are planted
	 */
	static Verdict run(long seed, boolean errors) {
		MultiKeyHistory history = new MultiKeyHistory(seed, 4 + (int) (seed % 5) * 4,
				/* batches= */ true, errors);
		history.faults = errors || seed % 3 == 0;
		history.nodes.forEach((node) -> node.lossy((seed % 3 == 0) ? 0.03 : 0));
		if (errors) {
			Faults.begin(~seed);
		}
		try {
			history.startCallers(12, history::mixedRequests);
			history.runFor(Duration.ofSeconds(20));
		}
		finally {
			Faults.end();
		}
		history.nodes.forEach((node) -> node.lossy(0));
		return history.end();
	}

	/** Runs six callers, each of which waits for random exclusive locks in a loop. */
	Verdict contend(int callsOfEach, int locks) {
		startCallers(callsOfEach, () -> pick(locks).stream().map((key) -> request(key, LONG)).toList());
		return end();
	}

	/** Lets all nodes try random locks once at the same moment. One call must succeed. */
	private Verdict race(int locks) {
		for (SimulatedNode node : this.nodes) {
			call(node, pick(locks).stream().map((key) -> request(key, Duration.ZERO)).toList(), () -> {
			});
		}
		runFor(Duration.ofSeconds(1));
		if (this.successes == 0) {
			violation("all calls have failed");
		}
		return end();
	}

	private void startCallers(int callsOfEach, Supplier<List<LockRequest>> requests) {
		for (SimulatedNode node : this.nodes) {
			repeat(node, callsOfEach, requests);
			repeat(node, callsOfEach, requests);
		}
	}

	private void repeat(SimulatedNode node, int times, Supplier<List<LockRequest>> requests) {
		if (times > 0) {
			this.time.after(node, this.random.nextInt(5) * MS,
					() -> call(node, requests.get(), () -> repeat(node, times - 1, requests)));
		}
	}

	private List<LockKey> pick(int number) {
		List<LockKey> shuffled = new ArrayList<>(this.keys);
		Collections.shuffle(shuffled, this.random);
		return shuffled.subList(0, Math.min(number, shuffled.size()));
	}

	private static LockRequest request(LockKey key, Duration waitTime) {
		return new LockRequest("k", key, LockOptions.NONE).waitTime(waitTime).leaseTime(Duration.ofSeconds(6));
	}

	private List<LockRequest> mixedRequests() {
		Duration waitTime = (this.random.nextInt(4) == 0) ? Duration.ofMillis(this.random.nextInt(2) * 5L) : LONG;
		return pick(1 + this.random.nextInt(6)).stream()
			.map((key) -> request(key, waitTime))
			.map((plain) -> switch (this.random.nextInt(12)) {
				case 0 -> plain.fair(true);
				case 1 -> plain.shared();
				case 2 -> plain.permits(2);
				case 3 -> plain.holdAtLeast(Duration.ofMillis(30));
				default -> plain;
			})
			.toList();
	}

	private void call(SimulatedNode node, List<LockRequest> requests, Runnable next) {
		Object id = new Object();
		requests.forEach((request) -> this.calls.put(request, id));
		LockRegistry registry = new Registry(node.acquirer());
		LockSequence sequence = this.batches
				? new LockSequence(registry, requests).limitedBy(SETTINGS, node::clock).batchedBy(node.acquirer())
				: new LockSequence(registry, requests).limitedBy(SETTINGS, node::clock);
		CompletableFuture<? extends LockLeases> result = sequence
			.acquireFor(Call.ofMethod(requests, Enclosing.NONE, CallTransaction.NONE));
		var ignored = result.whenComplete((leases, failure) -> {
			if (leases != null) {
				use(node, leases, next);
				return;
			}
			if (!this.faults && LONG.equals(requests.get(0).options().waitTime())) {
				violation("a caller that waits for long has failed: " + failure);
			}
			next.run();
		});
		if (this.faults && this.random.nextInt(10) == 0) {
			this.time.after(node, this.random.nextInt(8) * MS, () -> result.cancel(false));
		}
	}

	private void use(SimulatedNode node, LockLeases leases, Runnable next) {
		this.successes++;
		List<OpenSection> sections = leases.all()
			.stream()
			.map((lease) -> new OpenSection(node, (DefaultLockLease) lease, this.time.now()))
			.toList();
		sections.forEach(this.checks::entered);
		this.time.after(node, (1 + this.random.nextInt(10)) * MS, () -> {
			sections.forEach(this.checks::left);
			leases.closeAsync().whenComplete((done, failure) -> next.run());
		});
	}

	private void runFor(Duration duration) {
		long end = this.time.now() + duration.toNanos();
		boolean goesOn = true;
		for (long step = 0; goesOn && this.checks.violations().isEmpty(); step++) {
			try {
				goesOn = this.time.step(end);
			}
			catch (Faults.Planted ex) {
				// A single call has died.
			}
			this.checks.step(step);
			this.nodes.forEach(this::checkOrder);
		}
	}

	/** A call that waits, or may enter the store's queue, holds no later lock. */
	private void checkOrder(SimulatedNode node) {
		List<Waiter> waiters = node.engine().locks().waiters();
		List<Waiter> all = new ArrayList<>(waiters);
		node.engine().locks().sections().forEach((section) -> all.add(section.waiter));
		for (Waiter waiter : waiters) {
			Bid bid = Objects.requireNonNull(waiter.lock).pendingBid;
			boolean enlists = bid != null && bid.suits(waiter) && bid.command.waiting();
			if (!waiter.waiting && !(enlists && waiter.lock.waiters.peekFirst() == waiter)) {
				continue;
			}
			for (Waiter other : all) {
				if (this.calls.get(other.call.request()) == this.calls.get(waiter.call.request()) && !other.abandoned
						&& other.call.key().value().compareTo(waiter.call.key().value()) > 0) {
					violation("waits for " + waiter.call.key() + " while it holds or wants " + other.call.key());
				}
			}
		}
	}

	private void violation(String what) {
		this.checks.violations().add(what + " @" + this.time.now() / MS);
	}

	private Verdict end() {
		runFor(Duration.ofMinutes(10));
		if (this.checks.violations().isEmpty()) {
			this.checks.end(this.nodes);
		}
		return new Verdict(this.checks.violations(), this.successes, this.store.commands());
	}

	/**
	 * The result of a history.
	 *
	 * @param violations the violated rules
	 * @param successes the number of calls that got their locks
	 * @param commands the number of commands to the store
	 */
	record Verdict(List<String> violations, int successes, int commands) {
	}

	/** A history of three calls that try overlapping keys once. */
	static final class Race {

		private Race() {
		}

		static Verdict run(long seed, boolean errors) {
			return new MultiKeyHistory(seed, 5 + (int) (seed % 4), /* batches= */ true, errors).race(5);
		}

	}

	/** The registry of a node, whose callers cannot block. */
	private record Registry(Acquirer acquirer) implements LockRegistry {

		@Override
		public LockLease acquire(LockRequest request) {
			throw new UnsupportedOperationException();
		}

		@Override
		public Optional<LockLease> tryAcquire(LockRequest request) {
			throw new UnsupportedOperationException();
		}

		@Override
		public CompletionStage<LockLease> acquireAsync(LockRequest request) {
			return this.acquirer.acquireAsync(request, null, Call.detached(request), LockTracer.NONE);
		}

		@Override
		public CompletionStage<LockLease> acquireAsync(LockRequest request, Duration waitLimit) {
			return this.acquirer.acquireAsync(request, waitLimit, Call.detached(request), LockTracer.NONE);
		}

	}

}
