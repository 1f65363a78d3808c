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

import java.util.Map;
import java.util.stream.Stream;

import jakarta.servlet.http.HttpServletRequest;

import org.springframework.http.HttpStatus;
import org.springframework.web.servlet.ModelAndView;

/**
 * The application's error pages. Abstracts over its {@code ErrorViewResolver} beans,
 * whose type differs between Spring Boot 3 and 4.
 */
@FunctionalInterface
public interface ErrorPages {

	/**
	 * Resolves the pages for an error, lazily and in the order of their resolvers.
	 * @param request the failed request
	 * @param status the status of the response
	 * @param model the attributes of the error
	 * @return the pages, of which the first is shown
	 */
	Stream<ModelAndView> resolve(HttpServletRequest request, HttpStatus status, Map<String, Object> model);

}
