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
package dev.distributedlock.store.log;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.log.Decisions.Granted;
import dev.distributedlock.store.log.Decisions.Lost;
import dev.distributedlock.store.log.Decisions.Response;
import dev.distributedlock.store.log.LogCommand.Attempts;
import dev.distributedlock.store.log.LogCommand.Exchange;
import dev.distributedlock.store.log.LogCommand.Hello;
import dev.distributedlock.store.log.LogCommand.Numbered;
import dev.distributedlock.store.log.LogCommand.Read;
import dev.distributedlock.store.log.LogCommand.Release;
import dev.distributedlock.store.log.LogCommand.Renewals;
import dev.distributedlock.store.log.LogCommand.Revoke;
import dev.distributedlock.store.log.LogCommand.Shorten;
import org.jspecify.annotations.Nullable;

/**
 * The decisions expected of the state machine, written in the simplest way: two lists
 * that are searched linearly, and a time that is a sum of differences. Also knows the
 * real time, and that no lease may end before that time has passed.
 */
final class NaiveLocks {

	private static final long RELIED_ON = Long.MAX_VALUE;

	private final List<Hold> holds = new ArrayList<>();

	private final List<Wait> waits = new ArrayList<>();

	private final Map<UUID, NavigableSet<Long>> applied = new HashMap<>();

	private final Set<UUID> ended = new HashSet<>();

	private long epoch = -1;

	private long epochStamp;

	private long stamp;

	private long now;

	private long real;

	private long clock;

	private long lastToken;

	private int partitions;

	private Decisions decisions = new Decisions();

	Decisions apply(History.Entry entry) {
		this.decisions = new Decisions();
		boolean newLeader = entry.epoch() != this.epoch;
		pass(entry);
		endLeases();
		if (newLeader) {
			countDowntime();
		}
		Numbered command = entry.command();
		if (command != null && !this.ended.contains(command.session()) && isLatest(command)) {
			this.decisions.startCommand(command);
			carryOut(command.session(), command.command());
		}
		return this.decisions;
	}

	private boolean isLatest(Numbered command) {
		NavigableSet<Long> numbers = this.applied.computeIfAbsent(command.session(), (session) -> new TreeSet<>());
		return numbers.add(command.number()) && numbers.last() == command.number();
	}

	private void pass(History.Entry entry) {
		if (this.epoch == -1) {
			this.now = entry.millis();
		}
		else if (entry.epoch() == this.epoch && entry.millis() > this.epochStamp) {
			this.now += entry.millis() - this.epochStamp;
		}
		this.epochStamp = (entry.epoch() == this.epoch) ? Math.max(this.epochStamp, entry.millis()) : entry.millis();
		this.epoch = entry.epoch();
		this.stamp = Math.max(this.stamp, entry.millis());
		this.real = entry.real();
		this.clock = entry.millis();
	}

	private void countDowntime() {
		this.holds.stream()
			.filter((hold) -> hold.endOnClock != RELIED_ON)
			.sorted(Comparator.comparing((Hold hold) -> hold.attempt.key().value())
				.thenComparing((hold) -> hold.attempt.owner()))
			.toList()
			.forEach((hold) -> {
				hold.end = Math.min(hold.end, this.now + hold.endOnClock + 5_000 - this.clock);
				endLeases();
			});
	}

	private void endLeases() {
		for (Hold first = firstEnded(); first != null; first = firstEnded()) {
			LockKey key = first.attempt.key();
			for (Hold hold : holders(key)) {
				if (hold.end <= this.now) {
					if (this.real < hold.promised) {
						throw new AssertionError(
								"The lease of " + hold.attempt + " ended " + (hold.promised - this.real) + " ms early");
					}
					this.holds.remove(hold);
					lose(hold, /* revoked= */ false);
				}
			}
			grantQueued(key);
		}
	}

	private @Nullable Hold firstEnded() {
		Hold first = null;
		for (Hold hold : this.holds) {
			if (hold.end <= this.now && (first == null || hold.end < first.end || (hold.end == first.end
					&& hold.attempt.key().value().compareTo(first.attempt.key().value()) < 0))) {
				first = hold;
			}
		}
		return first;
	}

	private void lose(Hold hold, boolean revoked) {
		this.decisions.add(new Lost(hold.session, hold.attempt.key(), hold.attempt.owner(), hold.token, revoked));
	}

