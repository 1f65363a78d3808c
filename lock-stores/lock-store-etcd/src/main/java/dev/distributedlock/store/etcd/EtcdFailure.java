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
package dev.distributedlock.store.etcd;

import java.util.Locale;
import java.util.Set;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.Causes;
import dev.distributedlock.internal.concurrent.Futures;
import io.etcd.jetcd.common.exception.EtcdException;
import io.etcd.jetcd.common.exception.EtcdExceptionFactory;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import org.jspecify.annotations.Nullable;

/**
 * Translates jetcd exceptions into this library's exceptions.
 */
final class EtcdFailure {

	private static final Set<Status.Code> LOST = Set.of(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED,
			Status.Code.CANCELLED);

	private EtcdFailure() {
	}

	static LockStoreException of(Throwable failure) {
		Throwable cause = Futures.unwrap(failure);
		if (cause instanceof LockStoreException known) {
			return known;
		}
		EtcdException reported = find(cause);
		if (reported == null) {
			return LockStoreException.retryable("etcd cannot be reached" + root(cause), cause);
		}
		return new LockStoreException("etcd responded with " + reported.getErrorCode() + hint(reported), cause,
				isRetryable(reported));
	}

	/**
	 * Finds the server or connection error. The client may propagate raw gRPC exceptions.
	 */
	private static @Nullable EtcdException find(Throwable failure) {
		for (Throwable t : Causes.of(failure)) {
			if (t instanceof EtcdException reported) {
				return reported;
			}
			if (t instanceof StatusException || t instanceof StatusRuntimeException) {
				return EtcdExceptionFactory.toEtcdException(t);
			}
		}
		return null;
	}

	private static boolean isRetryable(EtcdException reported) {
		return switch (reported.getErrorCode()) {
			case PERMISSION_DENIED, INVALID_ARGUMENT, UNIMPLEMENTED, DATA_LOSS -> false;
			case UNAUTHENTICATED -> isInterrupted(reported);
			case RESOURCE_EXHAUSTED -> !isFull(reported);
			default -> true;
		};
	}

	/**
	 * Returns whether the client failed to authenticate because of a connection problem.
	 * The client reports every such failure as invalid credentials.
	 */
	private static boolean isInterrupted(EtcdException login) {
		return Causes.anyMatch(login,
				(t) -> t instanceof StatusRuntimeException failed && LOST.contains(failed.getStatus().getCode()));
	}

	private static boolean isFull(EtcdException reported) {
		return text(reported).contains("space exceeded");
	}

	private static String hint(EtcdException reported) {
		return switch (reported.getErrorCode()) {
			case PERMISSION_DENIED, UNAUTHENTICATED, INVALID_ARGUMENT -> isRetryable(reported) ? ""
					: ": check the client's credentials and its role's permissions for the lock prefix";
			case RESOURCE_EXHAUSTED ->
				isFull(reported) ? ": its database is full; compact and defragment it, then disarm the alarm" : "";
			case UNAVAILABLE -> root(reported);
			default -> "";
		};
	}

	/** The client reports a lost connection in general terms; its cause says why. */
	private static String root(Throwable failure) {
		Throwable root = Causes.root(failure);
		return " (" + ((root.getMessage() != null) ? root.getMessage() : root.getClass().getSimpleName()) + ')';
	}

	private static String text(EtcdException reported) {
		return String.valueOf(reported.getMessage()).toLowerCase(Locale.ROOT);
	}

}
