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

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.interceptor.declaration.DeclaredLock;
import dev.distributedlock.interceptor.declaration.LockedByRow;
import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import dev.distributedlock.internal.Guides;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.asm.Opcodes;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * Finds declarations that look like one lock, but do not exclude each other. Rejects them
 * if they are certainly meant as one, and warns otherwise.
 */
final class LookalikeLocks implements StartupCheck {

	private static final Logger logger = LoggerFactory.getLogger(LookalikeLocks.class);

	/** What an aspect may have put between a prefix and a key. */
	private static final List<String> SEPARATORS = List.of(":", "", "_", "-", ".", "/", "#");

	private final LockedMethodSource operations;

	LookalikeLocks(LockedMethodSource operations) {
		this.operations = operations;
	}

	@Override
	public void check(DeclarationErrors mistakes) {
		group(this.operations.locks().filter(DeclaredLock::named), (lock) -> lock.definition().name())
			.forEach((name, locks) -> checkPlaces(name, locks, mistakes));
		Map<String, List<DeclaredLock>> joined = new TreeMap<>();
		this.operations.locks()
			.forEach((lock) -> SEPARATORS.stream()
				.map((separator) -> String.join(separator, lock.keyParts()))
				.distinct()
				.forEach((pattern) -> joined.computeIfAbsent(pattern, (same) -> new ArrayList<>()).add(lock)));
		joined.forEach((pattern, locks) -> checkForms(pattern, locks, mistakes));
	}

	private static Map<String, List<DeclaredLock>> group(Stream<DeclaredLock> locks,
			Function<DeclaredLock, String> by) {
		return locks.collect(Collectors.groupingBy(by, TreeMap::new, Collectors.toList()));
	}

	private static void checkPlaces(String name, List<DeclaredLock> all, DeclarationErrors mistakes) {
		// A method that declares both kinds excludes all others.
		List<DeclaredLock> locks = all.stream()
			.filter((lock) -> all.stream()
				.noneMatch((other) -> other.inTransaction() != lock.inTransaction()
						&& other.declaration().method().equals(lock.declaration().method())))
			.toList();
		List<String> inTransaction = locations(locks.stream().filter(DeclaredLock::inTransaction));
		List<String> withLease = locations(locks.stream().filter((lock) -> !lock.inTransaction()));
		if (inTransaction.isEmpty() || withLease.isEmpty()) {
			return;
		}
		report(locks, areAlternatives(locks), name,
				"is scoped to the transaction of " + inTransaction + ", but has a lease on " + withLease
						+ ": they do NOT exclude each other",
				"Use different names, or @DistributedLock(inTransaction = true) on all of them.", mistakes);
	}

	/**
	 * A lease around a call of the transaction-scoped lock is correct. That is only ruled
	 * out if one class has all of these locks, and never calls the methods of the latter.
	 */
	private static boolean areAlternatives(List<DeclaredLock> locks) {
		if (locks.stream().map(DeclaredLock::keyParts).distinct().count() > 1) {
			return false;
		}
		Set<String> inner = locks.stream()
			.filter(DeclaredLock::inTransaction)
			.map((lock) -> lock.declaration().method().getName())
			.collect(Collectors.toSet());
		return locks.stream()
			.map((lock) -> lock.declaration().type())
			.filter((type) -> locks.stream()
				.allMatch((lock) -> lock.declaration().method().getDeclaringClass().isAssignableFrom(type)))
			.anyMatch((type) -> new BeanCode(type).methods()
				.filter((method) -> !method.is(Opcodes.ACC_BRIDGE)
						&& !inner.contains(method.name().split("\\$", -1)[0]))
				.flatMap((method) -> method.calls().stream())
				.noneMatch((call) -> inner.contains(call.name().split("\\$", -1)[0])));
	}

	/** A colon separates the name from the key, but is escaped within either. */
	private static void checkForms(String pattern, List<DeclaredLock> locks, DeclarationErrors mistakes) {
		Collection<List<DeclaredLock>> forms = group(locks.stream(), (lock) -> lock.keyParts().toString()).values();
		List<String> all = locations(locks.stream());
		// A method that declares all forms excludes all others.
		List<String> apart = forms.stream()
			.map((form) -> locations(form.stream()
				.filter((lock) -> Collections.frequency(all, lock.definition().location()) < forms.size())))
			.filter((methods) -> !methods.isEmpty())
			.map(List::toString)
			.toList();
		if (apart.size() > 1) {
			report(locks, !mayBeUnrelated(pattern, locks), pattern,
					"is divided into name and key in different ways by " + String.join(" and ", apart)
							+ ": they do NOT exclude each other",
					"A name is not the same as a prefix in the key. Use the same name, without a separator at its end, and the same form of key on all of them. "
							+ "If they are meant to be different locks, give them unrelated names. See " + Guides.URL
							+ "migration/README.md#one-form-for-each-key",
					mistakes);
		}
	}

	/**
	 * The names 'order' and 'order-item' may be two locks, although their keys give the
	 * same text.
	 */
	private static boolean mayBeUnrelated(String pattern, List<DeclaredLock> locks) {
		return !pattern.contains(":") && locks.stream().allMatch(DeclaredLock::named)
				&& locks.stream()
					.map((lock) -> lock.definition().name().replaceFirst("[-_./#]+$", ""))
					.distinct()
					.count() > 1;
	}

	private static void report(List<DeclaredLock> locks, boolean certain, String lock, String problem, String remedy,
			DeclarationErrors mistakes) {
		List<DeclarationSite> sites = locks.stream()
			.map(DeclaredLock::declaration)
			.sorted(Comparator.comparing(DeclarationSite::qualifiedLocation))
			.toList();
		// The name of an idempotent method identifies results, not shared data.
		if (certain && locks.stream()
			.noneMatch((declared) -> declared.inTransaction()
					&& AnnotatedElementUtils.isAnnotated(declared.declaration().method(), LockedByRow.class))) {
			mistakes.add(sites.get(0).invalid("the lock '" + lock + "'", problem, remedy));
		}
		else {
			logger.warn("The lock '{}' {}. {}", lock, problem, remedy);
		}
	}

	private static List<String> locations(Stream<DeclaredLock> locks) {
		return locks.map((lock) -> lock.definition().location()).sorted().toList();
	}

}
