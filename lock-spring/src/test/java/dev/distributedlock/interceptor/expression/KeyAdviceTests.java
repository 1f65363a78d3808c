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
package dev.distributedlock.interceptor.expression;

import java.util.List;

import dev.distributedlock.LockKey;
import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.interceptor.InvalidLockDeclarationException;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests for {@link KeyAdvice}. */
class KeyAdviceTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			      | order:#id          | order      | #id                | order:7
			      | order-#id          | order      | #id                | order:7
			      | order_#order.id    | order      | #order.id          | order:42
			      | order:#order.id()  | order      | #order.id()        | order:42
			      | order:{id}         | order      | #id                | order:7
			      | order:#{id}        | order      | #id                | order:7
			      | shop.order.#p0     | shop.order | #p0                | shop.order:7
			      | order:#ids         | order      | #ids               | order:1
			      | order:#id:#region  | order      | #{#id}:#{#region}  | order:7%3Aeu
			      | order_#id_#region  | order      | #{#id}_#{#region}  | order:7_eu
			      | order-#id-pay      | order      | #{#id}-pay         | order:7-pay
			      | #id:#region        |            | #{#id}:#{#region}  | 7%3Aeu
			      | order.id           |            | #order.id          | 42
			order | order:#id          |            | #id                | order:7
			shop  | order-#id          |            | order-#{#id}       | shop:order-7
			shop  | nightly-import     |            | 'nightly-import'   | shop:nightly-import
			""")
	void suggestionLocksWhatWasMeant(String declaredName, String written, String name, String key, String locked) {
		assertThat(action(declaredName, written)).containsIgnoringCase(
				"write " + ((name != null) ? "name = \"" + name + "\", " : "") + "key = \"" + key + "\"");
		LockKeys keys = parse((name != null) ? name : declaredName, key);
		Orders orders = ProxyFactory.getProxy(Orders.class, (MethodInterceptor) (call) -> keys.of(call).get(0).value());
		assertThat(orders.pay(7, "eu", new Order(42), List.of(1))).isEqualTo(locked);
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "nightly-import", "billing.invoice", "job:nightly", "nightly import", "order.export", "对账" })
	void constantIsSuggestedAsAWhole(String written) {
		assertThat(action(null, written)).contains("name = \"" + written + "\"");
	}

	@ParameterizedTest
	@ValueSource(strings = { "order:#typo", "order:#order.typo", "order:#id:#ids", "order:#id:region",
			"order:#order.mod", "prefix + #id", "#order.", "#id - offset" })
	void nothingIsSuggestedIfTheMeaningIsUnclear(String written) {
		assertThat(action(null, written)).doesNotContain("name =", "key =");
	}

	private static String action(String name, String key) {
		return assertThatExceptionOfType(InvalidLockDeclarationException.class).isThrownBy(() -> parse(name, key))
			.actual()
			.mistakes()
			.get(0)
			.action();
	}

	private static LockKeys parse(String name, String key) {
		return LockKeyExpression.parse(key, (name != null) ? LockKey.of(name) : null, new StaticListableBeanFactory(),
				new DeclarationSite(ClassUtils.getMethod(Orders.class, "pay", (Class<?>[]) null), Orders.class,
						"@DistributedLock"));
	}

	interface Orders {

		String pay(long id, String region, Order order, List<Integer> ids);

	}

	record Order(long id) {
	}

}
