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
package dev.distributedlock.web;

import dev.distributedlock.DistributedLockException;

import org.springframework.http.HttpStatus;

/**
 * The HTTP response for an exception of this library. Declare a bean of this type to add
 * a response for an additional exception.
 *
 * @param exception the exception, or a supertype
 * @param status the response status
 * @param type the suffix of the problem type
 * @param title the problem title
 * @param detail what happened to the request, and what the client can do; contains
 * neither names nor keys
 */
public record LockProblem(Class<? extends DistributedLockException> exception, HttpStatus status, String type,
		String title, String detail) {

}
