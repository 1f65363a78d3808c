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
package dev.distributedlock.store.redis;

import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.distributedlock.internal.Internal;
import dev.distributedlock.internal.concurrent.Timeline;
import org.redisson.api.RedissonClient;

/**
 * A lock store on Redis or Valkey that uses a Redisson client: single server, Sentinel,
 * master with replicas, or cluster, depending on the client's configuration. The package
 * documentation describes what it writes, and what it does and does not guarantee.
 * <p>
 * The client should only be used for locks, and should replace an unresponsive connection
 * before a lease expires: the default of {@code pingConnectionInterval} is too long.
 * <p>
 * Keys get the names that the client's {@code NameMapper} returns on a thread without
 * thread-local values, whichever thread acquires the lock. The constructors throw an
 * {@link IllegalStateException} if the mapper fails there, or if Redisson is older than
 * 3.44.0.
 * <p>
 * Every command is sent once, regardless of the client's retry settings; retrying is up
 * to the caller. {@linkplain #close() Closing} ends the subscription to grants; the
 * client stays open. Thread-safe.
 */
public final class RedissonLockStore extends RedisLockStore {

	/**
	 * Creates a store. Does not connect.
	 * @param client the client to use, with any codec
	 * @param keyPrefix the prefix of all keys and channels; applications with the same
	 * prefix share their locks
	 */
	public RedissonLockStore(RedissonClient client, String keyPrefix) {
		this(client, keyPrefix, 0);
	}

	/**
	 * Creates a store whose grants count only when replicas have them. If all replicas
	 * must confirm, a failover loses no grant even without recovery. This costs a round
	 * trip to the replicas for each grant and renewal.
	 * @param client the client to use, with any codec; its
	 * {@link org.redisson.config.Config#setSlavesSyncTimeout slavesSyncTimeout} is how
	 * long to wait for the replicas
	 * @param keyPrefix the prefix of all keys and channels
	 * @param replicas how many replicas must have a grant, zero for none; must be the
	 * same in all instances
	 */
	public RedissonLockStore(RedissonClient client, String keyPrefix, int replicas) {
		this(client, keyPrefix, replicas, RecoveryOptions.DEFAULTS);
	}

	/**
	 * Creates a store with all options. Does not connect.
	 * @param client the client to use, with any codec
	 * @param keyPrefix the prefix of all keys and channels
	 * @param replicas how many replicas must have a grant, zero for none
	 * @param recovery how locks are kept across a failover or a restart
	 */
	public RedissonLockStore(RedissonClient client, String keyPrefix, int replicas, RecoveryOptions recovery) {
		this(Objects.requireNonNull(client, "'client' must not be null"), new RedisKeys(keyPrefix), replicas, recovery);
	}

	private RedissonLockStore(RedissonClient client, RedisKeys keys, int replicas, RecoveryOptions recovery) {
		this(transport(client, keys, replicas), keys, recovery);
	}

	RedissonLockStore(RedisTransport transport, RedisKeys keys, RecoveryOptions recovery) {
		super(transport, keys, recovery);
	}

	RedissonLockStore(RedisTransport transport, RedisKeys keys, RecoveryOptions recovery, Timeline time) {
		super(transport, keys, recovery, time);
	}

	private static RedisTransport transport(RedissonClient client, RedisKeys keys, int replicas) {
		RedissonVersion.check();
		return new RedissonTransport(client, keys, replicas);
	}

	/**
	 * Creates a store that owns its client.
	 * @param clients creates the client, and a lazy one after each disconnect
	 * @param shutdown shuts a client down
	 * @param keyPrefix the prefix of all keys and channels
	 * @param replicas how many replicas must have a grant
	 * @param recovery how locks are kept across a failover or a restart
	 * @return the store
	 * @hidden
	 */
	@Internal
	public static ManagedStore managed(Supplier<RedissonClient> clients, Consumer<RedissonClient> shutdown,
			String keyPrefix, int replicas, RecoveryOptions recovery) {
		RedisKeys keys = new RedisKeys(keyPrefix);
		RestartableTransport<?> transport = new RestartableTransport<>(clients,
				(client) -> new RedissonTransport(client, keys, replicas), shutdown);
		return new ManagedStore(new RedissonLockStore(transport, keys, recovery), transport, keys);
	}

	/**
	 * Disconnects a client from a demoted master. Redisson keeps its connections, and
	 * behind a fixed address only new connections reach the new master. This store does
	 * so automatically.
	 * @param client the client, whose command was rejected with {@code READONLY}
	 * @param key a key of that command
	 */
	public static void leaveReplica(RedissonClient client, String key) {
		RedissonDemotedMaster.leave(client, key);
	}

}
