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
 * TransactionOrderReport           the warning at startup
 *
 * A transaction that is about to commit
 *
 * CommitCheck                      rolls it back if a lock of its thread was lost (CommitCheckRegistration)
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
