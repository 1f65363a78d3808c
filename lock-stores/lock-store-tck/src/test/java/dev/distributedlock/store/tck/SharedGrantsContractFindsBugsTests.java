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
package dev.distributedlock.store.tck;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * The contracts of shared grants pass a correct store and fail each of the planted bugs.
 */
@Tag("proof")
class SharedGrantsContractFindsBugsTests {

	@Test
	@Tag("smoke")
	void correctStorePasses() {
		assertThat(tests()).hasSizeGreaterThan(12).allSatisfy((test) -> run(Bug.NONE, test));
	}

	@ParameterizedTest
	@EnumSource(mode = Mode.EXCLUDE, names = "NONE")
	void plantedBugIsFound(Bug bug) {
		List<Method> finders = tests().stream().filter((test) -> test.getName().equals(bug.foundBy)).toList();
		assertThat(finders).hasSize(1);
		assertThatThrownBy(() -> run(bug, finders.get(0))).isInstanceOf(Throwable.class);
	}

	private static List<Method> tests() {
		return Stream.of(SharedGrantsContract.class, SharedQueueContract.class)
			.flatMap((contract) -> Arrays.stream(contract.getDeclaredMethods()))
			.filter((method) -> method.isAnnotationPresent(Test.class))
			.toList();
	}

	private static void run(Bug bug, Method test) throws Throwable {
		try {
			test.invoke(new Stand(bug));
		}
		catch (InvocationTargetException ex) {
			throw ex.getTargetException();
		}
	}

	enum Bug {

		NONE(""),

		/** One that wants the lock alone gets it beside a reader. */
		WRITER_AMONG_READERS("readersHoldTogetherAndExcludeTheWriter"),

		/** Readers exclude each other. */
		READERS_ALONE("readersHoldTogetherAndExcludeTheWriter"),

		/** There is always one more permit. */
		ONE_PERMIT_TOO_MANY("noMoreHoldPermitsThanThereAre"),

		/** The limit of those who hold the lock does not count. */
		OWN_LIMIT_ONLY("smallestNumberOfThoseWhoHoldCounts"),

		/** All holders have the token of the first. */
		ONE_TOKEN_FOR_ALL("readersHoldTogetherAndExcludeTheWriter"),

		/** Who renews its lease renews those of all. */
		RENEWS_ALL("leaseOfOneHolderEndsByItself"),

		/** Who lets go lets go for all. */
		RELEASES_ALL("readersHoldTogetherAndExcludeTheWriter"),

		/** Whichever grant a holder has is renewed. */
		RENEWS_ANY_GRANT("anotherGrantToAHolderIsNotTouched"),

		/** Whichever grant a holder has is released. */
		RELEASES_ANY_GRANT("anotherGrantToAHolderIsNotTouched"),

		/** Whichever grant a holder has is given for another. */
		EXCHANGES_ANY_GRANT("anotherGrantToAHolderIsNotTouched"),

		/** A denial tells of one holder only. */
		DENIAL_COUNTS_ONE("denialAndLookupReportTheNumberOfHolders"),

		/** Whoever can share the lock does not wait for those in front. */
		READERS_OVERTAKE("readersDoNotOvertakeAWriterThatWaits"),

		/** Only the first of the queue is told of its grant. */
		ONE_MESSAGE_FOR_ALL("allReadersInFrontAreGrantedAtOnce"),

		/** Who leaves the queue goes on standing in the way. */
		LEAVING_CHANGES_NOTHING("writerThatLeavesTheQueueLetsTheReadersIn");

		private final String foundBy;

		Bug(String foundBy) {
			this.foundBy = foundBy;
		}

	}

	/** The contract on a store in memory that a bug spoils on the way. */
	private static final class Stand implements SharedQueueContract {

		private final InMemoryLockStore memory = new InMemoryLockStore();

		private final Spoilt spoilt;

		Stand(Bug bug) {
			this.spoilt = new Spoilt(this.memory, bug);
		}

		@Override
		public LockStore store() {
			return this.spoilt;
		}

		@Override
		public LockStore otherInstance() {
			return this.spoilt;
		}

		@Override
		public Duration shortLease() {
			// A bug shows only if the test comes before the end, also on a slow machine.
			return (this.spoilt.bug() == Bug.NONE) ? SharedQueueContract.super.shortLease() : Duration.ofSeconds(4);
		}

		@Override
		public Duration awaitTimeout() {
			// With a bug, it never happens.
			return (this.spoilt.bug() == Bug.NONE) ? SharedQueueContract.super.awaitTimeout()
					: shortLease().plusSeconds(2);
		}

		@Override
		public long messagesSent() {
			throw new UnsupportedOperationException();
		}

