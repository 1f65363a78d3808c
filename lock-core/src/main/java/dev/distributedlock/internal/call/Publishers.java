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
package dev.distributedlock.internal.call;

import java.util.Arrays;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * Recognizes results that do nothing until they are subscribed to. Their types are listed
 * by name, because their libraries are optional.
 */
public final class Publishers {

	private static final Set<String> TYPES = Set.of("java.util.concurrent.Flow$Publisher",
			"org.reactivestreams.Publisher", "io.smallrye.mutiny.Uni", "io.smallrye.mutiny.Multi",
			"kotlinx.coroutines.flow.Flow", "io.reactivex.rxjava3.core.ObservableSource",
			"io.reactivex.rxjava3.core.SingleSource", "io.reactivex.rxjava3.core.MaybeSource",
			"io.reactivex.rxjava3.core.CompletableSource");

	/** Constants, and hot sources: a subscription to them starts no work. */
	private static final Set<String> WITHOUT_WORK = Set.of("reactor.core.Fuseable$ScalarCallable",
			"reactor.core.publisher.Sinks$Many", "reactor.core.publisher.Sinks$Empty",
			"kotlinx.coroutines.flow.SharedFlow", "java.util.concurrent.SubmissionPublisher");

	private static final ClassValue<Boolean> STARTS_WORK = new ClassValue<>() {

		@Override
		protected Boolean computeValue(Class<?> type) {
			return includes(type) && !isOneOf(type, WITHOUT_WORK);
		}

	};

	private Publishers() {
	}

	/**
	 * Returns whether a type is a publisher.
	 * @param type the type
	 * @return {@code true} for the types of the common reactive libraries
	 */
	public static boolean includes(Class<?> type) {
		return isOneOf(type, TYPES);
	}

	private static boolean isOneOf(@Nullable Class<?> type, Set<String> names) {
		return type != null && (names.contains(type.getName()) || isOneOf(type.getSuperclass(), names)
				|| Arrays.stream(type.getInterfaces()).anyMatch((contract) -> isOneOf(contract, names)));
	}

	/**
	 * Refuses the result of a block of code if all of its work would run without the
	 * lock.
	 * @param result the result
	 * @param lockName the name of the lock
	 * @throws IllegalStateException if it is a publisher that starts work
	 */
	// Locking each subscription would separate it from what the block has already read,
	// and keeping the lock for a subscription that never comes would leak it.
	public static void refuse(@Nullable Object result, String lockName) {
		if (result != null && STARTS_WORK.get(result.getClass())) {
			throw new IllegalStateException("The code under the lock '" + lockName + "' has run, but returned a "
					+ result.getClass().getName() + ", whose work would run without the lock. Next step: move the "
					+ "code to a @DistributedLock method that declares Mono, Flux or Flow as its return type, or "
					+ "return toFuture() of a Mono. If that work needs no lock, create the publisher outside the lock");
		}
	}

}