	private void carryOut(UUID session, LogCommand command) {
		if (command instanceof Attempts attempts) {
			attempts.attempts().forEach((attempt) -> this.decisions.add(Response.of(false, attempt(session, attempt))));
		}
		else if (command instanceof Exchange exchange) {
			Hold previous = holder(exchange.next().key(), exchange.previous(), exchange.token());
			this.holds.remove(previous);
			this.decisions.add(Response.of(previous != null, attempt(session, exchange.next())));
		}
		else if (command instanceof Renewals renewals) {
			renewals.renewals().forEach((renewal) -> {
				Hold hold = holder(renewal.key(), renewal.owner(), renewal.token());
				rely(renewal.key(), renewal.owner());
				if (hold != null) {
					last(hold, renewal.lease().toMillis());
				}
				this.decisions.add(Response.of(hold != null));
			});
		}
		else if (command instanceof Release release) {
			Hold hold = holder(release.key(), release.owner(), release.token());
			this.holds.remove(hold);
			if (hold == null) {
				this.waits.removeIf((wait) -> wait.isFor(release.key(), release.owner()));
			}
			grantQueued(release.key());
			this.decisions.add(Response.of(hold != null));
		}
		else if (command instanceof Shorten shorten) {
			Hold hold = holder(shorten.key(), shorten.owner(), LockStore.ANY_GRANT);
			if (hold != null) {
				hold.end = Math.min(hold.end, this.now + shorten.rest().toMillis());
				hold.endOnClock = Math.min(hold.endOnClock, this.clock + shorten.rest().toMillis());
				// Leaders' clocks may differ by more than the tolerance.
				hold.promised = 0;
			}
			this.decisions.add(Response.of(hold != null));
		}
		else if (command instanceof Read read) {
			this.decisions.add(Response.of(describe(read.key())));
		}
		else if (command instanceof Revoke revoke) {
			List<Hold> revoked = holders(revoke.key());
			revoked.removeIf((hold) -> revoke.token() < hold.token || revoke.token() > hold.lastToken);
			this.holds.removeAll(revoked);
			revoked.forEach((hold) -> lose(hold, /* revoked= */ true));
			grantQueued(revoke.key());
			this.decisions.add(Response.of(!revoked.isEmpty()));
		}
		else if (command instanceof Hello hello) {
			this.partitions = (this.partitions != 0) ? this.partitions : hello.partitions();
			this.decisions.add(Response.of(this.partitions == hello.partitions()));
		}
		else {
			this.ended.add(session);
			this.waits.removeIf((wait) -> wait.session.equals(session));
			grantEverywhere();
			this.decisions.add(Response.of(true));
		}
	}

	private AcquireResult attempt(UUID session, AcquireCommand attempt) {
		LockKey key = attempt.key();
		rely(key, attempt.owner());
		Hold held = holder(key, attempt.owner(), LockStore.ANY_GRANT);
		if (held == null && attempt.waiting()) {
			Wait wait = waiter(key, attempt.owner());
			if (wait == null) {
				wait = new Wait();
				this.waits.add(wait);
			}
			wait.attempt = attempt;
			wait.session = session;
			wait.seen = this.now;
		}
		if (!attempt.waiting() && admits(attempt)) {
			first(key, session);
		}
		grantQueued(key);
		this.decisions.granted().removeIf((grant) -> grant.key().equals(key) && grant.owner().equals(attempt.owner()));
		held = holder(key, attempt.owner(), LockStore.ANY_GRANT);
		if (held == null && first(key) == null && admits(attempt)) {
			held = grant(session, attempt, attempt.lease().toMillis());
		}
		if (held != null) {
			last(held, attempt.lease().toMillis());
			return new Acquired(held.token, held.lastToken, first(key) != null);
		}
		return new Denied(describe(key), this.lastToken);
	}

	private void grantEverywhere() {
		Set<LockKey> keys = new TreeSet<>(Comparator.comparing(LockKey::value));
		this.waits.forEach((wait) -> keys.add(wait.attempt.key()));
		keys.forEach(this::grantQueued);
	}

	private void grantQueued(LockKey key) {
		for (Wait wait = first(key); wait != null && admits(wait.attempt); wait = first(key)) {
			this.waits.remove(wait);
			long lease = Math.min(3_000, wait.attempt.lease().toMillis());
			Hold hold = grant(wait.session, wait.attempt, lease);
			this.decisions.add(new Granted(wait.session, key, wait.attempt.owner(),
					new Acquired(hold.token, hold.lastToken, first(key) != null), Duration.ofMillis(lease)));
		}
	}

