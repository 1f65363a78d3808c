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
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.interceptor.TypeHierarchy;
import dev.distributedlock.interceptor.declaration.LockedMethod;
import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;

/**
 * Warns about locks that do not suit the framework that calls their method. Frameworks
 * are recognized by type name, because most of them are not on an application's
 * classpath.
 */
final class CallersReport implements StartupCheck {

	private static final Logger logger = LoggerFactory.getLogger(CallersReport.class);

	private static final Set<String> BATCH_STEPS = Set.of("org.springframework.batch.core.step.tasklet.Tasklet",
			"org.springframework.batch.item.ItemWriter", "org.springframework.batch.infrastructure.item.ItemWriter");

	private final LockedMethodSource operations;

	CallersReport(LockedMethodSource operations) {
		this.operations = operations;
	}

	@Override
	public void check(DeclarationErrors mistakes) {
		Set<String> skipping = new TreeSet<>();
		Set<String> responding = new TreeSet<>();
		this.operations.forEachClass((type, locked) -> locked.forEach((method, operation) -> {
			if (operation.whenBusy().skips() && !operation.job()) {
				messageListener(method).or(() -> eventListener(method))
					.or(() -> batchStep(method, type))
					.ifPresent((caller) -> skipping.add(operation.location() + " (" + caller + ")"));
			}
			if (respondsThroughObserver(method, operation)) {
				responding.add(operation.location());
			}
		}));
		if (!skipping.isEmpty()) {
			logger.warn("These methods are skipped when their lock is busy: {}. Their caller treats a normal "
					+ "return as success, so the message, event or step is lost. Make them wait for the lock "
					+ "(waitTime) and throw (whenBusy = THROW).", skipping);
		}
		if (!responding.isEmpty()) {
			logger.warn("These locked methods respond through a StreamObserver: {}. The client gets the response "
					+ "before the lock is checked and the transaction commits, and is not notified of a lost lock. "
					+ "Move the lock to a method of another bean that returns the result.", responding);
		}
	}

	private static boolean respondsThroughObserver(Method method, LockedMethod operation) {
		return !operation.job() && Arrays.stream(method.getParameterTypes())
			.flatMap((parameter) -> TypeHierarchy.of(parameter).stream())
			.anyMatch((parameter) -> parameter.getName().equals("io.grpc.stub.StreamObserver"));
	}

	/** Returns the annotation of a message listener, as written in the source. */
	static Optional<String> messageListener(Method method) {
		return DeclarationSite.messageListener(method).map(CallersReport::written);
	}

	/**
	 * Spring's own events, such as startup events, occur on every instance, so it may be
	 * intended that only one instance handles them.
	 */
	private static Optional<String> eventListener(Method method) {
		MergedAnnotation<EventListener> listener = MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY)
			.get(EventListener.class);
		if (!listener.isPresent()) {
			return Optional.empty();
		}
		Class<?>[] declared = listener.getClassArray("classes");
		boolean ofSpring = Arrays.stream((declared.length > 0) ? declared : method.getParameterTypes())
			.anyMatch((event) -> event.getName().startsWith("org.springframework."));
		return ofSpring ? Optional.empty() : Optional.of(written(listener));
	}

	private static Optional<String> batchStep(Method method, Class<?> type) {
		return TypeHierarchy.of(type)
			.stream()
			.filter((contract) -> BATCH_STEPS.contains(contract.getName())
					&& Arrays.stream(contract.getMethods()).anyMatch((step) -> step.getName().equals(method.getName())))
			.findFirst()
			.map(Class::getSimpleName);
	}

	private static String written(MergedAnnotation<?> annotation) {
		return "@" + annotation.getRoot().getType().getSimpleName();
	}

}
