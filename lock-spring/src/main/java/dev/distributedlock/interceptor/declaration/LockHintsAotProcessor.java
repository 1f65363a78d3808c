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
import java.util.List;

import dev.distributedlock.interceptor.CalledMethod;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.ReflectionHints;
import org.springframework.beans.factory.aot.BeanRegistrationAotContribution;
import org.springframework.beans.factory.aot.BeanRegistrationAotProcessor;
import org.springframework.beans.factory.support.RegisteredBean;
import org.springframework.util.ClassUtils;

/**
 * Registers reflection hints for locked methods and their arguments when an application
 * is processed ahead of time. Registered in {@code META-INF/spring/aot.factories}.
 */
final class LockHintsAotProcessor implements BeanRegistrationAotProcessor {

	private final LockAnnotations annotations = new LockAnnotations();

	private final BindingReflectionHintsRegistrar binding = new BindingReflectionHintsRegistrar();

	@Override
	public @Nullable BeanRegistrationAotContribution processAheadOfTime(RegisteredBean bean) {
		Class<?> type = ClassUtils.getUserClass(bean.getBeanClass());
		List<Method> locked = locked(type);
		if (locked.isEmpty()) {
			return null;
		}
		return (generation, code) -> {
			ReflectionHints hints = generation.getRuntimeHints().reflection();
			// The class file is searched for calls that bypass the proxy.
			generation.getRuntimeHints().resources().registerType(type);
			locked.forEach((method) -> {
				hints.registerMethod(method, ExecutableMode.INVOKE);
				// Expressions read the properties of arguments.
				this.binding.registerReflectionHints(hints, method.getGenericParameterTypes());
				// Results are checked for unfinished work, and stored by @Idempotent.
				this.binding.registerReflectionHints(hints, method.getGenericReturnType());
			});
		};
	}

	private List<Method> locked(Class<?> type) {
		return (!this.annotations.areAnywhereIn(type)) ? List.of()
				: CalledMethod.allOf(type)
					.stream()
					.filter((method) -> !LockAnnotations.find(method, type).isEmpty())
					.toList();
	}

}
