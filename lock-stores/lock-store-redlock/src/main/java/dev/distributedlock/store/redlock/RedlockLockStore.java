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
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.internal.concurrent.TimerThread;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreTraits;

/**
 * A lock that is held when a majority of independent stores has granted it. It survives
 * the loss of any minority of the stores. Thread-safe; does not close its stores.
 *
 * @see <a href="https://redis.io/docs/latest/develop/use/patterns/distributed-locks/">The
 * algorithm, as described by its author</a>
 * @see <a href=
 * "https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html">Its
 * best-known critique</a>
 */
public final class RedlockLockStore implements LockStore {

	/*-
	 * Acquire: see Election. There is no queue, so waiting callers poll.
	 *
	 * Renew and release: with n stores, the result is yes if q = n/2 + 1 stores say yes,
	 * no if more than n - q that may vote say no, and otherwise unknown. A release is resent
	 * to a store until the store confirms it or the lease expires.
	 *
	 * A contested grant has only q votes, so one failure leaves its renewal unknown. A store
	 * that has no vote for a grant is therefore asked for it after each renewal whose result
	 * is not no, and its vote counts as a yes if it arrives while the grant is valid. Nobody
	 * else has had a majority in that time, so this cannot revive a lost grant. That does not
	 * hold after a store has dropped a vote early: only q other stores can then renew it.
	 */

	private static final long SWEEP_NANOS = TimeUnit.SECONDS.toNanos(10);

	private final Quorum quorum;

	private final Runnable end;

	private final StoreTraits traits;

	private final Ballots ballots;

	private final Election election;

	/**
	 * Creates a store over independent stores.
	 * @param members the stores, an odd number of at least three
	 * @param storeTimeout how long a store may take to respond; should be a small
	 * fraction of the shortest lease, because this time counts against the lease
	 */
	public RedlockLockStore(List<Member> members, Duration storeTimeout) {
		this(members, storeTimeout, InstantSource.system(), new TimerThread("distributed-lock-redlock-timer"));
	}

	private RedlockLockStore(List<Member> members, Duration storeTimeout, InstantSource clock, TimerThread timer) {
		this(new Quorum(members, storeTimeout, timer), clock, timer::close);
	}

	RedlockLockStore(Quorum quorum, InstantSource clock, Runnable end) {
		this.quorum = quorum;
		this.end = end;
		this.traits = traits(quorum.members().stream().map(Member::store).toList());
		this.ballots = new Ballots(quorum);
		this.election = new Election(quorum, this.ballots, clock);
		quorum.time().every(SWEEP_NANOS, this::sweep);
	}

	private static StoreTraits traits(List<LockStore> stores) {
		for (LockStore store : stores) {
			if (!store.traits().has(StoreFeature.TOKEN_FLOOR)) {
				throw new IllegalArgumentException("The store '" + store.name()
						+ "' cannot be a member of a quorum: it has no token floor, so tokens would not rise");
			}
		}
		return StoreTraits.common(stores, StoreFeature.SHARED, StoreFeature.KEY_PREFIX, StoreFeature.HOLDER,
				StoreFeature.PROBE);
	}

	@Override
	public String name() {
		return "redlock";
	}

	@Override
	public StoreTraits traits() {
		return this.traits;
	}

