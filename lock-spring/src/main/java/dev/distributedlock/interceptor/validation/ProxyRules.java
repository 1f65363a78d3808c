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
package dev.distributedlock.interceptor.validation;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

import dev.distributedlock.interceptor.InvalidLockDeclarationException;
import dev.distributedlock.interceptor.declaration.LockAnnotations;
import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.config.AopConfigUtils;
import org.springframework.aop.framework.ProxyConfig;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.core.KotlinDetector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.config.TaskManagementConfigUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;

/**
 * Rejects the errors that are visible in a bean's class and definition, before any of its
 * methods has run. {@link InterceptionCheck} examines the fully initialized bean for the
 * rest.
 */
final class ProxyRules implements StartupCheck {

	private static final Logger logger = LoggerFactory.getLogger(ProxyRules.class);

	/** The attribute with which a bean definition selects its kind of proxy. */
	private static final String EXPOSED_INTERFACES = "org.springframework.aop.framework.autoproxy."
			+ "AutoProxyUtils.exposedInterfaces";

	private final LockedMethodSource operations;

	private final ConfigurableListableBeanFactory beans;

	ProxyRules(LockedMethodSource operations, ConfigurableListableBeanFactory beans) {
		this.operations = operations;
		this.beans = beans;
	}

	/** Checks all bean definitions, including lazy beans and prototypes. */
	@Override
	public void check(DeclarationErrors mistakes) {
		for (String name : this.beans.getBeanDefinitionNames()) {
			try {
				if (!this.beans.getMergedBeanDefinition(name).isAbstract()) {
					checkDeclared(name, mistakes);
					checkDeclared(BeanFactory.FACTORY_BEAN_PREFIX + name, mistakes);
				}
			}
			// The bean cannot be created, and may never be needed.
			catch (BeansException | LinkageError ex) {
				logger.debug("Bean '{}' could not be checked for locks", name, ex);
			}
		}
	}

	private void checkDeclared(String name, DeclarationErrors mistakes) {
		Class<?> type = this.beans.getType(name, /* allowFactoryBeanInit= */ false);
		// Otherwise, the class is not known until the bean is created.
		if (type != null && !Modifier.isAbstract(type.getModifiers())) {
			check(name, type, mistakes);
		}
	}

	void check(String name, Class<?> beanClass, DeclarationErrors mistakes) {
		Class<?> type = ClassUtils.getUserClass(beanClass);
		for (Method method : this.operations.inspect(type, mistakes::add).keySet()) {
			mistakes.collect(() -> {
				checkCallback(name, method, type);
				checkOverriding(name, method, type);
				checkAspect(method, type);
			});
		}
	}

	private void checkCallback(String name, Method method, Class<?> type) {
		if (method.getParameterCount() == 0 && this.beans.containsBeanDefinition(name)
				&& this.beans.getMergedBeanDefinition(name) instanceof AbstractBeanDefinition definition
				&& (ObjectUtils.containsElement(definition.getInitMethodNames(), method.getName())
						|| (!definition.isPrototype()
								&& destroyMethods(definition, type).contains(method.getName())))) {
			throw LockAnnotations.site(method, type)
				.invalid(
						"initializes or destroys the bean '" + name + "', and the container does not call it through "
								+ "the proxy, so it would run without the lock",
						"Use LockOperations in its body, or have it call a locked method of another bean. If the "
								+ "container should not call it, rename it or use @Bean(destroyMethod = \"\").");
		}
	}

	private static List<String> destroyMethods(AbstractBeanDefinition definition, Class<?> type) {
		String @Nullable [] names = definition.getDestroyMethodNames();
		boolean inferred = (names != null) ? ObjectUtils.containsElement(names, AbstractBeanDefinition.INFER_METHOD)
				: AutoCloseable.class.isAssignableFrom(type);
		if (!inferred) {
			return (names != null) ? Arrays.asList(names) : List.of();
		}
		return DisposableBean.class.isAssignableFrom(type) ? List.of()
				: Stream.of("close", "shutdown")
					.filter((candidate) -> ClassUtils.hasMethod(type, candidate))
					.limit(1)
					.toList();
	}

	private void checkOverriding(String name, Method method, Class<?> type) {
		int modifiers = method.getModifiers();
		if (Modifier.isPrivate(modifiers) || Modifier.isStatic(modifiers)) {
			throw unreachable(method, type);
		}
		if ((Modifier.isFinal(modifiers | type.getModifiers()) || type.isSealed()) && isSubclassed(name, type)) {
			throw unreachable(method, type);
		}
	}

	/** Returns whether it is certain that the proxy of a bean is a subclass. */
	private boolean isSubclassed(String name, Class<?> type) {
		if (ClassUtils.isLambdaClass(type) || Proxy.isProxyClass(type)) {
			return false;
		}
		boolean chosen = this.beans.containsBeanDefinition(name)
				&& this.beans.getBeanDefinition(name).hasAttribute(EXPOSED_INTERFACES);
		return ClassUtils.getAllInterfacesForClass(type).length == 0 || (!chosen
				&& this.beans.getSingleton(AopConfigUtils.AUTO_PROXY_CREATOR_BEAN_NAME) instanceof ProxyConfig proxies
				&& proxies.isProxyTargetClass());
	}

	/** Unlike the advice of a proxy, a woven aspect runs inside the lock. */
	private void checkAspect(Method method, Class<?> type) {
		if (method.getReturnType() == void.class
				&& this.beans.containsBean(TaskManagementConfigUtils.ASYNC_EXECUTION_ASPECT_BEAN_NAME)
				&& (AnnotatedElementUtils.hasAnnotation(method, Async.class)
						|| AnnotatedElementUtils.hasAnnotation(method.getDeclaringClass(), Async.class))) {
			throw LockAnnotations.site(method, type)
				.invalid("is run by the aspect of @EnableAsync(mode = ASPECTJ): the lock would be released before the "
						+ "work is done", "Return a CompletableFuture, or use mode = PROXY.");
		}
	}

	static InvalidLockDeclarationException unreachable(Method method, Class<?> type) {
		int kind = method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC | Modifier.FINAL);
		boolean closed = !Proxy.isProxyClass(type) && (Modifier.isFinal(type.getModifiers()) || type.isSealed());
		String what = (kind != 0) ? "is " + Modifier.toString(kind)
				: closed ? "is in a " + (type.isSealed() ? "sealed" : "final") + " class" : "cannot be overridden";
		return LockAnnotations.site(method, type)
			.invalid(what + ": the bean's proxy cannot intercept it, so it would run without the lock",
					"Make it a public, non-final instance method that the proxy exposes, in a class that can be "
							+ "extended"
							+ (KotlinDetector.isKotlinType(type)
									? " (open, which the kotlin-spring compiler plugin adds for you)" : "")
							+ ", or use LockOperations in its body.");
	}

}
