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
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

import dev.distributedlock.interceptor.CalledMethod;
import dev.distributedlock.interceptor.InvalidLockDeclarationException;
import dev.distributedlock.interceptor.TypeHierarchy;
import dev.distributedlock.interceptor.call.NestedProxies;
import dev.distributedlock.interceptor.declaration.LockAnnotations;
import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Controller;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Rejects methods that can be called on their bean without acquiring the lock. Examines
 * the object that is injected into other beans, so it detects any cause, such as a method
 * that a proxy cannot override or a bean without a proxy. Thread-safe.
 */
final class InterceptionCheck implements StartupCheck {

	private static final Logger logger = LoggerFactory.getLogger(InterceptionCheck.class);

	/**
	 * Exists if a test overrides beans. The replacements then have the original bean
	 * definitions.
	 */
	private static final String REPLACEMENTS = "org.springframework.test.context.bean.override."
			+ "internalBeanOverrideRegistry";

	private static final String MOCKS = "org.mockito.internal.util.MockUtil";

	private static final String FILTER = "org.springframework.web.filter.GenericFilterBean";

	private final LockedMethodSource operations;

	private final ConfigurableListableBeanFactory beans;

	/** The beans that were seen with a locking proxy. */
	private final Set<String> proxied = ConcurrentHashMap.newKeySet();

	/** The beans whose proxy was created early to resolve a circular reference. */
	private final Set<String> referredEarly = ConcurrentHashMap.newKeySet();

	private volatile boolean started;

	InterceptionCheck(LockedMethodSource operations, ConfigurableListableBeanFactory beans) {
		this.operations = operations;
		this.beans = beans;
	}

	/** Checks the singletons, including those that no post-processor has seen. */
	@Override
	public void check(DeclarationErrors mistakes) {
		for (String name : this.beans.getSingletonNames()) {
			Object bean = this.beans.getSingleton(name);
			try {
				if (bean != null) {
					mistakes.collect(() -> check(name, bean, mistakes));
				}
			}
			// Spring does not inspect an object that was registered as a singleton, so
			// its methods may mention the classes of an optional dependency.
			catch (LinkageError ex) {
				logger.debug("Bean '{}' could not be checked for locks", name, ex);
			}
		}
		this.started = true;
	}

	void checkEarlyReference(String name, Object reference) {
		if (NestedProxies.isLocking(reference)) {
			this.referredEarly.add(name);
			DeclarationErrors.throwAll(List.of((mistakes) -> check(name, reference, mistakes)));
		}
	}

	/** Checks a bean of any scope, or the product of a factory bean. */
	void checkCreated(String name, Object bean) {
		if (NestedProxies.isLocking(bean) && AopUtils.isCglibProxy(bean)
				&& TypeHierarchy.of(bean.getClass()).stream().anyMatch((type) -> type.getName().equals(FILTER))) {
			logger.warn("Bean '{}' is a servlet filter with a locked method. Its final init() method cannot run on a "
					+ "proxy, and fails with a NullPointerException. Use LockOperations in the filter, or move the "
					+ "locked method to another bean.", name);
		}
		DeclarationErrors mistakes = new DeclarationErrors();
		if (this.referredEarly.remove(name) && !AopUtils.isAopProxy(bean)) {
			Class<?> type = ClassUtils.getUserClass(bean);
			this.operations.of(type).keySet().forEach((method) -> checkCaller(method, type, mistakes));
		}
		// Singletons without a proxy are reported together, at the end of startup.
		else if (this.started || AopUtils.isAopProxy(bean) || !isSingletonDefinition(name)) {
			check(name, bean, mistakes);
		}
		mistakes.throwIfAny();
	}

	private boolean isSingletonDefinition(String name) {
		return this.beans.containsBeanDefinition(name) && this.beans.getMergedBeanDefinition(name).isSingleton();
	}

