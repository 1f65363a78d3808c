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

import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.rabbitmq.client.Address;

import org.springframework.amqp.rabbit.connection.AbstractConnectionFactory;
import org.springframework.amqp.rabbit.connection.ConnectionFactory;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.core.env.PropertyResolver;
import org.springframework.util.ClassUtils;

/**
 * The settings of the application's AMQP connections, which apply to locks unless others
 * are configured for streams.
 */
final class AmqpSettings {

	private final ConfigurableBeanFactory beans;

	private final PropertyResolver properties;

	AmqpSettings(ConfigurableBeanFactory beans, PropertyResolver properties) {
		this.beans = beans;
		this.properties = properties;
	}

	/**
	 * Returns a setting of the connection factory, or of the properties if there is none.
	 * @param name host, virtual-host, username or password
	 * @param otherwise the default value
	 */
	String get(String name, String otherwise) {
		Map<String, String> factory = ClassUtils
			.isPresent("org.springframework.amqp.rabbit.connection.ConnectionFactory", this.beans.getBeanClassLoader())
					? SpringAmqp.settings(this.beans, name) : Map.of();
		return factory.getOrDefault(name, this.properties.getProperty("spring.rabbitmq." + name, otherwise));
	}

	/** Loaded only if Spring AMQP is present. */
	private static final class SpringAmqp {

		static Map<String, String> settings(BeanFactory beans, String wanted) {
			ObjectProvider<ConnectionFactory> factories = beans.getBeanProvider(ConnectionFactory.class);
			if (factories.getIfUnique() instanceof AbstractConnectionFactory factory) {
				return Map.of("host", host(factory), "virtual-host", factory.getVirtualHost(), "username",
						factory.getUsername(), "password",
						Objects.toString(factory.getRabbitConnectionFactory().getPassword(), ""));
			}
			// Wrong credentials fail at startup, whereas a wrong host may go unnoticed.
			if (wanted.endsWith("host") && factories.stream().findAny().isPresent()) {
				throw RabbitDiagnosis.unknownLocation(wanted);
			}
			return Map.of();
		}

		/** Addresses take precedence over the host, and have no public getter. */
		private static String host(AbstractConnectionFactory factory) {
			DirectFieldAccessor fields = new DirectFieldAccessor(factory);
			return (fields.isReadableProperty("addresses")
					&& fields.getPropertyValue("addresses") instanceof List<?> addresses && !addresses.isEmpty()
					&& addresses.get(0) instanceof Address first) ? first.getHost()
							: Objects.requireNonNullElse(factory.getHost(), "localhost");
		}

	}

}
