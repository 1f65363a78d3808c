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
 * The lock store for relational databases, which uses JDBC: a table with a row for each
 * lock.
 * <ul>
 * <li><b>Exclusion</b>: the row is written by compare-and-set. An exclusive lock takes
 * one statement, which applies only if the lock has no holder and no waiter. Everything
 * else (sharing, permits, the queue) is decided by
 * {@link dev.distributedlock.store.state.LockRecord} from the row that was read, and
 * written only if the row version has not changed. In PostgreSQL, MySQL and MariaDB,
 * commands that wait for a worker share one read and one multi-row write, and two more
 * statements check their conditions themselves while a lock is held exclusively: one
 * changes the queue, and one passes the lock to an exclusive waiter. After a conflict on
 * a shared lock, and after several on any lock, instances take turns with an advisory
 * lock.</li>
 * <li><b>Expiry</b>: the row records when a grant ends, in µs of the database's clock,
 * and every statement compares it with that clock. The clocks and time zones of the JVMs
 * do not matter.</li>
 * <li><b>Token</b>: {@code max(last + 1, database clock in µs)}. Rows stay after a
 * release, so tokens rise even if the clock goes back. An unused row is deleted after
 * five minutes by default; the statement that creates it again takes the token from its
 * own clock.</li>
 * <li><b>Identity</b>: renewal and release identify a grant by owner and first
 * token.</li>
 * <li><b>Queue</b>: waiters are kept in the row of the lock, and a release grants the
 * lock to the first waiter in the same write. PostgreSQL notifies the instance of the new
 * holder with {@code NOTIFY}, in the same statement. With other databases, and where a
 * pooler drops notifications, each instance with waiters polls for grants, with one query
 * for all of them.</li>
 * </ul>
 * A statement is never part of an application transaction: it runs on one of the store's
 * own connections and threads, and is committed in the same request.
 * <p>
 * <b>Not guaranteed:</b> a database that replicates asynchronously can lose the newest
 * grants in a failover. So can a database that does not flush its log at each commit, if
 * it crashes (PostgreSQL with {@code synchronous_commit=off}, MySQL and MariaDB with
 * {@code innodb_flush_log_at_trx_commit} other than 1). Then two holders exist until the
 * first one's next renewal, and only the token tells them apart. The tokens of the lost
 * grants may be repeated, unless the clock has advanced by at least a microsecond. Leases
 * end early if the database clock jumps ahead, as it may in a failover. The data source
 * must send writes and locking reads to the primary. Other queries may go to a replica
 * that lags behind, because only a denial is decided by a read alone. A lock with
 * thousands of waiters has a large row, which their instances read many times a second.
 * <p>
 * <b>Requires</b> PostgreSQL 9.5, MySQL 8, MariaDB 10.5, H2 2, SQL Server 2016 or Oracle
 * 12.2. The contract is tested on PostgreSQL, MySQL, MariaDB and H2. The statements for
 * SQL Server and Oracle have not been run. The database user needs select, insert, update
 * and delete on the table. Scripts that create it are in this package:
 * {@code schema-<database>.sql}.
 * <p>
 * <b>Classes.</b> Start reading at {@code JdbcLockStore}, then at {@code GroupCommit},
 * which runs waiting commands together, and at {@code LockRows}, which runs those of one
 * lock.
 * <ul>
 * <li>Assembly: {@code JdbcLockStore}, {@code JdbcLockStoreOptions}.
 * <li>Commands: {@code LockCommand}, {@code CommandQueues}, {@code GroupCommit},
 * {@code LockRows}, {@code BatchRows}.
 * <li>The row of a lock: {@code LockRow}, {@code RowDecision}, {@code RowCodec},
 * {@code NameCodec}.
 * <li>Conflicts between instances: {@code RowTurns}, {@code RowReservation}.
 * <li>Statements: {@code LockTable}, {@code LockStatements}, {@code BatchStatements},
 * {@code JdbcDialect}, {@code NamedSql}, {@code SqlLayout}, {@code SqlProblem}.
 * <li>PostgreSQL: {@code PostgresBatch}, {@code PostgresQueue}, {@code PostgresPooler},
 * {@code PostgresReplica}.
 * <li>MySQL and MariaDB: {@code MySqlBatch}, {@code MySqlQueue}.
 * <li>Workers: {@code ConnectionWorkers}, {@code CallQueue}, {@code SqlCall},
 * {@code SqlWork}, {@code Urgency}.
 * <li>Connections: {@code Session}, {@code SessionSource}, {@code ConnectionOpener},
 * {@code ConnectionValidator}, {@code ChangingSettings}, {@code IdleSleep}.
 * <li>Notifying waiters: {@code Subscribers}, {@code PostgresChannel},
 * {@code GrantMessage}, {@code GrantPoll}.
 * <li>Creating, checking and purging the table: {@code SchemaScript},
 * {@code LockTableCheck}, {@code LocationProbe}, {@code Housekeeping}.
 * <li>Transaction-scoped locks: {@code TransactionLocks}, {@code ServerChecks}.
 * </ul>
 */
@NullMarked
package dev.distributedlock.store.jdbc;

import org.jspecify.annotations.NullMarked;
