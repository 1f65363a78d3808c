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
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.benchmarks.rival.Library;
import dev.distributedlock.benchmarks.rival.Library.Held;
import dev.distributedlock.benchmarks.rival.Library.Instance;
import dev.distributedlock.benchmarks.scenario.Caller.Outcome;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.TcpProxy;
import org.jspecify.annotations.Nullable;

/**
 * Two instances of an application with one {@link Library}, and a dedicated Redis server
 * that each of them reaches through a link that can fail.
 */
final class Stage implements AutoCloseable {

	/** How long an unresponsive holder keeps a lock, unless a case needs more. */
	static final Duration LEASE = Duration.ofSeconds(2);

	/** How long a case waits for something that may never happen. */
	static final Duration PATIENCE = Duration.ofSeconds(10);

	private static final Duration PAUSE = Duration.ofMillis(10);

	/** Durations below this threshold depend on the machine. */
	private static final Duration IMMEDIATELY = Duration.ofMillis(250);

	private final Library library;

	private final RedisServer redis = RedisServer.start();

	private final Deque<AutoCloseable> open = new ArrayDeque<>(List.of(this.redis));

	private final Site here;

	private final Site there;

	Stage(Library library) {
		this.library = library;
		this.here = site(LEASE);
		this.there = site(LEASE);
	}

	Library library() {
		return this.library;
	}

	RedisServer redis() {
		return this.redis;
	}

	Site here() {
		return this.here;
	}

	Site there() {
		return this.there;
	}

	/** Starts another instance. */
	Site site(Duration lease) {
		TcpProxy link = new TcpProxy(this.redis.port());
		this.open.push(link);
		Instance instance = this.library.open("redis://127.0.0.1:" + link.port(), lease);
		this.open.push(instance);
		return new Site(instance, link);
	}

	/** Returns a new thread. */
	Caller caller() {
		Caller caller = new Caller();
		this.open.push(caller);
		return caller;
	}

	/** Returns a new thread that has locked an uncontended key. */
	Holding hold(Site site, String key) {
		return hold(site, key, Instance::lock);
	}

	/** Returns a new thread that has locked an uncontended key in the given way. */
	Holding hold(Site site, String key, Way way) {
		return next(site, key, way, PATIENCE)
			.orElseThrow(() -> new IllegalStateException("'" + key + "' is not free on " + this.library));
	}

	/** Retries until the lock is acquired. */
	Optional<Holding> next(Site site, String key, Way way, Duration limit) {
		Caller caller = caller();
		long start = System.nanoTime();
		while (System.nanoTime() - start < limit.toNanos()) {
			Outcome outcome = caller.call(() -> way.lock(site.instance(), key, Duration.ZERO));
			if (outcome.failure() instanceof UnsupportedOperationException unsupported) {
				throw unsupported;
			}
			Held held = outcome.held();
			if (held != null) {
				return Optional.of(new Holding(caller, held, Duration.ofNanos(System.nanoTime() - start)));
			}
			sleep(PAUSE);
		}
		return Optional.empty();
	}

	/** Describes how long it takes until an instance can lock a key. */
	String free(Site site, String key) {
		return next(site, key, Instance::lock, PATIENCE).map((holding) -> {
			holding.unlock();
			return "free " + after(holding.waited());
		}).orElse("**still locked** after " + PATIENCE.toSeconds() + " s");
	}

	/**
	 * Ends a case of a library whose calls return immediately if the lock is busy.
	 * @throws UnsupportedOperationException if this is such a library
	 */
	void requireWaiting() {
		if (!this.here.instance().waits()) {
			throw new UnsupportedOperationException("does not wait");
		}
	}

	/** Waits until both instances can lock, after a case that has disturbed them. */
	void settle() {
		List.of(this.here, this.there)
			.forEach((site) -> next(site, "settled", Instance::lock, Duration.ofMinutes(2)).orElseThrow().unlock());
	}

	static void sleep(Duration time) {
		try {
			TimeUnit.NANOSECONDS.sleep(time.toNanos());
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException("Interrupted", ex);
		}
	}

	/** Returns the result of a call, or empty if it takes too long. */
	static <T> Optional<T> within(CompletableFuture<T> call, Duration limit) {
		try {
			return Optional.of(call.copy().orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS).join());
		}
		catch (CompletionException ex) {
			return Optional.empty();
		}
	}

	/** Describes when something happened, such as {@code after 1.5 s}. */
	static String after(Duration time) {
		return (time.compareTo(IMMEDIATELY) < 0) ? "immediately" : "after " + seconds(time);
	}

	static String seconds(Duration time) {
		return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0);
	}

	@Override
	public void close() {
		for (AutoCloseable resource : this.open) {
			try {
				resource.close();
			}
			catch (Exception ex) {
				throw new IllegalStateException("Cannot close " + resource, ex);
			}
		}
	}

	/**
	 * An instance and its link to Redis.
	 *
	 * @param instance the instance
	 * @param link the link
	 */
	record Site(Instance instance, TcpProxy link) {

	}

	/** A way to lock, such as {@code Instance::lockFairly}. */
	@FunctionalInterface
	interface Way {

		@Nullable Held lock(Instance instance, String key, Duration wait) throws InterruptedException;

	}

	/**
	 * A thread and the lock that it holds.
	 */
	static final class Holding {

		private final Caller caller;

		private final Held lock;

		private final Duration waited;

		/**
		 * Creates an instance.
		 * @param caller the thread
		 * @param lock the lock
		 * @param waited how long it took to get it
		 */
		Holding(Caller caller, Held lock, Duration waited) {
			this.caller = caller;
			this.lock = lock;
			this.waited = waited;
		}

		Caller caller() {
			return this.caller;
		}

		Held lock() {
			return this.lock;
		}

		Duration waited() {
			return this.waited;
		}

		Outcome unlock() {
			return this.caller.unlock(this.lock);
		}

		/**
		 * Polls until the lock is no longer reported as held, or the check throws an
		 * exception.
		 * @return whether and when it was
		 */
		Answer lookUntilLost() {
			long start = System.nanoTime();
			Outcome outcome = this.caller.call(() -> this.lock.look() ? this.lock : null);
			while (outcome.held() != null && System.nanoTime() - start < PATIENCE.toNanos()) {
				sleep(PAUSE);
				outcome = this.caller.call(() -> this.lock.look() ? this.lock : null);
			}
			return new Answer(outcome.held() == null, Duration.ofNanos(System.nanoTime() - start));
		}

	}

	/**
	 * Whether a holder detected that its lock was lost.
	 *
	 * @param noticed whether it did
	 * @param after how long it polled
	 */
	record Answer(boolean noticed, Duration after) {

	}

}
