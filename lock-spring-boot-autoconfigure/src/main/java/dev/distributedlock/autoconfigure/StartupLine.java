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
package dev.distributedlock.autoconfigure;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import dev.distributedlock.LockSettings;
import dev.distributedlock.autoconfigure.store.StoreAddress;
import dev.distributedlock.definition.LockDefinition;
import dev.distributedlock.definition.LockDefinitions;
import dev.distributedlock.interceptor.SimilarNames;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreFeature;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ObjectProvider;

/**
 * Logs one line at startup with the store, its address, the name of this instance and the
 * declared locks. Does not wait for the store.
 */
final class StartupLine {

	private static final Logger logger = LoggerFactory.getLogger("dev.distributedlock.locks");

	private static final int NAMES = 10;

	private final String instance;

	private final Set<String> configured;

	private final ObjectProvider<StoreAddress> address;

	private final ObjectProvider<LockDefinitions> definitions;

	StartupLine(String instance, Set<String> configured, ObjectProvider<StoreAddress> address,
			ObjectProvider<LockDefinitions> definitions) {
		this.instance = instance;
		this.configured = configured;
		this.address = address;
		this.definitions = definitions;
	}

	void write(LockStore store) {
		String rest = this.address.stream().findFirst().map((address) -> " at " + address.describe()).orElse("")
				+ ", instance '" + this.instance + "', " + declared();
		if (store.traits().has(StoreFeature.PROBE)) {
			store.probe()
				.whenComplete(
						(facts, failure) -> write(store, (failure != null) ? " (not responding)" : facts(facts), rest));
		}
		else {
			write(store, "", rest);
		}
	}

	private static void write(LockStore store, String facts, String rest) {
		logger.info("Distributed locks: {}{}{}", store.name(), facts, rest);
	}

	private static String facts(Map<String, Object> facts) {
		Object version = facts.get("version");
		Object role = facts.get("role");
		String recovery = String.valueOf(facts.get("recovery"));
		return ((version != null) ? " " + version : "") + ((role != null) ? " (" + role + ")" : "")
				+ (recovery.startsWith("off") ? " (recovery " + recovery + ")" : "");
	}

	private String declared() {
		List<String> names = this.definitions.stream()
			.flatMap((some) -> some.all().stream())
			.map(LockDefinition::name)
			.distinct()
			.sorted()
			.toList();
		// Other names may be used programmatically.
		this.configured.stream()
			// The name as it appears in an environment variable.
			.filter((name) -> names.stream()
				.map(LockSettings::canonicalName)
				.noneMatch(LockSettings.canonicalName(name)::equals))
			.forEach((name) -> SimilarNames.find(name, names)
				.ifPresent((meant) -> logger.warn(
						"No lock is named '{}', so distributed-lock.locks.{} has no effect (did you mean '{}'?)", name,
						name, meant)));
		if (names.isEmpty()) {
			return "no lock declared";
		}
		return names.size() + " declared: " + names.stream().limit(NAMES).collect(Collectors.joining(", "))
				+ ((names.size() > NAMES) ? ", ..." : "");
	}

}
