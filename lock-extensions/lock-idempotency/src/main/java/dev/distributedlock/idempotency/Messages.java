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
package dev.distributedlock.idempotency;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;

/**
 * Tells the content of a message from what describes one delivery of it. Types are
 * matched by name, because each messaging library is optional.
 */
/*-
 * The headers of a message object do not count, just as those of an HTTP request do not: brokers,
 * containers and tracing add their own to each delivery. A header that a listener declares as a
 * parameter does count, because it may name a tenant, unless it is known to describe the delivery.
 */
final class Messages {

	private static final String HEADER = "org.springframework.messaging.handler.annotation.Header";

	private static final String BATCH = "org.apache.kafka.clients.consumer.ConsumerRecords";

	private static final Map<String, List<Part>> CONTENT = Map.of("org.springframework.messaging.Message",
			List.of(new Part("payload", 0, "getPayload")), "org.springframework.amqp.core.Message",
			List.of(new Part("body", 0, "getBody")), "org.apache.kafka.clients.consumer.ConsumerRecord",
			List.of(new Part("key", 0, "key"), new Part("value", 1, "value")), "jakarta.jms.TextMessage",
			List.of(new Part("body", 0, "getText")), "jakarta.jms.Message", List.of(new Part("body", 0, "getBody")));

	/** The types that hold only headers, and so have no content. */
	private static final Set<String> HEADERS = Set.of("org.springframework.messaging.MessageHeaders",
			"org.springframework.messaging.support.MessageHeaderAccessor",
			"org.springframework.amqp.core.MessageProperties", "org.apache.kafka.common.header.Headers",
			"org.springframework.kafka.listener.adapter.ConsumerRecordMetadata");

	private static final Pattern HEADERS_OF_ONE_DELIVERY = Pattern.compile("id|timestamp"
			+ "|kafka_(offset|receivedPartitionId|receivedTimestamp|timestampType|deliveryAttempt|batchConvertedHeaders)"
			+ "|amqp_(messageId|deliveryTag|redelivered|consumerTag|timestamp|retryCount|lastInBatch)"
			+ "|jms_(messageId|redelivered|timestamp|expiration)|JMSXDeliveryCount"
			+ "|x-death|x-delivery-count|retry_topic-.*"
			+ "|kafka_(dlt-)?(original-(offset|partition|timestamp|timestamp-type)|(key-)?exception-.*)");

	private Messages() {
	}

	/**
	 * Returns the content of a type, empty if it is neither a message nor its headers.
	 */
	static Optional<Content> contentOf(Class<?> type) {
		for (Class<?> each : DataFields.of(type).hierarchy()) {
			if (CONTENT.containsKey(each.getName()) || HEADERS.contains(each.getName())) {
				List<Part> parts = CONTENT.getOrDefault(each.getName(), List.of());
				return Optional
					.of(new Content(each, parts, parts.stream().map((part) -> part.getterIn(each)).toList()));
			}
		}
		return Optional.empty();
	}

	/** Returns whether a type is an {@link Iterable} of messages, but no collection. */
	static boolean isBatch(Class<?> type) {
		return type.getName().equals(BATCH);
	}

	/** Returns the names of the parameters that describe one delivery of a message. */
	static Set<String> deliveryParameters(Method method) {
		return Stream.of(new AnnotatedMethod(method).getMethodParameters())
			.filter(Messages::describesDelivery)
			.map((parameter) -> parameter.getParameter().getName())
			.collect(Collectors.toSet());
	}

	private static boolean describesDelivery(MethodParameter parameter) {
		MergedAnnotation<?> header = MergedAnnotations.from(parameter.getParameterAnnotations()).get(HEADER);
		if (!header.isPresent()) {
			return false;
		}
		String name = header.getString("name").isEmpty() ? parameter.getParameter().getName()
				: header.getString("name");
		return HEADERS_OF_ONE_DELIVERY.matcher(name).matches();
	}

	/**
	 * What counts in a message.
	 *
	 * @param type the type that declares the parts
	 * @param parts the parts, none for headers
	 * @param getters their getters, in the same order
	 */
	record Content(Class<?> type, List<Part> parts, List<Method> getters) {

		ResolvableType typeOf(Part part, ResolvableType declared) {
			return (this.type.getTypeParameters().length > 0) ? declared.as(this.type).getGeneric(part.typeArgument())
					: ResolvableType.forClass(getter(part).getReturnType());
		}

		@Nullable Object valueOf(Part part, Object message) throws ReflectiveOperationException {
			Method getter = getter(part);
			// JMS asks for the type of the body.
			return (getter.getParameterCount() == 0) ? getter.invoke(message) : getter.invoke(message, Object.class);
		}

		private Method getter(Part part) {
			return this.getters.get(this.parts.indexOf(part));
		}

	}

	/**
	 * A part of the content.
	 *
	 * @param name its name in a path
	 * @param typeArgument the index of its type among those of a generic message
	 * @param getter the method that returns it
	 */
	record Part(String name, int typeArgument, String getter) {

		private Method getterIn(Class<?> type) {
			return Stream.of(type.getMethods())
				.filter((method) -> method.getName().equals(this.getter))
				.findFirst()
				.orElseThrow();
		}

	}

}
