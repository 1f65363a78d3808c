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
package dev.distributedlock.event;

import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.GenericApplicationListener;
import org.springframework.context.event.GenericApplicationListenerAdapter;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.ResolvableType;

/**
 * Determines which event types have listeners in a fully refreshed context and its
 * parents. An acquisition costs less than creating an event and looking up its listeners.
 */
final class ListenerIndex {

	private ListenerIndex() {
	}

	/** Returns the given types that have a listener. */
	static Set<Class<?>> of(ApplicationContext context, Collection<Class<?>> types) {
		return types.stream().filter((type) -> isHeard(context, type)).collect(Collectors.toUnmodifiableSet());
	}

	static int count(@Nullable ApplicationContext context) {
		return (context instanceof AbstractApplicationContext known)
				? known.getApplicationListeners().size() + count(known.getParent()) : 0;
	}

	private static boolean isHeard(ApplicationContext context, Class<?> type) {
		ResolvableType event = ResolvableType.forClassWithGenerics(PayloadApplicationEvent.class, type);
		for (@Nullable
		ApplicationContext each = context; each != null; each = each.getParent()) {
			// The listeners of an unknown context type cannot be listed, so assume that
			// some exist.
			if (!(each instanceof AbstractApplicationContext known)
					|| known.getApplicationListeners().stream().anyMatch((listener) -> supports(listener, event))
					|| lazyListeners(known.getBeanFactory()).anyMatch((declared) -> isAbove(declared, event))) {
				return true;
			}
		}
		return false;
	}

	private static boolean supports(ApplicationListener<?> listener, ResolvableType event) {
		GenericApplicationListener generic = (listener instanceof GenericApplicationListener known) ? known
				: new GenericApplicationListenerAdapter(listener);
		return generic.supportsEventType(event);
	}

	/** Returns the event types declared by listeners that are not instantiated yet. */
	private static Stream<ResolvableType> lazyListeners(ConfigurableListableBeanFactory beans) {
		return Stream.of(beans.getBeanNamesForType(ApplicationListener.class, true, false))
			.filter((name) -> !beans.containsSingleton(name))
			.map((name) -> ResolvableType.forClass(beans.getType(name, false))
				.as(ApplicationListener.class)
				.getGeneric());
	}

	private static boolean isAbove(ResolvableType declared, ResolvableType event) {
		return declared.resolve() == null || declared.isAssignableFrom(event);
	}

}
