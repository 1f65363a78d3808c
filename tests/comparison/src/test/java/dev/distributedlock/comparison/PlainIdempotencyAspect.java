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
import java.lang.reflect.Type;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.aspectj.lang.reflect.MethodSignature;

import org.springframework.core.GenericTypeResolver;

/**
 * The simplest implementation of {@code @Idempotent} for sequential calls. It compares
 * the arguments as JSON, and replays the result from JSON. The first argument is the key.
 */
@Aspect
class PlainIdempotencyAspect {

	private final Map<Object, StoredCall> calls = new ConcurrentHashMap<>();

	@Around("@annotation(dev.distributedlock.idempotency.Idempotent)")
	Object runOnce(ProceedingJoinPoint call) throws Throwable {
		Object key = call.getArgs()[0];
		String arguments = Comparison.JSON.writeValueAsString(call.getArgs());
		StoredCall first = this.calls.get(key);
		if (first == null) {
			Object result = call.proceed();
			this.calls.put(key, new StoredCall(arguments, Comparison.JSON.writeValueAsString(result)));
			return result;
		}
		if (!first.arguments().equals(arguments)) {
			throw new IllegalStateException("The key belongs to another request");
		}
		Method method = ((MethodSignature) call.getSignature()).getMethod();
		Type type = GenericTypeResolver.resolveType(method.getGenericReturnType(), call.getTarget().getClass());
		return Comparison.JSON.readValue(first.result(), Comparison.JSON.constructType(type));
	}

	private record StoredCall(String arguments, String result) {
	}

}
