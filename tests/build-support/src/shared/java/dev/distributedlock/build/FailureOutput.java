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
package dev.distributedlock.build;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.TestWatcher;
import org.opentest4j.TestAbortedException;

/**
 * Adds the output of a failed test to its stack trace, because the build redirects all
 * output to files. This includes what other threads have logged, and what was logged
 * since the previous test, such as the startup of an application context.
 * <p>
 * The class is compiled with the tests of each module, so that a module can be tested
 * without building another one first.
 */
public final class FailureOutput implements BeforeAllCallback, AfterAllCallback, TestWatcher, InvocationInterceptor {

	/** Only the end of a longer output is shown. */
	static final int MAX_BYTES = 32 * 1024;

	/** Set if Surefire prints no test classes, because it then prints no stack traces. */
	private static final String PRINT_FAILURES = "distributedlock.printFailures";

	private static final Tail TAIL = new Tail();

	static {
		System.setOut(tee(System.out));
		System.setErr(tee(System.err));
	}

	@Override
	public void beforeAll(ExtensionContext context) {
		TAIL.drain();
	}

	@Override
	public void testSuccessful(ExtensionContext context) {
		TAIL.drain();
	}

	@Override
	public void testAborted(ExtensionContext context, Throwable cause) {
		TAIL.drain();
	}

	/** Unlike a callback after each test, this also sees a test that cannot be created. */
	@Override
	public void testFailed(ExtensionContext context, Throwable cause) {
		report(context, cause);
	}

	@Override
	public void interceptDynamicTest(Invocation<Void> invocation, DynamicTestInvocationContext test,
			ExtensionContext context) throws Throwable {
		try {
			invocation.proceed();
			TAIL.drain();
		}
		catch (Throwable ex) {
			report(context, ex);
			throw ex;
		}
	}

	@Override
	public void afterAll(ExtensionContext context) {
		context.getExecutionException().ifPresent((failure) -> report(context, failure));
	}

	private static void report(ExtensionContext context, Throwable failure) {
		String output = TAIL.drain();
		if (failure instanceof TestAbortedException) {
			return;
		}
		if (!output.isBlank()) {
			failure.addSuppressed(new Output(output));
		}
		if (context.getConfigurationParameter(PRINT_FAILURES, Boolean::valueOf).orElse(false)) {
			print(context, failure);
		}
	}

	/** Bypasses {@code System.err}, which Surefire redirects. */
	private static void print(ExtensionContext context, Throwable failure) {
		StringWriter text = new StringWriter();
		PrintWriter writer = new PrintWriter(text);
		writer.printf("FAILED: %s %s%n", context.getTestClass().map(Class::getName).orElse("dynamic test"), context.getDisplayName());
		failure.printStackTrace(writer);
		new PrintStream(new FileOutputStream(FileDescriptor.err), true).println(text);
	}

	private static PrintStream tee(PrintStream original) {
		return new PrintStream(new OutputStream() {

			@Override
			public void write(int value) {
				write(new byte[] { (byte) value }, 0, 1);
			}

			@Override
			public void write(byte[] bytes, int offset, int length) {
				TAIL.append(bytes, offset, length);
				original.write(bytes, offset, length);
			}

			@Override
			public void flush() throws IOException {
				original.flush();
			}

		}, true);
	}

	/** A ring buffer with the latest output. */
	private static final class Tail {

		private final byte[] ring = new byte[MAX_BYTES];

		private long written;

		synchronized void append(byte[] bytes, int offset, int length) {
			for (int i = offset; i < offset + length; i++) {
				this.ring[(int) (this.written++ % MAX_BYTES)] = bytes[i];
			}
		}

		synchronized String drain() {
			byte[] kept = new byte[(int) Math.min(this.written, MAX_BYTES)];
			long omitted = this.written - kept.length;
			for (int i = 0; i < kept.length; i++) {
				kept[i] = this.ring[(int) ((omitted + i) % MAX_BYTES)];
			}
			this.written = 0;
			String output = new String(kept, Charset.defaultCharset());
			return (omitted != 0) ? "[" + omitted + " earlier bytes are in target/surefire-reports]\n" + output
					: output;
		}

	}

	/** Carries the output into the report of the failure. */
	private static final class Output extends Exception {

		Output(String output) {
			super(output, null, false, false);
		}

		@Override
		public String toString() {
			return "Output of the test:\n" + getMessage();
		}

	}

}
