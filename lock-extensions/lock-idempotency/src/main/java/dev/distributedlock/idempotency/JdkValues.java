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
package dev.distributedlock.idempotency;

import java.io.Serializable;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.net.InetAddress;
import java.net.URI;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.ZoneId;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.Base64;
import java.util.Calendar;
import java.util.Collection;
import java.util.Currency;
import java.util.Date;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

import org.springframework.util.SerializationUtils;
import org.springframework.util.StringUtils;

/**
 * The data of JDK objects, whose fields are closed to reflection.
 */
final class JdkValues {

	/** Their {@code toString()} is complete, and the same in every JVM. */
	private static final Class<?>[] PRINTABLE = { CharSequence.class, Number.class, Boolean.class, Character.class,
			UUID.class, TemporalAccessor.class, TemporalAmount.class, ZoneId.class, Locale.class, URI.class, URL.class,
			Path.class, Charset.class, OptionalInt.class, OptionalLong.class, OptionalDouble.class };

	/** The digits of a {@code long}. */
	private static final int FEW_DIGITS = 18;

	private static final int FRACTION_BITS = 52;

	/** Serializing one takes kilobytes, and the JDK has only a few hundred. */
	private static final Map<Currency, String> currencies = new ConcurrentHashMap<>();

	private JdkValues() {
	}

	/** Returns whether an object is of the JDK, and does not contain other values. */
	static boolean isValue(Object value) {
		boolean container = value instanceof Collection || value instanceof Map || value instanceof Map.Entry
				|| value instanceof Optional || value instanceof AtomicReference
				|| (value.getClass().isArray() && !(value instanceof byte[]));
		return !container && DataFields.isJdk(value.getClass());
	}

	/**
	 * Returns a string that differs for different values of a class.
	 * @throws IllegalArgumentException if the object is not a value
	 */
	@SuppressWarnings("JavaUtilDate")
	static String text(Object value) {
		// The decimal digits of some values changed in JDK 19.
		if (value instanceof Double || value instanceof Float) {
			return hexadecimal(((Number) value).doubleValue());
		}
		for (Class<?> type : PRINTABLE) {
			if (type.isInstance(value)) {
				return value.toString();
			}
		}
		if (value instanceof Date date) {
			return (date instanceof Timestamp) ? date.toInstant().toString() : Long.toString(date.getTime());
		}
		if (value instanceof Calendar calendar) {
			return calendar.getTimeInMillis() + " " + calendar.getTimeZone().getID();
		}
		if (value instanceof TimeZone zone) {
			return zone.getID();
		}
		if (value instanceof InetAddress address) {
			return address.getHostAddress();
		}
		return (value instanceof Currency currency) ? currencies.computeIfAbsent(currency, JdkValues::encoded)
				: encoded(value);
	}

	/** As {@link Double#toHexString}, which compiles a regular expression each time. */
	private static String hexadecimal(double number) {
		int exponent = Math.getExponent(number);
		if (exponent < Double.MIN_EXPONENT || exponent > Double.MAX_EXPONENT) {
			return Double.toHexString(number);
		}
		long one = 1L << FRACTION_BITS;
		long significand = one | (Double.doubleToLongBits(number) & (one - 1));
		String digits = Long.toHexString(significand);
		int end = Math.max(digits.length() - Long.numberOfTrailingZeros(significand) / 4, 2);
		return ((number < 0) ? "-0x1." : "0x1.") + digits.substring(1, end) + "p" + exponent;
	}

	/** As {@link BigDecimal#stripTrailingZeros()}, which divides once for each zero. */
	static BigDecimal withoutTrailingZeros(BigDecimal number) {
		if (number.precision() <= FEW_DIGITS) {
			return number.stripTrailingZeros();
		}
		String digits = number.unscaledValue().toString();
		int zeros = digits.length() - StringUtils.trimTrailingCharacter(digits, '0').length();
		return number.setScale(Math.subtractExact(number.scale(), zeros), RoundingMode.UNNECESSARY);
	}

	private static String encoded(Object value) {
		return Base64.getEncoder().encodeToString(bytes(value));
	}

	private static byte[] bytes(Object value) {
		if (value instanceof byte[] bytes) {
			return bytes;
		}
		if (value instanceof ByteBuffer buffer) {
			byte[] bytes = new byte[buffer.remaining()];
			buffer.duplicate().get(bytes);
			return bytes;
		}
		byte[] serialized = (value instanceof Serializable) ? SerializationUtils.serialize(value) : null;
		if (serialized == null) {
			throw new IllegalArgumentException("Not serializable");
		}
		return serialized;
	}

}
