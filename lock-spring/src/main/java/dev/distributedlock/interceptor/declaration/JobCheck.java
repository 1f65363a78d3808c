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
package dev.distributedlock.interceptor.declaration;

import java.util.List;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.interceptor.DeclarationSite;

import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Determines which methods are scheduled jobs, and rejects invalid ones.
 */
final class JobCheck {

	private JobCheck() {
	}

	/** Returns whether a method's lock is a job lock. */
	static boolean isJob(DeclarationSite declaration, List<DistributedLock> annotations, ReturnStyle style) {
		MergedAnnotations all = MergedAnnotations.from(declaration.method(), SearchStrategy.TYPE_HIERARCHY);
		if (!all.isPresent(ScheduledLock.class)) {
			return false;
		}
		if (annotations.size() > 1) {
			throw declaration.invalid("is a job with several locks",
					"Keep @ScheduledLock, and put the other locks on a method of another bean and call it from the "
							+ "job.");
		}
		if (style != ReturnStyle.VALUE) {
			throw declaration.invalid("does not end when it returns, which a job must",
					"Wait for the result in the method, with join() or block(), and return void.");
		}
		if (!all.isPresent(Scheduled.class) && annotations.get(0).holdAtLeast().isEmpty()) {
			throw declaration.invalid("has no @Scheduled, so the time of its next run is not known",
					"Add @Scheduled, or specify a holdAtLeast that is shorter than the interval between runs. If "
							+ "it is not a job, use @DistributedLock(waitTime = \"0\", whenBusy = WhenBusy.SKIP).");
		}
		return true;
	}

}
