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

import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.interceptor.KotlinFunctions;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;

/**
 * How to handle a call that timed out waiting for its locks.
 *
 * @param skips whether the call returns without running the method, instead of throwing
 * @param value the value that a skipped call returns; for a method that returns a stage,
 * the value that the stage completes with
 */
public record BusyPolicy(boolean skips, @Nullable Object value) {

	static final BusyPolicy THROW = new BusyPolicy(false, null);

	private static final Map<Class<?>, Object> EMPTY = Map.of(Optional.class, Optional.empty(), OptionalInt.class,
			OptionalInt.empty(), OptionalLong.class, OptionalLong.empty(), OptionalDouble.class,
			OptionalDouble.empty());

	static BusyPolicy skip(ReturnStyle style, DeclarationSite declaration) {
		Class<?> returned = KotlinFunctions.returnType(declaration.method(), declaration.type());
		if (style == ReturnStyle.STAGE) {
			ResolvableType stage = KotlinFunctions.genericReturnType(declaration.method(), declaration.type());
			return new BusyPolicy(true, EMPTY.get(stage.getGeneric(0).toClass()));
		}
		boolean zero = returned.isPrimitive() && returned != void.class;
		Object value = (zero) ? Array.get(Array.newInstance(returned, 1), 0) : EMPTY.get(returned);
		if (value == null && !canBeEmpty(returned, style, declaration.method())) {
			if (declaration.isJob()) {
				throw declaration.invalid(
						"has no result for a skipped run: a " + returned.getName() + " cannot be empty",
						"Return nothing, or a type that can be empty.");
			}
			throw declaration.invalid("whenBusy", "SKIP",
					"is not possible: a " + returned.getName() + " cannot be empty",
					"Return a type that can be empty, or catch the LockBusyException.");
		}
		return new BusyPolicy(true, value);
	}

	private static boolean canBeEmpty(Class<?> returned, ReturnStyle style, Method method) {
		if (style == ReturnStyle.PUBLISHER) {
			ReactiveAdapter adapter = ReactiveAdapterRegistry.getSharedInstance().getAdapter(returned);
			return adapter != null && adapter.getDescriptor().supportsEmpty();
		}
		return style == ReturnStyle.FLOW || returned.isPrimitive() || !KotlinFunctions.neverReturnsNull(method);
	}

	/**
	 * Returns the result of a call whose method is not run.
	 * @param busy the failure, which names the busy lock
	 * @return the result for the caller
	 * @throws LockBusyException unless the call is skipped
	 */
	public @Nullable Object respond(LockBusyException busy) {
		if (this.skips) {
			return this.value;
		}
		throw busy;
	}

}