	/**
	 * In a circular reference, the post-processors that register jobs and listeners get
	 * the bean itself instead of its proxy.
	 */
	private static void checkCaller(Method method, Class<?> type, DeclarationErrors mistakes) {
		boolean scheduled = MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY).isPresent(Scheduled.class);
		(scheduled ? Optional.of("@Scheduled") : CallersReport.messageListener(method))
			.ifPresent((caller) -> mistakes.add(LockAnnotations.site(method, type)
				.invalid(
						"is called by " + caller + " on the bean itself and not on its proxy, because the bean is part "
								+ "of a circular reference, so it would run without the lock",
						"Remove the circular reference, or put @Lazy on one of its injection points.")));
	}

	private void check(String name, Object bean, DeclarationErrors mistakes) {
		if (!AopUtils.isAopProxy(bean)) {
			checkWithoutProxy(name, bean, mistakes);
			return;
		}
		// The behavior of an opaque proxy is unknown. The target of a scoped proxy is a
		// bean with its own name.
		Object target = AopProxyUtils.getSingletonTarget(bean);
		if (target == null) {
			return;
		}
		if (!NestedProxies.isLocking(bean)) {
			check(name, target, mistakes);
			return;
		}
		this.proxied.add(name);
		Class<?> type = ClassUtils.getUserClass(target);
		boolean unmapped = isController(type) && !isController(bean.getClass());
		for (Method method : this.operations.of(type).keySet()) {
			if (!isReached(method, type, bean)) {
				mistakes.add(ProxyRules.unreachable(method, type));
			}
			else if (unmapped) {
				mistakes.add(LockAnnotations.site(method, type)
					.invalid(
							"is in a @Controller whose proxy exposes only its interfaces, so none of its URLs "
									+ "would be found",
							"Remove spring.aop.proxy-target-class=false, or move the lock to another bean."));
			}
		}
	}

	private static boolean isController(Class<?> type) {
		return AnnotatedElementUtils.hasAnnotation(type, Controller.class);
	}

	private void checkWithoutProxy(String name, Object bean, DeclarationErrors mistakes) {
		// A post-processor may wrap a proxy in an object of its own.
		if (this.proxied.contains(name) || this.beans.containsBean(REPLACEMENTS)) {
			return;
		}
		Class<?> type = ClassUtils.getUserClass(bean);
		Set<Method> locked = this.operations.of(type).keySet();
		if (locked.isEmpty() || isMock(bean)) {
			return;
		}
		if (isCreated(name, type)) {
			locked.forEach((method) -> mistakes.add(withoutProxy(method, type, name)));
		}
		else {
			logger.warn(
					"Bean '{}' of type {} has locked methods but no proxy that locks them, so they run WITHOUT the "
							+ "lock: {}. It was registered as an existing instance. Let the container create it, "
							+ "or use LockOperations in these methods.",
					name, type.getName(), locked.stream().map(Method::getName).sorted().toList());
		}
	}

	/**
	 * The {@code @MockBean} of Spring Boot 3 has the definition of an ordinary bean.
	 * Unlike a spy, a mock does not run the locked code.
	 */
	private static boolean isMock(Object bean) {
		ClassLoader classes = bean.getClass().getClassLoader();
		if (!ClassUtils.isPresent(MOCKS, classes)) {
			return false;
		}
		Class<?> mocks = ClassUtils.resolveClassName(MOCKS, classes);
		Predicate<String> is = (kind) -> Boolean.TRUE
			.equals(ReflectionUtils.invokeMethod(ClassUtils.getMethod(mocks, kind, Object.class), null, bean));
		return is.test("isMock") && !is.test("isSpy");
	}

	/**
	 * Returns whether the container has created the bean instance. Other instances may be
	 * mocks.
	 */
	private boolean isCreated(String name, Class<?> type) {
		return this.beans.containsBeanDefinition(name)
				&& this.beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition
				&& definition.getTargetType() != null && ClassUtils.getUserClass(definition.getTargetType()) == type;
	}

	private static boolean isReached(Method method, Class<?> type, Object proxy) {
		if (AopUtils.isCglibProxy(proxy)) {
			Method found = ReflectionUtils.findMethod(proxy.getClass(), method.getName(), method.getParameterTypes());
			return found != null && found.getDeclaringClass() == proxy.getClass();
		}
		return (method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) == 0
				&& CalledMethod.overriddenBy(method, type)
					.anyMatch((other) -> other.getDeclaringClass().isInstance(proxy));
	}

	private static InvalidLockDeclarationException withoutProxy(Method method, Class<?> type, String name) {
		return LockAnnotations.site(method, type)
			.invalid(
					"would run without the lock, because the bean '" + name
							+ "' has no proxy: it was created too early, for "
							+ "a BeanPostProcessor or BeanFactoryPostProcessor that needs it, or is itself part of the "
							+ "infrastructure, such as an aspect",
					"Have the post-processor obtain the bean lazily, with @Lazy or an ObjectProvider, move the "
							+ "method to another bean, or use LockOperations in its body.");
	}

}
