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

import java.lang.reflect.Method;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.distributedlock.interceptor.DeclarationSite;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotationPredicates;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.Task;
import org.springframework.util.StringUtils;
import org.springframework.util.StringValueResolver;
import org.springframework.util.function.SingletonSupplier;

/**
 * Lets Spring parse the {@link Scheduled @Scheduled} annotations of jobs. Thread-safe.
 */
public final class ScheduleParser implements JobSchedules {

	/*-
	 * Spring's tasks do not reveal their method, so the annotation is parsed a second time.
	 * A placeholder or an expression may then have another value, so the result is compared
	 * with those tasks. It is kept until another one is confirmed, as after a configuration
	 * refresh, and therefore also during a shutdown, when Spring forgets its tasks.
	 */

	private static final Logger logger = LoggerFactory.getLogger(ScheduleParser.class);

	private final ConfigurableListableBeanFactory beans;

	private final SchedulerZones zones;

	private final List<ConfigurableApplicationContext> children = new CopyOnWriteArrayList<>();

	private final Map<DeclarationSite, Parsed> parsed = new ConcurrentHashMap<>();

	private volatile Listing listing = new Listing(List.of(), Set.of());

	/** Spring does not cache this search, which inspects each bean of the application. */
	private volatile @Nullable List<String> processorNames;

	/**
	 * Creates a parser.
	 * @param beans resolves placeholders and expressions, and provides Spring's tasks
	 * @param zones provides the zones of cron expressions that have none
	 */
	public ScheduleParser(ConfigurableListableBeanFactory beans, SchedulerZones zones) {
		this.beans = beans;
		this.zones = zones;
	}

	@Override
	public Declared of(DeclarationSite job) {
		Set<String> scheduled = scheduledIn(factoryOf(job));
		Parsed last = this.parsed.get(job);
		if (last == null || !last.scheduled().equals(scheduled)) {
			last = new Parsed((last != null) ? update(job, last.result(), scheduled) : first(job, scheduled),
					scheduled);
			this.parsed.put(job, last);
		}
		return last.result();
	}

	/** Describes Spring's tasks. All jobs get the same set until the tasks change. */
	private Set<String> scheduledIn(ConfigurableListableBeanFactory factory) {
		List<Set<ScheduledTask>> tasks = processors(factory)
			.map(ScheduledAnnotationBeanPostProcessor::getScheduledTasks)
			.toList();
		Listing last = this.listing;
		if (!last.tasks().equals(tasks)) {
			last = new Listing(tasks,
					tasks.stream()
						.flatMap(Set::stream)
						.map((task) -> Schedule.describe(task.getTask()))
						.collect(Collectors.toSet()));
			this.listing = last;
		}
		return last.descriptions();
	}

	private Declared first(DeclarationSite job, Set<String> scheduled) {
		// Without scheduling, the placeholders need not have values.
		List<Task> tasks = processors(factoryOf(job)).findAny().flatMap((enabled) -> parse(job)).orElse(List.of());
		return new Declared(tasks, areAmong(scheduled, tasks));
	}

	private Declared update(DeclarationSite job, Declared last, Set<String> scheduled) {
		boolean current = areAmong(scheduled, last.tasks());
		return parse(job).filter((tasks) -> tasks.isEmpty() ? !current : areAmong(scheduled, tasks))
			.map((tasks) -> new Declared(tasks, true))
			.orElse(new Declared(last.tasks(), last.confirmed() || current));
	}

	private static boolean areAmong(Set<String> scheduled, List<Task> tasks) {
		return tasks.stream().map(Schedule::describe).allMatch(scheduled::contains);
	}

	@Override
	public List<Task> expected(DeclarationSite job) {
		Set<String> once = parse(job).orElse(List.of()).stream().map(Schedule::describe).collect(Collectors.toSet());
		return parse(job).filter((again) -> areAmong(once, again)).orElse(List.of());
	}

	@Override
	public void forget(DeclarationSite job) {
		this.parsed.remove(job);
	}

