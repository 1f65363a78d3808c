package dev.distributedlock.store;

/**
 * The monotonic clock. All other code in this library reads the time from it, so that
 * tests can control time. Readings may only be compared by subtraction.
 */
@FunctionalInterface
public interface Ticker {

	/**
	 * Returns the current reading.
	 * @return nanoseconds since an arbitrary moment
	 */
	long nanos();

	/**
	 * Returns the clock of the JVM.
	 * @return a ticker on {@link System#nanoTime()}
	 */
	static Ticker system() {
		return System::nanoTime;
	}

}
