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
package dev.distributedlock.faults;

import java.time.Duration;

import dev.distributedlock.testsupport.ChaosWorker;

/**
 * A process that uses every kind of lock in Redis.
 */
final class RedisChaosProcess {

	private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(1);

	private RedisChaosProcess() {
	}

	/**
	 * Arguments: address, prefix, name, and whether to break the rules.
	 */
	public static void main(String[] arguments) throws Exception {
		Node node = new Node(arguments[0], arguments[1], arguments[2], COMMAND_TIMEOUT);
		ChaosWorker worker = new ChaosWorker(node.locks(), COMMAND_TIMEOUT, arguments[2],
				Boolean.parseBoolean(arguments[3]));
		worker.run(node);
	}

}
