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

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.distributedlock.Deadlock;
import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockSettings;
import dev.distributedlock.StoredLock;
import dev.distributedlock.actuate.endpoint.LocksDescriptor.DefinitionDescriptor;
import dev.distributedlock.actuate.endpoint.LocksDescriptor.HeldDescriptor;
import dev.distributedlock.actuate.endpoint.LocksDescriptor.OptionsDescriptor;
import dev.distributedlock.actuate.endpoint.LocksDescriptor.StoredLockDescriptor;
import dev.distributedlock.actuate.endpoint.LocksDescriptor.WaitingDescriptor;
import dev.distributedlock.definition.LockDefinition;
import dev.distributedlock.internal.Sha256;
import dev.distributedlock.job.Job;
import dev.distributedlock.job.JobStatus;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreFeature;

import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.lang.Nullable;

/**
 * {@link Endpoint @Endpoint} that shows the jobs, the declared locks, and the locks that
 * this instance or any other holds or waits for. With {@code unrestricted} access, it can
 * also revoke grants, provided that revocation is enabled.
 * <p>
 * Keys may be personal data. Unless values are shown, each key appears as a fingerprint;
 * equal keys have equal fingerprints (see {@link LockKeyDisplay}).
 */
@Endpoint(id = "locks", defaultAccess = Access.READ_ONLY)
// Spring Boot 3 recognizes optional parameters only by Spring's deprecated @Nullable.
@SuppressWarnings("deprecation")
public final class LocksEndpoint {

	static final int DEFAULT_LIMIT = 100;

	static final int MAX_LIMIT = 1000;

	static final String REVOCATION_DISABLED = "Revoking a lock requires distributed-lock.revocation.enabled=true";

	private final LockStore store;

	private final LockMonitor monitor;

	private final LockSettings settings;

	private final Supplier<List<LockDefinition>> definitions;

	private final Supplier<List<Job>> jobs;

	private final @Nullable String instance;

	private final Show showValues;

	private final LockRevocation revocation;

	private final LockFinder finder;

	private final HolderLookup lookup;

	private final TransactionScopedLocks inTransaction;

	/**
	 * Creates an endpoint.
	 * @param store the store
	 * @param monitor provides the held locks and the pending acquisitions
	 * @param settings resolve the effective options of the declared locks
	 * @param definitions provides the locks declared so far
	 * @param jobs provides the jobs
	 * @param instance the name of this instance, or {@code null} if it has none
	 * @param showValues when to show keys
	 * @param revocation revokes grants
	 */
	public LocksEndpoint(LockStore store, LockMonitor monitor, LockSettings settings,
			Supplier<List<LockDefinition>> definitions, Supplier<List<Job>> jobs, @Nullable String instance,
			Show showValues, LockRevocation revocation) {
		this.store = Objects.requireNonNull(store, "'store' must not be null");
		this.monitor = Objects.requireNonNull(monitor, "'monitor' must not be null");
		this.settings = settings.orElse(LockOptions.builder().leaseTime(store.traits().defaultLease()).build());
		this.definitions = Objects.requireNonNull(definitions, "'definitions' must not be null");
		this.jobs = Objects.requireNonNull(jobs, "'jobs' must not be null");
		this.instance = instance;
		this.showValues = Objects.requireNonNull(showValues, "'showValues' must not be null");
		this.revocation = Objects.requireNonNull(revocation, "'revocation' must not be null");
		this.finder = new LockFinder(monitor, settings, definitions, () -> jobs.get().size());
		this.lookup = new HolderLookup(this.finder, monitor, this::jobsNamed, instance,
				store.traits().has(StoreFeature.HOLDER));
		this.inTransaction = new TransactionScopedLocks(definitions, this.finder);
	}

	/**
	 * Describes the declared locks, the locks that this instance holds or waits for and,
	 * on request, those of all instances.
	 * @param cluster whether to query the store for the locks of all instances
	 * @param name the lock name to filter by, or {@code null} for all locks
	 * @param state describes only locks that are held, oldest first unless a page is
	 * given, or only those that are waited for, among the first {@value #MAX_LIMIT} in
	 * the store; {@code null} for both
	 * @param limit the maximum number of locks to return from the store, 1 to
	 * {@value #MAX_LIMIT}; {@value #DEFAULT_LIMIT} if {@code null}
	 * @param page the 1-based page number, with the limit as the page size, among the
	 * first {@value #MAX_LIMIT} locks in the store; {@code null} for an arbitrary
	 * selection
	 * @return the description
	 * @throws InvalidEndpointRequestException if a parameter is invalid, or if the store
	 * cannot list its locks
	 * @throws dev.distributedlock.LockStoreException if the store does not respond
	 */
	@ReadOperation
	public LocksDescriptor locks(@Nullable Boolean cluster, @Nullable String name, @Nullable State state,
			@Nullable Integer limit, @Nullable Integer page) {
		return locks(cluster, name, state, limit, page, this.showValues.isShown(true));
	}

