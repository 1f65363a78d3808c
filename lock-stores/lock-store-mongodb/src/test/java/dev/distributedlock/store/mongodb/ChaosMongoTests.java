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
package dev.distributedlock.store.mongodb;

import java.util.List;

import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.ClusterChaosContract;
import dev.distributedlock.testsupport.MongoServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/**
 * MongoDB with three servers.
 */
@Tag("proof")
class ChaosMongoTests extends ClusterChaosContract {

	private MongoServer.Cluster cluster;

	@BeforeEach
	void start() {
		this.cluster = new MongoServer.Cluster(SIZE);
	}

	@AfterEach
	void stop() {
		if (this.cluster != null) {
			this.cluster.close();
		}
	}

	@Override
	protected Class<?> worker() {
		return MongoChaosProcess.class;
	}

	@Override
	protected List<String> arguments(int number) {
		return List.of(this.cluster.url());
	}

	@Override
	protected LockStore open() {
		return new CountedLocks(this.cluster.url());
	}

	@Override
	protected int leader() {
		return this.cluster.primary();
	}

	@Override
	protected void kill(int node) {
		this.cluster.kill(node);
	}

	@Override
	protected void restart(int node) {
		this.cluster.start(node);
		this.cluster.awaitReady(node);
	}

	@Override
	protected void signal(int node, String signal) {
		this.cluster.signal(node, signal);
	}

}
