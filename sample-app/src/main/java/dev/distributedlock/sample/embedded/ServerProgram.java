package dev.distributedlock.sample.embedded;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A server that the shop can start on this machine.
 */
interface ServerProgram {

	/**
	 * Returns the port on the loopback address.
	 * @return the port
	 */
	int port();

	/**
	 * Returns the command that starts the server.
	 * @param directory the directory for its files
	 * @return the command
	 * @throws IOException if its files cannot be written
	 */
	List<String> command(Path directory) throws IOException;

	/**
	 * Checks once whether the server responds.
	 * @return {@code true} if it responds
	 */
	boolean answers();

}
