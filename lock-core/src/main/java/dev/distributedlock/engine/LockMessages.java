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
package dev.distributedlock.engine;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

import dev.distributedlock.Deadlock;
import dev.distributedlock.DeclaringMethod;
import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.LockLostEvent.Reason;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.Guides;
import dev.distributedlock.internal.call.LockLosses;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates log and exception messages, and formats values for them.
 */
final class LockMessages {

	private static final Logger logger = LoggerFactory.getLogger(LoggingListener.NAME);

	private LockMessages() {
	}

	/**
	 * Returns a duration in readable form, with millisecond precision: {@code 5s},
	 * {@code 1m30s}, {@code 0.25s}.
	 */
	static String duration(Duration duration) {
		return duration.truncatedTo(ChronoUnit.MILLIS).toString().substring(2).toLowerCase(Locale.ROOT);
	}

	/**
	 * Returns a description of the holder that is safe to send to remote clients, to be
	 * appended to a sentence, or an empty string if the holder is not known.
	 * @param here whether the holder is known to be in this instance
	 */
	static String held(@Nullable LockHolder holder, boolean here) {
		if (holder == null) {
			return "";
		}
		String heldFor = (holder.heldFor() != null) ? " for " + duration(holder.heldFor()) : "";
		String others = (holder.others() > 0) ? " and " + holder.others() + " more" : "";
		return ", held by " + (here ? "this instance" : "another caller") + heldFor + others;
	}

	/**
	 * Returns a description of the holder for operators.
	 * @param thread the holding thread of this instance, {@code null} if it is not known
	 */
	static String heldBy(LockHolder holder, @Nullable String thread) {
		return "The holder is " + holder.instance() + ((thread != null) ? " (" + thread + ")" : "");
	}

	/** Returns a section as a member of a deadlock, without its key. */
	static Deadlock.Member member(CriticalSection section, String instance) {
		return new Deadlock.Member(section.request().name(), LockKeyDisplay.FINGERPRINT.text(section.key()), instance);
	}

	/** Returns the description of a lock that any instance holds. */
	static String describe(Deadlock.Member member) {
		return "'" + member.name() + "' (key " + member.fingerprint() + "), held by " + member.instance();
	}

	/** Returns the exception for a holder that has lost its lock. */
	static LockLostException lostException(CriticalSection section, long now) {
		return new LockLostException(loss(section, now)
				+ ". Another holder may have been active; resources that check the fencing token reject writes with "
				+ section.token + " once they have seen a larger one.", null, section.request().name());
	}

	/** Returns the exception for a nested acquisition of a lost lock. */
	static LockLostException notReentered(CriticalSection section, long now) {
		return LockLosses.notBegun(
				"Lock " + section.describe() + " was not acquired again by a nested call, because it was lost: "
						+ why(section, now)
						+ ". The nested call did not run. Let the outer call finish, and verify its outcome.",
				section.request().name());
	}

	static LockStoreException notExtended(CriticalSection section, LockStoreException failure) {
		return new LockStoreException("Lock " + section.describe() + " not extended: " + failure.getMessage(), failure,
				failure.isRetryable(), section.request().name());
	}

	/** Returns a sentence about the loss, without the final period. */
	static String loss(CriticalSection section, long now) {
		return "Lock " + section.describe() + " was lost after " + duration(section.heldUntilLost(now)) + ": "
				+ why(section, now);
	}

	private static String why(CriticalSection section, long now) {
		Reason reason = section.loss;
		if (reason == Reason.NOT_HELD) {
			return "the store reports that it is no longer held";
		}
		if (reason == Reason.REVOKED) {
			return "an operator revoked it";
		}
		if (reason == Reason.SHUTDOWN) {
			return "its registry was closed";
		}
		Duration longest = section.renewer.reachedMaxHold(now);
		if (longest != null) {
			return "it reached its max-hold of " + duration(longest);
		}
		return "its lease of " + duration(Duration.ofNanos(section.grant.lease))
				+ " expired without a successful renewal";
	}

	/** Returns who acquired the section, for the end of a sentence. */
	static String acquiredBy(CriticalSection section) {
		return ((section.thread() != null) ? "by " : "") + thread(section);
	}

	static String thread(CriticalSection section) {
		Thread thread = section.thread();
		return (thread != null) ? "thread " + thread.getName() : "asynchronously";
	}

	/** Returns the holder of a section in the form used by stores. */
	static LockHolder holder(CriticalSection section, String instance, long now) {
		return new LockHolder(instance, section.token, section.heldFor(now), section.validFor(now))
			.withMaxHolders(section.request().maxHolders());
	}

	static void ownerGone(CriticalSection section, Thread thread) {
		logger.warn(LoggingListener.ABANDONED,
				"Thread '{}' has ended without releasing lock '{}': its lease is no longer renewed. "
						+ "Next step: close leases in a finally block or with try-with-resources",
				thread.getName(), section.request().name());
	}

	static void renewalFailed(CriticalSection section, LockStoreException failure, long now) {
		logger.info(LoggingListener.RENEWAL_FAILED,
				"Renewing lock {} failed; its lease is valid for another {}: {}. Retrying until then",
				section.describe(), duration(section.validFor(now)), failure.getMessage());
	}

	static void renewedAgain(CriticalSection section) {
		logger.info(LoggingListener.RENEWED, "Lock {} is renewed again", section.describe());
	}

	static void unconfirmed(CriticalSection section, LockStoreException failure) {
		logger.info(LoggingListener.RELEASE_FAILED,
				"Releasing lock {} was not confirmed. It is free when its lease ends at the latest: {}",
				section.describe(), failure.getMessage());
	}

	static void logLoss(CriticalSection section, long now) {
		// A call that hangs may reach its maximum hold time before it is overdue.
		HolderStackTrace stack = (section.renewer.reachedMaxHold(now) != null) ? HolderStackTrace.of(section) : null;
		logger.warn(
				LoggingListener.LOST, loss(section, now) + ". Its token is " + section.token + ", and it was acquired "
						+ acquiredBy(section) + ". See " + Guides.URL + "production/troubleshooting.md#a-lock-was-lost",
				stack);
	}

	/**
	 * Logs that a lock is held for too long.
	 * @param others the number of overdue holds of that name that are not logged yet
	 */
	static void overdue(CriticalSection section, int others, long now) {
		DeclaringMethod method = section.request().options().declaredBy();
		String message = "Lock " + section.describe() + " has been held for " + duration(section.heldFor(now))
				+ ((method != null) ? " by " + method.location() : "") + ", and may be stuck. Its token is "
				+ section.token + ", and it was acquired " + acquiredBy(section) + ". "
				+ ((others > 0) ? "Further overdue locks with this name: " + others + ". " : "")
				+ "If this duration is normal, raise " + warnAfterSetting(section.request().name()) + " (now "
				+ duration(section.waiter.call.warnAfter().time()) + "). Otherwise see " + Guides.URL
				+ "production/troubleshooting.md#a-lock-is-stuck";
		logger.warn(LoggingListener.OVERDUE, message, HolderStackTrace.of(section));
	}

	/** Other names would need an escaping that depends on the property source. */
	private static String warnAfterSetting(String name) {
		if (name.matches("[a-z][a-z0-9-]*")) {
			return "distributed-lock.locks." + name + ".warn-after";
		}
		return name.matches("[\\w./-]+") ? "distributed-lock.locks[" + name + "].warn-after" : "the lock's warnAfter";
	}

}
