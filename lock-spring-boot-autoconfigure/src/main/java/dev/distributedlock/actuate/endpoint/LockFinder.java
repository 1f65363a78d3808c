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

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockMonitor.Held;
import dev.distributedlock.LockMonitor.Waiting;
import dev.distributedlock.LockSettings;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.StoredLock;
import dev.distributedlock.definition.LockDefinition;
import dev.distributedlock.job.Job;
import org.jspecify.annotations.Nullable;

/**
 * Finds locks by what operators see of them: a name or a fingerprint. Stores know only
 * keys, so this usually takes a listing.
 */
final class LockFinder {

	/** The maximum number of locks that one search reads. */
	static final int MAX_SEARCHED = 50_000;

	/** The number of locks to read from a store that cannot deliver more in time. */
	private static final int REDUCED_SEARCH = 1000;

	private static final int CLAIMS_PER_JOB = 60;

	private final ListingQueue searches = new ListingQueue(Duration.ofSeconds(10));

	/**
	 * For short lists, which must not wait for a search: the live page polls one, and
	 * gives up after five seconds.
	 */
	private final ListingQueue lists = new ListingQueue(Duration.ofSeconds(3));

	private final LockMonitor monitor;

	private final LockSettings settings;

	private final Supplier<List<LockDefinition>> definitions;

	private final IntSupplier jobs;

	LockFinder(LockMonitor monitor, LockSettings settings, Supplier<List<LockDefinition>> definitions,
			IntSupplier jobs) {
		this.monitor = monitor;
		this.settings = settings;
		this.definitions = definitions;
		this.jobs = jobs;
	}

	List<LockDefinition> declared(String name) {
		return this.definitions.get().stream().filter((definition) -> name.equals(definition.name())).toList();
	}

	/** Returns the names that this instance knows, and the given one. */
	KnownNames names(@Nullable String given) {
		return new KnownNames(this.definitions.get(),
				Stream
					.of(this.settings.overrides().keySet().stream(), this.monitor.held().stream().map(Held::name),
							this.monitor.waiting().stream().map(Waiting::name), Stream.ofNullable(given))
					.flatMap((names) -> names)
					.distinct());
	}

	/**
	 * Returns the keys that the locks of a name equal or start with. Methods without a
	 * declared name are shown without their package and parameters, so there may be
	 * several.
	 */
	List<LockKey> prefixes(String name) {
		List<LockKey> declared = declared(name).stream()
			.flatMap((it) -> Stream.ofNullable(it.prefix()))
			.distinct()
			.toList();
		return declared.isEmpty() ? List.of(LockKey.of(name)) : declared;
	}

	/**
	 * Lists locks other than claims, in no particular order. A store does not know which
	 * method has acquired a key without a name, so the name of such a method selects all
	 * locks that have no known name.
	 * @param name the name of the locks, {@code null} for all
	 * @throws UnsupportedOperationException if the store cannot list its locks
	 */
	Listing list(@Nullable String name, int limit) {
		boolean needsSearch = name != null && hasKeysWithoutName(name);
		return (needsSearch ? this.searches : this.lists).run(() -> read(name, limit));
	}

	private Listing read(@Nullable String name, int limit) {
		if (name == null) {
			return read(null, (key) -> true, limit);
		}
		if (hasKeysWithoutName(name)) {
			KnownNames names = names(null);
			return read(null, (key) -> name.equals(Objects.requireNonNullElse(names.nameOf(key), name)), limit);
		}
		return prefixes(name).stream()
			.map((prefix) -> read(prefix, (key) -> true, limit))
			.reduce(Listing::and)
			.orElseThrow();
	}

	/** Returns whether the name is that of a method that declares a key but no name. */
	boolean hasKeysWithoutName(String name) {
		return declared(name).stream().anyMatch((definition) -> definition.prefix() == null);
	}

