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
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import com.google.protobuf.Timestamp;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.store.jdbc.autoconfigure.TransactionLocksAutoConfiguration;
import jakarta.servlet.http.HttpServletRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for {@link Idempotent#ignore()} and {@link IgnoredPaths}.
 */
@ExtendWith(OutputCaptureExtension.class)
class IgnoredPathsTests {

	private static final Method PLACE = ClassUtils.getMethod(Shop.class, "place", Order.class, Authentication.class,
			HttpServletRequest.class);

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withPropertyValues("distributed-lock.store=none")
		.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, DataSourceAutoConfiguration.class,
				DataSourceTransactionManagerAutoConfiguration.class, TransactionAutoConfiguration.class,
				DistributedLockAutoConfiguration.class, DistributedLockAopAutoConfiguration.class,
				TransactionLocksAutoConfiguration.class, IdempotencyAutoConfiguration.class));

	@AfterEach
	void signOut() {
		SecurityContextHolder.clearContext();
	}

	@Test
	void ignoredPathsMayDifferAndTheirSiblingsMayNot(CapturedOutput output) {
		this.runner.withBean(Shop.class).run((context) -> {
			Shop shop = context.getBean(Shop.class);
			UUID first = shop.place(order(1, "tea"), signIn("ann", "one"), new MockHttpServletRequest());
			assertThat(shop.place(order(2, "tea"), signIn("ann", "two"), new MockHttpServletRequest()))
				.isEqualTo(first);
			assertThatExceptionOfType(IdempotencyMismatchException.class)
				.isThrownBy(() -> shop.place(order(1, "rum"), signIn("ann", "one"), null))
				.withNoCause();
			assertThat(output).contains("'order.lines.item'").doesNotContain("will fail if", "refused a message");
		});
	}

	@Test
	void signedInUserIsComparedAlthoughItsParameterIsIgnored() {
		this.runner.withBean(Shop.class).run((context) -> {
			Shop shop = context.getBean(Shop.class);
			shop.place(order(1, "tea"), signIn("ann", "one"), null);
			assertThatExceptionOfType(IdempotencyMismatchException.class)
				.isThrownBy(() -> shop.place(order(1, "tea"), signIn("bob", "one"), null));
		});
	}

	@Test
	void releaseMayBeginOrStopToIgnoreAPath() {
		String before = request(order(1, "tea"), "order.scan");
		String after = request(order(1, "tea"), "order.scan", "order.created");
		assertThat(RequestDigests.isSame(before, after)).isTrue();
		assertThat(RequestDigests.isSame(after, before)).isTrue();
		assertThat(RequestDigests.isSame(before, request(order(1, "rum"), "order.scan", "order.created"))).isFalse();
	}

	@Test
	void eachPathThatTheLogCanShowIsAcceptedAndLeftOut() {
		Set<String> paths = RequestDigests.byPath(request(order(1, "tea"), "order.scan")).keySet();
		assertThat(paths).contains("order.payment.authorized", "order.byShop.added", "order.extra.item");
		assertThat(paths).filteredOn((path) -> path.startsWith("order")).allSatisfy((path) -> {
			check(path);
			assertThat(RequestDigests.byPath(request(order(1, "tea"), "order.scan", path))).doesNotContainKey(path);
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "order.lines@owner", "order.delivery.day", "order.extra.any.thing", "user.details",
			"order.gift.item" })
	void pathThatCanExistIsAccepted(String path) {
		assertThatNoException().isThrownBy(() -> check(path));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			oder                     | [order, request, user]
			"#order"                 | without '#'
			""                       | signed-in user cannot be ignored
			@origin                  | signed-in user cannot be ignored
			order.                   | Its fields are
			order.craeted            | created
			order.lines.price        | [added, item]
			order.lines[0].added     | no indexes
			order.labels.traceId     | no keys of maps
			order.created.seconds    | compared as a whole
			order.id.value           | compared as a whole
			order.sent.seconds_      | compared as a whole
			order.payment.authorised | [authorized, cents]
			order.delivery.hour      | [day]
			""")
	void pathThatCannotExistIsRejectedWithWhatToWrite(String path, String remedy) {
		assertThatException().isThrownBy(() -> check(path))
			.withMessageContainingAll("ignore = \"" + path + "\"", "Shop.place", remedy);
	}

	@Test
	void misspelledPathFailsAtStartup() {
		this.runner.withBean(Misspelled.class)
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("has no field 'aded'"));
	}

	@Test
	void keyOfAnUntypedMapCausesOneWarning(CapturedOutput output) {
		this.runner.withBean(Untyped.class).run((context) -> context.getBean(Untyped.class).add("7", Map.of()));
		assertThat(output).containsOnlyOnce("probably has no effect");
	}

	private static void check(String path) {
		new IgnoredPaths(new DeclarationSite(PLACE, Shop.class, "@Idempotent")).check(path);
	}

	private static String request(Order order, String... ignored) {
		return RequestDigests.of(PLACE, "7", new Object[] { order }, Set.of(ignored), List.of());
	}

	private static Authentication signIn(String name, String details) {
		TestingAuthenticationToken user = new TestingAuthenticationToken(name, "");
		user.setDetails(details);
		SecurityContextHolder.getContext().setAuthentication(user);
		return user;
	}

	private static Order order(int second, String item) {
		Instant now = Instant.ofEpochSecond(second);
		Line line = new Line(item, now);
		return new Order(7, now, List.of(line), Set.of(line), Map.of("eu", new Line[] { line }), Map.of(),
				Optional.empty(), new Card(now), null, new Line("bag", Instant.EPOCH), Timestamp.getDefaultInstance(),
				InputStream.nullInputStream());
	}

	record Order(long id, Instant created, List<Line> lines, Set<Line> offers, Map<String, Line[]> byShop,
			Map<String, String> labels, Optional<Line> gift, Payment payment, Delivery delivery, Object extra,
			Timestamp sent, InputStream scan) {
	}

	record Line(String item, Instant added) {
	}

	static class Payment {

		long cents;

	}

	static class Card extends Payment {

		final Instant authorized;

		Card(Instant authorized) {
			this.authorized = authorized;
		}

	}

	sealed interface Delivery permits Courier {

	}

	record Courier(int day) implements Delivery {
	}

	static class Shop {

		@Transactional
		@Idempotent(name = "orders", key = "#order.id()",
				ignore = { "order.created", "order.lines.added", "order.offers.added", "order.byShop.added",
						"order.payment.authorized", "order.scan", "user", "request" })
		public UUID place(Order order, Authentication user, HttpServletRequest request) {
			return UUID.randomUUID();
		}

	}

	static class Untyped {

		@Transactional
		@Idempotent(name = "untyped", key = "#key", ignore = "body.sent")
		public void add(String key, Map<String, Object> body) {
		}

	}

	static class Misspelled {

		@Transactional
		@Idempotent(name = "lines", key = "#line.item()", ignore = "line.aded")
		public void add(Line line) {
		}

	}

}
