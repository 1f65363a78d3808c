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

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import javax.net.ssl.SSLException;

import com.rabbitmq.stream.Environment;
import com.rabbitmq.stream.EnvironmentBuilder;
import dev.distributedlock.autoconfigure.store.ExitWatcher;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.env.PropertyResolver;
import org.springframework.util.StringUtils;

/**
 * The connection settings for RabbitMQ.
 *
 * @param client creates the client for locks
 * @param description a description of the nodes for use in messages, without secrets
 */
record RabbitTarget(EnvironmentBuilder client, String description) {

	/*-
	 * Spring Boot's properties are read by name: its classes are in different packages in
	 * different versions, and an application that uses RabbitMQ only for locks needs none
	 * of them.
	 */

	private static final String STREAM = "spring.rabbitmq.stream.";

	private static final Set<String> SCHEMES = Set.of("rabbitmq-stream", "rabbitmq-stream+tls");

	/**
	 * Determines the RabbitMQ connection settings.
	 * @param uris the nodes for locks; if empty, the node of the application is used
	 * @param properties the properties of the application
	 * @param amqp the settings of its AMQP connections
	 * @param bundles its SSL bundles
	 */
	static RabbitTarget of(List<String> uris, PropertyResolver properties, AmqpSettings amqp,
			ObjectProvider<SslBundles> bundles) {
		EnvironmentBuilder client = Environment.builder()
			.username(setting(properties, amqp, "username", "guest"))
			.password(setting(properties, amqp, "password", "guest"));
		// Runs on the event loop of each connection.
		client.netty().channelCustomizer((channel) -> ExitWatcher.markCurrentThread());
		String bundle = properties.getProperty(STREAM + "ssl.bundle", "");
		if (properties.getProperty(STREAM + "ssl.enabled", Boolean.class, !bundle.isEmpty())) {
			client.tls();
			if (!bundle.isEmpty()) {
				client.tls().sslContext(context(bundles.getObject().getBundle(bundle)));
			}
		}
		String nodes;
		if (uris.isEmpty()) {
			String host = setting(properties, amqp, "host", "localhost");
			int port = properties.getProperty(STREAM + "port", Integer.class, 5552);
			client.host(host).port(port);
			nodes = host + ':' + port;
		}
		else {
			nodes = uris.stream().map(RabbitTarget::node).collect(Collectors.joining(", "));
			client.uris(uris);
		}
		String path = uris.isEmpty() ? "" : URI.create(uris.get(0)).getPath();
		String virtualHost = (path.length() > 1) ? path.substring(1) : setting(properties, amqp, "virtual-host", "/");
		return new RabbitTarget(client.virtualHost(virtualHost),
				virtualHost.equals("/") ? nodes : nodes + ", virtual host '" + virtualHost + "'");
	}

	private static String setting(PropertyResolver properties, AmqpSettings amqp, String name, String otherwise) {
		String own = properties.getProperty(STREAM + name);
		return StringUtils.hasLength(own) ? own : amqp.get(name, otherwise);
	}

	private static SslContext context(SslBundle bundle) {
		try {
			return SslContextBuilder.forClient()
				.keyManager(bundle.getManagers().getKeyManagerFactory())
				.trustManager(bundle.getManagers().getTrustManagerFactory())
				.build();
		}
		catch (SSLException ex) {
			throw new IllegalStateException("The SSL bundle in '" + STREAM + "ssl.bundle' cannot be used", ex);
		}
	}

	/**
	 * Parsed here and not by the client, whose error message for an invalid address would
	 * contain the password.
	 */
	private static String node(String uri) {
		try {
			URI parsed = new URI(uri);
			// A name with an underscore is not a valid host, and the client would connect
			// to localhost.
			if (parsed.getHost() != null && SCHEMES.contains(parsed.getScheme())) {
				return parsed.getHost() + ((parsed.getPort() < 0) ? "" : ":" + parsed.getPort());
			}
		}
		catch (URISyntaxException ex) {
			// Not used as the cause, since its message contains the password as well.
		}
		throw RabbitDiagnosis.noAddress();
	}

}
