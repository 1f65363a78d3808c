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

import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Pins the format of keys. If a row changes, instances of two versions no longer exclude
 * each other.
 */
class KeyFormatTests {

	static Stream<Arguments> keys() {
		return Stream.of(Arguments.of(new Card("1234"), "1234"),
				Arguments.of(new One(Optional.of(LockKey.of("a", "b:c"))), "a:b%3Ac"),
				Arguments.of(new One("a:b"), "a%3Ab"), Arguments.of(Map.entry(Map.entry(1, 2), 3), "((1,2),3)"),
				Arguments.of(new One(new ArrayDeque<>(List.of(2, 1))), "[2,1]"),
				Arguments.of("a:b{c}%", "a%3Ab%7Bc%7D%25"), Arguments.of(new BigDecimal("1.50"), "1.5"),
				Arguments.of(DayOfWeek.MONDAY, "MONDAY"), Arguments.of(new byte[] { 1, -1 }, "01ff"),
				Arguments.of(new Two("eu", 7), "(eu,7)"), Arguments.of(new One(new One("a,b")), "a,b"),
				Arguments.of(new Two(new Two(new One(1), 2.0), Optional.of('c')), "((1,2),c)"),
				Arguments.of(new Two(null, "null"), "(null,'null')"),
				Arguments.of(new Two("", "it's, ok"), "('','it''s, ok')"),
				Arguments.of(new One(List.of(new Two(2, 1), 0)), "[(2,1),0]"),
				Arguments.of(new Two(new LinkedHashSet<>(List.of("b", "a")), new int[] { 2, 1 }), "([a,b],[2,1])"),
				Arguments.of(new One(Map.of("b", new Two(1, 2), "a", List.of())), "[a=[],b=(1,2)]"));
	}

	@ParameterizedTest
	@MethodSource("keys")
	void formatDoesNotChange(Object part, String expected) {
		assertThat(LockKey.of("pay", part).value()).isEqualTo("pay:" + expected);
	}

	@Test
	void digestDoesNotChange() {
		assertThat(LockKey.digest("pay", new Two("eu", 7))).isEqualTo("tpOyGaD7lhimRcr_0MyQrTSmsc7Q5daotsvs6avLYn0");
	}

	/** Such a digest is the ID of a stored result whose key is a collection. */
	@Test
	void digestOfAListDoesNotChange() {
		assertThat(LockKey.digest(LockKey.of("pay", 1), LockKey.of("pay", "a:b"), LockKey.of("pay", "ä")))
			.isEqualTo("IcJLjzd1kwfzASi3fdjyB-8mXCTfvfesKa7uAlIFTww");
		assertThat(LockKey.digest("pay", LongStream.range(0, 1000).boxed().toArray()))
			.isEqualTo("n0K6HSZRQts8j_W0BLKJe6Wgg5yhd3ZJSqZtTczdZCA");
		assertThat(LockKey.digest("pay", new One(List.of(2, "a,b")), "c:d", new byte[] { 1, -1 }))
			.isEqualTo("4GX5WdGgObnOAI9i20a8Y4eqUGzR-wzIwW8xdR6Tm-M");
	}

	@Test
	void differentValuesHaveDifferentKeys() {
		List<Object> atoms = Arrays.asList(null, "null", "", "'", "''", "a", "a,a", "a','a", "(a", "a)", "[]", "[a]",
				"a=a", "(a,a)", List.of(), List.of(""), List.of("a"), Map.of("a", "a"), List.of("a=a"));
		List<Object> values = new ArrayList<>(atoms);
		atoms.forEach((first) -> atoms.forEach((second) -> values.add(new Two(first, second))));
		assertThat(values.stream()
			.flatMap((first) -> atoms.stream().map((second) -> LockKey.of(new Two(first, second))))
			.distinct()
			.count()).isEqualTo(values.size() * atoms.size());
	}

	@Test
	void componentThatIdentifiesNothingIsRejected() {
		List<Object> cycle = new ArrayList<>();
		cycle.add(cycle);
		for (Object part : List.of(new One(null), new One(" "), new One(cycle), new Two(1, new Object()),
				new Two(1, List.of(new Date())))) {
			assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> LockKey.of(part));
		}
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void javaNameInAKeyIsReportedOnce(CapturedOutput output) {
		assertThat(LockKey.of(new Daily(), new Daily()).value()).isEqualTo("Daily[]:Daily[]");
		assertThat(output).containsOnlyOnce(Daily.class.getName());
	}

	record Daily() {
	}

	record Card(String number) {

		@Override
		public String number() {
			return "****";
		}

	}

	record One(Object value) {
	}

	record Two(Object first, Object second) {
	}

}
