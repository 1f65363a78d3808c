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

import dev.distributedlock.annotation.DistributedLock;
import org.junit.jupiter.api.Test;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/** Kinds of beans and proxies whose methods can be locked. */
class BeanTests extends Comparison {

	@Test
	void packagePrivateAndProtectedMethodsAreLocked() {
		HiddenMethods orders = startWith(HiddenMethods.class);
		assertThat(orders.pay()).containsExactly("orders:1");
		assertThat(orders.cancel()).containsExactly("orders:1");
	}

	@Test
	void finalClassBehindAJdkProxyIsLocked() {
		assertLocks(
				start(application(Setup.MINIMAL, FinalOrders.class).properties("spring.aop.proxy-target-class=false"))
					.getBean(Paying.class));
	}

	@Test
	void methodOfAGenericBaseClassIsLocked() {
		assertThat(startWith(CancelHandler.class).handle(new Cancel(1))).isEqualTo(new Cancel(1));
	}

	@Test
	void prototypeIsLocked() {
		assertLocks(startWith(PrototypeOrders.class));
	}

	@Test
	void lazilyInitializedBeanIsLocked() {
		assertLocks(startWith(Orders.class, "spring.main.lazy-initialization=true"));
	}

	@Test
	void mockFromABeanMethodCanBeCalled() {
		assertThat(start(Setup.MINIMAL, Mocks.class).getBean(Orders.class).pay(1)).containsExactly("mocked");
	}

	private static void assertLocks(Paying orders) {
		assertThat(orders.pay(1)).containsExactly("orders:1");
	}

	interface Paying {

		List<String> pay(long id);

	}

	record Cancel(long orderId) {
	}

	static class Orders implements Paying {

		@Override
		@DistributedLock(name = "orders", key = "#id")
		public List<String> pay(long id) {
			return HeldLocks.keys();
		}

	}

	@Scope("prototype")
	static class PrototypeOrders extends Orders {

	}

	static final class FinalOrders implements Paying {

		@Override
		@DistributedLock(name = "orders", key = "#p0")
		public List<String> pay(long id) {
			return HeldLocks.keys();
		}

	}

	static class HiddenMethods {

		@DistributedLock(name = "orders", key = "'1'")
		List<String> pay() {
			return HeldLocks.keys();
		}

		@DistributedLock(name = "orders", key = "'1'")
		protected List<String> cancel() {
			return HeldLocks.keys();
		}

	}

	abstract static class Handler<T> {

		@DistributedLock(name = "orders", key = "#command.orderId")
		public T handle(T command) {
			HeldLocks.assertAny();
			return command;
		}

	}

	static class CancelHandler extends Handler<Cancel> {

	}

	static class Mocks {

		@Bean
		Orders orders() {
			Orders orders = mock(Orders.class);
			given(orders.pay(1)).willReturn(List.of("mocked"));
			return orders;
		}

	}

}
