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

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.testsupport.RedisServer;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests that a key does not depend on the thread that sends the command.
 */
class RedissonNameMappingIntegrationTests {

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	private static final LockKey KEY = LockKey.of("order", 1);

	private final String prefix = "names-" + UUID.randomUUID();

	@Test
	void storeOnTheApplicationClientUsesOneKeyForAllTenants() {
		// Its own server, which knows no script: the retry comes from another thread.
		try (RedisServer server = RedisServer.start()) {
			RedissonClient client = TenantMapper.as("startup",
					() -> Clients.connect(server, (config) -> TenantMapper.set(config, false)));
			try (LockStore store = TenantMapper.as("startup", () -> new RedissonLockStore(client, this.prefix))) {
				store.subscribe(new StoreListener() {
				});
				assertThat(TenantMapper.as("a", () -> store.acquire(command("a")))).succeedsWithin(PATIENCE)
					.isInstanceOf(AcquireResult.Acquired.class);
				assertThat(TenantMapper.as("b", () -> store.acquire(command("b")))).succeedsWithin(PATIENCE)
					.isInstanceOf(AcquireResult.Denied.class);
				assertThat(store.renew(KEY, "a", LockStore.ANY_GRANT, PATIENCE)).succeedsWithin(PATIENCE)
					.isEqualTo(true);
				assertThat(server.send("KEYS", "*:lock:*"))
					.isEqualTo(List.of("staging:" + new RedisKeys(this.prefix).lock(KEY)));
				assertThat(TenantMapper.as("c", () -> store.list(null, 10))).succeedsWithin(PATIENCE)
					.asInstanceOf(InstanceOfAssertFactories.LIST)
					.hasSize(1);
				Awaitility.await("the channel")
					.atMost(PATIENCE)
					.until(() -> String.valueOf(server.send("PUBSUB", "CHANNELS"))
						.startsWith("[staging:" + this.prefix));
			}
			finally {
				client.shutdown();
			}
		}
	}

	@Test
	void storeRejectsAClientWhoseMapperNeedsATenant() {
		RedissonClient client = Clients.connect(RedisServer.shared(),
				(config) -> TenantMapper.set(config, true).setLazyInitialization(true));
		try {
			assertThatIllegalStateException()
				.isThrownBy(() -> TenantMapper.as("startup", () -> new RedissonLockStore(client, this.prefix)))
				.withMessageContainingAll("TenantMapper", "without thread-local values");
		}
		finally {
			client.shutdown();
		}
	}

	@Test
	void frozenMapperKeepsAConstantPrefixAndSuffix() {
		RedissonFrozenNameMapper frozen = frozen((name) -> "{a}:" + name + ":v2");
		assertThat(frozen.map("lock")).isEqualTo("{a}:lock:v2");
		assertThat(frozen.unmap("{a}:lock:v2")).isEqualTo("lock");
	}

	@Test
	void mapperThatCannotBeFrozenIsRejected() {
		List.<UnaryOperator<String>>of((name) -> name.replace(':', '/'), (name) -> UUID.randomUUID() + name,
				(name) -> name.contains(":lock:") ? "a:" + name : name)
			.forEach((mapping) -> assertThatIllegalStateException().isThrownBy(() -> frozen(mapping))
				.withMessageContaining("constant prefix"));
	}

	private RedissonFrozenNameMapper frozen(UnaryOperator<String> mapping) {
		return RedissonFrozenNameMapper.of(TenantMapper.set(new Config(), mapping), this.prefix);
	}

	private static AcquireCommand command(String owner) {
		return new AcquireCommand(KEY, owner, "instance", PATIENCE, false);
	}

}
