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
package dev.distributedlock.benchmarks.interfaces;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

import org.jspecify.annotations.Nullable;

import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.ClassWriter;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;

/**
 * A Java agent that lets each thread report to the {@link CostMeter} when it ends. The
 * JDK has no such callback, and forgets the processor time of a thread that has ended, so
 * work on short-lived threads would seem to be free.
 */
public final class ThreadExitAgent implements ClassFileTransformer {

	private ThreadExitAgent() {
	}

	/** Returns the JVM option that loads this agent from the class path. */
	static String createOption() {
		Manifest manifest = new Manifest();
		Attributes attributes = manifest.getMainAttributes();
		attributes.putValue("Manifest-Version", "1.0");
		attributes.putValue("Premain-Class", ThreadExitAgent.class.getName());
		attributes.putValue("Can-Retransform-Classes", "true");
		try {
			Path jar = Files.createTempFile("thread-exit-agent", ".jar");
			jar.toFile().deleteOnExit();
			new JarOutputStream(Files.newOutputStream(jar), manifest).close();
			return "-javaagent:" + jar;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	public static void premain(@Nullable String arguments, Instrumentation instrumentation)
			throws UnmodifiableClassException, InterruptedException {
		ThreadExitAgent agent = new ThreadExitAgent();
		instrumentation.addTransformer(agent, true);
		instrumentation.retransformClasses(Thread.class);
		// The JVM ignores the failure of a transformer.
		CostMeter meter = new CostMeter();
		Thread probe = new Thread(() -> {
		});
		probe.start();
		probe.join();
		if (meter.read(0, 0).endedThreads() == 0) {
			throw new IllegalStateException("Threads that end cannot be measured on JDK " + Runtime.version());
		}
	}

	/** Called by each thread when it ends. */
	public static void onExit() {
		CostMeter.recordEndOfThread();
	}

	@Override
	public byte @Nullable [] transform(@Nullable ClassLoader loader, @Nullable String name, @Nullable Class<?> type,
			@Nullable ProtectionDomain domain, byte[] bytes) {
		if (type != Thread.class) {
			return null;
		}
		ClassReader reader = new ClassReader(bytes);
		ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
		reader.accept(new ClassVisitor(SpringAsmInfo.ASM_VERSION, writer) {

			@Override
			public MethodVisitor visitMethod(int access, String method, String descriptor, @Nullable String signature,
					String @Nullable [] exceptions) {
				MethodVisitor code = super.visitMethod(access, method, descriptor, signature, exceptions);
				return method.equals("exit") ? new CallOnExit(code) : code;
			}

		}, 0);
		return writer.toByteArray();
	}

	/**
	 * Begins a method with a call of {@link #onExit()}. The call is reflective, because
	 * the JDK's classes cannot link to the class path.
	 */
	private static final class CallOnExit extends MethodVisitor {

		CallOnExit(MethodVisitor code) {
			super(SpringAsmInfo.ASM_VERSION, code);
		}

		@Override
		public void visitCode() {
			super.visitCode();
			visitMethodInsn(Opcodes.INVOKESTATIC, "java/lang/ClassLoader", "getSystemClassLoader",
					"()Ljava/lang/ClassLoader;", false);
			visitLdcInsn(ThreadExitAgent.class.getName());
			invoke("java/lang/ClassLoader", "loadClass", "(Ljava/lang/String;)Ljava/lang/Class;");
			visitLdcInsn("onExit");
			visitInsn(Opcodes.ACONST_NULL);
			invoke("java/lang/Class", "getMethod", "(Ljava/lang/String;[Ljava/lang/Class;)Ljava/lang/reflect/Method;");
			visitInsn(Opcodes.ACONST_NULL);
			visitInsn(Opcodes.ACONST_NULL);
			invoke("java/lang/reflect/Method", "invoke", "(Ljava/lang/Object;[Ljava/lang/Object;)Ljava/lang/Object;");
			visitInsn(Opcodes.POP);
		}

		private void invoke(String owner, String method, String descriptor) {
			visitMethodInsn(Opcodes.INVOKEVIRTUAL, owner, method, descriptor, false);
		}

	}

}
