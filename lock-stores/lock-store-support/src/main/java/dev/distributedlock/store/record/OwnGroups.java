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
package dev.distributedlock.store.record;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.distributedlock.LockRequest;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordHolder;
import dev.distributedlock.store.state.RecordQueue;
import dev.distributedlock.store.state.RecordWaiter;
import org.jspecify.annotations.Nullable;

/**
 * Stores many readers or permit holders of this instance as one entry, so that the size
 * of a record depends on the number of instances and not on the number of callers. Times
 * are in microseconds. Confined to the thread of its {@link RecordCalls}.
 */
final class OwnGroups {

	/*-
	 * Only this instance knows the members of its groups. It expands them before each decision,
	 * so each member keeps its own lease, token and place in the queue, and collapses them before
	 * each write. Other instances see one holder or waiter with a count. Only readers wait as a
	 * group, because callers with permits are not granted the lock together.
	 *
	 * Each write creates new groups with new names. A write without a response may or may not
	 * have happened, and the name in the record then tells which members it has.
	 *
	 * The lease of a group ends with the last lease of a member. If the members of a group were
	 * forgotten, they would be reported as lost, and the group would expire like a dead holder.
	 * Members with a much shorter lease form another group: other instances could not see that
	 * their renewals are overdue.
	 *
	 * A permit leaves the groups only with a write that sets its lease, and is until then a group
	 * of its own. This instance would otherwise count the rest of the lease from the response, so
	 * each change between a group and an entry would extend the lease by a round trip. Readers
	 * accept that: each new stamp would move their RenewalWindows, and distant ones would starve.
	 *
	 * A permit that only serves a minimum hold time stays on its own. A rate limit depends on its
	 * exact end, which other instances take from its stamp, even after a restart.
	 */

	/**
	 * Below this number, readers are stored individually, so that operators can see each
	 * of them.
	 */
	private static final int MIN_READERS = 8;

	/** The same for permits, but for the holders of all instances together. */
	private static final int MIN_PERMITS = 32;

	/** How much later than its own lease ends other instances may get a permit back. */
	private static final long LATEST_RETURN = TimeUnit.SECONDS.toMicros(1);

	/** How long a write that got no response may still take to reach the store. */
	private static final long LATEST_ARRIVAL = TimeUnit.MINUTES.toMicros(1);

	private final String address;

	private final RandomGenerator random;

	private final Map<String, Group> groups = new HashMap<>();

	OwnGroups(String address, RandomGenerator random) {
		this.address = address;
		this.random = random;
	}

	/** Returns whether no member may still hold the lock. */
	boolean isIdle(long now) {
		return this.groups.values().stream().allMatch((group) -> group.until <= now);
	}

	boolean isEmpty() {
		return this.groups.isEmpty();
	}

	/** Returns the owners for which a stored holder stands. */
	Stream<String> members(String holder) {
		Group group = this.groups.get(holder);
		return (group != null && !group.holders.isEmpty()) ? group.holders.stream().map(RecordHolder::owner)
				: Stream.of(holder);
	}

	/** Forgets the groups that a confirmed write has replaced. */
	void retain(Set<String> owners) {
		this.groups.keySet().retainAll(owners);
	}

	/** Replaces the groups of this instance with their members. */
	LockRecord expand(LockRecord lock) {
		if (this.groups.isEmpty()) {
			return lock;
		}
		List<RecordHolder> holders = new ArrayList<>();
		for (RecordHolder holder : lock.holders()) {
			Group group = find(holder.owner());
			holders.addAll((group != null) ? group.holders(holder) : List.of(holder));
		}
		List<RecordWaiter> waiters = new ArrayList<>();
		for (RecordWaiter waiter : lock.waiters()) {
			Group group = find(waiter.owner());
			waiters.addAll((group != null) ? group.waiters(waiter) : List.of(waiter));
		}
		return new LockRecord(holders, waiters, lock.lastToken());
	}

	private @Nullable Group find(String owner) {
		Group group = this.groups.get(owner);
		if (group != null) {
			group.stored = true;
		}
		return group;
	}

	/**
	 * Replaces the owners of this instance with groups, where there are many.
	 * @param confirmed the owners whose leases the write sets
	 * @param unused whether an owner's lease only serves a minimum hold time
	 */
	LockRecord collapse(LockRecord lock, Set<String> confirmed, Predicate<String> unused, long now) {
		this.groups.values().removeIf((group) -> !group.stored && now - group.createdAt > LATEST_ARRIVAL);
		LockRecord collapsed = groupWhereMany(lock, unused, now);
		Set<String> members = this.groups.values()
			.stream()
			.filter((group) -> group.stored)
			.flatMap((group) -> group.holders.stream())
			.filter((member) -> member.maxHolders() != LockRequest.SHARED && !confirmed.contains(member.owner()))
			.map(RecordHolder::owner)
			.collect(Collectors.toSet());
		if (members.isEmpty()) {
			return collapsed;
		}
		List<RecordHolder> holders = collapsed.holders()
			.stream()
			.map((holder) -> members.contains(holder.owner()) ? group(List.of(holder), now, holder.until()) : holder)
			.toList();
		return new LockRecord(holders, collapsed.waiters(), collapsed.lastToken());
	}

