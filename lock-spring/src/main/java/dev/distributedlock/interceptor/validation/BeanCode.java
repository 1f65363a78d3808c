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

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.distributedlock.interceptor.TypeHierarchy;
import dev.distributedlock.interceptor.validation.MethodCode.Call;
import dev.distributedlock.interceptor.validation.MethodCode.Kind;
import dev.distributedlock.internal.Safeguard;
import org.jspecify.annotations.Nullable;

import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;

/**
 * The code that a bean can run: that of its type hierarchy, and of the classes that it
 * calls.
 */
final class BeanCode {

	private static final Safeguard inspection = new Safeguard(
			"Calls that bypass the proxy of a locked method may not be reported");

	/** Libraries that run what they are given, without a distributed lock. */
	private static final Pattern PLATFORM = Pattern.compile(
			"(javax?|jakarta|kotlinx?|reactor|org/(springframework|slf4j)|io/(reactivex|micrometer|github/resilience4j))/.*");

	private final Class<?> type;

	private final Map<String, Class<?>> hierarchy = new LinkedHashMap<>();

	private final Map<String, Map<String, MethodCode>> classes = new HashMap<>();

	BeanCode(Class<?> type) {
		this.type = type;
		TypeHierarchy.of(type).forEach((level) -> this.hierarchy.put(Type.getInternalName(level), level));
	}

	static boolean isPlatform(String owner) {
		return PLATFORM.matcher(owner).matches();
	}

	boolean isInHierarchy(String owner) {
		return this.hierarchy.containsKey(owner);
	}

	/** Returns the methods of the bean's class and of its supertypes. */
	Stream<MethodCode> methods() {
		return this.hierarchy.keySet().stream().flatMap(this::methodsOf);
	}

	Stream<MethodCode> methodsOf(String owner) {
		return read(owner).values().stream();
	}

	Optional<MethodCode> of(Method method) {
		return declared(Type.getInternalName(method.getDeclaringClass()),
				method.getName() + Type.getMethodDescriptor(method));
	}

	Optional<MethodCode> declared(String owner, String signature) {
		return Optional.ofNullable(read(owner).get(signature));
	}

	/**
	 * Returns the method that runs if the bean is the receiver or an argument of a static
	 * method.
	 */
	Optional<MethodCode> target(Call call) {
		Class<?> owner = this.hierarchy.get(call.owner());
		if (owner == null && call.kind() == Kind.DIRECT) {
			return isPlatform(call.owner()) ? Optional.empty() : declared(call.owner(), call.signature());
		}
		return Optional.ofNullable(owner)
			.flatMap((known) -> declared(call.owner(), call.signature()))
			.filter((method) -> method.is(Opcodes.ACC_PRIVATE))
			.or(() -> inherited((owner != null && call.kind() == Kind.DIRECT) ? owner : this.type, call.signature()));
	}

	private Optional<MethodCode> inherited(Class<?> from, String signature) {
		return TypeHierarchy.of(from)
			.stream()
			.filter((level) -> declared(Type.getInternalName(level), signature).isPresent())
			.reduce((found, next) -> found.isAssignableFrom(next) ? next : found)
			.flatMap((level) -> declared(Type.getInternalName(level), signature));
	}

	private Map<String, MethodCode> read(String owner) {
		return this.classes.computeIfAbsent(owner, (name) -> {
			try (InputStream file = this.type.getResourceAsStream("/" + name + ".class")) {
				return (file != null) ? read(new ClassReader(file)) : Map.of();
			}
			// A class file that is newer than the reader supports.
			catch (IOException | RuntimeException | LinkageError ex) {
				inspection.failed(ex);
				return Map.of();
			}
		});
	}

	private static Map<String, MethodCode> read(ClassReader file) {
		Map<String, MethodCode> methods = new LinkedHashMap<>();
		// It only resumes the suspending function that has created it.
		if ("kotlin/coroutines/jvm/internal/ContinuationImpl".equals(file.getSuperName())) {
			return methods;
		}
		file.accept(new ClassVisitor(SpringAsmInfo.ASM_VERSION) {

			@Override
			public MethodVisitor visitMethod(int access, String name, String descriptor, @Nullable String signature,
					String @Nullable [] exceptions) {
				MethodCode method = new MethodCode(file.getClassName(), name, descriptor, access, new ArrayList<>(),
						new ArrayList<>(), new BitSet());
				methods.put(method.signature(), method);
				return new CallRecorder(method);
			}

		}, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
		return methods;
	}

}
