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
package dev.distributedlock.store.mongodb.autoconfigure;

import java.util.List;

import com.mongodb.MongoCommandException;
import com.mongodb.MongoSecurityException;
import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.internal.Causes;

/**
 * Describes why MongoDB cannot be used.
 */
final class MongoDiagnosis {

	private static final int UNAUTHORIZED = 13;

	private static final String DATABASE = "distributed-lock.mongodb.database";

	private static final String SET_DATABASE = "Set '" + DATABASE
			+ "' to a database that all instances of the application share, and that other environments do not use.";

	private static final String BOOT_3_PREFIX = " On Spring Boot 3.5, the connection properties are 'spring.data.mongodb.*'.";

	private MongoDiagnosis() {
	}

	static StoreStartupException unavailable(String target, Throwable failure) {
		return new StoreStartupException(
				"Cannot use MongoDB as the store for distributed locks: " + target + "." + System.lineSeparator()
						+ failure.getMessage(),
				nextStep(failure) + StoreStartupException.wayOut("MongoDB", "mongodb"), failure);
	}

	private static String nextStep(Throwable failure) {
		if (Causes.find(failure, MongoSecurityException.class) != null) {
			return "Check the user and password in 'spring.mongodb.*', and 'spring.mongodb.authentication-database'."
					+ BOOT_3_PREFIX;
		}
		MongoCommandException rejection = Causes.find(failure, MongoCommandException.class);
		if (rejection != null && rejection.getErrorCode() == UNAUTHORIZED) {
			return "Grant the user the role readWrite on the database with the locks.";
		}
		return "Check that MongoDB is running and has a primary (rs.status()), that 'spring.mongodb.uri', or 'host' and "
				+ "'port', and 'ssl' are correct, and that firewalls allow the traffic." + BOOT_3_PREFIX;
	}

	static StoreStartupException unknownDatabase(String servers) {
		return new StoreStartupException(
				"Cannot determine the MongoDB database for distributed locks on " + servers + ": the application does "
						+ "not name a database for its client, or selects one in its own code, for example per tenant. "
						+ "On Spring Boot 3.5, the database is detected only through Spring Data.",
				SET_DATABASE, null);
	}

	static StoreStartupException severalDatabases(List<String> locations) {
		return new StoreStartupException("Cannot determine the MongoDB database for distributed locks: the "
				+ "application uses several (" + String.join("; ", locations) + ").", SET_DATABASE, null);
	}

	static StoreStartupException severalServers(List<String> locations) {
		return new StoreStartupException(
				"Cannot determine the MongoDB servers for distributed locks: the " + "application uses several ("
						+ String.join("; ", locations) + ").",
				"Mark the template for locks as @Primary, give blocking and reactive clients the same address, or define "
						+ "a MongoLockStore bean. '" + DATABASE + "' selects only the database.",
				null);
	}

	static StoreStartupException mismatch(String locks, String application) {
		return new StoreStartupException(
				"Distributed locks would not be stored with the application's data: a "
						+ "document that was written to " + locks + " was not found through the application's client ("
						+ application + ").",
				"Check that the address leads to one server or one replica set, and not to a load balancer in front of "
						+ "independent servers. If all instances are certain to share the database for locks, set '"
						+ DATABASE + "' to skip this check.",
				null);
	}

	static StoreStartupException unconfigured() {
		return new StoreStartupException(
				"The store for distributed locks is MongoDB ('distributed-lock.store' is 'mongodb'), but the "
						+ "application has no MongoClient bean.",
				"Add a dependency on 'org.springframework.boot:spring-boot-starter-mongodb' and set 'spring.mongodb.*', "
						+ "or define a MongoClient bean, or set 'distributed-lock.store' to another store."
						+ BOOT_3_PREFIX + " That version does not need the starter.",
				null);
	}

}
