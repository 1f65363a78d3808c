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
package dev.distributedlock.interceptor.validation;

import java.lang.reflect.Method;
import java.util.Set;
import java.util.TreeSet;

import dev.distributedlock.interceptor.KotlinFunctions;
import dev.distributedlock.interceptor.declaration.LockedMethod;
import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import dev.distributedlock.internal.Guides;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAttributeSource;

/**
 * Warns about exclusive locks around read-only transactions. An exclusive lock suggests
 * that the method writes, and JPA discards those changes without an error. Requires
 * Spring's transaction support.
 */
final class ReadOnlyTransactions {

	private static final Logger logger = LoggerFactory.getLogger(ReadOnlyTransactions.class);

	private static final Set<Integer> BEGINNING = Set.of(TransactionDefinition.PROPAGATION_REQUIRED,
			TransactionDefinition.PROPAGATION_REQUIRES_NEW, TransactionDefinition.PROPAGATION_NESTED);

	private static final Set<String> NO_RESULT = Set.of("void", "java.lang.Void", "kotlin.Unit");

	private ReadOnlyTransactions() {
	}

	static void report(LockedMethodSource operations, BeanFactory beans) {
		Set<String> methods = new TreeSet<>();
		beans.getBeanProvider(TransactionAttributeSource.class)
			.forEach((attributes) -> operations.forEachClass((type, locked) -> locked.forEach((method, operation) -> {
				if (operation.locks().stream().anyMatch((lock) -> lock.maxHolders() == 1)
						&& beginsReadOnly(attributes, method, type) && !isMeantToRead(method, type, operation)) {
					methods.add(operation.location());
				}
			})));
		if (!methods.isEmpty()) {
			logger.warn("These methods take an exclusive lock, but their transaction is read-only: {}. Changes to "
					+ "JPA entities are NOT saved, and there is no error. If a method writes, annotate it with "
					+ "@Transactional, which overrides readOnly = true on its class. If it only reads, put "
					+ "@Transactional(readOnly = true) on the method itself and return a result, or, with @DistributedLock, "
					+ "use mode = SHARED. See " + Guides.URL + "reference/transactions.md#read-only-transactions",
					methods);
		}
	}

	private static boolean beginsReadOnly(TransactionAttributeSource attributes, Method method, Class<?> type) {
		TransactionDefinition declared = attributes.getTransactionAttribute(method, type);
		return declared != null && declared.isReadOnly() && BEGINNING.contains(declared.getPropagationBehavior());
	}

	/** A query or job that declares readOnly itself instead of inheriting it. */
	private static boolean isMeantToRead(Method method, Class<?> type, LockedMethod operation) {
		ResolvableType returned = KotlinFunctions.genericReturnType(method, type);
		boolean result = !NO_RESULT.contains(returned.toClass().getName())
				&& !NO_RESULT.contains(returned.getGeneric(0).toClass().getName());
		return (result || operation.job()) && AnnotatedElementUtils.hasAnnotation(method, Transactional.class);
	}

}
