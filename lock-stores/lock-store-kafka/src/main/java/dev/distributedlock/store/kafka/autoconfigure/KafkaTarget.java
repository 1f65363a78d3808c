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
package dev.distributedlock.store.kafka.autoconfigure;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.apache.kafka.clients.CommonClientConfigs;

/**
 * The connection settings for Kafka.
 */
record KafkaTarget(Map<String, Object> clients) {

	/**
	 * The addresses that Spring Boot assigns to factories that the application does not
	 * configure.
	 */
	private static final Set<String> UNCONFIGURED = Set.of("localhost:9092");

	KafkaTarget {
		// Values may be null, which Kafka treats as its defaults.
		clients = Collections.unmodifiableMap(new HashMap<>(clients));
	}

	KafkaTarget with(Map<String, ?> more) {
		Map<String, Object> all = new HashMap<>(this.clients);
		all.putAll(more);
		return new KafkaTarget(all);
	}

	/**
	 * Fails unless one of the application's clients has a broker in common with this
	 * target.
	 */
	void requireSameCluster(KafkaTarget application) {
		Set<String> brokers = application.brokers();
		if (!brokers.isEmpty() && !brokers.equals(UNCONFIGURED) && Collections.disjoint(brokers, brokers())) {
			throw KafkaDiagnosis.otherCluster(description(), application.description());
		}
	}

	private Set<String> brokers() {
		return (this.clients.get(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG) == null) ? Set.of()
				: Stream.of(description().split(","))
					.map((broker) -> broker.strip().replaceFirst(".*://", ""))
					.map((broker) -> broker.contains(":") ? broker : broker + ":9092")
					.collect(Collectors.toSet());
	}

	String description() {
		Object servers = this.clients.get(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG);
		return String.valueOf((servers instanceof Collection<?> several)
				? several.stream().map(String::valueOf).collect(Collectors.joining(",")) : servers);
	}

	/** Must not show passwords. */
	@Override
	public String toString() {
		return description();
	}

}
