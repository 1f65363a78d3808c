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
package dev.distributedlock.store.hazelcast;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import dev.distributedlock.store.record.RecordStore;
import dev.distributedlock.store.tck.RecordStoreContract;
import dev.distributedlock.testsupport.RedisServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/**
 * The contract on a cluster of two members.
 */
@Tag("merge")
class HazelcastRecordsTests extends RecordStoreContract {

	private static HazelcastInstance first;

	private static HazelcastInstance second;

	@BeforeAll
	static void start() {
		int port = RedisServer.freePort();
		first = member(port, port);
		second = member(RedisServer.freePort(), port);
	}

	@AfterAll
	static void stop() {
		second.shutdown();
		first.shutdown();
	}

	@BeforeEach
	void forgetAllValues() {
		first.getMap("distributed-lock").clear();
	}

	@Override
	protected RecordStore open(int instance) {
		return new HazelcastRecords((instance == 0) ? first : second);
	}

	/** The store of a member that has been shut down. */
	@Override
	protected RecordStore openUnreachable() {
		int port = RedisServer.freePort();
		HazelcastInstance gone = member(port, port);
		RecordStore store = new HazelcastRecords(gone);
		gone.shutdown();
		return store;
	}

	/** No member of another test process is found at the port of the first one. */
	private static HazelcastInstance member(int port, int portOfFirst) {
		Config config = new Config();
		config.setProperty("hazelcast.phone.home.enabled", "false");
		config.setProperty("hazelcast.logging.type", "none");
		config.setProperty("hazelcast.socket.bind.any", "false");
		config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface("127.0.0.1");
		config.getNetworkConfig().setPort(port).setPortAutoIncrement(false);
		JoinConfig join = config.getNetworkConfig().getJoin();
		join.getAutoDetectionConfig().setEnabled(false);
		join.getMulticastConfig().setEnabled(false);
		join.getTcpIpConfig().setEnabled(true).addMember("127.0.0.1:" + portOfFirst);
		return Hazelcast.newHazelcastInstance(config);
	}

}
