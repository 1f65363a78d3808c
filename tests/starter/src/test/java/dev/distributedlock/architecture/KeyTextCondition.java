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
package dev.distributedlock.architecture;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockKeyDisplay;

import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.Type;

/**
 * Requires that a class does not convert a {@link LockKey} to a string by itself. Keys
 * may be personal data, and {@link LockKeyDisplay} decides how they are shown.
 */
final class KeyTextCondition extends ArchCondition<JavaClass> {

	KeyTextCondition() {
		super("show keys through their display");
	}

	@Override
	public void check(JavaClass type, ConditionEvents events) {
		try (InputStream file = type.getSource().orElseThrow().getUri().toURL().openStream()) {
			new ClassReader(file.readAllBytes()).accept(new ClassVisitor(Opcodes.ASM9) {

				@Override
				public MethodVisitor visitMethod(int access, String method, String descriptor, String signature,
						String[] exceptions) {
					String violation = type.getName() + "." + method + " makes text of a key";
					return new KeyFollower(access, descriptor,
							() -> events.add(SimpleConditionEvent.violated(type, violation)));
				}

			}, ClassReader.SKIP_DEBUG);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Tracks keys from parameters, fields, methods and variables to the place where they
	 * are converted to strings.
	 */
	private static final class KeyFollower extends MethodVisitor {

		private static final String KEY = Type.getDescriptor(LockKey.class);

		private final Set<Integer> variables = new HashSet<>();

		private final Runnable found;

		private boolean keyOnTop;

		private KeyFollower(int access, String descriptor, Runnable found) {
			super(Opcodes.ASM9);
			this.found = found;
			int variable = ((access & Opcodes.ACC_STATIC) != 0) ? 0 : 1;
			for (Type parameter : Type.getArgumentTypes(descriptor)) {
				if (parameter.getDescriptor().equals(KEY)) {
					this.variables.add(variable);
				}
				variable += parameter.getSize();
			}
		}

		@Override
		public void visitVarInsn(int opcode, int variable) {
			if (opcode == Opcodes.ASTORE && this.keyOnTop) {
				this.variables.add(variable);
			}
			this.keyOnTop = opcode == Opcodes.ALOAD && this.variables.contains(variable);
		}

		@Override
		public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
			this.keyOnTop = descriptor.equals(KEY);
		}

		@Override
		public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean ofInterface) {
			boolean text = descriptor.endsWith(")Ljava/lang/String;")
					|| descriptor.endsWith(")Ljava/lang/StringBuilder;");
			if (this.keyOnTop && text && List.of("valueOf", "append", "toString").contains(name)) {
				this.found.run();
			}
			this.keyOnTop = descriptor.endsWith(")" + KEY);
		}

		@Override
		public void visitInvokeDynamicInsn(String name, String call, Handle bootstrap, Object... arguments) {
			// Newer compilers call String.valueOf for each part first.
			if (name.startsWith("makeConcat") && call.contains(KEY)) {
				this.found.run();
			}
			this.keyOnTop = false;
		}

	}

}
