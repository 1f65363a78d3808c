package dev.distributedlock.backend.record;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

import org.jspecify.annotations.Nullable;

/**
 * A command that is decided again until the store confirms the record on which it was
 * decided.
 *
 * @param <T> the type of its result
 */
final class RecordCommand<T> {

	/** The owner whose lease it confirms if that owner holds the lock. */
	final @Nullable String owner;

	/** Whether it yields to the writes of others, as an attempt does. */
	final boolean patient;

	private final BiFunction<LockRecord, RecordTime, T> decision;

	private final CompletableFuture<Decided<T>> answer = new CompletableFuture<>();

	private @Nullable T result;

	RecordCommand(@Nullable String owner, boolean patient, BiFunction<LockRecord, RecordTime, T> decision) {
		this.owner = owner;
		this.patient = patient;
		this.decision = decision;
	}

	CompletionStage<Decided<T>> answer() {
		return this.answer;
	}

	void decide(LockRecord lock, RecordTime time) {
		this.result = this.decision.apply(lock, time);
	}

	/** Answers with the last decision. */
	void confirm(long version) {
		this.answer.complete(new Decided<>(Objects.requireNonNull(this.result), version));
	}

	void fail(Throwable failure) {
		this.answer.completeExceptionally(failure);
	}

	/**
	 * The answer to a command.
	 *
	 * @param <T> the type of the result
	 * @param result the decision
	 * @param version the version of the record that contains it
	 */
	record Decided<T>(T result, long version) {
	}

}
