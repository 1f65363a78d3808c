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
package dev.distributedlock.interceptor;

import java.time.DayOfWeek;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.annotation.DistributedLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests the values that an expression converts to strings or hash codes.
 */
class KeyExpressionValuesTests {

	@Test
	void listInAStringIsWrittenAsInARecord() {
		assertThat(key("concatenated", List.of("a", "b"))).isEqualTo("x-[a,b]");
		assertThat(key("concatenated", List.of("a,b"))).isEqualTo("x-['a,b']");
		assertThat(key("concatenated", new int[] { 2, 1 })).isEqualTo("x-[2,1]");
	}

	static Stream<Arguments> unstable() {
		return Stream.of(Arguments.of("method", Optional.of(1), "Optional"),
				Arguments.of("property", Optional.of(1), "Optional"),

				Arguments.of("property", new Object(), "identity hash"),
				Arguments.of("argument", List.of(new Object()), "identity hash"),
				Arguments.of("hash", List.of(DayOfWeek.MONDAY), "hash code"),
				Arguments.of("hash", Map.of(1, DayOfWeek.MONDAY), "hash code"),
				Arguments.of("hash", Optional.of(DayOfWeek.MONDAY), "hash code"),
				Arguments.of("hash", new String[] { "a" }, "hash code"));
	}

	@ParameterizedTest
	@MethodSource("unstable")
	void valueThatDiffersBetweenInstancesIsRejected(String method, Object value, String reason) {
		assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> key(method, value))
			.withMessageContaining(reason);
	}

	@ParameterizedTest
	@ValueSource(strings = { "method", "argument" })
	@ExtendWith(OutputCaptureExtension.class)
	void stringFormOfARecordCausesAWarning(String method, CapturedOutput output) {
		key(method, new OrderId(7));
		assertThat(output).containsOnlyOnce("renaming that record");
	}

	private static String key(String method, Object value) {
		return new ColdAndWarmKey(new Keys(), method).warm(new Object[] { value }).value();
	}

	public record OrderId(long number) {
	}

	/** After {@code length()}, the key itself no longer shows the mistake. */
	public static class Keys {

		@DistributedLock(key = "'x-' + #value")
		public void concatenated(Object value) {
		}

		@DistributedLock(key = "#value.toString().length()")
		public void method(Object value) {
		}

		@DistributedLock(key = "#value.toString.length()")
		public void property(Object value) {
		}

		@DistributedLock(key = "T(java.util.Objects).toString(#value).length()")
		public void argument(Object value) {
		}

		@DistributedLock(key = "T(java.util.Objects).hashCode(#value)")
		public void hash(Object value) {
		}

	}

}
