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
package dev.distributedlock.testsupport;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.tck.Pauses;
import dev.distributedlock.testsupport.SectionHistory.Section;
import org.awaitility.core.ConditionTimeoutException;

/**
 * A process that locks in every way while its stacks overflow and its threads are
 * interrupted. It writes its observations to its output. After a line of input it stops
 * working and reports whether all locks are available; after another one it closes its
 * registry and ends.
 */
public final class ChaosWorker {

	/** Written when the process has its first lock. */
	public static final String READY = "READY";

	/** Written when the process has stopped working and has checked all locks. */
	public static final String IDLE = "IDLE";

	/** Written when the process has closed everything. */
	public static final String END = "END";

	private static final int THREADS = 5;

	private static final int EXCLUSIVE_KEYS = 3;

	private static final int MAX_LEASE_MILLIS = 3_000;

	/** Much longer than any fault, and than a grant from the queue. */
	private static final Duration LONG_LEASE = Duration.ofSeconds(30);

	/** A store may only just have started, like all other processes. */
	private static final Duration FIRST_RESPONSE_TIMEOUT = Duration.ofMinutes(2);

	private static final Duration SLOW_MACHINE = Duration.ofSeconds(1);

	private static final long POLL_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

	private final DefaultLockRegistry locks;

	/**
	 * An acquisition may take longer than its budget by this time, and by the time for
	 * which the process was paused.
	 */
	private final long grace;

	private final String name;

	private final boolean broken;

	private final ExecutorService closers = Executors.newFixedThreadPool(2);

	private final Pauses pauses = new Pauses();

	/** The deadline by which callers should have a result. */
	private final Map<Thread, Long> answersDue = new ConcurrentHashMap<>();

	private final List<Thread> threads = new ArrayList<>();

	private final AtomicInteger sections = new AtomicInteger();

	private final AtomicInteger errors = new AtomicInteger();

	private final AtomicInteger refusals = new AtomicInteger();

	private volatile boolean stopped;

	/**
	 * Creates a worker.
	 * @param locks the registry, closed at the end
	 * @param commandTimeout how long an acquisition may exceed its budget
	 * @param name the name of the process
	 * @param broken whether to break the rules, which the checks must find
	 */
	public ChaosWorker(DefaultLockRegistry locks, Duration commandTimeout, String name, boolean broken) {
		this.locks = locks;
		this.grace = commandTimeout.plus(SLOW_MACHINE).toNanos();
		this.name = name;
		this.broken = broken;
	}

	/**
	 * Works with a store until the parent process requests the end, and ends this
	 * process.
	 * @param store the store
	 * @param arguments the name of the process, and whether to break the rules
	 */
	public static void run(LockStore store, String... arguments) throws Exception {
		DefaultLockRegistry locks = DefaultLockRegistry.builder(store).instance(arguments[0]).build();
		Duration timeout = Objects.requireNonNull(store.traits().commandTimeout());
		new ChaosWorker(locks, timeout, arguments[0], Boolean.parseBoolean(arguments[1])).run(store);
	}

	/**
	 * Works until the parent process requests the end, and ends this process.
	 * @param used what the registry uses, closed after it
	 */
	public void run(AutoCloseable used) throws Exception {
		this.locks.acquire(LockRequest.of("x", 0).waitTime(FIRST_RESPONSE_TIMEOUT)).close();
		say(READY);
		work();
		say(IDLE);
		awaitInput();
		this.locks.close();
		used.close();
		try {
			LibraryThreads.assertNone("distributed-lock");
		}
		catch (ConditionTimeoutException ex) {
			say("LEAKED " + String.valueOf(ex.getMessage()).replace('\n', ' '));
		}
		say(END);
		Runtime.getRuntime().halt(0);
	}

	private void work() throws Exception {
		daemon("late-callers", this::watchCallers).start();
		for (int i = 0; i < THREADS; i++) {
			int number = i;
			// Stacks are small, so that they overflow quickly.
			Thread thread = new Thread(null, () -> work(number), this.name + "/t" + number, 384 * 1024);
			this.threads.add(thread);
			thread.start();
		}
		Thread contender = daemon(this.name + "/long-lease", this::contend);
		this.threads.add(contender);
		contender.start();
		daemon("interrupts", this::interrupt).start();
		if (this.broken) {
			leakAndComeLate();
		}
		awaitInput();
		this.stopped = true;
		for (Thread thread : this.threads) {
			thread.join(TimeUnit.SECONDS.toMillis(30));
			if (thread.isAlive()) {
				say("STUCK " + thread.getName() + ' ' + List.of(thread.getStackTrace()));
			}
		}
		this.closers.shutdown();
		this.closers.awaitTermination(20, TimeUnit.SECONDS);
		say("SEEN sections=" + this.sections + " errors=" + this.errors + " refusals=" + this.refusals);
		probe();
	}

