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

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.WhenBusy;
import org.junit.jupiter.api.Test;

import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.InMemoryGeneratedFiles;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.beans.BeanUtils;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.annotation.AliasFor;
import org.springframework.javapoet.ClassName;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the runtime hints that Spring's ahead-of-time processing generates for a
 * native image, with all of its own processors.
 */
class LockHintsAotProcessorTests {

	@Test
	void nestedPropertiesAreReadable() {
		RuntimeHints hints = hints(Nested.class);
		assertReadable(hints, Order.class, "customer");
		assertReadable(hints, Customer.class, "getAddress");
		assertReadable(hints, Address.class, "zip");
		assertUnreadable(hints, Other.class, "name");
	}

	@Test
	void elementsOfCollectionsArraysAndMapsAreReadable() {
		RuntimeHints hints = hints(Collections.class);
		assertReadable(hints, Line.class, "sku");
		assertReadable(hints, Customer.class, "getNumber");
		assertReadable(hints, Address.class, "zip");
	}

	@Test
	void parametersOfComposedAndRepeatedLocksAreReadable() {
		assertReadable(hints(Composed.class), Order.class, "id");
		assertReadable(hints(Repeated.class), Order.class, "id");
	}

	@Test
	void lockOfAnInterfaceReadsParametersOfItsImplementation() {
		assertReadable(hints(Implementation.class), Order.class, "id");
		assertReadable(hints(GenericImplementation.class), Order.class, "id");
	}

	/** Startup inspects the components, since each of them must be fit for a key. */
	@Test
	void componentsOfRecordsThatAreKeysAreReadable() {
		assertReadable(hints(WholeRecord.class), Address.class, "zip");
	}

	@Test
	void resultsAndTheClassFileAreReadable() {
		RuntimeHints hints = hints(WholeRecord.class);
		assertReadable(hints, Line.class, "sku");
		assertThat(
				RuntimeHintsPredicates.resource().forResource(WholeRecord.class.getName().replace('.', '/') + ".class"))
			.accepts(hints);
	}

	@Test
	void beansWithoutLocksAreLeftAlone() {
		assertUnreadable(hints(Other.class), Other.class, "name");
	}

	private static RuntimeHints hints(Class<?> bean) {
		return hints(new GenericApplicationContext(), bean);
	}

	private static RuntimeHints hints(GenericApplicationContext context, Class<?> bean) {
		context.registerBean(bean);
		DefaultGenerationContext generation = generation();
		new ApplicationContextAotGenerator().processAheadOfTime(context, generation);
		return generation.getRuntimeHints();
	}

	private static DefaultGenerationContext generation() {
		// The type of its first argument has a different name since Spring Framework 7.1.
		Constructor<?> context = Stream.of(DefaultGenerationContext.class.getConstructors())
			.filter((constructor) -> constructor.getParameterCount() == 2)
			.findFirst()
			.orElseThrow();
		Constructor<?> names = ClassUtils.getConstructorIfAvailable(context.getParameterTypes()[0], ClassName.class);
		return (DefaultGenerationContext) BeanUtils.instantiateClass(context,
				BeanUtils.instantiateClass(names, ClassName.get("com.example", "Shop")), new InMemoryGeneratedFiles());
	}

	private static void assertReadable(RuntimeHints hints, Class<?> type, String name) {
		assertInvocable(hints, type, name);
	}

	private static void assertInvocable(RuntimeHints hints, Class<?> type, String name) {
		assertThat(RuntimeHintsPredicates.reflection().onMethodInvocation(method(type, name))).accepts(hints);
	}

	private static void assertUnreadable(RuntimeHints hints, Class<?> type, String name) {
		assertThat(RuntimeHintsPredicates.reflection().onMethodInvocation(method(type, name))).rejects(hints);
	}

	private static Method method(Class<?> type, String name) {
		Method method = ReflectionUtils.findMethod(type, name, (Class<?>[]) null);
		assertThat(method).isNotNull();
		return method;
	}

	record Order(String id, Customer customer, List<Line> lines) {
	}

	record Line(String sku, int amount) {
	}

	public static class Customer {

		public Address getAddress() {
			return new Address("1");
		}

		public long getNumber() {
			return 1;
		}

	}

	record Address(String zip) {
	}

	public static class Account {

		public String number() {
			return "1";
		}

		public boolean isFrozen() {
			return false;
		}

		public void close() {
		}

	}

	public static class Other {

		public String name() {
			return "other";
		}

	}

	static class Nested {

		@DistributedLock(name = "nested", key = "#order.customer.address.zip")
		public void run(Order order, Other other) {
		}

	}

	static class WholeRecord {

		@DistributedLock(name = "addresses", key = "#address")
		public Line run(Address address) {
			return new Line("tea", 1);
		}

	}

	static class Collections {

		@DistributedLock(name = "lines", key = "#order.lines.![sku]")
		public void lines(Order order) {
		}

		@DistributedLock(name = "map", key = "#customers[#id].number")
		public void map(Map<String, Customer> customers, String id) {
		}

		@DistributedLock(name = "array", key = "#addresses.![zip]")
		public void array(Address[] addresses) {
		}

	}

	@Retention(RetentionPolicy.RUNTIME)
	@DistributedLock(name = "orders", key = "#order.id")
	@interface OrderLock {

		@AliasFor(annotation = DistributedLock.class)
		String waitTime() default "1s";

	}

	static class Composed {

		@OrderLock
		public void pay(Order order) {
		}

		@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP, key = "#account.number()")
		public void tryPay(Account account) {
		}

	}

	static class Repeated {

		@DistributedLock(name = "orders", key = "#order.id")
		@DistributedLock(name = "accounts", key = "#account.number()")
		public void pay(Order order, Account account) {
		}

	}

	interface Contract {

		@DistributedLock(name = "contract", key = "#order.id")
		void pay(Order order);

	}

	static class Implementation implements Contract {

		@Override
		public void pay(Order renamed) {
		}

	}

	interface GenericContract<T> {

		@DistributedLock(name = "contract", key = "#p0.id")
		void pay(T value);

	}

	static class GenericImplementation implements GenericContract<Order> {

		@Override
		public void pay(Order order) {
		}

	}

}
