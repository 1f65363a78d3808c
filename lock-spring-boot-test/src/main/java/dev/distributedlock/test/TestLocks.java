package dev.distributedlock.test;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.Timeline;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.support.LockTemplate;
import org.assertj.core.api.AssertProvider;

/**
 * Controls the environment of the locks of an application under test: their store, the
 * other instances, the network and the clock. A bean in tests with
 * {@link AutoConfigureTestLocks}.
 *
 * <pre>
 * &#64;Test
 * void tellsTheCustomerThatTheOrderIsBeingPaid() {
 *     this.locks.skipWaits();
 *     try (RemoteHolder other = this.locks.holdElsewhere("orders", "42")) {
 *         assertThatExceptionOfType(LockBusyException.class)
 *             .isThrownBy(() -&gt; this.payments.pay(new Order("42")));
 *     }
 *     this.payments.pay(new Order("42"));
 *     assertThat(this.locks).acquired("orders", "42").once().released();
 * }
 * </pre>
 *
 * Locks are named as in their annotation: a name and the value of the key, a name alone,
 * or a key alone. The clock runs by itself and can be advanced; leases, renewals and wait
 * times all use it.
 */
public final class TestLocks implements AssertProvider<TestLocksAssert>, AutoCloseable {

	private final TestTime time = new TestTime();

	private final InMemoryLockStore memory = new InMemoryLockStore(this.time);

	private final StoreFaults trouble = new StoreFaults();

	private final TestLockStore store = new TestLockStore(this.memory, this.trouble);

	private final LockHistory history = new LockHistory();

	private final List<RemoteHolder> elsewhere = new CopyOnWriteArrayList<>();

	private final Evictions evictions = new Evictions(this.store, this.history);

	private final DefaultLockRegistry registry = DefaultLockRegistry.builder(this.store)
		.instance("test")
		.ticker(this.time)
		.listener(this.history)
		.build();

	/**
	 * Creates locks for a test without an application context, whose code under test uses
	 * {@link #registry()} or {@link #operations()}. Must be closed.
	 */
	public TestLocks() {
	}

	/**
	 * Returns a registry for code that is tested without an application context. In a
	 * context the application has a registry of its own.
	 * @return the registry, always the same
	 */
	public LockRegistry registry() {
		return this.registry;
	}

	/**
	 * Returns operations on {@link #registry()}.
	 * @return the operations
	 */
	public LockOperations operations() {
		return new LockTemplate(registry());
	}

	LockStore store() {
		return this.store;
	}

	Timeline timeline() {
		return this.time;
	}

	LockListener listener() {
		return this.history;
	}

	/**
	 * Lets another instance hold a lock. The other instance renews the lock until it
	 * releases it, {@linkplain RemoteHolder#crash() dies}, or the test ends.
	 * @param name the name of the lock, or its key if it has no name
	 * @param keyParts the value of its key, none if there is one lock of that name
	 * @return the hold
	 * @throws IllegalStateException if the lock is held
	 */
	public RemoteHolder holdElsewhere(String name, Object... keyParts) {
		return holdElsewhere(LockRequest.of(name, keyParts));
	}

	/**
	 * Lets another instance hold a lock, possibly together with others, as a reader or
	 * with a permit.
	 * @param request the request of the other instance; its options are not used
	 * @return the hold
	 * @throws IllegalStateException if the current holders do not allow another one
	 */
	public RemoteHolder holdElsewhere(LockRequest request) {
		RemoteHolder hold = new RemoteHolder(this.memory, this.time, request);
		this.elsewhere.add(hold);
		return hold;
	}

	/**
	 * Takes a lock away from the application while it is held. The store forgets the
	 * lock, and the holder learns of the loss immediately, as after a pause that was
	 * longer than the lease. A locked method that has run to its end then fails.
	 * @param name the name of the lock, or its key if it has no name
	 * @param keyParts the value of its key
	 * @throws IllegalStateException if the application does not hold it
	 */
	public void expire(String name, Object... keyParts) {
		expire(LockKey.of(name, keyParts));
	}

	/**
	 * Takes a lock away from the application while it is held.
	 * @param key the identity of the lock
	 * @throws IllegalStateException if the application does not hold it
	 */
	public void expire(LockKey key) {
		this.evictions.evict(key);
		// Reports the loss.
		this.time.advance(Duration.ZERO);
	}

