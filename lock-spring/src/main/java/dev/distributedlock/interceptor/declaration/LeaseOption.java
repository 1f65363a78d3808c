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

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;

import dev.distributedlock.LockOptions;
import dev.distributedlock.LockSettings;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.LockMode;
import org.jspecify.annotations.Nullable;

/**
 * An option that only a lock with a lease has. A transaction-scoped lock rejects it, both
 * as an attribute and as a property.
 *
 * @param name the name, as an attribute is written
 * @param declared whether an annotation sets it
 * @param configured whether the properties of a lock name set it
 */
record LeaseOption(String name, Predicate<DistributedLock> declared, BiPredicate<LockSettings, String> configured) {

	private static final List<LeaseOption> ALL = List.of(
			new LeaseOption("mode", (lock) -> lock.mode() != LockMode.EXCLUSIVE, (settings, lock) -> false),
			new LeaseOption("permits", (lock) -> lock.permits() != 1,
					(settings, lock) -> Objects.requireNonNullElse(settings.permits(lock), 1) != 1),
			new LeaseOption("fair", DistributedLock::fair, (settings, lock) -> false),
			new LeaseOption("leaseTime", (lock) -> !lock.leaseTime().isEmpty(), isSet(LockOptions::leaseTime)),
			new LeaseOption("renew", (lock) -> false, isSet(LockOptions::renew)),
			new LeaseOption("maxHold", (lock) -> !lock.maxHold().isEmpty(), isSet(LockOptions::maxHold)),
			new LeaseOption("warnAfter", (lock) -> !lock.warnAfter().isEmpty(), isSet(LockOptions::warnAfter)),
			new LeaseOption("holdAtLeast", (lock) -> !lock.holdAtLeast().isEmpty(), isSet(LockOptions::holdAtLeast)));

	/** Returns the attributes that an annotation sets. */
	static List<String> attributes(DistributedLock lock) {
		return ALL.stream().filter((option) -> option.declared.test(lock)).map(LeaseOption::name).toList();
	}

	/** Returns the properties that are set for a lock name. */
	static List<String> properties(LockSettings settings, String lock) {
		String prefix = "distributed-lock.locks" + (lock.matches("[\\w-]+") ? "." + lock + "." : "[" + lock + "].");
		return ALL.stream()
			.filter((option) -> option.configured.test(settings, lock))
			.map((option) -> prefix + option.name.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT))
			.toList();
	}

	private static BiPredicate<LockSettings, String> isSet(Function<LockOptions, @Nullable Object> option) {
		return (settings, lock) -> option.apply(settings.configured(lock)) != null;
	}

}
