package dev.distributedlock.store.tck;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import dev.distributedlock.LockBackendException;
import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.DelegatingLockBackend;
import dev.distributedlock.store.LockBackend;
import dev.distributedlock.store.memory.InMemoryLockBackend;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * {@link OverloadContract} and {@link LostRepliesContract} pass correct stores and fail
 * stores with planted bugs.
 */
@Tag("proof")
class FaultContractsFindBugsTests {

	private final InMemoryLockBackend memory = new InMemoryLockBackend();

	private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

	@AfterEach
	void stop() {
		this.timer.shutdownNow();
	}

	@Test
	void slowStorePasses() {
		new Subject(this.memory, new SlowStore(Duration.ofMinutes(1)), false).burstCostsNoHeldLockAndEndsWithTheLoad();
	}

	@Test
	void storeThatHidesItsBacklogIsFound() {
		Subject subject = new Subject(this.memory, new SlowStore(Duration.ofMillis(50)), false);
		assertThatExceptionOfType(ConditionTimeoutException.class)
			.isThrownBy(subject::burstCostsNoHeldLockAndEndsWithTheLoad)
			.withMessageContaining("ten calls in a row");
	}

	@Test
	void driverThatReportsALostReplyPasses() {
		new Subject(this.memory, this.memory, false).releaseWhoseReplyIsLostIsNotReportedAsALostLock();
	}

	@Test
	void driverThatRepeatsARequestIsFound() {
		assertThatExceptionOfType(AssertionError.class)
			.isThrownBy(new Subject(this.memory, this.memory, true)::releaseWhoseReplyIsLostIsNotReportedAsALostLock)
			.withMessageContaining("has ended the grant");
	}

	private static LockBackendException failure() {
		return new LockBackendException("No reply", null, true);
	}

	/** Executes 100 commands a second, including those that it has failed. */
	private final class SlowStore implements LockBackend {

		private final AtomicLong busyUntil = new AtomicLong(System.nanoTime());

		private final LockBackend store = FaultContractsFindBugsTests.this.memory;

		private final Duration timeout;

		SlowStore(Duration timeout) {
			this.timeout = timeout;
		}

		private <T> CompletionStage<T> send(Supplier<CompletionStage<T>> command) {
			ScheduledExecutorService timer = FaultContractsFindBugsTests.this.timer;
			long now = System.nanoTime();
			long end = this.busyUntil.updateAndGet((until) -> Math.max(until, now) + 10_000_000);
			CompletableFuture<T> reply = new CompletableFuture<>();
			timer.schedule(() -> command.get().thenAccept(reply::complete), end - now, TimeUnit.NANOSECONDS);
			timer.schedule(() -> reply.completeExceptionally(failure()), this.timeout.toNanos(), TimeUnit.NANOSECONDS);
			return reply;
		}

		@Override
		public String name() {
			return "slow";
		}

		@Override
		public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
			return send(() -> this.store.acquire(command));
		}

		@Override
		public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
			return send(() -> this.store.renew(key, owner, token, lease));
		}

		@Override
		public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
			return send(() -> this.store.release(key, owner, token));
		}

	}

	private static final class Subject implements OverloadContract, LostRepliesContract, StoreView {

		private final InMemoryLockBackend memory;

		private final LockBackend backend;

		private final boolean repeats;

		private CompletableFuture<Object> reset = CompletableFuture.completedFuture(true);

		Subject(InMemoryLockBackend memory, LockBackend backend, boolean repeats) {
			this.memory = memory;
			this.backend = backend;
			this.repeats = repeats;
		}

		@Override
		public LossyConnection<LockBackend> openLossyBackend() {
			LockBackend driver = new DelegatingLockBackend(this.backend) {

				@Override
				public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
					CompletionStage<Boolean> reply = super.release(key, owner, token);
					return Subject.this.reset.isDone() ? reply
							: Subject.this.reset.thenCompose((done) -> Subject.this.repeats
									? super.release(key, owner, token) : CompletableFuture.failedStage(failure()));
				}

			};
			return new LossyConnection<>(driver, (drop) -> {
				this.reset.complete(true);
				this.reset = drop ? new CompletableFuture<>() : this.reset;
			}, () -> this.reset.complete(true));
		}

		@Override
		public LockBackend backend() {
			return this.backend;
		}

		@Override
		public LockBackend otherInstance() {
			return this.backend;
		}

		@Override
		public StoreView store() {
			return this;
		}

		@Override
		public Optional<Duration> remaining(LockKey key) {
			return await(this.memory.holder(key)).map(LockHolder::remaining);
		}

		@Override
		public Set<String> entries() {
			return await(this.memory.list(null, 10)).stream()
				.map((lock) -> lock.key().value())
				.collect(Collectors.toSet());
		}

	}

}
