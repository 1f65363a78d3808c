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
 * Locks in an embedded Raft group. The instances of an application store their locks
 * themselves, with Apache Ratis, so no separate server is needed. All instances derive
 * their decisions from a shared log. See {@link dev.distributedlock.store.log}.
 * <ul>
 * <li><b>Exclusion</b>: an entry is committed when a majority of the voters has it on
 * disk. An instance holds a lock when its own replica applies its entry and decides in
 * its favor.</li>
 * <li><b>Expiry</b>: by the timestamps that the leader adds to each entry; only
 * differences within a term count. Clocks may differ or be adjusted, and an election does
 * not end leases.</li>
 * <li><b>Token</b>: {@code max(last + 1, stamp in µs)}, so it keeps increasing after all
 * storage has been deleted.</li>
 * </ul>
 * <b>Not guaranteed:</b> a grant may be lost if a voter loses its disk and rejoins under
 * its old id with an empty disk. Two holders are then possible, and only the fencing
 * token distinguishes them.
 * <p>
 * <b>Storage:</b> {@code <storage>/peers} records the owner of the directory and the list
 * of peers. The rest of the directory belongs to Ratis: its log in segments of 1 MB, and
 * the last two snapshots. A snapshot is taken every 10 000 entries, and the entries
 * before it are deleted.
 */
@NullMarked
package dev.distributedlock.store.raft;

import org.jspecify.annotations.NullMarked;
