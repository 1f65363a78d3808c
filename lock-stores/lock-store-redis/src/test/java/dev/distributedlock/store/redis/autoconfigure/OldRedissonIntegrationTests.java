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
package dev.distributedlock.store.redis.autoconfigure;

import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.store.redis.RedissonLockStore;
import dev.distributedlock.testsupport.RedisServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Applications with a Redisson that is too old. {@code .ci/redisson} puts it on the class
 * path.
 */
@EnabledIfSystemProperty(named = "test.redisson.refused", matches = "true")
class OldRedissonIntegrationTests {

	private static final String REASON = "the application has Redisson " + System.getProperty("test.redisson.version");

	private final RedisServer server = RedisServer.shared();

	private final ApplicationContextRunner contexts = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(LettuceLockStoreAutoConfiguration.class,
				RedisLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class))
		.withPropertyValues("spring.data.redis.host=" + this.server.host(),
				"spring.data.redis.port=" + this.server.port(), "distributed-lock.command-timeout=15s",
				"distributed-lock.redis.connect-timeout=15s");

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void startupNamesTheVersion(boolean failFast) {
		ApplicationContextRunner contexts = this.contexts
			.withPropertyValues("distributed-lock.redis.fail-fast=" + failFast);
		contexts.run(this::assertRefused);
		contexts.withPropertyValues("distributed-lock.redis.url=" + this.server.url()).run(this::assertRefused);
		withClient(contexts).run(this::assertRefused);
	}

	@Test
	void storeThatIsCreatedInCodeNamesTheVersion() {
		RedissonClient client = client();
		try {
			assertThatIllegalStateException().isThrownBy(() -> new RedissonLockStore(client, "old"))
				.withMessageContaining(REASON);
		}
		finally {
			client.shutdown();
		}
	}

	@Test
	void locksThroughLettuceDoNotDependOnIt() {
		ApplicationContextRunner contexts = this.contexts
			.withConfiguration(AutoConfigurations.of(DataRedisAutoConfiguration.class));
		contexts.run(this::assertLocks);
		withClient(contexts).withPropertyValues("distributed-lock.redis.client=lettuce").run(this::assertLocks);
	}

	private ApplicationContextRunner withClient(ApplicationContextRunner contexts) {
		return contexts.withBean(RedissonClient.class, this::client, (bean) -> bean.setDestroyMethodName("shutdown"));
	}

	private RedissonClient client() {
		Config config = new Config().setThreads(1).setNettyThreads(1);
		config.useSingleServer().setAddress(this.server.url()).setConnectionMinimumIdleSize(1).setTimeout(15_000);
		return Redisson.create(config);
	}

	private void assertRefused(AssertableApplicationContext context) {
		FailureAnalysis analysis = new RedissonClientFailureAnalyzer().analyze(context.getStartupFailure());
		assertThat(analysis).as("analysis of %s", context.getStartupFailure()).isNotNull();
		assertThat(analysis.getDescription()).contains(REASON);
		assertThat(analysis.getAction()).contains("Use Redisson 3.", "lettuce");
	}

	private void assertLocks(AssertableApplicationContext context) {
		context.getBean(LockRegistry.class).acquire(LockRequest.of("old-redisson")).close();
	}

}
