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
package dev.distributedlock.comparison;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.annotation.WhenBusy;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.aspectj.lang.reflect.MethodSignature;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.context.ApplicationContext;
import org.springframework.context.expression.BeanFactoryResolver;
import org.springframework.context.expression.MethodBasedEvaluationContext;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.expression.ParserContext;
import org.springframework.expression.spel.standard.SpelExpressionParser;

/**
 * The aspect around Redisson's {@link RLock} that teams write themselves, applied to this
 * library's annotations. It runs outside transactions, and checks nothing.
 */
@Aspect
@Order(Ordered.LOWEST_PRECEDENCE - 100)
class PlainLockAspect implements DisposableBean {

	private static final ThreadLocal<Deque<String>> HELD = ThreadLocal.withInitial(ArrayDeque::new);

	private final ApplicationContext context;

	private final RedissonClient redisson;

	private final String prefix;

	PlainLockAspect(ApplicationContext context, ObjectProvider<RedissonClient> redisson) {
		this.context = context;
		this.prefix = context.getEnvironment().getRequiredProperty("distributed-lock.key-prefix") + ":";
		this.redisson = redisson.getIfAvailable(() -> connect(context.getEnvironment()));
	}

	private static RedissonClient connect(Environment environment) {
		Config config = new Config();
		// On a busy machine, a pause in a test can exceed the default timeout of 3 s.
		config.useSingleServer()
			.setAddress(environment.resolvePlaceholders("redis://${spring.data.redis.host}:${spring.data.redis.port}"))
			.setTimeout((int) Waits.PATIENCE.toMillis());
		return Redisson.create(config);
	}

	static Stream<String> heldKeys() {
		return HELD.get().stream();
	}

	@Around("@annotation(dev.distributedlock.annotation.DistributedLock) || @annotation(dev.distributedlock.annotation.DistributedLocks)")
	Object lockMethod(ProceedingJoinPoint call) throws Throwable {
		Method method = AopUtils.getMostSpecificMethod(((MethodSignature) call.getSignature()).getMethod(),
				call.getTarget().getClass());
		DistributedLock[] locks = method.getAnnotationsByType(DistributedLock.class);
		List<String> names = Stream.of(locks)
			.flatMap((lock) -> keys(lock.key(), method, call.getArgs()).map((key) -> lock.name() + ":" + key))
			.sorted()
			.toList();
		return proceed(call, names.iterator(), waitTime(locks[0]), locks[0].whenBusy());
	}

	@Around("@annotation(lock)")
	Object lockJob(ProceedingJoinPoint call, ScheduledLock lock) throws Throwable {
		String name = lock.name().isEmpty() ? call.toShortString() : lock.name();
		return proceed(call, List.of(name).iterator(), Duration.ZERO, WhenBusy.SKIP);
	}

	private Stream<?> keys(String expression, Method method, Object[] arguments) {
		if (expression.isEmpty()) {
			return Stream.of("");
		}
		MethodBasedEvaluationContext variables = new MethodBasedEvaluationContext(null, method, arguments,
				new DefaultParameterNameDiscoverer());
		variables.setBeanResolver(new BeanFactoryResolver(this.context));
		Object key = new SpelExpressionParser()
			.parseExpression(expression, expression.contains("#{") ? ParserContext.TEMPLATE_EXPRESSION : null)
			.getValue(variables);
		return (key instanceof Collection<?> keys) ? keys.stream() : Stream.of(key);
	}

	private Duration waitTime(DistributedLock lock) {
		String value = this.context.getEnvironment().resolvePlaceholders(lock.waitTime());
		return DurationStyle.detectAndParse(value.isEmpty() ? "5s" : value);
	}

	private Object proceed(ProceedingJoinPoint call, Iterator<String> names, Duration waitTime, WhenBusy whenBusy)
			throws Throwable {
		if (!names.hasNext()) {
			return call.proceed();
		}
		String name = names.next();
		RLock lock = this.redisson.getLock(this.prefix + name);
		if (!lock.tryLock(waitTime.toMillis(), TimeUnit.MILLISECONDS)) {
			if (whenBusy == WhenBusy.SKIP) {
				return null;
			}
			throw new IllegalStateException("RLock " + name + " is busy");
		}
		HELD.get().push(name);
		try {
			return proceed(call, names, waitTime, whenBusy);
		}
		finally {
			HELD.get().pop();
			lock.unlock();
		}
	}

	@Override
	public void destroy() {
		this.redisson.shutdown(0, 1, TimeUnit.SECONDS);
	}

}
