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
package dev.distributedlock.interceptor.declaration;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import dev.distributedlock.LockOptions;
import dev.distributedlock.LockSettings;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.LockMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.core.annotation.MergedAnnotation;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A new option either applies to transaction-scoped locks, or they reject it.
 */
class LeaseOptionTests {

	private static final Set<String> APPLY_WITHOUT_A_LEASE = Set.of("value", "key", "name", "inTransaction", "whenBusy",
			"waitTime", "maxWaiting", "maxKeys", "declaredBy");

	private static final String REMEDY = "Add '%s' to LeaseOption, or to APPLY_WITHOUT_A_LEASE if transaction-scoped locks obey it";

	private static final Map<Class<?>, Object> VALUES = Map.of(Duration.class, Duration.ofSeconds(7), String.class,
			"7s", Integer.class, 7, int.class, 7, Boolean.class, true, boolean.class, true, LockMode.class,
			LockMode.SHARED);

	static Stream<Method> options() {
		return needingALease(LockOptions.Builder.class).filter((method) -> method.getParameterCount() == 1);
	}

	static Stream<Method> attributes() {
		return needingALease(DistributedLock.class);
	}

	private static Stream<Method> needingALease(Class<?> type) {
		return Stream.of(type.getDeclaredMethods())
			.filter((method) -> Modifier.isPublic(method.getModifiers())
					&& !APPLY_WITHOUT_A_LEASE.contains(method.getName()));
	}

	@ParameterizedTest
	@MethodSource("options")
	void eachOptionIsRejectedAsAProperty(Method option) throws Exception {
		LockOptions.Builder options = LockOptions.builder();
		option.invoke(options, VALUES.get(option.getParameterTypes()[0]));
		assertThat(
				LeaseOption.properties(new LockSettings(LockOptions.NONE, Map.of("orders", options.build())), "orders"))
			.as(REMEDY, option.getName())
			.map(LockSettings::canonicalName)
			.containsExactly(LockSettings.canonicalName("distributed-lock.locks.orders." + option.getName()));
	}

	@ParameterizedTest
	@MethodSource("attributes")
	void eachAttributeIsRejected(Method attribute) {
		DistributedLock lock = MergedAnnotation
			.of(DistributedLock.class, Map.of(attribute.getName(), VALUES.get(attribute.getReturnType())))
			.synthesize();
		assertThat(LeaseOption.attributes(lock)).as(REMEDY, attribute.getName()).containsExactly(attribute.getName());
	}

}
