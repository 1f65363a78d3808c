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

import java.io.IOException;
import java.io.Writer;
import java.lang.reflect.Type;
import java.util.List;
import java.util.function.Supplier;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializer;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.impl.FailingSerializer;
import com.fasterxml.jackson.databind.ser.impl.SimpleFilterProvider;
import com.fasterxml.jackson.databind.ser.std.IterableSerializer;
import com.fasterxml.jackson.databind.ser.std.RawSerializer;
import dev.distributedlock.idempotency.ResultJson.ResponseWriter;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.env.PropertyResolver;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Writes responses as an application with Jackson 2 does. Jackson 3 ignores that
 * version's modules and serializers, so it would store a masked property whole, and
 * accept a map that reveals it as a copy of a bean.
 */
final class Jackson2Responses {

	private Jackson2Responses() {
	}

	/** Returns the writers that the application may use, none if it uses Jackson 3. */
	static List<ResponseWriter> find(BeanFactory beans, PropertyResolver properties) {
		boolean preferred = isPresent("org.springframework.boot.autoconfigure.jackson.JacksonAutoConfiguration")
				|| "jackson2".equalsIgnoreCase(properties.getProperty("spring.http.converters.preferred-json-mapper"));
		return (preferred && isPresent("com.fasterxml.jackson.databind.ObjectMapper")) ? MapperWriter.all(beans)
				: List.of();
	}

	private static boolean isPresent(String type) {
		return ClassUtils.isPresent(type, Jackson2Responses.class.getClassLoader());
	}

	/** Loaded only if Jackson 2 is present. */
	private static final class MapperWriter implements ResponseWriter {

		/** The name by which Spring Boot's converter chooses among several mappers. */
		private static final String INJECTED = "objectMapper";

		private final Supplier<ObjectMapper> mapper;

		/** The application may configure its mapper until it has started. */
		MapperWriter(ObjectMapper application) {
			this.mapper = SingletonSupplier.of(() -> adapt(application));
		}

		@SuppressWarnings("serial")
		private static ObjectMapper adapt(ObjectMapper application) {
			// copy() rejects a subclass that does not override it.
			ObjectMapper copy = new ObjectMapper(application) {
			};
			if (copy.getSerializationConfig().getFilterProvider() == null) {
				// A controller may supply filters. The other masks apply without them.
				copy.setFilterProvider(new SimpleFilterProvider().setFailOnUnknownId(false));
			}
			return copy.disable(SerializationFeature.INDENT_OUTPUT, SerializationFeature.CLOSE_CLOSEABLE)
				.disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
				.registerModule(new SimpleModule("stored-results").setSerializerModifier(new SpecialValues()));
		}

		static List<ResponseWriter> all(BeanFactory beans) {
			ObjectProvider<ObjectMapper> provider = beans.getBeanProvider(ObjectMapper.class);
			ObjectMapper primary = provider.getIfUnique();
			if (primary == null && beans.containsBean(INJECTED) && beans.isTypeMatch(INJECTED, ObjectMapper.class)) {
				primary = beans.getBean(INJECTED, ObjectMapper.class);
			}
			// Without a primary bean, any of them may write the response.
			List<ObjectMapper> found = (primary != null) ? List.of(primary) : provider.stream().toList();
			return found.isEmpty() ? List.of(new MapperWriter(new ObjectMapper().findAndRegisterModules()))
					: found.stream().<ResponseWriter>map(MapperWriter::new).toList();
		}

		@Override
		public void write(Writer target, Type type, @Nullable Object value, @Nullable Class<?> view) {
			JavaType declared = this.mapper.get().constructType(type);
			ObjectWriter writer = this.mapper.get().writerWithView(view);
			try {
				((declared.isContainerType() || declared.isReferenceType()) ? writer.forType(declared) : writer)
					.writeValue(target, value);
			}
			catch (IOException ex) {
				throw new IllegalArgumentException("Jackson 2 cannot write the result", ex);
			}
		}

		@Override
		public @Nullable Object read(String response, Type type) {
			try {
				return this.mapper.get().readValue(response, this.mapper.get().constructType(type));
			}
			catch (IOException ex) {
				throw new IllegalArgumentException("Jackson 2 cannot read the response", ex);
			}
		}

	}

	/** Replaces the serializers that would consume a value, or miss its content. */
	private static final class SpecialValues extends BeanSerializerModifier {

		private static final long serialVersionUID = 1L;

		@Override
		public JsonSerializer<?> modifySerializer(SerializationConfig config, BeanDescription bean,
				JsonSerializer<?> serializer) {
			// The getters of a tree of Jackson 3 show none of its values.
			if (serializer instanceof BeanSerializer && JsonNode.class.isAssignableFrom(bean.getBeanClass())) {
				return new RawSerializer<>(JsonNode.class);
			}
			boolean oneShot = serializer instanceof IterableSerializer || StorageMapper.isOneShot(bean.getBeanClass());
			return oneShot ? new FailingSerializer("It can be read only once") : serializer;
		}

	}

}
