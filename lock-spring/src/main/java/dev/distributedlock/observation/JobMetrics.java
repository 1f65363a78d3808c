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
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.distributedlock.job.Job;
import dev.distributedlock.job.JobActivity;
import dev.distributedlock.job.JobLocks;
import dev.distributedlock.job.JobOutcome;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.jspecify.annotations.Nullable;

/**
 * Meters for the jobs of this instance, below {@code distributed.lock.job}. They never
 * query the store. Points in time are seconds since the epoch, or zero if there is none.
 */
public final class JobMetrics implements MeterBinder {

	private static final String PREFIX = "distributed.lock.job.";

	private final JobLocks jobs;

	/**
	 * Creates meters that are not bound yet.
	 * @param jobs the jobs, including those that are added later
	 */
	public JobMetrics(JobLocks jobs) {
		this.jobs = jobs;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		this.jobs.observe((job) -> register(job, registry));
	}

	private static void register(Job job, MeterRegistry registry) {
		Tags tags = Tags.of("lock.name", job.name(), "job.name", job.uniqueName());
		JobActivity activity = job.activity();
		for (JobOutcome outcome : JobOutcome.values()) {
			FunctionCounter.builder(PREFIX + "runs", activity, (it) -> (double) it.count(outcome))
				.description("Scheduled and manual calls of a job")
				.tags(tags.and("outcome", outcome.name().toLowerCase(Locale.ROOT)))
				.register(registry);
		}
		Stream
			.of(time("last.success", "When the last successful run ended",
					() -> activity.lastEnd(JobOutcome.SUCCEEDED)),
					time("last.failure", "When the last failed run ended", () -> activity.lastEnd(JobOutcome.FAILED)),
					time("next", "When the job is next due", job::nextTime),
					duration("spacing", "How long a run makes further runs unnecessary", job::spacing),
					duration("running", "How long the current run has taken", job::runningFor))
			.forEach((gauge) -> gauge.tags(tags).register(registry));
	}

	private static Gauge.Builder<?> time(String name, String description, Supplier<@Nullable Instant> time) {
		return duration(name, description,
				() -> Duration.between(Instant.EPOCH, Objects.requireNonNullElse(time.get(), Instant.EPOCH)));
	}

	private static Gauge.Builder<?> duration(String name, String description, Supplier<Duration> duration) {
		return Gauge.builder(PREFIX + name, () -> duration.get().toMillis() / 1000.0)
			.description(description)
			.baseUnit("seconds");
	}

}
