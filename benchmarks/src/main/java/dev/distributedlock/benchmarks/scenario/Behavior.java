package dev.distributedlock.benchmarks.scenario;

/**
 * A situation that locks get into in production. The text of a case is its title in the
 * table.
 */
interface Behavior {

	/**
	 * Brings about the situation.
	 * @param stage two instances with the library
	 * @return what was observed, in the words of the table
	 * @throws UnsupportedOperationException if the library has nothing of the kind; the
	 * message says so in the words of the table
	 * @throws Exception if the situation did not arise
	 */
	String observe(Stage stage) throws Exception;

}
