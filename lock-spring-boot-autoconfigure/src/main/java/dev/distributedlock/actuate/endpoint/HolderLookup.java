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
package dev.distributedlock.actuate.endpoint;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.StoredLock;
import dev.distributedlock.actuate.endpoint.LocksDescriptor.StoredLockDescriptor;
import dev.distributedlock.definition.LockDefinition;
import dev.distributedlock.job.Job;
import dev.distributedlock.job.JobStatus;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the address in a request to locks and their holders.
 */
final class HolderLookup {

	private static final int MAX_LISTED = 100;

	private static final String INCOMPLETE = "The store could not be searched completely, so even the oldest lock may be missing. "
			+ "The instance that holds a lock always finds it.";

	private static final String UNNAMED = "This method declares no lock name, so the list may include the locks of other code. "
			+ "Take the key from the holder's log, or ask its instance, which lists its running calls first.";

	private static final String MINIMUM_HOLD = "The list includes locks that only holdAtLeast keeps. "
			+ "Take the key from the holder's log, or ask its instance, which lists its running calls first.";

	private final LockFinder finder;

	private final LockMonitor monitor;

	private final Function<String, List<Job>> jobs;

	private final @Nullable String instance;

	private final boolean reportsHolders;

	/**
	 * Creates an instance.
	 * @param jobs returns the jobs of a name
	 * @param instance the name of this instance
	 * @param reportsHolders whether the store can look up the holder of a lock
	 */
	HolderLookup(LockFinder finder, LockMonitor monitor, Function<String, List<Job>> jobs, @Nullable String instance,
			boolean reportsHolders) {
		this.finder = finder;
		this.monitor = monitor;
		this.jobs = jobs;
		this.instance = instance;
		this.reportsHolders = reportsHolders;
	}

	/** Describes the holder of a lock, or the holders of all locks of a name. */
	HolderDescriptor holder(LockAddress address, LockKeyDisplay display) {
		String name = address.name();
		Listing exact = find(address, (lock) -> true);
		if (address.isNameOnly() && mayHaveMoreHolders(name, exact)) {
			return holders(name, exact, display);
		}
		StoredLock first = exact.locks().isEmpty() ? null : exact.locks().get(0);
		LockKey lockKey = (first != null) ? first.key() : address.keys(this.finder).get(0);
		return new HolderDescriptor(name, shown(address, lockKey, display), held(first, exact.truncated()),
				(first != null) ? HolderDescriptor.Holder.firstOf(first) : null, jobsOf(name, lockKey::equals),
				/* locks= */ null, /* truncated= */ null, (first == null && exact.truncated()) ? INCOMPLETE : null);
	}

	/** A listing is expensive, and a job or a leader needs none. */
	private boolean mayHaveMoreHolders(String name, Listing exact) {
		int holders = exact.locks().stream().mapToInt((lock) -> 1 + lock.holders().get(0).others()).sum();
		return hasKeys(name) || holders > 1 || (holders == 0 && this.jobs.apply(name).isEmpty());
	}

	private HolderDescriptor holders(String name, Listing exact, LockKeyDisplay display) {
		Listing own = this.finder.inUseHere(name, Objects.requireNonNullElse(this.instance, "unnamed"));
		Listing found = this.finder.held(name, own).and(exact).heldOldestFirst();
		// In these cases, the oldest lock in the store need not belong to a running call.
		boolean unnamed = this.finder.hasKeysWithoutName(name);
		String doubt = unnamed ? UNNAMED : this.finder.hasMinimumHoldTime(name) ? MINIMUM_HOLD : null;
		Listing running = found.filter(own.keys()::contains);
		Listing listed = ((doubt != null) ? running.and(found) : found).first(MAX_LISTED);
		StoredLock first = (unnamed ? running : listed).locks().stream().findFirst().orElse(null);
		boolean keyless = !hasKeys(name) && !this.finder.declared(name).isEmpty();
		Boolean held = held(first, !found.locks().isEmpty() || (found.truncated() && !keyless));
		LockKey key = (first != null) ? first.key() : this.finder.prefixes(name).get(0);
		KnownNames names = this.finder.names(name);
		return new HolderDescriptor(name, (first != null || !hasKeys(name)) ? display.identity(name, key) : null, held,
				(first != null) ? HolderDescriptor.Holder.firstOf(first) : null, jobsOf(name, (any) -> true),
				listed.locks()
					.stream()
					.map((lock) -> StoredLockDescriptor.of(lock, names.identity(lock.key(), display)))
					.toList(),
				listed.truncated() ? true : null, found.truncated() ? INCOMPLETE : doubt);
	}

	private @Nullable Boolean held(@Nullable StoredLock found, boolean uncertain) {
		if (found != null) {
			return true;
		}
		return (!uncertain && this.reportsHolders) ? false : null;
	}

	private @Nullable List<JobStatus> jobsOf(String name, Predicate<LockKey> lock) {
		List<Job> jobs = this.jobs.apply(name).stream().filter((job) -> lock.test(job.key())).toList();
		return jobs.isEmpty() ? null
				: jobs.stream().map((job) -> job.status(this.instance, this.monitor::findHolder)).toList();
	}

	/** Different locks may have equal tokens, so a token alone never selects a lock. */
	LockKey toRevoke(LockAddress address, long token) {
		Predicate<StoredLock> hasToken = (lock) -> lock.holders().stream().anyMatch((it) -> it.token() == token);
		Listing found = find(address, hasToken);
		List<StoredLock> locks = (found.locks().size() > 1) ? found.locks().stream().filter(hasToken).toList()
				: found.locks();
		if (locks.size() > 1) {
			throw LocksEndpoint.invalid("Several locks match and have this token. Specify the 'identity' of the lock",
					null);
		}
		if (locks.isEmpty() && found.truncated()) {
			throw LocksEndpoint.invalid(
					"The store could not be searched completely for this fingerprint. "
							+ "Send the request to the instance that holds the lock, or specify the value of the key",
					null);
		}
		if (locks.isEmpty() && address.isNameOnly() && hasKeys(address.name())
				&& !this.finder.declared(address.name()).stream().allMatch(LockDefinition::inTransaction)) {
			throw LocksEndpoint.invalid("This lock has keys. Add the 'key' that a GET request for this path lists",
					null);
		}
		return locks.isEmpty() ? address.keys(this.finder).get(0) : locks.get(0).key();
	}

	/** A real key may look like a fingerprint, so the literal meaning comes first. */
	private Listing find(LockAddress address, Predicate<StoredLock> wanted) {
		Listing literal = this.finder.lookUp(address.keys(this.finder));
		String fingerprint = address.fingerprint();
		return (fingerprint == null || literal.locks().stream().anyMatch(wanted)) ? literal
				: literal.and(this.finder.withFingerprint(address.name(), fingerprint, wanted));
	}

	private boolean hasKeys(String name) {
		return this.finder.declared(name).stream().anyMatch((definition) -> !definition.key().isEmpty());
	}

	/** Returns the form in which a response shows the lock of a request. */
	String shown(LockAddress address, LockKey key, LockKeyDisplay display) {
		String fingerprint = address.fingerprint();
		if (fingerprint == null) {
			return display.identity(address.name(), key);
		}
		// A fingerprint may lead to a lock of another name. One that led nowhere is not
		// hashed again.
		return key.value().endsWith(fingerprint) ? fingerprint
				: this.finder.names(address.name()).identity(key, display);
	}

}
