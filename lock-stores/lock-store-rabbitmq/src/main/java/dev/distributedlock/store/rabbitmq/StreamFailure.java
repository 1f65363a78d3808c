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
package dev.distributedlock.store.rabbitmq;

import java.security.cert.CertificateException;
import java.util.Set;

import com.rabbitmq.stream.AuthenticationFailureException;
import com.rabbitmq.stream.Constants;
import com.rabbitmq.stream.StreamDoesNotExistException;
import com.rabbitmq.stream.StreamException;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.Causes;

/**
 * Translates stream client exceptions into this library's exceptions.
 */
final class StreamFailure {

	private static final Set<Short> NON_RETRYABLE = Set.of(Constants.RESPONSE_CODE_ACCESS_REFUSED,
			Constants.RESPONSE_CODE_VIRTUAL_HOST_ACCESS_FAILURE, Constants.RESPONSE_CODE_FRAME_TOO_LARGE,
			Constants.RESPONSE_CODE_PRECONDITION_FAILED, Constants.RESPONSE_CODE_SASL_MECHANISM_NOT_SUPPORTED);

	private StreamFailure() {
	}

	static LockStoreException of(String what, Exception thrown) {
		return (thrown instanceof LockStoreException known) ? known
				: new LockStoreException(what + ": " + reason(thrown), thrown, !needsAHuman(thrown));
	}

	/** Returns the exception for the server's response to a published entry. */
	static LockStoreException of(short code) {
		return new LockStoreException("RabbitMQ did not accept an entry: code " + code, null,
				!NON_RETRYABLE.contains(code));
	}

	private static boolean needsAHuman(Exception thrown) {
		return Causes.find(thrown, CertificateException.class) != null
				|| thrown instanceof AuthenticationFailureException || thrown instanceof StreamDoesNotExistException
				|| (thrown instanceof StreamException response && NON_RETRYABLE.contains(response.getCode()));
	}

	private static String reason(Throwable thrown) {
		String message = thrown.getMessage();
		Throwable cause = thrown.getCause();
		String own = (message != null) ? message : thrown.getClass().getSimpleName();
		return (cause != null && cause.getMessage() != null && !own.contains(cause.getMessage()))
				? own + " (" + cause.getMessage() + ')' : own;
	}

}
