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
package dev.distributedlock.autoconfigure;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.context.annotation.Configurations;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the order of the auto-configurations. One of them can move others forward through
 * its own ordering. The one for R2DBC transactions is last only because of its order
 * value: if it is moved forward, it finds no database.
 */
class AutoConfigurationOrderTests {

	private static final Predicate<Class<?>> OURS = (type) -> type.getName().startsWith("dev.distributedlock.");

	@Test
	void lateAutoConfigurationsKeepTheirRelativeOrder() {
		List<Class<?>> all = new ArrayList<>();
		for (String name : ImportCandidates.load(AutoConfiguration.class, getClass().getClassLoader())) {
			all.add(ClassUtils.resolveClassName(name, getClass().getClassLoader()));
		}
		List<Class<?>> without = sorted(all.stream().filter(OURS.negate()).toList());
		List<Class<?>> with = sorted(all);
		List<Class<?>> late = without.stream().filter(AutoConfigurationOrderTests::wantsToBeLate).toList();
		assertThat(late).isNotEmpty();
		assertThat(late)
			.allSatisfy((type) -> assertThat(with.subList(0, with.indexOf(type))).as("before %s", type.getSimpleName())
				.containsAll(without.subList(0, without.indexOf(type))));
	}

	private static boolean wantsToBeLate(Class<?> type) {
		AutoConfigureOrder order = type.getAnnotation(AutoConfigureOrder.class);
		return order != null && order.value() > AutoConfigureOrder.DEFAULT_ORDER;
	}

	private static List<Class<?>> sorted(List<Class<?>> types) {
		return List.of(Configurations.getClasses(AutoConfigurations.of(types.toArray(Class[]::new))));
	}

}
