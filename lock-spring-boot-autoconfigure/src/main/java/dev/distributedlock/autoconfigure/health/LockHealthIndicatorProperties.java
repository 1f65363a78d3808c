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
package dev.distributedlock.autoconfigure.health;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import dev.distributedlock.LockMonitor;
import dev.distributedlock.health.LockHealth;
import dev.distributedlock.leader.LeaderElection;
import dev.distributedlock.store.LockStore;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the lock health indicator.
 *
 * @param enabled Whether to enable the lock store health check.
 * @param timeout How long a health check waits for the store before reporting it as down.
 */
@ConfigurationProperties("management.health.distributedlock")
public record LockHealthIndicatorProperties(@DefaultValue("true") boolean enabled,
		@DefaultValue("1s") Duration timeout) {

	/**
	 * Creates the health check with these properties.
	 * @param store the store
	 * @param monitor provides the held locks and the pending acquisitions
	 * @param elections the application's leader elections
	 * @return the health check
	 */
	public LockHealth health(LockStore store, LockMonitor monitor, ObjectProvider<LeaderElection> elections) {
		return new LockHealth(store, monitor, () -> leaderOf(elections.stream().toList()), this.timeout);
	}

	private static Map<String, List<String>> leaderOf(List<LeaderElection> elections) {
		return (elections.isEmpty()) ? Map.of() : Map.of("leaderOf",
				elections.stream().filter(LeaderElection::isLeader).map(LeaderElection::name).sorted().toList());
	}

}
