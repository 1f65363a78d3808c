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
package dev.distributedlock.store;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.Ticker;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a store decorator preserves all features of the store.
 */
class DelegatingLockStoreTests {

	@ParameterizedTest
	@MethodSource("methods")
	void everyMethodDelegatesToTheStoreAndReturnsItsResult(Method method) throws ReflectiveOperationException {
		Recording store = new Recording();
		Object[] arguments = Arrays.stream(method.getParameterTypes()).map(DelegatingLockStoreTests::any).toArray();
		Object answer = method.invoke(new Plain(store.proxy()), arguments);
		assertThat(store.method).isEqualTo(method);
		assertThat(store.arguments).isEqualTo(arguments);
		assertThat(answer).isSameAs(store.answer);
	}

	@ParameterizedTest
	@MethodSource("methods")
	void everyKeyReachesTheStoreWithThePrefix(Method method) throws ReflectiveOperationException {
		Recording store = new Recording();
		Object[] arguments = Arrays.stream(method.getParameterTypes()).map(DelegatingLockStoreTests::any).toArray();
		method.invoke(new PrefixedLockStore(store.proxy(), "shop"), arguments);
		assertThat(store.method).isEqualTo(method);
		assertThat(Arrays.toString(store.arguments)).doesNotContainPattern("(?<!:shop:)orders");
	}

	@Test
	void decoratorHasTheTraitsOfItsStore() {
		StoreTraits traits = StoreTraits.builder()
			.with(StoreFeature.values())
			.leases(Duration.ofSeconds(1), Duration.ofHours(1))
			.commandTimeout(Duration.ofSeconds(7))
			.build();
		Recording store = new Recording();
		store.answer = traits;
		assertThat(new Plain(new Plain(store.proxy())).traits()).isSameAs(traits);
	}

	static Stream<Method> methods() {
		// The release of any grant is a shorthand for the other release method.
		return Arrays.stream(LockStore.class.getMethods())
			.filter((method) -> !Modifier.isStatic(method.getModifiers()))
			// Its result must contain the decorator.
			.filter((method) -> !method.getName().equals("withKeyPrefix"))
			.filter((method) -> !(method.getName().equals("release") && method.getParameterCount() == 2));
	}

	private static Object any(Class<?> type) {
		if (type == String.class) {
			return "owner";
		}
		if (type == int.class) {
			return 5;
		}
		if (type == long.class) {
			return 7L;
		}
		if (type == Duration.class) {
			return Duration.ofSeconds(3);
		}
		if (type == LockKey.class) {
			return LockKey.of("orders", 1);
		}
		if (type == List.class) {
			return List.of(new RenewCommand(LockKey.of("orders"), "owner", 7, Duration.ofSeconds(3)));
		}
		if (type == AcquireCommand.class) {
			return new AcquireCommand(LockKey.of("orders"), "owner", "instance", Duration.ofSeconds(3), false);
		}
		if (type == Ticker.class) {
			return Ticker.system();
		}
		if (type == StoreListener.class) {
			return new StoreListener() {
			};
		}
		throw new IllegalArgumentException("A parameter of a new type: " + type);
	}

	private static final class Plain extends DelegatingLockStore {

		Plain(LockStore store) {
			super(store);
		}

	}

	/** A store that records the call and returns an object of the right type. */
	private static final class Recording implements InvocationHandler {

		private Method method;

		private Object[] arguments = new Object[0];

		private Object answer;

		LockStore proxy() {
			return (LockStore) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { LockStore.class },
					this);
		}

		@Override
		public Object invoke(Object proxy, Method called, Object[] given) {
			this.method = called;
			this.arguments = (given != null) ? given : new Object[0];
			Class<?> type = called.getReturnType();
			if (type == StoreSleep.class) {
				this.answer = StoreSleep.NEVER;
			}
			if (this.answer == null && type != void.class) {
				this.answer = (type == String.class) ? "name"
						: (type == StoreTraits.class) ? StoreTraits.PLAIN
								: (type == Duration.class) ? Duration.ofMillis(11) : (type == List.class)
										? List.of("answers")
										: (type == LockStore.Subscription.class) ? (LockStore.Subscription) () -> {
										} : new CompletableFuture<>();
			}
			return this.answer;
		}

	}

}
