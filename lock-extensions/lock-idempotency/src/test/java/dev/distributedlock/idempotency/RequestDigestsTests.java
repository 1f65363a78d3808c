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

import java.io.InputStream;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.Period;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Currency;
import java.util.Date;
import java.util.EventObject;
import java.util.GregorianCalendar;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.regex.Pattern;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.google.protobuf.Int32Value;
import com.google.protobuf.Int64Value;
import com.google.protobuf.StringValue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.http.MediaType;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.AuthenticatedPrincipal;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.util.LinkedMultiValueMap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

class RequestDigestsTests {

	@Test
	void requestsDifferIfAndOnlyIfTheirContentDoes() {
		assertSame(new Payment(5, "EUR"), new Payment(5, "EUR"));
		assertDiffer(new Payment(5, "EUR"), new Payment(6, "EUR"));
		assertDiffer(new Payment(5, "EUR"), new Payment(5, null));
		assertSame(new BigDecimal("10.0"), new BigDecimal("10.00"));
		assertSame(new BigDecimal("0.00"), new BigDecimal("0E+3"));
		assertSame(new BigDecimal("-1200.0"), new BigDecimal("-12E+2"));
		assertDiffer(List.of(5), List.of(5, 5));
		assertDiffer(List.of(new Payment(5, "EUR")), List.of());
		assertDiffer(new Refund("a", 0), new Refund("a", null));
	}

	/** Clients choose the names in a map. */
	@Test
	void entriesOfMapsAreContent() {
		assertSame(Map.of("a", 1, "b", 2), new TreeMap<>(Map.of("b", 2, "a", 1)));
		assertDiffer(Map.of("a", 1), Map.of("a", 1, "b", 2));
		assertDiffer(JsonMapper.shared().readTree("{\"a\":1}"), JsonMapper.shared().readTree("{\"a\":1,\"b\":2}"));
	}

	/**
	 * The client repeats what it sent before a deployment, or another instance gets it.
	 */
	@Test
	void propertyAndParameterThatOneVersionLacksAreIgnored() {
		LaterPayment later = new LaterPayment("gift", 5, "EUR", 7, List.of("a"), Set.of("b"));
		String before = declared("first", new Payment(5, "EUR"), List.of(new Payment(5, "EUR")));
		assertThat(RequestDigests.isSame(before, declared("later", later, List.of(later)))).isTrue();
		assertThat(RequestDigests.isSame(declared("later", later, List.of(later)), before)).isTrue();
		assertThat(RequestDigests.isSame(declared("first", new Payment(5, "EUR"), List.of(new Payment(6, "EUR"))),
				declared("later", later, List.of(later))))
			.isFalse();
		String more = RequestDigests.of(method("pay", 2), "7", new Object[] { new Payment(5, "EUR"), "web" }, Set.of(),
				List.of());
		assertThat(RequestDigests.isSame(request(new Payment(5, "EUR")), more)).isTrue();
		assertThat(RequestDigests.isSame(more, request(new Payment(5, "EUR")))).isTrue();
		assertThat(RequestDigests.isSame(more, request(new Payment(6, "EUR")))).isFalse();
	}

	@Test
	void anotherKindOfValueIsADifference() {
		assertDiffer(new Card("4111", "Ada"), new Iban("DE02", "Ada"));
	}

	/** The order of {@code Set.of} depends on the JVM. */
	@Test
	void setOrderIsIgnored() {
		Set<Payment> one = new LinkedHashSet<>(List.of(new Payment(5, "EUR"), new Payment(6, "EUR")));
		Set<Payment> same = new LinkedHashSet<>(List.of(new Payment(6, "EUR"), new Payment(5, "EUR")));
		assertSame(one, same);
		assertDiffer(one, Set.of());
		assertSame(Map.of("all", one), Map.of("all", same));
	}

	@Test
	void contentIsBoundedEvenIfATypeContainsItself() {
		Node node = null;
		for (int i = 0; i < 200; i++) {
			node = new Node(i, node);
		}
		assertThat(request(node).length()).isLessThan(10_000);
		assertDiffer(node, new Node(199, null));
	}

