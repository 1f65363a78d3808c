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
 * Locks in RabbitMQ. One stream is the log from which all instances derive the same lock
 * decisions. See {@link dev.distributedlock.store.log}. It uses no queues and no AMQP.
 * <ul>
 * <li><b>Exclusion</b>: the entries of a stream are ordered, and an entry becomes visible
 * only when a majority of the replicas has it. An instance holds a lock when it reads
 * back its own entry and the decision is in its favor.</li>
 * <li><b>Expiry</b>: by the timestamps that the leader of the stream adds to chunks of
 * entries; only differences within an epoch count. Node clocks do not need to be
 * synchronized.</li>
 * <li><b>Token</b>: {@code max(last + 1, stamp in µs)}, not the offset, so it keeps
 * increasing when the stream is deleted and recreated.</li>
 * </ul>
 * <b>Not guaranteed:</b> grants are lost if the stream is deleted, or if a majority of
 * the nodes loses power at the same time, because streams are not flushed to disk. In
 * that case, only the fencing token distinguishes two holders.
 * <p>
 * <b>Streams</b>, which are created automatically unless that is disabled:
 *
 * <pre>
 * &lt;stream&gt;            the log
 * &lt;stream&gt;-snapshots  snapshots, which avoid replaying the whole log
 * </pre>
 *
 * Both are truncated by size, {@code max-length-bytes=200000000} in segments of one tenth
 * of that size. No other application may write to them, store offsets in them, or publish
 * to them under a producer name: doing so consumes offsets, so that entries appear to be
 * missing.
 * <p>
 * <b>Requires</b> RabbitMQ 3.9 or later with the {@code rabbitmq_stream} plugin, whose
 * port (5552) must be reachable on all nodes. The store needs read and write permissions
 * on both streams, and the configure permission if it creates them.
 */
@NullMarked
package dev.distributedlock.store.rabbitmq;

import org.jspecify.annotations.NullMarked;
