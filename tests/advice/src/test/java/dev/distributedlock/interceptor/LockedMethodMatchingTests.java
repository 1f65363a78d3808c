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
import java.lang.reflect.Proxy;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.definition.LockDefinition;
import dev.distributedlock.definition.LockDefinitions;
import dev.distributedlock.testsupport.RecordingLockRegistry;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.annotation.AliasFor;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the places where annotations are found, with both kinds of proxies.
 */
class LockedMethodMatchingTests {

	static Stream<ApplicationContextRunner> proxies() {
		return Stream.of(LockedBeans.context(), LockedBeans.interfaceProxies(),
				LockedBeans.context().withPropertyValues("spring.aop.auto=false"));
	}

	@Test
	void runnersCreateBothKindsOfProxies() {
		LockedBeans.with(LockedBeans.context(), Implementation.class, Contract.class,
				(bean, locks) -> assertThat(AopUtils.isCglibProxy(bean)).isTrue());
		LockedBeans.with(LockedBeans.interfaceProxies(), Implementation.class, Contract.class,
				(bean, locks) -> assertThat(AopUtils.isJdkDynamicProxy(bean)).isTrue());
	}

	@ParameterizedTest
	@MethodSource("proxies")
	void methodOfInterface(ApplicationContextRunner runner) {
		LockedBeans.with(runner, Implementation.class, Contract.class, (bean, locks) -> {
			bean.onInterface("i");
			assertThat(locks.last().key()).isEqualTo(LockKey.of("contract", "i"));
		});
	}

	@ParameterizedTest
	@MethodSource("proxies")
	void defaultMethodOfInterface(ApplicationContextRunner runner) {
		LockedBeans.with(runner, Implementation.class, Contract.class, (bean, locks) -> {
			bean.byDefault("d");
			assertThat(locks.last().key()).isEqualTo(LockKey.of("default", "d"));
		});
	}

	@ParameterizedTest
	@MethodSource("proxies")
	void methodOfClassBehindInterface(ApplicationContextRunner runner) {
		LockedBeans.with(runner, Implementation.class, Contract.class, (bean, locks) -> {
			bean.onImplementation("c");
			assertThat(locks.last().key()).isEqualTo(LockKey.of("implementation", "c"));
		});
	}

	@ParameterizedTest
	@MethodSource("proxies")
	void methodOfClassReplacesThatOfInterface(ApplicationContextRunner runner) {
		LockedBeans.with(runner, Implementation.class, Contract.class, (bean, locks) -> {
			bean.onBoth("b");
			assertThat(locks.last().key()).isEqualTo(LockKey.of("closer"));
		});
	}

	@ParameterizedTest
	@MethodSource("proxies")
	void genericMethodBehindBridge(ApplicationContextRunner runner) {
		LockedBeans.with(runner, GenericImplementation.class, Generic.class, (bean, locks) -> {
			@SuppressWarnings("unchecked")
			Generic<String> generic = bean;
			generic.handle("g");
			assertThat(locks.requests()).hasSize(1);
			assertThat(locks.last().key()).isEqualTo(LockKey.of("generic", "g"));
		});
	}

	@ParameterizedTest
	@MethodSource("proxies")
	void metaAnnotationWithAlias(ApplicationContextRunner runner) {
		LockedBeans.with(runner, Implementation.class, Contract.class, (bean, locks) -> {
			bean.meta("m");
			assertThat(locks.last().key()).isEqualTo(LockKey.of("orders", "m"));
		});
	}

	/** The compiler adds a bridge to the public class. */
	@Test
	void methodOfASuperclassThatIsNotPublic() {
		LockedBeans.with(PublicImport.class, (bean, locks) -> {
			bean.run("orders");
			assertThat(locks.last().key()).isEqualTo(LockKey.of("import", "orders"));
		});
	}

	@Test
	void inheritedAndOverriddenMethodsOfSuperclass() {
		LockedBeans.with(Derived.class, (bean, locks) -> {
			bean.inherited("i");
			assertThat(locks.last().key()).isEqualTo(LockKey.of("base", "i"));
			bean.overridden("o");
			assertThat(locks.last().key()).isEqualTo(LockKey.of("base", "o"));
			bean.inheritedWithoutName();
			assertThat(locks.last().key()).isEqualTo(LockKey.of(Base.class.getName() + ".inheritedWithoutName"));
			assertThat(locks.requests()).hasSize(3);
		});
	}

