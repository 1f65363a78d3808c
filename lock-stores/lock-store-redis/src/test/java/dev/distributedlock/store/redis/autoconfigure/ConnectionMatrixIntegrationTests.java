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
package dev.distributedlock.store.redis.autoconfigure;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.internal.Causes;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.redis.LettuceLockStore;
import dev.distributedlock.store.redis.RedissonApi;
import dev.distributedlock.store.redis.RedissonLockStore;
import dev.distributedlock.store.redis.SentinelGroup;
import dev.distributedlock.store.redis.TenantMapper;
import dev.distributedlock.testsupport.RedisCluster;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.RedisVersion;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.redisson.config.ReadMode;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.annotation.Configurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.RedisConfiguration;
import org.springframework.data.redis.connection.RedisConfiguration.WithAuthentication;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Each way to configure the connection, with each client, in each topology. A cell shows
 * that two instances exclude each other on the application's current master, or a startup
 * failure with the right advice. All cells of a topology share its servers and its
 * failover.
 */
@Tag("merge")
class ConnectionMatrixIntegrationTests {

	private static final String PASSWORD = SentinelGroup.PASSWORD;

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	private final List<AnnotationConfigApplicationContext> instances = new ArrayList<>();

	private final Deque<AutoCloseable> servers = new ArrayDeque<>();

	@AfterEach
	void stop() throws Exception {
		this.instances.stream()
			.map((instance) -> CompletableFuture.runAsync(instance::close, (task) -> new Thread(task).start()))
			.toList()
			.forEach(CompletableFuture::join);
		for (AutoCloseable server : this.servers) {
			server.close();
		}
	}

	@ParameterizedTest
	@EnumSource
	void twoInstancesExcludeEachOtherOrDoNotStart(Topology topology) {
		Redis redis = start(topology);
		SoftAssertions softly = new SoftAssertions();
		List<Cell> cells = new ArrayList<>();
		for (Way way : Way.values()) {
			for (Client client : Client.values()) {
				String name = way + "-" + client;
				Supplier<AnnotationConfigApplicationContext> instance = () -> instance(redis, way, client, name);
				String advice = advice(topology, way, client);
				try {
					cells.add(new Cell(name, TenantMapper.as("startup", instance), instance.get()));
					softly.assertThat(advice).as("%s must not start", name).isNull();
					softly.assertThat(cells.get(cells.size() - 1).first().getBean(LockStore.class))
						.as(name)
						.isInstanceOf(store(topology, way, client));
				}
				catch (RuntimeException ex) {
					StoreStartupException refusal = Causes.find(ex, StoreStartupException.class);
					if (advice == null || refusal == null) {
						throw new AssertionError(name + " does not start", ex);
					}
					softly.assertThat(refusal.action()).as(name).contains(advice);
				}
			}
		}
		redis.fault().run();
		List<Cell> behind = new ArrayList<>(cells);
		Awaitility.await("all cells lock on the current master").atMost(PATIENCE).untilAsserted(() -> {
			behind
				.removeIf((cell) -> locksOn(redis.masters(), cell.first()) && locksOn(redis.masters(), cell.second()));
			assertThat(behind).extracting(Cell::name).isEmpty();
		});
		// Several keys, so that they are on different nodes of a cluster.
		for (int key = 0; key < 4; key++) {
			LockRequest request = LockRequest.of("order", key).waitTime(Duration.ZERO);
			for (Cell cell : cells) {
				try (LockLease held = TenantMapper.as("a", () -> locks(cell.first()).acquire(request))) {
					softly.assertThat(TenantMapper.as("b", () -> locks(cell.second()).tryAcquire(request)))
						.as("a second holder with %s", cell.name())
						.isEmpty();
					held.extend(Duration.ofMinutes(1));
				}
			}
		}
		softly.assertAll();
	}

	/** Returns what the startup failure of a cell must advise, if it must not start. */
	private static @Nullable String advice(Topology topology, Way way, Client client) {
		if (client == Client.LETTUCE && !way.hasLettuceFactory()) {
			return "remove 'distributed-lock.redis.client'";
		}
		return (way == Way.URL && topology == Topology.CLUSTER) ? "spring.data.redis.cluster.nodes" : null;
	}

	private static Class<?> store(Topology topology, Way way, Client client) {
		boolean lettuce = client == Client.LETTUCE
				|| (client == Client.DEFAULT && topology == Topology.SINGLE && way.hasLettuceFactory());
		return lettuce ? LettuceLockStore.class : RedissonLockStore.class;
	}

