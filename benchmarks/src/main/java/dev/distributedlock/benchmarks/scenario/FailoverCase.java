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
package dev.distributedlock.benchmarks.scenario;

import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Supplier;

import dev.distributedlock.testsupport.RedisServer;

/**
 * A way in which Redis changes or loses its master. The string form of a case is its
 * title in the table.
 */
enum FailoverCase {

	SENTINEL_PLANNED("Sentinel, planned failover", Deployment::sentinel) {

		@Override
		void inject(Deployment redis, Runnable killLastInstance) {
			redis.requestFailover();
			redis.awaitPromotion();
		}

	},

	SENTINEL_KILL("Sentinel, master killed with 0.5 s of replication lag", Deployment::sentinel) {

		@Override
		void inject(Deployment redis, Runnable killLastInstance) {
			redis.killMasterWithLag();
			redis.awaitPromotion();
		}

	},

	SENTINEL_PAUSE("Sentinel, master paused", Deployment::sentinel) {

		@Override
		void inject(Deployment redis, Runnable killLastInstance) {
			redis.master().pause();
			redis.awaitPromotion();
			redis.master().resume();
		}

	},

	SENTINEL_PARTITION("Sentinel, master partitioned", Deployment::sentinel) {

		@Override
		void inject(Deployment redis, Runnable killLastInstance) {
			redis.partitionMaster();
			redis.awaitPromotion();
		}

	},

	CLUSTER_PLANNED("Cluster, planned failover", Deployment::cluster) {

		@Override
		void inject(Deployment redis, Runnable killLastInstance) {
			redis.requestFailover();
			redis.awaitPromotion();
		}

	},

	CLUSTER_KILL("Cluster, master killed with 0.5 s of replication lag", Deployment::cluster) {

		@Override
		void inject(Deployment redis, Runnable killLastInstance) {
			redis.killMasterWithLag();
			redis.awaitPromotion();
		}

	},

	ENDPOINT("The endpoint moves within 5 s", () -> Deployment.standalone(1)) {

		@Override
		void inject(Deployment redis, Runnable killLastInstance) {
			redis.moveEndpoints(redis.promoteReplica(), 500, 2000, 3000);
		}

	},

	RESTART_EMPTY("Restart without data", () -> Deployment.standalone(0)) {

		@Override
		void inject(Deployment redis, Runnable killLastInstance) {
			redis.restartMaster();
		}

	},

	RESTART_SNAPSHOT("Restart from an old snapshot", () -> Deployment.standalone(0)) {

		@Override
		void inject(Deployment redis, Runnable killLastInstance) {
			redis.master().send("SAVE");
			Stage.sleep(Duration.ofSeconds(10));
			redis.restartMaster();
		}

	},

	CHAINED("Chained failovers", () -> Deployment.standalone(1)) {

		@Override
		void inject(Deployment redis, Runnable killLastInstance) {
			RedisServer empty = redis.startServer();
			redis.moveEndpoints(redis.promoteReplica(), 500, 500);
			redis.moveEndpoints(empty, 1000, 1000, 1000);
		}

	},

	INSTANCE_DIES("An instance dies with the master", () -> Deployment.standalone(1)) {

		@Override
		void inject(Deployment redis, Runnable killLastInstance) {
			redis.killMasterWithLag();
			killLastInstance.run();
			redis.moveEndpoints(redis.promoteReplica(), 500, 0);
			Stage.sleep(Duration.ofSeconds(3));
		}

	},

	NODE_DRAIN("A node drain stops Redis for 6 s, and an instance",
			() -> Deployment.standalone(0, "--appendonly", "yes")) {

		@Override
		void inject(Deployment redis, Runnable killLastInstance) {
			redis.master().kill();
			redis.disconnectLastInstance();
			killLastInstance.run();
			Stage.sleep(Duration.ofSeconds(6));
			redis.master().launch();
		}

	},

	INSTANCE_STAYS("An instance stays with the old master", () -> Deployment.standalone(1)) {

		@Override
		void inject(Deployment redis, Runnable killLastInstance) {
			redis.moveEndpoints(redis.promoteReplica(), 500, 0);
			Stage.sleep(Duration.ofSeconds(3));
		}

	},

	INSTANCE_STAYS_MIN_REPLICAS("An instance stays with the old master, `min-replicas-to-write 1`",
			() -> Deployment.standalone(2, "--min-replicas-to-write", "1")) {

		@Override
		void inject(Deployment redis, Runnable killLastInstance) {
			INSTANCE_STAYS.inject(redis, killLastInstance);
		}

	};

	private final String title;

	@SuppressWarnings("ImmutableEnumChecker") // The suppliers have no state.
	private final Supplier<Deployment> deployment;

	FailoverCase(String title, Supplier<Deployment> deployment) {
		this.title = title;
		this.deployment = deployment;
	}

	/** Returns the case with a name such as {@code sentinel-kill}. */
	static FailoverCase named(String name) {
		return Arrays.stream(values())
			.filter((candidate) -> candidate.id().equals(name))
			.findFirst()
			.orElseThrow(() -> new IllegalArgumentException("Unknown scenario '" + name + "'; choose from "
					+ Arrays.stream(values()).map(FailoverCase::id).toList()));
	}

	private String id() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

	Deployment deploy() {
		return this.deployment.get();
	}

	/** Causes the fault, and returns when there is a new master. */
	abstract void inject(Deployment redis, Runnable killLastInstance);

	@Override
	public String toString() {
		return this.title;
	}

}
