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

import java.sql.Blob;
import java.sql.Clob;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Collectors;

import dev.distributedlock.transaction.StoredColumn.SqlType;
import org.hibernate.Hibernate;
import org.hibernate.bytecode.enhance.spi.LazyPropertyInitializer;
import org.hibernate.engine.jdbc.spi.JdbcCoordinator;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.metamodel.mapping.AttributeMapping;
import org.hibernate.metamodel.mapping.BasicValuedModelPart;
import org.hibernate.metamodel.mapping.EntityAssociationMapping;
import org.hibernate.metamodel.mapping.EntityMappingType;
import org.hibernate.metamodel.mapping.ModelPart;
import org.hibernate.metamodel.mapping.SelectableMapping;
import org.hibernate.metamodel.mapping.TableDetails;
import org.hibernate.persister.entity.AbstractEntityPersister;
import org.hibernate.type.EntityType;
import org.hibernate.type.descriptor.ValueBinder;
import org.jspecify.annotations.Nullable;

/**
 * Reads the columns of a managed entity from the database, with one query for each of its
 * tables. Requires Hibernate.
 */
// Plain SQL leaves the persistence context alone. An HQL query could flush it, applies
// restrictions that hide a soft-deleted row, and marks the transaction for rollback if it
// fails. Hibernate's own snapshot of a row omits embeddables.
final class EntityRow {

	private static final String ALIAS = "lock_row";

	private final BoundSession bound;

	private final EntityEntry entry;

	private final AbstractEntityPersister persister;

	EntityRow(BoundSession bound, EntityEntry entry) {
		this.bound = bound;
		this.entry = entry;
		this.persister = (AbstractEntityPersister) entry.getPersister();
	}

	/** Returns whether an attribute has a value, which a lazy one may not have. */
	static boolean isFetched(@Nullable Object value) {
		return value != LazyPropertyInitializer.UNFETCHED_PROPERTY;
	}

	/**
	 * Returns the columns of some attributes, with the values that they have in a state
	 * of the entity.
	 */
	List<Column> columns(@Nullable Object[] state, BitSet attributes) {
		List<Column> columns = new ArrayList<>();
		attributes.stream().filter((i) -> isComparable(i, state[i])).forEach((i) -> {
			AttributeMapping attribute = this.persister.getAttributeMapping(i);
			columnsOf(attribute, i, state[i]).stream()
				// Only the formula of a basic attribute can be copied.
				.filter((column) -> !column.mapping.isFormula() || attribute instanceof BasicValuedModelPart)
				// A stream can be read only once.
				.filter((column) -> !column.isOfType(Blob.class) && !column.isOfType(Clob.class))
				.forEach(columns::add);
		});
		return columns;
	}

	private List<Column> columnsOf(ModelPart part, int attribute, @Nullable Object value) {
		List<Column> columns = new ArrayList<>();
		part.breakDownJdbcValues(value, (index, each, mapping) -> columns.add(new Column(attribute, mapping, each)),
				this.bound.session());
		return columns;
	}

	private boolean isComparable(int index, @Nullable Object value) {
		AttributeMapping attribute = this.persister.getAttributeMapping(index);
		if (!isFetched(value) || attribute.isPluralAttributeMapping()) {
			return false;
		}
		if (!(attribute instanceof EntityAssociationMapping association)) {
			return true;
		}
		// Finding another key than the ID would load the target.
		if (value != null) {
			return association.isReferenceToPrimaryKey() || Hibernate.isInitialized(value);
		}
		// A target that is missing or hidden is loaded as null, although the row has a
		// key.
		EntityMappingType target = association.getAssociatedEntityMappingType();
		return !(this.persister.getPropertyTypes()[index] instanceof EntityType type && type.isNullable()
				&& !type.isOneToOne()) && !target.hasWhereRestrictions() && target.getSoftDeleteMapping() == null;
	}

