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
/**
 * The lock store for Redis (or Valkey), which uses a Redisson or Lettuce client. The
 * client provides connections, topology, TLS and pub/sub. The locking itself is done by a
 * few constant scripts, each of which runs atomically on the server.
 * <ul>
 * <li><b>Exclusion</b>: an exclusive lock is a string, written only if the key does not
 * exist. A lock that several owners may hold (readers, permits) is a hash with a field
 * for each holder; a field is added only if all current holders allow it.</li>
 * <li><b>Expiry</b>: the string lives as long as the lease, by the server's clock. A
 * field of the hash records when its lease ends and is ignored after that time.</li>
 * <li><b>Token</b>: {@code max(last + 1, server time in µs)}, kept in one counter for
 * each of 64 buckets. It therefore keeps rising when the counters are lost (restart
 * without persistence, {@code FLUSHALL}, failover), unless the clock was set back by more
 * than the duration of the outage. Without a {@code volatile-*} policy, the counters are
 * all that remains in Redis when no instance is running.</li>
 * <li><b>Identity</b>: renewal and release identify a grant by owner and first token, so
 * a lost grant cannot be mistaken for a later one to the same owner.</li>
 * <li><b>Queue</b>: waiters are kept in a sorted set, ordered by the server's time of
 * their first attempt. A release grants the lock to the first waiter and publishes the
 * grant to the channel of its instance, so a change of holder takes one command and one
 * message. Nothing is published for a lock without waiters.</li>
 * <li><b>Recovery</b>: after a failover or a restart, nothing is granted until all
 * instances have reclaimed their locks, or a grace period has passed. A heartbeat keeps
 * each instance in a roster, from its first command until its store is closed.</li>
 * <li><b>Eviction</b>: under a {@code volatile-*} policy, each lock has a copy without an
 * expiry, from which the scripts restore it.</li>
 * </ul>
 * <b>Not guaranteed:</b> a lock can get a second holder if an instance stays with the old
 * master or reaches the new one too late, before the first heartbeat on a server that
 * starts from a very recent snapshot, if recovery is off, or with an {@code allkeys-*}
 * eviction policy. Then only the token tells the holders apart.
 * <p>
 * <b>Layout</b> for a key prefix {@code lock}. The braces keep the keys of a lock on one
 * node of a cluster; the bucket is the CRC-32 of the key's UTF-8 form modulo 64.
 *
 * <pre>
 * lock:{b07}:lock:&lt;key&gt;   string of lines: owner, first and last token, since (µs), instance;
 *                         or hash: such lines for each owner, and a summary without a name
 * lock:{b07}:queue:&lt;key&gt;  sorted set of waiters, expires ten seconds after the last attempt
 * lock:{b07}:asked:&lt;key&gt;  hash of channels, and when their instances last retried, expires
 *                         after three seconds; with Sentinel, replicas or cluster
 * lock:{b07}:token        the counter
 * lock:{b00}:gate         the epoch of this master, not replicated; a cluster has this and the
 *                         next three keys in each bucket
 * lock:{b00}:gate:backup  the same value, for a gate that expires while the server stalls
 * lock:{b00}:roster       sorted set of instances, by the time of their last heartbeat
 * lock:{b00}:roster:version  changes with the members; all expire within a minute
 * lock:{b07}:copies       hash of the copies of locks, with a volatile policy; does not expire
 * lock:{b00}:gate:copy    likewise for the gate; the roster then does not expire either
 * lock:{b00}:probe        written and deleted by the probe
 * lock:{b00}:probe:&lt;id&gt;   written at startup, and deleted through the application's own client
 * lock:{b07}:probe:&lt;id&gt;   written and deleted by the check for shards, expires after 30 seconds
 * lock:grants:&lt;id&gt;        the channel of one instance
 * </pre>
 *
 * <b>Requires</b> Redis 5 or later. A dedicated Redis 6 user needs these permissions:
 *
 * <pre>
 * ACL SETUSER app on &gt;secret resetkeys ~lock:* resetchannels &amp;lock:* -&#64;all
 *   +evalsha +eval +script|load +get +getset +set +del +exists +zadd +zpopmin +zrange +zrem
 *   +hget +hset +hdel +hgetall
 *   +pexpire +persist +pttl +time +publish +pubsub +subscribe +unsubscribe +ping +info
 * </pre>
 *
 * A database other than 0 also requires {@code +select}. Only with {@code +info}, a lost
 * gate is not mistaken for a restart, and the probe reports version and role, and warns
 * about an eviction policy that may evict locks. Without it, locks have copies under any
 * policy. Grants that count only when replicas have them need {@code +wait}. Listing all
 * locks needs {@code +scan}. Sentinel and clusters also need their topology commands; see
 * the <a href=
 * "https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/reference/stores/redis.md#server">reference</a>.
 * <p>
 * <b>Classes.</b> Start reading at {@code RedisLockStore}, which turns each command into
 * a {@code LockScript}, and at {@code Recovery}.
 * <ul>
 * <li>Assembly: {@code RedissonLockStore}, {@code LettuceLockStore},
 * {@code ManagedStore}, {@code RecoveryOptions}.
 * <li>Commands and their scripts: {@code RedisLockStore}, {@code LockScript},
 * {@code ScriptCall}, {@code RedisKeys}, {@code LockListing}.
 * <li>Several locks in one script: {@code BatchedScripts}, {@code Renewals},
 * {@code Colocation}, {@code WaitingCall}.
 * <li>Waiters: {@code GrantListeners}, {@code QueuePositions}.
 * <li>Recovery and its reports: {@code Recovery}, {@code RecoveryMode},
 * {@code RecoveryCommands}, {@code RecoveryReport}, {@code RecoveryOutcome}.
 * <li>The state of this instance in a roster: {@code Membership},
 * {@code MembershipState}, {@code GatedCall}, {@code PostponedCalls}.
 * <li>Heartbeats: {@code HeartbeatTimer}, {@code HeartbeatSchedule},
 * {@code HeartbeatRounds}, {@code HeartbeatReply}, {@code Pulse}.
 * <li>What a new master is sent: {@code Claims}, {@code Reclaim}, {@code RecentReleases}.
 * <li>The server, with either client: {@code RedisTransport},
 * {@code RestartableTransport}, {@code CopyingTransport}, {@code RedisErrors},
 * {@code ServerInfo}.
 * <li>Lettuce: {@code LettuceTransport}, {@code LettuceLazyConnection},
 * {@code LettuceSentinelWatch}, {@code LettuceFailure}.
 * <li>Redisson: {@code RedissonTransport}, {@code RedissonLazyConnector},
 * {@code RedissonGrantChannel}, {@code RedissonInFlightLimit},
 * {@code RedissonReplicatedScripts}, {@code RedissonDemotedMaster},
 * {@code RedissonFailure}.
 * <li>Redisson's versions and name mappers: {@code RedissonApi}, {@code RedissonVersion},
 * {@code RedissonNameMapper}, {@code RedissonNameMapping},
 * {@code RedissonFrozenNameMapper}.
 * </ul>
 */
@NullMarked
package dev.distributedlock.store.redis;

import org.jspecify.annotations.NullMarked;