	/**
	 * Queries the store for the holder of a lock, and for the state of the jobs that use
	 * it.
	 * <p>
	 * A name alone, such as {@code locks/orders}, lists the held locks of that name,
	 * oldest first. One lock is addressed by its key as it is listed or logged, such as
	 * {@code locks/orders?key=sha256/8314733e}, or by the value of its key, such as
	 * {@code locks/orders?key=42}. The key of a lock without a name may take the place of
	 * the name, as in {@code locks/42}. A key that code has built from several parts is
	 * addressed by its full {@linkplain LockKey#value() identity}, such as
	 * {@code locks/orders?identity=orders:eu:42}.
	 * @param name the name of the lock
	 * @param key the value of the key, or the key as it is shown
	 * @param identity the full identity, as an alternative to the key
	 * @return the holder
	 * @throws InvalidEndpointRequestException if the parameters do not identify a lock
	 * @throws dev.distributedlock.LockStoreException if the store does not respond
	 */
	@ReadOperation
	public HolderDescriptor holder(@Selector String name, @Nullable String key, @Nullable String identity) {
		return holder(name, key, identity, this.showValues.isShown(true));
	}

	/**
	 * Revokes a grant held by any instance, as if its lease had expired. The lock is
	 * addressed as for {@link #holder(String, String, String)}.
	 * @param name the name of the lock
	 * @param token the fencing token of the grant
	 * @param key the value of the key, or the key as it is shown
	 * @param identity the full identity, as an alternative to the key
	 * @return whether the grant was revoked, and which instance held it
	 * @throws InvalidEndpointRequestException if revocation is disabled, if the store
	 * does not support it, or if the parameters do not identify a lock
	 * @throws dev.distributedlock.LockStoreException if the store does not respond; the
	 * grant may still have been revoked
	 */
	@DeleteOperation
	public RevocationDescriptor revoke(@Selector String name, long token, @Nullable String key,
			@Nullable String identity) {
		if (!revokes()) {
			throw invalid(REVOCATION_DISABLED, null);
		}
		return revoke(name, token, key, identity, this.showValues.isShown(true), null);
	}

	boolean revokes() {
		return this.revocation.isEnabled();
	}

	RevocationDescriptor revoke(String name, long token, @Nullable String key, @Nullable String identity,
			boolean showKeys, @Nullable String principal) {
		LockAddress address = new LockAddress(name, key, identity);
		LockKey lockKey = this.lookup.toRevoke(address, token);
		String shown = this.lookup.shown(address, lockKey, display(showKeys));
		// Without a key, the given name may itself be the key of a lock without a name.
		KnownNames names = this.finder.names((key != null) ? name : null);
		try {
			return this.revocation.revoke(lockKey, names, token, principal, this.instance)
				.map((holder) -> new RevocationDescriptor(name, shown, token, true, holder, null))
				.orElseGet(() -> new RevocationDescriptor(name, shown, token,
						/* revoked= */ false, null, "No grant with this token holds the lock"
								+ (this.inTransaction.mayInclude(address) ? ". " + TransactionScopedLocks.NOTE : "")));
		}
		catch (UnsupportedOperationException ex) {
			throw invalid(String.valueOf(ex.getMessage()), ex);
		}
	}

	LocksDescriptor locks(@Nullable Boolean cluster, @Nullable String name, @Nullable State state,
			@Nullable Integer limit, @Nullable Integer page, boolean showKeys) {
		int max = (limit != null) ? limit : DEFAULT_LIMIT;
		if (max < 1 || max > MAX_LIMIT) {
			throw invalid("'limit' must be between 1 and " + MAX_LIMIT + " but was " + max, null);
		}
		if (page != null && page < 1) {
			throw invalid("'page' must be at least 1 but was " + page, null);
		}
		if (name != null && !showKeys && Sha256.hasSecret() && this.finder.declared(name).isEmpty()) {
			throw invalid(
					"'name' must be the name of a declared lock, so that fingerprints of guessed keys stay secret",
					null);
		}
		LockKeyDisplay display = display(showKeys);
		long before = (page != null) ? (page - 1L) * max : 0;
		boolean all = Boolean.TRUE.equals(cluster);
		Listing found = all ? stored(name, state, max, page != null)
				: new Listing(List.of(), /* truncated= */ false);
		List<StoredLockDescriptor> stored = describe(found.locks(), state, page != null, this.finder.names(name),
				display);
		List<LockMonitor.Held> held = this.monitor.held()
			.stream()
			.filter((grant) -> !Job.isClaim(grant.key()))
			.filter((grant) -> state != State.WAITING && (name == null || name.equals(grant.name())))
			.toList();
		List<LockMonitor.Waiting> waiting = this.monitor.waiting()
			.stream()
			.filter((waiter) -> !Job.isClaim(waiter.key()))
			.filter((waiter) -> state != State.HELD && (name == null || name.equals(waiter.name())))
			.toList();
		List<JobStatus> jobs = status(jobsNamed(name), all ? this.monitor::findHolder : (key) -> Optional.empty());
		return new LocksDescriptor(this.store.name(), this.instance, jobs.isEmpty() ? null : jobs,
				this.definitions.get()
					.stream()
					.filter((definition) -> name == null || name.equals(definition.name()))
					.map((definition) -> DefinitionDescriptor.of(definition, this.settings, jobs))
					.toList(),
				configured(name),
				held.stream().limit(MAX_LIMIT).map((grant) -> HeldDescriptor.of(grant, display)).toList(),
				waiting.stream().limit(MAX_LIMIT).map((waiter) -> WaitingDescriptor.of(waiter, display)).toList(),
				all ? instances(found.locks()) : null, all ? stored.stream().skip(before).limit(max).toList() : null,
				all ? stored.size() > before + max || found.truncated() : null, totalIfMore(held), totalIfMore(waiting),
				deadlocks(name), this.inTransaction.include(name) ? TransactionScopedLocks.NOTE : null);
	}

