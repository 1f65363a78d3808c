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

import java.util.Collection;
import java.util.List;

import dev.distributedlock.leader.LeaderElection;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * Joins the application's leader elections once the application is ready, and resigns
 * before it stops or is paused. Leadership changes are published as events.
 */
final class LeaderElectionLifecycle implements SmartLifecycle {

	private final ObjectProvider<LeaderElection> elections;

	private final ConfigurableApplicationContext context;

	private volatile List<LeaderElection> joined = List.of();

	private volatile boolean running;

	LeaderElectionLifecycle(ObjectProvider<LeaderElection> elections, ConfigurableApplicationContext context) {
		this.elections = elections;
		this.context = context;
	}

	@Override
	public void start() {
		this.running = true;
		if (this.joined.isEmpty()) {
			// The elections of a parent context stay active until that context stops.
			Collection<LeaderElection> own = this.context.getBeansOfType(LeaderElection.class).values();
			this.joined = this.elections.stream().filter(own::contains).toList();
			this.joined.forEach((election) -> election.onChange(new LeadershipPublisher(election, this.context)));
		}
		this.joined.forEach(LeaderElection::start);
	}

	@Override
	public void stop() {
		this.running = false;
		// At shutdown, the application may wait for the leader's work until its beans are
		// destroyed.
		this.joined.forEach(this.context.isClosed() ? LeaderElection::stepDown : LeaderElection::close);
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

}
