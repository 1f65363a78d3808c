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
package dev.distributedlock.faults;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.distributedlock.store.redis.LettuceLockStore;
import dev.distributedlock.store.redis.RecoveryOptions;
import dev.distributedlock.store.redis.RecoveryOutcome;
import dev.distributedlock.store.redis.RedisLockStore;
import dev.distributedlock.testsupport.RedisCluster;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.RedisVersion;
import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.RedisClusterClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Idle instances with Lettuce, when one of three masters fails over.
 */
@Tag("proof")
class ClusterRecoveryIntegrationTests {

	@RegisterExtension
	final Deployment deployment = new Deployment();

	@Test
	void instancesLeaveAMasterThatHangsWithinHalfTheGracePeriod() {
		String[] detection = { "--cluster-node-timeout", "3000" };
		RedisCluster cluster = this.deployment.own(RedisCluster.start(RedisVersion.REDIS_6, 3, detection));
		RedisServer replica = this.deployment.replica(cluster, detection);
		List<RedisLockStore> stores = new ArrayList<>();
		for (int i = 0; i < 4; i++) {
			stores.add(join(client(cluster, Duration.ofSeconds(2)), Duration.ofSeconds(5)));
			// Spreads their periodic topology refreshes.
			pass(Duration.ofSeconds(2));
		}
		cluster.first().pause();
		Deployment.await()
			.until(() -> stores.stream().allMatch((store) -> store.recoveries(RecoveryOutcome.COMPLETE) > 0));
		assertThat(stores).allMatch((store) -> store.recoveries(RecoveryOutcome.TIMEOUT) == 0);
		assertThat(rosters(replica)).allMatch((roster) -> replica.send("ZCARD", roster).equals(4L));
	}

	@Test
	void twoHundredWaitingInstancesUseLessThanATenthOfACore() {
		RedisCluster cluster = this.deployment.own(RedisCluster.start(RedisVersion.REDIS_6, 3));
		RedisServer replica = this.deployment.replica(cluster);
		RedisClusterClient client = client(cluster, Duration.ofSeconds(20));
		List<RedisLockStore> stores = Stream.generate(() -> join(client, Duration.ofMinutes(5))).limit(200).toList();
		// Each instance gets the complete rosters, with one member that never returns.
		pass(Duration.ofSeconds(9));
		rosters(cluster.first())
			.forEach((roster) -> cluster.first().send("ZADD", roster, System.currentTimeMillis() + "000", "0 dead"));
		Usage start = Usage.of(replica);
		replica.send("CLUSTER", "FAILOVER");
		Deployment.await()
			.until(() -> rosters(replica).stream()
				.allMatch((roster) -> replica.send("ZCOUNT", roster, "-inf", "0").equals(1L)));
		Usage arrived = Usage.of(replica);
		pass(Duration.ofSeconds(10));
		Usage waiting = Usage.of(replica).since(arrived);
		System.out.println("Arriving: " + arrived.since(start) + "; waiting: " + waiting);
		// Unlike processor time, the number of scripts does not depend on the machine.
		assertThat(waiting.scripts / waiting.seconds).isLessThan(300);
		rosters(replica).forEach((roster) -> replica.send("ZREM", roster, "0 dead"));
		Deployment.await()
			.until(() -> stores.stream().allMatch((store) -> store.recoveries(RecoveryOutcome.COMPLETE) == 1));
	}

	private RedisClusterClient client(RedisCluster cluster, Duration timeout) {
		RedisURI seed = RedisURI.create(cluster.masters().get(1).url());
		seed.setTimeout(timeout);
		RedisClusterClient client = this.deployment.own(RedisClusterClient.create(seed));
		client.setOptions(LettuceLockStore.clusterOptions(timeout));
		return client;
	}

	private RedisLockStore join(RedisClusterClient client, Duration grace) {
		RedisLockStore store = this.deployment
			.own(new LettuceLockStore(client, "lock", new RecoveryOptions(true, grace, "shop")));
		Deployment.await()
			.pollDelay(Duration.ZERO)
			.until(() -> store.probe().toCompletableFuture().join().get("recovery").equals("on"));
		return store;
	}

	private static List<String> rosters(RedisServer server) {
		return ((List<?>) server.send("KEYS", "*:roster")).stream().map(String::valueOf).toList();
	}

	private static void pass(Duration time) {
		Deployment.await().pollDelay(time).until(() -> true);
	}

	private record Usage(double seconds, double processorSeconds, double scripts) {

		static Usage of(RedisServer server) {
			String info = String.valueOf(server.send("INFO", "all"));
			return new Usage(System.nanoTime() / 1e9, number(info, "used_cpu_sys:") + number(info, "used_cpu_user:"),
					number(info, "cmdstat_evalsha:calls="));
		}

		private static double number(String info, String name) {
			Matcher value = Pattern.compile(name + "([0-9.]+)").matcher(info);
			return value.find() ? Double.parseDouble(value.group(1)) : 0;
		}

		Usage since(Usage earlier) {
			return new Usage(this.seconds - earlier.seconds, this.processorSeconds - earlier.processorSeconds,
					this.scripts - earlier.scripts);
		}

	}

}
