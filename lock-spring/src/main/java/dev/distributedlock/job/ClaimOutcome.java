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

import dev.distributedlock.internal.call.LeaseGroup;

/**
 * The result of an attempt to claim a run.
 */
sealed interface ClaimOutcome {

	/**
	 * The store has confirmed the claim.
	 *
	 * @param held its lease, which is still open
	 */
	record Claimed(LeaseGroup held) implements ClaimOutcome {
	}

	/** The run may proceed without acquiring anything more. */
	record NotNeeded() implements ClaimOutcome {
	}

	/**
	 * The run must not happen on this instance.
	 *
	 * @param outcome {@code ELSEWHERE} or {@code SKIPPED}
	 */
	record Skipped(JobOutcome outcome) implements ClaimOutcome {
	}

}