	private @Nullable Map<String, OptionsDescriptor> configured(@Nullable String name) {
		Map<String, OptionsDescriptor> configured = new TreeMap<>();
		for (String each : this.settings.overrides().keySet()) {
			if (name == null || LockSettings.canonicalName(name).equals(LockSettings.canonicalName(each))) {
				configured.put(each, OptionsDescriptor.of(this.settings.configured(each)));
			}
		}
		return configured.isEmpty() ? null : configured;
	}

	private List<Job> jobsNamed(@Nullable String name) {
		return this.jobs.get().stream().filter((job) -> name == null || name.equals(job.name())).toList();
	}

	private List<JobStatus> status(List<Job> jobs, Function<LockKey, Optional<LockHolder>> holders) {
		return jobs.stream().map((job) -> job.status(this.instance, holders)).toList();
	}

	private @Nullable List<Deadlock> deadlocks(@Nullable String name) {
		List<Deadlock> found = this.monitor.deadlocks()
			.stream()
			.filter((deadlock) -> name == null
					|| deadlock.cycle().stream().anyMatch((lock) -> name.equals(lock.name())))
			.toList();
		return found.isEmpty() ? null : found;
	}

	private static @Nullable Integer totalIfMore(List<?> locks) {
		return (locks.size() > MAX_LIMIT) ? locks.size() : null;
	}

	private List<String> instances(List<StoredLock> found) {
		Stream<String> others = found.stream()
			.flatMap((lock) -> Stream.concat(lock.holders().stream().map(LockHolder::instance),
					lock.waiters().stream()));
		return Stream.concat(Stream.ofNullable(this.instance), others).distinct().sorted().toList();
	}

	private static List<StoredLockDescriptor> describe(List<StoredLock> found, @Nullable State state, boolean sorted,
			KnownNames names, LockKeyDisplay display) {
		return (sorted ? inStableOrder(found) : found).stream()
			.filter((lock) -> state != State.HELD || !lock.holders().isEmpty())
			.filter((lock) -> state != State.WAITING || !lock.waiters().isEmpty())
			.map((lock) -> StoredLockDescriptor.of(lock, names.identity(lock.key(), display)))
			.toList();
	}

	/**
	 * Sorts locks by their digests, because sorting by key would leak information about
	 * the keys.
	 */
	private static Collection<StoredLock> inStableOrder(List<StoredLock> locks) {
		Map<String, StoredLock> sorted = new TreeMap<>();
		locks.forEach((lock) -> sorted.put(LockKey.digest(lock.key().value()), lock));
		return sorted.values();
	}

	private Listing stored(@Nullable String name, @Nullable State state, int limit, boolean paged) {
		try {
			if (state == State.HELD && !paged) {
				return this.finder.listAll(name).heldOldestFirst().first(MAX_LIMIT);
			}
			return this.finder.list(name, (state != null || paged) ? MAX_LIMIT : limit);
		}
		catch (UnsupportedOperationException ex) {
			throw invalid(String.valueOf(ex.getMessage()), ex);
		}
		catch (InvalidLockKeyException ex) {
			throw invalid("Not a valid lock name", ex);
		}
	}

	HolderDescriptor holder(String name, @Nullable String key, @Nullable String identity, boolean showKeys) {
		LockAddress address = new LockAddress(name, key, identity);
		HolderDescriptor inStore = this.lookup.holder(address, display(showKeys));
		// A fingerprint that the store has resolved belongs to the store's lock.
		boolean found = inStore.holder() != null && !this.inTransaction.include(name);
		return (!found && this.inTransaction.mayInclude(address)) ? inStore.inconclusive(TransactionScopedLocks.NOTE)
				: inStore;
	}

	private static LockKeyDisplay display(boolean showKeys) {
		return (showKeys) ? LockKeyDisplay.PLAIN : LockKeyDisplay.FINGERPRINT;
	}

	static InvalidEndpointRequestException invalid(String reason, @Nullable Throwable cause) {
		return new InvalidEndpointRequestException(reason, reason, cause);
	}

	/** Filters locks by state. */
	public enum State {

		/** The lock is held. */
		HELD,

		/** The lock has waiters. */
		WAITING

	}

}
