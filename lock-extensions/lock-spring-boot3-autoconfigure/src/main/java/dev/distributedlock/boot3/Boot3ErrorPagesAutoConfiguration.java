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
package dev.distributedlock.boot3;

import java.util.stream.Stream;

import dev.distributedlock.autoconfigure.web.ErrorPages;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.web.servlet.error.ErrorViewResolver;
import org.springframework.context.annotation.Bean;
import org.springframework.web.servlet.ModelAndView;

/**
 * {@link AutoConfiguration Auto-configuration} that shows the application's error pages
 * for lock exceptions on Spring Boot 3.
 */
@AutoConfiguration
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnClass(ModelAndView.class)
public final class Boot3ErrorPagesAutoConfiguration {

	@Bean("dev.distributedlock.errorPages")
	ErrorPages distributedLockErrorPages(ObjectProvider<ErrorViewResolver> resolvers) {
		return (request, status, model) -> resolvers.orderedStream()
			.flatMap((resolver) -> Stream.ofNullable(resolver.resolveErrorView(request, status, model)));
	}

}
