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
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.definition.LockDefinition;
import dev.distributedlock.definition.LockDefinitions;
import dev.distributedlock.interceptor.CalledMethod;
import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.interceptor.InvalidLockDeclarationException;
import dev.distributedlock.interceptor.KotlinFunctions;
import org.aopalliance.intercept.MethodInvocation;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.MethodClassKey;
import org.springframework.core.env.PropertyResolver;
import org.springframework.util.ClassUtils;

/**
 * The locked methods of the application's beans. A class is inspected once, before its
 * first bean is created. All of its annotations are parsed and checked at that time, so
 * that mistakes are found before the first call.
 */
public final class LockedMethodSource implements LockDefinitions {

	private final DeclaredStrings strings;

	private final LockedMethodParser parser;

	private final LockAnnotations annotations = new LockAnnotations();

	private final Map<Class<?>, Map<Method, LockedMethod>> byClass = new ConcurrentHashMap<>();

	private final Map<String, Set<DeclarationSite>> jobsByName = new ConcurrentHashMap<>();

	private final Map<MethodClassKey, Optional<LockedMethod>> byCall = new ConcurrentHashMap<>();

	/**
	 * Creates a source.
	 * @param properties resolves <code>${...}</code> in names and durations
	 * @param beans provides the beans used in expressions; accessed when a call needs one
	 */
	public LockedMethodSource(PropertyResolver properties, BeanFactory beans) {
		this.strings = new DeclaredStrings(properties, beans);
		this.parser = new LockedMethodParser(this.strings, beans);
	}

	/**
	 * Returns the parser for attributes, which composed annotations use for their own.
	 * @return the parser
	 */
	public DeclaredStrings strings() {
		return this.strings;
	}

	@Override
	public Collection<LockDefinition> all() {
		return locks().map(DeclaredLock::definition)
			.sorted(Comparator.comparing(LockDefinition::name).thenComparing(LockDefinition::location))
			.toList();
	}

	/**
	 * Returns the locks of all classes that were inspected.
	 * @return the locks
	 */
	public Stream<DeclaredLock> locks() {
		// Beans of the same class or of its subclasses share the locks of its methods.
		return this.byClass.values()
			.stream()
			.flatMap((operations) -> operations.values().stream())
			.flatMap((operation) -> operation.locks().stream())
			.collect(Collectors.toMap(DeclaredLock::definition, (lock) -> lock, (one, same) -> one))
			.values()
			.stream();
	}

	/**
	 * Returns whether several jobs of the inspected classes have one lock name.
	 * @param name the name
	 * @return {@code true} if at least two have it
	 */
	public boolean isSharedByJobs(String name) {
		return this.jobsByName.getOrDefault(name, Set.of()).size() > 1;
	}

	/**
	 * Passes each inspected class to an action.
	 * @param action receives a class and its locked methods with their operations
	 */
	public void forEachClass(BiConsumer<Class<?>, Map<Method, LockedMethod>> action) {
		this.byClass.forEach(action);
	}

	/**
	 * Returns how a call is locked.
	 * @param method the method that is called
	 * @param targetClass the class that it is called on
	 * @return the operation, empty if the method is not locked
	 */
	public Optional<LockedMethod> find(Method method, Class<?> targetClass) {
		MethodClassKey call = new MethodClassKey(method, targetClass);
		Optional<LockedMethod> known = this.byCall.get(call);
		if (known == null) {
			known = Optional.ofNullable(of(targetClass).get(CalledMethod.of(method, targetClass)));
			this.byCall.put(call, known);
		}
		return known;
	}

	/**
	 * Returns how an intercepted call is locked.
	 * @param invocation the call
	 * @return the operation
	 */
	public LockedMethod of(MethodInvocation invocation) {
		Method method = invocation.getMethod();
		Object target = invocation.getThis();
		// This is the class that the pointcut matched. If the target itself is a proxy,
		// such as a repository, the annotations are on the interfaces of that proxy.
		Class<?> targetClass = (target != null) ? target.getClass() : method.getDeclaringClass();
		return find(method, targetClass)
			.orElseThrow(() -> new IllegalStateException("No lock is declared for " + method + " on its target "
					+ targetClass.getName() + ", although its proxy was created to lock it; it was not called"));
	}

	/**
	 * Returns the locked methods of a class. The first call inspects the class.
	 * @param beanClass the class
	 * @return the operations by method
	 * @throws InvalidLockDeclarationException if one of the declarations cannot work
	 */
	public Map<Method, LockedMethod> of(Class<?> beanClass) {
		List<InvalidLockDeclarationException> found = new ArrayList<>();
		Map<Method, LockedMethod> operations = inspect(beanClass, found::add);
		if (!found.isEmpty()) {
			throw InvalidLockDeclarationException.ofAll(found);
		}
		return operations;
	}

	/**
	 * Does the same without throwing, so that all errors can be reported together.
	 * @param beanClass the class
	 * @param mistakes receives the declarations that cannot work
	 * @return the other operations by method
	 */
	public Map<Method, LockedMethod> inspect(Class<?> beanClass, Consumer<InvalidLockDeclarationException> mistakes) {
		Class<?> type = ClassUtils.getUserClass(beanClass);
		if (!this.annotations.areAnywhereIn(type)) {
			return Map.of();
		}
		Map<Method, LockedMethod> known = this.byClass.get(type);
		if (known != null) {
			return known;
		}
		List<InvalidLockDeclarationException> found = new ArrayList<>(LockAnnotations.misplacedIn(type));
		Map<Method, LockedMethod> valid = new HashMap<>();
		for (Method method : CalledMethod.allOf(type)) {
			try {
				parse(method, type).ifPresent((operation) -> valid.put(method, operation));
			}
			catch (InvalidLockDeclarationException ex) {
				found.add(ex);
			}
		}
		known = Map.copyOf(valid);
		if (found.isEmpty()) {
			known.values().stream().filter(LockedMethod::job).forEach((job) -> addJob(job.locks().get(0)));
			this.byClass.put(type, known);
		}
		found.forEach(mistakes);
		return known;
	}

	private void addJob(DeclaredLock lock) {
		this.jobsByName.computeIfAbsent(lock.definition().name(), (name) -> ConcurrentHashMap.newKeySet())
			.add(lock.declaration());
	}

	private Optional<LockedMethod> parse(Method called, Class<?> type) {
		// The class of a lambda expression has a different name in each JVM, so it cannot
		// identify a lock.
		Method method = (ClassUtils.isLambdaClass(type)) ? ClassUtils.getInterfaceMethodIfPossible(called, type)
				: called;
		List<DistributedLock> locks = LockAnnotations.find(method, type);
		return (locks.isEmpty() || KotlinFunctions.isGeneratedOverload(method)) ? Optional.empty()
				: Optional.of(this.parser.parse(locks, method, type));
	}

}
