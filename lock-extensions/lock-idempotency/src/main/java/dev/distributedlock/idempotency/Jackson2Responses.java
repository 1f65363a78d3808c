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
import java.util.List;
import java.util.function.Supplier;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.impl.FailingSerializer;
import com.fasterxml.jackson.databind.ser.std.IterableSerializer;
import dev.distributedlock.idempotency.ResultJson.ResponseWriter;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.env.PropertyResolver;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Writes responses as an application with Jackson 2 does. Jackson 3 ignores that
 * version's modules and serializers, so it would accept a map that reveals a masked
 * property as a copy of a bean.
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
			return copy.disable(SerializationFeature.INDENT_OUTPUT, SerializationFeature.CLOSE_CLOSEABLE)
				.registerModule(new SimpleModule("stored-results").setSerializerModifier(new NoOneShotValues()));
		}

		static List<ResponseWriter> all(BeanFactory beans) {
			ObjectProvider<ObjectMapper> provider = beans.getBeanProvider(ObjectMapper.class);
			ObjectMapper primary = provider.getIfUnique();
			// Without a primary bean, any of them may write the response.
			List<ObjectMapper> found = (primary != null) ? List.of(primary) : provider.stream().toList();
			return found.isEmpty() ? List.of(new MapperWriter(new ObjectMapper().findAndRegisterModules()))
					: found.stream().<ResponseWriter>map(MapperWriter::new).toList();
		}

		@Override
		public void write(Writer target, @Nullable Object value, @Nullable Class<?> view) {
			try {
				this.mapper.get().writerWithView(view).writeValue(target, value);
			}
			catch (IOException ex) {
				throw new IllegalArgumentException("Jackson 2 cannot write the result", ex);
			}
		}

	}

	private static final class NoOneShotValues extends BeanSerializerModifier {

		private static final long serialVersionUID = 1L;

		@Override
		public JsonSerializer<?> modifySerializer(SerializationConfig config, BeanDescription bean,
				JsonSerializer<?> serializer) {
			boolean oneShot = serializer instanceof IterableSerializer || StorageMapper.isOneShot(bean.getBeanClass());
			return oneShot ? new FailingSerializer("It can be read only once") : serializer;
		}

	}

}
