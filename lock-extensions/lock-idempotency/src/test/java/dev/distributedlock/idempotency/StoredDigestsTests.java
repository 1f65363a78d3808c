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

import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.security.Principal;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Currency;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.google.protobuf.StringValue;
import dev.distributedlock.LockKey;
import org.junit.jupiter.api.Test;

import org.springframework.http.MediaType;
import org.springframework.messaging.Message;
import org.springframework.messaging.support.GenericMessage;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.LinkedMultiValueMap;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Samples of the stored digests of arguments. {@link HibernateArgumentsTests} has those
 * with entities. The names of the nested classes and their fields are part of the
 * samples.
 */
class StoredDigestsTests {

	private static final String DIGESTS_ARE_FIXED = "Rows outlive a deployment, so retries with such an argument would "
			+ "be rejected. Revert the change: a changed digest needs a new version of the request digests";

	private static final Line TEA = new Line(1, new BigDecimal("1.50"));

	private static final Line MILK = new Line(2, null);

	@Test
	void records() {
		assertDigests(lines("order", new Order("a", List.of(TEA, MILK))), """
				value mpwhfoTqIPZ-N_8U
				value.id Zk_AqJJphjcfbsTQ
				value.lines HU8ekCOKeBRxhHrl
				value.lines.id 6t3_iUxTFsHsuFOY
				value.lines.price podJQIkebPEtf8Tz""");
		assertDigests(lines(new Order("a", List.of(TEA))), """
				value dYYOiCALFx4n4MZ3
				value.id Zk_AqJJphjcfbsTQ
				value.lines qDUFNGYp7lBMwwGH
				value.lines.id cuKKk94I3rBtaL0y
				value.lines.price _IRkj4ba_6LHswmh""");
	}

	@Test
	void ignoredPaths() {
		assertDigests(lines("order", new Order("a", List.of(TEA, MILK)), "value.id", "value.lines.price"), """
				value mpwhfoTqIPZ-N_8U
				value.lines HU8ekCOKeBRxhHrl
				value.lines.id 6t3_iUxTFsHsuFOY""");
		assertDigests(lines("any", Set.of(TEA, MILK), "value.price"), "value jWRs80CHUz-r3HJf");
	}

	@Test
	void beansWithInheritedHiddenAndCachedFields() {
		assertDigests(lines(List.of(new Bean(), new SpecialBean())), """
				value -wWaQFp5qkshhf5G
				value.hash qhCkdNgYOx1S7YIk
				value.name nFTkTwVe9JpqpqiX
				value.notes nRmlcE5mPMm2ju2V
				value.secret 817qWuNTgUG1ro1z
				value.urgent 3DfuK2E_BZ-qM6e8""");
	}

	@Test
	void declaredTypeArguments() {
		assertDigests(lines("generic", new Box<>(Map.of("a", new Line[] { TEA }), List.of(Map.of()))), """
				value mpwhfoTqIPZ-N_8U
				value.content -rSNb8fGmIkT-G3_
				value.content.id cuKKk94I3rBtaL0y
				value.content.price _IRkj4ba_6LHswmh
				value.more OHX9LJWvR6u2Kr93""");
		assertDigests(lines("raw", List.of(new Raw(List.of(new Raw(List.of("a")))))), """
				value qDUFNGYp7lBMwwGH
				value.parts vg9kAZEPau2UzQXj
				value.parts.parts a5qp2D2NIRhuBzsk""");
	}

	@Test
	void listsAndArrays() {
		assertDigests(
				lines(Arrays.asList(null, List.of(), List.of(1, List.of(2L)), new ArrayDeque<>(List.of("b", "a")))),
				"value ki30FHnIO8JdxhKj");
		assertDigests(lines(List.of(new int[] { 1, -1 }, new char[] { 'a' }, new double[][] { { 0.1 }, {} },
				new String[] { "a", null }, new byte[] { 1, -1 })), "value XBXlCR84q9If0DgW");
		assertDigests(lines(new Basket()), """
				value xvIEJJq3wFlQo269
				value.coupon Zk_AqJJphjcfbsTQ""");
	}

	@Test
	void sets() {
		assertDigests(lines(List.of(Set.of(), Set.of(TEA, MILK), Set.of(Set.of(1, 2), Set.of("a")))),
				"value tcM4ulzpn0xj_uQm");
		assertDigests(lines(numbers(1000)), "value KDeLorbWSX1tWdsq");
		assertDigests(lines(numbers(1001)), "value xcNt4iYKsCuWjiCa");
	}

