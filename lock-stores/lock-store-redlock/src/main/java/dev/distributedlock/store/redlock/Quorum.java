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
package dev.distributedlock.store.redlock;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.redlock.Poll.Responses;
import dev.distributedlock.store.redlock.RedlockLockStore.Member;
import org.jspecify.annotations.Nullable;

/**
 * The stores, and the decisions of their majority.
 */
final class Quorum {

	private final List<Member> members;

	private final Duration storeTimeout;

	private final Timeline time;

	/**
	 * Creates an instance.
	 * @param members the stores
	 * @param storeTimeout how long to wait for their responses
	 * @param time the clock
	 */
	Quorum(List<Member> members, Duration storeTimeout, Timeline time) {
		if (members.size() < 3 || members.size() % 2 == 0) {
			throw new IllegalArgumentException("A quorum needs an odd number of at least 3 independent stores, but got "
					+ members.size() + ": an even number tolerates no more failures than the next smaller odd number");
		}
		if (storeTimeout.isNegative() || storeTimeout.isZero()) {
			throw new IllegalArgumentException("'storeTimeout' must be positive but was " + storeTimeout);
		}
		this.members = List.copyOf(members);
		this.storeTimeout = storeTimeout;
		this.time = time;
	}

	List<Member> members() {
		return this.members;
	}

	Duration storeTimeout() {
		return this.storeTimeout;
	}

	Timeline time() {
		return this.time;
	}

	/** Returns the number of stores. */
	int size() {
		return this.members.size();
	}

	/** Returns how many stores form a majority. */
	int majority() {
		return size() / 2 + 1;
	}

	/**
	 * Returns whether the given number of stores is enough to keep the others from
	 * forming a majority.
	 */
	boolean isBlocking(int stores) {
		return stores > size() - majority();
	}

	LockStore store(int index) {
		return this.members.get(index).store();
	}

	/** Returns the clock reading at which a lease that starts now expires. */
	long endOf(Duration lease) {
		return this.time.nanos() + Math.min(TimeUnit.NANOSECONDS.convert(lease), Long.MAX_VALUE / 2);
	}

	/** Asks all stores at the same time, until their responses are decisive. */
	<T> CompletableFuture<Responses<T>> ask(IntFunction<CompletionStage<T>> question, Predicate<Responses<T>> decided) {
		return Poll.ask(size(), question, decided, this.time, this.storeTimeout);
	}

	/**
	 * Returns whether a majority has a grant; fails if the responses leave that open.
	 */
	CompletionStage<Boolean> vote(IntFunction<CompletionStage<Boolean>> question) {
		return vote(question, (responses) -> null);
	}

	/**
	 * Does the same for a command that ends a grant, and therefore needs the responses of
	 * a majority, but not its votes. A grant may have had a bare majority, of which a
	 * store has failed since.
	 * @param intact whether the grant was still valid, by all that is known after the
	 * responses
	 */
	CompletionStage<Boolean> voteOnEnd(IntFunction<CompletionStage<Boolean>> question, BooleanSupplier intact) {
		return vote(question, (responses) -> {
			int responded = responses.count((held) -> true);
			if (responded >= majority() && responses.count(Boolean::booleanValue) > 0 && intact.getAsBoolean()) {
				return true;
			}
			return (responded == size()) ? false : null;
		});
	}

	private CompletionStage<Boolean> vote(IntFunction<CompletionStage<Boolean>> question,
			Function<Responses<Boolean>, @Nullable Boolean> ifUndecided) {
		return ask(question, (responses) -> verdict(responses) != null).thenCompose((responses) -> {
			Boolean verdict = verdict(responses);
			verdict = (verdict != null) ? verdict : ifUndecided.apply(responses);
			return (verdict != null) ? CompletableFuture.completedStage(verdict) : failed(
					"No majority of the " + size() + " stores confirmed or denied the grant", responses.failure());
		});
	}

	private @Nullable Boolean verdict(Responses<Boolean> responses) {
		if (responses.count(Boolean::booleanValue) >= majority()) {
			return true;
		}
		// A store that has lost a grant in a restart votes for nobody else either.
		long against = responses.where((held) -> !held).filter((store) -> this.members.get(store).mayVote()).count();
		return isBlocking((int) against) ? false : null;
	}

	static <T> CompletionStage<T> failed(String reason, @Nullable Throwable cause) {
		String message = (cause != null && cause.getMessage() != null) ? reason + " (" + cause.getMessage() + ')'
				: reason;
		return CompletableFuture.failedStage(LockStoreException.retryable(message, cause));
	}

}
