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
import java.util.function.Predicate;
import java.util.function.Supplier;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.web.LockExceptionHandler;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.method.ControllerAdviceBean;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.method.annotation.ExceptionHandlerMappingInfo;
import org.springframework.web.method.annotation.ExceptionHandlerMethodResolver;

/**
 * The application's {@code @ExceptionHandler} methods, in the order in which Spring
 * consults them.
 */
final class ApplicationHandlers {

	private final SingletonSupplier<Map<ControllerAdviceBean, ExceptionHandlerMethodResolver>> advices;

	private final Map<Class<?>, ExceptionHandlerMethodResolver> controllers = new ConcurrentHashMap<>();

	ApplicationHandlers(ApplicationContext beans) {
		this.advices = SingletonSupplier.of(() -> advices(beans));
	}

	private static Map<ControllerAdviceBean, ExceptionHandlerMethodResolver> advices(ApplicationContext beans) {
		Map<ControllerAdviceBean, ExceptionHandlerMethodResolver> advices = new LinkedHashMap<>();
		for (ControllerAdviceBean advice : ControllerAdviceBean.findAnnotatedBeans(beans)) {
			Class<?> type = advice.getBeanType();
			if (type != null && type != ReactiveLockExceptionAdvice.class) {
				advices.put(advice, new ExceptionHandlerMethodResolver(type));
			}
		}
		return advices;
	}

	/** Returns the handler that Spring would choose, which may be the library's. */
	@Nullable HandlerMethod first(Throwable thrown, @Nullable HandlerMethod controller) {
		return find(thrown, controller, (handler) -> true);
	}

	/**
	 * Returns the application's handler for an exception. For a lock exception, it must
	 * declare the exception's type, or a supertype from this library. A catch-all handler
	 * would respond with 500, and often with the exception's message.
	 */
	@Nullable HandlerMethod own(Throwable ex, boolean ofLock, @Nullable HandlerMethod controller) {
		return find(ex, controller, (handler) -> handler.getHandlerMethod()
			.getDeclaringClass() != LockExceptionHandler.class
				&& (!ofLock || handler.getExceptionTypes()
					.stream()
					.anyMatch((type) -> type.isInstance(ex) && DistributedLockException.class.isAssignableFrom(type))));
	}

	/** Returns the handlers of a controller or an advice. */
	ExceptionHandlerMethodResolver of(HandlerMethod member) {
		return this.controllers.computeIfAbsent(member.getBeanType(), ExceptionHandlerMethodResolver::new);
	}

	private @Nullable HandlerMethod find(Throwable thrown, @Nullable HandlerMethod controller,
			Predicate<ExceptionHandlerMappingInfo> wanted) {
		Class<?> type = (controller != null) ? controller.getBeanType() : null;
		Map<Supplier<Object>, ExceptionHandlerMethodResolver> candidates = new LinkedHashMap<>();
		if (controller != null) {
			candidates.put(controller::getBean, of(controller));
		}
		this.advices.obtain().forEach((advice, handlers) -> {
			if (advice.isApplicableToBeanType(type)) {
				candidates.put(advice::resolveBean, handlers);
			}
		});
		for (var candidate : candidates.entrySet()) {
			ExceptionHandlerMappingInfo handler = candidate.getValue().resolveExceptionMapping(thrown, MediaType.ALL);
			if (handler != null && wanted.test(handler)) {
				return new HandlerMethod(candidate.getKey().get(), handler.getHandlerMethod());
			}
		}
		return null;
	}

}
