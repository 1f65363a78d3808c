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

import java.io.ByteArrayOutputStream;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import javax.tools.ToolProvider;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.transaction.interceptor.DefaultTransactionAttribute;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks requests and results of random types against what the types say of their own
 * data. The system property {@code types.seed} selects other types.
 */
@Tag("merge")
@ExtendWith(OutputCaptureExtension.class)
class GeneratedTypesTests {

	private static final long SEED = Long.getLong("types.seed", 1);

	private static final int TYPES = 200;

	private static final int INSTANCES = 5;

	private static final List<JsonMapper> MAPPERS = List.of(JsonMapper.shared(), JsonMapper.builder()
		.propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
		.enable(DeserializationFeature.USE_LONG_FOR_INTS, DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
		.changeDefaultPropertyInclusion(
				(all) -> JsonInclude.Value.construct(JsonInclude.Include.NON_EMPTY, JsonInclude.Include.NON_EMPTY))
		.addModule(new SimpleModule().addSerializer(Long.class, ToStringSerializer.instance)
			.addSerializer(LocalDateTime.class, new Choices.Stars()))
		.build());

	private static URLClassLoader types;

	@BeforeAll
	static void compile(@TempDir Path directory) throws Exception {
		Path source = Files.writeString(directory.resolve("Types.java"), new TypeGenerator(SEED).source(TYPES));
		ByteArrayOutputStream errors = new ByteArrayOutputStream();
		int status = ToolProvider.getSystemJavaCompiler()
			.run(null, errors, errors, "-proc:none", "-parameters", "-XDstringConcat=inline", "-cp",
					System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
					source.toString());
		assertThat(status).as(errors::toString).isZero();
		types = new URLClassLoader(new URL[] { directory.toUri().toURL() }, Choices.class.getClassLoader());
	}

	@AfterAll
	static void close() throws Exception {
		types.close();
	}

	@Test
	void requestsWithDifferentDataDiffer() throws Exception {
		assertForAllTypes((type, seed) -> {
			Choices choices = new Choices(seed, -1, false);
			Object one = create(type, choices);
			String request = request(one);
			for (int changed = 0; changed < choices.made(); changed++) {
				Object other = create(type, new Choices(seed, changed, false));
				if (RequestDigests.isSame(request, request(other)) != sameData(one, other)) {
					return false;
				}
			}
			return true;
		});
	}

	@Test
	void requestsWithEqualDataAreTheSame() throws Exception {
		assertForAllTypes((type, seed) -> request(create(type, new Choices(seed, -1, false)))
			.equals(request(create(type, new Choices(seed, -1, true)))));
	}

	@Test
	void replayedResultHasAllDataOrCausesAWarning(CapturedOutput output) throws Exception {
		for (JsonMapper mapper : MAPPERS) {
			ResultJson json = new ResultJson(mapper);
			assertForAllTypes((type, seed) -> {
				IdempotentMethod method = new IdempotentMethod("generated-" + seed, null, Duration.ofDays(1), Set.of(),
						type(type), new DefaultTransactionAttribute(), null);
				Object first = create(type, new Choices(seed, -1, seed % 2 == 0));
				int before = output.length();
				String stored = json.write(method, first);
				String logged = output.toString().substring(before);
				if (!logged.contains("repeated calls will")) {
					return sameData(first, json.read(method, stored));
				}
				return !TypeGenerator.isOrdinary(type)
						&& (logged.contains("will fail") || mapper.readTree(mapper.writeValueAsString(first))
							.equals(mapper.readTree(mapper.writeValueAsString(json.read(method, stored)))));
			});
		}
	}

	private static void assertForAllTypes(Property property) throws Exception {
		Set<Integer> failed = new TreeSet<>();
		RuntimeException first = null;
		for (int type = 0; type < TYPES; type++) {
			for (int instance = 0; instance < INSTANCES; instance++) {
				try {
					if (!property.holds(type, 1000L * type + instance)) {
						failed.add(type);
					}
				}
				catch (RuntimeException ex) {
					failed.add(type);
					first = (first != null) ? first : ex;
				}
			}
		}
		if (!failed.isEmpty()) {
			throw new AssertionError(failed.size() + " types of seed " + SEED + " fail: " + failed, first);
		}
	}

	private static boolean sameData(Object one, Object other) {
		return Choices.describe(one).equals(Choices.describe(other));
	}

	private static Class<?> type(int number) throws Exception {
		return types.loadClass("Types$T" + number);
	}

	private static Object create(int type, Choices choices) throws Exception {
		return type(type).getMethod("create", Choices.class).invoke(null, choices);
	}

	private static String request(Object argument) {
		Method method = ClassUtils.getMethod(Choices.class, "describe", Object.class);
		return RequestDigests.of(method, "7", new Object[] { argument }, Set.of(), List.of());
	}

	private interface Property {

		boolean holds(int type, long seed) throws Exception;

	}

}