	/** Locks that are left out must not use up the limit. */
	private Listing read(@Nullable LockKey within, Predicate<LockKey> wanted, int limit) {
		for (int asked = limit + 1 + CLAIMS_PER_JOB * this.jobs.getAsInt();; asked = Math.min(4 * asked,
				MAX_SEARCHED)) {
			List<StoredLock> all = this.monitor.stored(within, asked);
			List<StoredLock> locks = all.stream()
				.filter((lock) -> !Job.isClaim(lock.key()) && wanted.test(lock.key()))
				.toList();
			if (all.size() < asked || locks.size() > limit || asked >= MAX_SEARCHED) {
				return new Listing(locks.stream().limit(limit).toList(), all.size() >= asked || locks.size() > limit);
			}
		}
	}

	/** Lists as many locks as the store can deliver, up to {@value #MAX_SEARCHED}. */
	Listing listAll(@Nullable String name) {
		return this.searches.run(() -> {
			try {
				return read(name, MAX_SEARCHED);
			}
			catch (LockStoreException ex) {
				return read(name, REDUCED_SEARCH);
			}
		});
	}

	/**
	 * Does the same as {@link #listAll}, but returns a truncated result if that fails.
	 */
	private Listing search(@Nullable String name) {
		try {
			return listAll(name);
		}
		catch (UnsupportedOperationException | LockStoreException ex) {
			// A store with a lot of other data may be too slow to list locks, and still
			// be
			// able to look one up.
			return new Listing(List.of(), /* truncated= */ true);
		}
	}

	/**
	 * Returns the locks of a name under which calls of this instance are running.
	 */
	Listing inUseHere(String name, String instance) {
		Map<LockKey, List<LockHolder>> own = new HashMap<>();
		for (Held held : this.monitor.held()) {
			if (held.name().equals(name) && held.state() != LockMonitor.State.LOST && !Job.isClaim(held.key())) {
				own.computeIfAbsent(held.key(), (key) -> new ArrayList<>())
					.add(new LockHolder(instance, held.token(), held.heldFor(), held.remaining())
						.withMaxHolders(held.maxHolders()));
			}
		}
		return new Listing(own.entrySet()
			.stream()
			.map((lock) -> new StoredLock(lock.getKey(), lock.getValue(), List.of()))
			.toList(), /* truncated= */ false);
	}

	/**
	 * Returns the locks of a name in the store, and this instance's where the listing
	 * does not reach. Elsewhere the store decides: a holder may not have detected a
	 * revocation.
	 */
	Listing held(String name, Listing own) {
		Listing found = search(name);
		boolean unnamed = hasKeysWithoutName(name);
		List<LockKey> prefixes = prefixes(name);
		return found
			.and(own.filter((key) -> found.truncated() || (!unnamed && prefixes.stream().noneMatch(key::isWithin))));
	}

	/**
	 * Returns whether locks of a name stay held after their calls, as far as is declared.
	 */
	boolean hasMinimumHoldTime(String name) {
		return declared(name).stream()
			.map((definition) -> this.settings.resolve(name, definition.options()).holdAtLeast())
			.anyMatch((minimum) -> minimum != null && !minimum.isZero());
	}

	/**
	 * Returns the held locks with a fingerprint. The cheapest sources come first.
	 * @param name where to look first
	 * @param wanted whether a result ends the search, since fingerprints can collide
	 */
	Listing withFingerprint(String name, String fingerprint, Predicate<StoredLock> wanted) {
		Predicate<LockKey> matches = (key) -> LockKeyDisplay.FINGERPRINT.text(key).equals(fingerprint);
		Listing found = lookUp(Stream
			.of(prefixes(name).stream(), this.monitor.held().stream().map(Held::key),
					this.monitor.waiting().stream().map(Waiting::key))
			.flatMap((keys) -> keys)
			.filter(matches)
			.distinct()
			.toList());
		if (found.locks().stream().anyMatch(wanted)) {
			return found.heldOldestFirst();
		}
		return this.searches.run(() -> {
			Listing named = search(name).filter(matches).and(found);
			return named.locks().isEmpty() ? search(null).filter(matches) : named;
		}).heldOldestFirst();
	}

	/** Returns those of the locks that are held, each with one of its holders. */
	Listing lookUp(List<LockKey> keys) {
		return new Listing(keys.stream()
			.flatMap((key) -> this.monitor.findHolder(key)
				.map((holder) -> new StoredLock(key, List.of(holder), List.of()))
				.stream())
			.toList(), /* truncated= */ false);
	}

}
