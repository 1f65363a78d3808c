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
package dev.distributedlock.autoconfigure.leader;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Objects;
import java.util.function.Consumer;

import dev.distributedlock.internal.Safeguard;
import dev.distributedlock.leader.LeaderElection;
import dev.distributedlock.leader.LeadershipEvent;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.AbstractApplicationEventMulticaster;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.ResolvableType;

/**
 * Publishes the events of an election to each event listener of the application, even if
 * an earlier one fails.
 */
final class LeadershipPublisher implements Consumer<LeadershipEvent> {

	/*-
	 * publishEvent() ends at the first exception, so a failing observer would keep a later listener
	 * from starting the leader's work, or from stopping it. An error handler on the multicaster would
	 * affect all events of the application. This class therefore calls the multicaster's protected
	 * methods for one listener at a time. A custom or asynchronous multicaster is left alone.
	 */

	private final Safeguard isolation = new Safeguard(
			"A failing listener keeps later ones from receiving a LeadershipEvent");

	private final LeaderElection election;

	private final ApplicationContext context;

	LeadershipPublisher(LeaderElection election, ApplicationContext context) {
		this.election = election;
		this.context = context;
	}

	@Override
	public void accept(LeadershipEvent change) {
		ApplicationEvent event = new PayloadApplicationEvent<>(this.context, change);
		ApplicationContext next = this.context;
		while (next != null && tryPublishToEach(next, event)) {
			next = next.getParent();
		}
		if (next != null) {
			next.publishEvent(event);
		}
	}

	private boolean tryPublishToEach(ApplicationContext target, ApplicationEvent event) {
		Object multicaster = (target instanceof AbstractApplicationContext known && known.isActive())
				? known.getBeanFactory()
					.getSingleton(AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME)
				: null;
		if (multicaster == null || multicaster.getClass() != SimpleApplicationEventMulticaster.class) {
			return false;
		}
		try {
			Method executor = SimpleApplicationEventMulticaster.class.getDeclaredMethod("getTaskExecutor");
			Method listeners = AbstractApplicationEventMulticaster.class.getDeclaredMethod("getApplicationListeners",
					ApplicationEvent.class, ResolvableType.class);
			Method call = SimpleApplicationEventMulticaster.class.getDeclaredMethod("invokeListener",
					ApplicationListener.class, ApplicationEvent.class);
			Method.setAccessible(new Method[] { executor, listeners, call }, true);
			if (executor.invoke(multicaster) != null) {
				return false;
			}
			Object matching = listeners.invoke(multicaster, event, ResolvableType.forInstance(event));
			for (Object listener : (Collection<?>) Objects.requireNonNull(matching)) {
				try {
					call.invoke(multicaster, listener, event);
				}
				catch (InvocationTargetException ex) {
					this.election.listenerFailed(ex.getTargetException());
				}
			}
			return true;
		}
		catch (ReflectiveOperationException | RuntimeException | LinkageError ex) {
			this.isolation.failed(ex);
			return false;
		}
	}

}
