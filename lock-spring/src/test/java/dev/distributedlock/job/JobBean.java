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
 * The beans of simulated jobs. Their schedules come from a {@link JobScenario}.
 */
abstract class JobBean implements Runnable {

	Runnable work;

	static class Report extends JobBean {

		@Override
		@Scheduled
		@ScheduledLock(name = "report")
		public void run() {
			this.work.run();
		}

	}

	static class RenamedReport extends JobBean {

		@Override
		@Scheduled
		@ScheduledLock(name = "report")
		public void run() {
			this.work.run();
		}

	}

	static class Namesake extends JobBean {

		@Override
		@Scheduled
		@ScheduledLock(name = "report")
		public void run() {
			this.work.run();
		}

	}

	static class Import extends JobBean {

		@Override
		@Scheduled
		@ScheduledLock(name = "import")
		public void run() {
			this.work.run();
		}

	}

	static class Outbox extends JobBean {

		@Override
		@Scheduled
		@ScheduledLock(name = "outbox")
		public void run() {
			this.work.run();
		}

	}

	static class Cleanup extends JobBean {

		@Override
		@Scheduled
		@ScheduledLock(name = "cleanup")
		public void run() {
			this.work.run();
		}

	}

}
