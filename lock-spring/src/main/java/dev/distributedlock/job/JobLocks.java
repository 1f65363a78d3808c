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
package dev.distributedlock.job;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.store.StoreTraits;

import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.Ordered;
import org.springframework.util.function.SingletonSupplier;

/**
 * The jobs of an application. Thread-safe.
 */
public final class JobLocks implements ApplicationListener<ContextRefreshedEvent>, Ordered {

	private final JobSchedules schedules;

	private final JobClock clock;

	private final Supplier<LockSettings> settings;

	private final Supplier<StoreTraits> store;

	private final Map<DeclarationSite, Job> jobs = new ConcurrentHashMap<>();

	private final List<Consumer<Job>> observers = new CopyOnWriteArrayList<>();

	/**
	 * Creates an instance without jobs.
	 * @param schedules provides the schedules
	 * @param clock the clock that they follow
	 * @param settings provides the options that are configured for each name
	 * @param store provides the lease times of the store
	 */
	public JobLocks(JobSchedules schedules, JobClock clock, Supplier<LockSettings> settings,
			Supplier<StoreTraits> store) {
		this.schedules = schedules;
		this.clock = clock;
		this.settings = SingletonSupplier.of(settings);
		this.store = SingletonSupplier.of(store);
	}

	/**
	 * Adds a job, unless it is known.
	 * @param site its method
	 * @param declared the lock that its annotation declares
	 * @param sharesName whether another job of the application has the same name
	 * @return the job
	 */
	public Job register(DeclarationSite site, LockRequest declared, BooleanSupplier sharesName) {
		Job known = this.jobs.get(site);
		if (known != null) {
			return known;
		}
		Job job = this.jobs.computeIfAbsent(site, (missing) -> new Job(site,
				new JobOptions(declared, this.settings, this.store), sharesName, this.schedules, this.clock));
		this.observers.forEach((observer) -> observer.accept(job));
		return job;
	}

	/**
	 * Just before the listener that starts Spring's scheduler, because others may be
	 * slow.
	 */
	@Override
	public int getOrder() {
		return LOWEST_PRECEDENCE - 1;
	}

	/** Spring starts its scheduler now, which is when initial delays begin. */
	@Override
	public void onApplicationEvent(ContextRefreshedEvent event) {
		// Child contexts also publish their events here.
		Map<String, JobLocks> own = event.getApplicationContext().getBeansOfType(JobLocks.class, false, false);
		if (own.containsValue(this)) {
			this.jobs.values().forEach(Job::applicationStarts);
		}
		else if (own.isEmpty() && event.getApplicationContext() instanceof ConfigurableApplicationContext child) {
			this.schedules.include(child);
		}
	}

	/**
	 * Begins a call of a job whose proxy the current thread has just entered.
	 * @param job the job
	 * @return the call, which this thread must close when it leaves the proxy
	 */
	public JobRun begin(Job job) {
		Caller caller = Caller.of(job.site().method());
		job.warnIfUnclaimed(caller);
		return new JobRun(job, caller == Caller.SCHEDULER, this.clock,
				() -> this.jobs.values().stream().anyMatch(Job::needsSchedulerThread));
	}

	/**
	 * Returns the jobs whose beans have been created.
	 * @return the jobs, sorted by name
	 */
	public List<Job> all() {
		return this.jobs.values().stream().sorted(Comparator.comparing(Job::uniqueName)).toList();
	}

	/**
	 * Passes each present and future job to an observer, at least once.
	 * @param observer the observer
	 */
	public void observe(Consumer<Job> observer) {
		this.observers.add(observer);
		this.jobs.values().forEach(observer);
	}

}
