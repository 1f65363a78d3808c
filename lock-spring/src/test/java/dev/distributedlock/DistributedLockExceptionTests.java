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
package dev.distributedlock;

import java.util.stream.Stream;

import dev.distributedlock.internal.Causes;
import dev.distributedlock.internal.call.LockLosses;
import dev.distributedlock.support.LockRetryPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the classification of exceptions.
 */
class DistributedLockExceptionTests {

	static Stream<Arguments> failures() {
		return Stream.of(Arguments.of(new LockBusyException("busy"), true, true),
				Arguments.of(new TooManyWaitersException("full", "orders"), true, true),
				Arguments.of(LockStoreException.retryable("down"), true, true),
				Arguments.of(LockLosses.notBegun("lost", "orders"), true, true),
				Arguments.of(LockStoreException.nonRetryable("password"), false, true),
				Arguments.of(new LockLostException("lost"), false, true),
				Arguments.of(new LockShutdownException("closed"), false, true),
				Arguments.of(new LockInterruptedException("interrupted"), false, true),
				Arguments.of(new LockDeadlockException("deadlock"), false, true),
				Arguments.of(new StaleTokenException("stale", "orders", 1, 2L), false, true),
				Arguments.of(new InvalidLockKeyException("blank"), false, false));
	}

	@ParameterizedTest
	@MethodSource("failures")
	void failureIsClassified(DistributedLockException failure, boolean retryable, boolean temporary) {
		assertThat(new LockRetryPredicate().test(failure)).isEqualTo(retryable);
		assertThat(new LockRetryPredicate()).rejects(new RuntimeException(failure), LockLosses.outOfBody(failure));
		assertThat(DistributedLockException.hasTemporaryCause(new RuntimeException(failure))).isEqualTo(temporary);
	}

	@Test
	void cycleOfOtherCausesIsNotTemporary() {
		Exception first = new Exception();
		assertThat(DistributedLockException.hasTemporaryCause(first.initCause(new Exception(first)))).isFalse();
	}

	@Test
	void circularCausesAreSearchedOnce() {
		Exception inner = new Exception();
		Exception outer = new Exception(inner);
		inner.initCause(outer);
		assertThat(DistributedLockException.hasTemporaryCause(outer)).isFalse();
		assertThat(Causes.root(outer)).isSameAs(inner);
	}

}
