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
package dev.distributedlock.interceptor;

import java.util.concurrent.TimeUnit;

import dev.distributedlock.annotation.DistributedLock;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;

import org.springframework.aop.Advisor;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.context.expression.MethodBasedEvaluationContext;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.expression.spel.standard.SpelExpressionParser;

/**
 * The advice around Redisson's {@link RLock} that teams write themselves, applied to this
 * library's annotation. It checks nothing.
 */
record PlainLockAdvice(RedissonClient redisson) implements MethodInterceptor {

	Advisor advisor() {
		DefaultPointcutAdvisor advisor = new DefaultPointcutAdvisor(
				AnnotationMatchingPointcut.forMethodAnnotation(DistributedLock.class), this);
		advisor.setOrder(0);
		return advisor;
	}

	@Override
	public Object invoke(MethodInvocation call) throws Throwable {
		DistributedLock declared = call.getMethod().getAnnotation(DistributedLock.class);
		Object key = declared.key().isEmpty() ? ""
				: new SpelExpressionParser().parseExpression(declared.key())
					.getValue(new MethodBasedEvaluationContext(null, call.getMethod(), call.getArguments(),
							new DefaultParameterNameDiscoverer()));
		RLock lock = this.redisson.getLock(declared.name() + ":" + key);
		if (!lock.tryLock(5, TimeUnit.SECONDS)) {
			throw new IllegalStateException("Busy");
		}
		try {
			return call.proceed();
		}
		finally {
			lock.unlock();
		}
	}

}
