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
package dev.distributedlock.comparison;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockDeadlockException;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.TooManyWaitersException;
import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.idempotency.IdempotencyMismatchException;
import dev.distributedlock.interceptor.InvalidLockDeclarationException;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.OptimisticLockingFailureException;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The warnings and exceptions with which the library deliberately differs from the plain
 * aspect, each with its reason. {@code docs/migration/comparison.md} lists them for
 * users.
 */
enum Difference {

	/** Such a type usually does its work after the lock is released. */
	LAZY_RETURN_TYPE(InvalidLockDeclarationException.class, "released before the work is done"),

	/**
	 * The class does not show that all callers hold the lock, and usually they do not.
	 */
	SELF_INVOCATION(InvalidLockDeclarationException.class, "its own class calls it"),

	/** The library cannot tell whether another bean takes the lock. */
	DOUBTFUL_SELF_INVOCATION("calls its own locked methods"),

	/** They are almost always meant as one lock. */
	TWO_FORMS(InvalidLockDeclarationException.class, "do NOT exclude each other"),

	/** An instance without the blank would have other locks. */
	PADDED_NAME(InvalidLockDeclarationException.class, "invisible character"),

	/** The library cannot tell whether the remaining work needs the lock. */
	UNFINISHED_RESULT("would continue without the lock"),

	/**
	 * Saving such an entity loses an update, and the library cannot tell whether the
	 * method does so.
	 */
	ENTITY_READ_BEFORE_LOCK("after these entities were read"),

	/** Hibernate cannot tell a blind write from one that is based on the old value. */
	BLIND_WRITE(OptimisticLockingFailureException.class, "was read before its lock"),

	/** After a rename, old and new instances would not exclude each other. */
	CLASS_NAME_IN_KEY("contains the name of the class"),

	/** It looks like {@code Object.toString()}, with which each call has its own lock. */
	KEY_LIKE_IDENTITY_HASH(InvalidLockKeyException.class, "identity hash"),

	/** The method would run without any lock. */
	NO_KEYS(InvalidLockKeyException.class, "empty collection"),

	/** A client must not be able to fill the store with one request. */
	TOO_MANY_KEYS(InvalidLockKeyException.class, "max-keys"),

	/**
	 * A blank part is usually a missing value, and unrelated calls would share a lock.
	 */
	BLANK_KEY_PART(InvalidLockKeyException.class, "must not be blank"),

	/** A key must fit into each store. */
	LONG_KEY(InvalidLockKeyException.class, "the limit is 512"),

	/** One instant would have a different lock in each time zone. */
	KEY_WITH_TIME_ZONE(InvalidLockKeyException.class, "Use its toInstant()"),

	/** The type is a container, whose string form need not identify its content. */
	ITERABLE_KEY(InvalidLockKeyException.class, "it has several values"),

	/** A caller in the application gets another value or type from a repeated call. */
	INEXACT_REPLAY("has succeeded, but repeated calls will"),

	/** A repeated call would silently lose the value of the field. */
	IGNORED_RESULT_FIELD(InvalidLockDeclarationException.class, "cannot be restored from JSON"),

	/** A field that is hidden from JSON, such as a PIN, can distinguish two requests. */
	IGNORED_ARGUMENT_FIELD(IdempotencyMismatchException.class, "with different arguments"),

	/** The property may be misspelled, and the check does not look at subtypes. */
	KEY_PROPERTY_OF_SUBTYPE("a subclass that has this property"),

	/** The publisher cannot tell that its event was dropped. */
	SKIPPING_LISTENER("are skipped when their lock is busy"),

	/** An exclusive lock suggests a write, which JPA would silently discard. */
	READ_ONLY_TRANSACTION("their transaction is read-only"),

	/** It cannot be distinguished from a setting that has no effect. */
	UNKNOWN_PROPERTY("not used by this library"),

	/** Instances that guessed different locations would not exclude each other. */
	AMBIGUOUS_LOCATION(StoreStartupException.class, "uses another server or database"),

	/** Without the schedule, each instance could run the job in turn. */
	JOB_WITHOUT_SCHEDULE(InvalidLockDeclarationException.class, "has no @Scheduled"),

	/**
	 * A call of the registered task, as an admin page makes it, cannot be distinguished
	 * from the scheduler's, and each scheduled time has at most one run.
	 */
	REGISTERED_TASK_IS_A_RUN("call the method directly"),

	/** One busy lock must not occupy all threads of the web server. */
	REQUEST_THREAD_LIMIT(TooManyWaitersException.class, "request threads"),

	/** What the transaction has read may be older than the lock. */
	LOCK_INSIDE_TRANSACTION("inside transaction"),

	/**
	 * After an earlier release, the next holder would not see the uncommitted changes.
	 */
	HELD_UNTIL_COMMIT(LockBusyException.class, "not acquired within 5s"),

	/** The plain aspect releases the lock while the work of a future continues. */
	HELD_UNTIL_COMPLETION(LockBusyException.class, "not acquired within 5s"),

	/** The plain aspect releases the lock before a stream has begun its work. */
	HELD_WHILE_EMITTING(LockDeadlockException.class, "is held by the Flux or Flow"),

	/** One busy lock is about to starve unrelated requests of connections. */
	WAITERS_HOLD_CONNECTIONS("more than half of the 10 connections"),

	/**
	 * A holder that is blocked in {@code getConnection} while its waiters have all
	 * connections is almost always deadlocked, which stops all other requests.
	 */
	SUSPECTED_POOL_DEADLOCK(LockDeadlockException.class, "connection pool is deadlocked"),

	/**
	 * A caller that does not want to wait gets its result within the command timeout. The
	 * engine and the Redis client both apply that timeout, and either can be first.
	 */
	COMMAND_TIMEOUT(LockStoreException.class, "did not answer", "no response in time"),

	/** Operators need to know about timeouts, even if retries hide them from callers. */
	FAILING_STORE("The store 'redis' is failing");

	private final @Nullable Class<? extends Exception> exception;

	private final List<String> wordings;

	Difference(String warning) {
		this(null, warning);
	}

	Difference(@Nullable Class<? extends Exception> exception, String... wordings) {
		this.exception = exception;
		this.wordings = List.of(wordings);
	}

	boolean matches(String logLine) {
		return this.wordings.stream().anyMatch(logLine::contains);
	}

	void assertCaused(@Nullable Throwable failure) {
		assertThat(Stream.iterate(failure, Objects::nonNull, Throwable::getCause))
			.as("the failure for %s, and its causes", this)
			.anySatisfy((cause) -> assertThat(cause).isInstanceOf(this.exception)
				.message()
				.containsAnyOf(this.wordings.toArray(String[]::new)));
	}

}
