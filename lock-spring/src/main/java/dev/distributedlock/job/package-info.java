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
/**
 * Scheduled jobs.
 *
 * <pre>
 * JobLocks        the jobs of an application
 * ScheduleParser  finds their schedules, and SchedulerZones their time zones
 * Job             the identity and schedule of one job; JobOptions has its options
 * Caller          distinguishes a scheduled call from a manual one
 * JobRun          one call: claims the run, and runs the method under the job's lock
 * Schedule        derives the claims, wait times and lease of a run
 * Timetable       finds the time and the schedule that a call is for
 * Backlog         recognizes calls for the missed times of a fixed rate
 * RunClaims       holds these claims, and leaves them to the store
 * ClaimRules      decides whether to ask for a claim again, or to skip for a SkipReason
 * ClaimCalls      makes the calls to the store
 * RunLock         acquires the job's lock
 * StoreRetry      repeats both while the store is unavailable
 * FailureBackoff  lets other instances take over a job that fails here, with a HeadStart
 * JobActivity     what this instance knows about a job's runs; JobStatus is its snapshot
 * </pre>
 */
@Internal
@NullMarked
package dev.distributedlock.job;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
