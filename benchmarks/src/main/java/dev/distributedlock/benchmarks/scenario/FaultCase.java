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
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import dev.distributedlock.benchmarks.rival.Library.Held;
import dev.distributedlock.benchmarks.rival.Library.Instance;
import dev.distributedlock.benchmarks.rival.ShedLockInstance;
import dev.distributedlock.benchmarks.scenario.Caller.Outcome;
import dev.distributedlock.benchmarks.scenario.Stage.Answer;
import dev.distributedlock.benchmarks.scenario.Stage.Holding;
import dev.distributedlock.benchmarks.scenario.Stage.Site;

/**
 * What a library does when a process, a connection or Redis fails.
 */
enum FaultCase implements Behavior {

	PAUSED("A holder is paused until another instance has the lock") {

		@Override
		public String observe(Stage stage) {
			try (HolderProcess holder = new HolderProcess(stage.library(), stage.redis().url(), name(), Stage.LEASE)) {
				holder.pause();
				Holding next = stage.hold(stage.here(), name());
				boolean held = holder.resumeAndLook();
				next.unlock();
				return held ? "**misses the loss**" : "detects the loss";
			}
		}

	},

	TOKEN("Fencing tokens after Redis lost its data") {

		@Override
		public String observe(Stage stage) {
			long first = stage.here().instance().token(name());
			long second = stage.there().instance().token(name());
			stage.redis().send("FLUSHALL");
			long third = stage.here().instance().token(name());
			if (second <= first) {
				return "**never increase**";
			}
			return (third > second) ? "keep increasing" : "**restart** at " + third;
		}

	},

	DATA_LOST("Redis is flushed during a call") {

		@Override
		public String observe(Stage stage) {
			Holding holding = stage.hold(stage.here(), name());
			CompletableFuture<Void> told = new CompletableFuture<>();
			boolean listens = holding.lock().onLost(() -> told.complete(null));
			stage.redis().send("FLUSHALL");
			Answer answer = holding.lookUntilLost();
			if (listens) {
				told.join();
			}
			holding.unlock();
			if (!answer.noticed()) {
				return "**misses the loss**";
			}
			return listens ? "holder is notified " + Stage.after(answer.after()) : "holder must poll";
		}

	},

	FORMER_HOLDER("A former holder releases another instance's lock") {

		@Override
		public String observe(Stage stage) {
			Holding former = stage.hold(stage.here(), name());
			stage.redis().send("FLUSHALL");
			Holding next = stage.hold(stage.there(), name());
			former.unlock();
			Outcome third = former.caller().call(() -> stage.here().instance().lock(name(), Duration.ZERO));
			next.unlock();
			return (third.held() == null) ? "new holder keeps it" : "**new holder loses it**";
		}

	},

	DISCONNECTED("A holder is disconnected until another instance has the lock") {

		@Override
		public String observe(Stage stage) {
			Holding holding = stage.hold(stage.here(), name());
			stage.here().link().refusing(true);
			stage.here().link().cut();
			CompletableFuture<Answer> asked = CompletableFuture.supplyAsync(holding::lookUntilLost);
			Holding next = stage.hold(stage.there(), name());
			next.unlock();
			Optional<Answer> answer = Stage.within(asked, Stage.PATIENCE);
			stage.here().link().refusing(false);
			asked.join();
			holding.unlock();
			return answer.filter(Answer::noticed).map((told) -> {
				Duration late = told.after().minus(next.waited());
				return late.isNegative() ? "detects the loss in time" : "**" + Stage.seconds(late) + " too late**";
			}).orElse("**over " + Stage.PATIENCE.toSeconds() + " s too late**");
		}

	},

	REPLY_LOST("The lock is granted, but the response is lost (lease 30 s)") {

		@Override
		public String observe(Stage stage) {
			Site site = stage.site(LONG_LEASE);
			stage.hold(site, "connected").unlock();
			Caller caller = stage.caller();
			site.link().silent(true);
			CompletableFuture<Outcome> call = caller.start(() -> site.instance().lock(name(), Stage.PATIENCE));
			while (List.of().equals(stage.redis().send("KEYS", "*" + name() + "*"))) {
				Stage.sleep(Duration.ofMillis(10));
			}
			site.link().silent(false);
			Outcome outcome = call.join();
			Held held = outcome.held();
			if (held != null) {
				caller.unlock(held);
			}
			Optional<Holding> next = stage.next(stage.there(), name(), Instance::lock, Stage.PATIENCE);
			next.ifPresent(Holding::unlock);
			return ((held != null) ? "succeeds" : "fails") + (next.isPresent() ? "" : ", **lock remains held**");
		}

	},

	SILENT("Redis does not respond (wait time 1 s)") {

		@Override
		public String observe(Stage stage) {
			Caller caller = stage.caller();
			stage.here().link().silent(true);
			CompletableFuture<Outcome> call = caller
				.start(() -> stage.here().instance().lock(name(), Duration.ofSeconds(1)));
			String returned = Stage.within(call, Stage.PATIENCE)
				.map((outcome) -> "returns after " + Stage.seconds(outcome.took()))
				.orElse("**hangs** for over " + Stage.PATIENCE.toSeconds() + " s");
			stage.here().link().silent(false);
			Held late = call.join().held();
			if (late != null) {
				caller.unlock(late);
			}
			return returned;
		}

	},

	THREAD_ENDED("A thread terminates without unlocking") {

		@Override
		public String observe(Stage stage) throws InterruptedException {
			stage.hold(stage.here(), name()).caller().close();
			return stage.free(stage.there(), name());
		}

	},

	KILLED("A holder's process is killed") {

		@Override
		public String observe(Stage stage) {
			try (HolderProcess holder = new HolderProcess(stage.library(), stage.redis().url(), name(), Stage.LEASE)) {
				holder.kill();
				return stage.free(stage.here(), name());
			}
		}

	},

	SHUT_DOWN("An instance shuts down during a call (lease 30 s)") {

		@Override
		public String observe(Stage stage) {
			Site site = stage.site(LONG_LEASE);
			stage.hold(site, name());
			long start = System.nanoTime();
			site.instance().close();
			Duration closing = Duration.ofNanos(System.nanoTime() - start);
			return ((closing.compareTo(Stage.LEASE) < 0) ? "" : "waits " + Stage.seconds(closing) + ", then ")
					+ stage.free(stage.there(), name());
		}

	};

	private static final Duration LONG_LEASE = ShedLockInstance.MIN_RENEWED;

	private final String title;

	FaultCase(String title) {
		this.title = title;
	}

	@Override
	public String toString() {
		return this.title;
	}

}
