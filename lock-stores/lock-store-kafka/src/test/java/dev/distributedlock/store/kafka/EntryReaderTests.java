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
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.Ticker;
import dev.distributedlock.store.log.EntrySender;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link EntryReader}, without a broker.
 */
class EntryReaderTests {

	private final CountDownLatch closed = new CountDownLatch(2);

	/** An Error terminates the thread of an admin client. */
	@Test
	void adminClientIsReplacedWhenReadingStartsOver() throws InterruptedException {
		ClientSettings clients = mock(ClientSettings.class);
		given(clients.consumer()).willAnswer((call) -> new MockConsumer<byte[], byte[]>("none"));
		given(clients.admin()).willAnswer((call) -> uselessAdmin());
		EntryReader reader = new EntryReader(mock(KafkaLog.class), clients, KafkaLockStoreOptions.defaults(),
				mock(EntrySender.class), mock(KafkaSnapshots.class), Map.of(), Ticker.system());
		reader.start();
		assertThat(this.closed.await(60, TimeUnit.SECONDS)).isTrue();
		reader.close();
	}

	private Admin uselessAdmin() {
		return mock(Admin.class, (call) -> {
			if (call.getMethod().getName().equals("close")) {
				this.closed.countDown();
				return null;
			}
			throw new KafkaException("planned by test");
		});
	}

}
