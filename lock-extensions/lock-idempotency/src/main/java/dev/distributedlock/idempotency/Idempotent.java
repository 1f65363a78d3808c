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
package dev.distributedlock.idempotency;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.interceptor.declaration.LockedByRow;

import org.springframework.core.annotation.AliasFor;
import org.springframework.transaction.annotation.Transactional;

/**
 * Runs a transactional method once for each key. A repeated call gets the result of the
 * first call.
 *
 * <pre>
 * &#64;Transactional
 * &#64;Idempotent(name = "payments", key = "#key")
 * public Receipt pay(String key, Payment payment) { ... }
 * </pre>
 * <p>
 * The result is committed atomically with the method's writes to the same database.
 * External side effects are not covered, so pass the same key to a payment provider.
 * <p>
 * The row of the result is inserted before the method runs, so a call that arrives while
 * the first one is in progress waits for it, at any isolation level. A call with the same
 * key but different arguments, or from a different user or tenant, is rejected with an
 * {@link IdempotencyMismatchException}. If the method throws an exception, its
 * transaction is rolled back unless {@link Transactional#noRollbackFor()} names it, and
 * the next call runs the method again.
 * <p>
 * A repeated call passes the same advice as the first one, and gets the stored result in
 * place of the method's body. A {@link DistributedLock} on the same method is acquired
 * before the transaction begins, also for a repeated call.
 * <p>
 * Arguments are compared by their runtime classes and their fields, at any depth and
 * regardless of Jackson annotations and settings. Collections are compared by their
 * elements, sets and maps in any order. Static fields are not compared, nor are transient
 * fields without a getter and a setter. Lazy associations are not loaded. A signed-in
 * user is compared without the token and the session. A parameter that is not a value,
 * such as a servlet request or a stream, fails at startup. Such an object inside an
 * argument causes an {@link IllegalStateException} before the method runs. Use
 * {@link #ignore()} to leave a parameter or a field out.
 * <p>
 * A message of Spring Messaging, AMQP, Kafka or JMS is compared by its content, without
 * its headers, so a tenant in a header belongs in the key. Spring AMQP and Spring Kafka
 * do not redeliver a message whose call is rejected, unless it is one of a batch or the
 * call is not made on the listener's thread. A parameter for manual acknowledgments fails
 * at startup.
 * <p>
 * Short arguments can be recovered from their stored digests unless
 * {@code distributed-lock.secret} is set.
 * <p>
 * The result is stored as unencrypted JSON, including fields without a getter, and
 * repeated calls get a copy. If that copy has the same JSON but differs by the same
 * comparison, a warning is logged. If there is no such copy, the first call still commits
 * and returns its result, and repeated calls fail with a
 * {@link ResultNotReplayableException}. They also do if the result contains a JPA entity,
 * a projection or an association that is not loaded. Return types that are known not to
 * be restorable, such as entities, fail at startup. A {@code ResponseEntity} is replayed
 * with its status, its body and its headers, except for cookies.
 */
@Target({ ElementType.METHOD, ElementType.ANNOTATION_TYPE })
@Retention(RetentionPolicy.RUNTIME)
@Documented
@LockedByRow
public @interface Idempotent {

	/**
	 * The namespace of the keys, as in {@link DistributedLock#name()}. Must be unique to
	 * the method.
	 * @return the name
	 */
	@AliasFor(annotation = LockedByRow.class, attribute = "name")
	String name();

	/**
	 * The expression for the key that identifies a call, as in
	 * {@link DistributedLock#key()}. If clients choose the key, it should also include
	 * the user's identity.
	 * @return the expression
	 */
	@AliasFor(annotation = LockedByRow.class, attribute = "key")
	String key();

	/**
	 * How long a repeated call waits for the first one, as in
	 * {@link DistributedLock#waitTime()}.
	 * @return the wait time
	 */
	@AliasFor(annotation = LockedByRow.class, attribute = "waitTime")
	String waitTime() default "10s";

	/**
	 * How long the result is retained, written as {@code 24h}, {@code 7d}, {@code PT24H}
	 * or <code>${...}</code>. After that, a call with the same key runs the method again.
	 * If results contain personal data, retain them only as long as clients may retry
	 * their requests.
	 * @return the retention time, at least one second
	 */
	String retention() default "24h";

	/**
	 * The parameters and fields that may differ in a repeated call, such as a field that
	 * defaults to the current time. Each path is written as the log of a rejected call
	 * shows it: the name of a parameter, followed by names of fields, without indexes or
	 * keys of maps, as in {@code order.lines.added}. Everything below a path is left out,
	 * too. A path that cannot exist fails at startup.
	 * <p>
	 * A call that differs only there gets the result of the first one. The signed-in user
	 * is always compared, and the {@linkplain #key() key} is not affected.
	 * @return the paths
	 */
	String[] ignore() default {};

}
