package dev.distributedlock.benchmarks.scenario;

/**
 * A situation that locks encounter in production. The string form of a case is its title
 * in the table.
 */
interface Behavior {

	/**
	 * Creates the situation.
	 * @param stage two instances with the library
	 * @return the observed behavior, as shown in the table
	 * @throws UnsupportedOperationException if the library does not support the feature;
	 * the message is shown in the table
	 * @throws Exception if the situation did not arise
	 */
	String observe(Stage stage) throws Exception;

}
