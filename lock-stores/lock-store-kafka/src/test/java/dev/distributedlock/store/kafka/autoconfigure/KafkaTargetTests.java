package dev.distributedlock.store.kafka.autoconfigure;

import java.util.HashMap;
import java.util.Map;

import org.apache.kafka.clients.CommonClientConfigs;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link KafkaTarget}.
 */
class KafkaTargetTests {

	@Test
	void settingsOfTheApplicationMayBeNull() {
		Map<String, Object> settings = new HashMap<>();
		settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, "a:9092");
		settings.put(CommonClientConfigs.CLIENT_RACK_CONFIG, null);
		KafkaTarget target = new KafkaTarget(settings).with(Map.of(CommonClientConfigs.CLIENT_ID_CONFIG, "locks"));
		assertThat(target.description()).isEqualTo("a:9092");
		assertThat(target.clients()).hasSize(3);
	}

}
