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
package dev.distributedlock.autoconfigure.observation;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockSettings;
import dev.distributedlock.autoconfigure.store.KnownStores;
import dev.distributedlock.definition.LockDefinition;
import dev.distributedlock.definition.LockDefinitions;
import dev.distributedlock.job.JobLocks;
import dev.distributedlock.leader.LeaderElection;
import dev.distributedlock.observation.JobMetrics;
import dev.distributedlock.observation.LockMetrics;
import dev.distributedlock.store.LockStore;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

/**
 * {@link AutoConfiguration Auto-configuration} for lock metrics. It requires no store,
 * because transaction-scoped locks need none.
 */
@AutoConfiguration(afterName = { "dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration",
		"org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration",
		"org.springframework.boot.actuate.autoconfigure.metrics.MetricsAutoConfiguration",
		"org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration",
		"org.springframework.boot.actuate.autoconfigure.metrics.CompositeMeterRegistryAutoConfiguration" })
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnBean(MeterRegistry.class)
public final class LockMetricsAutoConfiguration {

	@Bean("dev.distributedlock.metrics")
	@ConditionalOnMissingBean
	LockMetrics distributedLockMetrics(ObjectProvider<LockStore> store, ObjectProvider<LockDefinitions> definitions,
			ObjectProvider<LockSettings> settings) {
		return new LockMetrics(
				() -> Optional.ofNullable(store.getIfAvailable()).map(LockStore::name).orElse(KnownStores.NONE), () -> {
					Set<String> names = namesInStore(definitions, settings);
					return (names.isEmpty() || store.getIfAvailable() == null) ? Set.of() : names;
				}, () -> declaredNames(definitions, LockDefinition::inTransaction));
	}

	/**
	 * Returns the names of the locks that are declared with a lease or only configured by
	 * name. Looks up the beans on each call, since meters are created before the beans
	 * that declare locks.
	 */
	private static Set<String> namesInStore(ObjectProvider<LockDefinitions> definitions,
			ObjectProvider<LockSettings> settings) {
		Set<String> names = new TreeSet<>();
		settings.ifAvailable((configured) -> names.addAll(configured.overrides().keySet()));
		for (String other : declaredNames(definitions, LockDefinition::inTransaction)) {
			names.removeIf((name) -> LockSettings.canonicalName(name).equals(LockSettings.canonicalName(other)));
		}
		names.addAll(declaredNames(definitions, (lock) -> !lock.inTransaction()));
		return names;
	}

	private static List<String> declaredNames(ObjectProvider<LockDefinitions> definitions,
			Predicate<LockDefinition> kind) {
		return definitions.stream()
			.flatMap((declared) -> declared.all().stream())
			.filter(kind)
			.map(LockDefinition::name)
			.toList();
	}

	@Bean("dev.distributedlock.overdueMeters")
	@ConditionalOnBean({ LockRegistry.class, LockStore.class })
	SmartInitializingSingleton distributedLockOverdueMeters(LockMetrics metrics, ObjectProvider<LockMonitor> monitor) {
		return () -> monitor.ifUnique(metrics::setMonitor);
	}

	@Bean("dev.distributedlock.jobMeters")
	@ConditionalOnBean({ LockRegistry.class, LockStore.class })
	MeterBinder distributedLockJobMeters(ObjectProvider<JobLocks> jobs) {
		return (registry) -> jobs.ifAvailable((all) -> new JobMetrics(all).bindTo(registry));
	}

	@Bean("dev.distributedlock.leaderMeters")
	@ConditionalOnBean({ LockRegistry.class, LockStore.class })
	MeterBinder distributedLockLeaderMeters(ObjectProvider<LeaderElection> elections) {
		return (registry) -> elections
			.forEach((election) -> Gauge.builder("distributed.lock.leader", election, (it) -> it.isLeader() ? 1 : 0)
				.description("Whether this instance is the leader")
				.tag("lock.name", election.name())
				.register(registry));
	}

}
