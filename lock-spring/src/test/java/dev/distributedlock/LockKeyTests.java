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

import java.io.File;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

import com.sun.management.ThreadMXBean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.security.authentication.TestingAuthenticationToken;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class LockKeyTests {

	@Test
	void partsAreJoined() {
		assertThat(LockKey.of("orders", 42).value()).isEqualTo("orders:42");
		assertThat(LockKey.of("orders", UUID.fromString("00000000-0000-0000-0000-000000000001"), TimeUnit.DAYS).value())
			.isEqualTo("orders:00000000-0000-0000-0000-000000000001:DAYS");
	}

	@Test
	void appendingAPartEqualsBuildingTheKeyFromAllParts() {
		assertThat(LockKey.of("a:b").with("c:d")).isEqualTo(LockKey.of("a:b", "c:d"));
		assertThat(LockKey.of("a", "b").with(42)).isEqualTo(LockKey.of("a", "b", 42));
		assertThat(LockKey.of("a", "b").with(Long.MIN_VALUE)).isEqualTo(LockKey.of("a", "b", Long.MIN_VALUE));
		assertThatExceptionOfType(InvalidLockKeyException.class)
			.isThrownBy(() -> LockKey.of("x".repeat(LockKey.MAX_BYTES - 1)).with(10L));
		assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> LockKey.of("a").with(" "));
		assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> LockKey.of("a").with("x".repeat(511)))
			.withMessageContaining("513");
	}

	@Test
	void keyStandsForItsParts() {
		LockKey key = LockKey.of("a:b", 1);
		assertThat(LockKey.of(key)).isEqualTo(key);
		assertThat(LockKey.of("orders", key, "c")).isEqualTo(LockKey.of("orders", "a:b", 1, "c"));
		assertThat(LockKey.of("orders").with(key)).isEqualTo(LockKey.of("orders", "a:b", 1));
	}

	@Test
	void equalPartsAreEqualKeys() {
		assertThat(LockKey.of("orders", 42)).isEqualTo(LockKey.of("orders", "42"))
			.hasSameHashCodeAs(LockKey.of("orders", 42L));
		assertThat(LockKey.of("orders", 42)).isNotEqualTo(LockKey.of("orders", 43));
	}

	@Test
	void separatorBracesAndControlCharactersAreEscaped() {
		assertThat(LockKey.of("a:b", "c{d}%\r\n\u0000").value()).isEqualTo("a%3Ab:c%7Bd%7D%25%0D%0A%00");
		assertThat(LockKey.of("a:b", "c")).isNotEqualTo(LockKey.of("a", "b:c"));
	}

	@Test
	void differentPartsNeverGiveTheSameKey() {
		Random random = new Random(11);
		String alphabet = "ab:%{}3A\n,\"\u00e9";
		Map<String, List<String>> seen = new HashMap<>();
		for (int i = 0; i < 50_000; i++) {
			List<String> parts = new ArrayList<>();
			for (int part = 0; part <= random.nextInt(3); part++) {
				StringBuilder text = new StringBuilder();
				for (int c = 0; c <= random.nextInt(3); c++) {
					text.append(alphabet.charAt(random.nextInt(alphabet.length())));
				}
				parts.add(text.toString().isBlank() ? "x" : text.toString());
			}
			String key = LockKey.of(parts.get(0), parts.subList(1, parts.size()).toArray()).value();
			assertThat(seen.putIfAbsent(key, parts)).as(key).isIn(null, parts);
		}
	}

	@Test
	void keyStringIsParsedBack() {
		LockKey key = LockKey.of("a:b", "ü 😀");
		assertThat(LockKey.parse(key.value())).isEqualTo(key);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", " ", "a\nb", "a{b}" })
	void invalidKeyStringIsNotParsed(String text) {
		assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> LockKey.parse(text));
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "   ", "\t" })
	void blankPartIsRejected(String part) {
		assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> LockKey.of("orders", part))
			.withMessageContaining("blank");
	}

	@ParameterizedTest
	@MethodSource("notOneValue")
	void onlySingleValuesAreAccepted(Object part) {
		assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> LockKey.of("orders", part));
	}

	static List<Object> notOneValue() {
		return List.of(List.of(1, 2), Map.of(1, 2), new int[] { 1 }, new Object(), new LockKeyTests());
	}

	@ParameterizedTest
	@MethodSource("textsWithIdentityHashes")
	void identityBasedStringIsRejected(Object part) {
		assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> LockKey.of("orders", part));
	}

	static List<Object> textsWithIdentityHashes() {
		return List.of(new Line("1", new Item()), new Line("1", (Supplier<String>) () -> ""), "digest-[B@1b2c3d",
				"of com.example.Item@1b2c3d", "Command(order=Shop$Order@40fa8766)", new ReentrantLock(),
				List.of(new Item()).toString(), new Numbered());
	}

	@ParameterizedTest
	@MethodSource("textsThatDependOnTheInstance")
	void stringThatDiffersBetweenInstancesIsRejected(Object part, String remedy) {
		assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> LockKey.of("orders", part))
			.withMessageContaining(remedy);
	}

	static List<Arguments> textsThatDependOnTheInstance() {
		return List.of(Arguments.of(new Date(0), "toInstant()"), Arguments.of(new Timestamp(0), "toInstant()"),
				Arguments.of(new java.sql.Date(0), "toLocalDate()"),
				Arguments.of(new GregorianCalendar(), "toInstant()"), Arguments.of(TimeZone.getDefault(), "getID()"),
				Arguments.of(InetAddress.getLoopbackAddress(), "getHostAddress()"),
				Arguments.of(Thread.currentThread(), "task"), Arguments.of(new CompletableFuture<>(), "task"),
				Arguments.of(ByteBuffer.allocate(1), "size"),
				Arguments.of(new Dated("1", List.of(new Date(0))), "toInstant()"),
				Arguments.of(OffsetDateTime.now(), "toInstant()"), Arguments.of(ZonedDateTime.now(), "toInstant()"),
				Arguments.of(((Runnable) () -> {
				}).getClass(), "proxy"), Arguments.of(new TestingAuthenticationToken("sam", "secret"), "name"));
	}

	/** Java 19 changed the string form of many such numbers. */
	@Test
	void floatingPointNumbersAreTheSameOnAllJavaVersions() {
		assertThat(LockKey.of("orders", 1234567890123456789.0).value()).isEqualTo("orders:1234567890123456800");
		assertThat(LockKey.of("orders", 2e23).value()).isEqualTo("orders:200000000000000000000000");
		assertThat(LockKey.of("orders", 1.1e-7f).value()).isEqualTo("orders:0.00000011");
		assertThat(LockKey.of("orders", Double.MIN_VALUE)).isEqualTo(LockKey.of("orders", new BigDecimal("5E-324")));
		assertThat(LockKey.of("orders", -0.0)).isEqualTo(LockKey.of("orders", 0));
	}

	@Test
	void equivalentValuesHaveTheSameKey() {
		assertThat(LockKey.of("orders", new byte[] { 1, (byte) 0xab })).isEqualTo(LockKey.of("orders", "01ab"));
		assertThat(LockKey.of("orders", "x7".toCharArray())).isEqualTo(LockKey.of("orders", "x7"));
		assertThat(LockKey.of("orders", Optional.of(OptionalLong.of(5)))).isEqualTo(LockKey.of("orders", 5));
		assertThat(LockKey.of("orders", new BigDecimal("1.00"))).isEqualTo(LockKey.of("orders", new BigDecimal("1.0")))
			.isEqualTo(LockKey.of("orders", 1));
		assertThat(LockKey.of("orders", 42.0)).isEqualTo(LockKey.of("orders", 42.0f))
			.isEqualTo(LockKey.of("orders", 42));
		assertThat(LockKey.of("orders", 1.25E10)).isEqualTo(LockKey.of("orders", 12_500_000_000L));
		assertThat(LockKey.of("orders", Double.NaN)).isEqualTo(LockKey.of("orders", "NaN"));
		assertThat(LockKey.of("orders", new BigDecimal("1E+2"))).isEqualTo(LockKey.of("orders", 100));
		assertThat(LockKey.of("orders", new BigDecimal("1E+999999999")))
			.isEqualTo(LockKey.of("orders", "1E+999999999"));
		assertThat(LockKey.of("files", Path.of("in", "1.csv")))
			.isEqualTo(LockKey.of("files", "in" + File.separator + "1.csv"));
		assertThat(LockKey.of("orders", new OrderId(42))).isEqualTo(LockKey.of("orders", 42));
		assertThat(LockKey.of("trees", new Tree("1", null)).value()).isEqualTo("trees:(1,null)");
	}

	@ParameterizedTest
	@ValueSource(strings = { "alice@example.org", "pat.Lee@cafe", "pat.Lee@cafe.example", "@", "a@", "@babe", "Me@1",
			"com.example.Item@sha256", "com.example.Worker@3f2a9b8c7d1e", "x[B]@1", "app@host/1" })
	void userStringsAreNotMistakenForIdentityHashes(String text) {
		assertThat(LockKey.stringOf(text)).isEqualTo(text);
		assertThat(LockKey.stringOf(new Line(text, text))).contains(text);
	}

	/** A quadratic cost would grow by a factor of 100. */
	@Test
	void costOfADigestGrowsWithItsParts() {
		bytesAllocatedForDigest(1);
		assertThat(bytesAllocatedForDigest(5000)).isLessThan(25 * bytesAllocatedForDigest(500));
	}

	private static long bytesAllocatedForDigest(int parts) {
		ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
		Object[] keys = Collections.nCopies(parts, LockKey.of("orders", 1_000_000)).toArray();
		long before = threads.getCurrentThreadAllocatedBytes();
		assertThat(LockKey.digest("batch", keys)).hasSize(43);
		return threads.getCurrentThreadAllocatedBytes() - before;
	}

	@Test
	void digestShortensLongValues() {
		String url = "https://example.org/" + "x".repeat(600);
		assertThat(LockKey.of("pages", LockKey.digest(url)).value()).hasSize(6 + 43).matches("pages:[\\w-]+");
		assertThat(LockKey.digest("abc")).isEqualTo("ungWv48Bz-pBQUDeXa4iI7ADYaOWF3qctBD_YfIAFa0");
		assertThat(LockKey.digest("a", "b")).isEqualTo(LockKey.digest("a", "b"))
			.isNotEqualTo(LockKey.digest("a:b"))
			.isNotEqualTo(LockKey.digest("ab"));
		assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> LockKey.digest("a\uD800"));
		assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> LockKey.digest(new Item()));
	}

	@Test
	void messagesDoNotShowTheValue() {
		assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> LockKey.of("secret".repeat(100)))
			.withMessageContainingAll("too long", "600", "512")
			.withMessageNotContaining("secret");
		assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> LockKey.of("secret\uD800"))
			.withMessageNotContaining("secret");
		assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> LockKey.parse("secret{}"))
			.withMessageNotContaining("secret");
	}

	@Test
	void blankRequestNameIsReportedAsAName() {
		assertThatIllegalArgumentException().isThrownBy(() -> LockRequest.of(" ", "x")).withMessageContaining("'name'");
	}

	@Test
	void nullPartIsRejected() {
		@Nullable Object[] parts = { null };
		assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> LockKey.of("orders", parts))
			.withMessageContaining("null");
	}

	@Test
	void malformedUtf16IsRejectedBecauseItWouldAliasAnotherKey() {
		assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> LockKey.of("s\uD800"))
			.withMessageContaining("surrogate");
	}

	@Test
	void lengthIsLimitedInBytes() {
		assertThat(LockKey.of("x".repeat(512)).value()).hasSize(512);
		assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> LockKey.of("x".repeat(513)));
		assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> LockKey.of("\u00e9".repeat(257)))
			.withMessageContaining("514");
	}

	@Test
	void keyIsValidExactlyIfItIsEncodableAndFits() {
		Random random = new Random(5);
		String[] pieces = { "a", "\u007f\u0080", "\u07ff", "\u0800", "\uffff", "\ud83d\ude00", "\ud83d", "\ude00" };
		String[] ends = { "", "", "\ude00", "\ud83d" };
		Map<Boolean, Integer> seen = new HashMap<>();
		for (int i = 0; i < 20_000; i++) {
			// The last two pieces are rare, as they are malformed unless they happen to
			// be adjacent.
			StringBuilder text = new StringBuilder("k");
			int length = random.nextInt(400);
			while (text.length() < length) {
				text.append(pieces[random.nextInt((random.nextInt(200) == 0) ? 8 : 6)]);
			}
			text.append(ends[random.nextInt(ends.length)]);
			boolean expected = isAcceptedByEncoder(text.toString().replace("\u007f", "%7F").replace("\u0080", "%80"));
			assertThat(isKey(text.toString())).as(text.toString()).isEqualTo(expected);
			seen.merge(expected, 1, Integer::sum);
		}
		assertThat(seen.values()).hasSize(2).allMatch((count) -> count > 1000);
	}

	private static boolean isAcceptedByEncoder(String text) {
		try {
			return StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text)).remaining() <= LockKey.MAX_BYTES;
		}
		catch (CharacterCodingException ex) {
			return false;
		}
	}

	private static boolean isKey(String text) {
		try {
			LockKey.of(text);
			return true;
		}
		catch (InvalidLockKeyException ex) {
			return false;
		}
	}

	static class Item {

	}

	record Line(String sku, Object item) {
	}

	record OrderId(long value) {
	}

	record Dated(String id, List<Date> days) {
	}

	record Tree(String id, @Nullable Tree parent) {
	}

	static final class Numbered extends Number {

		@Override
		public int intValue() {
			return 1;
		}

		@Override
		public long longValue() {
			return 1;
		}

		@Override
		public float floatValue() {
			return 1;
		}

		@Override
		public double doubleValue() {
			return 1;
		}

	}

}
