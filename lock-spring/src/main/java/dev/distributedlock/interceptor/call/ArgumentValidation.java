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

import java.util.Arrays;
import java.util.List;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.Advisor;
import org.springframework.aop.Pointcut;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.ReflectiveMethodInvocation;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.Pointcuts;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.validation.beanvalidation.MethodValidationInterceptor;

/**
 * Validates the arguments of calls to {@code @Validated} beans before the key is computed
 * and the lock is acquired.
 */
// Spring places the validation next to the method, inside all other advice. It must stay
// there for the return value, which has to be checked before a transaction commits. The
// same advice therefore checks the arguments twice.
public final class ArgumentValidation implements BeanPostProcessor {

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		for (Advised proxy : NestedProxies.locking(bean)) {
			// An inner proxy may be that of another bean.
			if (!proxy.isFrozen()
					&& Arrays.stream(proxy.getAdvisors()).noneMatch((it) -> it.getAdvice() instanceof ArgumentCheck)) {
				addCheck(proxy);
			}
		}
		return bean;
	}

	private static void addCheck(Advised advised) {
		Advisor[] advisors = advised.getAdvisors();
		int lock = advisors.length;
		for (int i = 0; i < advisors.length; i++) {
			if (advisors[i] instanceof DistributedLockAdvisor) {
				lock = i;
			}
			if (i > lock && advisors[i] instanceof PointcutAdvisor advisor
					&& advisor.getAdvice() instanceof MethodValidationInterceptor validation) {
				Pointcut locked = ((PointcutAdvisor) advisors[lock]).getPointcut();
				advised.addAdvisor(lock, new DefaultPointcutAdvisor(
						Pointcuts.intersection(locked, advisor.getPointcut()), new ArgumentCheck(validation)));
			}
		}
	}

	private static final class ArgumentCheck implements MethodInterceptor {

		private final MethodValidationInterceptor validation;

		ArgumentCheck(MethodValidationInterceptor validation) {
			this.validation = validation;
		}

		@Override
		public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
			Object target = invocation.getThis();
			if (target != null) {
				try {
					this.validation.invoke(new Rehearsal(target, invocation));
				}
				catch (Valid ex) {
					// Expected: the arguments are valid.
				}
			}
			return invocation.proceed();
		}

	}

	/** An invocation that ends at the point where the method would be called. */
	private static final class Rehearsal extends ReflectiveMethodInvocation {

		Rehearsal(Object target, MethodInvocation invocation) {
			// A copy, because validation replaces arguments that are publishers.
			super(target, target, invocation.getMethod(), invocation.getArguments().clone(), null, List.of());
		}

		@Override
		public @Nullable Object proceed() {
			throw new Valid();
		}

	}

	private static final class Valid extends RuntimeException {

		private static final long serialVersionUID = 1L;

		Valid() {
			super(null, null, false, false);
		}

	}

}