	@ParameterizedTest
	@ValueSource(strings = { "payments:7", "payments:8c9f6a52-1f0e-4d0b-9a57-3f1c2b7e6d40",
			"payments:shop/8C9F6A52-1F0E-4D0B-9A57-3F1C2B7E6D40/1" })
	void userCountsWithEveryKey(String key) {
		String ada = request(key, user("ada"));
		assertThat(RequestDigests.isSame(ada, request(key, user("ada")))).isTrue();
		assertThat(RequestDigests.isSame(ada, request(key, user("eve")))).isFalse();
		assertThat(RequestDigests.isSame(ada, request(key, null))).isFalse();
		assertThat(RequestDigests.isSame(request(key, null), ada)).isFalse();
	}

	/** It was stored by an application version without Spring Security, for example. */
	@Test
	void requestThatWasStoredWithoutAUserMatchesNoUser() {
		String eve = request("7", user("eve"));
		String stored = eve.substring(eve.indexOf("payment "));
		assertThat(RequestDigests.isSame(stored, eve)).isFalse();
		assertThat(RequestDigests.isSame(eve, stored)).isFalse();
	}

	@Test
	void userWhoHasTheNameOfAnonymousCallersIsAnotherUser() {
		Authentication anonymous = new AnonymousAuthenticationToken("key", "anonymousUser",
				AuthorityUtils.createAuthorityList("ROLE_ANONYMOUS"));
		assertThat(RequestDigests.isSame(request("7", anonymous), request("7", anonymous))).isTrue();
		assertThat(RequestDigests.isSame(request("7", anonymous), request("7", user("anonymousUser")))).isFalse();
	}

	/** All users without a name would be the same user. */
	@Test
	void userWithoutAStableNameIsRejected() {
		AuthenticatedPrincipal nameless = () -> null;
		for (Object principal : List.of(new Object(), "", nameless, new Account())) {
			assertThatIllegalStateException().isThrownBy(() -> request("7", user(principal)))
				.withMessageContaining("AuthenticatedPrincipal");
		}
	}

	private static Authentication user(Object principal) {
		return new TestingAuthenticationToken(principal, "");
	}

	private static String request(String key, @Nullable Authentication user) {
		SecurityContextHolder.getContext().setAuthentication(user);
		try {
			return RequestDigests.of(method("pay", 1), key, new Object[] { 5 }, Set.of(), List.of());
		}
		finally {
			SecurityContextHolder.clearContext();
		}
	}

	@Test
	void argumentWithoutValuesIsRejectedInsteadOfIgnored() {
		assertThatIllegalStateException().isThrownBy(() -> request(new Object()))
			.withMessageContainingAll("RequestDigestsTests.pay", "pass values");
	}

	/**
	 * Otherwise, a guess of a card number could be checked with what the table contains.
	 */
	@Test
	void digestsOfEqualArgumentsDifferByKey() {
		assertThat(request("4111"))
			.isNotEqualTo(RequestDigests.of(method("pay", 1), "8", new Object[] { "4111" }, Set.of(), List.of()));
	}

	/** Annotations for responses are ignored. */
	@Test
	void requestsContainWhatResponsesHide() {
		assertDiffer(new Masked("4111"), new Masked("4222"));
		assertDiffer(new Written("4111"), new Written("4222"));
		assertDiffer(new Sparse(null), new Sparse("4222"));
	}

	@Test
	void subclassIsAnotherRequest() {
		assertDiffer(new Order(), new Order() {
		});
		assertDiffer(new Order(), new PartialOrder());
		assertDiffer(5, 5L);
		assertDiffer("5", 5);
		assertDiffer(new Cancel(), new Confirm());
	}

	@Test
	void fieldsOfCustomCollectionsCount() {
		assertDiffer(new Basket("a"), new Basket("b"));
		assertSame(new Basket("a"), new Basket("a"));
		assertSame(new LinkedMultiValueMap<>(Map.of("a", List.of(1))), Map.of("a", List.of(1)));
	}

	@Test
	void capturedVariablesCount() {
		assertDiffer(capture("4111"), capture("4222"));
		assertSame(capture("4111"), new RequestDigestsTests().capture("4111"));
	}

	private Object capture(String card) {
		return new Object() {

			@Override
			public String toString() {
				return card + RequestDigestsTests.this;
			}

		};
	}

