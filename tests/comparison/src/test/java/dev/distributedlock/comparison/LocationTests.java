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
package dev.distributedlock.comparison;

import dev.distributedlock.testsupport.RedisServer;
import org.junit.jupiter.api.Test;

import org.springframework.boot.builder.SpringApplicationBuilder;

/** Applications with Spring Data Redis, and the servers that their clients use. */
class LocationTests extends Comparison {

	@Test
	void springDataRedisMayUseAnotherDatabase() {
		startAndLock(withOneClient().properties("spring.data.redis.database=3"));
	}

	@Test
	void managedRedisMayLackConfigAndKeys() {
		startAndLock(withServer("--rename-command", "CONFIG", "", "--rename-command", "KEYS", ""));
	}

	@Test
	void userMayLackDangerousCommands() {
		startAndLock(withServer("--user", "default", "on", "nopass", "~*", "&*", "+@all", "-@dangerous"));
	}

	@Test
	void twoClientsMayShareADatabase() {
		startAndLock(withTwoClients());
	}

	@Test
	void cacheInAnotherDatabaseFailsAtStartup() {
		assertOnlyLibraryFails(Difference.AMBIGUOUS_LOCATION,
				() -> startAndLock(withTwoClients().properties("spring.data.redis.database=3")));
	}

	@Test
	void dedicatedLockServerFailsAtStartup() {
		SpringApplicationBuilder application = withDedicatedLockServer();
		assertOnlyLibraryFails(Difference.AMBIGUOUS_LOCATION, () -> startAndLock(application));
	}

	@Test
	void dedicatedLockServerWorksOnceItsClientIsSelected() {
		startAndLock(withDedicatedLockServer().properties("distributed-lock.redis.client=redisson"));
	}

	private SpringApplicationBuilder withOneClient() {
		return application(Setup.DATA_REDIS, Stock.class);
	}

	private SpringApplicationBuilder withTwoClients() {
		return withOneClient().sources(ApplicationRedisson.class);
	}

	private SpringApplicationBuilder withServer(String... options) {
		RedisServer redis = closeAfterTest(RedisServer.start(options));
		return withOneClient().properties("spring.data.redis.host=" + redis.host(),
				"spring.data.redis.port=" + redis.port());
	}

	private SpringApplicationBuilder withDedicatedLockServer() {
		return withTwoClients().properties("shop.redisson-url=" + closeAfterTest(RedisServer.start()).url());
	}

	private void startAndLock(SpringApplicationBuilder application) {
		start(application).getBean(Stock.class).sell(1);
	}

}
