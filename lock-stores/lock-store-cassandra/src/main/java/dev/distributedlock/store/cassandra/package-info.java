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
 * Locks in Cassandra, using a {@code CqlSession} that can be shared with the application.
 * A table has one row for each lock, whose column {@code value} is its
 * {@linkplain dev.distributedlock.store.record.RecordLockStore record}.
 * <ul>
 * <li><b>Exclusion</b>: a lightweight transaction, on which a majority of the replicas
 * agrees, writes only if the row still has the expected version.</li>
 * <li><b>Expiry</b>: enforced by the application instances, as in all record stores. The
 * servers remove a row two days after its last write.</li>
 * <li><b>Token</b>: 1024 times the version, which increases with each write and tracks
 * the instance's clock time in milliseconds, lagging by at most a second.</li>
 * </ul>
 * <b>Not guaranteed:</b> a server that loses power also loses the writes that are not yet
 * on disk, by default those of the last ten seconds, and may then accept a second holder.
 * {@code commitlog_sync: batch} prevents this.
 */
@NullMarked
package dev.distributedlock.store.cassandra;

import org.jspecify.annotations.NullMarked;
