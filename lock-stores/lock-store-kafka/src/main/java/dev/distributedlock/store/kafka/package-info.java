/**
 * The store on Kafka: one topic is the log from which all instances derive the same lock decisions. See {@link dev.distributedlock.store.log}. It uses no
 * consumer groups and no transactions.
 * <ul>
 * <li><b>Exclusion</b>: the records of a partition are ordered, and a record becomes
 * visible only when all in-sync replicas have it. An instance holds a lock when it reads
 * back its own record and the decision is in its favor.</li>
 * <li><b>Expiry</b>: by the timestamps that the leader of a partition adds to each record
 * ({@code LogAppendTime}); only differences within a leader epoch count. Clocks of
 * brokers may differ.</li>
 * <li><b>Token</b>: {@code max(last + 1, stamp in µs)} of a partition, not the offset, so
 * it keeps increasing when the topic is deleted and created again.</li>
 * </ul>
 * <b>Not guaranteed:</b> grants are lost if the topic is deleted, if an out-of-sync
 * replica becomes the leader, or if all in-sync replicas lose power at the same time,
 * because records are not flushed to disk; only the token then tells two holders apart.
 * Kafka does not replace a leader that only its controller can reach; no lock is granted
 * until an operator stops that leader.
 * <p>
 * <b>Topics</b>, created only on request, and otherwise checked:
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
 * Records that a snapshot covers are deleted by the instance that made it. The number of
 * partitions must not change while the topic exists: the partition of a key is the CRC-32
 * of its UTF-8 form modulo that number.
 * <p>
 * <b>Needs</b> Kafka 2.8 or later, for topic ids. It needs the permissions READ, WRITE,
 * DESCRIBE and DESCRIBE_CONFIGS on both topics, DELETE on the first (otherwise the topic
 * keeps growing), and CREATE if it creates them.
 */
@NullMarked
package dev.distributedlock.store.kafka;

import org.jspecify.annotations.NullMarked;
