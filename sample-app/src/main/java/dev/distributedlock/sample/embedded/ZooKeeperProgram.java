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
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.springframework.util.ClassUtils;

/**
 * The ZooKeeper server contained in the client jar, running in a separate JVM.
 *
 * @param port its port
 */
record ZooKeeperProgram(int port) implements ServerProgram {

	private static final String MAIN = "org.apache.zookeeper.server.ZooKeeperServerMain";

	/** Starts a main class inside the Spring Boot executable jar. */
	private static final String LAUNCHER = "org.springframework.boot.loader.launch.PropertiesLauncher";

	private static final int TIMEOUT_MILLIS = 500;

	@Override
	public List<String> command(Path directory) throws IOException {
		// The data directory is relative, because ZooKeeper reads this file as ISO
		// 8859-1.
		Path configuration = Files.writeString(directory.resolve("zookeeper-" + this.port + ".cfg"), """
				clientPortAddress=127.0.0.1
				clientPort=%1$s
				dataDir=./zookeeper-%1$s
				tickTime=1000
				admin.enableServer=false
				""".formatted(this.port));
		boolean packaged = ClassUtils.isPresent(LAUNCHER, ClassLoader.getSystemClassLoader());
		return List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx128m",
				"-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider", "-Dloader.main=" + MAIN, "-cp",
				System.getProperty("java.class.path"), packaged ? LAUNCHER : MAIN, configuration.toString());
	}

	@Override
	public boolean responds() {
		try (Socket socket = new Socket()) {
			socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), this.port), TIMEOUT_MILLIS);
			socket.setSoTimeout(TIMEOUT_MILLIS);
			socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
			return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).contains("Mode:");
		}
		catch (IOException ex) {
			return false;
		}
	}

}
