/**
 * Scheduled jobs.
 *
 * <pre>
 * JobLocks       runs a job under its two locks: the claim of a run, and the execution lock
 * JobSchedules   derives the times of these locks from the schedule
 * ScheduledRun   distinguishes a scheduled call from a manual one
 * </pre>
 */
@Internal
@NullMarked
package dev.distributedlock.job;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