	private Hold grant(UUID session, AcquireCommand attempt, long lease) {
		long token = Math.max(this.lastToken + 1, this.stamp * 1_000);
		this.lastToken = token + attempt.tokens() - 1;
		Hold hold = new Hold(attempt, session, token, this.lastToken, this.now);
		last(hold, lease);
		this.holds.add(hold);
		return hold;
	}

	private void rely(LockKey key, String owner) {
		Hold hold = holder(key, owner, LockStore.ANY_GRANT);
		if (hold != null) {
			hold.endOnClock = RELIED_ON;
		}
	}

	private void last(Hold hold, long lease) {
		hold.end = Math.max(hold.end, this.now + lease);
		hold.promised = Math.max(hold.promised, this.real + lease);
	}

	private boolean admits(AcquireCommand attempt) {
		List<Hold> holders = holders(attempt.key());
		for (Hold hold : holders) {
			if (holders.size() >= hold.attempt.maxHolders()) {
				return false;
			}
		}
		return holders.size() < attempt.maxHolders();
	}

	private @Nullable LockHolder describe(LockKey key) {
		List<Hold> holders = holders(key);
		Hold first = null;
		int limit = Integer.MAX_VALUE;
		for (Hold hold : holders) {
			first = (first == null || hold.end < first.end) ? hold : first;
			limit = Math.min(limit, hold.attempt.maxHolders());
		}
		return (first != null)
				? new LockHolder(first.attempt.instance(), first.token, Duration.ofMillis(this.now - first.since),
						Duration.ofMillis(first.end - this.now))
					.withOthers(holders.size() - 1)
					.withMaxHolders(limit)
				: null;
	}

	private List<Hold> holders(LockKey key) {
		List<Hold> holders = new ArrayList<>();
		for (Hold hold : this.holds) {
			if (hold.attempt.key().equals(key)) {
				holders.add(hold);
			}
		}
		return holders;
	}

	private @Nullable Hold holder(LockKey key, String owner, long token) {
		for (Hold hold : this.holds) {
			if (hold.attempt.key().equals(key) && hold.attempt.owner().equals(owner)
					&& (token == LockStore.ANY_GRANT || token == hold.token)) {
				return hold;
			}
		}
		return null;
	}

	/**
	 * Returns the first waiter that still asks. In front of it, a waiter loses its place,
	 * and an instance that does not ask although others do loses all its places.
	 */
	private @Nullable Wait first(LockKey key) {
		return first(key, null);
	}

	private @Nullable Wait first(LockKey key, @Nullable UUID trying) {
		List<Wait> queue = this.waits.stream().filter((wait) -> wait.attempt.key().equals(key)).toList();
		if (queue.isEmpty()) {
			return null;
		}
		Wait first = queue.get(0);
		List<UUID> asking = queue.stream()
			.filter((wait) -> this.now - wait.seen < 3_000)
			.map((wait) -> wait.session)
			.toList();
		if (this.now - first.seen > 10_000) {
			this.waits.remove(first);
		}
		else if ((!asking.isEmpty() || (trying != null && !trying.equals(first.session)))
				&& !asking.contains(first.session)) {
			this.waits.removeIf((wait) -> queue.contains(wait) && wait.session.equals(first.session));
		}
		else {
			return first;
		}
		return first(key, trying);
	}

	private @Nullable Wait waiter(LockKey key, String owner) {
		for (Wait wait : this.waits) {
			if (wait.isFor(key, owner)) {
				return wait;
			}
		}
		return null;
	}

	/** A grant. */
	private static final class Hold {

		private final AcquireCommand attempt;

		private final long token;

		private final long lastToken;

		private final long since;

		private final UUID session;

		private long end;

		private long promised;

		private long endOnClock = RELIED_ON;

		private Hold(AcquireCommand attempt, UUID session, long token, long lastToken, long since) {
			this.attempt = attempt;
			this.session = session;
			this.token = token;
			this.lastToken = lastToken;
			this.since = since;
		}

	}

	/** A place in the queue. */
	private static final class Wait {

		private AcquireCommand attempt;

		private UUID session;

		private long seen;

		private boolean isFor(LockKey key, String owner) {
			return this.attempt.key().equals(key) && this.attempt.owner().equals(owner);
		}

	}

}
