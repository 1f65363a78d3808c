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

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.benchmarks.Benchmarks;
import dev.distributedlock.testsupport.ConsulServer;
import dev.distributedlock.testsupport.DatabaseServer;
import dev.distributedlock.testsupport.EtcdServer;
import dev.distributedlock.testsupport.MongoServer;
import dev.distributedlock.testsupport.SlowDisk;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs {@link ScaleBenchmark} with very short turns, in a process of its own. The tests
 * check that results are published, not what they are.
 */
@Tag("merge")
@Timeout(360)
class ScaleBenchmarkIntegrationTests {

	@TempDir
	private Path root;

	@Test
	void zooKeeperIsMeasuredWithAndWithoutTheProxy() throws Exception {
		assertThat(run("zookeeper", "0,1ms")).contains("zookeeper,0,2,ours,", "zookeeper,0,3,InterProcessMutex,",
				"zookeeper,1000,2,InterProcessMutex,", "zookeeper,1000,3,ours,");
		assertThat(this.root.resolve(ScalePage.PAGE)).content().contains("ZooKeeper, 3 instances, 1 ms");
		assertThat(this.root.resolve("docs/images/hot-key.svg")).content().contains("InterProcessMutex", "loopback");
		assertLoadTable("ZooKeeper", "Curator InterProcessMutex");
	}

	@Test
	@Tag("proof")
	void redisIsAlsoMeasuredWithoutContention() throws Exception {
		assertThat(run("redis", "1ms")).contains(",3,RLock,", ",3,RFairLock,", "uncontended,redis,1000,1,ours-async,");
	}

	@Test
	@Tag("proof")
	void postgreSqlIsMeasured() throws Exception {
		DatabaseServer.POSTGRESQL.assumeInstalled();
		assertThat(run("postgresql", "1ms")).contains(",3,advisory lock,",
				Row.MANY_CALLERS + ",postgresql,1000,1,ShedLock,");
		assertLoadTable("PostgreSQL", "advisory lock");
	}

	@Test
	@Tag("proof")
	void mySqlIsAlsoMeasuredWithDistinctKeys() throws Exception {
		DatabaseServer.MYSQL.assumeInstalled();
		assertThat(run("mysql", "1ms")).contains("hot key,mysql,1000,3,GET_LOCK,",
				"distinct keys,mysql,1000,3,JdbcLockRegistry,");
		assertThat(this.root.resolve(ScalePage.PAGE)).content().contains("| distinct keys, 1 ms | 3 |");
		assertLoadTable("MySQL", "GET_LOCK");
	}

	@Test
	@Tag("proof")
	void etcdIsMeasured() throws Exception {
		EtcdServer.SHARED.assumeInstalled();
		assertThat(run("etcd", "1ms")).contains(",3,jetcd Lock,");
		assertLoadTable("etcd", "jetcd Lock");
	}

	@Test
	@Tag("proof")
	void mongoDbIsMeasured() throws Exception {
		MongoServer.SHARED.assumeInstalled();
		assertThat(run("mongodb", "1ms")).contains(",3,ShedLock");
		assertLoadTable("MongoDB", "ShedLock");
	}

	@Test
	@Tag("proof")
	void consulIsOnlyMeasuredUnderLoad() throws Exception {
		ConsulServer.SHARED.assumeInstalled();
		assertThat(run("consul", "0,1ms")).contains(Row.CONTENDED + ",consul,1000,8,session lock,")
			.doesNotContain(Row.HOT_KEY);
		assertLoadTable("Consul", "session lock");
	}

	/** The benchmark itself fails if the commit is shorter than the delay. */
	private void assertLoadTable(String store, String peer) {
		assertThat(this.root.resolve(ScalePage.PAGE)).content()
			.containsPattern(store + ", round trip 1 ms, commit [\\d.]+ ms \\| this library \\| " + peer);
	}

	private String run(String store, String roundTrips) throws IOException, InterruptedException {
		Files.createDirectories(this.root.resolve(ScalePage.PAGE).getParent());
		Files.copy(Path.of("..").resolve(ScalePage.PAGE), this.root.resolve(ScalePage.PAGE));
		Path output = this.root.resolve("output");
		String commit = SlowDisk.isSupported(this.root) ? "3ms" : "0";
		List<String> command = List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-Dstores=" + store, "-Drtt=" + roundTrips, "-Dcommit=" + commit, "-Dinstances=2,3", "-Drounds=1",
				"-Dwarmup=1", "-Dslice=100ms", "-Dlong-slice=100ms", "-cp", System.getProperty("java.class.path"),
				Benchmarks.class.getName(), "scale");
		Process process = new ProcessBuilder(command).directory(this.root.toFile())
			.redirectErrorStream(true)
			.redirectOutput(output.toFile())
			.start();
		try {
			assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
			assertThat(process.exitValue()).as("%s", Files.readString(output)).isZero();
			return Files.readString(this.root.resolve(ScalePage.DATA));
		}
		finally {
			process.destroyForcibly();
		}
	}

}
