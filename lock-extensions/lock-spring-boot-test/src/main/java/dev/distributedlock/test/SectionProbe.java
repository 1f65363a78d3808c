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
package dev.distributedlock.test;

import java.util.concurrent.CompletionStage;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopConfigException;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/**
 * Observes which callers are inside the methods of a bean, behind all its advice and
 * therefore behind its lock.
 */
final class SectionProbe implements MethodInterceptor {

	private static final boolean REACTOR = ClassUtils.isPresent("reactor.core.publisher.Flux",
			SectionProbe.class.getClassLoader());

	private final Sections sections;

	// A method that calls another method of the bean through the proxy counts once.
	private final ThreadLocal<Boolean> within = ThreadLocal.withInitial(() -> false);

	SectionProbe(Sections sections) {
		this.sections = sections;
	}

	/**
	 * Adds a probe to a bean.
	 * @return the bean to call, and the action that removes the probe
	 */
	static <T> Watched<T> watch(T bean, Sections sections) {
		SectionProbe probe = new SectionProbe(sections);
		if (AopUtils.isAopProxy(bean)) {
			Advised advised = innermost(bean);
			Assert.state(!advised.isFrozen(), () -> "The proxy of " + describe(bean)
					+ " is frozen, so calls behind its advice cannot be observed");
			advised.addAdvice(advised.getAdvisors().length, probe);
			return new Watched<>(bean, () -> advised.removeAdvice(probe));
		}
		return new Watched<>(plain(bean, probe), () -> {
		});
	}

	private static Advised innermost(Object proxy) {
		Assert.state(proxy instanceof Advised,
				() -> "The proxy of " + describe(proxy) + " is opaque, so calls behind its advice cannot be observed");
		Advised advised = (Advised) proxy;
		try {
			Object target = advised.getTargetSource().getTarget();
			return (target != null && AopUtils.isAopProxy(target)) ? innermost(target) : advised;
		}
		catch (RuntimeException ex) {
			throw ex;
		}
		catch (Exception ex) {
			throw new IllegalStateException("The target of " + describe(proxy) + " cannot be inspected", ex);
		}
	}

	@SuppressWarnings("unchecked")
	private static <T> T plain(T bean, SectionProbe probe) {
		ProxyFactory factory = new ProxyFactory(bean);
		factory.setProxyTargetClass(!ClassUtils.isLambdaClass(bean.getClass()));
		factory.addAdvice(probe);
		try {
			return (T) factory.getProxy(bean.getClass().getClassLoader());
		}
		catch (AopConfigException ex) {
			throw new IllegalArgumentException("Callers cannot be observed inside " + describe(bean)
					+ ", which cannot be proxied: use LockRace.manual and enter the section yourself", ex);
		}
	}

	static String describe(Object bean) {
		return ClassUtils.getUserClass(AopUtils.getTargetClass(bean)).getName();
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		if (this.within.get() || invocation.getMethod().getDeclaringClass() == Object.class) {
			return invocation.proceed();
		}
		Object result = null;
		String who = Thread.currentThread().getName() + " in " + invocation.getMethod().getName();
		this.sections.enter(who);
		this.within.set(true);
		try {
			result = invocation.proceed();
		}
		finally {
			this.within.remove();
			if (!(result instanceof CompletionStage)) {
				this.sections.leave(who);
			}
		}
		if (result instanceof CompletionStage<?> stage) {
			return stage.whenComplete((value, failure) -> this.sections.leave(who));
		}
		// Each subscriber of a publisher enters again.
		return (result != null && isPublisher(result)) ? PublisherProbe.around(result, this.sections, who) : result;
	}

	private static boolean isPublisher(Object result) {
		return REACTOR && ReactiveAdapterRegistry.getSharedInstance().getAdapter(result.getClass()) != null;
	}

	/**
	 * A bean with a probe in it.
	 *
	 * @param <T> the type of the bean
	 * @param bean the bean to call
	 * @param end removes the probe
	 */
	record Watched<T>(T bean, Runnable end) {
	}

}
