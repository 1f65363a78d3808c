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
package dev.distributedlock.benchmarks.interfaces;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;

import org.springframework.aop.Advisor;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.context.expression.MethodBasedEvaluationContext;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.ParameterNameDiscoverer;
import org.springframework.expression.Expression;
import org.springframework.expression.spel.standard.SpelExpressionParser;

/**
 * The aspect that applications usually write around an {@link RLock}, with a SpEL key.
 */
final class RLockAspect implements MethodInterceptor {

	private final Map<Method, Expression> keys = new ConcurrentHashMap<>();

	private final ParameterNameDiscoverer names = new DefaultParameterNameDiscoverer();

	private final RedissonClient client;

	private RLockAspect(RedissonClient client) {
		this.client = client;
	}

	/** Returns an advisor that runs outside of the transaction. */
	static Advisor advisor(RedissonClient client) {
		var advisor = new DefaultPointcutAdvisor(AnnotationMatchingPointcut.forMethodAnnotation(Locked.class),
				new RLockAspect(client));
		advisor.setOrder(0);
		return advisor;
	}

	@Override
	public @Nullable Object invoke(MethodInvocation call) throws Throwable {
		Expression key = this.keys.computeIfAbsent(call.getMethod(), RLockAspect::parseKey);
		var context = new MethodBasedEvaluationContext(call.getThis(), call.getMethod(), call.getArguments(),
				this.names);
		RLock lock = this.client.getLock("peer:" + key.getValue(context));
		if (!lock.tryLock(5, TimeUnit.SECONDS)) {
			throw new IllegalStateException("Lock '" + lock.getName() + "' is busy");
		}
		try {
			return call.proceed();
		}
		finally {
			lock.unlock();
		}
	}

	private static Expression parseKey(Method method) {
		return new SpelExpressionParser()
			.parseExpression(Objects.requireNonNull(method.getAnnotation(Locked.class)).value());
	}

	@Target(ElementType.METHOD)
	@Retention(RetentionPolicy.RUNTIME)
	@interface Locked {

		String value();

	}

}
