package dev.distributedlock.build;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/**
 * Adds the output of a failed test to its stack trace, because the build redirects all
 * output to files. This includes what other threads have logged, and what was logged
 * since the previous test, such as the startup of an application context.
 * <p>
 * The class is compiled with the tests of each module, so that a module can be tested
 * without building another one first.
 */
public final class FailureOutput implements BeforeAllCallback, AfterEachCallback, AfterAllCallback {

	/** Only the end of a longer output is shown. */
	static final int MAX_BYTES = 32 * 1024;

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
	public void afterEach(ExtensionContext context) {
		attachOutput(context);
	}

	@Override
	public void afterAll(ExtensionContext context) {
		attachOutput(context);
	}

	private static void attachOutput(ExtensionContext context) {
		String output = TAIL.drain();
		context.getExecutionException()
			.filter((failure) -> !output.isBlank() && !(failure instanceof TestAbortedException))
			.ifPresent((failure) -> failure.addSuppressed(new Output(output)));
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
