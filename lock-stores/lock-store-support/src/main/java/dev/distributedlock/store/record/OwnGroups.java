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

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

import dev.distributedlock.LockRequest;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordHolder;
import dev.distributedlock.store.state.RecordQueue;
import dev.distributedlock.store.state.RecordWaiter;
import org.jspecify.annotations.Nullable;

/**
 * Stores the readers of this instance as one holder or waiter, so that the size of a
 * record depends on the number of instances and not on the number of readers. Times are
 * in microseconds. Confined to the thread of its {@link RecordCalls}.
 */
final class OwnGroups {

	/*-
	 * Only this instance knows the members of its groups. It expands them before each decision,
	 * so each reader keeps its own lease, token and place in the queue, and collapses them before
	 * each write. Other instances see one reader with a count.
	 *
	 * Each write creates new groups with new names. A write without a response may or may not
	 * have happened, and the name in the record then tells which members it has.
	 *
	 * The lease of a group ends with the last lease of a member. If the members of a group were
	 * forgotten, they would be reported as lost, and the group would expire like a dead holder.
	 * Members with a much shorter lease form another group: other instances could not see that
	 * their renewals are overdue.
	 */

	/**
	 * Below this number, readers are stored individually, so that operators can see each
	 * of them.
	 */
	private static final int MIN_MEMBERS = 8;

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

	/** Replaces the readers of this instance with groups, where there are many. */
	LockRecord collapse(LockRecord lock, long now) {
		this.groups.values().removeIf((group) -> !group.stored && now - group.createdAt > LATEST_ARRIVAL);
		if (lock.holders().size() < MIN_MEMBERS && lock.waiting() < MIN_MEMBERS) {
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
		return new LockRecord(collapseHolders(lock.holders(), now), waiters, lock.lastToken());
	}

	private List<RecordHolder> collapseHolders(List<RecordHolder> holders, long now) {
		List<RecordHolder> members = new ArrayList<>();
		List<RecordHolder> result = new ArrayList<>();
		holders
			.forEach((holder) -> (isOwnReader(holder.address(), holder.maxHolders(), holder.count()) ? members : result)
				.add(holder));
		if (members.size() < MIN_MEMBERS) {
			return holders;
		}
		while (!members.isEmpty()) {
			long until = members.stream().mapToLong(RecordHolder::until).max().orElseThrow();
			Predicate<RecordHolder> similar = (member) -> until - member.until() <= Math.max(0, until - now) / 3;
			result.addAll(group(members.stream().filter(similar).toList(), now, until));
			members.removeIf(similar);
		}
		return result;
	}

	private List<RecordHolder> group(List<RecordHolder> members, long now, long until) {
		if (members.size() < MIN_MEMBERS) {
			return members;
		}
		Group group = new Group(members, List.of(), now, until);
		RecordHolder oldest = members.get(0);
		return List.of(new RecordHolder(add(group), oldest.instance(), this.address, oldest.first(), group.lastToken(),
				oldest.since(), until, LockRequest.SHARED, members.size()));
	}

	private List<RecordWaiter> collapseWaiters(List<RecordWaiter> readers, long now) {
		List<RecordWaiter> members = new ArrayList<>();
		List<RecordWaiter> result = new ArrayList<>();
		readers
			.forEach((waiter) -> (isOwnReader(waiter.address(), waiter.maxHolders(), waiter.count()) ? members : result)
				.add(waiter));
		if (members.size() < MIN_MEMBERS) {
			return readers;
		}
		Group group = new Group(List.of(), members, now, now + RecordQueue.FORGET_AFTER + LockRecord.CLAIM);
		result.add(new RecordWaiter(add(group), members.get(0).instance(), this.address,
				members.stream().mapToLong(RecordWaiter::lease).max().orElseThrow(),
				members.stream().mapToInt(RecordWaiter::tokens).sum(), LockRequest.SHARED, now, members.size()));
		return result;
	}

	private boolean isOwnReader(String address, int maxHolders, int count) {
		return maxHolders == LockRequest.SHARED && count == 1 && address.equals(this.address);
	}

	private String add(Group group) {
		String name = "readers-" + Long.toHexString(this.random.nextLong());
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
