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
package dev.distributedlock.interceptor.declaration;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.definition.LockDefinition;
import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.interceptor.expression.LockKeys;
import org.aopalliance.intercept.MethodInvocation;

/**
 * One lock of a method: an annotation, parsed and checked.
 *
 * @param declaration where the lock is declared
 * @param definition what the annotation declares
 * @param named whether the annotation specifies a name
 * @param maxHolders how many calls may hold the lock at the same time
 * @param fair whether the lock is granted in arrival order across all instances
 * @param keys the identity of the lock for one call
 * @param inTransaction whether the lock is scoped to the current transaction
 */
public record DeclaredLock(DeclarationSite declaration, LockDefinition definition, boolean named, int maxHolders,
		boolean fair, LockKeys keys, boolean inTransaction) {

	/**
	 * Returns the lock requests of one call.
	 * @param invocation the call
	 * @return one request for each key
	 */
	public List<LockRequest> requestsFor(MethodInvocation invocation) {
		List<LockKey> keys = this.keys.of(invocation);
		return (keys.size() != 1) ? keys.stream().map(this::request).toList() : List.of(request(keys.get(0)));
	}

	/** Returns whether this lock has the same name and key, and excludes as much. */
	boolean covers(DeclaredLock other) {
		Duration minimum = other.definition.options().holdAtLeast();
		return !keyParts().isEmpty() && keyParts().equals(other.keyParts()) && passesKeyTo(other)
				&& this.inTransaction == other.inTransaction && this.maxHolders <= other.maxHolders
				&& (minimum == null || minimum.equals(this.definition.options().holdAtLeast()));
	}

	/**
	 * An overload may take the key from other parameters, unless it also has the one that
	 * the other key uses. Between different methods, equal positions mean nothing. A
	 * method with several keys is assumed to pass on one of them.
	 */
	private boolean passesKeyTo(DeclaredLock other) {
		Method own = this.declaration.method();
		boolean overload = own.getName().equals(other.declaration.method().getName());
		String key = other.definition.key();
		if (this.keys.areSeveral()) {
			return true;
		}
		if (key.equals(this.definition.key())) {
			return overload || !key.matches(".*#([ap]\\d|root\\b).*");
		}
		return overload && Stream.of(own.getParameters())
			.noneMatch((parameter) -> key.matches(".*#" + Pattern.quote(parameter.getName()) + "\\b.*"));
	}

	/**
	 * Returns the name and the {@linkplain LockKeys#pattern() pattern} of the key, as far
	 * as they are declared.
	 */
	public List<String> keyParts() {
		return Stream.of(this.named ? this.definition.name() : "", this.keys.pattern())
			.filter((part) -> !part.isEmpty())
			.toList();
	}

	/** Returns the properties of this lock's name that only apply to a lease. */
	public List<String> leaseProperties(LockSettings settings) {
		return LeaseOption.properties(settings, this.definition.name());
	}

	/** Returns whether the annotation could declare a shared lock or a semaphore. */
	public boolean canBeShared() {
		return !this.inTransaction && !this.declaration.isJob();
	}

	/**
	 * Returns the attribute that distinguishes this lock from a plain one, as written in
	 * the source.
	 */
	public String kind() {
		if (this.inTransaction) {
			return "inTransaction = true";
		}
		if (this.maxHolders > 1) {
			return (this.maxHolders == LockRequest.SHARED) ? "mode = SHARED" : "permits = " + this.maxHolders;
		}
		return this.fair ? "fair = true" : "mode = EXCLUSIVE";
	}

	/**
	 * Returns the request of a lock without a key expression.
	 * @return the request, or the request for the name if the key varies
	 */
	public LockRequest request() {
		return request(this.keys.constantKey().orElseGet(() -> LockKey.of(this.definition.name())));
	}

	/**
	 * Returns the request for a key, with the declared options.
	 * @param key the key
	 * @return the request
	 */
	public LockRequest request(LockKey key) {
		return new LockRequest(this.definition.name(), key, this.definition.options()).permits(this.maxHolders)
			.fair(this.fair);
	}

}
