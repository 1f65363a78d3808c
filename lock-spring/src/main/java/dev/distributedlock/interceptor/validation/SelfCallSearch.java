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
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.distributedlock.interceptor.CalledMethod;
import dev.distributedlock.interceptor.KotlinFunctions;
import dev.distributedlock.interceptor.declaration.ContainerMethods;
import dev.distributedlock.interceptor.declaration.LockedMethod;
import dev.distributedlock.interceptor.validation.MethodCode.Call;
import dev.distributedlock.interceptor.validation.MethodCode.Value;
import org.jspecify.annotations.Nullable;

import org.springframework.asm.Opcodes;
import org.springframework.asm.Type;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * Finds the calls that a bean makes to its own locked methods. Starts at each method that
 * others can call, and follows the bean through helpers, lambda expressions and inner
 * classes.
 */
final class SelfCallSearch {

	/** With these, a method is certainly called from outside its class. */
	private static final List<String> ENTRY_POINTS = List.of("org.springframework.scheduling.annotation.Scheduled",
			"org.springframework.context.event.EventListener", "org.springframework.web.bind.annotation.RequestMapping",
			"org.springframework.messaging.handler.annotation.MessageMapping");

	/** Their default methods, such as {@code Function.andThen()}, are rarely used. */
	private static final Pattern UNUSED_DEFAULTS = Pattern.compile("(java|org\\.springframework\\.core)\\..*");

	private final Class<?> type;

	private final Set<String> callbacks;

	private final BeanCode code;

	private final LocksInCode locks;

	private final Map<String, LockedMethod> bySignature = new HashMap<>();

	/** For each method that another one reaches, whether that may happen under a lock. */
	private final Map<String, Boolean> helpers = new HashMap<>();

	/**
	 * Creates a search.
	 * @param type the class of the bean
	 * @param locked its locked methods
	 * @param callbacks the names of its init and destroy methods
	 */
	SelfCallSearch(Class<?> type, Map<Method, LockedMethod> locked, Set<String> callbacks) {
		this.type = type;
		this.callbacks = callbacks;
		this.code = new BeanCode(type);
		this.locks = new LocksInCode(this.code);
		// A generic supertype calls the method with a different signature.
		locked.forEach((method, operation) -> Stream.concat(Stream.of(method), CalledMethod.overriddenBy(method, type))
			.forEach((each) -> this.bySignature.put(each.getName() + Type.getMethodDescriptor(each), operation)));
	}

	List<SelfCall> run() {
		// An interface-based proxy, such as a repository, also intercepts the calls made
		// by default methods.
		if (this.bySignature.isEmpty() || this.type.isInterface() || Proxy.isProxyClass(this.type)) {
			return List.of();
		}
		List<Walk> walks = new ArrayList<>();
		this.code.methods()
			.filter((method) -> method.name().equals("<init>") && usesBean(method))
			.forEach((constructor) -> walks.add(new Walk(constructor, null)));
		for (Method method : CalledMethod.allOf(this.type)) {
			this.code.of(method)
				.filter((body) -> usesBean(body) && runsOnBean(method))
				.ifPresent((body) -> walks.add(new Walk(body, method)));
		}
		walks.forEach(Walk::run);
		return walks.stream().flatMap(Walk::calls).toList();
	}

	/**
	 * A final method runs on the proxy, so its calls are locked. Only an annotation makes
	 * others call a private one.
	 */
	private static boolean runsOnBean(Method method) {
		int modifiers = method.getModifiers();
		Class<?> declaring = method.getDeclaringClass();
		return !method.isSynthetic() && !Modifier.isStatic(modifiers)
				&& (Modifier.isPrivate(modifiers) ? ContainerMethods.isCallback(method) : !Modifier.isFinal(modifiers))
				&& !(declaring.isInterface() && UNUSED_DEFAULTS.matcher(declaring.getName()).matches());
	}

	/** Spares most methods the search, which would slow down startup. */
	private boolean usesBean(MethodCode method) {
		Invocation invocation = Invocation.onBean(method);
		return method.calls()
			.stream()
			.anyMatch((call) -> (invocation.isOnBean(call) && lockedTarget(call) != null)
					|| invocation.follow(call, this.code).isPresent()
					|| invocation.ofInnerObject(call, this.code).findAny().isPresent());
	}

	private @Nullable LockedMethod lockedTarget(Call call) {
		LockedMethod callee = this.bySignature.get(call.signature());
		return (callee != null && this.code.target(call)
			.filter((target) -> target.is(Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC))
			.isEmpty()) ? callee : null;
	}

	/** What is known about the lock during a call. */
	enum Verdict {

		/** The caller holds it, or does not need it. */
		HARMLESS,

		/** The caller may hold some lock, or may not need one. */
		DOUBTFUL,

		/** No lock is in sight. */
		UNLOCKED

	}

	/**
	 * A call that bypasses the proxy.
	 *
	 * @param text the caller and the called method
	 * @param callee the called method
	 * @param verdict what is known about its lock
	 */
	record SelfCall(String text, LockedMethod callee, Verdict verdict) {
	}