	private static Set<Integer> numbers(int size) {
		return IntStream.range(0, size).boxed().collect(Collectors.toSet());
	}

	@Test
	void maps() {
		assertDigests(
				lines(List.of(Map.of(), Map.of("b", TEA, "a", Map.of(MILK, 1)), Collections.singletonMap(null, null))),
				"""
						value Z-t1coDF-eLWvKya
						value.id cuKKk94I3rBtaL0y
						value.price _IRkj4ba_6LHswmh""");
		assertDigests(lines(Map.of(new Bean(), 1, new Bean(), 2)), "value Fm9VDMBxsJg8D8tP");
		assertDigests(lines(new LinkedMultiValueMap<>(Map.of("a", List.of(1)))), "value hO7NJ8WOU3Zc3NWv");
	}

	@Test
	void viewsAndWrappers() {
		assertDigests(lines(List.of(Collections.unmodifiableList(new ArrayList<>(List.of(1))),
				Collections.unmodifiableSet(new HashSet<>(Set.of(1))),
				Collections.synchronizedMap(new TreeMap<>(Map.of(1, 2))), new TreeSet<>(Set.of(1, 2)).descendingSet())),
				"value 6lG3Lu2QJjhx-fud");
		assertDigests(lines(List.of(Optional.of("a"), Optional.empty(), new AtomicReference<>(1), Map.entry("a", 1))),
				"value qvGtwdy40lhfDi1b");
	}

	@Test
	void numbersOfEachType() {
		assertDigests(lines(List.of((byte) 1, (short) 2, 3, Long.MIN_VALUE, BigInteger.TEN.pow(30))),
				"value 6GcGJUgJ5nlJoSyk");
		assertDigests(lines(List.of(0.0, -0.0, 1.0, -0.1, 2e23, 0.1f, Double.MIN_VALUE, Double.MIN_NORMAL,
				Double.MAX_VALUE, Double.NaN, Double.NEGATIVE_INFINITY)), "value rcRS6Y1s_C8k8jfk");
		assertDigests(
				lines(List.of(new BigDecimal("0.00"), new BigDecimal("-1200.0"), new BigDecimal("1.50"),
						new BigDecimal("1E-9"), new BigDecimal("12345678901234567890.1000"))),
				"value PD5JrxsZ7pEWWnZk");
	}

	@Test
	void otherJdkValues() throws UnknownHostException {
		ZonedDateTime time = Instant.ofEpochSecond(1, 2).atZone(ZoneId.of("Europe/Paris"));
		assertDigests(lines(List.of(time, time.toInstant(), time.getZone(), LocalDate.of(2026, 1, 2),
				Duration.ofSeconds(90), Date.from(time.toInstant()), Timestamp.from(time.toInstant()),
				GregorianCalendar.from(time), TimeZone.getTimeZone("UTC"))), "value aCcCX8FCDAImuVgK");
		assertDigests(
				lines(List.of(true, 'c', DayOfWeek.MONDAY, new UUID(1, 2), Locale.GERMANY, URI.create("a:b"),
						OptionalInt.of(1), InetAddress.getByAddress(new byte[4]), ByteBuffer.wrap(new byte[] { 1 }))),
				"value A0J2UMnWgngFZklh");
		assertDigests(
				lines(List.of(Currency.getInstance("EUR"), Currency.getInstance("USD"), Currency.getInstance("EUR"))),
				"value 4ugl5fQibJgNdFWC");
	}

	@Test
	void strings() {
		assertDigests(lines(List.of("", "null", "ä€\uD83D\uDE00\0", "\uD800", "a\uDC00", new StringBuilder("a"))),
				"value lkE_lkbYPJLeQqV1");
		assertDigests(lines(List.of("€".repeat(4096), "x".repeat(4097), "x".repeat(16_384))), "value l_o3836j1N3hVfks");
		assertDigests(lines(Collections.nCopies(2, "\uD800".repeat(16_385))), "value RgEoQp5KuIKjHkkm");
		assertDigests(lines(new byte[20_000]), "value i46dDZeJOuPXm-Aw");
	}

	@Test
	void cyclesAndSharedObjects() {
		List<Object> ring = new ArrayList<>(List.of(TEA, TEA));
		ring.add(Map.of("a", List.of(ring)));
		assertDigests(lines(ring), """
				value w_LddT3vPvxml27g
				value.id eSuEAdLGjQfSDmOo
				value.price n5gu4nuIk0KFiIgp""");
	}

