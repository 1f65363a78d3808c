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
package dev.distributedlock.autoconfigure.store;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.NoUniqueBeanDefinitionException;

/**
 * Thrown when a store cannot be used at application startup.
 */
public final class StoreStartupException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final String action;

	/**
	 * Creates an exception.
	 * @param description the problem, without secrets
	 * @param action the suggested action
	 * @param cause the cause
	 */
	public StoreStartupException(String description, String action, @Nullable Throwable cause) {
		super(description, cause);
		this.action = action;
	}

	/**
	 * Creates an exception for several clients or stores when none is primary: locks held
	 * through different beans may not be mutually exclusive.
	 * @param cause the failed lookup
	 * @return the exception
	 */
	public static StoreStartupException ambiguous(NoUniqueBeanDefinitionException cause) {
		Class<?> type = cause.getBeanType();
		return new StoreStartupException(
				"There are several " + ((type != null) ? type.getSimpleName() : "client")
						+ " beans and none is primary: " + cause.getBeanNamesFound()
						+ ". Locks that are held through different beans may not exclude each other.",
				"Mark the bean to use for locks as @Primary, mark the others with defaultCandidate = false, or define a "
						+ "LockStore bean with the right one.",
				cause);
	}

	/**
	 * Creates an exception for an address that contains credentials. Spring Boot would
	 * show them with the value of an invalid property.
	 * @param addresses the property with the addresses
	 * @param username the property for the user
	 * @param password the property for the password
	 * @return the exception
	 */
	public static StoreStartupException credentials(String addresses, String username, String password) {
		return new StoreStartupException(
				"An address must not contain a user or password: one in '" + addresses
						+ "' does (the value is not shown).",
				"Use '" + username + "' and '" + password + "', and remove them from the address.", null);
	}

	/**
	 * Returns how to start without a store, as the last line of a suggested action.
	 * @param product the display name of the store
	 * @param store its name in {@code distributed-lock.store}
	 * @return the hint, preceded by a line separator
	 */
	public static String wayOut(String product, String store) {
		return System.lineSeparator() + "To start without " + product + ", set 'distributed-lock." + store
				+ ".fail-fast' to false: the store is reported as down, and locks work as soon as " + product
				+ " is available. To use another store, set 'distributed-lock.store', for example to "
				+ "'in-memory' for tests, or to 'none' if all locks have inTransaction = true.";
	}

	/**
	 * Returns the suggested action.
	 * @return the action
	 */
	public String action() {
		return this.action;
	}

}
