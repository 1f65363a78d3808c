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

import dev.distributedlock.testsupport.ChaosWorker;

/**
 * A process that uses every kind of lock in Kafka.
 */
final class KafkaChaosProcess {

	static final KafkaLockStoreOptions OPTIONS = KafkaLockStoreOptions.defaults()
		.withTopic("chaos", 1)
		.creatingTopics(3);

	private KafkaChaosProcess() {
	}

	/** Arguments: those of the worker, and the addresses of the cluster. */
	public static void main(String[] arguments) throws Exception {
		ChaosWorker.run(new KafkaLockStore(Map.of("bootstrap.servers", arguments[2]), OPTIONS), arguments);
	}

}
