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
package dev.distributedlock.autoconfigure.leader;

import dev.distributedlock.leader.LeaderElection;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/**
 * Registers the configured leader elections and their lifecycle.
 */
@Configuration(proxyBeanMethods = false)
@Import(LeaderElectionRegistrar.class)
public final class LeaderElectionConfiguration {

	@Bean("dev.distributedlock.leaderElectionLifecycle")
	LeaderElectionLifecycle distributedLockLeaderElectionLifecycle(ObjectProvider<LeaderElection> elections,
			ConfigurableApplicationContext context) {
		return new LeaderElectionLifecycle(elections, context);
	}

}
