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
package dev.distributedlock.store.zookeeper;

import java.util.ArrayList;
import java.util.List;

import dev.distributedlock.LockKey;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;

/**
 * Tests that reads follow a sync, which makes no difference on a single server. Without
 * it, a follower returns stale values.
 */
class ZooKeeperRecordsTests {

	private static final LockKey KEY = LockKey.of("orders");

	private final List<String> commands = new ArrayList<>();

	private final ZooKeeper client = mock(ZooKeeper.class, (call) -> {
		this.commands.add(call.getMethod().getName() + ' ' + call.getArgument(0));
		return null;
	});

	private final CuratorFramework curator = mock(RETURNS_DEEP_STUBS);

	@BeforeEach
	void connect() throws Exception {
		given(this.curator.getZookeeperClient().getZooKeeper()).willReturn(this.client);
	}

	@Test
	void valueIsReadAfterASync() {
		new ZooKeeperRecords(this.curator, "/shop").read(KEY);
		assertThat(this.commands).satisfiesExactly((first) -> assertThat(first).startsWith("sync "),
				(second) -> assertThat(second).startsWith("getData ").endsWith("/orders"));
	}

	@Test
	void ticketsAreReadAfterASync() {
		new ZooKeeperRoom(new ZooKeeperNodes(this.curator), "/shop/orders").names();
		assertThat(this.commands).satisfiesExactly((first) -> assertThat(first).startsWith("sync "),
				(second) -> assertThat(second).startsWith("getChildren /shop/orders"));
	}

}
