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

import dev.distributedlock.Ticker;
import dev.distributedlock.store.log.LogLockStore;

/**
 * A lock store backed by Kafka.
 */
public final class KafkaLockStore extends LogLockStore {

	/** The name of this store in {@code distributed-lock.store}. */
	public static final String NAME = "kafka";

	/**
	 * Creates a store with its own Kafka clients. Returns immediately; the brokers need
	 * not be available yet.
	 * @param clients the common settings of all clients, such as
	 * {@code bootstrap.servers} and security; settings that locks depend on are
	 * overridden
	 * @param options the options
	 */
	public KafkaLockStore(Map<String, Object> clients, KafkaLockStoreOptions options) {
		super(NAME, new KafkaLog(clients, options, Ticker.system()), options.responseTimeout());
	}

}
