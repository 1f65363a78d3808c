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
