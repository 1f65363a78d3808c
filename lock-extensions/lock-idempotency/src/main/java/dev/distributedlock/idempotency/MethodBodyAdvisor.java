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

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.Advisor;
import org.springframework.aop.Pointcut;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.util.Assert;

/**
 * The innermost advice of an idempotent method. A result is taken from the method here,
 * and replayed here, so that a repeated call passes the same advice as the first one.
 */
final class MethodBodyAdvisor extends DefaultPointcutAdvisor {

	private static final long serialVersionUID = 1L;

	private static final String BODY = MethodBodyAdvisor.class.getName();

	MethodBodyAdvisor(Pointcut idempotent) {
		super(idempotent, (MethodInterceptor) MethodBodyAdvisor::invoke);
	}

	/**
	 * Runs the remaining advice of a call, with an interceptor in place of the method.
	 */
	static @Nullable Object proceed(MethodInvocation call, MethodInterceptor body) throws Throwable {
		((ProxyMethodInvocation) call).setUserAttribute(BODY, body);
		return call.proceed();
	}

	private static @Nullable Object invoke(MethodInvocation call) throws Throwable {
		Object body = ((ProxyMethodInvocation) call).getUserAttribute(BODY);
		Assert.state(body != null, () -> call.getMethod() + " was not called, because its key has not been claimed");
		return ((MethodInterceptor) body).invoke(call);
	}

	/**
	 * Moves the advisor to the end, because no order value is behind aspects without an
	 * order and the advice that post-processors add. Has no order itself, so that it runs
	 * after these.
	 */
	static final class Placement implements SmartInstantiationAwareBeanPostProcessor {

		@Override
		public Object getEarlyBeanReference(Object bean, String beanName) {
			return postProcessAfterInitialization(bean, beanName);
		}

		@Override
		public Object postProcessAfterInitialization(Object bean, String beanName) {
			for (Object each = bean; each instanceof Advised proxy; each = AopProxyUtils.getSingletonTarget(proxy)) {
				for (Advisor advisor : proxy.getAdvisors()) {
					if (advisor instanceof MethodBodyAdvisor && !proxy.isFrozen()) {
						proxy.removeAdvisor(advisor);
						proxy.addAdvisor(advisor);
					}
				}
			}
			return bean;
		}

	}

}
