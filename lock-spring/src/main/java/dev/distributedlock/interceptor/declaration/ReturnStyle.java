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

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.interceptor.InvalidLockDeclarationException;
import dev.distributedlock.interceptor.KotlinFunctions;
import org.jspecify.annotations.Nullable;

import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;

/**
 * When a call ends, determined by its return type.
 */
public enum ReturnStyle {

	/** When the method returns. */
	VALUE,

	/** When the returned stage completes. */
	STAGE,

	/** When the subscription to the returned publisher ends. */
	PUBLISHER,

	/** When collection of the returned Kotlin {@code Flow} ends. */
	FLOW,

	/** When the coroutine of the suspending function has ended. */
	COROUTINE;

	/** Type variables may refer to themselves. */
	private static final int DEEPEST = 3;

	private static final String KOTLIN_FLOW = "kotlinx.coroutines.flow.Flow";

	/**
	 * Returns when a call of a method ends. Rejects methods whose work would continue
	 * without the lock.
	 */
	static ReturnStyle of(DeclarationSite declaration) {
		ResolvableType generic = KotlinFunctions.genericReturnType(declaration.method(), declaration.type());
		Class<?> returned = generic.toClass();
		boolean suspending = KotlinDetector.isSuspendingFunction(declaration.method());
		if (suspending || returned.getName().equals(KOTLIN_FLOW)) {
			String missing = KotlinFunctions.missingLibrary(declaration.method());
			if (missing != null) {
				throw declaration.invalid("needs " + missing + ", which is missing",
						"Add " + missing + " to the classpath.");
			}
		}
		Class<?> inner = (suspending && UnfinishedWork.isPromisedBy(returned)) ? returned : inner(generic, DEEPEST);
		if (inner != null) {
			throw rejected(declaration, "returns a " + returned.getName() + " of " + inner.getName());
		}
		if (suspending) {
			return COROUTINE;
		}
		if (returned == CompletionStage.class || returned == CompletableFuture.class) {
			return STAGE;
		}
		if (returned.getName().equals(KOTLIN_FLOW)) {
			return FLOW;
		}
		ReactiveAdapter adapter = ReactiveAdapterRegistry.getSharedInstance().getAdapter(returned);
		if (adapter != null && adapter.getReactiveType() == returned && adapter.getDescriptor().isDeferred()
				&& !returned.getName().equals("kotlinx.coroutines.Deferred")) {
			return PUBLISHER;
		}
		if (UnfinishedWork.isPromisedBy(returned)) {
			throw rejected(declaration, "returns a " + returned.getName());
		}
		return VALUE;
	}

	private static InvalidLockDeclarationException rejected(DeclarationSite declaration, String what) {
		return declaration.invalid(what + ": the lock would be released before the work is done",
				"Return a CompletableFuture, a Mono or a Flux, or a fully materialized result, such as a list or a "
						+ "byte[]. Otherwise, hold a lease from LockRegistry.acquireAsync(...) until the work is "
						+ "done.");
	}

	/**
	 * Finds a type argument whose work may continue after the surrounding response, list
	 * or future is available.
	 */
	private static @Nullable Class<?> inner(ResolvableType outer, int levels) {
		if (outer.toClass() == Class.class) {
			return null;
		}
		for (ResolvableType generic : outer.getGenerics()) {
			Class<?> found = UnfinishedWork.isPromisedBy(generic.toClass()) ? generic.toClass()
					: (levels > 1) ? inner(generic, levels - 1) : null;
			if (found != null) {
				return found;
			}
		}
		return null;
	}

}
