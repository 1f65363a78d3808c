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
package dev.distributedlock.idempotency;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.interceptor.call.RowLocks;
import dev.distributedlock.interceptor.declaration.DeclaredLock;
import dev.distributedlock.interceptor.declaration.LockedMethod;
import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import org.aopalliance.intercept.MethodInvocation;

/**
 * The methods with {@link Idempotent}, whose locks are the rows of their results.
 * Thread-safe.
 */
final class IdempotentMethods implements RowLocks {

	private final LockedMethodSource operations;

	private final Supplier<IdempotentCalls> calls;

	private final Map<DeclarationSite, Optional<IdempotentMethod>> parsed = new ConcurrentHashMap<>();

	/** By lock name. Discarded when a bean with further locks is created. */
	private volatile Map<String, Boolean> replaced = new ConcurrentHashMap<>();

	IdempotentMethods(LockedMethodSource operations, Supplier<IdempotentCalls> calls) {
		this.operations = operations;
		this.calls = calls;
	}

	/**
	 * Checks the methods of a bean class before its proxy is generated, where Spring
	 * would hide the message.
	 * @return whether one of them is idempotent
	 */
	boolean register(Class<?> type) {
		Collection<LockedMethod> locked = this.operations.of(type).values();
		if (!locked.isEmpty()) {
			this.replaced = new ConcurrentHashMap<>();
		}
		List<IdempotentMethod> methods = locked.stream().map(this::of).flatMap(Optional::stream).toList();
		methods.forEach(IdempotentMethod::checkParameters);
		methods.forEach(IdempotentMethod::checkResultType);
		return !methods.isEmpty();
	}

	/** Returns a locked method, empty if it is not idempotent. */
	Optional<IdempotentMethod> of(LockedMethod operation) {
		// Not computeIfAbsent: an expression may create a bean, which is then checked
		// too.
		DeclarationSite site = operation.locks().get(0).declaration();
		Optional<IdempotentMethod> method = this.parsed.get(site);
		if (method == null) {
			method = IdempotentMethod.of(operation, this.operations.strings());
			method.ifPresent(IdempotentMethod::checkIgnoredPaths);
			this.parsed.put(site, method);
		}
		return method;
	}

	/** A row would not exclude an ordinary lock with the same name and key. */
	@Override
	public boolean replaces(DeclaredLock lock) {
		Map<String, Boolean> known = this.replaced;
		String name = lock.definition().name();
		Boolean replaces = known.get(name);
		if (replaces == null) {
			replaces = isOnlyForResults(name);
			known.put(name, replaces);
		}
		return replaces;
	}

	private boolean isOnlyForResults(String name) {
		List<LockedMethod> all = new ArrayList<>();
		this.operations.forEachClass((type, locked) -> all.addAll(locked.values()));
		List<LockedMethod> users = all.stream().filter((operation) -> count(operation, name) > 0).toList();
		return !users.isEmpty() && users.stream()
			.allMatch((operation) -> count(operation, name) == 1
					&& of(operation).filter((method) -> method.name().equals(name)).isPresent());
	}

	private static long count(LockedMethod operation, String name) {
		return operation.transactionScoped().stream().filter((lock) -> lock.definition().name().equals(name)).count();
	}

	@Override
	public Optional<RowLock> forCall(LockedMethod operation, MethodInvocation invocation) {
		return of(operation).map((method) -> new IdempotentCall(this.calls.get(), method, method.keyOf(invocation),
				operation.whenBusy().skips()));
	}

}
