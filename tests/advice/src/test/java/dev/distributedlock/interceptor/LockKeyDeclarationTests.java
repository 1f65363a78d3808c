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

import java.math.BigDecimal;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockKey;
import dev.distributedlock.annotation.DistributedLock;
import jakarta.persistence.Entity;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the checks of key declarations at startup, based on declared types: errors,
 * warnings, and valid declarations.
 */
@ExtendWith(OutputCaptureExtension.class)
class LockKeyDeclarationTests {

	/** By position, #a1 is the second one. */
	@Test
	void nameThatIsAlsoThePositionOfAnotherParameterIsRejected() {
		refused(Transfers.class, "'#a1'", "different parameters", "#root.args[0]");
	}

	@Test
	void overloadOfASuperclassDoesNotNameTheParameters() {
		LockedBeans.with(OverloadedTransfers.class, (bean, locks) -> {
			bean.move("a", "b");
			assertThat(locks.last().key()).isEqualTo(LockKey.of("a"));
		});
	}

	@Test
	void callWithAnEntityIsRejected() {
		LockedBeans.with(Mendable.class,
				(bean, locks) -> assertThatExceptionOfType(InvalidLockKeyException.class)
					.isThrownBy(() -> bean.entity(new Product()))
					.withMessageContaining("Use its id"));
	}

