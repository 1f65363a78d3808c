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

import java.time.InstantSource;
import java.util.Date;
import java.util.Map;
import java.util.Objects;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.web.LockExceptionHandler;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.Ordered;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.util.ClassUtils;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.ModelAndView;

/**
 * Lets the application's handler for a lock exception, or else the
 * {@link LockExceptionHandler}, respond before any catch-all handler. Spring MVC consults
 * a controller's own handlers first, so the exception is passed on as if that handler
 * were the controller. A browser gets the application's error page.
 */
final class ServletLockExceptionResolver implements HandlerExceptionResolver, Ordered {

	private final LockExceptionHandler handler;

	private final HandlerMethod controller;

	private final ApplicationHandlers application;

	private final HandlerExceptionResolver resolver;

	private final ObjectProvider<ErrorPages> pages;

	/**
	 * Creates a resolver.
	 * @param resolver the exception resolver of Spring MVC
	 */
	ServletLockExceptionResolver(LockExceptionHandler handler, ApplicationHandlers application,
			HandlerExceptionResolver resolver, ObjectProvider<ErrorPages> pages) {
		this.handler = handler;
		this.controller = new HandlerMethod(handler,
				ClassUtils.getMethod(LockExceptionHandler.class, "respond", DistributedLockException.class));
		this.application = application;
		this.resolver = resolver;
		this.pages = pages;
	}

	@Override
	public @Nullable ModelAndView resolveException(HttpServletRequest request, HttpServletResponse response,
			@Nullable Object handler, Exception thrown) {
		DistributedLockException ex = this.handler.unwrap(thrown);
		Exception handled = (ex != null) ? ex : thrown;
		HandlerMethod controller = (handler instanceof HandlerMethod method) ? method : null;
		HandlerMethod own = this.application.own(handled, ex != null, controller);
		if (own != null && !own.equals(this.application.first(thrown, controller))) {
			return this.resolver.resolveException(request, response, own, handled);
		}
		if (own != null || ex == null) {
			return null;
		}
		if (response.isCommitted()) {
			// A stream has already sent its status, so the container has to abort it.
			throw ex;
		}
		String accepted = request.getHeader(HttpHeaders.ACCEPT);
		return (accepted != null && accepted.startsWith(MediaType.TEXT_HTML_VALUE))
				? page(request, response, this.handler.respond(ex))
				: this.resolver.resolveException(request, response, this.controller, thrown);
	}

	/**
	 * Returns the page that Spring Boot would show, but always with the message, as it
	 * contains no secrets.
	 */
	private ModelAndView page(HttpServletRequest request, HttpServletResponse response,
			ResponseEntity<ProblemDetail> reply) {
		reply.getHeaders().forEach((name, values) -> response.setHeader(name, values.get(0)));
		HttpStatus status = HttpStatus.valueOf(reply.getStatusCode().value());
		String message = Objects.requireNonNull(Objects.requireNonNull(reply.getBody()).getDetail());
		Map<String, Object> model = Map.of("timestamp", Date.from(InstantSource.system().instant()), "status",
				status.value(), "error", status.getReasonPhrase(), "message", message, "path", request.getRequestURI());
		ModelAndView page = this.pages.orderedStream()
			.flatMap((pages) -> pages.resolve(request, status, model))
			.findFirst()
			.orElseGet(() -> new ModelAndView("error", model));
		page.setStatus(status);
		return page;
	}

	/** Spring MVC's resolver has order 0. */
	@Override
	public int getOrder() {
		return -1;
	}

}
