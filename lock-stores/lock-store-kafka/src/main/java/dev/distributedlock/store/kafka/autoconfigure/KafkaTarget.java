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
