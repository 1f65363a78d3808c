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
package dev.distributedlock.store.etcd.autoconfigure;

import java.time.Duration;

import io.etcd.jetcd.ClientBuilder;
import org.junit.jupiter.api.Test;

import org.springframework.boot.context.properties.bind.Binder;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link EtcdClients}.
 */
class EtcdClientsTests {

	/** etcd closes the connection after the third ping without a call. */
	@Test
	void clientPingsOnlyDuringCalls() {
		ClientBuilder client = EtcdClients
			.builder(new Binder().bindOrCreate("distributed-lock.etcd", EtcdLockStoreProperties.class), null);
		assertThat(client.keepaliveTime()).isEqualTo(Duration.ofSeconds(10));
		assertThat(client.keepaliveWithoutCalls()).isFalse();
	}

}
