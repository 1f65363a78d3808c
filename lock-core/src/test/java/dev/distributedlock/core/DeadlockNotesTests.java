package dev.distributedlock.core;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.DeadlockDetection;
import dev.distributedlock.LockDeadlockException;
import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.backend.AcquireCommand;
import dev.distributedlock.backend.AcquireResult;
import dev.distributedlock.backend.DelegatingLockBackend;
import dev.distributedlock.backend.LockBackend;
import dev.distributedlock.backend.StoreFeature;
import dev.distributedlock.backend.StoreTraits;
import dev.distributedlock.backend.memory.InMemoryLockBackend;
import dev.distributedlock.core.DeadlockWatchTests.Call;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for the store in which waiting callers find each other: one for several stores, a
 * slow one, and one that keeps little of each note.
 */
@ExtendWith(OutputCaptureExtension.class)
class DeadlockNotesTests {

	@RegisterExtension
	private final Registries registries = new Registries();

	private final ManualTime time = this.registries.time;

	private final InMemoryLockBackend store = this.registries.store;

	private final Notes notes = new Notes(this.store);

	private DefaultLockRegistry one = instance("one", this.store);

	private DefaultLockRegistry two = instance("two", this.store);

	private DefaultLockRegistry instance(String name, LockBackend store) {
		return this.registries.create(store,
				(builder) -> builder.instance(name).deadlockDetection(DeadlockDetection.FAIL, this.notes));
	}

	@Test
	void locksOfSeveralStoresCanBePartOfADeadlock() {
		this.two.close();
		this.two = instance("two", new InMemoryLockBackend(this.time));
		Call first = Call.holding(this.one, "a");
		Call second = Call.holding(this.two, "b");
		assertDeadlock(first, first.wants(this.two, "b"), second, second.wants(this.one, "a"));
	}

	@Test
	void notesOfSharedLocksNeedNothingThatTheirStoreDoesNotSupport() {
		this.notes.simple = true;
		this.one.close();
		this.two.close();
		this.one = instance("one", this.store);
		this.two = instance("two", this.store);
		Call first = new Call(this.one, this.one.acquireAsync(Call.request("a").shared()).toCompletableFuture().join());
		Call second = Call.holding(this.two, "b");
		assertDeadlock(first, first.wants("b"), second, second.wants("a"));
	}

	@Test
	void deadlockIsFoundThoughAnswersTakeLong() {
		this.notes.delay = Duration.ofSeconds(4);
		Call first = Call.holding(this.one, "a");
		Call second = Call.holding(this.two, "b");
		assertDeadlock(first, first.wants("b"), second, second.wants("a"));
	}

	@Test
	void answersThatArriveLateDoNotMakeADeadlockOfAShortWait(CapturedOutput output) {
		Call first = Call.holding(this.one, "a");
		Call second = Call.holding(this.two, "b");
		CompletableFuture<LockLease> one = first.wants("b");
		CompletableFuture<LockLease> two = second.wants("a");
		this.time.advance(Duration.ofMillis(4500));
		this.notes.delay = Duration.ofSeconds(10);
		this.time.advance(Duration.ofSeconds(1));
		assertThat(two.cancel(true)).isTrue();
		this.time.advance(Duration.ofSeconds(20));
		assertThat(output).doesNotContain("Deadlock");
		second.held().close();
		one.join().close();
		first.held().close();
	}

	@Test
	void eachCallerIsNamedThoughTheStoreKeepsLittleOfLongNames() {
		this.notes.longest = 255;
		this.one.close();
		this.two.close();
		this.one = instance("reservations-of-seats@reservations-of-seats-7c5b9f64d8-x2x9k/1", this.store);
		this.two = instance("reservations-of-seats@reservations-of-seats-7c5b9f64d8-9q4tz/1", this.store);
		String prefix = "com.example.reservations.seats.application.SeatReservationApplicationService.";
		List<String> locks = List.of(prefix + "reserveSeats", prefix + "changeSeats", prefix + "releaseSeats");
		List<Call> calls = List.of(Call.holding(this.one, locks.get(0)), Call.holding(this.two, locks.get(1)),
				Call.holding(this.two, locks.get(2)));
		List<CompletableFuture<LockLease>> waits = List.of(calls.get(0).wants(locks.get(1)),
				calls.get(1).wants(locks.get(2)), calls.get(2).wants(locks.get(0)));
		this.time.advance(Duration.ofSeconds(12));
		Awaitility.await("the victim").until(() -> waits.stream().anyMatch(CompletableFuture::isDone));
		assertThat(waits).filteredOn(CompletableFuture::isDone)
			.singleElement()
			.satisfies((victim) -> assertThatThrownBy(victim::join).cause()
				.hasMessageContainingAll("x2x9k", "9q4tz", "reserveSeats'", "changeSeats'", "releaseSeats'"));
		waits.forEach((wait) -> wait.cancel(true));
		calls.forEach((call) -> call.held().close());
	}

	private void assertDeadlock(Call first, CompletableFuture<LockLease> one, Call second,
			CompletableFuture<LockLease> two) {
		this.time.advance(Duration.ofSeconds(30));
		Awaitility.await("the victim").until(() -> one.isDone() || two.isDone());
		CompletableFuture<LockLease> victim = one.isDone() ? one : two;
		assertThatThrownBy(victim::join).cause().isInstanceOf(LockDeadlockException.class);
		((victim == one) ? first : second).held().close();
		((victim == one) ? two : one).join().close();
		((victim == one) ? second : first).held().close();
	}

	/** The store for notes. */
	private final class Notes extends DelegatingLockBackend {

		private Duration delay = Duration.ZERO;

		/** How much of the name of an instance is kept. */
		private int longest = Integer.MAX_VALUE;

		/** Whether it has only exclusive locks with short leases. */
		private boolean simple;

		private Notes(LockBackend store) {
			super(store);
		}

		@Override
		public StoreTraits traits() {
			return this.simple ? StoreTraits.builder()
				.with(StoreFeature.HOLDER)
				.leases(Duration.ofMillis(1), Duration.ofSeconds(3))
				.build() : super.traits();
		}

		@Override
		public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
			if (this.simple && (command.maxHolders() > 1 || command.lease().compareTo(traits().longestLease()) > 0)) {
				throw new IllegalArgumentException("Not supported: " + command);
			}
			String instance = command.instance();
			return super.acquire(new AcquireCommand(command.key(), command.owner(),
					instance.substring(0, Math.min(instance.length(), this.longest)), command.lease(),
					command.waiting(), command.tokens(), command.maxHolders()));
		}

		/** Reads immediately and answers later. */
		@Override
		public CompletionStage<Optional<LockHolder>> holder(LockKey key) {
			Optional<LockHolder> holder = super.holder(key).toCompletableFuture().join();
			CompletableFuture<Optional<LockHolder>> answer = new CompletableFuture<>();
			DeadlockNotesTests.this.time.after(TimeUnit.NANOSECONDS.convert(this.delay), () -> answer.complete(holder));
			return answer;
		}

	}

}
