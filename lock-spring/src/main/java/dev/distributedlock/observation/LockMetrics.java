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
package dev.distributedlock.observation;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;

import dev.distributedlock.Deadlock;
import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockLostEvent;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockRequest;
import dev.distributedlock.interceptor.call.TransactionLockMeters;
import dev.distributedlock.job.Job;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Meters for the locks of this instance, tagged with the names of the lock and the store,
 * but never with a key.
 * <table>
 * <caption>Meters</caption>
 * <tr>
 * <th>name</th>
 * <th>type</th>
 * <th>tag in addition to {@code lock.name} and {@code lock.store}</th>
 * </tr>
 * <tr>
 * <td>{@code distributed.lock.attempts}</td>
 * <td>counter</td>
 * <td>{@code outcome} = acquired, timeout, skipped, rejected, interrupted, error,
 * shutdown</td>
 * </tr>
 * <tr>
 * <td>{@code distributed.lock.acquire}</td>
 * <td>timer: from the call to the grant</td>
 * <td></td>
 * </tr>
 * <tr>
 * <td>{@code distributed.lock.hold}</td>
 * <td>timer: from the grant to its end</td>
 * <td></td>
 * </tr>
 * <tr>
 * <td>{@code distributed.lock.releases.unconfirmed}</td>
 * <td>counter</td>
 * <td></td>
 * </tr>
 * <tr>
 * <td>{@code distributed.lock.active}</td>
 * <td>gauge: grants currently held</td>
 * <td></td>
 * </tr>
 * <tr>
 * <td>{@code distributed.lock.overdue}</td>
 * <td>gauge: grants held for longer than their {@code warnAfter}</td>
 * <td></td>
 * </tr>
 * <tr>
 * <td>{@code distributed.lock.waiting}</td>
 * <td>gauge: pending acquisitions</td>
 * <td></td>
 * </tr>
 * <tr>
 * <td>{@code distributed.lock.lost}</td>
 * <td>counter</td>
 * <td>{@code reason} = expired, not_held, revoked, shutdown</td>
 * </tr>
 * <tr>
 * <td>{@code distributed.lock.renewals}</td>
 * <td>counter</td>
 * <td>{@code outcome} = success, failure</td>
 * </tr>
 * <tr>
 * <td>{@code distributed.lock.deadlocks}</td>
 * <td>counter: each deadlock once, for one of its locks</td>
 * <td></td>
 * </tr>
 * <tr>
 * <td>{@code distributed.lock.deadlock.members}</td>
 * <td>counter: each lock of each deadlock; registered at its first deadlock</td>
 * <td>{@code holder} = the name of the instance that holds the lock</td>
 * </tr>
 * </table>
 * <p>
 * All series of a name are registered together, starting at zero: for declared names at
 * startup, for other names on their first event. At most {@value #MAX_NAMES} names have
 * their own series; further names share the series of {@value #OVERFLOW_NAME}.
 * <p>
 * The claims of a job have no series. Their unsuccessful attempts, renewals and
 * unconfirmed releases are counted for the job, so that the alerts detect a failing
 * store. A claim protects no work, so it does not count as waiting, acquired, held or
 * lost.
 * <p>
 * Transaction-scoped locks have only the first two meters, with the store
 * {@code transaction}.
 */
public final class LockMetrics
		implements LockListener, TransactionLockMeters, MeterBinder, ApplicationListener<ContextRefreshedEvent> {

	/** The maximum number of names that have their own series. */
	public static final int MAX_NAMES = 1000;

	/** The name used for all names beyond {@value #MAX_NAMES}. */
	public static final String OVERFLOW_NAME = "other";

	/** The store tag of transaction-scoped locks. */
	static final String IN_TRANSACTION = "transaction";

	private static final Logger logger = LoggerFactory.getLogger(LockMetrics.class);

	private final Supplier<String> store;

	private final Supplier<? extends Collection<String>> declaredNames;

	private final Supplier<? extends Collection<String>> namesInTransaction;

	private final ConcurrentMap<String, MeterSeries> series = new ConcurrentHashMap<>();

	/** Needs no limit, because only annotations declare these names. */
	private final ConcurrentMap<String, MeterSeries.Attempts> seriesInTransaction = new ConcurrentHashMap<>();

	/** The locks and holders of deadlocks that have their own series. */
	private final Set<Tags> members = ConcurrentHashMap.newKeySet();

	/** Forwards the meters to each registry that Boot binds. */
	private final CompositeMeterRegistry registries = new CompositeMeterRegistry();

	private volatile Supplier<Map<String, Long>> overdue = Map::of;

	/**
	 * Creates meters that are not bound yet.
	 * @param store provides the store name
	 * @param declaredNames provides the names to register at startup
	 */
	public LockMetrics(Supplier<String> store, Supplier<? extends Collection<String>> declaredNames) {
		this(store, declaredNames, Set::of);
	}

	/**
	 * Creates meters that are not bound yet.
	 * @param store provides the store name
	 * @param declaredNames provides the names of the store's locks to register at startup
	 * @param namesInTransaction provides those of transaction-scoped locks
	 */
	public LockMetrics(Supplier<String> store, Supplier<? extends Collection<String>> declaredNames,
			Supplier<? extends Collection<String>> namesInTransaction) {
		this.store = Objects.requireNonNull(store, "'store' must not be null");
		this.declaredNames = Objects.requireNonNull(declaredNames, "'declaredNames' must not be null");
		this.namesInTransaction = Objects.requireNonNull(namesInTransaction, "'namesInTransaction' must not be null");
	}

	/**
	 * Sets the source of the overdue holds, which is created after its listeners.
	 * @param monitor the registry
	 */
	public void setMonitor(LockMonitor monitor) {
		this.overdue = monitor::overdue;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		this.registries.add(registry);
		registerDeclared();
	}

	/** Some declarations are not known yet when the meters are bound. */
	@Override
	public void onApplicationEvent(ContextRefreshedEvent event) {
		registerDeclared();
	}

	private void registerDeclared() {
		this.declaredNames.get().forEach(this::of);
		this.namesInTransaction.get().forEach(this::inTransaction);
	}

	@Override
	public void attemptedInTransaction(String name, Duration waited, @Nullable Throwable failure) {
		inTransaction(name).record(AcquireOutcome.ofCall(failure), waited);
	}

	@Override
	public void waitStarted(LockRequest request) {
		if (!isClaim(request.name(), request.key())) {
			of(request.name()).waiting().increment();
		}
	}

	@Override
	public void waitEnded(LockRequest request) {
		if (!isClaim(request.name(), request.key())) {
			of(request.name()).waiting().decrement();
		}
	}

	@Override
	public void acquired(LockLease lease, Duration waited) {
		if (!isClaim(lease.name(), lease.key())) {
			MeterSeries series = of(lease.name());
			series.active().increment();
			series.attempts().record(AcquireOutcome.ACQUIRED, waited);
		}
	}

	@Override
	public void notAcquired(LockRequest request, DistributedLockException failure, Duration waited) {
		// Busy claims count too. The alerts divide errors by attempts, and would
		// otherwise
		// overlook the healthy instances that did not get the run.
		ofLockOrJob(request.name(), request.key()).attempts().record(AcquireOutcome.of(request, failure), waited);
	}

	@Override
	public void renewed(LockLease lease) {
		ofLockOrJob(lease.name(), lease.key()).renewal(true);
	}

	@Override
	public void renewalFailed(LockLease lease, Throwable failure) {
		ofLockOrJob(lease.name(), lease.key()).renewal(false);
	}

	@Override
	public void lost(LockLostEvent event) {
		if (!isClaim(event.name(), event.key())) {
			of(event.name()).lost(event.reason());
		}
	}

	@Override
	public void deadlocked(LockRequest request) {
		ofLockOrJob(request.name(), request.key()).deadlocked();
	}

	@Override
	public void deadlocked(LockRequest request, Deadlock deadlock) {
		deadlocked(request);
		for (Deadlock.Member member : deadlock.cycle()) {
			Tags tags = Tags.of("lock.name", member.name(), "holder", member.instance());
			// Instances get new names with each deployment, so these series are limited.
			if (this.members.size() < MAX_NAMES) {
				this.members.add(tags);
			}
			Counter.builder("distributed.lock.deadlock.members")
				.description("Locks and holders that were part of a deadlock")
				.tags(this.members.contains(tags) ? tags : Tags.of("lock.name", OVERFLOW_NAME, "holder", OVERFLOW_NAME))
				.tag("lock.store", this.store.get())
				.register(this.registries)
				.increment();
		}
	}

	@Override
	public void ended(LockLease lease, Duration held, Outcome outcome) {
		MeterSeries series = ofLockOrJob(lease.name(), lease.key());
		if (!isClaim(lease.name(), lease.key())) {
			series.active().decrement();
			series.hold(held);
		}
		if (outcome == Outcome.UNCONFIRMED) {
			series.releaseUnconfirmed();
		}
	}

	/** An application's own lock may have either such a name or such a key. */
	private static boolean isClaim(String name, LockKey key) {
		return name.endsWith(Job.CLAIM_SUFFIX) && Job.isClaim(key);
	}

	private MeterSeries ofLockOrJob(String name, LockKey key) {
		return of(isClaim(name, key) ? name.substring(0, name.length() - Job.CLAIM_SUFFIX.length()) : name);
	}

	private MeterSeries of(String name) {
		MeterSeries known = this.series.get(name);
		if (known != null) {
			return known;
		}
		return this.series.computeIfAbsent((this.series.size() < MAX_NAMES) ? name : OVERFLOW_NAME, this::create);
	}

	private MeterSeries.Attempts inTransaction(String name) {
		return this.seriesInTransaction.computeIfAbsent(name,
				(missing) -> new MeterSeries.Attempts(this.registries, name, IN_TRANSACTION));
	}

	private MeterSeries create(String name) {
		if (name.equals(OVERFLOW_NAME)) {
			logger.warn(
					"Code has used {} distinct lock names. A name should be a constant, because it appears in "
							+ "logs and meters. Put the variable part in the key: LockRequest.of(\"orders\", id)",
					MAX_NAMES);
		}
		return new MeterSeries(this.registries, name, this.store.get(), () -> countOverdue(name));
	}

	private long countOverdue(String name) {
		Map<String, Long> counts = this.overdue.get();
		if (!name.equals(OVERFLOW_NAME)) {
			return counts.getOrDefault(name, 0L);
		}
		return counts.entrySet()
			.stream()
			.filter((count) -> count.getKey().equals(name) || !this.series.containsKey(count.getKey()))
			.mapToLong(Map.Entry::getValue)
			.sum();
	}

}
