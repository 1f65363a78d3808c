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

import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.interceptor.TypeHierarchy;

import org.springframework.beans.factory.Aware;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Rejects locks on the methods that the container calls to create, initialize and destroy
 * a bean. It calls them on the bean itself and not on its proxy.
 */
public final class ContainerMethods {

	private static final List<String> ANNOTATIONS = List.of("jakarta.annotation.PostConstruct",
			"jakarta.annotation.PreDestroy", "org.springframework.context.annotation.Bean", "org.apache.camel.Consume",
			"org.springframework.beans.factory.annotation.Autowired", "jakarta.inject.Inject",
			"jakarta.annotation.Resource");

	private static final List<Class<?>> INTERFACES = List.of(InitializingBean.class, DisposableBean.class,
			FactoryBean.class);

	private ContainerMethods() {
	}

	/**
	 * Returns whether a method is called on the bean itself, and not on its proxy.
	 * @param method the method
	 * @return whether it is such a callback
	 */
	public static boolean isCallback(Method method) {
		return ReflectionUtils.isEqualsMethod(method) || ReflectionUtils.isHashCodeMethod(method)
				|| isAwareSetter(method)
				|| ANNOTATIONS.stream().anyMatch((annotation) -> AnnotatedElementUtils.isAnnotated(method, annotation))
				|| INTERFACES.stream()
					.anyMatch((callback) -> callback.isAssignableFrom(method.getDeclaringClass())
							&& ClassUtils.hasMethod(callback, method));
	}

	static void reject(DeclarationSite declaration) {
		if (isCallback(declaration.method())) {
			throw declaration.invalid(
					"is a callback that is not called through the bean's proxy, so it would run without the lock",
					"Use LockOperations in its body, or have it call a locked method of another bean; startup work "
							+ "can also run on ApplicationReadyEvent.");
		}
	}

	private static boolean isAwareSetter(Method method) {
		return TypeHierarchy.of(method.getDeclaringClass())
			.stream()
			.filter((type) -> type.isInterface() && List.of(type.getInterfaces()).contains(Aware.class))
			.anyMatch((aware) -> ClassUtils.hasMethod(aware, method));
	}

}