	/**
	 * Takes the user's view of a contended lock: it lasts for two thirds of its
	 * configured lease from the call, because no fault can have been long enough before
	 * that.
	 */
	private void contend() {
		LockRequest request = LockRequest.of("long").leaseTime(this.broken ? Duration.ofSeconds(3) : LONG_LEASE);
		while (!this.stopped) {
			long start = System.nanoTime();
			Duration remaining;
			try (LockLease lease = this.locks.acquire(request)) {
				pause(20);
				remaining = lease.remaining();
			}
			catch (LockLostException ex) {
				remaining = Duration.ZERO;
			}
			catch (DistributedLockException ex) {
				continue;
			}
			Duration lasted = remaining.plusNanos(System.nanoTime() - start);
			if (lasted.compareTo(LONG_LEASE.multipliedBy(2).dividedBy(3)) < 0) {
				say("EARLY a lease of " + LONG_LEASE + " ends " + lasted + " after its call");
				return;
			}
		}
	}

	/** Keeps a lock until the end, and pretends that an attempt took too long. */
	private void leakAndComeLate() {
		LockRequest request = LockRequest.of("leaked", this.name).waitTime(Duration.ofSeconds(30));
		this.locks.acquire(request).detach();
		// Much longer than this process has waited for its first lock.
		late(System.nanoTime() - 100 * this.grace, request);
	}

	/** Reports whether all locks are available, and what is still held or waited for. */
	private void probe() throws InterruptedException {
		for (int key = 0; key < EXCLUSIVE_KEYS; key++) {
			probe(LockRequest.of("x", key));
		}
		probe(LockRequest.of("p").permits(2));
		probe(LockRequest.of("rw"));
		long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
		while ((!this.locks.held().isEmpty() || !this.locks.waiting().isEmpty()) && System.nanoTime() < deadline) {
			TimeUnit.MILLISECONDS.sleep(50);
		}
		say("LEFT held=" + this.locks.held() + " waiting=" + this.locks.waiting());
	}

	private void probe(LockRequest request) {
		try (LockLease lease = this.locks.acquire(request.waitTime(Duration.ofSeconds(30)))) {
			say("ALIVE " + request.key() + ' ' + lease.token());
		}
		catch (DistributedLockException ex) {
			say("DEAD " + request.key() + ' ' + ex);
		}
	}

	private void work(int number) {
		ThreadLocalRandom random = ThreadLocalRandom.current();
		while (!this.stopped) {
			Thread.interrupted();
			try {
				step(random);
			}
			catch (DistributedLockException ex) {
				this.refusals.incrementAndGet();
			}
			catch (StackOverflowError ex) {
				this.errors.incrementAndGet();
			}
			catch (CompletionException ex) {
				if (ex.getCause() instanceof VirtualMachineError) {
					this.errors.incrementAndGet();
				}
				else {
					say("UNEXPECTED " + this.name + "/t" + number + ' ' + ex);
				}
			}
			catch (Throwable ex) {
				say("UNEXPECTED " + this.name + "/t" + number + ' ' + ex + ' ' + List.of(ex.getStackTrace()));
			}
		}
	}

	private void step(ThreadLocalRandom random) {
		LockRequest request = request(random).waitTime(Duration.ofMillis(random.nextInt(0, 1500)))
			.leaseTime(Duration.ofMillis(random.nextInt(300, MAX_LEASE_MILLIS)))
			.renew(random.nextBoolean());
		switch (random.nextInt(20)) {
			// Each level would otherwise extend the lease, which takes a round trip.
			case 0 -> recurse(request.renew(true));
			case 1 -> cancelled(request, random);
			case 2, 3, 4 -> acrossThreads(acquire(request).detach(), request);
			case 5, 6 -> acrossThreads(acquireAsync(request), request);
			case 7, 8 -> this.locks.tryAcquire(request).ifPresent((lease) -> section(lease, request));
			default -> section(acquire(request), request);
		}
	}

	private static LockRequest request(ThreadLocalRandom random) {
		LockRequest request = switch (random.nextInt(6)) {
			case 0 -> LockRequest.of("p").permits(2);
			case 1 -> LockRequest.of("rw").shared();
			case 2 -> LockRequest.of("rw");
			default -> LockRequest.of("x", random.nextInt(EXCLUSIVE_KEYS));
		};
		return (random.nextInt(5) == 0) ? request.fair(true) : request;
	}

	private void section(LockLease lease, LockRequest request) {
		try (lease) {
			use(lease, request);
			if (ThreadLocalRandom.current().nextInt(5) == 0) {
				try (LockLease nested = acquire(request)) {
					nested.extend(Duration.ofSeconds(1));
				}
			}
		}
	}

