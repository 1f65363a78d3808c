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

import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The calls that one method makes, and what is known about their arguments.
 *
 * @param owner the internal name of its class
 * @param name its name in the class file
 * @param descriptor its parameter and return types
 * @param access its modifiers
 * @param annotations the descriptors of its annotations
 * @param calls its calls, in the order of the code
 * @param branchEnds the positions in the calls that the previous call does not always
 * reach
 */
record MethodCode(String owner, String name, String descriptor, int access, List<String> annotations, List<Call> calls,
		BitSet branchEnds) {

	String signature() {
		return this.name + this.descriptor;
	}

	boolean is(int modifiers) {
		return (this.access & modifiers) != 0;
	}

	/** Identifies the method within the application. */
	String id() {
		return this.owner + "." + signature();
	}

	/** Returns whether a branch ends between two calls, as before an {@code else}. */
	boolean areInDifferentBranches(Call one, Call other) {
		int first = this.calls.indexOf(one);
		int second = this.calls.indexOf(other);
		return !this.branchEnds.get(Math.min(first, second) + 1, Math.max(first, second) + 1).isEmpty();
	}

	/** What an instruction does with its arguments. */
	enum Kind {

		/** Calls a method that a subclass may override. */
		VIRTUAL,

		/** Calls a static method, a constructor or a method of the superclass. */
		DIRECT,

		/** Puts a value into a field. */
		STORE,

		/** Returns a function to the caller. */
		RETURN

	}

	/**
	 * A call.
	 *
	 * @param kind how the method is selected
	 * @param owner the internal name of the type that the code calls it on
	 * @param name the name of the method
	 * @param descriptor its parameter and return types
	 * @param arguments the arguments, beginning with the receiver; for a lambda
	 * expression or a method reference, those that it captures
	 * @param deferredAs the source of its work if that runs later, otherwise {@code null}
	 */
	record Call(Kind kind, String owner, String name, String descriptor, List<Value> arguments,
			@Nullable Integer deferredAs) {

		String signature() {
			return this.name + this.descriptor;
		}

	}

	/**
	 * What is known about a value. A source is the position of a parameter, beginning
	 * with the receiver, or a number from {@link #FIRST_DEFERRED} for deferred work: a
	 * function, an object of an inner class or a publisher.
	 *
	 * @param parameter the position of the parameter that it certainly is, {@link #OUTER}
	 * or {@link #NONE}
	 * @param constant the value, if it is a literal
	 * @param sources what it may be or contain
	 */
	record Value(int parameter, @Nullable Object constant, Set<Integer> sources) {

		/** The enclosing object of an inner class. */
		static final int OUTER = -1;

		static final int NONE = -2;

		/** A method has at most 255 parameters. */
		static final int FIRST_DEFERRED = 256;

		static final Value UNKNOWN = new Value(NONE, null, Set.of());

		/** The literals {@code null}, 0 and -1. */
		static final Value NOTHING = new Value(NONE, 0, Set.of());

		/** Returns what is known after two branches have joined. */
		Value or(Value other) {
			return equals(other) ? this : new Value((this.parameter == other.parameter) ? this.parameter : NONE, null,
					union(Stream.of(this, other)));
		}

		/** Returns deferred work that contains some values. */
		static Value deferred(int source, List<Value> parts) {
			return new Value(NONE, null,
					union(Stream.concat(parts.stream(), Stream.of(new Value(NONE, null, Set.of(source))))));
		}

		private static Set<Integer> union(Stream<Value> values) {
			return values.flatMap((value) -> value.sources.stream()).collect(Collectors.toSet());
		}

	}

}