	/**
	 * Reads columns.
	 * @param locking whether to lock the row, which also reads past the snapshot of the
	 * transaction
	 * @return the columns, or none if the row is deleted
	 */
	List<StoredColumn> read(List<Column> columns, boolean locking) {
		List<TableDetails> tables = new ArrayList<>();
		this.persister.forEachMutableTable(tables::add);
		List<StoredColumn> all = new ArrayList<>();
		for (TableDetails table : tables) {
			List<Column> own = columns.stream().filter((column) -> isIn(table, column.mapping)).toList();
			List<StoredColumn> stored = own.isEmpty() ? List.of() : select(table, own, locking);
			if (stored == null && table.isIdentifierTable()) {
				return List.of();
			}
			// An optional table has no row while all of its columns are null.
			all.addAll((stored != null) ? stored
					: own.stream().map((column) -> column.stored(SqlType.UNKNOWN, null)).toList());
		}
		return all;
	}

	private boolean isIn(TableDetails table, SelectableMapping column) {
		return table.getTableName()
			.equals(column.isFormula() ? column.getContainingTableExpression()
					: this.persister.physicalTableNameForMutation(column));
	}

	private @Nullable List<StoredColumn> select(TableDetails table, List<Column> columns, boolean locking) {
		String sql = sql(table, columns)
				+ (locking ? this.bound.session().getJdbcServices().getDialect().getForUpdateString() : "");
		JdbcCoordinator jdbc = this.bound.session().getJdbcCoordinator();
		// Unlike prepareStatement, this does not end the current JDBC batch.
		PreparedStatement statement = jdbc.getStatementPreparer().prepareQueryStatement(sql, false, null);
		try {
			bindId(statement);
			ResultSet row = jdbc.getResultSetReturn().extract(statement, sql);
			return row.next() ? extract(row, columns) : null;
		}
		catch (SQLException ex) {
			throw this.bound.failure(ex);
		}
		finally {
			jdbc.getLogicalConnection().getResourceRegistry().release(statement);
			jdbc.afterStatementExecution();
		}
	}

	private static String sql(TableDetails table, List<Column> columns) {
		String key = table.getKeyDetails()
			.getKeyColumns()
			.stream()
			.map((column) -> ALIAS + "." + column.getColumnName() + "=?")
			.collect(Collectors.joining(" and "));
		return columns.stream()
			.map(Column::expression)
			.collect(Collectors.joining(",", "select ",
					" from " + table.getTableName() + " " + ALIAS + " where " + key));
	}

	@SuppressWarnings("unchecked")
	private void bindId(PreparedStatement statement) throws SQLException {
		int position = 1;
		for (Column part : columnsOf(this.persister.getIdentifierMapping(), -1, this.entry.getId())) {
			ValueBinder<Object> binder = part.mapping.getJdbcMapping().getJdbcValueBinder();
			binder.bind(statement, part.value, position++, this.bound.session());
		}
	}

	private List<StoredColumn> extract(ResultSet row, List<Column> columns) throws SQLException {
		ResultSetMetaData types = row.getMetaData();
		List<StoredColumn> stored = new ArrayList<>(columns.size());
		for (int i = 1; i <= columns.size(); i++) {
			Column column = columns.get(i - 1);
			Object value = column.mapping.getJdbcMapping()
				.getJdbcValueExtractor()
				.extract(row, i, this.bound.session());
			// Drivers may query the catalog for a type, so it is requested only if
			// needed.
			SqlType type = (value == null || value.equals(column.value)) ? SqlType.UNKNOWN
					: new SqlType(types.getColumnType(i), types.getPrecision(i), types.getScale(i));
			stored.add(column.stored(type, value));
		}
		return stored;
	}

	/**
	 * A column, with its value in a state of the entity.
	 *
	 * @param attribute the index of the attribute that has the column
	 * @param mapping the column
	 * @param value the value, as a JDBC statement takes it
	 */
	record Column(int attribute, SelectableMapping mapping, @Nullable Object value) {

		private boolean isOfType(Class<?> type) {
			return type.isAssignableFrom(this.mapping.getJdbcMapping().getJdbcJavaType().getJavaTypeClass());
		}

		private String expression() {
			String template = this.mapping.isFormula() ? this.mapping.getSelectionExpression()
					: this.mapping.getCustomReadExpression();
			// The placeholders for the alias in Hibernate 6 and 7.
			return (template != null) ? template.replace("$PlaceHolder$", ALIAS).replace("{@}", ALIAS)
					: ALIAS + "." + this.mapping.getSelectionExpression();
		}

		private StoredColumn stored(SqlType type, @Nullable Object stored) {
			return new StoredColumn(this.attribute, this.mapping, type, this.value, stored);
		}

	}

}
