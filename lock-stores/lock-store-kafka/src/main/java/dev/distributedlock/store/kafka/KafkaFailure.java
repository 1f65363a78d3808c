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
package dev.distributedlock.store.kafka;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.Causes;
import dev.distributedlock.internal.concurrent.Futures;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * Translates Kafka client exceptions into this library's exceptions.
 */
final class KafkaFailure {

	private KafkaFailure() {
	}

	static LockStoreException of(String what, Throwable thrown) {
		Throwable cause = Futures.unwrap(thrown);
		if (cause instanceof LockStoreException known) {
			return known;
		}
		return new LockStoreException(what + ": " + reason(cause), cause, !needsAHuman(cause));
	}

	/**
	 * The client wraps configuration errors, such as a wrong keystore password.
	 */
	private static String reason(Throwable cause) {
		Throwable root = Causes.root(cause);
		return (root != cause) ? text(cause) + " (" + text(root) + ')' : text(cause);
	}

	/** Some exceptions, such as that of a timed-out wait, have no message. */
	private static String text(Throwable thrown) {
		String message = thrown.getMessage();
		return (message != null) ? message : thrown.getClass().getSimpleName();
	}

	private static boolean needsAHuman(Throwable cause) {
		return cause instanceof AuthorizationException || cause instanceof AuthenticationException
				|| cause instanceof RecordTooLargeException || cause instanceof UnsupportedVersionException;
	}

}
