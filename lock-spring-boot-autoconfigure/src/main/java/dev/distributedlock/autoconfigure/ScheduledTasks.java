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
package dev.distributedlock.autoconfigure;

import java.util.List;
import java.util.stream.Stream;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.PriorityOrdered;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/**
 * Provides what Spring has scheduled. Spring forgets its tasks during shutdown, when a
 * run that has just been triggered still needs its schedule.
 */
final class ScheduledTasks implements ApplicationListener<ContextClosedEvent>, PriorityOrdered {

	private final ObjectProvider<ScheduledTaskHolder> holders;

	private volatile List<ScheduledTask> last = List.of();

	ScheduledTasks(ObjectProvider<ScheduledTaskHolder> holders) {
		this.holders = holders;
	}

	Stream<ScheduledTask> all() {
		return Stream
			.concat(this.holders.stream().flatMap((holder) -> holder.getScheduledTasks().stream()), this.last.stream())
			.distinct();
	}

	@Override
	public void onApplicationEvent(ContextClosedEvent event) {
		this.last = all().toList();
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

}