	private void acrossThreads(LockLease lease, LockRequest request) {
		CompletableFuture<Void> work = CompletableFuture.runAsync(() -> {
			try (lease) {
				use(lease, request);
			}
		}, this.closers);
		try {
			work.join();
		}
		catch (CompletionException ex) {
			if (!(ex.getCause() instanceof DistributedLockException)) {
				throw ex;
			}
			this.refusals.incrementAndGet();
		}
	}

	private LockLease acquire(LockRequest request) {
		long start = begin(request);
		try {
			return this.locks.acquire(request);
		}
		finally {
			late(start, request);
		}
	}

	private LockLease acquireAsync(LockRequest request) {
		long start = begin(request);
		try {
			return granted(this.locks.acquireAsync(request).toCompletableFuture());
		}
		finally {
			late(start, request);
		}
	}

	private static LockLease granted(CompletableFuture<LockLease> lease) {
		try {
			return lease.join();
		}
		catch (CompletionException ex) {
			throw (ex.getCause() instanceof DistributedLockException refusal) ? refusal : ex;
		}
	}

	private void use(LockLease lease, LockRequest request) {
		long start = System.nanoTime();
		long end = start;
		// A broken holder sometimes ignores the end of its lease.
		boolean overstays = this.broken && ThreadLocalRandom.current().nextInt(10) == 0;
		long until = start + TimeUnit.MILLISECONDS
			.toNanos(overstays ? MAX_LEASE_MILLIS + 500 : ThreadLocalRandom.current().nextInt(1, 60));
		boolean valid = false;
		for (long now = start; now < until && (lease.isValid() || overstays); now = System.nanoTime()) {
			valid = true;
			end = now;
			LockSupport.parkNanos(POLL_NANOS);
		}
		// A lease that expired before it reached this thread does not count as a section.
		if (valid) {
			this.sections.incrementAndGet();
			say(new Section(request.key().toString(), request.maxHolders(), lease.token(), start, end,
					Thread.currentThread().getName().replace(' ', '-'))
				.line());
		}
	}

	/** A graph with a cycle, each node under the lock, until the stack overflows. */
	private void recurse(LockRequest request) {
		try (LockLease lease = acquire(request)) {
			lease.ensureValid();
			if (!this.stopped) {
				recurse(request);
			}
		}
	}

	private void cancelled(LockRequest request, ThreadLocalRandom random) {
		CompletableFuture<LockLease> lease = this.locks.acquireAsync(request).toCompletableFuture();
		pause(random.nextInt(20));
		if (!lease.cancel(false)) {
			section(granted(lease), request);
		}
	}

	private long begin(LockRequest request) {
		long start = System.nanoTime();
		this.answersDue.put(Thread.currentThread(),
				start + Objects.requireNonNull(request.options().waitTime()).toNanos() + this.grace);
		return start;
	}

	private void late(long start, LockRequest request) {
		this.answersDue.remove(Thread.currentThread());
		Duration wait = Objects.requireNonNull(request.options().waitTime());
		long end = System.nanoTime();
		long most = wait.toNanos() + this.grace;
		if (end - start > most && this.pauses.timeWithout(start, end).toNanos() > most) {
			say("LATE " + Thread.currentThread().getName() + " took " + Duration.ofNanos(end - start) + " of " + wait);
		}
	}

	private void watchCallers() {
		while (true) {
			pause(20);
			sayWhatLateCallersDo(System.nanoTime());
		}
	}

	private void sayWhatLateCallersDo(long now) {
		this.answersDue.forEach((caller, due) -> {
			if (now - due > 0 && this.answersDue.remove(caller, due)) {
				StringBuilder all = new StringBuilder("MEANWHILE");
				Thread.getAllStackTraces().forEach((thread, stack) -> {
					if (thread == caller || thread.getName().contains("lock")) {
						all.append(" | ").append(thread.getName()).append(' ').append(List.of(stack));
					}
				});
				say(all.toString());
			}
		});
	}

	private void interrupt() {
		while (!this.stopped) {
			pause(100);
			this.threads.get(ThreadLocalRandom.current().nextInt(THREADS)).interrupt();
		}
	}

	private static void pause(long millis) {
		try {
			TimeUnit.MILLISECONDS.sleep(millis);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private static Thread daemon(String name, Runnable task) {
		Thread thread = new Thread(task, name);
		thread.setDaemon(true);
		return thread;
	}

	private static void awaitInput() throws IOException {
		if (System.in.read() < 0) {
			// The parent process has ended.
			Runtime.getRuntime().halt(1);
		}
	}

	private static void say(String text) {
		System.out.println(text);
	}

}
