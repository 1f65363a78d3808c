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

import java.lang.reflect.Parameter;
import java.util.Optional;
import java.util.stream.Stream;

import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.internal.Guides;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.StringUtils;

/**
 * Checks the message listeners that are themselves idempotent, and so are skipped as a
 * whole for a duplicate.
 */
final class ListenersCheck {

	private static final Logger logger = LoggerFactory.getLogger(ListenersCheck.class);

	private static final String KAFKA_LISTENER = "org.springframework.kafka.annotation.KafkaListener";

	private static final String HEADERS = "org.springframework.messaging.handler.annotation.Headers";

	private final ConfigurableListableBeanFactory beans;

	ListenersCheck(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
	}

	void check(IdempotentMethod method) {
		DeclarationSite site = method.lock().declaration();
		MergedAnnotation<?> listener = DeclarationSite.messageListener(site.method()).orElse(null);
		if (listener == null) {
			return;
		}
		Parameter[] parameters = site.method().getParameters();
		for (Parameter parameter : parameters) {
			if (hasKafkaHeaders(parameter) && acknowledgesManually(site)) {
				throw site.invalid("the parameter '" + parameter.getName() + "'",
						"contains the Acknowledgment of a container with a manual ack mode",
						IncomparableTypes.ACKNOWLEDGMENT);
			}
		}
		if (attribute(listener.getRoot(), "batch").filter(Boolean::parseBoolean).isPresent()
				|| Stream.of(parameters).anyMatch(ListenersCheck::hasSeveralMessages)) {
			logger.warn(
					"The batch listener {} is @Idempotent as a whole. A message that is redelivered in a "
							+ "different batch has another key, and is processed again. Move @Idempotent to a service "
							+ "method that the listener calls for each message. See {}",
					site.location(), Guides.URL + "guides/listeners.md#batches");
		}
	}

	private static boolean hasSeveralMessages(Parameter parameter) {
		ResolvableType element = ResolvableType.forType(parameter.getParameterizedType())
			.as(Iterable.class)
			.getGeneric(0);
		return Messages.isBatch(parameter.getType()) || Messages.contentOf(element.toClass()).isPresent();
	}

	private static boolean hasKafkaHeaders(Parameter parameter) {
		return MergedAnnotations.from(parameter).isPresent(HEADERS) || Messages.contentOf(parameter.getType())
			.filter((content) -> content.type().getName().startsWith("org.springframework.messaging."))
			.isPresent();
	}

	/** Only Spring Kafka passes an acknowledgment in the headers. */
	private boolean acknowledgesManually(DeclarationSite site) {
		MergedAnnotation<?> listener = MergedAnnotations.from(site.method(), SearchStrategy.TYPE_HIERARCHY)
			.get(KAFKA_LISTENER);
		if (!listener.isPresent()) {
			listener = MergedAnnotations.from(site.type(), SearchStrategy.TYPE_HIERARCHY).get(KAFKA_LISTENER);
		}
		if (!listener.isPresent()) {
			return false;
		}
		String mode = attribute(listener, "ackMode").orElse(null);
		String factory = attribute(listener, "containerFactory").orElse("kafkaListenerContainerFactory");
		return ((mode != null) ? mode : ackModeOf(factory)).startsWith("MANUAL");
	}

	private Optional<String> attribute(MergedAnnotation<?> listener, String name) {
		return listener.getValue(name)
			.map(String::valueOf)
			.map(this.beans::resolveEmbeddedValue)
			.filter(StringUtils::hasText);
	}

	private String ackModeOf(String factory) {
		try {
			return String.valueOf(
					new BeanWrapperImpl(this.beans.getBean(factory)).getPropertyValue("containerProperties.ackMode"));
		}
		// The name may be an expression, and the factory may be of any class.
		catch (BeansException ex) {
			logger.debug("The ack mode of the container factory '{}' is not known", factory, ex);
			return "";
		}
	}

}