	@Test
	void jdkValuesAreComparedCompletely() {
		List<IntFunction<Object>> values = List.of((i) -> new Date(i),
				(i) -> Timestamp.from(Instant.ofEpochSecond(1, i)), (i) -> new GregorianCalendar(2026, 1, i),
				(i) -> URI.create("a:" + i), (i) -> Path.of("a" + i), (i) -> Pattern.compile("a", i),
				(i) -> Currency.getInstance((i == 1) ? "EUR" : "USD"), (i) -> BitSet.valueOf(new long[] { i }),
				(i) -> ByteBuffer.wrap(new byte[] { (byte) i }), (i) -> new AtomicReference<>(new Payment(i, "EUR")),
				(i) -> Map.entry("a", new Payment(i, "EUR")), (i) -> OptionalInt.of(i), (i) -> Period.ofDays(i),
				(i) -> YearMonth.of(2026, i), (i) -> new StringBuilder(10 * i).append(i),
				(i) -> String.valueOf((char) (0xD800 + i)), (i) -> new char[] { (char) i },
				(i) -> (i == 1) ? String.class : Long.class, (i) -> List.of("a".repeat(i), "a".repeat(3 - i)));
		for (IntFunction<Object> value : values) {
			assertSame(value.apply(1), value.apply(1));
			assertDiffer(value.apply(1), value.apply(2));
		}
	}

	@Test
	void cachesAreIgnored() {
		Cached used = new Cached("a");
		assertThat(used).hasSameHashCodeAs(used);
		used.getItems();
		used.memoizedSize = 7;
		assertSame(new Cached("a"), used);
		assertDiffer(new Cached("b"), used);
		MediaType printed = new MediaType("a", "b");
		assertThat(printed).hasToString("a/b");
		assertSame(new MediaType("a", "b"), printed);
	}

	@Test
	void hashThatIsDataCounts() {
		assertDiffer(new Upload(1), new Upload(2));
	}

	@Test
	void transientFieldsOfAClassThatSerializesItselfCount() {
		assertDiffer(new SelfSerializing("a"), new SelfSerializing("b"));
	}

	@Test
	void protobufMessagesAreComparedByContent() {
		StringValue used = StringValue.of("a");
		assertThat(used).hasSameHashCodeAs(used);
		used.getValueBytes();
		assertSame(StringValue.of("a"), used);
		assertDiffer(StringValue.of("b"), used);
		assertDiffer(Int32Value.of(1), Int64Value.of(1));
	}

	@Test
	void cyclesAreCompared() {
		assertSame(ring("a", "b"), ring("a", "b"));
		assertDiffer(ring("a", "b"), ring("a", "c"));
		Payment shared = new Payment(5, "EUR");
		assertSame(List.of(shared, shared), List.of(shared, new Payment(5, "EUR")));
	}

	private static List<Object> ring(String first, String second) {
		List<Object> ring = new ArrayList<>(List.of(first));
		ring.add(Map.of(second, ring));
		return ring;
	}

	@Test
	void keysWithEqualDataKeepTheirValues() {
		assertSame(Map.of(new Order(), 1, new Order(), 2), Map.of(new Order(), 2, new Order(), 1));
		assertDiffer(Map.of(new Order(), 1, new Order(), 2), Map.of(new Order(), 1, new Order(), 3));
	}

	@Test
	void nestingIsLimitedBeforeTheStackOverflows() {
		Object nested = "a";
		for (int i = 0; i < 10_000; i++) {
			nested = Collections.singletonMap("a", nested);
		}
		Object deep = nested;
		assertThatIllegalStateException().isThrownBy(() -> request(deep)).withMessageContaining("levels deep");
	}

	@Test
	void infrastructureIsRejectedWithItsPath() {
		Runnable lambda = () -> {
		};
		for (Object part : List.of(new MockHttpServletRequest(), new MockMultipartFile("a", new byte[1]),
				InputStream.nullInputStream(), lambda, new ProxyFactory(new Order()).getProxy(), new EventObject("a") {
				})) {
			assertThatIllegalStateException().isThrownBy(() -> request(new Choices.Box<>(part)))
				.withMessageContainingAll("'payment.content'", part.getClass().getName(), "pass values");
		}
	}

	@Test
	void authenticationIsAValue() {
		assertSame(new TestingAuthenticationToken("ada", "", "A"), new TestingAuthenticationToken("ada", "", "A"));
		assertDiffer(new TestingAuthenticationToken("ada", "", "A"), new TestingAuthenticationToken("eve", "", "A"));
	}