	/**
	 * Lets the store refuse the next operation of a kind with a failure that is not
	 * retryable. The caller gets a {@link dev.distributedlock.LockStoreException}.
	 * @param operation the operation to refuse
	 */
	public void failNext(StoreOperation operation) {
		failNext(operation, 1);
	}

	/**
	 * Lets the store refuse the next operations of a kind.
	 * @param operation the operation to refuse
	 * @param times how many of them
	 */
	public void failNext(StoreOperation operation, int times) {
		this.trouble.next(operation, StoreFaults.Kind.REFUSED, times);
	}

	/**
	 * Discards the answer to the next operation of a kind, after the store has run it.
	 * The library then finds out the outcome.
	 * @param operation the operation whose answer is lost
	 */
	public void loseReply(StoreOperation operation) {
		this.trouble.next(operation, StoreFaults.Kind.REPLY_LOST, 1);
	}

	/**
	 * Disconnects the application from the store, until the outage is healed or the test
	 * ends. Acquisitions fail with {@link dev.distributedlock.LockStoreException} at the
	 * end of their wait time; locks that are held are lost at the end of their lease.
	 * @return the outage
	 */
	public Outage partition() {
		this.trouble.cutOff(true);
		return this::heal;
	}

	private void heal() {
		if (this.trouble.isCutOff()) {
			this.trouble.cutOff(false);
			this.store.reachableAgain();
		}
	}

	/**
	 * Advances the clock, with everything that happens in that time: leases are renewed
	 * or end, waiting callers try again and give up. All this is done when the method
	 * returns, except for work on the callers' own threads.
	 * @param duration how long
	 */
	public void advance(Duration duration) {
		this.time.advance(duration);
	}

	/**
	 * Advances the clock while the application is paused, as in a long garbage
	 * collection. Locks with a shorter lease are lost. Other instances renew their locks.
	 * @param duration how long
	 */
	public void stall(Duration duration) {
		this.time.stall(duration);
	}

	/**
	 * Lets every wait for a lock time out immediately, until the end of the test: the
	 * clock is advanced by the wait time, as far as needed. Intended for tests with one
	 * caller; several competing callers would all give up.
	 */
	public void skipWaits() {
		this.time.skipWaits(true);
	}

	/**
	 * Returns the uses of locks by the application since the test began, in order.
	 * @return the uses, without nested ones
	 */
	public List<LockUse> uses() {
		return this.history.uses();
	}

	/**
	 * Returns the locks that the application requested and did not get since the test
	 * began.
	 * @return the refusals, in order
	 */
	public List<LockRejection> rejections() {
		return this.history.rejections();
	}

	/**
	 * Returns the requests that the application is waiting for.
	 * @return the requests
	 */
	public List<LockRequest> waiting() {
		return this.history.waiting();
	}

	/**
	 * Returns the holder of a lock according to the store, in this application or
	 * elsewhere.
	 * @param key the identity of the lock
	 * @return the holder, empty if the lock is free
	 */
	public Optional<LockHolder> holder(LockKey key) {
		return this.memory.holder(key).toCompletableFuture().join();
	}

	/**
	 * Resets what a test has set up, and clears the history: outages are healed, planned
	 * failures are removed, other instances release their locks, and waits take their
	 * time again. Locks that the test's own thread has not released are taken away, with
	 * a warning. Runs after each test method, which fails if a lease was closed by
	 * another thread than the one that acquired it without having been
	 * {@linkplain dev.distributedlock.LockLease#detach() detached}.
	 */
	public void reset() {
		this.trouble.clear();
		this.store.reachableAgain();
		this.time.skipWaits(false);
		this.elsewhere.forEach(RemoteHolder::release);
		this.elsewhere.clear();
		this.evictions.evictForgotten();
		// Reports the end of those holds.
		this.time.advance(Duration.ZERO);
		this.history.clear();
	}

	/** Returns the leases that another thread closed without a detach, for messages. */
	List<String> closedElsewhere() {
		return this.history.closedElsewhere();
	}

	/**
	 * Returns assertions, for AssertJ's {@code assertThat(locks)}.
	 */
	@Override
	public TestLocksAssert assertThat() {
		return new TestLocksAssert(this);
	}

	/** Completes the releases that the library repeats for a while. */
	void settle() {
		reset();
		this.time.advance(RemoteHolder.LEASE);
	}

	/** Resets everything, and closes the registry and the clock. */
	@Override
	public void close() {
		settle();
		this.registry.close();
		this.time.close();
	}

}
