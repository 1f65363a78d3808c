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
package dev.distributedlock.interceptor.call;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

import org.springframework.aop.Advisor;
import org.springframework.aop.MethodMatcher;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.ComposablePointcut;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.StaticMethodMatcher;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;

/**
 * Gives a locked method a single advice chain if a second proxy creator has wrapped its
 * proxy in another one with the same advisors, as in many applications with Apache Shiro.
 */
public final class NestedProxies implements SmartInstantiationAwareBeanPostProcessor {

	/*-
	 * With two chains, a call meets itself: a job finds its own claim, an idempotent call its
	 * own row, and a call behind @Async its own lock. Skipping the library's advice in one of
	 * them is not enough, because the transaction advice is in both. The outer transaction would
	 * begin before the lock, or the inner one would not have the row.
	 *
	 * The inner proxy gets the chain, because AopContext may expose it. Methods without a lock
	 * are left as they are. So is a proxy without the lock advice, which the application may have
	 * put around another bean.
	 *
	 * This post-processor has no order, so it runs after those that add advice.
	 */

	@Override
	public Object getEarlyBeanReference(Object bean, String beanName) {
		return postProcessAfterInitialization(bean, beanName);
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		List<Advised> locking = locking(bean);
		for (int i = 1; i < locking.size(); i++) {
			if (!locking.get(i - 1).isFrozen()) {
				move(locking.get(i - 1), locking.get(i));
			}
		}
		return bean;
	}

	private static void move(Advised outer, Advised inner) {
		Class<?> type = inner.getTargetClass();
		DistributedLockAdvisor locks = lockAdvisor(inner).orElseThrow();
		Predicate<Method> locked = (method) -> type != null && locks.matches(method, type);
		// Advice that only the outer proxy has, such as an access check, must not move
		// behind that of a proxy between the two.
		boolean adds = !inner.isFrozen() && AopProxyUtils.getSingletonTarget(outer) == inner;
		int position = 0;
		for (Advisor advisor : outer.getAdvisors()) {
			int twin = inner.indexOf(advisor);
			if (advisor instanceof PointcutAdvisor movable && (twin >= 0 || adds)) {
				if (twin < 0) {
					inner.addAdvisor(position, new Restricted(movable, locked));
				}
				position = (twin < 0) ? position + 1 : Math.max(position, twin + 1);
				outer.replaceAdvisor(advisor, new Restricted(movable, locked.negate()));
			}
		}
	}

	/**
	 * Returns whether a bean is a proxy that was given the lock advice.
	 * @param bean any bean
	 * @return {@code true} even if it leaves its locked methods to an inner proxy
	 */
	public static boolean isLocking(Object bean) {
		return bean instanceof Advised proxy && Arrays.stream(proxy.getAdvisors())
			.map((advisor) -> (advisor instanceof Restricted restricted) ? restricted.original : advisor)
			.anyMatch(DistributedLockAdvisor.class::isInstance);
	}

	/** Returns the proxies of a bean that lock, beginning with the outermost one. */
	static List<Advised> locking(Object bean) {
		List<Advised> proxies = new ArrayList<>();
		for (Object each = bean; each instanceof Advised proxy; each = AopProxyUtils.getSingletonTarget(proxy)) {
			if (lockAdvisor(proxy).isPresent()) {
				proxies.add(proxy);
			}
		}
		return proxies;
	}

	static Optional<DistributedLockAdvisor> lockAdvisor(Advised proxy) {
		return Arrays.stream(proxy.getAdvisors())
			.filter(DistributedLockAdvisor.class::isInstance)
			.map(DistributedLockAdvisor.class::cast)
			.findAny();
	}

	/** An advisor that applies only to some of its methods. */
	private static final class Restricted extends DefaultPointcutAdvisor {

		private static final long serialVersionUID = 1L;

		private final transient Advisor original;

		Restricted(PointcutAdvisor original, Predicate<Method> methods) {
			super(new ComposablePointcut(original.getPointcut()).intersection(matcher(methods)), original.getAdvice());
			this.original = original;
		}

		private static MethodMatcher matcher(Predicate<Method> methods) {
			return new StaticMethodMatcher() {

				@Override
				public boolean matches(Method method, Class<?> targetClass) {
					return methods.test(method);
				}

			};
		}

	}

}
