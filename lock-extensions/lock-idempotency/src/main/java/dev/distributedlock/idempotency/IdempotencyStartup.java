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
package dev.distributedlock.idempotency;

import java.lang.reflect.Field;
import java.lang.reflect.Parameter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import dev.distributedlock.interceptor.validation.SelfInvocations;
import dev.distributedlock.internal.concurrent.TimerThread;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.core.ResolvableType;

/**
 * If an application has idempotent methods, checks for their table at startup, and
 * deletes expired results soon afterwards and then hourly.
 */
final class IdempotencyStartup implements SmartInitializingSingleton, AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(IdempotencyStartup.class);

	private static final long FIRST_PURGE_NANOS = TimeUnit.SECONDS.toNanos(5);

	private final LockedMethodSource operations;

	private final ObjectProvider<IdempotentCalls> calls;

	private final SharedResultsReport sharedResults;

	private final ListenersCheck listeners;

	private final TimerThread timer;

	private volatile boolean closed;

	IdempotencyStartup(LockedMethodSource operations, ObjectProvider<IdempotentCalls> calls,
			SharedResultsReport sharedResults, ListenersCheck listeners, TimerThread timer) {
		this.operations = operations;
		this.calls = calls;
		this.sharedResults = sharedResults;
		this.listeners = listeners;
		this.timer = timer;
	}

	@Override
	public void afterSingletonsInstantiated() {
		Map<String, IdempotentMethod> methods = new HashMap<>();
		Map<Class<?>, List<IdempotentMethod>> byClass = new HashMap<>();
		this.operations.forEachClass((type, operations) -> operations.forEach(
				(called, operation) -> IdempotentMethod.of(operation, this.operations.strings()).ifPresent((method) -> {
					add(method, methods);
					byClass.computeIfAbsent(type, (key) -> new ArrayList<>()).add(method);
					rejectCalls(method, SelfInvocations.find(type, Map.of(called, operation)));
				})));
		if (methods.isEmpty()) {
			return;
		}
		methods.values().forEach(this.listeners::check);
		this.sharedResults.log(byClass);
		IdempotentCalls prepared = this.calls.getObject();
		methods.values().forEach(prepared.json()::checkType);
		methods.values().forEach(IdempotencyStartup::reportFields);
		// Registers all series up front.
		methods.keySet()
			.forEach((name) -> List.of("run", "repeated", "rejected")
				.forEach((outcome) -> prepared.outcomes().add(name, outcome, 0)));
		Duration retention = Collections.min(methods.values().stream().map(IdempotentMethod::retention).toList());
		Runnable purge = () -> prepared.expired().deleteIfDue(retention, () -> !this.closed);
		this.timer.after(FIRST_PURGE_NANOS, purge);
		this.timer.every(TimeUnit.HOURS.toNanos(1), purge);
	}

	private static void add(IdempotentMethod method, Map<String, IdempotentMethod> methods) {
		IdempotentMethod other = methods.putIfAbsent(method.name(), method);
		DeclarationSite site = method.lock().declaration();
		// Beans may inherit a method.
		if (other != null && !other.lock().declaration().method().equals(site.method())) {
			throw site.invalid("name", method.name(),
					"is also used by " + other.lock().declaration().qualifiedLocation()
							+ ", and calls with equal keys would get each other's results",
					"Give each method a unique name.");
		}
	}

	/** Only a warning, because this method may never get a value in such a field. */
	private static void reportFields(IdempotentMethod method) {
		DeclarationSite site = method.lock().declaration();
		for (Parameter parameter : site.method().getParameters()) {
			if (Messages.contentOf(parameter.getType()).isPresent()) {
				continue;
			}
			for (Field field : DataFields.of(parameter.getType()).fields()) {
				String path = parameter.getName() + "." + field.getName();
				IncomparableTypes.remedy(ResolvableType.forField(field))
					.filter((remedy) -> Collections.disjoint(method.ignored(), List.of(parameter.getName(), path)))
					.ifPresent((remedy) -> logger.warn(
							"Calls to {} will fail if '{}' is set, because it cannot be compared with that of a repeated call. {}",
							site.location(), path, remedy));
			}
		}
	}

	private static void rejectCalls(IdempotentMethod method, Set<String> itself) {
		if (!itself.isEmpty()) {
			throw method.lock()
				.declaration()
				.invalid("would run again for each repeated call, because its own class calls it, which bypasses the "
						+ "proxy: " + itself, "Move the method to another bean.");
		}
	}

	@Override
	public void close() {
		this.closed = true;
		this.timer.close();
	}

}
