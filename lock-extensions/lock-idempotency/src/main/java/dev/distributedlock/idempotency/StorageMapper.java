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

import java.io.InputStream;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.Enumeration;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.BaseStream;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DatabindContext;
import tools.jackson.databind.DefaultTyping;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.std.FromStringDeserializer;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.BasicPolymorphicTypeValidator;
import tools.jackson.databind.jsontype.NamedType;
import tools.jackson.databind.jsontype.PolymorphicTypeValidator;
import tools.jackson.databind.jsontype.TypeIdResolver;
import tools.jackson.databind.jsontype.impl.DefaultTypeResolverBuilder;
import tools.jackson.databind.jsontype.impl.TypeIdResolverBase;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.PropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.impl.FailingSerializer;
import tools.jackson.databind.ser.jdk.IterableSerializer;
import tools.jackson.databind.ser.std.SimpleBeanPropertyFilter;
import tools.jackson.databind.ser.std.SimpleFilterProvider;
import tools.jackson.databind.ser.std.ToStringSerializerBase;

import org.springframework.core.io.InputStreamSource;

/**
 * Derives the mapper for stored results from the application's mapper, whose modules it
 * needs. Settings for HTTP responses lose data, often only for some values: a date format
 * drops fractions of a second, and a small {@code Long} in a map becomes an
 * {@code Integer}. A repeated call should get the same data as the first one, so this
 * mapper avoids the common losses.
 */
final class StorageMapper {

	/** Precedes the keys of maps in an outline. */
	static final String KEY = "\0";

	private static final Map<Class<?>, Function<String, Object>> TIMES = Map.of(Instant.class, Instant::parse,
			LocalDate.class, LocalDate::parse, LocalTime.class, LocalTime::parse, LocalDateTime.class,
			LocalDateTime::parse, OffsetTime.class, OffsetTime::parse, OffsetDateTime.class, OffsetDateTime::parse,
			ZonedDateTime.class, ZonedDateTime::parse, Duration.class, Duration::parse);

	/** JDBC returns the subclasses for fields that are declared as {@code Date}. */
	private static final List<Class<?>> DATES = List.of(Timestamp.class, java.sql.Date.class, Time.class, Date.class);

	/**
	 * What is restored where the declared type is {@code Object}, besides the types of
	 * JSON itself. The list is closed, so that a row cannot name a class to instantiate.
	 */
	private static final List<Class<?>> UNTYPED = Stream
		.<Collection<Class<?>>>of(TIMES.keySet(), DATES,
				List.of(Long.class, Short.class, Byte.class, Float.class, Character.class, BigDecimal.class,
						BigInteger.class, UUID.class, byte[].class, List.class, Set.class, Map.class))
		.flatMap(Collection::stream)
		.toList();

	private StorageMapper() {
	}

	/**
	 * Returns a mapper that writes what a client gets, and can read as much as possible.
	 */
	static JsonMapper asResponses(JsonMapper application) {
		return lenient(application).enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
			.enable(JsonWriteFeature.ESCAPE_NON_ASCII)
			.build();
	}

	/**
	 * Returns a mapper that writes the values which a response is expected to show. It
	 * ignores filters, marks the keys of maps, and writes a dash for dates and enums.
	 */
	static JsonMapper asOutline(JsonMapper application) {
		return lenient(application).filterProvider(new SimpleFilterProvider().setFailOnUnknownId(false))
			.addModule(new SimpleModule("outline").setSerializerModifier(new Outline()))
			.build();
	}

	/**
	 * Returns whether a node is a value that is declared as {@code Object}, with its
	 * type.
	 */
	static boolean hasTypeName(JsonNode node) {
		return node.isArray() && node.size() == 2 && node.get(0).isString()
				&& UNTYPED.stream().anyMatch((type) -> type.getName().equals(node.get(0).asString()));
	}

