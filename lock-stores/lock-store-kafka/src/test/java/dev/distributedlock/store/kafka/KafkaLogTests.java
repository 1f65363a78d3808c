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
package dev.distributedlock.store.kafka;

import java.util.Map;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link KafkaLog}, without a broker.
 */
class KafkaLogTests {

	@Test
	void snapshotIsRetriedAfterAnError() {
		KafkaLockStoreOptions options = KafkaLockStoreOptions.defaults();
		KafkaLog log = new KafkaLog(Map.of(), options, () -> {
			throw new OutOfMemoryError("planned by test");
		});
		log.opened(Uuid.randomUuid(), new KafkaTopics(mock(Admin.class), options));
		for (int i = 0; i < 2; i++) {
			assertThatThrownBy(() -> log.keep(0, 1, new byte[1])).isInstanceOf(OutOfMemoryError.class);
		}
		log.close();
	}

}
