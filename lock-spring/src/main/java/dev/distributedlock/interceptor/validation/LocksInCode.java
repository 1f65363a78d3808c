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

import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.distributedlock.interceptor.validation.MethodCode.Call;
import dev.distributedlock.interceptor.validation.MethodCode.Kind;

import org.springframework.asm.Opcodes;

/**
 * Recognizes the locks that a method takes in its code, or has somebody else take for the
 * work that it passes on.
 */
final class LocksInCode {

	private static final Pattern API = Pattern.compile(
			"dev/distributedlock/(\\w+/)?(Lock(Operations|Template|Registry|Context|Leases?)|ReactiveLockContext)");

	/** The part of the API that uses a lock without acquiring it. */
	private static final Pattern HELD_LOCK = Pattern
		.compile("dev/distributedlock/(\\w+/)?((Reactive)?LockContext|LockLeases?)");

	/** Matches the Kotlin extensions, and the application's own helpers. */
	private static final Pattern USES_API = Pattern
		.compile("\\(.*Ldev/distributedlock/LockRequest;.*\\).*|.*\\)Ldev/distributedlock/LockLeases?;");

	/** The methods of other locks, such as {@code tryLock} and {@code executeLocked}. */
	private static final Pattern LOCKING = Pattern
		.compile("(un)?lock([A-Z].*)?|(tryA|a)cquire.*|(?!is|has|set|lambda).*Lock(ed)?");

	private static final Pattern ASYNCHRONOUS = Pattern
		.compile("java/util/Timer|.*(Executor|Scheduler|Future|CompletionStage|ForkJoin|Thread)\\w*");

	/** Anything may be behind such an interface. */
	private static final Pattern FUNCTION = Pattern.compile("(java/util/function|kotlin/jvm/functions)/.*");

	private static final int MAX_DEPTH = 4;

	private final BeanCode code;

	LocksInCode(BeanCode code) {
		this.code = code;
	}

	/**
	 * Returns the protection of all calls in a method, including what it inherits from
	 * its caller.
	 */
	Protection within(Invocation invocation, Protection inherited, Predicate<Call> isLocked) {
		MethodCode method = invocation.method();
		// The annotation of another library, as during a migration.
		boolean annotated = method.annotations().stream().anyMatch((type) -> type.matches(".*Lock[^/$]*"));
		Protection found = annotated ? inherited.and(Protection.POSSIBLE) : inherited;
		boolean required = false;
		for (Call call : method.calls()) {
			if (HELD_LOCK.matcher(call.owner()).matches()) {
				required |= call.name().equals("current") || call.owner().contains("/LockLease");
				found = found.and(Protection.POSSIBLE);
			}
			else if (usesApi(call)) {
				found = found.and(takesWork(call) ? Protection.POSSIBLE : Protection.inCode(names(method)));
			}
			else if (!isLocked.test(call) && mayAcquire(invocation, call, isLocked, MAX_DEPTH)) {
				found = found.and(Protection.POSSIBLE);
			}
		}
		return required ? found.required() : found;
	}

	private boolean mayAcquire(Invocation caller, Call call, Predicate<Call> isLocked, int depth) {
		Optional<Invocation> helper = caller.follow(call, this.code);
		if (helper.isEmpty()) {
			return usesApi(call) ? !takesWork(call) : LOCKING.matcher(call.name()).matches();
		}
		return depth > 0 && call.deferredAs() == null && !isLocked.test(call)
				&& helper.get()
					.method()
					.calls()
					.stream()
					.anyMatch((next) -> mayAcquire(helper.get(), next, isLocked, depth - 1));
	}

	/**
	 * Returns the protection of deferred work, which depends on who receives it.
	 * @param source the work
	 * @param around the protection of the method that creates it
	 */
	Protection of(int source, Invocation invocation, Protection around) {
		return of(source, invocation, around, MAX_DEPTH);
	}

	private Protection of(int source, Invocation invocation, Protection around, int depth) {
		Protection added = Protection.NONE;
		boolean later = false;
		for (Call call : invocation.method().calls()) {
			for (int i = 0; i < call.arguments().size(); i++) {
				if (call.arguments().get(i).sources().contains(source)) {
					added = added.and(addedBy(call, i, invocation, depth));
					later |= call.kind() == Kind.STORE || ASYNCHRONOUS.matcher(call.owner()).matches();
				}
			}
		}
		return (later ? around.later() : around).and(added);
	}

	private Protection addedBy(Call receiver, int position, Invocation caller, int depth) {
		if (usesApi(receiver)) {
			return Protection.inCode(names(caller.method()));
		}
		if (receiver.kind() == Kind.RETURN) {
			// The result of a helper is not followed to where it is used.
			return caller.method().is(Opcodes.ACC_PUBLIC) ? Protection.NONE : Protection.POSSIBLE;
		}
		Optional<Invocation> helper = caller.follow(receiver, this.code);
		if (helper.isPresent() && depth > 0) {
			return of(position, helper.get(), within(helper.get(), Protection.NONE, (call) -> false), depth - 1);
		}
		boolean known = BeanCode.isPlatform(receiver.owner())
				&& (position == 0 || !FUNCTION.matcher(receiver.owner()).matches());
		return known ? Protection.NONE : Protection.POSSIBLE;
	}

	private static boolean usesApi(Call call) {
		return API.matcher(call.owner()).matches() || USES_API.matcher(call.descriptor()).matches();
	}

	/**
	 * Returns whether a call runs a function under a lock, instead of returning a lease.
	 */
	private static boolean takesWork(Call call) {
		return call.descriptor().matches("\\(.*(/LockOperations\\$|/functions?/|/Runnable;|/Callable;).*\\).*")
				&& call.descriptor().contains("/LockRequest;");
	}

	/** Returns the names in the requests that a method creates. */
	private static Set<String> names(MethodCode method) {
		Set<String> names = method.calls()
			.stream()
			.filter((call) -> call.owner().equals("dev/distributedlock/LockRequest") && call.name().equals("of")
					&& !call.arguments().isEmpty())
			.map((call) -> (call.arguments().get(0).constant() instanceof String name) ? name : Protection.ANY_NAME)
			.collect(Collectors.toSet());
		return names.isEmpty() ? Set.of(Protection.ANY_NAME) : names;
	}

}
