package dev.distributedlock.idempotency;

import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

import javax.sql.DataSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The answers, in the database of the work. All methods except those that purge take part
 * in the transaction of the caller.
 */
record ResultTable(String name, JdbcTemplate jdbc, TransactionTemplate transactions, InstantSource clock) {

	/** The name in the schema scripts. */
	static final String NAME = "idempotent_answer";

	/** In bytes of JSON. */
	static final int LARGEST = 64 * 1024;

	private static final int BATCH = 100;

	ResultTable(String name, DataSource dataSource) {
		this(name, new JdbcTemplate(dataSource), new TransactionTemplate(new JdbcTransactionManager(dataSource)),
				InstantSource.system());
		this.jdbc.setMaxRows(BATCH);
	}

	/** Refuses a transaction of another data source, which commits without the answer. */
	void checkIncludedIn(TransactionStatus transaction) {
		Object bound = TransactionSynchronizationManager.getResource(Objects.requireNonNull(this.jdbc.getDataSource()));
		if (transaction instanceof DefaultTransactionStatus status && status.hasTransaction()
				&& status.getTransaction() instanceof JdbcTransactionObjectSupport its
				&& (!its.hasConnectionHolder() || its.getConnectionHolder() != bound)) {
			throw new IllegalTransactionStateException("The transaction of an idempotent method is on another data "
					+ "source than its answers: set 'distributed-lock.jdbc.data-source' to that data source, or name "
					+ "another transaction manager in @Transactional");
		}
	}

	/** Returns the answer to a call, which may have expired. */
	Optional<Answer> find(String id) {
		return this.jdbc
			.query("select request, answer, expires_at from " + this.name + " where id = ?",
					(row, number) -> new Answer(row.getString(1), row.getString(2),
							row.getLong(3) <= this.clock.millis()),
					id)
			.stream()
			.findFirst();
	}

	/**
	 * Removes the answer that was found expired, and not a new one that the transaction
	 * cannot see. If there were none, MySQL would lock the place where the answers to
	 * other calls are added.
	 */
	void removeExpired(String id) {
		this.jdbc.update("delete from " + this.name + " where id = ? and expires_at <= ?", id, this.clock.millis());
	}

	/** Adds an answer. Fails if there is one, even if the transaction cannot see it. */
	void add(String id, IdempotentMethod method, String request, String json) {
		int bytes = json.getBytes(StandardCharsets.UTF_8).length;
		if (bytes > LARGEST) {
			throw new IllegalStateException("The answer of '" + method.name() + "' has " + bytes
					+ " bytes as JSON, and " + LARGEST + " can be kept: return less, such as an id");
		}
		this.jdbc.update("insert into " + this.name + " (id, name, request, answer, expires_at) values (?, ?, ?, ?, ?)",
				id, method.name(), request, json, this.clock.millis() + method.retention().toMillis());
	}

	/** Deletes all expired answers, a few in each transaction. */
	void purge() {
		boolean more = true;
		while (more) {
			more = purgeBatch();
		}
	}

	/** Deletes a few expired answers, and returns whether there may be more. */
	boolean purgeBatch() {
		return Boolean.TRUE.equals(this.transactions.execute((status) -> deleteSome()));
	}

	/** By id, as a range would also lock the place where answers are added. */
	private boolean deleteSome() {
		long now = this.clock.millis();
		List<Object[]> expired = this.jdbc.query(
				"select id from " + this.name + " where expires_at <= ? order by expires_at, id",
				(row, number) -> new Object[] { row.getString(1), now }, now);
		this.jdbc.batchUpdate("delete from " + this.name + " where id = ? and expires_at <= ?", expired);
		return expired.size() == BATCH;
	}

	/** What is kept of a call. */
	record Answer(String request, String json, boolean expired) {
	}

}
