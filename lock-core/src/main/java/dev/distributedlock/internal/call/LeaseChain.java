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
package dev.distributedlock.internal.call;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import org.jspecify.annotations.Nullable;

/**
 * A list of leases, innermost first. Adding a lease, removing any of them and finding
 * those of a key take constant time, because a transaction may keep thousands.
 *
 * @param <L> the type of the links
 */
/*-
 * Only one thread adds links, but any thread may remove one. Changes are made under the monitor.
 * Readers follow the links without it: a removed link still points to the outer ones, so a
 * reader that has reached it still finds all that remain.
 *
 * The index is dropped during each change. If the change fails for lack of memory or stack
 * space, the next search rebuilds the index instead of trusting a partial update.
 */
final class LeaseChain<L extends LeaseChain.Link<L>> {

	/** Up to this number of leases, following the links is cheaper than an index. */
	private static final int FEW = 8;

	private volatile @Nullable L innermost;

	private volatile int size;

	/** The links of each key, outermost first. Guarded by the monitor. */
	private @Nullable Map<LockKey, List<L>> index;

	@Nullable L innermost() {
		return this.innermost;
	}

	/** Returns the links for a key, innermost first. */
	List<L> withKey(LockKey key) {
		if (this.size > FEW) {
			return lookUp(key);
		}
		List<L> found = new ArrayList<>(1);
		for (L link = this.innermost; link != null; link = link.outer) {
			if (!link.removed && Objects.equals(link.lease.key(), key)) {
				found.add(link);
			}
		}
		return found;
	}

	private synchronized List<L> lookUp(LockKey key) {
		Map<LockKey, List<L>> byKey = this.index;
		if (byKey == null) {
			byKey = new HashMap<>();
			for (L link = this.innermost; link != null; link = link.outer) {
				linksOf(link, byKey).add(0, link);
			}
			this.index = byKey;
		}
		List<L> found = new ArrayList<>(byKey.getOrDefault(key, List.of()));
		Collections.reverse(found);
		return found;
	}

	private List<L> linksOf(L link, Map<LockKey, List<L>> byKey) {
		return byKey.computeIfAbsent(link.lease.key(), (key) -> new ArrayList<>(1));
	}

	synchronized void add(L link) {
		Map<LockKey, List<L>> byKey = this.index;
		if (byKey != null) {
			this.index = null;
			linksOf(link, byKey).add(link);
			this.index = byKey;
		}
		L outer = this.innermost;
		link.outer = outer;
		if (outer != null) {
			outer.inner = link;
		}
		this.innermost = link;
		this.size = this.size + 1;
	}

	/** Returns {@code false} if the link was already removed. */
	synchronized boolean remove(L link) {
		if (link.removed) {
			return false;
		}
		link.removed = true;
		L outer = link.outer;
		if (link.inner != null) {
			link.inner.outer = outer;
		}
		else {
			this.innermost = outer;
		}
		if (outer != null) {
			outer.inner = link.inner;
		}
		link.inner = null;
		this.size = this.size - 1;
		Map<LockKey, List<L>> byKey = this.index;
		if (byKey != null) {
			this.index = null;
			List<L> links = linksOf(link, byKey);
			links.remove(links.lastIndexOf(link));
			if (links.isEmpty()) {
				byKey.remove(link.lease.key());
			}
			this.index = byKey;
		}
		return true;
	}

	/**
	 * One occurrence of a lease. Only the chain changes its fields.
	 *
	 * @param <L> the type of the links
	 */
	abstract static class Link<L extends Link<L>> {

		final LockLease lease;

		volatile @Nullable L outer;

		@Nullable L inner;

		volatile boolean removed;

		Link(LockLease lease) {
			this.lease = lease;
		}

	}

}
