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
package dev.distributedlock.test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * Calls a method concurrently and checks whether two callers are ever inside it at the
 * same time.
 *
 * <pre>
 * LockRace.on(this.payments).run(8, (payments) -&gt; payments.pay(order)).assertNoOverlap();
 * </pre>
 *
 * The race observes the method behind the bean's advice. A caller that enters stays for a
 * moment ({@link #dwellTime}), which gives a second caller time to enter if nothing
 * prevents it. Without a lock, practically every run finds the overlap, even in methods
 * that take a microsecond. A call to a method that returns a {@code CompletionStage}
 * counts as inside until the stage completes. If the method returns a publisher, the call
 * must subscribe to it and wait for it to terminate.
 *
 * @param <T> the type of the bean
 */
public final class LockRace<T> {

	private static final Ticker CLOCK = Ticker.system();

	private final T bean;

	private final Duration linger;

	private final Duration timeout;

	private LockRace(T bean, Duration linger, Duration timeout) {
		this.bean = bean;
		this.linger = linger;
		this.timeout = timeout;
	}

	/**
	 * Prepares a race for the methods of a bean.
	 * @param <T> the type of the bean
	 * @param bean the bean, as it is injected; may be an object without a proxy
	 * @return the race
	 */
	public static <T> LockRace<T> on(T bean) {
		Objects.requireNonNull(bean, "'bean' must not be null");
		return new LockRace<>(bean, Duration.ofMillis(20), Duration.ofSeconds(30));
	}

	/**
	 * Runs a race for code that locks programmatically and marks the critical section
	 * itself.
	 * @param callers the number of concurrent callers, at least two
	 * @param call the action of each caller; it must call {@link Section#enter()} while
	 * holding the lock
	 * @return the result
	 */
	public static LockRaceResult manual(int callers, Call<Section> call) {
		LockRace<Object> race = on(new Object());
		Sections sections = new Sections(race.linger);
		return race.run(callers, (caller) -> {
			call.on(() -> {
				String who = Thread.currentThread().getName();
				sections.enter(who);
				return () -> sections.leave(who);
			});
		}, sections, "The section");
	}

	/**
	 * Returns a race in which callers stay inside for the given time.
	 * @param linger the time to stay inside; default 20 ms. A shorter time is faster if
	 * many callers enter one after the other; a longer one finds overlaps of callers that
	 * take time to reach the section
	 * @return the race
	 */
	public LockRace<T> dwellTime(Duration linger) {
		return new LockRace<>(this.bean, linger, this.timeout);
	}

	/**
	 * Returns a race with the given timeout.
	 * @param timeout the time after which an unfinished caller is an error; default 30 s
	 * @return the race
	 */
	public LockRace<T> timeout(Duration timeout) {
		return new LockRace<>(this.bean, this.linger, timeout);
	}

	/**
	 * Runs the race. All callers start at the same time, each on its own thread.
	 * @param callers the number of concurrent callers, at least two
	 * @param call the action of each caller
	 * @return the result
	 */
	public LockRaceResult run(int callers, Call<T> call) {
		return run(callers, (bean, caller) -> call.on(bean));
	}

	/**
	 * Runs the race with callers that do different things.
	 * @param callers the number of concurrent callers, at least two
	 * @param call the action of each caller; receives the zero-based index of the caller
	 * @return the result
	 */
	public LockRaceResult run(int callers, NumberedCall<T> call) {
		Sections sections = new Sections(this.linger);
		SectionProbe.Watched<T> watched = SectionProbe.watch(this.bean, sections);
		try {
			return run(callers, (caller) -> call.on(watched.bean(), caller), sections,
					SectionProbe.describe(this.bean));
		}
		finally {
			watched.end().run();
		}
	}

	private LockRaceResult run(int callers, CallOfOne call, Sections sections, String subject) {
		if (callers < 2) {
			throw new IllegalArgumentException("'callers' must be at least 2 but was " + callers);
		}
		AtomicInteger numbers = new AtomicInteger();
		ExecutorService executor = Executors.newFixedThreadPool(callers, (task) -> {
			Thread thread = new Thread(task, "caller-" + numbers.incrementAndGet());
			thread.setDaemon(true);
			return thread;
		});
		try {
			CyclicBarrier start = new CyclicBarrier(callers);
			List<CompletableFuture<@Nullable Void>> calls = new ArrayList<>();
			for (int i = 0; i < callers; i++) {
				int caller = i;
				CompletableFuture<@Nullable Void> done = new CompletableFuture<>();
				executor.execute(() -> call(start, call, caller, done));
				calls.add(done);
			}
			List<Throwable> failures = failures(calls);
			return new LockRaceResult(callers, failures, sections.entered(), sections.largest(), subject);
		}
		finally {
			executor.shutdownNow();
		}
	}

	private static void call(CyclicBarrier start, CallOfOne call, int caller, CompletableFuture<@Nullable Void> done) {
		try {
			start.await();
			call.call(caller);
			done.complete(null);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			done.completeExceptionally(ex);
		}
		// Any failure is reported in the result.
		catch (Throwable ex) {
			done.completeExceptionally(ex);
		}
	}

	private List<Throwable> failures(List<CompletableFuture<@Nullable Void>> calls) {
		List<Throwable> failures = new ArrayList<>();
		long end = CLOCK.nanos() + this.timeout.toNanos();
		for (CompletableFuture<@Nullable Void> call : calls) {
			try {
				call.get(Math.max(0, end - CLOCK.nanos()), TimeUnit.NANOSECONDS);
			}
			catch (ExecutionException ex) {
				failures.add(Objects.requireNonNullElse(ex.getCause(), ex));
			}
			catch (TimeoutException ex) {
				throw new AssertionError("The race did not end within " + this.timeout + ": "
						+ calls.stream().filter((other) -> !other.isDone()).count() + " of " + calls.size()
						+ " callers were still running. Does the test itself hold a lock?", ex);
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
				throw new AssertionError("The race was interrupted", ex);
			}
		}
		return failures;
	}

	/**
	 * The action of each caller.
	 *
	 * @param <T> the type of the argument
	 */
	@FunctionalInterface
	public interface Call<T> {

		/**
		 * Runs the action.
		 * @param bean the bean, or the section
		 * @throws Throwable any failure; it is added to the
		 * {@link LockRaceResult#failures()}
		 */
		void on(T bean) throws Throwable;

	}

	/**
	 * The action of each caller, depending on its index.
	 *
	 * @param <T> the type of the bean
	 */
	@FunctionalInterface
	public interface NumberedCall<T> {

		/**
		 * Runs the action.
		 * @param bean the bean
		 * @param caller the zero-based index of the caller
		 * @throws Throwable any failure; it is added to the
		 * {@link LockRaceResult#failures()}
		 */
		void on(T bean, int caller) throws Throwable;

	}

	/** The critical section that a programmatic lock guards. */
	@FunctionalInterface
	public interface Section {

		/**
		 * Enters the section.
		 * @return a handle that leaves the section, for a try-with-resources statement
		 * @throws InterruptedException if the race is over
		 */
		Inside enter() throws InterruptedException;

	}

	/** A handle for a caller that is inside a {@link Section}. */
	@FunctionalInterface
	public interface Inside extends AutoCloseable {

		/** Leaves the section. */
		@Override
		void close();

	}

	@FunctionalInterface
	private interface CallOfOne {

		void call(int caller) throws Throwable;

	}

}
