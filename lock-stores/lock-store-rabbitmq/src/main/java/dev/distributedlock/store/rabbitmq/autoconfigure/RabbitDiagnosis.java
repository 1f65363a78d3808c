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
package dev.distributedlock.store.rabbitmq.autoconfigure;

import java.security.cert.CertificateException;

import com.rabbitmq.stream.AuthenticationFailureException;
import dev.distributedlock.autoconfigure.store.StoreProbe;
import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.internal.Causes;

/**
 * Describes why RabbitMQ cannot be used.
 */
final class RabbitDiagnosis {

	private static final String WAY_OUT = StoreStartupException.wayOut("RabbitMQ", "rabbitmq");

	private static final String SET_URIS = "'distributed-lock.rabbitmq.uris' to the nodes and the virtual host for locks, such as "
			+ "'rabbitmq-stream://host:5552/virtual-host' ('%2f' for the default virtual host).";

	private RabbitDiagnosis() {
	}

	static StoreStartupException oldClient() {
		return new StoreStartupException(
				"Distributed locks on RabbitMQ need com.rabbitmq:stream-client 1.3.0 or later. Older versions, such as "
						+ "the one that Spring Boot 4.0 manages, do not report a lost connection, so the store could not "
						+ "detect that it has stopped receiving the stream.",
				"Set the version property 'rabbit-stream-client.version' of Spring Boot 4.0 to 1.3.0, which is the "
						+ "version that Spring AMQP 4.0 is built with, or upgrade to Spring Boot 4.1.",
				null);
	}

	static StoreStartupException unavailable(String target, Throwable failure) {
		return new StoreStartupException(
				"Cannot use RabbitMQ at " + target + " as the store for distributed locks." + System.lineSeparator()
						+ "Tried to read the streams and write an entry: " + failure.getMessage() + ".",
				check(failure) + WAY_OUT, failure);
	}

	private static String check(Throwable failure) {
		if (failure.getCause() instanceof AuthenticationFailureException) {
			return "Check 'spring.rabbitmq.stream.username' and '.password', or without them "
					+ "'spring.rabbitmq.username' and '.password'. The user 'guest' can log in only from the "
					+ "server's own machine.";
		}
		if (Causes.find(failure, CertificateException.class) != null) {
			return "Set 'spring.rabbitmq.stream.ssl.bundle' to a bundle that trusts the server's certificate, and "
					+ "use a host name that is in that certificate.";
		}
		if (StoreProbe.isPermanent(failure)) {
			return "Fix the problem described above.";
		}
		return "Check that RabbitMQ is running with the stream plugin: 'rabbitmq-plugins enable rabbitmq_stream'. Streams "
				+ "have their own port, 5552 and not 5672: check 'spring.rabbitmq.stream.host' and '.port' or "
				+ "'distributed-lock.rabbitmq.uris', and that all nodes can be reached at the addresses that they "
				+ "advertise. If the port requires TLS, 'spring.rabbitmq.stream.ssl.bundle' must trust its "
				+ "certificate.";
	}

	static StoreStartupException unknownLocation(String setting) {
		return new StoreStartupException("Cannot determine the RabbitMQ " + setting.replace('-', ' ')
				+ " for distributed locks: the application has "
				+ "several ConnectionFactory beans and none is primary, or its factory routes between several connections.",
				"Set 'spring.rabbitmq.stream." + setting + "', or " + SET_URIS, null);
	}

	static StoreStartupException elsewhere(String target, String stream) {
		return new StoreStartupException("Distributed locks would be stored in RabbitMQ at " + target
				+ ", but the application's stream "
				+ "Environment bean is connected to another broker or virtual host: it does not find the stream '"
				+ stream + "'.", "Set " + SET_URIS, null);
	}

	static StoreStartupException noAddress() {
		return new StoreStartupException(
				"An address in 'distributed-lock.rabbitmq.uris' is invalid. It is not shown, as it may contain a "
						+ "password.",
				"Write 'rabbitmq-stream://host:5552', or "
						+ "'rabbitmq-stream+tls://user:password@host:5551/virtual-host' with special characters in "
						+ "the password encoded as in %40. A host name has no underscore.",
				null);
	}

}