	/**
	 * The order of these collections differs between JVMs. If this test must be changed,
	 * requests that are repeated during an upgrade are rejected: say so in the changelog.
	 */
	@Test
	void digestsAreTheSameInEveryJvm() {
		assertThat(request(List.of(Set.of("a", "b", "c", "d"), new HashSet<>(List.of(DayOfWeek.values())),
				Map.of(DayOfWeek.MONDAY, 2e23, DayOfWeek.FRIDAY, new Cached("a")), new Date(0))))
			.contains("payment 7rQRPaHJTY4IZizI", "payment.cachedHashCode lTPZTXVsBXs1Fi1j");
	}

	/** Such a row does not show whether the fields that its JSON lacked were equal. */
	@Test
	void requestThatWasStoredAsDigestsOfJsonMatchesNoCall() {
		assertThat(RequestDigests.isSame(" t1WxRn26iBijuvxF\npayment OVq5FWpNImlqR0uF", request(5))).isFalse();
	}

	private void assertSame(Object one, Object other) {
		assertThat(RequestDigests.isSame(request(one), request(other))).isTrue();
		assertThat(RequestDigests.isSame(request(other), request(one))).isTrue();
	}

	private void assertDiffer(Object one, Object other) {
		assertThat(RequestDigests.isSame(request(one), request(other))).isFalse();
		assertThat(RequestDigests.isSame(request(other), request(one))).isFalse();
	}

	private String request(Object argument) {
		return RequestDigests.of(method("pay", 1), "7", new Object[] { argument }, Set.of(), List.of());
	}

	private static String declared(String method, Object... arguments) {
		return RequestDigests.of(method(method, arguments.length), "7", arguments, Set.of(), List.of());
	}

	private static Method method(String name, int parameters) {
		return Arrays.stream(RequestDigestsTests.class.getDeclaredMethods())
			.filter((method) -> method.getName().equals(name) && method.getParameterCount() == parameters)
			.findFirst()
			.orElseThrow();
	}

	void pay(Object payment) {
	}

	void pay(Object payment, String channel) {
	}

	void first(Payment payment, List<Payment> more) {
	}

	void later(LaterPayment payment, List<LaterPayment> more) {
	}

	record Masked(@JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String number) {
	}

	record Written(@JsonSerialize(using = Choices.Stars.class) String number) {
	}

	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Sparse(@Nullable String number) {
	}

	record Card(String number, String holder) {
	}

	record Iban(String iban, String holder) {
	}

	record Refund(String order, @Nullable Integer cents) {
	}

	record Node(int value, @Nullable Node next) {
	}

	record Payment(long cents, @Nullable String currency) {
	}

	record LaterPayment(String note, long cents, String currency, int tip, List<String> tags, Set<String> coupons) {
	}

	record Cancel() {
	}

	record Confirm() {
	}

	/** Has the usual hash code of an entity. */
	static class Account {

		@Override
		public boolean equals(Object other) {
			return this == other;
		}

		@Override
		public int hashCode() {
			return getClass().hashCode();
		}

	}

	static class Order {

		String id = "a";

	}

	static class PartialOrder extends Order {

		long cents = 5;

	}

	@SuppressWarnings("serial")
	static class Basket extends ArrayList<String> {

		final String coupon;

		Basket(String coupon) {
			this.coupon = coupon;
		}

	}

	static class Transient {

		transient String content;

	}

	static class SelfSerializing extends Transient {

		SelfSerializing(String content) {
			this.content = content;
		}

		Object writeReplace() {
			return this.content;
		}

	}

	static class Upload {

		final int hash;

		Upload(int hash) {
			this.hash = hash;
		}

	}

	static class Cached {

		final String name;

		List<String> items;

		int memoizedSize = -1;

		int cachedHashCode;

		Cached(String name) {
			this.name = name;
		}

		List<String> getItems() {
			if (this.items == null) {
				this.items = new ArrayList<>();
			}
			return this.items;
		}

		@Override
		public boolean equals(Object other) {
			return other instanceof Cached cached && this.name.equals(cached.name);
		}

		@Override
		public int hashCode() {
			if (this.cachedHashCode == 0) {
				this.cachedHashCode = Objects.hash(this.name, DayOfWeek.MONDAY);
			}
			return this.cachedHashCode;
		}

	}

}
