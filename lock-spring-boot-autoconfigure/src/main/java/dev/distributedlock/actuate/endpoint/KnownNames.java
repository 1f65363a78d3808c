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
package dev.distributedlock.actuate.endpoint;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.definition.LockDefinition;
import org.jspecify.annotations.Nullable;

/**
 * The lock names that this instance knows. A key read from a store starts with the lock
 * name. If the lock is unnamed, however, the first part of the key may be personal data.
 * That part is therefore shown as a name only if it is a known name.
 */
final class KnownNames {

	private final Map<String, String> names = new HashMap<>();

	KnownNames(List<LockDefinition> definitions, Stream<String> names) {
		names.forEach((name) -> this.names.put(LockKey.of(name).value(), name));
		for (LockDefinition definition : definitions) {
			if (definition.prefix() != null) {
				this.names.put(definition.prefix().value(), definition.name());
			}
		}
	}

	/** Returns the name of a lock, {@code null} if it is not known. */
	@Nullable String nameOf(LockKey key) {
		int end = key.value().indexOf(':');
		return this.names.get((end < 0) ? key.value() : key.value().substring(0, end));
	}

	/** Returns the identity of a lock for display, without a name if it is not known. */
	String identity(LockKey key, LockKeyDisplay display) {
		String name = nameOf(key);
		return (name != null) ? display.identity(name, key) : display.text(key);
	}

}
