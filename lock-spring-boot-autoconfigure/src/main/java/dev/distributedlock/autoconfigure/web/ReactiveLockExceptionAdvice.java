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

import java.util.List;
import java.util.stream.Stream;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.internal.Causes;
import dev.distributedlock.web.LockExceptionHandler;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.MethodParameter;
import org.springframework.core.Ordered;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.annotation.Order;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Controller;
import org.springframework.util.ClassUtils;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.method.annotation.ExceptionHandlerMappingInfo;
import org.springframework.web.reactive.BindingContext;
import org.springframework.web.reactive.DispatchExceptionHandler;
import org.springframework.web.reactive.HandlerMapping;
import org.springframework.web.reactive.HandlerResult;
import org.springframework.web.reactive.HandlerResultHandler;
import org.springframework.web.reactive.result.method.InvocableHandlerMethod;
import org.springframework.web.reactive.result.method.annotation.CookieValueMethodArgumentResolver;
import org.springframework.web.reactive.result.method.annotation.ModelMethodArgumentResolver;
import org.springframework.web.reactive.result.method.annotation.PathVariableMethodArgumentResolver;
import org.springframework.web.reactive.result.method.annotation.PrincipalMethodArgumentResolver;
import org.springframework.web.reactive.result.method.annotation.RequestAttributeMethodArgumentResolver;
import org.springframework.web.reactive.result.method.annotation.RequestHeaderMethodArgumentResolver;
import org.springframework.web.reactive.result.method.annotation.RequestParamMethodArgumentResolver;
import org.springframework.web.reactive.result.method.annotation.ServerWebExchangeMethodArgumentResolver;
import org.springframework.web.reactive.result.method.annotation.WebSessionMethodArgumentResolver;
import org.springframework.web.server.ServerWebExchange;

/**
 * Lets the {@link LockExceptionHandler} respond before the application's catch-all
 * handlers. Spring WebFlux has no other extension point for this. Exceptions that the
 * application handles itself are passed to its handlers as if no controller had thrown
 * them. This advice applies only to controllers, so it does not receive them again. A
 * handler that Spring would not find that way is invoked directly.
 */
@RestControllerAdvice(annotations = Controller.class)
@Order(Ordered.HIGHEST_PRECEDENCE)
final class ReactiveLockExceptionAdvice {

	private static final MethodParameter RESPONSE = new MethodParameter(
			ClassUtils.getMethod(LockExceptionHandler.class, "respond", DistributedLockException.class), -1);

	private final LockExceptionHandler handler;

	private final ApplicationHandlers application;

	private final ObjectProvider<DispatchExceptionHandler> others;

	private final ObjectProvider<HandlerResultHandler> results;

	ReactiveLockExceptionAdvice(LockExceptionHandler handler, ApplicationHandlers application,
			ObjectProvider<DispatchExceptionHandler> others, ObjectProvider<HandlerResultHandler> results) {
		this.handler = handler;
		this.application = application;
		this.others = others;
		this.results = results;
	}

	@ExceptionHandler(DistributedLockException.class)
	Mono<Void> respond(Exception thrown, HandlerMethod controller, ServerWebExchange exchange) {
		DistributedLockException ex = this.handler.unwrap(thrown);
		Exception handled = (ex != null) ? ex : thrown;
		HandlerMethod own = this.application.own(handled, ex != null, controller);
		// A stream that fails after its first element has already sent its status.
		if (ex != null && own == null && exchange.getResponse().isCommitted()) {
			return Mono.error(thrown);
		}
		Mono<HandlerResult> result;
		if (own != null && (needsController(own) || !own.equals(this.application.first(thrown, null)))) {
			result = invoke(own, handled, controller, exchange);
		}
		else {
			result = (ex == null || own != null) ? this.others.getObject().handleError(exchange, thrown)
					: Mono.just(new HandlerResult(this.handler, this.handler.respond(ex), RESPONSE));
		}
		return result.flatMap((response) -> this.results.orderedStream()
			.filter((handler) -> handler.supports(response))
			.findFirst()
			.orElseThrow()
			.handleResult(exchange, response));
	}

	private static boolean needsController(HandlerMethod own) {
		return List.of(own.getMethod().getParameterTypes()).contains(HandlerMethod.class);
	}

	private Mono<HandlerResult> invoke(HandlerMethod own, Exception thrown, HandlerMethod controller,
			ServerWebExchange exchange) {
		ExceptionHandlerMappingInfo negotiated = Stream
			.concat(exchange.getRequest().getHeaders().getAccept().stream(), Stream.of(MediaType.ALL))
			.flatMap((type) -> Stream.ofNullable(this.application.of(own).resolveExceptionMapping(thrown, type)))
			.findFirst()
			.orElseThrow();
		if (!negotiated.getProducibleTypes().isEmpty()) {
			exchange.getAttributes()
				.put(HandlerMapping.PRODUCIBLE_MEDIA_TYPES_ATTRIBUTE, negotiated.getProducibleTypes());
		}
		ReactiveAdapterRegistry adapters = ReactiveAdapterRegistry.getSharedInstance();
		InvocableHandlerMethod method = new InvocableHandlerMethod(own.getBean(), negotiated.getHandlerMethod());
		method.setArgumentResolvers(List.of(new RequestHeaderMethodArgumentResolver(null, adapters),
				new RequestAttributeMethodArgumentResolver(null, adapters),
				new CookieValueMethodArgumentResolver(null, adapters),
				new RequestParamMethodArgumentResolver(null, adapters, false),
				new PathVariableMethodArgumentResolver(null, adapters),
				new ServerWebExchangeMethodArgumentResolver(adapters), new WebSessionMethodArgumentResolver(adapters),
				new PrincipalMethodArgumentResolver(adapters), new ModelMethodArgumentResolver(adapters)));
		return method.invoke(exchange, new BindingContext(),
				Stream.concat(Causes.of(thrown).stream(), Stream.of(controller)).toArray());
	}

}