	private LockRecord groupWhereMany(LockRecord lock, Predicate<String> unused, long now) {
		if (lock.holders().size() < MIN_READERS && lock.waiting() < MIN_READERS) {
			return lock;
		}
		List<RecordWaiter> waiters = new ArrayList<>();
		// Consecutive readers are granted the lock together, so their order is
		// irrelevant.
		List<RecordWaiter> readers = new ArrayList<>();
		for (RecordWaiter waiter : lock.waiters()) {
			if (waiter.maxHolders() == LockRequest.SHARED) {
				readers.add(waiter);
			}
			else {
				waiters.addAll(collapseWaiters(readers, now));
				waiters.add(waiter);
				readers.clear();
			}
		}
		waiters.addAll(collapseWaiters(readers, now));
		return new LockRecord(collapseHolders(lock.holders(), unused, now), waiters, lock.lastToken());
	}

	private List<RecordHolder> collapseHolders(List<RecordHolder> holders, Predicate<String> unused, long now) {
		boolean many = holders.stream().mapToInt(RecordHolder::count).sum() >= MIN_PERMITS;
		Map<Integer, List<RecordHolder>> byLimit = new TreeMap<>();
		List<RecordHolder> result = new ArrayList<>();
		for (RecordHolder holder : holders) {
			if (isOwn(holder.address(), holder.count())
					&& (holder.maxHolders() == LockRequest.SHARED || (many && !unused.test(holder.owner())))) {
				byLimit.computeIfAbsent(holder.maxHolders(), (limit) -> new ArrayList<>()).add(holder);
			}
			else {
				result.add(holder);
			}
		}
		byLimit.forEach((limit, members) -> result.addAll((limit == LockRequest.SHARED)
				? groupByEnd(members, MIN_READERS, Long.MAX_VALUE, now) : groupByEnd(members, 2, LATEST_RETURN, now)));
		return (result.size() < holders.size()) ? result : holders;
	}

	/** Groups those holders whose leases end at about the same time. */
	private List<RecordHolder> groupByEnd(List<RecordHolder> holders, int minMembers, long maxSpread, long now) {
		Deque<RecordHolder> rest = new ArrayDeque<>(
				holders.stream().sorted(Comparator.comparingLong(RecordHolder::until)).toList());
		List<RecordHolder> result = new ArrayList<>();
		while (!rest.isEmpty()) {
			long until = rest.getLast().until();
			long earliest = until - Math.min(Math.max(0, until - now) / 3, maxSpread);
			List<RecordHolder> members = new ArrayList<>();
			while (!rest.isEmpty() && rest.getLast().until() >= earliest) {
				members.add(rest.removeLast());
			}
			members.sort(Comparator.comparingLong(RecordHolder::first));
			result.addAll((members.size() < minMembers) ? members : List.of(group(members, now, until)));
		}
		return result;
	}

	private RecordHolder group(List<RecordHolder> members, long now, long until) {
		Group group = new Group(members, List.of(), now, until);
		RecordHolder oldest = members.get(0);
		return new RecordHolder(add(group), oldest.instance(), this.address, oldest.first(), group.lastToken(),
				oldest.since(), until, oldest.maxHolders(), members.size());
	}

	private List<RecordWaiter> collapseWaiters(List<RecordWaiter> readers, long now) {
		List<RecordWaiter> members = new ArrayList<>();
		List<RecordWaiter> result = new ArrayList<>();
		readers.forEach((waiter) -> (isOwn(waiter.address(), waiter.count()) ? members : result).add(waiter));
		if (members.size() < MIN_READERS) {
			return readers;
		}
		Group group = new Group(List.of(), members, now, now + RecordQueue.FORGET_AFTER + LockRecord.CLAIM);
		result.add(new RecordWaiter(add(group), members.get(0).instance(), this.address,
				members.stream().mapToLong(RecordWaiter::lease).max().orElseThrow(),
				members.stream().mapToInt(RecordWaiter::tokens).sum(), LockRequest.SHARED, now, members.size()));
		return result;
	}

	private boolean isOwn(String address, int count) {
		return count == 1 && address.equals(this.address);
	}

	private String add(Group group) {
		String name = "group-" + Long.toHexString(this.random.nextLong());
		this.groups.put(name, group);
		return name;
	}

	/**
	 * The members of a group, which were either holders or waiters when it was written.
	 */
	private static final class Group {

		private final List<RecordHolder> holders;

		private final List<RecordWaiter> waiters;

		private final long createdAt;

		/** The time until which a member may hold the lock without a further write. */
		private final long until;

		/** Whether it has been seen in the record. */
		private boolean stored;

		Group(List<RecordHolder> holders, List<RecordWaiter> waiters, long createdAt, long until) {
			this.holders = holders;
			this.waiters = waiters;
			this.createdAt = createdAt;
			this.until = until;
		}

		long lastToken() {
			return this.holders.stream().mapToLong(RecordHolder::last).max().orElseThrow();
		}

		List<RecordHolder> holders(RecordHolder stored) {
			List<RecordHolder> members = new ArrayList<>();
			// The last token of the group shows how its provisional tokens were resolved.
			long shift = this.holders.isEmpty() ? 0 : stored.last() - lastToken();
			for (RecordHolder member : this.holders) {
				long by = RecordTokens.isProvisional(member.first()) ? shift : 0;
				members.add(new RecordHolder(member.owner(), member.instance(), member.address(), member.first() + by,
						member.last() + by, member.since(), member.until(), member.maxHolders()));
			}
			// Another instance has granted the lock to the group, with a token for each
			// member.
			long token = stored.first();
			for (RecordWaiter member : this.waiters) {
				members.add(new RecordHolder(member.owner(), member.instance(), member.address(), token,
						token + member.tokens() - 1, stored.since(),
						Math.min(stored.until(), stored.since() + member.lease()), member.maxHolders()));
				token += member.tokens();
			}
			return members;
		}

		List<RecordWaiter> waiters(RecordWaiter stored) {
			return this.waiters.stream().map((member) -> member.seenAt(stored.seen())).toList();
		}

	}

}