	@Override
	public void include(ConfigurableApplicationContext child) {
		this.children.removeIf((known) -> !known.isActive());
		if (processors(child.getBeanFactory()).findAny().isPresent()) {
			this.children.add(child);
		}
	}

	private ConfigurableListableBeanFactory factoryOf(DeclarationSite job) {
		return this.children.stream()
			.filter(ConfigurableApplicationContext::isActive)
			.map(ConfigurableApplicationContext::getBeanFactory)
			.filter((child) -> child.getBeanNamesForType(job.type(), true, false).length > 0)
			.findFirst()
			.orElse(this.beans);
	}

	@Override
	public boolean isCustomized() {
		return processors(this.beans)
			.anyMatch((processor) -> processor.getClass() != ScheduledAnnotationBeanPostProcessor.class);
	}

	private Stream<ScheduledAnnotationBeanPostProcessor> processors(ConfigurableListableBeanFactory factory) {
		// No bean can be created during a shutdown.
		return processorNames(factory).stream()
			.flatMap((name) -> Stream.ofNullable(factory.getSingleton(name)))
			.filter(ScheduledAnnotationBeanPostProcessor.class::isInstance)
			.map(ScheduledAnnotationBeanPostProcessor.class::cast);
	}

	private List<String> processorNames(ConfigurableListableBeanFactory factory) {
		boolean settled = factory.equals(this.beans) && factory.isConfigurationFrozen();
		List<String> names = settled ? this.processorNames : null;
		if (names == null) {
			names = List.of(factory.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, true, false));
			if (settled) {
				this.processorNames = names;
			}
		}
		return names;
	}

	private Optional<List<Task>> parse(DeclarationSite job) {
		try {
			return Optional.of(annotations(job.method()).flatMap((schedule) -> parse(job, schedule)).toList());
		}
		catch (RuntimeException ex) {
			// Spring reports invalid schedules, and a run without one causes a warning.
			logger.debug("The schedule of job {} could not be parsed", job.label(), ex);
			return Optional.empty();
		}
	}

	/** The schedules of a method replace those of the method that it overrides. */
	private static Stream<Scheduled> annotations(Method job) {
		return MergedAnnotations.from(job, SearchStrategy.TYPE_HIERARCHY)
			.stream(Scheduled.class)
			.filter(MergedAnnotationPredicates.firstRunOf(MergedAnnotation::getAggregateIndex))
			.map(MergedAnnotation::synthesize)
			.distinct();
	}

	private Stream<Task> parse(DeclarationSite job, Scheduled schedule) {
		StringValueResolver values = new EmbeddedValueResolver(factoryOf(job));
		return new Processor().parse(schedule, job.method(), values)
			.map((task) -> (task instanceof CronTask cron
					&& !StringUtils.hasText(values.resolveStringValue(schedule.zone())))
							? inZoneOfScheduler(cron, job, schedule.scheduler()) : task);
	}

	private Task inZoneOfScheduler(CronTask task, DeclarationSite job, String qualifier) {
		Supplier<ZoneId> ofChild = SingletonSupplier.of(() -> SchedulerZones.ofChild(factoryOf(job), qualifier));
		return new CronTask(task.getRunnable(), new ZonedTrigger(task.getExpression(),
				() -> this.beans.equals(factoryOf(job)) ? this.zones.of(qualifier) : ofChild.get()));
	}

	private record Listing(List<Set<ScheduledTask>> tasks, Set<String> descriptions) {
	}

	private record Parsed(Declared result, Set<String> scheduled) {
	}

	/** Has no scheduler, so its tasks never run. */
	private static final class Processor extends ScheduledAnnotationBeanPostProcessor {

		Stream<Task> parse(Scheduled schedule, Method job, StringValueResolver values) {
			setEmbeddedValueResolver(values);
			processScheduled(schedule, job, this);
			return getScheduledTasks().stream().map(ScheduledTask::getTask);
		}

		@Override
		protected Runnable createRunnable(Object target, Method method, @Nullable String qualifier) {
			return () -> {
			};
		}

	}

}
