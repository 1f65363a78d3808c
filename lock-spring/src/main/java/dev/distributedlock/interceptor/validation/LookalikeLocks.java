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
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.distributedlock.interceptor.declaration.DeclaredLock;
import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns about declarations that look like one lock, but do not exclude each other.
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
			.forEach(LookalikeLocks::reportTwoPlaces);
		Map<String, List<DeclaredLock>> joined = new TreeMap<>();
		this.operations.locks()
			.forEach((lock) -> SEPARATORS.stream()
				.map((separator) -> String.join(separator, lock.keyParts()))
				.distinct()
				.forEach((pattern) -> joined.computeIfAbsent(pattern, (same) -> new ArrayList<>()).add(lock)));
		joined.forEach(LookalikeLocks::reportTwoForms);
	}

	private static Map<String, List<DeclaredLock>> group(Stream<DeclaredLock> locks,
			Function<DeclaredLock, String> by) {
		return locks.collect(Collectors.groupingBy(by, TreeMap::new, Collectors.toList()));
	}

	private static void reportTwoPlaces(String name, List<DeclaredLock> locks) {
		List<String> inTransaction = locations(locks.stream().filter(DeclaredLock::inTransaction));
		if (!inTransaction.isEmpty() && inTransaction.size() < locks.size()) {
			logger.warn("The lock '{}' is scoped to the transaction of {}, but has a lease on other methods: they do "
					+ "NOT exclude each other. Use different names, or @DistributedLock(inTransaction = true) on all of them.",
					name, inTransaction);
		}
	}

	/** A colon separates the name from the key, but is escaped within either. */
	private static void reportTwoForms(String pattern, List<DeclaredLock> locks) {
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
			logger.warn(
					"The lock '{}' is divided into name and key in different ways by {}: they do NOT exclude "
							+ "each other. A name is not the same as a prefix in the key. Use the same name, without a "
							+ "separator at its end, and the same form of key on all of them.",
					pattern, String.join(" and ", apart));
		}
	}

	private static List<String> locations(Stream<DeclaredLock> locks) {
		return locks.map((lock) -> lock.definition().location()).sorted().toList();
	}

}
