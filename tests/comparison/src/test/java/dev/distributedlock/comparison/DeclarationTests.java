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

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.WhenBusy;
import org.junit.jupiter.api.Test;

import org.springframework.context.event.EventListener;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;

/** Annotations and properties that resemble the mistakes that startup reports. */
class DeclarationTests extends Comparison {

	@Test
	void methodMayDeclareBothFormsOfAKey() {
		assertThat(startWith(BothForms.class).pay(1)).hasSize(2);
	}

	@Test
	void differentLocksMayHaveSimilarNamesAndPrefixes() {
		assertThat(startWith(Users.class).pay(1)).containsExactly("user:1");
	}

	@Test
	void propertiesMayUseCamelCaseAndBrackets() {
		startWith(Stock.class, "distributed-lock.defaults.waitTime=2s", "distributed-lock.locks[stock].leaseTime=PT1M")
			.sell(1);
	}

	@Test
	void ownPlaceholderUnderTheLibraryPrefixCausesAWarning() {
		expectWarning(Difference.UNKNOWN_PROPERTY);
		assertThat(startWith(OwnPlaceholder.class, "distributed-lock.order-wait=2s").pay()).hasSize(1);
	}

	@Test
	void keyPropertyOfAllRecordsOfASealedInterfaceCausesAWarning() {
		expectWarning(Difference.KEY_PROPERTY_OF_SUBTYPE);
		assertThat(startWith(Commands.class).handle(new Cancel(1))).containsExactly("orders:1");
	}

	@Test
	void listenerThatSkipsARunningRefreshCausesAWarning() {
		expectWarning(Difference.SKIPPING_LISTENER);
		Refresh event = new Refresh(new AtomicInteger());
		start(Setup.MINIMAL, Index.class).publishEvent(event);
		assertThat(event.runs()).hasValue(1);
	}

	@Test
	void cacheFillInAReadOnlyServiceCausesAWarning() {
		expectWarning(Difference.READ_ONLY_TRANSACTION);
		assertThat(start(Setup.JDBC, Prices.class).getBean(Prices.class).load()).hasSize(1);
	}

	sealed interface Command {

	}

	record Cancel(long orderId) implements Command {
	}

	record Refresh(AtomicInteger runs) {
	}

	/** Changes the form of its key in two releases. */
	static class BothForms {

		@DistributedLock(key = "'user:' + #id")
		@DistributedLock(name = "user", key = "#id")
		List<String> pay(long id) {
			return HeldLocks.keys();
		}

	}

	static class Users {

		@DistributedLock(name = "user", key = "#id")
		List<String> pay(long id) {
			return HeldLocks.keys();
		}

		@DistributedLock(key = "'user:' + #id + ':cart'")
		void fillCart(long id) {
		}

		@DistributedLock(key = "'user:profile:' + #id")
		void rename(long id) {
		}

		@DistributedLock(name = "user")
		void importAll() {
		}

		@DistributedLock(key = "'user'")
		void exportAll() {
		}

	}

	static class OwnPlaceholder {

		@DistributedLock(name = "orders", waitTime = "${distributed-lock.order-wait}")
		List<String> pay() {
			return HeldLocks.keys();
		}

	}

	static class Commands {

		@DistributedLock(name = "orders", key = "#command.orderId")
		List<String> handle(Command command) {
			return HeldLocks.keys();
		}

	}

	static class Index {

		@EventListener
		@DistributedLock(name = "index", waitTime = "0", whenBusy = WhenBusy.SKIP)
		void refresh(Refresh event) {
			HeldLocks.assertAny();
			event.runs().incrementAndGet();
		}

	}

	@Transactional(readOnly = true)
	static class Prices {

		@DistributedLock(name = "prices")
		List<String> load() {
			return HeldLocks.keys();
		}

	}

}
