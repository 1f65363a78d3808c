package dev.distributedlock.backend.hazelcast;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.backend.LockBackend;
import dev.distributedlock.backend.tck.HolderLookupContract;
import dev.distributedlock.backend.tck.LockBackendContract;
import dev.distributedlock.backend.tck.StoreView;
import dev.distributedlock.testsupport.RedisServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/**
 * The contract on a cluster of two members.
 */
@Tag("merge")
class HazelcastLockBackendTests extends LockBackendContract implements HolderLookupContract {

	/** The members correct their idea of the cluster's time now and then. */
	private static final Duration CORRECTION = Duration.ofMillis(100);

	private static HazelcastInstance first;

	private static HazelcastInstance second;

	private final HazelcastLockBackend backend = new HazelcastLockBackend(first);

	private final HazelcastLockBackend other = new HazelcastLockBackend(second);

	/** Tests close the others. */
	private final HazelcastLockBackend observer = new HazelcastLockBackend(first);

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
	void forgetAllLocks() {
		first.getMap("distributed-lock").clear();
	}

	@AfterEach
	void close() {
		this.backend.close();
		this.other.close();
		this.observer.close();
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

	@Override
	public LockBackend backend() {
		return this.backend;
	}

	@Override
	public LockBackend otherInstance() {
		return this.other;
	}

	@Override
	public StoreView store() {
		// By the clock that most leases were counted with: each member has its own idea
		// of the cluster's time.
		IMap<String, StoredLock> locks = first.getMap("distributed-lock");
		return new StoreView() {

			@Override
			public Optional<Duration> remaining(LockKey key) {
				return HazelcastLockBackendTests.this.observer.holder(key)
					.toCompletableFuture()
					.join()
					.map(LockHolder::remaining)
					.map((time) -> time.minus(CORRECTION));
			}

			// A free lock keeps its last token.
			@Override
			public Set<String> entries() {
				long now = TimeUnit.MILLISECONDS.toMicros(first.getCluster().getClusterTime());
				return locks.entrySet()
					.stream()
					.filter((entry) -> !entry.getValue().record().isFree(now))
					.map(Map.Entry::getKey)
					.collect(Collectors.toSet());
			}

		};
	}

}
