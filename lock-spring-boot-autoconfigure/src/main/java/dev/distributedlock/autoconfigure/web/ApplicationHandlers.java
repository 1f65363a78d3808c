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
package dev.distributedlock.autoconfigure.web;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.web.LockExceptionHandler;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.method.ControllerAdviceBean;
import org.springframework.web.method.annotation.ExceptionHandlerMethodResolver;

/**
 * The exceptions of this library that the application's exception handlers explicitly
 * declare. A catch-all handler is not meant for lock exceptions: it would respond with
 * 500, and often with the exception's message.
 */
final class NamedExceptions {

	private final SingletonSupplier<Map<ControllerAdviceBean, ExceptionHandlerMethodResolver>> advices;

	private final Map<Class<?>, ExceptionHandlerMethodResolver> controllers = new ConcurrentHashMap<>();

	NamedExceptions(ApplicationContext beans) {
		this.advices = SingletonSupplier.of(() -> advices(beans));
	}

	private static Map<ControllerAdviceBean, ExceptionHandlerMethodResolver> advices(ApplicationContext beans) {
		Map<ControllerAdviceBean, ExceptionHandlerMethodResolver> advices = new LinkedHashMap<>();
		for (ControllerAdviceBean advice : ControllerAdviceBean.findAnnotatedBeans(beans)) {
			Class<?> type = advice.getBeanType();
			if (type != null && type != LockExceptionHandler.class && type != ReactiveLockExceptionAdvice.class) {
				advices.put(advice, new ExceptionHandlerMethodResolver(type));
			}
		}
		return advices;
	}

	/**
	 * Whether the handler that Spring would choose for this controller and exception
	 * declares the exception's type, or a supertype from this library.
	 */
	boolean contain(DistributedLockException ex, @Nullable Class<?> controller) {
		Stream<ExceptionHandlerMethodResolver> own = Stream.ofNullable(controller)
			.map((type) -> this.controllers.computeIfAbsent(type, ExceptionHandlerMethodResolver::new));
		Stream<ExceptionHandlerMethodResolver> global = this.advices.obtain()
			.entrySet()
			.stream()
			.filter((advice) -> advice.getKey().isApplicableToBeanType(controller))
			.map(Map.Entry::getValue);
		return Stream.concat(own, global)
			.flatMap((handlers) -> Stream
				.ofNullable(handlers.resolveExceptionMappingByExceptionType(ex.getClass(), MediaType.ALL)))
			.findFirst()
			.stream()
			.flatMap((handler) -> handler.getExceptionTypes().stream())
			.anyMatch((type) -> type.isInstance(ex) && DistributedLockException.class.isAssignableFrom(type));
	}

}
