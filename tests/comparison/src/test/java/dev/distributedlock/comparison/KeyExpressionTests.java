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
package dev.distributedlock.comparison;

import java.security.Principal;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Map;

import com.google.protobuf.StringValue;
import com.sun.security.auth.UserPrincipal;
import dev.distributedlock.LockKey;
import dev.distributedlock.annotation.DistributedLock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/** Expressions that give the same key on every instance. */
class KeyExpressionTests extends Comparison {

	private Locks locks;

	@BeforeEach
	void findService() {
		this.locks = shared(Locks.class);
	}

	@Test
	void mapEntryIsAKey() {
		assertKey(this.locks.mapEntry(Map.of("id", 1)), "1");
	}

	@Test
	void textOfAJsonNodeIsAKey() {
		assertKey(this.locks.jsonText(JSON.readTree("{\"id\":\"a\"}")), "a");
	}

	@Test
	void protobufFieldIsAKey() {
		assertKey(this.locks.message(StringValue.of("a")), "a");
	}

	@Test
	void defaultReplacesNull() {
		assertKey(this.locks.variant(null), "none");
	}

	@Test
	void shardOfAValueObjectIsAKey() {
		Line line = new Line("a", null);
		assertKey(this.locks.shard(line), String.valueOf(line.hashCode() % 16));
	}

	@Test
	void normalizedMailAddressIsAKey() {
		assertKey(this.locks.mail(" Pat@example.com"), "pat@example.com");
	}

	@Test
	void formattedStringIsAKey() {
		assertKey(this.locks.format(1, new GregorianCalendar(2026, Calendar.JANUARY, 2).getTime()), "1:2026-01-02");
	}

	@Test
	void orderedPairIsAKey() {
		assertKey(this.locks.pair(2, 1), "1-2");
	}

	@Test
	void joinedListIsAKey() {
		assertKey(this.locks.join(List.of("a", "b")), "a,b");
	}

	@Test
	void resultOfABeanMethodIsAKey() {
		assertKey(this.locks.tenant(1), "a1");
	}

	@Test
	void conditionOnAnEnumSelectsAKey() {
		assertKey(this.locks.day(DayOfWeek.MONDAY), "open");
	}

	@Test
	void nameOfAPrincipalIsAKey() {
		assertKey(this.locks.user(new UserPrincipal("pat")), "pat");
	}

	@Test
	void concatenationAcceptsANullOrEmptyPart() {
		assertKey(this.locks.concatenate("tea", null), "tea:null");
		assertKey(this.locks.concatenate("tea", ""), "tea:");
	}

	@Test
	void orderMayContainAProductTwice() {
		assertKey(this.locks.products(List.of(new Line("a", "x"), new Line("a", "y"))), "a");
	}

	@Test
	void lowerCaseLoginAtATenantIsAKey() {
		assertKey(this.locks.login("pat.lee", 10042), "pat.lee@10042");
	}

	@Test
	void capitalizedLoginAtATenantIsRejected() {
		assertOnlyLibraryFails(Difference.KEY_LIKE_IDENTITY_HASH, () -> this.locks.login("pat.Lee", 10042));
	}

	@Test
	void orderWithoutLinesIsRejected() {
		assertOnlyLibraryFails(Difference.NO_KEYS, () -> assertThat(this.locks.products(List.of())).isEmpty());
	}

	@Test
	void orderWith150LinesIsRejected() {
		assertOnlyLibraryFails(Difference.TOO_MANY_KEYS,
				() -> assertThat(this.locks.products(Line.distinct(150))).hasSize(150));
	}

	@Test
	void templateWithAnEmptyPartIsRejected() {
		assertOnlyLibraryFails(Difference.BLANK_KEY_PART, () -> this.locks.template("tea", ""));
	}

	@Test
	void offsetDateTimeInUtcIsRejected() {
		assertOnlyLibraryFails(Difference.KEY_WITH_TIME_ZONE,
				() -> this.locks.concatenate(1, Instant.EPOCH.atOffset(ZoneOffset.UTC)));
	}

	@Test
	void sqlDateIsRejected() {
		assertOnlyLibraryFails(Difference.KEY_WITH_TIME_ZONE,
				() -> this.locks.concatenate(1, java.sql.Date.valueOf("2026-01-01")));
	}

	@Test
	void scalarJsonNodeIsRejected() {
		assertOnlyLibraryFails(Difference.ITERABLE_KEY, () -> this.locks.jsonNode(JSON.readTree("{\"id\":42}")));
	}

	private void assertKey(List<String> held, String key) {
		assertThat(held).containsOnly(usesLibrary() ? LockKey.of("keys", key).value() : "keys:" + key);
	}

	/** Each method returns the locks that it holds. */
	static class Locks {

		@DistributedLock(name = "keys", key = "#body['id']")
		List<String> mapEntry(Map<String, Object> body) {
			return HeldLocks.keys();
		}

		@DistributedLock(name = "keys", key = "#body.get('id').asString()")
		List<String> jsonText(JsonNode body) {
			return HeldLocks.keys();
		}

		@DistributedLock(name = "keys", key = "#body.get('id')")
		List<String> jsonNode(JsonNode body) {
			return HeldLocks.keys();
		}

		@DistributedLock(name = "keys", key = "#request.value")
		List<String> message(StringValue request) {
			return HeldLocks.keys();
		}

		@DistributedLock(name = "keys", key = "#line?.variant ?: 'none'")
		List<String> variant(Line line) {
			return HeldLocks.keys();
		}

		@DistributedLock(name = "keys", key = "#value.hashCode() % 16")
		List<String> shard(Object value) {
			return HeldLocks.keys();
		}

		@DistributedLock(name = "keys", key = "#mail.trim().toLowerCase()")
		List<String> mail(String mail) {
			return HeldLocks.keys();
		}

		@DistributedLock(name = "keys", key = "T(String).format('%s:%tF', #account, #day)")
		List<String> format(long account, Date day) {
			return HeldLocks.keys();
		}

		@DistributedLock(name = "keys", key = "T(Math).min(#from, #to) + '-' + T(Math).max(#from, #to)")
		List<String> pair(long from, long to) {
			return HeldLocks.keys();
		}

		@DistributedLock(name = "keys", key = "T(String).join(',', #ids)")
		List<String> join(List<String> ids) {
			return HeldLocks.keys();
		}

		@DistributedLock(name = "keys", key = "@environment.getProperty('shop.tenant', 'a') + #id")
		List<String> tenant(long id) {
			return HeldLocks.keys();
		}

		@DistributedLock(name = "keys", key = "#day.name() == 'SUNDAY' ? 'closed' : 'open'")
		List<String> day(DayOfWeek day) {
			return HeldLocks.keys();
		}

		@DistributedLock(name = "keys", key = "#user.name")
		List<String> user(Principal user) {
			return HeldLocks.keys();
		}

		@DistributedLock(name = "keys", key = "#first + ':' + #second")
		List<String> concatenate(Object first, Object second) {
			return HeldLocks.keys();
		}

		@DistributedLock(name = "keys", key = "#{#first}/#{#second}")
		List<String> template(Object first, Object second) {
			return HeldLocks.keys();
		}

		@DistributedLock(name = "keys", key = "#lines.![sku]")
		List<String> products(List<Line> lines) {
			return HeldLocks.keys();
		}

		@DistributedLock(name = "keys", key = "#login + '@' + #tenant")
		List<String> login(String login, long tenant) {
			return HeldLocks.keys();
		}

	}

}
