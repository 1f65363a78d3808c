/**
 * The store on RabbitMQ: one stream is the log from which all instances derive the same lock decisions. See {@link dev.distributedlock.store.log}. It uses no
 * queues and no AMQP.
 * <ul>
 * <li><b>Exclusion</b>: the records of a stream are ordered, and a record becomes visible
 * only when a majority of the replicas has it. An instance holds a lock when it reads
 * back its own record and the decision is in its favor.</li>
 * <li><b>Expiry</b>: by the timestamps that the leader of the stream adds to chunks of
 * records; only differences within an epoch count. Clocks of nodes may differ.</li>
 * <li><b>Token</b>: {@code max(last + 1, stamp in µs)}, not the offset, so it keeps increasing when the stream is deleted and created again.</li>
 * </ul>
 * <b>Not guaranteed:</b> grants are lost if the stream is deleted, or if a majority of
 * the nodes loses power at the same time, because streams are not flushed to disk. In that case, only the fencing token distinguishes two holders.
 * <p>
 * <b>Streams</b>, created unless that is switched off:
 *
 * <pre>
 * &lt;stream&gt;            the log
 * &lt;stream&gt;-snapshots  states of the log, which save reading all of it
 * </pre>
 *
 * Both are truncated by size, {@code max-length-bytes=200000000} in segments of a tenth.
 * No other application may write to them, store offsets in them, or publish to them under
 * a producer name: this uses offsets, so that records appear to be missing.
 * <p>
 * <b>Needs</b> RabbitMQ 3.9 or later with the plugin {@code rabbitmq_stream}, whose port
 * (5552) must be reachable on all nodes. It needs the permissions read and write on both
 * streams, and configure if it creates them.
 */
@NullMarked
package dev.distributedlock.store.rabbitmq;

import org.jspecify.annotations.NullMarked;
