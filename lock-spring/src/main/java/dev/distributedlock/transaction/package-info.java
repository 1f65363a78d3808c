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
 * Integrates locks with Spring's transactions.
 *
 * <pre>
 * A transaction that is active when a lock is acquired
 *
 * SpringLockTransactions           of threads: warn, keep the lock until completion
 * SpringReactiveLockTransactions   of subscriptions: the same
 * KeptLocks, KeptLocksCompletion, ReactiveKeptLocks    the locks that a transaction keeps, and their release
 * OwnTransactions, OwnTransactionAdvisor   a method that suspends it releases its locks itself
 * ActiveTransactionNotice          the warning, once per method
 * StaleReadNotice                  the warning for a transaction-scoped lock
 * TransactionOrderReport           the warning at startup
 *
 * JPA entities that were read before a lock
 *
 * EarlyEntities                    what a grant does with them (BoundSession, PersistenceUnit)
 * IdentifiedEntities, LoadedEntity, EntityCopy    those that the key identifies get the changes of their rows
 * EntityAges, EntityEvents, StaleUpdate    an update that would overwrite such a change fails
 * EntityRow, StoredColumn          read and compare a row
 * EarlyEntitiesNotice              the warning for what remains
 *
 * A transaction that is about to commit
 *
 * CommitCheck                      rolls it back if a lock of its thread was lost (CommitCheckRegistration)
 * ReactiveCommits                  the same for reactive ones; keeps the locks during a commit
 * PublisherTransactions            the same after a publisher has switched threads (WatchedContext)
 * LossCheck                        rejects the commit
 *
 * A transaction of a data source
 *
 * DataSourceTransactions           recognizes the connections that take part in it
 * </pre>
 */
@Internal
@NullMarked
package dev.distributedlock.transaction;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
