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
package dev.distributedlock.benchmarks.store;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import dev.distributedlock.benchmarks.harness.Rival.Lock;
import dev.distributedlock.benchmarks.rival.OurApplication;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.zookeeper.ZooKeeperLockStore;
import dev.distributedlock.testsupport.ZooKeeperProcess;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.curator.test.InstanceSpec;
import org.apache.curator.test.TestingServer;

/**
 * ZooKeeper, in this JVM unless its commits are delayed. Each instance has a client.
 */
final class ZooKeeperUnderTest extends StoreUnderTest {

	private final String url;

	ZooKeeperUnderTest(Duration commitDelay) throws Exception {
		this.url = commitDelay.isZero() ? startEmbedded() : closing(new ZooKeeperProcess(commitDelay)).url();
	}

	private String startEmbedded() throws Exception {
		// By default, the server accepts only 60 connections from one address.
		InstanceSpec spec = new InstanceSpec(null, -1, -1, -1, true, -1, -1,
				/* maxClientCnxns= */ 0);
		return closing(new TestingServer(spec, true)).getConnectString();
	}

	private CuratorFramework connect(String url) throws InterruptedException {
		CuratorFramework client = closing(CuratorFrameworkFactory.newClient(url,
				new ExponentialBackoffRetry(/* baseSleepTimeMs= */ 100, /* maxRetries= */ 5)));
		client.start();
		client.blockUntilConnected();
		return client;
	}

	@Override
	public String url() {
		return this.url;
	}

	@Override
	public List<String> peers() {
		return List.of("InterProcessMutex");
	}

	@Override
	public double measureCommitMicros() throws Exception {
		CuratorFramework client = connect(url());
		return CommitTimer.medianMicros((id) -> client.create().forPath("/commit-" + id));
	}

	@Override
	protected Lock open(String rival, String url) throws InterruptedException {
		CuratorFramework client = connect(url);
		return (key) -> {
			InterProcessMutex mutex = new InterProcessMutex(client, "/mutexes/" + key);
			call(mutex::acquire);
			return () -> call(mutex::release);
		};
	}

	private static void call(Action action) {
		try {
			action.run();
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Override
	public OurApplication startApplication(String url) {
		return new OurApplication(
				Map.of("distributed-lock.store", "zookeeper", "distributed-lock.zookeeper.connect-string", url));
	}

	@Override
	protected LockStore openStore(String url) throws InterruptedException {
		return new ZooKeeperLockStore(connect(url));
	}

	/** A call of Curator. */
	private interface Action {

		void run() throws Exception;

	}

}
