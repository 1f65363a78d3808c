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
package dev.distributedlock.sample;

import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.ErrorResponseException;

/**
 * Thrown when the shop rejects a request: sold out, unknown product, stale token.
 * Converted to a problem detail.
 */
public final class RejectedException extends ErrorResponseException {

	private static final long serialVersionUID = 1L;

	/**
	 * Creates the exception for a rejected request.
	 * @param status the status of the response
	 * @param title the kind of rejection
	 * @param detail what was rejected, including the relevant values
	 */
	public RejectedException(HttpStatus status, String title, String detail) {
		this(status, title, detail, null);
	}

	/**
	 * Creates the exception for a request that is rejected because of a failure.
	 * @param status the status of the response
	 * @param title the kind of rejection
	 * @param detail what was rejected, including the relevant values
	 * @param cause the failure
	 */
	public RejectedException(HttpStatus status, String title, String detail, @Nullable Throwable cause) {
		super(status, ProblemDetail.forStatus(status), cause);
		setTitle(title);
		setDetail(detail);
	}

}
