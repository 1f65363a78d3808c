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
package dev.distributedlock.autoconfigure.grpc;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockInterruptedException;
import dev.distributedlock.LockShutdownException;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.NestedFailure;
import io.grpc.Status;
import io.grpc.StatusException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.grpc.server.exception.GrpcExceptionHandler;

/**
 * Maps exceptions that guarantee that a locked method has not run to gRPC statuses. The
 * status descriptions do not reveal the lock, its holder or the store. All other
 * exceptions stay {@code UNKNOWN}, which clients do not retry.
 */
final class LockGrpcExceptionHandler implements GrpcExceptionHandler {

	private static final Logger logger = LoggerFactory.getLogger(LockGrpcExceptionHandler.class);

	@Override
	public @Nullable StatusException handleException(Throwable thrown) {
		// An application exception is not unwrapped: work may have been done.
		if (thrown instanceof CompletionException || thrown instanceof ExecutionException) {
			return (thrown.getCause() != null) ? handleException(thrown.getCause()) : null;
		}
		Status status = status(thrown);
		if (status == null) {
			return null;
		}
		if (!(thrown instanceof LockBusyException)) {
			logger.warn("Answered with {}: {}", status.getCode(), thrown.getMessage());
		}
		logger.debug("Answered with {}", status.getCode(), thrown);
		if (NestedFailure.followsWork(thrown)) {
			status = status.withDescription(NestedFailure.ABORTED);
		}
		return status.withCause(thrown).asException();
	}

	private static @Nullable Status status(Throwable ex) {
		if (ex instanceof LockBusyException) {
			return notProcessed(Status.ABORTED, "another request is working on the same resource");
		}
		if (ex instanceof LockStoreException || ex instanceof LockShutdownException
				|| ex instanceof LockInterruptedException) {
			return notProcessed(Status.UNAVAILABLE, "locks are currently unavailable");
		}
		if (ex instanceof InvalidLockKeyException) {
			return notProcessed(Status.INVALID_ARGUMENT,
					"a value that identifies it is missing, blank, too long or malformed");
		}
		return null;
	}

	private static Status notProcessed(Status status, String reason) {
		return status.withDescription("The request was not processed because " + reason + ".");
	}

}
