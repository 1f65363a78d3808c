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

import java.util.List;
import java.util.function.Consumer;

import dev.distributedlock.leader.LeaderElection;
import dev.distributedlock.leader.LeadershipEvent;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;

/**
 * Publishes the events of an election to each event listener of the application, even if
 * an earlier one fails.
 */
final class LeadershipPublisher implements Consumer<LeadershipEvent> {

	/*-
	 * publishEvent() ends at the first exception, so a failing observer would keep a later listener
	 * from starting the leader's work, or from stopping it. An error handler on the multicaster would
	 * affect all events of the application. This class therefore uses its own multicaster, with the
	 * listeners of the context. A multicaster that the application has defined is left alone.
	 */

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
		while (next instanceof AbstractApplicationContext known && known.isActive()
				&& !known.containsBeanDefinition(AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME)) {
			publishToEach(known, event);
			next = next.getParent();
		}
		if (next != null) {
			next.publishEvent(event);
		}
	}

	private void publishToEach(AbstractApplicationContext target, ApplicationEvent event) {
		SimpleApplicationEventMulticaster multicaster = new SimpleApplicationEventMulticaster(target.getBeanFactory());
		multicaster.setErrorHandler(this.election::listenerFailed);
		List.copyOf(target.getApplicationListeners()).forEach(multicaster::addApplicationListener);
		for (String name : target.getBeanNamesForType(ApplicationListener.class, true, false)) {
			multicaster.addApplicationListenerBean(name);
		}
		multicaster.multicastEvent(event);
	}

}
