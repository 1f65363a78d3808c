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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.internal.concurrent.EventQueue;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.internal.hook.RequestThreads;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreTraits;
import org.jetbrains.kotlinx.lincheck.Actor;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionScenario;
import org.jetbrains.lincheck.LincheckAssertionError;
import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.jetbrains.lincheck.datastructures.Validate;
import org.jetbrains.lincheck.datastructures.verifier.EpsilonVerifier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests a lock of one JVM that callers join, leave and close on several threads, while
 * the store answers on their threads. However these steps and their effects interleave,
 * without any timer, the store's lock has a single holder and is never stranded.
 */
@Tag("proof")
@Tag("interleavings")
class LocalLockInterleavingTests {

	@Test
	@Tag("smoke")
	void grantIsNeverStrandedAndNeverHasTwoHolders() {
		options(Gate.class).check(Gate.class);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			Bid       | this.lock.release(granted, now, effects);      |
			LockTable | if (!lock.removed)                             | if (true)
			LocalLock | synchronized (this) { now = this.time.nanos(); | { now = this.time.nanos();
			""")
	void plantedBugIsFound(String type, String original, @Nullable String replacement) throws Exception {
		Class<?> gate = ChangedEngine.of(type, original, (replacement != null) ? replacement : "")
			.loadClass(Gate.class.getName());
		assertThatExceptionOfType(LincheckAssertionError.class).isThrownBy(() -> options(gate).check(gate))
			.withMessageNotContaining("has hung");
	}

	private static ModelCheckingOptions options(Class<?> gate) {
		ModelCheckingOptions options = new ModelCheckingOptions().verifier(EpsilonVerifier.class)
			.addGuarantee(ManagedStrategyGuaranteeKt.forClasses(ConcurrentHashMap.class.getName())
				.allMethods()
				.treatAsAtomic())
			// Not the methods that run dependent stages: monitors are ignored within an
			// atomic step.
			.addGuarantee(ManagedStrategyGuaranteeKt.forClasses(CompletableFuture.class.getName())
				.methods("complete", "completedFuture", "getNow", "isDone")
				.treatAsAtomic())
			.iterations(0)
			.invocationsPerIteration(300)
			.minimizeFailedScenario(false);
		List<Call> none = List.of();
		List<Call> two = List.of(new Call("join", 0), new Call("join", 1));
		add(options, gate, none, List.of(List.of(new Call("join", 0), new Call("close", 0)),
				List.of(new Call("join", 1), new Call("close", 1))));
		add(options, gate, two, List.of(List.of(new Call("close", 0)), List.of(new Call("leave", 1))));
		add(options, gate, two,
				List.of(List.of(new Call("close", 0)), List.of(new Call("leave", 1), new Call("join", 2))));
		add(options, gate, List.of(new Call("join", Gate.KEEPER)),
				List.of(List.of(new Call("releaseUnused", Gate.KEEPER)), List.of(new Call("heartbeat", Gate.KEEPER))));
		return options;
	}

	private static void add(ModelCheckingOptions options, Class<?> gate, List<Call> before, List<List<Call>> threads) {
		try {
			Actor check = new Actor(gate.getMethod("grantIsInOneHand"), List.of());
			options.addCustomScenario(new ExecutionScenario(actors(gate, before),
					threads.stream().map((calls) -> actors(gate, calls)).toList(), List.of(), check));
		}
		catch (NoSuchMethodException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static List<Actor> actors(Class<?> gate, List<Call> calls) {
		return calls.stream().map((call) -> call.actor(gate)).toList();
	}

	/** A step of a caller. */
	private record Call(String operation, int caller) {

		Actor actor(Class<?> gate) {
			try {
				return new Actor(gate.getMethod(this.operation, int.class), List.of(this.caller));
			}
			catch (NoSuchMethodException ex) {
				throw new IllegalStateException(ex);
			}
		}

	}

	/** An engine with four callers and a store that answers immediately. */
	@Param(name = "caller", gen = IntGen.class, conf = "0:2")
	public static class Gate {

		/** The caller whose lock has a minimum hold time. */
		static final int KEEPER = 3;

		private static final LockKey KEY = LockKey.of("key");

		private static final Duration TIMEOUT = Duration.ofSeconds(2);

		private final OneLock store = new OneLock();

		private final Engine engine = engine(this.store);

		/**
		 * Makes Lincheck instrument this class and its monitor. It does not see the locks
		 * that are created within an atomic step of the map.
		 */
		@SuppressWarnings("unused")
		private final LocalLock instrumented = this.engine.newLock(KEY, KEY);

		private final List<Waiter> callers = IntStream.rangeClosed(0, KEEPER).mapToObj(Gate::waiter).toList();

		private static Engine engine(LockStore store) {
			Rejections rejections = new Rejections(LockKeyDisplay.PLAIN, "one", TIMEOUT, () -> "");
			Timeline never = new Never();
			EventDispatcher listeners = new EventDispatcher(List.of(), new EventQueue(never), Runnable::run);
			StoreGateway gateway = new StoreGateway(store, "one", never, TIMEOUT, rejections, listeners);
			Policy policy = new Policy("here", new HandOver(1, TIMEOUT, false), TIMEOUT.toNanos(), store.traits(),
					(bound) -> 0, null);
			return new Engine(policy, never, gateway, rejections, new WaitLimits(RequestThreads.Lookup.NONE), listeners,
					Runnable::run, Runnable::run, () -> "o");
		}

		private static Waiter waiter(int caller) {
			LockRequest request = new LockRequest("key", KEY, LockOptions.NONE);
			LockOptions options = LockOptions.builder()
				.waitTime(TIMEOUT)
				.leaseTime(Duration.ofMinutes(1))
				.renew(false)
				.holdAtLeast((caller == KEEPER) ? TIMEOUT : Duration.ZERO)
				.maxHold(Duration.ZERO)
				.warnAfter(Duration.ZERO)
				.build();
			return new Waiter(ResolvedRequest.of(request, options, null), 0, TIMEOUT.toNanos());
		}

		@Operation(params = "caller")
		public void join(int caller) {
			this.engine.locks().join(this.callers.get(caller));
		}

		@Operation(params = "caller")
		public void leave(int caller) {
			this.callers.get(caller).leave(null);
		}

		@Operation(params = "caller")
		public void close(int caller) {
			DefaultLockLease lease = lease(this.callers.get(caller));
			if (lease != null) {
				lease.drop();
			}
		}

		@Operation(params = "caller")
		public void releaseUnused(int caller) {
			DefaultLockLease lease = lease(this.callers.get(caller));
			if (lease != null) {
				lease.releaseUnusedAsync();
			}
		}

		@Operation(params = "caller")
		public void heartbeat(int caller) {
			LocalLock lock = this.callers.get(caller).lock;
			if (lock != null) {
				lock.dispatch(lock::runDueWork);
			}
		}

		private static @Nullable DefaultLockLease lease(Waiter waiter) {
			return (waiter.outcome.getNow(null) instanceof WaitOutcome.Granted granted && !granted.lease().isClosed())
					? granted.lease() : null;
		}

		@Validate
		public void grantIsInOneHand() {
			List<Waiter> holders = this.callers.stream().filter((waiter) -> lease(waiter) != null).toList();
			List<Waiter> waiting = this.callers.stream().filter(Waiter::isInLine).toList();
			if (holders.size() > 1) {
				throw new IllegalStateException("In two hands");
			}
			if (holders.isEmpty() && (!waiting.isEmpty() || this.store.owner != null)) {
				throw new IllegalStateException(
						"Stranded: " + waiting.size() + " wait, the store keeps it for " + this.store.owner);
			}
		}

	}

	/** A clock that never advances. */
	private static final class Never implements Timeline {

		@Override
		public long nanos() {
			return 0;
		}

		@Override
		public Runnable after(long delayNanos, Runnable task) {
			return NO_TASK;
		}

	}

	/** A store with a single lock. */
	private static final class OneLock implements LockStore {

		private @Nullable String owner;

		private long token;

		@Override
		public String name() {
			return "one";
		}

		@Override
		public StoreTraits traits() {
			return StoreTraits.PLAIN;
		}

		@Override
		public synchronized CompletionStage<AcquireResult> acquire(AcquireCommand command) {
			if (this.owner != null && !this.owner.equals(command.owner())) {
				return CompletableFuture.completedFuture(new AcquireResult.Denied(null));
			}
			this.owner = command.owner();
			this.token += command.tokens();
			return CompletableFuture
				.completedFuture(new AcquireResult.Acquired(this.token - command.tokens() + 1, this.token));
		}

		@Override
		public synchronized CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
			return CompletableFuture.completedFuture(owner.equals(this.owner));
		}

		@Override
		public synchronized CompletionStage<Boolean> release(LockKey key, String owner, long token) {
			boolean held = owner.equals(this.owner);
			if (held) {
				this.owner = null;
			}
			return CompletableFuture.completedFuture(held);
		}

	}

}
