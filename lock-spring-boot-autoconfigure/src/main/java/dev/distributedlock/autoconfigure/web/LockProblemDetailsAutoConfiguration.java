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

import java.util.stream.Stream;

import dev.distributedlock.web.LockExceptionHandler;
import dev.distributedlock.web.LockProblem;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.webmvc.autoconfigure.error.ErrorViewResolver;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.reactive.DispatchExceptionHandler;
import org.springframework.web.reactive.HandlerResultHandler;
import org.springframework.web.servlet.HandlerExceptionResolver;

/**
 * Auto-configuration of problem details for lock exceptions in servlet and reactive web
 * applications.
 */
@AutoConfiguration(afterName = { "org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration",
		"org.springframework.boot.autoconfigure.web.servlet.WebMvcAutoConfiguration" })
@ConditionalOnWebApplication
@ConditionalOnClass({ ProblemDetail.class, RestControllerAdvice.class })
@ConditionalOnBooleanProperty(name = "distributed-lock.web.problem-details.enabled", matchIfMissing = true)
@EnableConfigurationProperties(LockProblemDetailsProperties.class)
public final class LockProblemDetailsAutoConfiguration {

	@Bean("dev.distributedlock.exceptionHandler")
	@ConditionalOnMissingBean
	LockExceptionHandler distributedLockExceptionHandler(LockProblemDetailsProperties properties,
			ObjectProvider<LockProblem> problems) {
		return new LockExceptionHandler(properties.includeMessage(), problems.orderedStream());
	}

	@Bean("dev.distributedlock.exceptionHandlerOrder")
	static FallbackBean distributedLockExceptionHandlerOrder() {
		return new FallbackBean("dev.distributedlock.exceptionHandler");
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
	@ConditionalOnClass(HandlerExceptionResolver.class)
	@ConditionalOnBean(name = "handlerExceptionResolver")
	static final class ServletConfiguration {

		@Bean("dev.distributedlock.exceptionResolver")
		ServletLockExceptionResolver distributedLockExceptionResolver(LockExceptionHandler handler,
				ApplicationContext beans, @Qualifier("handlerExceptionResolver") HandlerExceptionResolver resolver,
				ObjectProvider<ErrorPages> pages) {
			return new ServletLockExceptionResolver(handler, new ApplicationHandlers(beans), resolver, pages);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
	@ConditionalOnClass(ErrorViewResolver.class)
	static final class ErrorPagesConfiguration {

		@Bean("dev.distributedlock.errorPages")
		ErrorPages distributedLockErrorPages(ObjectProvider<ErrorViewResolver> resolvers) {
			return (request, status, model) -> resolvers.orderedStream()
				.flatMap((resolver) -> Stream.ofNullable(resolver.resolveErrorView(request, status, model)));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
	@ConditionalOnClass(DispatchExceptionHandler.class)
	static final class ReactiveConfiguration {

		@Bean("dev.distributedlock.exceptionAdvice")
		ReactiveLockExceptionAdvice distributedLockExceptionAdvice(LockExceptionHandler handler,
				ApplicationContext beans, ObjectProvider<DispatchExceptionHandler> others,
				ObjectProvider<HandlerResultHandler> results) {
			return new ReactiveLockExceptionAdvice(handler, new ApplicationHandlers(beans), others, results);
		}

	}

}
