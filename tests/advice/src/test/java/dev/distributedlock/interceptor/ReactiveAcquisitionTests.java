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

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import org.aopalliance.intercept.MethodInterceptor;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests how the call of a locked publisher reaches the engine, and returns from it.
 */
class ReactiveAcquisitionTests {

	private static final Duration LONG = Duration.ofSeconds(20);

	@Test
	void methodStartsOnAThreadOfTheRegistryIfTheGrantOvertakesItsSubscriber() {
		LockedBeans.engine().withBean(Orders.class).run((context) -> {
			ObservationRegistry observations = ObservationRegistry.create();
			observations.observationConfig()
				.observationHandler(new AfterRequest(() -> Awaitility.await()
					.until(() -> !context.getBean(LockMonitor.class).held().isEmpty() && Thread.getAllStackTraces()
						.entrySet()
						.stream()
						.noneMatch(ReactiveAcquisitionTests::isDelivering))));
			Mono<String> thread = context.getBean(Orders.class)
				.locked(() -> Mono.just(Thread.currentThread().getName()))
				.contextWrite(
						(outer) -> outer.put("micrometer.observation", Observation.start("request", observations)));
			assertThat(thread.block(LONG)).startsWith("distributed-lock-future-");
		});
	}

	private static boolean isDelivering(Map.Entry<Thread, StackTraceElement[]> thread) {
		return thread.getKey().getName().startsWith("distributed-lock-future-")
				&& thread.getKey().getState() == Thread.State.RUNNABLE;
	}

	@Test
	void decoratorThatChangesTheKeySeesNestedCallsAndKeepsThemReentrant() {
		List<String> seen = new CopyOnWriteArrayList<>();
		LockedBeans.engine()
			.withBean(Orders.class)
			.withBean(BeanPostProcessor.class, () -> new Tenants(seen))
			.run((context) -> {
				Orders orders = context.getBean(Orders.class);
				Mono<String> keys = orders.locked(() -> Mono.delay(Duration.ZERO)
					.then(orders.locked(() -> Mono.just(LockContext.current().key().value()))));
				assertThat(keys.block(LONG)).contains("tenant");
				assertThat(seen).containsExactly("orders", "orders");
			});
	}

	private static final class AfterRequest implements ObservationHandler<Observation.Context> {

		private final Runnable action;

		AfterRequest(Runnable action) {
			this.action = action;
		}

		@Override
		public boolean supportsContext(Observation.Context context) {
			return true;
		}

		@Override
		public void onScopeClosed(Observation.Context context) {
			this.action.run();
		}

	}

	private static final class Tenants implements BeanPostProcessor {

		private final List<String> seen;

		Tenants(List<String> seen) {
			this.seen = seen;
		}

		@Override
		public Object postProcessAfterInitialization(Object bean, String name) {
			if (!(bean instanceof LockRegistry)) {
				return bean;
			}
			ProxyFactory proxy = new ProxyFactory(bean);
			proxy.addAdvice((MethodInterceptor) (invocation) -> {
				if (invocation.getMethod().getName().equals("acquireAsync")
						&& invocation.getArguments()[0] instanceof LockRequest request) {
					this.seen.add(request.name());
					invocation.getArguments()[0] = new LockRequest(request.name(),
							LockRequest.of(request.name(), "tenant").key(), request.options());
				}
				return invocation.proceed();
			});
			return proxy.getProxy();
		}

	}

	static class Orders {

		@DistributedLock(name = "orders", waitTime = "0")
		public Mono<String> locked(Supplier<Mono<String>> body) {
			return body.get();
		}

	}

}
