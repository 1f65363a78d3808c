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
package dev.distributedlock.transaction;

import java.time.Instant;
import java.util.BitSet;
import java.util.List;

import dev.distributedlock.internal.Guides;
import dev.distributedlock.transaction.EntityRow.Column;
import org.hibernate.StaleStateException;
import org.hibernate.engine.spi.EntityEntry;
import org.jspecify.annotations.Nullable;

/**
 * An update under a lock, of an entity that was read before that lock. It is rejected if
 * it overwrites a column that has changed in the database. Requires Hibernate.
 */
/*-
 * If the application has changed such a column, the update is rejected before it runs.
 *
 * Otherwise, the mapping does not tell whether the old value comes back: Hibernate may skip the
 * column or its table, and a trigger may set it, as it has for the request's own earlier update.
 * So the update runs, the column is read again, and the transaction is rolled back if it now
 * has the loaded value.
 */
final class StaleUpdate {

	private final BoundSession bound;

	private final EntityEntry entry;

	private final EntityRow row;

	private final boolean locking;

	/** The columns that differ from the loaded state before the update. */
	private final List<StoredColumn> changed;

	/**
	 * Compares attributes with the row.
	 * @param locking whether only a locking read returns the latest data
	 */
	StaleUpdate(BoundSession bound, EntityEntry entry, BitSet attributes, boolean locking) {
		this.bound = bound;
		this.entry = entry;
		this.row = new EntityRow(bound, entry);
		this.locking = locking;
		this.changed = this.row
			.read(this.row.columns(entry.getLoadedState(), attributes)
				.stream()
				.filter((column) -> column.mapping().isUpdateable() && !column.mapping().isFormula())
				.toList(), locking)
			.stream()
			.filter((column) -> column.hasChanged(bound.session()))
			.toList();
	}

	/** Returns the attributes that have changed in the database. */
	BitSet changedAttributes() {
		BitSet attributes = new BitSet();
		this.changed.forEach((column) -> attributes.set(column.attribute()));
		return attributes;
	}

	/**
	 * Rejects the update if the application has changed one of the same columns.
	 * @param values the state that the update is about to write
	 */
	void checkBefore(@Nullable Object[] values, Instant now) {
		BitSet both = changedAttributes();
		both.and(EntityAges.changes(this.entry, values));
		for (Column written : this.row.columns(values, both)) {
			for (StoredColumn column : this.changed) {
				if (column.mapping().equals(written.mapping()) && !column.isTouchedBy(written.value(), now)
						&& !column.areEqual(column.loaded(), written.value(), this.bound.session())) {
					throw rejected(column);
				}
			}
		}
	}

	/** Rejects the executed update if it has written a loaded value back. */
	void checkAfter() {
		List<Column> columns = this.changed.stream()
			.map((column) -> new Column(column.attribute(), column.mapping(), column.loaded()))
			.toList();
		for (StoredColumn column : this.row.read(columns, this.locking)) {
			if (!column.hasChanged(this.bound.session())) {
				throw rejected(column);
			}
		}
	}

	// Spring translates this exception as it does for @Version. One of its own would
	// leave
	// a commit as a TransactionSystemException.
	private StaleStateException rejected(StoredColumn column) {
		String attribute = this.entry.getPersister().getPropertyNames()[column.attribute()];
		return new StaleStateException(this.entry.getEntityName() + " was read before its lock, and its update would "
				+ "overwrite '" + attribute + "', which has changed in the database since then. Next step: read the "
				+ "entity under the lock, or refresh it there; see " + Guides.URL
				+ "reference/transactions.md#entities-loaded-before-the-lock");
	}

}
