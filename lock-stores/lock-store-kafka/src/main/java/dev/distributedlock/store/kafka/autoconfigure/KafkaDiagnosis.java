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

import java.util.concurrent.TimeoutException;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.autoconfigure.store.StoreProbe;
import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.internal.Causes;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;

/**
 * Describes why Kafka cannot be used.
 */
final class KafkaDiagnosis {

	private static final String WAY_OUT = StoreStartupException.wayOut("Kafka", "kafka");

	private KafkaDiagnosis() {
	}

	static StoreStartupException unavailable(String target, Throwable failure) {
		if (Causes.find(failure, AuthenticationException.class) != null
				|| Causes.find(failure, AuthorizationException.class) != null) {
			return unavailable(target, failure, "the brokers rejected the credentials or access to the topics.",
					"Check 'spring.kafka.security' and 'spring.kafka.properties', and that the user can READ, WRITE, "
							+ "DESCRIBE and DESCRIBE_CONFIGS the two lock topics, and DELETE records of the first.");
		}
		if (StoreProbe.isPermanent(failure)) {
			return unavailable(target, failure, String.valueOf(failure.getMessage()),
					"Fix the problem described above.");
		}
		if (failure instanceof TimeoutException || failure instanceof LockStoreException) {
			return unavailable(target, failure, "there was no response in time (" + failure.getMessage() + ").",
					"Check that the brokers are running, that a majority of replicas is in sync, that "
							+ "'spring.kafka.bootstrap-servers' is correct, and that the brokers can be reached at "
							+ "the addresses that they advertise.");
		}
		return unavailable(target, failure, failure.getMessage() + ".",
				"Check 'spring.kafka.*' and 'distributed-lock.kafka.*'.");
	}

	private static StoreStartupException unavailable(String target, Throwable failure, String reason, String check) {
		return new StoreStartupException("Cannot use Kafka at " + target + " as the store for distributed locks."
				+ System.lineSeparator() + "Tried to read the topics and write a record: " + reason, check + WAY_OUT,
				failure);
	}

	static StoreStartupException otherCluster(String locks, String application) {
		return new StoreStartupException(
				"Distributed locks would be stored in Kafka at " + locks
						+ ", the address of the KafkaAdmin bean, but the application produces or consumes at "
						+ application + ".",
				"Set 'spring.kafka.bootstrap-servers' to the application's brokers. Or name the brokers for locks, with "
						+ "'distributed-lock.kafka.properties.bootstrap.servers' to keep the other settings of the "
						+ "KafkaAdmin, or with 'distributed-lock.kafka.bootstrap-servers' to use none of them.",
				null);
	}

	static StoreStartupException unconfigured() {
		return new StoreStartupException("The store for distributed locks is Kafka, but its address is not configured.",
				"Set 'distributed-lock.kafka.bootstrap-servers', or add spring-boot-starter-kafka and set "
						+ "'spring.kafka.bootstrap-servers'.",
				null);
	}

}
