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

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.distributedlock.internal.call.CommandGroup;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.internal.concurrent.TimerThread;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link BatchedScripts}.
 */
class BatchedScriptsTests {

	private final List<ScriptCall> sent = new CopyOnWriteArrayList<>();

	/** Passes the check for shards. */
	private final RedisTransport transport = (RedisTransport) Proxy.newProxyInstance(getClass().getClassLoader(),
			new Class<?>[] { RedisTransport.class }, (proxy, method, arguments) -> switch (method.getName()) {
				case "isCluster" -> false;
				default -> CompletableFuture.completedStage(true);
			});

	@Test
	void commandsOfAGroupDoNotWaitForAResponse() {
		Timeline time = new TimerThread("test");
		BatchedScripts scripts = new BatchedScripts(this.sent::add, true,
				new Colocation(new RedisKeys("lock"), this.transport, time), time);
		CommandGroup.send(() -> {
			for (int i = 0; i < 128; i++) {
				scripts.send(new ScriptCall(LockScript.TAKE, List.of("key" + i), new String[0], (reply, failure) -> {
				}));
			}
			return true;
		});
		assertThat(this.sent).flatMap(ScriptCall::keys).hasSize(128);
	}

}
