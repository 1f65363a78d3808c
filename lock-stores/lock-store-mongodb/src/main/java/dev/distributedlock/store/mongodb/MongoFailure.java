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
package dev.distributedlock.store.mongodb;

import java.util.Set;

import com.mongodb.MongoCommandException;
import com.mongodb.MongoException;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.Causes;

/**
 * Translates driver exceptions into this library's exceptions.
 */
final class MongoFailure {

	/**
	 * Unauthorized, AuthenticationFailed, InvalidNamespace, CommandNotSupportedOnView.
	 */
	private static final Set<Integer> MISTAKES = Set.of(13, 18, 73, 166);

	private MongoFailure() {
	}

	static LockStoreException of(Exception failure) {
		return new LockStoreException("MongoDB could not serve locks: " + describe(failure), failure,
				failure instanceof MongoException && !isMistake(failure));
	}

	/**
	 * All other failures are transient: elections, timeouts, broken connections, a full
	 * server.
	 */
	private static boolean isMistake(Exception failure) {
		return Causes.anyMatch(failure,
				(t) -> t instanceof MongoCommandException rejection && MISTAKES.contains(rejection.getErrorCode()));
	}

	private static String describe(Exception failure) {
		if (failure instanceof MongoCommandException rejection) {
			// The full message would echo the whole command, including the lock key.
			return rejection.getErrorCodeName() + ": " + rejection.getErrorMessage().replaceFirst("(?s) ?\\{.*", "");
		}
		// What follows begins a sentence.
		return String.valueOf((failure instanceof MongoException) ? failure.getMessage() : failure)
			.replaceFirst("\\.$", "");
	}

}