	private static boolean locksOn(List<RedisServer> masters, AnnotationConfigApplicationContext instance) {
		String key = UUID.randomUUID().toString();
		try (LockLease lease = locks(instance).acquire(LockRequest.of("where", key).waitTime(Duration.ZERO))) {
			return lease.isValid() && masters.stream()
				.anyMatch((master) -> !List.of().equals(master.send("KEYS", "*:lock:where:" + key)));
		}
		catch (LockStoreException | LockLostException ex) {
			// Failures are correct while the master changes.
			return false;
		}
	}

	private static LockRegistry locks(AnnotationConfigApplicationContext instance) {
		return instance.getBean(LockRegistry.class);
	}

	private Redis start(Topology topology) {
		Runnable none = () -> {
		};
		if (topology == Topology.SINGLE) {
			RedisServer server = closing(RedisServer.start("--requirepass", PASSWORD));
			return new Redis(topology, server.port(), List.of(server), none);
		}
		if (topology == Topology.CLUSTER) {
			RedisCluster cluster = closing(RedisCluster.start(RedisVersion.REDIS_6, 2, "--requirepass", PASSWORD));
			// Not the node that the startup probe needs, so that a URL cannot work.
			RedisServer other = cluster.masters()
				.get((cluster.owner(cluster.slot("{b00}")) != cluster.first()) ? 0 : 1);
			return new Redis(topology, other.port(), cluster.masters(), none);
		}
		SentinelGroup group = closing(new SentinelGroup());
		RedisServer sentinel = group.startSentinel();
		return new Redis(topology, sentinel.port(), List.of(group.getReplica()),
				(topology != Topology.SENTINEL_PARTITION) ? () -> group.failOver(sentinel)
						: () -> group.partition(sentinel));
	}

	private <T extends AutoCloseable> T closing(T server) {
		this.servers.push(server);
		return server;
	}

	private AnnotationConfigApplicationContext instance(Redis redis, Way way, Client client, String name) {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		this.instances.add(context);
		// The first connection takes long on a busy machine.
		TestPropertyValues
			.of("distributed-lock.key-prefix=" + name, "distributed-lock.command-timeout=15s",
					"distributed-lock.redis.connect-timeout=15s")
			.applyTo(context);
		if (client != Client.DEFAULT) {
			TestPropertyValues.of("distributed-lock.redis.client=" + client.name().toLowerCase(Locale.ROOT))
				.applyTo(context);
		}
		configure(context, redis, way);
		List<Class<?>> configurations = new ArrayList<>(List.of(LettuceLockStoreAutoConfiguration.class,
				RedisLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class));
		if (way != Way.REDISSON_CLIENT && way != Way.REDISSON_CLIENT_WITH_MAPPER) {
			configurations.add(DataRedisAutoConfiguration.class);
		}
		context.register(Configurations.getClasses(AutoConfigurations.of(configurations.toArray(Class<?>[]::new))));
		context.refresh();
		return context;
	}

	private static void configure(AnnotationConfigApplicationContext context, Redis redis, Way way) {
		switch (way) {
			case PROPERTIES -> redis.properties().applyTo(context);
			case URL -> {
				if (redis.hasSentinel()) {
					// Spring Boot's property does not accept this scheme.
					context.registerBean(RedisConnectionFactory.class,
							() -> new LettuceConnectionFactory(
									LettuceConnectionFactory.createRedisConfiguration("redis-sentinel://" + PASSWORD
											+ "@" + redis.address() + "#" + SentinelGroup.NAME)));
				}
				else {
					TestPropertyValues.of("spring.data.redis.url=redis://:" + PASSWORD + "@" + redis.address())
						.applyTo(context);
				}
			}
			case SERVICE_CONNECTION -> context.registerBean(DataRedisConnectionDetails.class, () -> new Details(redis));
			case CONFIGURATION_BEAN -> context.getBeanFactory().registerSingleton("servers", redis.configuration());
			case OWN_FACTORY -> context.registerBean(RedisConnectionFactory.class,
					() -> new LettuceConnectionFactory(redis.configuration()));
			case JEDIS_FACTORY -> context.registerBean(RedisConnectionFactory.class, redis::jedis);
			case REDISSON_CLIENT, REDISSON_CLIENT_WITH_MAPPER -> {
				Config config = redis.redisson();
				if (way == Way.REDISSON_CLIENT_WITH_MAPPER) {
					TenantMapper.set(config, false);
				}
				context.registerBean(RedissonClient.class, () -> Redisson.create(config),
						(bean) -> bean.setDestroyMethodName("shutdown"));
			}
		}
	}

	enum Topology {

		SINGLE, SENTINEL_FAILOVER, SENTINEL_PARTITION, CLUSTER

	}

	private enum Client {

		DEFAULT, REDISSON, LETTUCE

	}

	private enum Way {

