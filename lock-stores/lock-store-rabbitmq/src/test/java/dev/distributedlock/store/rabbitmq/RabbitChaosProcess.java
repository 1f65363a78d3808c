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
package dev.distributedlock.store.rabbitmq;

import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

import com.rabbitmq.stream.Address;
import com.rabbitmq.stream.Environment;
import dev.distributedlock.testsupport.ChaosWorker;

/**
 * A process that uses every kind of lock in RabbitMQ, through a proxy for each node.
 */
final class RabbitChaosProcess {

	private RabbitChaosProcess() {
	}

	/**
	 * Arguments: those of the worker, the stream, and {@code port=proxy} for each node.
	 */
	public static void main(String[] arguments) throws Exception {
		Map<Integer, Integer> proxies = Arrays.stream(arguments)
			.skip(3)
			.map((node) -> node.split("="))
			.collect(Collectors.toMap((ports) -> Integer.valueOf(ports[0]), (ports) -> Integer.valueOf(ports[1])));
		ChaosWorker.run(new RabbitLockStore(
				Environment.builder()
					.uris(proxies.values().stream().map((port) -> "rabbitmq-stream://127.0.0.1:" + port).toList())
					.addressResolver((address) -> new Address("127.0.0.1",
							proxies.getOrDefault(address.port(), address.port()))),
				RabbitLockStoreOptions.defaults().withStream(arguments[2])), arguments);
	}

}
