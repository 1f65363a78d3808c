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
 * Locks in Kafka. One topic is the log from which all instances derive the same lock
 * decisions. See {@link dev.distributedlock.store.log}. It uses no consumer groups and no
 * transactions.
 * <ul>
 * <li><b>Exclusion</b>: the records of a partition are ordered, and a record becomes
 * visible only when all in-sync replicas have it. An instance holds a lock when it reads
 * back its own record and the decision is in its favor.</li>
 * <li><b>Expiry</b>: by the timestamps that the leader of a partition adds to each record
 * ({@code LogAppendTime}); only differences within a leader epoch count. Broker clocks do
 * not need to be synchronized.</li>
 * <li><b>Token</b>: {@code max(last + 1, stamp in µs)} per partition, not the offset, so
 * it keeps increasing when the topic is deleted and recreated.</li>
 * </ul>
 * <b>Not guaranteed:</b> grants are lost if the topic is deleted, if an out-of-sync
 * replica becomes the leader, or if all in-sync replicas lose power at the same time,
 * because records are not flushed to disk; only the fencing token then distinguishes two
 * holders. Kafka does not replace a leader that only its controller can reach; no lock is
 * granted until an operator stops that leader.
 * <p>
 * <b>Topics</b>, which are created only if that is enabled, and are otherwise validated:
 *
 * <pre>
 * &lt;topic&gt;            message.timestamp.type=LogAppendTime, cleanup.policy=delete,
 *                    retention.ms=-1, retention.bytes=-1,
 *                    unclean.leader.election.enable=false, min.insync.replicas=2 of 3
 * &lt;topic&gt;-snapshots  one partition, cleanup.policy=compact,
 *                    unclean.leader.election.enable=false, min.insync.replicas=2 of 3,
 *                    segment.bytes=52428800 (not checked)
 * </pre>
 *
 * The instance that takes a snapshot deletes the entries that it covers. The number of
 * partitions must not change while the topic exists: the partition of a key is the CRC-32
 * of its UTF-8 form modulo that number.
 * <p>
 * <b>Requires</b> Kafka 2.8 or later, for topic ids. The store needs READ, WRITE,
 * DESCRIBE and DESCRIBE_CONFIGS permissions on both topics, DELETE on the log topic
 * (otherwise it keeps growing), and CREATE if it creates the topics.
 */
@NullMarked
package dev.distributedlock.store.kafka;

import org.jspecify.annotations.NullMarked;
