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

import java.util.List;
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
 * change to their configuration. Two callers get no such cause. A web request could be matched by the
 * application's exception handler for broker failures. And a container gives up a batch as a whole,
 * which would discard the messages after the refused one. Neither framework has an API that
 * says what the thread is doing, hence the stack.
 */
final class Redelivery {

	private static final Logger logger = LoggerFactory.getLogger(Redelivery.class);

	private static final Pattern LISTENER = Pattern
		.compile("org\\.springframework\\.(amqp|rabbit|kafka|jms|messaging|integration)\\..*");

	/** Spring AMQP's interface for batches, and the adapters of Spring Kafka. */
	private static final Pattern BATCH = Pattern
		.compile(".*#onMessageBatch|org\\.springframework\\.kafka\\..*#invokeBatchOnMessage");

	private Redelivery() {
	}

	/**
	 * Warns if a listener has made the refused call.
	 * @return the cause to give the exception of that call
	 */
	static @Nullable Throwable prevent(IdempotentMethod method, String reason, @Nullable Throwable cause) {
		List<String> callers = StackWalker.getInstance()
			.walk((frames) -> frames.map((frame) -> frame.getClassName() + "#" + frame.getMethodName()).toList());
		if (callers.stream().anyMatch((caller) -> caller.startsWith("org.springframework.web."))) {
			return cause;
		}
		if (callers.stream().anyMatch(BATCH.asMatchPredicate()) && !takesWholeBatch(method.lock().declaration())) {
			logger.warn("The idempotent method '{}' refused a message of a batch, because {}. Unless the listener "
					+ "catches the exception, the whole batch is redelivered, and the message may be processed again "
					+ "after the retention time. See {}guides/listeners.md#batches", method.name(), reason, Guides.URL);
			return cause;
		}
		if (callers.stream().anyMatch(LISTENER.asMatchPredicate())) {
			logger.warn("The idempotent method '{}' refused a message, because {}. Do not send it again before you "
					+ "have looked up the first result", method.name(), reason);
		}
		Throwable forKafka = wrap("org.springframework.kafka.KafkaException",
				"org.springframework.messaging.converter.MessageConversionException", cause);
		return wrap("org.springframework.amqp.AmqpException",
				"org.springframework.amqp.AmqpRejectAndDontRequeueException", forKafka);
	}

	private static boolean takesWholeBatch(DeclarationSite site) {
		return DeclarationSite.messageListener(site.method()).isPresent()
				&& Stream.of(site.method().getGenericParameterTypes())
					.map(ResolvableType::forType)
					.map((type) -> Messages.contentOf(type.toClass()).isPresent() ? type.getGeneric(0) : type)
					.anyMatch((type) -> Iterable.class.isAssignableFrom(type.toClass()));
	}

	/**
	 * Wraps a cause in an exception if the application has the given class of a library.
	 */
	private static @Nullable Throwable wrap(String library, String exception, @Nullable Throwable cause) {
		try {
			ClassUtils.forName(library, null);
			return (Throwable) ClassUtils.forName(exception, null)
				.getConstructor(String.class, Throwable.class)
				.newInstance("A message with this key has been processed, so this one is not redelivered", cause);
		}
		catch (ReflectiveOperationException ex) {
			return cause;
		}
	}

}