	@Test
	void entityThatIsARecordIsRejectedWhereverItIs() {
		Account account = new Account(7, 10);
		for (Object part : List.of(account, Optional.of(account), Map.entry("eu", List.of(account)))) {
			assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> LockKey.of("accounts", part))
				.withMessageContaining("Use its id");
		}
	}

	@Test
	void miswrittenConstantsAreRejectedWithAHint() {
		refused(Dash.class, "property 'my'", "in quotes");
		refused(Colon.class, "not a valid expression", "in quotes");
	}

	@Test
	void placeholdersAreReplacedInKeys() {
		LockedBeans.with(LockedBeans.context().withPropertyValues("app.region=eu", "app.key=#id", "app.limit=10"),
				Placeholders.class, Placeholders.class, (bean, locks) -> {
					bean.template("7");
					bean.quoted("7");
					bean.whole("7");
					assertThat(locks.keys()).containsExactly(LockKey.of("eu-7"), LockKey.of("eu-7"), LockKey.of("7"));
				});
		refused(Placeholders.class, "placeholder", "app.");
	}

	@Test
	void digestShortensKeys() {
		LockedBeans.with(Digests.class, (bean, locks) -> {
			String url = "https://example.org/" + "x".repeat(600);
			bean.url(url);
			assertThat(locks.last().key()).isEqualTo(LockKey.of("pages", LockKey.digest(url)));
			bean.two(url, 7);
			assertThat(locks.last().key()).isEqualTo(LockKey.of("pages", "v-" + LockKey.digest(url, 7)));
			bean.each(List.of("a"));
			assertThat(locks.last().key()).isEqualTo(LockKey.of("pages", LockKey.digest("a")));
		});
	}

	@Test
	void commonExpressionsAreAccepted() {
		LockedBeans.with(Fine.class, (bean, locks) -> {
			bean.upper("abc ");
			bean.first(List.of("a", "b"));
			bean.instant(new Date(0));
			bean.uuid(UUID.fromString("00000000-0000-0001-0000-000000000002"));
			bean.formatted(7L, "x");
			bean.selection(List.of(new Order("o1", new Date()), new Order("o2", new Date())));
			bean.ternary(7L, null);
			bean.between(5);
			bean.path(Path.of("in"));
			bean.bytes(new byte[] { 1 });
			bean.list(List.of(new byte[] { 2 }));
			bean.any(Optional.of(1));
			bean.composite(
					new Composite("t", UUID.fromString("00000000-0000-0001-0000-000000000002"), LocalDate.EPOCH));
			bean.get(Map.of("id", 6));
			bean.amount(new BigDecimal("1.50"));
			bean.absolute(Path.of("/in/../1.csv"));
			bean.address(InetAddress.getLoopbackAddress());
			bean.secondPart(1L, null);
			bean.inherited(new Invoice());
			bean.field(new Parcel());
			bean.length(new byte[3]);
			bean.handle(new Order("o3", new Date()));
			assertThat(locks.keys()).extracting(LockKey::value)
				.containsExactly("ABC", "a", "1970-01-01T00%3A00%3A00Z", "1", "7/x", "o1", "7", "true", "in", "01",
						"02", "1", "(t,00000000-0000-0001-0000-000000000002,1970-01-01)", "6", "1.5",
						LockKey.of(Path.of("/1.csv").toAbsolutePath()).value(), "127.0.0.1", "1/all", "i1", "p1", "3",
						"o3");
		});
	}

	@Test
	@Tag("boot4")
	void safeNavigationUnwrapsAnOptional() {
		LockedBeans.with(Fine.class, (bean, locks) -> {
			bean.optional(Optional.of(new Order("o1", new Date())));
			assertThat(locks.keys()).extracting(LockKey::value).containsExactly("o1");
		});
	}

	private static void refused(Class<?> bean, String... parts) {
		LockedBeans.startFails(LockedBeans.context(), bean, parts);
	}

	record Order(String id, Date day) {
	}

	record Composite(String tenant, UUID id, LocalDate day) {
	}

	@Entity
	record Account(long id, long balance) {
	}

	@Entity
	static class Product {

		@Override
		public String toString() {
			return "product";
		}

	}

	abstract static class Document {

		public String getNumber() {
			return "i1";
		}

	}

	public static final class Invoice extends Document {

	}

	public static final class Parcel {

		public final String code = "p1";

	}

	abstract static class Handler<T> {

		@DistributedLock(key = "#event.id")
		public void handle(T event) {
		}

	}

	static class Mendable {

		@DistributedLock(name = "products", key = "#product")
		public void entity(Product product) {
		}

	}

	static class Dash {

		@DistributedLock(key = "my-job")
		public void run() {
		}

	}

	static class Colon {

		@DistributedLock(key = "order:all")
		public void run() {
		}

	}

	static class Placeholders {

		@DistributedLock(key = "${app.region}-#{#id}")
		public void template(String id) {
		}

		@DistributedLock(key = "'${app.region}-' + #id")
		public void quoted(String id) {
		}

		@DistributedLock(key = "${app.key}")
		public void whole(String id) {
		}

	}

	static class Digests {

		@DistributedLock(name = "pages", key = "digest(#url)")
		public void url(String url) {
		}

		@DistributedLock(name = "pages", key = "v-#{digest(#url, #version)}")
		public void two(String url, int version) {
		}

		@DistributedLock(name = "pages", key = "#urls.![#root.digest(#this)]")
		public void each(List<String> urls) {
		}

	}

	static class Fine extends Handler<Order> {

		@DistributedLock(key = "#parcel.code")
		public void field(Parcel parcel) {
		}

		@DistributedLock(key = "#bytes.length")
		public void length(byte[] bytes) {
		}

		@DistributedLock(key = "#text.trim().toUpperCase()")
		public void upper(String text) {
		}

		@DistributedLock(key = "#ids[0]")
		public void first(List<String> ids) {
		}

		@DistributedLock(key = "#day.toInstant()")
		public Instant instant(Date day) {
			return day.toInstant();
		}

		@DistributedLock(key = "#id.mostSignificantBits")
		public void uuid(UUID id) {
		}

		@DistributedLock(key = "#order?.id")
		public void optional(Optional<Order> order) {
		}

		@DistributedLock(key = "'%s/%s'.formatted(#id, #text)")
		public void formatted(Long id, String text) {
		}

		@DistributedLock(key = "#orders.?[id == 'o1'].![id]")
		public void selection(List<Order> orders) {
		}

		@DistributedLock(key = "#text != null ? #text : #id")
		public void ternary(Long id, String text) {
		}

		@DistributedLock(key = "#number between {1, 10}")
		public void between(int number) {
		}

		@DistributedLock(key = "#path")
		public void path(Path path) {
		}

		@DistributedLock(key = "#digest")
		public void bytes(byte[] digest) {
		}

		@DistributedLock(key = "#digests")
		public void list(List<byte[]> digests) {
		}

		@DistributedLock(key = "#value")
		public void any(Object value) {
		}

		@DistributedLock(key = "#composite")
		public void composite(Composite composite) {
		}

		@DistributedLock(key = "#map.get('id')")
		public void get(Map<String, Integer> map) {
		}

		@DistributedLock(key = "#path.toAbsolutePath().normalize()")
		public void absolute(Path path) {
		}

		@DistributedLock(key = "#address.hostAddress")
		public void address(InetAddress address) {
		}

		@DistributedLock(key = "#{#id}/#{#part ?: 'all'}")
		public void secondPart(Long id, @Nullable String part) {
		}

		@DistributedLock(key = "#invoice.number")
		public void inherited(Invoice invoice) {
		}

		@DistributedLock(key = "#amount")
		public void amount(BigDecimal amount) {
		}

	}

	static class AnyTransfers {

		public void move(Object to, Object from) {
		}

	}

	static class OverloadedTransfers extends AnyTransfers {

		@DistributedLock(key = "#from")
		public void move(String from, String to) {
		}

	}

	static class Transfers {

		@DistributedLock(name = "accounts", key = "{#a1, #a2}")
		public void transfer(String a1, String a2) {
		}

	}

}