		PROPERTIES, URL, SERVICE_CONNECTION, CONFIGURATION_BEAN, OWN_FACTORY, JEDIS_FACTORY, REDISSON_CLIENT,
		REDISSON_CLIENT_WITH_MAPPER;

		boolean hasLettuceFactory() {
			return this != JEDIS_FACTORY && this != REDISSON_CLIENT && this != REDISSON_CLIENT_WITH_MAPPER;
		}

	}

	private record Cell(String name, AnnotationConfigApplicationContext first,
			AnnotationConfigApplicationContext second) {
	}

	/**
	 * The servers of a topology.
	 *
	 * @param topology the topology
	 * @param port the port that applications are configured with
	 * @param masters the masters after the fault
	 * @param fault what happens after all instances have started
	 */
	private record Redis(Topology topology, int port, List<RedisServer> masters, Runnable fault) {

		boolean hasSentinel() {
			return this.topology != Topology.SINGLE && !isCluster();
		}

		boolean isCluster() {
			return this.topology == Topology.CLUSTER;
		}

		String address() {
			return "127.0.0.1:" + this.port;
		}

		TestPropertyValues properties() {
			TestPropertyValues login = TestPropertyValues.of("spring.data.redis.password=" + PASSWORD);
			if (hasSentinel()) {
				return login.and("spring.data.redis.sentinel.master=" + SentinelGroup.NAME,
						"spring.data.redis.sentinel.nodes=" + address());
			}
			return isCluster() ? login.and("spring.data.redis.cluster.nodes=" + address())
					: login.and("spring.data.redis.host=127.0.0.1", "spring.data.redis.port=" + this.port);
		}

		RedisConfiguration configuration() {
			RedisConfiguration configuration = hasSentinel()
					? new RedisSentinelConfiguration(SentinelGroup.NAME, Set.of(address()))
					: isCluster() ? new RedisClusterConfiguration(List.of(address()))
							: new RedisStandaloneConfiguration("127.0.0.1", this.port);
			((WithAuthentication) configuration).setPassword(PASSWORD);
			return configuration;
		}

		JedisConnectionFactory jedis() {
			if (hasSentinel()) {
				return new JedisConnectionFactory((RedisSentinelConfiguration) configuration());
			}
			return isCluster() ? new JedisConnectionFactory((RedisClusterConfiguration) configuration())
					: new JedisConnectionFactory((RedisStandaloneConfiguration) configuration());
		}

		Config redisson() {
			Config config = new Config().setThreads(1).setNettyThreads(1);
			String url = "redis://" + address();
			if (hasSentinel()) {
				config.useSentinelServers()
					.setMasterName(SentinelGroup.NAME)
					.addSentinelAddress(url)
					.setCheckSentinelsList(false)
					// The client for locks must not take this long to notice a failover.
					.setScanInterval(600_000)
					.setReadMode(ReadMode.MASTER)
					.setMasterConnectionMinimumIdleSize(1)
					.setTimeout(15_000);
			}
			else if (isCluster()) {
				config.useClusterServers().addNodeAddress(url).setMasterConnectionMinimumIdleSize(1).setTimeout(15_000);
			}
			else {
				config.useSingleServer().setAddress(url).setConnectionMinimumIdleSize(1).setTimeout(15_000);
			}
			new RedissonApi(config,
					hasSentinel() ? config.useSentinelServers()
							: isCluster() ? config.useClusterServers() : config.useSingleServer())
				.setLogin(null, PASSWORD);
			return config;
		}

	}

	private record Details(Redis redis) implements DataRedisConnectionDetails {

		@Override
		public String getPassword() {
			return PASSWORD;
		}

		@Override
		public Standalone getStandalone() {
			return Standalone.of("127.0.0.1", this.redis.port());
		}

		@Override
		public @Nullable Cluster getCluster() {
			return this.redis.isCluster() ? this::nodes : null;
		}

		@Override
		public @Nullable Sentinel getSentinel() {
			return this.redis.hasSentinel() ? new Sentinels(nodes()) : null;
		}

		private List<Node> nodes() {
			return List.of(new Node("127.0.0.1", this.redis.port()));
		}

	}

	private record Sentinels(
			List<DataRedisConnectionDetails.Node> nodes) implements DataRedisConnectionDetails.Sentinel {

		@Override
		public int getDatabase() {
			return 0;
		}

		@Override
		public String getMaster() {
			return SentinelGroup.NAME;
		}

		@Override
		public List<DataRedisConnectionDetails.Node> getNodes() {
			return this.nodes;
		}

		@Override
		public @Nullable String getUsername() {
			return null;
		}

		@Override
		public @Nullable String getPassword() {
			return null;
		}

	}

}
