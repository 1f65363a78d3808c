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

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

import javax.net.ssl.SSLException;

import dev.distributedlock.autoconfigure.store.StoreStartupException;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.util.StringUtils;

/**
 * Creates clients from configuration properties. A client connects on its first call.
 */
final class EtcdClients {

	/** The shortest interval that gRPC allows. */
	private static final Duration KEEP_ALIVE = Duration.ofSeconds(10);

	private static final Duration MAX_CALL = Duration.ofSeconds(30);

	private EtcdClients() {
	}

	static Client make(EtcdLockStoreProperties properties, @Nullable SslBundle bundle) {
		return builder(properties, bundle).build();
	}

	static ClientBuilder builder(EtcdLockStoreProperties properties, @Nullable SslBundle bundle) {
		List<String> endpoints = properties.endpoints();
		if (endpoints.isEmpty()) {
			throw new InvalidConfigurationPropertyValueException("distributed-lock.etcd.endpoints", endpoints,
					"At least one address is required");
		}
		if (endpoints.stream().anyMatch((endpoint) -> endpoint.contains("@"))) {
			throw StoreStartupException.credentials("distributed-lock.etcd.endpoints", "distributed-lock.etcd.username",
					"distributed-lock.etcd.password");
		}
		ClientBuilder builder;
		try {
			builder = Client.builder()
				.endpoints(endpoints.toArray(String[]::new))
				.connectTimeout(properties.connectTimeout())
				// A dead connection causes locks to be lost. Without these settings, it
				// is detected only after 40 seconds.
				.keepaliveTime(KEEP_ALIVE)
				.keepaliveTimeout(properties.connectTimeout())
				// etcd disconnects a client that pings without a call in progress, and
				// gRPC then doubles the interval.
				.keepaliveWithoutCalls(false)
				// Makes a partitioned member reject commands, so that the client tries
				// another one.
				.header("hasleader", "true")
				.loadBalancerPolicy(ReconnectingBalancer.policy())
				.interceptor(new Deadlines());
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidConfigurationPropertyValueException("distributed-lock.etcd.endpoints", endpoints,
					"Each must be a URL such as http://localhost:2379");
		}
		String username = properties.username();
		if (username != null && !username.isEmpty()) {
			String password = (properties.password() != null) ? properties.password() : "";
			builder.user(bytes(username)).password(bytes(password));
		}
		// The client ignores the scheme, and would send the password unencrypted.
		boolean https = endpoints.stream().anyMatch((endpoint) -> StringUtils.startsWithIgnoreCase(endpoint, "https:"));
		if (bundle != null || https) {
			secure(builder, bundle);
		}
		return builder;
	}

	private static void secure(ClientBuilder builder, @Nullable SslBundle bundle) {
		try {
			builder.sslContext((context) -> {
				if (bundle != null) {
					context.keyManager(bundle.getManagers().getKeyManagerFactory())
						.trustManager(bundle.getManagers().getTrustManagerFactory());
				}
			});
		}
		catch (SSLException ex) {
			throw new IllegalStateException("The SSL bundle in 'distributed-lock.etcd.ssl-bundle' cannot be used", ex);
		}
	}

	private static ByteSequence bytes(String text) {
		return ByteSequence.from(text, StandardCharsets.UTF_8);
	}

	/**
	 * Cancels calls that have already timed out. Otherwise, the client would queue them
	 * during an outage, and send all of them afterwards.
	 */
	private static final class Deadlines implements ClientInterceptor {

		@Override
		public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
			boolean lasting = "etcdserverpb.Watch".equals(method.getServiceName());
			return next.newCall(method, (lasting || options.getDeadline() != null) ? options
					: options.withDeadlineAfter(MAX_CALL.toMillis(), TimeUnit.MILLISECONDS));
		}

	}

}
