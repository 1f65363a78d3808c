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

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import dev.distributedlock.interceptor.TypeHierarchy;

import org.springframework.core.ResolvableType;

/**
 * The types whose data is in a stream, in a server or behind a proxy, and what to pass
 * instead.
 */
final class IncomparableTypes {

	private static final String REQUEST = "Declare the values that the method needs with @RequestHeader, @RequestParam, "
			+ "@RequestBody or @SessionAttribute. For data that may differ in a retry, such as the client's address, inject "
			+ "the HttpServletRequest through the constructor.";

	private static final String RESPONSE = "Return a ResponseEntity, whose status and headers are replayed.";

	private static final String CONTENT = "Pass the content as a byte[], for example with @RequestBody or @RequestPart. "
			+ "For several files or a form, read the content in the controller, and move @Idempotent to a service method.";

	static final String ACKNOWLEDGMENT = "A duplicate does not run the method, so it would never be acknowledged. "
			+ "Let the container acknowledge messages, or move @Idempotent to a service method, which the listener "
			+ "calls with the payload before it acknowledges the message.";

	private static final Map<String, String> REMEDIES = Map.ofEntries(
			Map.entry("com.rabbitmq.client.Channel", ACKNOWLEDGMENT),
			Map.entry("org.springframework.amqp.core.AmqpAcknowledgment", ACKNOWLEDGMENT),
			Map.entry("org.springframework.kafka.support.Acknowledgment", ACKNOWLEDGMENT),
			Map.entry("org.apache.kafka.clients.consumer.Consumer", ACKNOWLEDGMENT),
			Map.entry("jakarta.jms.Session", ACKNOWLEDGMENT),
			Map.entry("jakarta.jms.StreamMessage",
					"Read the message in the listener, and move @Idempotent to a service method."),
			Map.entry("jakarta.servlet.ServletRequest", REQUEST),
			Map.entry("jakarta.servlet.http.HttpSession", REQUEST),
			Map.entry("org.springframework.web.context.request.RequestAttributes", REQUEST),
			Map.entry("org.springframework.web.multipart.MultipartRequest", CONTENT),
			Map.entry("org.springframework.web.server.ServerWebExchange", REQUEST),
			Map.entry("jakarta.servlet.ServletResponse", RESPONSE), Map.entry("java.io.OutputStream", RESPONSE),
			Map.entry("java.io.Writer", RESPONSE), Map.entry("jakarta.servlet.http.Part", CONTENT),
			Map.entry("org.springframework.core.io.InputStreamSource", CONTENT),
			Map.entry("java.io.InputStream", CONTENT), Map.entry("java.io.Reader", CONTENT),
			Map.entry("java.util.stream.BaseStream", "Pass a List."),
			Map.entry("org.springframework.aop.SpringProxy", "Inject the bean through the constructor."));

	private IncomparableTypes() {
	}

	/** Returns whether exactly this class or interface is one of them. */
	static boolean contains(Class<?> type) {
		return REMEDIES.containsKey(type.getName());
	}

	/**
	 * Returns what to write instead of a type, empty if it and its elements may be
	 * values.
	 */
	static Optional<String> remedy(ResolvableType type) {
		Stream<ResolvableType> parts = Stream.of(type, type.getComponentType(), type.asCollection().getGeneric(0),
				type.asMap().getGeneric(1), type.asMap().getGeneric(1).asCollection().getGeneric(0),
				type.as(Optional.class).getGeneric(0));
		return parts.flatMap((part) -> TypeHierarchy.of(part.toClass()).stream())
			.flatMap((each) -> Stream.ofNullable(REMEDIES.get(each.getName())))
			.findFirst();
	}

}