	@Test
	void packagePrivateAndProtectedMethods() {
		LockedBeans.with(Derived.class, (bean, locks) -> {
			bean.packagePrivate();
			bean.guarded();
			assertThat(locks.requests()).hasSize(2);
		});
	}

	@Test
	void plainMethodsAndBeansAreLeftAlone() {
		LockedBeans.with(Derived.class, (bean, locks) -> {
			bean.plain();
			assertThat(locks.requests()).isEmpty();
		});
		LockedBeans.with(Plain.class, (bean, locks) -> assertThat(AopUtils.isAopProxy(bean)).isFalse());
	}

	@ParameterizedTest
	@MethodSource("proxies")
	void productOfFactoryBeanThatIsAProxyItself(ApplicationContextRunner runner) {
		runner.withBean(ClientFactory.class).run((context) -> {
			context.getBean(Client.class).call("c");
			assertThat(((RecordingLockRegistry) context.getBean(LockRegistry.class)).last().key())
				.isEqualTo(LockKey.of("client", "c"));
		});
	}

	/** Like generic code that works with any repository. */
	@ParameterizedTest
	@MethodSource("proxies")
	void productOfFactoryBeanThatIsCalledThroughAGenericInterface(ApplicationContextRunner runner) {
		runner.withBean(ClientFactory.class).run((context) -> {
			AnyClient<String> client = context.getBean(Client.class);
			client.call("g");
			assertThat(((RecordingLockRegistry) context.getBean(LockRegistry.class)).last().key())
				.isEqualTo(LockKey.of("client", "g"));
		});
	}

	/** A proxy reports such a call by the method of its first interface. */
	@ParameterizedTest
	@MethodSource("proxies")
	void productOfFactoryBeanWhoseFirstInterfaceIsGeneric(ApplicationContextRunner runner) {
		runner.withBean(ClientFactory.class, () -> new ClientFactory(AnyClient.class, Client.class)).run((context) -> {
			AnyClient<String> client = context.getBean(Client.class);
			client.call("f");
			assertThat(((RecordingLockRegistry) context.getBean(LockRegistry.class)).last().key())
				.isEqualTo(LockKey.of("client", "f"));
		});
	}

	@ParameterizedTest
	@MethodSource("proxies")
	void methodWithAPrimitiveParameterIsFoundBehindTheFirstInterface(ApplicationContextRunner runner) {
		runner.withBean(ClientFactory.class, () -> new ClientFactory(AnyClient.class, Client.class)).run((context) -> {
			AnyClient<String> client = context.getBean(Client.class);
			client.number(7);
			assertThat(((RecordingLockRegistry) context.getBean(LockRegistry.class)).last().key())
				.isEqualTo(LockKey.of("number", 7));
		});
	}

	/** In Java, it overrides nothing. */
	@ParameterizedTest
	@MethodSource("proxies")
	void overloadWithAPrimitiveParameterDoesNotLockTheGenericMethod(ApplicationContextRunner runner) {
		runner.withBean(LongClientFactory.class).run((context) -> {
			LongClient client = context.getBean(LongClient.class);
			client.call(Long.valueOf(7));
			assertThat(((RecordingLockRegistry) context.getBean(LockRegistry.class)).requests()).isEmpty();
			client.call(7L);
			assertThat(((RecordingLockRegistry) context.getBean(LockRegistry.class)).requests()).hasSize(1);
		});
	}

	@ParameterizedTest
	@MethodSource("proxies")
	void productOfFactoryBeanThatIsASpringProxyOfAnUnrelatedClass(ApplicationContextRunner runner) {
		runner.withBean(RepositoryFactory.class).run((context) -> {
			context.getBean(Client.class).call("r");
			assertThat(((RecordingLockRegistry) context.getBean(LockRegistry.class)).last().key())
				.isEqualTo(LockKey.of("client", "r"));
		});
	}

