package dev.distributedlock.engine;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Three registries whose callers wait in the queue of one store.
 */
abstract class QueueOfRegistries {

	static final Duration PATIENCE = Duration.ofSeconds(10);

	static final LockRequest ORDER = LockRequest.of("orders", 1)
		.waitTime(Duration.ofSeconds(60))
		.leaseTime(Duration.ofSeconds(30))
		.renew(false);

	@RegisterExtension
	final Registries registries = new Registries();

	final ManualTime time = this.registries.time;

	final InMemoryLockStore store = this.registries.store;

	final FaultyStore line = this.registries.line;

	final DefaultLockRegistry here;

	final DefaultLockRegistry there;

	final DefaultLockRegistry strict;

	/**
	 * Creates the registries.
	 * @param handOver how long they may hand a grant over
	 */
	QueueOfRegistries(Duration handOver) {
		this.here = registry(32, handOver);
		this.there = registry(32, handOver);
		this.strict = registry(0, handOver);
	}

	private DefaultLockRegistry registry(int maxPasses, Duration handOver) {
		return this.registries.create((builder) -> builder.handOver(maxPasses, handOver));
	}

	static CompletableFuture<LockLease> acquire(DefaultLockRegistry node) {
		return node.acquireAsync(ORDER).toCompletableFuture();
	}

}