	/** Their lines are too many to list. */
	@Test
	void valuesBeyondTheLimitsOfPaths() {
		Tree chain = null;
		Tree tree = null;
		for (int i = 0; i < 60; i++) {
			chain = new Tree(chain, null);
			tree = (i < 11) ? new Tree(tree, tree) : tree;
		}
		assertDigests(LockKey.digest(lines(chain)), "15mGFpDnwLa7cWO2K_wisAnBDPkSH5MEjkDAOWtC6eQ");
		assertDigests(LockKey.digest(lines(tree)), "h8R32HT17itO3JtoaYXurjnlqDlZIB1LIPO9N43LYR0");
		assertDigests(LockKey.digest(lines(List.of(Set.of(tree), tree, Map.of(TEA, MILK)))),
				"K-xtW9oUc2cSNj3zg3xDgQaAF63Ege7u1GbtlVkx5mQ");
	}

	@Test
	void typesWithAnAccessor() {
		Principal lambda = () -> "ada";
		assertDigests(lines(List.of(StringValue.of("a"), MediaType.APPLICATION_JSON, lambda)),
				"value Qc7amCfV-iDkzCSb");
	}

	@Test
	void messages() {
		Message<Line> message = new GenericMessage<>(TEA, Map.of("trace", "a"));
		assertDigests(lines("message", message), """
				value Pd2lCmBgRDXE1DV5
				value.payload mpwhfoTqIPZ-N_8U
				value.payload.id cuKKk94I3rBtaL0y
				value.payload.price _IRkj4ba_6LHswmh""");
		assertDigests(lines(List.of(new GenericMessage<>("a"), message.getHeaders())), """
				value 01GOyK3u3zJ0lfdF
				value.payload cUobJUCMy3ELduLq""");
	}

	@Test
	void users() {
		// {"sub":"ada","exp":1,"scope":"b a"}
		String token = "eyJhbGciOiJub25lIn0.eyJzdWIiOiJhZGEiLCJleHAiOjEsInNjb3BlIjoiYiBhIn0.c2ln";
		var user = UsernamePasswordAuthenticationToken.authenticated("ada", token,
				AuthorityUtils.createAuthorityList("B", "A"));
		user.setDetails(Map.of("sub", "ada", "iat", 1, "tenant", "eu"));
		assertDigests(lines(user), """
				value ivPfxYVW0YxJmD7g
				value.authenticated 3DfuK2E_BZ-qM6e8
				value.authorities BlEqPeQYGZbkMLsN
				value.credentials z38eXLOqaPzNpjzy
				value.details GRa1nYf9jX6NBPvw
				value.principal 0pin3O1xLudlHWz8""");
	}

	static void assertDigests(String actual, String expected) {
		assertThat(actual).as(DIGESTS_ARE_FIXED).isEqualTo(expected);
	}

	/**
	 * Returns the lines that are stored for an argument that is declared as an object.
	 */
	static String lines(Object argument) {
		return lines("any", argument);
	}

	static String lines(String method, Object argument, String... ignored) {
		Method declared = ClassUtils.getMethod(Methods.class, method, (Class<?>[]) null);
		return RequestDigests.of(declared, "7", new Object[] { argument }, Set.of(ignored), List.of())
			.lines()
			.filter((line) -> line.startsWith("value"))
			.collect(Collectors.joining("\n"));
	}

	interface Methods {

		void any(Object value);

		void order(Order value);

		void generic(Box<Map<String, ? extends Line[]>> value);

		void raw(List<Raw> value);

		void message(Message<Line> value);

	}

	record Order(String id, List<Line> lines) {
	}

	record Line(long id, BigDecimal price) {
	}

	record Box<T>(T content, List<T> more) {
	}

	@SuppressWarnings("rawtypes")
	record Raw(List parts) {
	}

	record Tree(Tree left, Tree right) {
	}

	static class Bean {

		String name = "a";

		List<String> notes;

		int hash;

		int memoizedSize = -1;

		transient String cache = "b";

		transient String secret = "c";

		List<String> getNotes() {
			if (this.notes == null) {
				this.notes = new ArrayList<>();
			}
			return this.notes;
		}

		String getSecret() {
			return this.secret;
		}

		@Override
		public boolean equals(Object other) {
			return this == other;
		}

		@Override
		public int hashCode() {
			this.hash = 7;
			return this.hash;
		}

	}

	@SuppressWarnings("HidingField")
	static class SpecialBean extends Bean {

		String name = "d";

		boolean urgent = true;

	}

	@SuppressWarnings("serial")
	static class Basket extends ArrayList<String> {

		final String coupon = "a";

		Basket() {
			super(List.of("tea"));
		}

	}

}
