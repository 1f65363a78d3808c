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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.call.CommandGroup;
import dev.distributedlock.internal.concurrent.TimerThread;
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
		RedisKeys keys = new RedisKeys("lock");
		Renewals renewals = new Renewals(keys, transport, (call) -> transport.send(call.with("gate", "epoch")),
				new Colocation(keys, transport, new TimerThread("test")));
		List<Object> replies = new ArrayList<>();
		CommandGroup.send(() -> {
			Stream.of("moved", "held")
				.forEach((name) -> renewals.send(new ScriptCall(LockScript.RENEW, List.of(name),
						new String[] { "owner\n1\n", "30000" }, (reply, failure) -> replies.addAll(reply))));
			return true;
		});
		assertThat(replies).containsExactly(1L, 1L);
	}

	private static Object answer(Method method, Object[] arguments) {
		if (method.getName().equals("isCluster")) {
			return false;
		}
		if (arguments[0] instanceof ScriptCall call) {
			call.response()
				.accept(List.of(1L), (call.keys().size() == 1) ? null : LockStoreException
					.retryable("Redis could not renew a lock: TRYAGAIN, slots of the cluster are being moved"));
		}
		return CompletableFuture.completedStage(true);
	}

}