		@Override
		public StoreView storeView() {
			return new StoreView() {

				@Override
				public Optional<Duration> remaining(LockKey key) {
					return await(Stand.this.memory.holder(key)).map(LockHolder::remaining);
				}

				@Override
				public Set<String> entries() {
					return IntStream.range(0, Stand.this.memory.size())
						.mapToObj(Integer::toString)
						.collect(Collectors.toSet());
				}

			};
		}

	}

	private record Spoilt(InMemoryLockStore memory, Bug bug, Map<LockKey, Set<String>> owners,
			Map<LockKey, Acquired> first) implements LockStore {

		Spoilt(InMemoryLockStore memory, Bug bug) {
			this(memory, bug, new ConcurrentHashMap<>(), new ConcurrentHashMap<>());
		}

		@Override
		public String name() {
			return "spoilt";
		}

		@Override
		public StoreTraits traits() {
			return this.memory.traits();
		}

		@Override
		public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
			boolean overtakes = this.bug == Bug.READERS_OVERTAKE && command.maxHolders() == 1;
			AcquireCommand spoilt = new AcquireCommand(command.key(), command.owner(), command.instance(),
					command.lease(), command.waiting() && !overtakes, command.tokens(), limit(command));
			this.owners.computeIfAbsent(command.key(), (key) -> ConcurrentHashMap.newKeySet()).add(command.owner());
			return this.memory.acquire(spoilt).thenApply((result) -> answer(command, result));
		}

		private int limit(AcquireCommand command) {
			int asked = command.maxHolders();
			return switch (this.bug) {
				case WRITER_AMONG_READERS -> (asked == 1) ? 2 : asked;
				case READERS_ALONE -> (asked == LockRequest.SHARED) ? 1 : asked;
				case ONE_PERMIT_TOO_MANY -> (asked == 3) ? 4 : asked;
				case OWN_LIMIT_ONLY -> (asked == 2) ? 3 : asked;
				default -> asked;
			};
		}

		private AcquireResult answer(AcquireCommand command, AcquireResult result) {
			if (this.bug == Bug.ONE_TOKEN_FOR_ALL && result instanceof Acquired acquired) {
				return this.first.computeIfAbsent(command.key(), (key) -> acquired);
			}
			if (this.bug == Bug.DENIAL_COUNTS_ONE && result instanceof AcquireResult.Denied denied
					&& denied.holder() != null) {
				LockHolder holder = denied.holder();
				return new AcquireResult.Denied(
						new LockHolder(holder.instance(), holder.token(), holder.heldFor(), holder.remaining()),
						denied.lastToken());
			}
			return result;
		}

		@Override
		public CompletionStage<Boolean> shorten(LockKey key, String owner, Duration rest) {
			return this.memory.shorten(key, owner, rest);
		}

		@Override
		public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
			if (this.bug == Bug.RENEWS_ALL) {
				this.owners.get(key).forEach((other) -> this.memory.renew(key, other, LockStore.ANY_GRANT, lease));
			}
			return this.memory.renew(key, owner, token(token, Bug.RENEWS_ANY_GRANT), lease);
		}

		@Override
		public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
			boolean holds = this.memory.renew(key, owner, LockStore.ANY_GRANT, Duration.ofMillis(1))
				.toCompletableFuture()
				.join();
			if (this.bug == Bug.LEAVING_CHANGES_NOTHING && !holds) {
				return this.memory.renew(key, owner, LockStore.ANY_GRANT, Duration.ofMillis(1));
			}
			CompletionStage<Boolean> released = this.memory.release(key, owner, token(token, Bug.RELEASES_ANY_GRANT));
			if (this.bug == Bug.RELEASES_ALL) {
				this.owners.get(key).forEach((other) -> this.memory.release(key, other));
			}
			return released;
		}

		@Override
		public CompletionStage<Optional<LockHolder>> holder(LockKey key) {
			return this.memory.holder(key);
		}

		@Override
		public CompletionStage<Exchange> exchange(String previous, long token, AcquireCommand next) {
			return this.memory.exchange(previous, token(token, Bug.EXCHANGES_ANY_GRANT), next);
		}

		private long token(long token, Bug ignores) {
			return (this.bug == ignores) ? ANY_GRANT : token;
		}

		@Override
		public Subscription subscribe(StoreListener listener) {
			AtomicReference<LockKey> told = new AtomicReference<>();
			return this.memory.subscribe(new StoreListener() {

				@Override
				public void granted(Grant grant) {
					LockKey before = told.getAndSet(grant.key());
					if (Spoilt.this.bug != Bug.ONE_MESSAGE_FOR_ALL || before == null) {
						listener.granted(grant);
					}
				}

				@Override
				public void resumed() {
					listener.resumed();
				}

			});
		}

	}

}
