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
 * Shared logic for stores based on a replicated log. Every instance reads the same
 * entries in the same order and makes the same decisions, so the instances only have to
 * agree on the log. A transport implements
 * {@link dev.distributedlock.store.log.ReplicatedLog} and contains no lock logic.
 * <ul>
 * <li><b>Exclusion</b>: a deterministic state machine over the log decides on grants. An
 * instance has a grant when it has read back its own entry and its replica has decided
 * so. No command is answered from local state alone.</li>
 * <li><b>Expiry</b>: leases expire by the log's time, based on the timestamps that the
 * log's leader adds to entries when it accepts them. The time does not advance during a
 * leader change, so neither clock differences nor the duration of an election can end a
 * lease. Only a lease that serves a minimum hold time also ends by the new leader's
 * clock. Each entry ends all expired leases of its partition.</li>
 * <li><b>Token</b>: {@code max(last + 1, stamp in µs)} for each partition, stored in its
 * state. Tokens keep increasing after the log was lost, unless the clock was set back by
 * more than the time that has passed since.</li>
 * <li><b>Exactly once</b>: an entry contains the session of its instance and a number. It
 * has no effect unless its number is larger than the last one of its session. An attempt
 * that is resent by a client can therefore not take effect after a release that was sent
 * later.</li>
 * <li><b>Queue</b>: first come, first served. The entry that frees a lock also grants it
 * to the next waiter. Instances read their grants, losses and revocations from the log,
 * without separate messages.</li>
 * </ul>
 * <b>Versions:</b> one version of the formats and decisions is in effect at each entry.
 * An instance takes over a log of an earlier version with all its locks, which stops the
 * instances of that version. In a log of a later version, it refuses all commands, and
 * its entries have no effect on the others.
 * <p>
 * <b>Not guaranteed:</b> if a log loses confirmed entries (an unclean election, a deleted
 * topic), grants are lost, too. There are then two holders until the first one notices,
 * and only the token distinguishes them. If the leader's clock is set forward while it
 * leads, leases end early, as with every store that measures time by one clock.
 * <p>
 * <b>Cost:</b> every instance reads every entry. An uncontended lock costs two entries.
 * Renewals of one instance share an entry, and so do the repeated attempts of its
 * waiters. While a lock is held or requested, there is an entry every few seconds, and
 * otherwise one per instance every few minutes.
 */
@Internal
@NullMarked
package dev.distributedlock.store.log;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