	/** A repeated attempt has the outcome of the first one, with a new lease. */
	@Override
	public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
		Ballot ballot = this.ballots.create(command);
		Ballot known = this.ballots.addIfAbsent(ballot);
		if (known == null) {
			return this.election.decide(ballot);
		}
		return known.outcome()
			.thenCompose((result) -> (result instanceof Acquired grant) ? confirm(command, grant)
					: CompletableFuture.completedStage(result));
	}

	private CompletionStage<AcquireResult> confirm(AcquireCommand command, Acquired grant) {
		return renew(command.key(), command.owner(), grant.token(), command.lease()).thenCompose((renewed) -> renewed
				? CompletableFuture.completedStage(grant) : Quorum.failed("The grant has ended", null));
	}

	@Override
	public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
		return renewAll(List.of(new RenewCommand(key, owner, token, lease))).get(0);
	}

	@Override
	public List<CompletionStage<Boolean>> renewAll(List<RenewCommand> commands) {
		List<Renewal> renewals = new ArrayList<>(commands.size());
		for (RenewCommand command : commands) {
			Ballot grant = this.ballots.of(command.owner(), command.token());
			if (grant != null) {
				renewals.add(new Renewal(command, grant, this.quorum.endOf(command.lease())));
			}
		}
		List<List<CompletionStage<Boolean>>> votes = IntStream.range(0, this.quorum.size())
			.mapToObj((store) -> renewAll(store, renewals))
			.toList();
		Map<RenewCommand, CompletionStage<Boolean>> outcomes = new HashMap<>();
		IntStream.range(0, renewals.size()).forEach((i) -> {
			Renewal renewal = renewals.get(i);
			outcomes.put(renewal.command, renew(renewal, (store) -> votes.get(store).get(i)));
		});
		return commands.stream()
			.map((command) -> outcomes.getOrDefault(command, CompletableFuture.completedStage(false)))
			.toList();
	}

	private List<CompletionStage<Boolean>> renewAll(int store, List<Renewal> renewals) {
		try {
			List<CompletionStage<Boolean>> votes = this.quorum.store(store)
				.renewAll(renewals.stream().map((renewal) -> renewal.at(store)).toList());
			return IntStream.range(0, renewals.size())
				.mapToObj((i) -> observe(store, renewals.get(i), votes.get(i)))
				.toList();
		}
		catch (RuntimeException ex) {
			return Collections.nCopies(renewals.size(), CompletableFuture.failedStage(ex));
		}
	}

	private CompletionStage<Boolean> observe(int store, Renewal renewal, CompletionStage<Boolean> vote) {
		return observe(store, renewal.grant, vote).thenApply((held) -> {
			if (held) {
				renewal.grant.confirmed(store, renewal.until);
			}
			return held;
		});
	}

	private CompletionStage<Boolean> observe(int store, Ballot ballot, CompletionStage<Boolean> vote) {
		return vote.thenApply((held) -> {
			if (!held && this.quorum.members().get(store).mayVote()) {
				ballot.denied(store, this.quorum.time().nanos());
			}
			return held;
		});
	}

	private CompletionStage<Boolean> renew(Renewal renewal, IntFunction<CompletionStage<Boolean>> votes) {
		return this.quorum.vote(votes).handle((renewed, failure) -> {
			if (failure != null && renewal.grant.isDoubtful()) {
				return CompletableFuture.<Boolean>failedStage(failure);
			}
			if (failure != null) {
				// The attempts of waiters keep occupying the missing stores. The engine
				// repeats a renewal after a sixth of the lease.
				return this.quorum.vote(regain(renewal, votes, renewal.command.lease().dividedBy(6))::get);
			}
			if (renewed) {
				regain(renewal, votes, Duration.ZERO);
			}
			return CompletableFuture.completedStage(renewed);
		}).thenCompose(Function.identity()).thenApply((renewed) -> {
			if (renewed) {
				renewal.grant.renewed(renewal.until);
			}
			else if (renewal.command.token() != ANY_GRANT) {
				// A minority may still hold it, and nobody else would release it there.
				// The grant that ANY_GRANT refers to may have been made only in the
				// meantime.
				this.ballots.giveBack(renewal.grant);
			}
			return renewed;
		});
	}

	/** Asks the stores that said no for their votes, and returns the votes of all. */
	private List<CompletionStage<Boolean>> regain(Renewal renewal, IntFunction<CompletionStage<Boolean>> votes,
			Duration patience) {
		long until = this.quorum.endOf(patience);
		return IntStream.range(0, this.quorum.size())
			.mapToObj((store) -> votes.apply(store)
				.thenCompose((held) -> held ? CompletableFuture.completedStage(true)
						: this.election.regain(store, renewal.grant, renewal.command.lease(), until)))
			.toList();
	}

	@Override
	public CompletionStage<Boolean> shorten(LockKey key, String owner, Duration rest) {
		Ballot ballot = this.ballots.of(owner, ANY_GRANT);
		if (ballot == null) {
			return CompletableFuture.completedStage(false);
		}
		boolean valid = ballot.isValid(this.quorum.time().nanos());
		ballot.shortened(this.quorum.endOf(rest));
		return this.quorum.voteOnEnd(
				(store) -> observe(store, ballot, this.quorum.store(store).shorten(key, ballot.id(), rest)),
				() -> valid && !ballot.isDoubtful());
	}

	@Override
	public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
		Ballot ballot = this.ballots.of(owner, token);
		if (ballot == null) {
			return CompletableFuture.completedStage(false);
		}
		boolean valid = ballot.isValid(this.quorum.time().nanos());
		ballot.end();
		return this.quorum
			.voteOnEnd((store) -> observe(store, ballot, this.ballots.release(store, ballot)),
					() -> valid && !ballot.isDoubtful())
			.thenApply((released) -> {
				this.ballots.remove(ballot);
				return released;
			});
	}

	@Override
	public CompletionStage<Optional<LockHolder>> holder(LockKey key) {
		return this.quorum
			.<Optional<LockHolder>>ask((store) -> this.quorum.store(store).holder(key), (responses) -> false)
			.thenCompose((responses) -> {
				if (responses.count((holder) -> true) < this.quorum.majority()) {
					return Quorum.failed("No majority of the " + this.quorum.size() + " stores responded",
							responses.failure());
				}
				List<LockHolder> holders = responses.where(Optional::isPresent)
					.mapToObj((store) -> responses.value(store).orElseThrow())
					.toList();
				return CompletableFuture.completedStage(holders.stream()
					.filter((one) -> holders.stream()
						.filter((other) -> other.instance().equals(one.instance()))
						.count() >= this.quorum.majority())
					.max(Comparator.comparingLong(LockHolder::token)));
			});
	}

	@Override
	public CompletionStage<Map<String, Object>> probe() {
		return this.quorum.<Map<String, Object>>ask((store) -> this.quorum.store(store).probe(), (responses) -> false)
			.thenCompose((responses) -> {
				int voters = responses.where((facts) -> true)
					.filter((store) -> this.quorum.members().get(store).mayVote())
					.toArray().length;
				if (voters < this.quorum.majority()) {
					return Quorum.failed("Only " + voters + " of " + this.quorum.size() + " stores can vote",
							responses.failure());
				}
				return CompletableFuture.completedStage(Map.of("stores", voters + " of " + this.quorum.size(),
						"recovery", "off: a quorum keeps the locks"));
			});
	}

	/** Removes what has also expired in the stores. */
	private void sweep() {
		this.ballots.sweep(this.quorum.time().nanos() - SWEEP_NANOS);
	}

	/** Stops the timer. The stores stay open. */
	@Override
	public void close() {
		this.end.run();
	}

	/**
	 * The renewal of a grant, with the time until which the grant lasts if the renewal
	 * succeeds.
	 */
	private record Renewal(RenewCommand command, Ballot grant, long until) {

		private RenewCommand at(int store) {
			return new RenewCommand(this.command.key(), this.grant.id(), this.grant.token(store), this.command.lease());
		}

	}

	/**
	 * A store of the quorum.
	 *
	 * @param store the store, independent of the others
	 * @param vote whether it may vote now; must return {@code false} for the duration of
	 * the longest lease after a restart in which the store may have lost grants
	 */
	public record Member(LockStore store, BooleanSupplier vote) {

		/**
		 * Checks that both components are present.
		 */
		public Member {
			Objects.requireNonNull(store, "'store' must not be null");
			Objects.requireNonNull(vote, "'vote' must not be null");
		}

		/**
		 * Creates a member that never loses its grants.
		 * @param store the store
		 */
		public Member(LockStore store) {
			this(store, () -> true);
		}

		/**
		 * Returns whether the store may vote now.
		 * @return {@code true} if it may vote
		 */
		public boolean mayVote() {
			return this.vote.getAsBoolean();
		}

	}

}