	@Test
	void definitionsAreCompleteAfterStartup() {
		LockedBeans.context().withBean(Implementation.class).withBean(Derived.class).run((context) -> {
			assertThat(context.getBean(LockDefinitions.class).all()).extracting(LockDefinition::name)
				.containsExactly("Base.guarded", "Base.inheritedWithoutName", "Derived.packagePrivate", "base", "base",
						"closer", "contract", "default", "implementation", "orders");
			assertThat(context.getBean(LockDefinitions.class).all()).extracting(LockDefinition::location)
				.contains("Implementation.onInterface(String)", "Contract.byDefault(String)");
			assertThat(context.getBean(LockDefinitions.class).all()).extracting(LockDefinition::key)
				.contains("#id", "");
		});
	}

	@Retention(RetentionPolicy.RUNTIME)
	@DistributedLock(name = "orders")
	@interface OrderLock {

		@AliasFor(annotation = DistributedLock.class, attribute = "key")
		String id();

	}

	interface Contract {

		@DistributedLock(name = "contract", key = "#id")
		void onInterface(String id);

		@DistributedLock(name = "default", key = "#id")
		default void byDefault(String id) {
		}

		void onImplementation(String id);

		@DistributedLock(name = "farther")
		void onBoth(String id);

		void meta(String id);

	}

	static class Implementation implements Contract {

		@Override
		public void onInterface(String otherName) {
		}

		@Override
		@DistributedLock(name = "implementation", key = "#id")
		public void onImplementation(String id) {
		}

		@Override
		@DistributedLock(name = "closer")
		public void onBoth(String id) {
		}

		@Override
		@OrderLock(id = "#id")
		public void meta(String id) {
		}

	}

	interface Generic<T> {

		@DistributedLock(name = "generic", key = "#value")
		void handle(T value);

	}

	static class GenericImplementation implements Generic<String> {

		@Override
		public void handle(String text) {
		}

	}

	abstract static class Base {

		@DistributedLock(name = "base", key = "#id")
		public void inherited(String id) {
		}

		@DistributedLock(name = "base", key = "#id")
		public void overridden(String id) {
		}

		@DistributedLock
		public void inheritedWithoutName() {
		}

		@DistributedLock
		protected void guarded() {
		}

		public void plain() {
		}

	}

	static class Derived extends Base {

		@Override
		public void overridden(String renamed) {
		}

		@DistributedLock
		void packagePrivate() {
		}

	}

	static class Plain {

		public void run() {
		}

	}

	interface AnyClient<T> {

		void call(T id);

		void number(int id);

	}

	interface Client extends AnyClient<String> {

		@Override
		@DistributedLock(name = "client", key = "#id")
		void call(String id);

		@Override
		@DistributedLock(name = "number", key = "#id")
		void number(int id);

	}

	interface LongClient extends AnyClient<Long> {

		@DistributedLock(name = "overload", key = "#id")
		void call(long id);

	}

	static class LongClientFactory implements FactoryBean<LongClient> {

		@Override
		public LongClient getObject() {
			return (LongClient) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { LongClient.class },
					(proxy, method, args) -> (method.getName().equals("hashCode")) ? 1
							: (method.getName().equals("equals")) ? proxy == args[0] : null);
		}

		@Override
		public Class<?> getObjectType() {
			return LongClient.class;
		}

	}

	static class ClientFactory implements FactoryBean<Client> {

		private final Class<?>[] interfaces;

		ClientFactory() {
			this(Client.class);
		}

		ClientFactory(Class<?>... interfaces) {
			this.interfaces = interfaces;
		}

		@Override
		public Client getObject() {
			return (Client) Proxy.newProxyInstance(getClass().getClassLoader(), this.interfaces,
					(proxy, method, args) -> (method.getName().equals("hashCode")) ? 1
							: (method.getName().equals("equals")) ? proxy == args[0] : null);
		}

		@Override
		public Class<?> getObjectType() {
			return Client.class;
		}

	}

	// Creates a proxy in the same way as Spring Data creates its repositories.
	static class RepositoryFactory implements FactoryBean<Client> {

		@Override
		public Client getObject() {
			ProxyFactory factory = new ProxyFactory();
			factory.setTarget(new Plain());
			factory.setInterfaces(Client.class);
			factory.addAdvice((MethodInterceptor) (invocation) -> null);
			return (Client) factory.getProxy();
		}

		@Override
		public Class<?> getObjectType() {
			return Client.class;
		}

	}

	abstract static class AbstractImport {

		@DistributedLock(name = "import", key = "#p0")
		public void run(String table) {
		}

	}

	public static class PublicImport extends AbstractImport {

	}

}
