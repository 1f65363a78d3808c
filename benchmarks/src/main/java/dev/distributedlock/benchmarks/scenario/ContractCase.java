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
package dev.distributedlock.benchmarks.scenario;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;

import dev.distributedlock.benchmarks.rival.Library;
import dev.distributedlock.benchmarks.rival.Library.Held;
import dev.distributedlock.benchmarks.rival.Library.Instance;
import dev.distributedlock.benchmarks.rival.ShedLockInstance;
import dev.distributedlock.benchmarks.scenario.Caller.Outcome;
import dev.distributedlock.benchmarks.scenario.Stage.Holding;
import dev.distributedlock.benchmarks.scenario.Stage.Site;
import dev.distributedlock.benchmarks.scenario.Stage.Way;

/**
 * The behavior that a caller can rely on in the absence of faults.
 */
enum ContractCase implements Behavior {

	WAIT_TIME("Three threads of one instance ask for a busy lock, 0.3 s apart; each may wait for 1 s") {

		@Override
		public String observe(Stage stage) {
			stage.requireWaiting();
			Holding holding = stage.hold(stage.there(), name());
			List<CompletableFuture<Outcome>> calls = new ArrayList<>();
			for (int i = 0; i < 3; i++) {
				calls.add(stage.caller().start(() -> stage.here().instance().lock(name(), Duration.ofSeconds(1))));
				Stage.sleep(Duration.ofMillis(300));
			}
			String times = calls.stream()
				.map((call) -> Stage.seconds(call.join().took()))
				.collect(Collectors.joining(", "));
			holding.unlock();
			return "return after " + times;
		}

	},

	INTERRUPT("A waiting thread is interrupted, then the holder unlocks") {

		@Override
		public String observe(Stage stage) {
			return interrupt(stage, name(), Instance::lock);
		}

	},

	INTERRUPT_FAIR("The same with a fair lock") {

		@Override
		public String observe(Stage stage) {
			return interrupt(stage, name(), Instance::lockFairly);
		}

	},

	ORDER("Six threads of two instances ask in turn (odd and even numbers). Who is served when?") {

		@Override
		public String observe(Stage stage) {
			return order(stage, name(), Instance::lock);
		}

	},

	ORDER_FAIR("The same with a fair lock") {

		@Override
		public String observe(Stage stage) {
			return order(stage, name(), Instance::lockFairly);
		}

	},

	LONG_CALL("A call takes 1.5 times as long as the lease") {

		@Override
		public String observe(Stage stage) {
			// The shortest lease that ShedLock renews.
			boolean brief = stage.library() != Library.SHEDLOCK;
			Duration lease = brief ? Stage.LEASE : ShedLockInstance.MIN_RENEWED;
			Holding holding = stage.hold(brief ? stage.here() : stage.site(lease), name());
			String kept = stage.next(stage.there(), name(), Instance::lock, lease.multipliedBy(3).dividedBy(2))
				.map((next) -> {
					next.unlock();
					return "**loses the lock** after " + Stage.seconds(next.waited());
				})
				.orElse("keeps the lock");
			holding.unlock();
			return kept + " (lease " + lease.toSeconds() + " s)";
		}

	},

	REENTRY("A thread locks again what it already holds") {

		@Override
		public String observe(Stage stage) {
			Holding holding = stage.hold(stage.here(), name());
			Held nested = holding.caller().call(() -> stage.here().instance().lock(name(), Duration.ZERO)).held();
			if (nested == null) {
				holding.unlock();
				return "rejected as busy";
			}
			holding.caller().unlock(nested);
			Outcome other = stage.caller().call(() -> stage.there().instance().lock(name(), Duration.ZERO));
			holding.unlock();
			return "granted; free after the " + ((other.held() == null) ? "last" : "**first**") + " unlock";
		}

	},

	OTHER_THREAD("Another thread unlocks") {

		@Override
		public String observe(Stage stage) {
			Holding holding = stage.hold(stage.here(), name());
			Outcome unlocked = stage.caller().unlock(holding.lock());
			if (unlocked.failure() != null) {
				holding.unlock();
				return unlocked.failureOr("");
			}
			return stage.free(stage.there(), name());
		}

	};

	private static final Duration APART = Duration.ofMillis(200);

	private final String title;

	ContractCase(String title) {
		this.title = title;
	}

	@Override
	public String toString() {
		return this.title;
	}

	private static String interrupt(Stage stage, String key, Way way) {
		stage.requireWaiting();
		Holding holding = stage.hold(stage.there(), key, way);
		Caller waiter = stage.caller();
		CompletableFuture<Outcome> call = waiter.start(() -> way.lock(stage.here().instance(), key, Stage.PATIENCE));
		Stage.sleep(APART);
		waiter.interrupt();
		Outcome outcome = call.join();
		holding.unlock();
		Caller caller = stage.caller();
		Outcome next = caller.call(() -> way.lock(stage.there().instance(), key, Stage.PATIENCE));
		Held held = next.held();
		if (held != null) {
			caller.unlock(held);
		}
		return outcome.failureOr("**no exception**") + "; the next caller "
				+ ((held != null) ? "gets it " + Stage.after(next.took())
						: "does **not** get it within " + Stage.PATIENCE.toSeconds() + " s");
	}

	private static String order(Stage stage, String key, Way way) {
		stage.requireWaiting();
		Holding holding = stage.hold(stage.there(), key, way);
		Queue<String> served = new ConcurrentLinkedQueue<>();
		List<CompletableFuture<Outcome>> calls = new ArrayList<>();
		for (int i = 1; i <= 6; i++) {
			String number = Integer.toString(i);
			Site site = (i % 2 == 0) ? stage.there() : stage.here();
			calls.add(stage.caller().start(() -> {
				Held held = way.lock(site.instance(), key, Stage.PATIENCE);
				if (held != null) {
					served.add(number);
					held.unlock();
				}
				return null;
			}));
			Stage.sleep(APART);
		}
		holding.unlock();
		calls.forEach(CompletableFuture::join);
		return String.join(" ", served);
	}

}
