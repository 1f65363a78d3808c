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
package dev.distributedlock.store.rabbitmq;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

import com.rabbitmq.stream.Environment;
import com.rabbitmq.stream.EnvironmentBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;

/**
 * Tests for {@link StreamLog}, with a client that waits for nodes that do not respond.
 */
class StreamLogTests {

	private final CountDownLatch answer = new CountDownLatch(1);

	@AfterEach
	void endTheClient() {
		this.answer.countDown();
	}

	@Test
	@Timeout(value = 60, threadMode = ThreadMode.SEPARATE_THREAD)
	void unresponsiveNodesDoNotDelayClosing() {
		RabbitLockStoreOptions options = new RabbitLockStoreOptions("locks",
				/* createStreams= */ false, Duration.ofSeconds(5));
		new StreamLog(builder(), options).close();
	}

	private EnvironmentBuilder builder() {
		return (EnvironmentBuilder) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { EnvironmentBuilder.class },
				(proxy, method, arguments) -> method.getName().equals("build") ? environment() : proxy);
	}

	private Environment environment() {
		return (Environment) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { Environment.class },
				(proxy, method, arguments) -> {
					this.answer.await();
					return null;
				});
	}

}
