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
package dev.distributedlock.store.redis;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.Ticker;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Renewals}.
 */
class RenewalsTests {

	// A node whose slot is being moved refuses scripts if only some of their keys have
	// left.
	@Test
	void locksAreRenewedOneByOneWhileTheirSlotIsMoved() {
		RedisTransport transport = (RedisTransport) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { RedisTransport.class }, (proxy, method, arguments) -> answer(method, arguments));
		List<RenewCommand> commands = Stream.of("moved", "held")
			.map((name) -> new RenewCommand(LockKey.of(name), "owner", 1, Duration.ofSeconds(30)))
			.toList();
		RedisKeys keys = new RedisKeys("lock");
		assertThat(new Renewals(keys, transport, new Colocation(keys, transport, Ticker.system())).renew(commands))
			.allSatisfy((renewed) -> assertThat(renewed).isCompletedWithValue(true));
	}

	private static Object answer(Method method, Object[] arguments) {
		if (method.getName().equals("isCluster")) {
			return false;
		}
		if (arguments[0] == LockScript.COLOCATION) {
			return CompletableFuture.completedStage(true);
		}
		return (((List<?>) arguments[1]).size() == 1) ? CompletableFuture.completedStage(List.of(1L))
				: CompletableFuture.failedStage(LockStoreException
					.retryable("Redis could not renew a lock: TRYAGAIN, slots of the cluster are being moved"));
	}

}
