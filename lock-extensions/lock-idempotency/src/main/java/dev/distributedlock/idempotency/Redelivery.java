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

import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.internal.Guides;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/**
 * Keeps a listener container from redelivering a message whose call was refused. It would
 * do so until the stored result has expired, and the method would then run again.
 */
/*-
 * Containers search the causes of an exception for types that they do not retry, so this needs no
 * change to their configuration. A container gives up a batch as a whole, which would discard the
 * messages after the refused one, so a call for one message of a batch gets no such cause. No
 * container has an API that says what the current thread is delivering, hence the stack.
 */
final class Redelivery {

	private static final Logger logger = LoggerFactory.getLogger(Redelivery.class);

	private static final Pattern CONTAINER = Pattern
		.compile("org\\.springframework\\.(amqp|kafka|jms)\\.(rabbit\\.)?listener\\..*");

	/** The methods with which Spring AMQP and Spring Kafka deliver a batch. */
	private static final Set<String> BATCH_METHODS = Set.of("onMessageBatch", "invokeBatchOnMessageWithRecordsOrList");

	/** JMS has no way to prevent a redelivery, and its brokers limit the attempts. */
	private static final Map<String, String> FATAL_EXCEPTIONS = Map.of("amqp",
			"org.springframework.amqp.AmqpRejectAndDontRequeueException", "kafka",
			"org.springframework.messaging.converter.MessageConversionException");

	private Redelivery() {
	}

	/**
	 * Warns if a listener has made the refused call on its own thread.
	 * @return the cause to give the exception of that call
	 */
	static @Nullable Throwable prevent(IdempotentMethod method, String reason, @Nullable Throwable cause) {
		List<StackFrame> callers = StackWalker.getInstance().walk(Stream::toList);
		String container = callers.stream()
			.map((caller) -> CONTAINER.matcher(caller.getClassName()))
			.filter(Matcher::matches)
			.map((match) -> match.group(1))
			.findFirst()
			.orElse(null);
		if (container == null) {
			return cause;
		}
		if (callers.stream().map(StackFrame::getMethodName).anyMatch(BATCH_METHODS::contains)
				&& !takesWholeBatch(method.lock().declaration())) {
			logger.warn("The idempotent method '{}' refused a message of a batch, because {}. If the batch is "
					+ "redelivered until the first result has expired, that message is processed again. For how to "
					+ "handle the exception, see {}", method.name(), reason,
					Guides.URL + "guides/listeners.md#batches");
			return cause;
		}
		logger.warn("The idempotent method '{}' refused a message, because {}. Do not send it again before you "
				+ "have looked up the first result", method.name(), reason);
		String fatal = FATAL_EXCEPTIONS.get(container);
		return (fatal != null) ? wrap(fatal, cause) : cause;
	}

	private static boolean takesWholeBatch(DeclarationSite site) {
		return DeclarationSite.messageListener(site.method()).isPresent()
				&& Stream.of(site.method().getGenericParameterTypes())
					.map(ResolvableType::forType)
					.map((type) -> Messages.contentOf(type.toClass()).isPresent() ? type.getGeneric(0) : type)
					.anyMatch((type) -> Iterable.class.isAssignableFrom(type.toClass()));
	}

	private static @Nullable Throwable wrap(String exception, @Nullable Throwable cause) {
		try {
			return (Throwable) ClassUtils.forName(exception, Redelivery.class.getClassLoader())
				.getConstructor(String.class, Throwable.class)
				.newInstance("A message with this key has been processed, so this one is not redelivered", cause);
		}
		catch (ReflectiveOperationException ex) {
			logger.warn("The message may be redelivered, because a {} could not be created", exception, ex);
			return cause;
		}
	}

}
