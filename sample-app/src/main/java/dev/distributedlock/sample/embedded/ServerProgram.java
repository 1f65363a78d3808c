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
	boolean responds();

}
