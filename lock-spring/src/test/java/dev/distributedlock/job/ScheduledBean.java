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

import dev.distributedlock.annotation.ScheduledLock;

import org.springframework.scheduling.annotation.Scheduled;

/**
 * The jobs of an {@link ApplicationSimulation}, one for each combination of schedules.
 */
abstract class ScheduledBean {

	Runnable body = () -> {
	};

	@ScheduledLock(name = "report")
	public void run() {
		this.body.run();
	}

	static class Cron extends ScheduledBean {

		@Override
		@Scheduled(cron = "${cron}")
		public void run() {
			super.run();
		}

	}

	static class TwoCrons extends ScheduledBean {

		@Override
		@Scheduled(cron = "${cron}")
		@Scheduled(cron = "2 7 * * * *")
		public void run() {
			super.run();
		}

	}

	static class CronAndStartup extends ScheduledBean {

		@Override
		@Scheduled(cron = "${cron}")
		@Scheduled(initialDelay = 10_000)
		public void run() {
			super.run();
		}

	}

	static class CronAndRate extends ScheduledBean {

		@Override
		@Scheduled(cron = "0 0 * * * *")
		@Scheduled(fixedRateString = "${interval}")
		public void run() {
			super.run();
		}

	}

	static class Rate extends ScheduledBean {

		@Override
		@Scheduled(fixedRateString = "${interval}")
		public void run() {
			super.run();
		}

	}

	static class RateAndStartup extends ScheduledBean {

		@Override
		@Scheduled(fixedRateString = "${interval}", initialDelayString = "${interval}")
		@Scheduled(initialDelay = 10_000)
		public void run() {
			super.run();
		}

	}

	static class Delay extends ScheduledBean {

		@Override
		@Scheduled(fixedDelayString = "${interval}")
		public void run() {
			super.run();
		}

	}

	static class DelayAndStartup extends ScheduledBean {

		@Override
		@Scheduled(fixedDelayString = "${interval}", initialDelayString = "${interval}")
		@Scheduled(initialDelay = 10_000)
		public void run() {
			super.run();
		}

	}

}
