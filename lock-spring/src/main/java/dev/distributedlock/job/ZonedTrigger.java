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
package dev.distributedlock.job;

import java.time.Instant;
import java.time.ZoneId;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.TriggerContext;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.SimpleTriggerContext;

/**
 * A cron trigger without a zone, as its scheduler evaluates it: in the zone of the
 * scheduler's clock.
 */
final class ZonedTrigger extends CronTrigger {

	private final Supplier<ZoneId> zone;

	ZonedTrigger(String expression, Supplier<ZoneId> zone) {
		super(expression);
		this.zone = zone;
	}

	@Override
	public @Nullable Instant nextExecution(TriggerContext times) {
		SimpleTriggerContext context = new SimpleTriggerContext(times.getClock().withZone(this.zone.get()));
		context.update(times.lastScheduledExecution(), times.lastActualExecution(), times.lastCompletion());
		return super.nextExecution(context);
	}

}
