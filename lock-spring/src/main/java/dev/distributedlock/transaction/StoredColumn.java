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

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.util.Calendar;
import java.util.Date;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.metamodel.mapping.SelectableMapping;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.descriptor.java.JavaType;
import org.hibernate.type.descriptor.java.spi.UnknownBasicJavaType;
import org.hibernate.type.format.FormatMapper;
import org.jspecify.annotations.Nullable;

/**
 * The value of one column in the database, beside the value that its entity has loaded.
 * Both are in the form that a JDBC statement takes, so converters have been applied.
 *
 * @param attribute the index of the attribute that has the column
 * @param mapping the column
 * @param type the type of the column in the database
 * @param loaded the value that the persistence context has last read or written
 * @param stored the value in the database
 */
record StoredColumn(int attribute, SelectableMapping mapping, SqlType type, @Nullable Object loaded,
		@Nullable Object stored) {

	/** How long an update may follow the reading of the clock. */
	private static final Duration RECENT = Duration.ofMinutes(1);

	/** MySQL returns six digits of a single-precision number. */
	private static final MathContext SINGLE_PRECISION = new MathContext(6);

	/** Returns whether the database has another value than the loaded one. */
	boolean hasChanged(SessionImplementor session) {
		return !areEqual(this.loaded, this.stored, session) && !this.type.storesAs(this.loaded, this.stored);
	}

	/** Returns whether two values of the column mean the same to the application. */
	// A converter may encrypt with a random salt, or return a type without equals().
	@SuppressWarnings("unchecked")
	boolean areEqual(@Nullable Object known, @Nullable Object other, SessionImplementor session) {
		JdbcMapping jdbc = this.mapping.getJdbcMapping();
		JavaType<Object> relational = (JavaType<Object>) jdbc.getJdbcJavaType();
		if (areEqual(relational, known, other)) {
			return true;
		}
		if (jdbc.getValueConverter() == null) {
			return known != null && other != null && areSameJson(relational, known, other, session);
		}
		try {
			Object converted = jdbc.convertToDomainValue(other);
			return areEqual((JavaType<Object>) jdbc.getMappedJavaType(), jdbc.convertToDomainValue(known), converted)
					|| areEqual(relational, known, jdbc.convertToRelationalValue(converted));
		}
		// A newer version of the application has written a value that this one cannot
		// read.
		catch (RuntimeException ex) {
			return false;
		}
	}

	/** A database may reformat JSON, and a class for it may have no equals(). */
	private boolean areSameJson(JavaType<Object> type, Object known, Object other, SessionImplementor session) {
		if (this.mapping.getJdbcMapping().getJdbcType().getDefaultSqlTypeCode() != SqlTypes.JSON) {
			return false;
		}
		try {
			FormatMapper json = session.getFactory().getSessionFactoryOptions().getJsonFormatMapper();
			return parse(json, type, known, session).equals(parse(json, type, other, session));
		}
		// Hibernate needs no JSON library for a string.
		catch (RuntimeException ex) {
			return false;
		}
	}

	private static List<?> parse(FormatMapper json, JavaType<Object> type, Object value, SessionImplementor session) {
		return json.fromString("[" + json.toString(value, type, session) + "]", new UnknownBasicJavaType<>(List.class),
				session);
	}

	private static boolean areEqual(JavaType<Object> type, @Nullable Object one, @Nullable Object other) {
		return (one == null || other == null) ? (one == null && other == null) : type.areEqual(one, other);
	}

	/**
	 * Returns whether a value replaces a time with the current time, as for "last
	 * modified". Such a value does not depend on the loaded one.
	 */
	boolean isTouchedBy(@Nullable Object value, Instant now) {
		return this.loaded != null && this.stored != null
				&& Stream.of(ZoneId.systemDefault(), ZoneOffset.UTC).anyMatch((zone) -> {
					Instant time = instantOf(value, zone);
					return time != null && Duration.between(time, now).abs().compareTo(RECENT) < 0;
				});
	}

	@SuppressWarnings("JavaUtilDate")
	private static @Nullable Instant instantOf(@Nullable Object value, ZoneId zone) {
		if (value instanceof Instant time) {
			return time;
		}
		if (value instanceof OffsetDateTime time) {
			return time.toInstant();
		}
		if (value instanceof ZonedDateTime time) {
			return time.toInstant();
		}
		if (value instanceof LocalDateTime time) {
			return time.atZone(zone).toInstant();
		}
		if (value instanceof LocalTime time) {
			return LocalDate.EPOCH.atTime(time).toInstant(ZoneOffset.UTC);
		}
		if (value instanceof OffsetTime time) {
			return instantOf(time.withOffsetSameInstant(ZoneOffset.UTC).toLocalTime(), zone);
		}
		if (value instanceof Calendar time) {
			return time.toInstant();
		}
		// The subclasses in java.sql do not all support toInstant().
		return (value instanceof Date time) ? Instant.ofEpochMilli(time.getTime()) : null;
	}

	/**
	 * The type of a column, as the driver reports it.
	 *
	 * @param code one of {@link Types}
	 * @param precision the number of digits, or 0 if it is not limited
	 * @param scale the number of digits after the decimal point
	 */
	record SqlType(int code, int precision, int scale) {

		/** The type of a column whose table has no row for the entity. */
		static final SqlType UNKNOWN = new SqlType(Types.NULL, 0, 0);

		/**
		 * Returns whether the database may round or pad one value to the other. A
		 * persistence context remembers a value as it has written it.
		 */
		boolean storesAs(@Nullable Object written, @Nullable Object stored) {
			if (written instanceof String text && stored instanceof String padded) {
				return (this.code == Types.CHAR || this.code == Types.NCHAR)
						&& text.stripTrailing().equals(padded.stripTrailing());
			}
			if (written instanceof Number exact && stored instanceof Number rounded) {
				return Double.isFinite(exact.doubleValue()) && Double.isFinite(rounded.doubleValue())
						&& round(exact).compareTo(round(rounded)) == 0;
			}
			Instant exact = instantOf(written, ZoneOffset.UTC);
			Instant rounded = instantOf(stored, ZoneOffset.UTC);
			return exact != null && rounded != null
					&& Duration.between(exact, rounded).abs().compareTo(resolutionOf(rounded)) < 0
					&& (exact.equals(rounded) || resolutionOf(exact).compareTo(resolutionOf(rounded)) < 0);
		}

		private BigDecimal round(Number number) {
			BigDecimal exact = new BigDecimal(number.toString());
			return switch (this.code) {
				case Types.REAL -> exact.round(SINGLE_PRECISION);
				case Types.NUMERIC, Types.DECIMAL ->
					(this.precision > 0) ? exact.setScale(this.scale, RoundingMode.HALF_UP) : exact;
				default -> exact;
			};
		}

		// Not all drivers report the resolution of a column.
		private static Duration resolutionOf(Instant time) {
			return Duration.ofNanos(LongStream.iterate(1_000_000_000, (nanos) -> nanos / 10)
				.filter((nanos) -> time.getLong(ChronoField.NANO_OF_SECOND) % nanos == 0)
				.findFirst()
				.orElseThrow());
		}

	}

}
