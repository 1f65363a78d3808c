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
import java.util.Arrays;
import java.util.List;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.LockMode;
import dev.distributedlock.definition.LockDefinition;
import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.interceptor.KotlinFunctions;
import dev.distributedlock.interceptor.expression.LockKeyExpression;
import dev.distributedlock.interceptor.expression.LockKeys;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;

/**
 * Creates a {@link DeclaredLock} from one annotation.
 */
final class DeclaredLockParser {

	private final DeclaredStrings text;

	private final BeanFactory beans;

	DeclaredLockParser(DeclaredStrings text, BeanFactory beans) {
		this.text = text;
		this.beans = beans;
	}

	DeclaredLock parse(DistributedLock lock, DeclarationSite declaration) {
		String name = this.text.name(lock.name(), declaration);
		if (lock.mode() == LockMode.SHARED && name == null && lock.key().isEmpty()) {
			throw declaration.invalid("mode", "SHARED",
					"has neither a name nor a key, so no writer can exclude its readers",
					"Give readers and writers the same name.");
		}
		String label = (name != null) ? name : declaration.label();
		int maxHolders = maxHolders(lock, declaration);
		LockOptions options = this.text.options(lock, declaration);
		LockKeys keys = keys(name, lock, declaration);
		LockDefinition definition = new LockDefinition(label, declaration.location(), lock.key(), options,
				new LockDefinition.Behavior(maxHolders, lock.fair(), lock.whenBusy().name()),
				(name != null) ? LockKey.of(name) : keys.constantKey().orElse(null), lock.inTransaction());
		return new DeclaredLock(declaration, definition, name != null, maxHolders, lock.fair(), keys,
				lock.inTransaction());
	}

	private static int maxHolders(DistributedLock lock, DeclarationSite declaration) {
		if (lock.permits() < 1) {
			throw declaration.invalid("permits", Integer.toString(lock.permits()), "allows no holder",
					"Use 1 or more.");
		}
		if (lock.mode() == LockMode.EXCLUSIVE) {
			return lock.permits();
		}
		if (lock.permits() > 1) {
			throw declaration.invalid("permits", Integer.toString(lock.permits()),
					"is a limit, but mode = SHARED has none", "Use either 'permits' or 'mode', not both.");
		}
		return LockRequest.SHARED;
	}

	private LockKeys keys(@Nullable String name, DistributedLock lock, DeclarationSite declaration) {
		LockKey namespace = (name != null) ? LockKey.of(name) : null;
		if (!lock.key().isEmpty()) {
			LockKeys keys = LockKeyExpression.parse(this.text.resolve("key", lock.key(), declaration), namespace,
					this.beans, declaration);
			this.text.rejectPaddedPlaceholders("key", lock.key(), keys.pattern(), declaration);
			return keys;
		}
		return LockKeys.constant((namespace != null) ? namespace : LockKey.of(identity(declaration.method())));
	}

	/**
	 * Returns the identity of a lock without a name and a key, which is its method: the
	 * class and method name, and the parameter types if the declaring class overloads
	 * that name.
	 */
	private static String identity(Method method) {
		String type = method.getDeclaringClass().getName() + ".";
		String name = KotlinFunctions.sourceName(method);
		List<Method> others = Arrays.stream(method.getDeclaringClass().getDeclaredMethods())
			.filter((other) -> !other.isSynthetic() && !other.equals(method)
					&& !KotlinFunctions.isGeneratedOverload(other) && KotlinFunctions.sourceName(other).equals(name))
			.toList();
		// Overloads whose parameters are value classes of the same underlying type differ
		// only in the name that the compiler generates.
		boolean ambiguous = others.stream()
			.anyMatch((other) -> Arrays.equals(other.getParameterTypes(), method.getParameterTypes()));
		String parameters = DeclarationSite.parameters(method, Class::getTypeName);
		return type + ((ambiguous) ? method.getName() : name) + ((others.isEmpty()) ? "" : parameters);
	}

}
