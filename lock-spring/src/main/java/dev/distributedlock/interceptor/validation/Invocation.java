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

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.distributedlock.interceptor.validation.MethodCode.Call;
import dev.distributedlock.interceptor.validation.MethodCode.Kind;
import dev.distributedlock.interceptor.validation.MethodCode.Value;

import org.springframework.asm.Opcodes;

/**
 * A method that runs with the bean itself, not its proxy, among its arguments.
 *
 * @param method the method
 * @param bean the {@linkplain Value#parameter() parameters} that are the bean
 */
record Invocation(MethodCode method, Set<Integer> bean) {

	/** Returns the invocation of one of the bean's own methods. */
	static Invocation onBean(MethodCode method) {
		return new Invocation(method, Set.of(0));
	}

	boolean isOnBean(Call call) {
		return !call.arguments().isEmpty() && this.bean.contains(call.arguments().get(0).parameter());
	}

	/** Returns the method that a call runs, if it has access to the bean and is known. */
	Optional<Invocation> follow(Call call, BeanCode code) {
		Set<Integer> passed = passedBy(call);
		if (call.name().startsWith("<") || call.kind() == Kind.STORE || call.kind() == Kind.RETURN) {
			return Optional.empty();
		}
		if (this.bean.contains(Value.OUTER) && call.owner().equals(this.method.owner())) {
			passed.add(Value.OUTER);
			return code.declared(call.owner(), call.signature()).map((target) -> new Invocation(target, passed));
		}
		boolean known = isOnBean(call) || (call.kind() == Kind.DIRECT && !passed.isEmpty());
		return known ? code.target(call).map((target) -> new Invocation(target, passed)) : Optional.empty();
	}

	/**
	 * Returns the methods that others can call on an inner object that a call creates for
	 * the bean.
	 */
	Stream<Invocation> ofInnerObject(Call call, BeanCode code) {
		if (!call.name().equals("<init>") || call.deferredAs() == null || passedBy(call).isEmpty()
				|| call.owner().equals(this.method.owner())) {
			return Stream.empty();
		}
		Set<String> helpers = code.methodsOf(call.owner())
			.flatMap((caller) -> caller.calls()
				.stream()
				.filter((inner) -> inner.owner().equals(call.owner()) && !inner.signature().equals(caller.signature())))
			.map(Call::signature)
			.collect(Collectors.toSet());
		return code.methodsOf(call.owner())
			.filter((inner) -> !inner.is(Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC)
					&& !helpers.contains(inner.signature()))
			.map((inner) -> new Invocation(inner, Set.of(Value.OUTER)));
	}

	private Set<Integer> passedBy(Call call) {
		return IntStream.range(0, call.arguments().size())
			.filter((i) -> this.bean.contains(call.arguments().get(i).parameter()))
			.boxed()
			.collect(Collectors.toCollection(HashSet::new));
	}

}