	/** The search from one method or constructor. */
	private final class Walk {

		private final MethodCode start;

		private final @Nullable Method method;

		private final String name;

		private final @Nullable LockedMethod declared;

		private final boolean callback;

		private final Set<List<Object>> seen = new HashSet<>();

		private final List<SelfCall> found = new ArrayList<>();

		private Walk(MethodCode start, @Nullable Method method) {
			this.start = start;
			this.method = method;
			this.name = (method != null) ? KotlinFunctions.sourceName(method) + "()" : "the constructor";
			this.declared = SelfCallSearch.this.bySignature.get(start.signature());
			this.callback = method == null || ContainerMethods.isCallback(method)
					|| SelfCallSearch.this.callbacks.contains(method.getName());
		}

		private void run() {
			visit(Invocation.onBean(this.start), atStart(), "");
		}

		private Protection atStart() {
			if (this.declared != null) {
				return Protection.of(this.declared);
			}
			// The application may never use a method that it inherits from a library.
			if (BeanCode.isPlatform(this.start.owner())) {
				return Protection.POSSIBLE;
			}
			return this.callback ? Protection.CALLBACK : Protection.NONE;
		}

		private void visit(Invocation invocation, Protection inherited, String through) {
			if (!this.seen.add(List.of(invocation.method().id(), invocation.bean(), inherited))) {
				return;
			}
			BeanCode code = SelfCallSearch.this.code;
			LocksInCode locks = SelfCallSearch.this.locks;
			Protection around = locks.within(invocation, inherited, (call) -> lockedTarget(call) != null);
			for (Call call : invocation.method().calls()) {
				Integer work = call.deferredAs();
				Protection protection = (work != null) ? locks.of(work, invocation, around) : around;
				LockedMethod callee = invocation.isOnBean(call) ? lockedTarget(call) : null;
				// Recursion and super calls continue under the same lock.
				if (callee != null && !callee.equals(this.declared)) {
					add(call, callee, isFallback(call, invocation) ? protection.and(Protection.POSSIBLE) : protection,
							through);
				}
				else {
					invocation.follow(call, code).ifPresent((helper) -> visitHelper(helper, protection, through));
					invocation.ofInnerObject(call, code).forEach((inner) -> visit(inner, protection, through));
				}
			}
		}

		/** A method may call itself only where it has no proxy, as in a unit test. */
		private boolean isFallback(Call call, Invocation invocation) {
			return invocation.method()
				.calls()
				.stream()
				.anyMatch((other) -> other.signature().equals(call.signature())
						&& SelfCallSearch.this.code.isInHierarchy(other.owner()) && !invocation.isOnBean(other)
						&& invocation.method().areInDifferentBranches(call, other));
		}

		private void visitHelper(Invocation helper, Protection protection, String through) {
			MethodCode target = helper.method();
			if (!target.id().equals(this.start.id())) {
				SelfCallSearch.this.helpers.merge(target.id(), protection.leavesDoubt(), Boolean::logicalOr);
			}
			boolean inSource = !target.name().contains("$") && !target.name().equals(this.start.name())
					&& !helper.bean().contains(Value.OUTER);
			visit(helper, protection, inSource ? " through " + target.name() + "()" : through);
		}

		private void add(Call call, LockedMethod callee, Protection protection, String through) {
			String called = KotlinFunctions.sourceName(callee.locks().get(0).declaration().method());
			Verdict verdict = (protection.covers(callee) || isWarmUp(call, callee)) ? Verdict.HARMLESS
					: protection.leavesDoubt() ? Verdict.DOUBTFUL : Verdict.UNLOCKED;
			this.found.add(new SelfCall(this.name + " calls " + called + through, callee, verdict));
		}

		/**
		 * A callback that passes only {@code null}, 0 or -1 as the key works on no real
		 * data.
		 */
		private boolean isWarmUp(Call call, LockedMethod callee) {
			return this.callback && call.arguments().size() > 1
					&& call.arguments().stream().skip(1).allMatch(Value.NOTHING::equals)
					&& callee.locks().stream().allMatch((lock) -> lock.keys().pattern().contains("*"));
		}

		/**
		 * Requires that all walks have run, because they show which methods are helpers.
		 */
		private Stream<SelfCall> calls() {
			Boolean underLock = SelfCallSearch.this.helpers.get(this.start.id());
			if (underLock == null || this.declared != null || this.callback || isEntryPoint()) {
				return this.found.stream();
			}
			// Its callers are in the type hierarchy, and have their own verdicts.
			if (this.start.is(Opcodes.ACC_PROTECTED)) {
				return Stream.empty();
			}
			return this.found.stream()
				.map((call) -> (underLock && call.verdict() == Verdict.UNLOCKED)
						? new SelfCall(call.text(), call.callee(), Verdict.DOUBTFUL) : call);
		}

		private boolean isEntryPoint() {
			Method entry = this.method;
			return entry != null && ENTRY_POINTS.stream()
				.anyMatch((annotation) -> AnnotatedElementUtils.isAnnotated(entry, annotation));
		}

	}

}