	private static JsonMapper.Builder lenient(JsonMapper application) {
		// The set keeps the order in which the first caller got the elements.
		SimpleModule module = new SimpleModule("stored-results").addAbstractTypeMapping(Set.class, LinkedHashSet.class);
		module.setSerializerModifier(new NoOneShotValues());
		// The next version may have more properties, or fewer.
		return application.rebuild()
			.disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
					DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
			// Indentation grows with the depth, and the caller still needs the result.
			.disable(SerializationFeature.INDENT_OUTPUT, SerializationFeature.CLOSE_CLOSEABLE)
			.enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS)
			.addModules(module, new BuiltTypesModule());
	}

	static JsonMapper from(JsonMapper application) {
		// The next version may name the properties of its responses differently.
		JsonMapper.Builder builder = lenient(application).propertyNamingStrategy(null)
			.disable(DeserializationFeature.USE_LONG_FOR_INTS, DeserializationFeature.USE_BIG_INTEGER_FOR_INTS,
					DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
			.filterProvider(new SimpleFilterProvider().setDefaultFilter(new NoDefaults()))
			.addModule(new CompleteValues());
		if (application.serializationConfig().getDefaultTyper(application.constructType(Object.class)) == null) {
			builder.setDefaultTyping(new UntypedValues());
		}
		return builder.build();
	}

	private static String name(Object value) {
		return UNTYPED.stream().filter((type) -> type.isInstance(value)).findFirst().orElseThrow().getName();
	}

	@SuppressWarnings("JavaUtilDate")
	private static Date parseDate(String text) {
		String[] parts = text.split(" ", 2);
		return switch (parts[0]) {
			case "java.sql.Timestamp" -> Timestamp.from(Instant.parse(parts[1]));
			case "java.sql.Date" -> new java.sql.Date(Long.parseLong(parts[1]));
			case "java.sql.Time" -> new Time(Long.parseLong(parts[1]));
			default -> Date.from(Instant.ofEpochMilli(Long.parseLong(parts[1])));
		};
	}

	/** Returns the class of a date or time, or of a member that has one. */
	private static Optional<Class<?>> timeType(Annotated annotated) {
		Class<?> type = (annotated instanceof AnnotatedMethod setter && setter.getParameterCount() == 1)
				? setter.getRawParameterType(0) : annotated.getRawType();
		return (TIMES.containsKey(type) || DATES.contains(type)) ? Optional.of(type) : Optional.empty();
	}

	/** Writing such a value would consume it before the first caller gets it. */
	static boolean isOneShot(Class<?> type) {
		return Stream
			.of(Iterator.class, Enumeration.class, BaseStream.class, InputStream.class, InputStreamSource.class)
			.anyMatch((each) -> each.isAssignableFrom(type));
	}

	private static final class NoOneShotValues extends ValueSerializerModifier {

		private static final long serialVersionUID = 1L;

		@Override
		public ValueSerializer<?> modifySerializer(SerializationConfig config, BeanDescription.Supplier bean,
				ValueSerializer<?> serializer) {
			boolean oneShot = serializer instanceof IterableSerializer || isOneShot(bean.getBeanClass());
			return oneShot ? new FailingSerializer("It can be read only once") : serializer;
		}

	}

	private static final class Outline extends ValueSerializerModifier {

		private static final long serialVersionUID = 1L;

		@Override
		public ValueSerializer<?> modifySerializer(SerializationConfig config, BeanDescription.Supplier bean,
				ValueSerializer<?> serializer) {
			boolean anyFormat = Stream
				.of(Enum.class, TemporalAccessor.class, TemporalAmount.class, Date.class, Calendar.class)
				.anyMatch((type) -> type.isAssignableFrom(bean.getBeanClass()));
			return !anyFormat ? serializer : new ToStringSerializerBase(bean.getBeanClass()) {

				@Override
				public String valueToString(Object value) {
					return "-";
				}

			};
		}

		@Override
		public ValueSerializer<?> modifyKeySerializer(SerializationConfig config, JavaType type,
				BeanDescription.Supplier bean, ValueSerializer<?> serializer) {
			boolean data = type.hasRawClass(String.class) || type.isTypeOrSubTypeOf(Number.class);
			return !data ? serializer : new ValueSerializer<Object>() {

				@Override
				public void serialize(Object key, JsonGenerator json, SerializationContext context) {
					json.writeName(KEY + key);
				}

			};
		}

	}

	private static final class CompleteValues extends SimpleModule {

		private static final long serialVersionUID = 1L;

		@Override
		public void setupModule(SetupContext context) {
			context.insertAnnotationIntrospector(new AllFields());
			context.insertAnnotationIntrospector(new ExactTimes());
		}

	}

	/** Replaces all formats and serializers of dates and times. */
	private static final class ExactTimes extends NopAnnotationIntrospector {

		private static final long serialVersionUID = 1L;

		@Override
		public @Nullable Object findSerializer(MapperConfig<?> config, Annotated annotated) {
			return timeType(annotated).map((type) -> new ToStringSerializerBase(type) {

				@Override
				public String valueToString(Object time) {
					return (time instanceof Date) ? name(time) + " " + JdkValues.text(time) : time.toString();
				}

			}).orElse(null);
		}

		@Override
		public @Nullable Object findDeserializer(MapperConfig<?> config, Annotated annotated) {
			return timeType(annotated).map((type) -> new FromStringDeserializer<Object>(type) {

				@Override
				protected Object _deserialize(String text, DeserializationContext context) {
					try {
						return TIMES.getOrDefault(type, StorageMapper::parseDate).apply(text);
					}
					catch (RuntimeException ex) {
						throw context.instantiationException(type, ex);
					}
				}

			}).orElse(null);
		}

	}

	/** Includes empty values, and fields without a getter. */
	private static final class AllFields extends NopAnnotationIntrospector {

		private static final long serialVersionUID = 1L;

		@Override
		public @Nullable Object findFilterId(MapperConfig<?> config, Annotated type) {
			return (type instanceof AnnotatedClass && !DataFields.isJdk(type.getRawType())) ? "stored" : null;
		}

		@Override
		public JsonInclude.Value findPropertyInclusion(MapperConfig<?> config, Annotated property) {
			return JsonInclude.Value.construct(JsonInclude.Include.ALWAYS, JsonInclude.Include.ALWAYS);
		}

		@Override
		public @Nullable PropertyName findNameForSerialization(MapperConfig<?> config, Annotated property) {
			if (!(property.getAnnotated() instanceof Field field)) {
				return null;
			}
			Class<?> type = field.getDeclaringClass();
			// A hash code that is based on identity is wrong in another JVM.
			boolean hidden = !type.isRecord() && DataFields.of(type).fields().contains(field)
					&& DataFields.getter(field, type).isEmpty() && !DataFields.mayCacheHashCode(field);
			return hidden ? PropertyName.USE_DEFAULT : null;
		}

		@Override
		public @Nullable PropertyName findNameForDeserialization(MapperConfig<?> config, Annotated property) {
			return findNameForSerialization(config, property);
		}

	}

	/**
	 * The copy would have the default in a field that is {@code null} in the original.
	 */
	private static final class NoDefaults extends SimpleBeanPropertyFilter {

		private static final long serialVersionUID = 1L;

		@Override
		public void serializeAsProperty(Object owner, JsonGenerator json, SerializationContext context,
				PropertyWriter property) throws Exception {
			if (!(property.getMember() instanceof AnnotatedMethod getter
					&& DataFields.of(owner.getClass()).returnsDefault(getter.getAnnotated(), owner))) {
				super.serializeAsProperty(owner, json, context, property);
			}
		}

	}

	private static final class UntypedValues extends DefaultTypeResolverBuilder {

		private static final long serialVersionUID = 1L;

		UntypedValues() {
			super(BasicPolymorphicTypeValidator.builder().build(), DefaultTyping.JAVA_LANG_OBJECT,
					JsonTypeInfo.As.WRAPPER_ARRAY, JsonTypeInfo.Id.CUSTOM, "@type");
		}

		/** Called for abstract types that a module maps, which have no type id. */
		@Override
		public UntypedValues withDefaultImpl(Class<?> defaultImpl) {
			return this;
		}

		@Override
		protected TypeIdResolver idResolver(DatabindContext context, JavaType base, PolymorphicTypeValidator validator,
				Collection<NamedType> subtypes, boolean forSerialization, boolean forDeserialization) {
			return new UntypedNames();
		}

	}

	private static final class UntypedNames extends TypeIdResolverBase {

		private static final long serialVersionUID = 1L;

		@Override
		public String idFromValue(DatabindContext context, Object value) {
			return name(value);
		}

		@Override
		public String idFromValueAndType(DatabindContext context, Object value, Class<?> type) {
			return name(value);
		}

		@Override
		public @Nullable JavaType typeFromId(DatabindContext context, String id) {
			return UNTYPED.stream()
				.filter((type) -> type.getName().equals(id))
				.findFirst()
				.map(context::constructType)
				.orElse(null);
		}

		@Override
		public JsonTypeInfo.Id getMechanism() {
			return JsonTypeInfo.Id.CUSTOM;
		}

	}

}
