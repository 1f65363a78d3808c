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
package dev.distributedlock.listeners;

import java.nio.file.Path;
import java.util.List;

import dev.distributedlock.idempotency.IdempotencyMismatchException;
import dev.distributedlock.idempotency.Idempotent;
import jakarta.jms.BytesMessage;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import org.apache.activemq.artemis.core.config.Configuration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.context.annotation.Bean;
import org.springframework.jms.annotation.EnableJms;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.support.JmsHeaders;
import org.springframework.jms.support.JmsMessageHeaderAccessor;
import org.springframework.messaging.Message;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for {@link Idempotent} on the listeners of a real Artemis, beside a unique key.
 */
@Tag("merge")
class JmsDuplicatesIntegrationTests {

	private static final String URL = "vm://0";

	@Test
	void messageOfAnyTypeIsPaidOnceAndOtherContentIsRefused(@TempDir Path directory) throws Exception {
		Configuration settings = new ConfigurationImpl().setPersistenceEnabled(false)
			.setSecurityEnabled(false)
			.setJMXManagementEnabled(false)
			.setMaxDiskUsage(-1)
			.addAcceptorConfiguration("local", URL);
		settings.setBrokerInstance(directory.toFile());
		EmbeddedActiveMQ broker = new EmbeddedActiveMQ().setConfiguration(settings).start();
		try (Ledger ledger = new Ledger(List.of(Jms.class, Listeners.class))) {
			ledger.assertPaysOnce("uniqueKey", (text) -> send(ledger, "uniqueKey", text));
			for (String listener : List.of("message", "text", "map", "object", "bytes")) {
				String key = ledger.assertPaysOnce(listener, (text) -> send(ledger, listener, text));
				send(ledger, listener, key + " 600");
				Ledger.await("the broker has given up", () -> ledger.failures().size() == 10);
				assertThat(ledger.failures()).hasOnlyElementsOfType(IdempotencyMismatchException.class);
				assertThat(ledger.payouts(key)).isOne();
			}
		}
		finally {
			broker.stop();
		}
	}

	@Test
	void sessionFailsAtStartup() {
		assertThatException().isThrownBy(() -> new Ledger(List.of(WithSession.class)))
			.withStackTraceContaining("the parameter 'session'")
			.withStackTraceContaining("move @Idempotent to a service method");
	}

	private static void send(Ledger ledger, String queue, String text) {
		new JmsTemplate(ledger.bean(ConnectionFactory.class)).send(queue, (session) -> {
			jakarta.jms.Message message = switch (queue) {
				case "map" -> session.createMapMessage();
				case "bytes" -> session.createBytesMessage();
				case "object" -> session.createObjectMessage(text);
				default -> session.createTextMessage(text);
			};
			if (message instanceof MapMessage map) {
				map.setString("text", text);
			}
			if (message instanceof BytesMessage bytes) {
				bytes.writeUTF(text);
			}
			message.setJMSCorrelationID(text.substring(0, 36));
			return message;
		});
	}

	@EnableJms
	static class Jms {

		@Bean
		ActiveMQConnectionFactory connections() {
			return new ActiveMQConnectionFactory(URL);
		}

		@Bean
		DefaultJmsListenerContainerFactory jmsListenerContainerFactory(ConnectionFactory connections) {
			DefaultJmsListenerContainerFactory factory = new DefaultJmsListenerContainerFactory();
			factory.setConnectionFactory(connections);
			factory.setSessionTransacted(true);
			return factory;
		}

	}

	@Transactional
	static class Listeners {

		private final Ledger ledger;

		Listeners(Ledger ledger) {
			this.ledger = ledger;
		}

		@JmsListener(destination = "uniqueKey")
		public void uniqueKey(Message<String> message) {
			this.ledger.payWithUniqueKey(message.getPayload());
		}

		@JmsListener(destination = "message")
		@Idempotent(name = "message", key = "#message.payload" + Ledger.KEY)
		public void message(Message<String> message, @Header(JmsHeaders.MESSAGE_ID) String id,
				JmsMessageHeaderAccessor headers) {
			this.ledger.pay(message.getPayload());
		}

		@JmsListener(destination = "text")
		@Idempotent(name = "text", key = "#message.getJMSCorrelationID()")
		public void text(TextMessage message) throws JMSException {
			this.ledger.pay(message.getText());
		}

		@JmsListener(destination = "map")
		@Idempotent(name = "map", key = "#message.getJMSCorrelationID()")
		public void map(MapMessage message) throws JMSException {
			this.ledger.pay(message.getString("text"));
		}

		@JmsListener(destination = "object")
		@Idempotent(name = "object", key = "#message.getJMSCorrelationID()")
		public void object(jakarta.jms.Message message) throws JMSException {
			this.ledger.pay(message.getBody(String.class));
		}

		@JmsListener(destination = "bytes")
		@Idempotent(name = "bytes", key = "#message.getJMSCorrelationID()")
		public void bytes(BytesMessage message) throws JMSException {
			this.ledger.pay(message.readUTF());
		}

	}

	static class WithSession {

		@JmsListener(destination = "session")
		@Transactional
		@Idempotent(name = "session", key = "#text")
		public void on(String text, Session session) {
		}

	}

}
