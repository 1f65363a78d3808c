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
package dev.distributedlock.testsupport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Cassandra, started from its jars in a separate JVM, because it needs Java 17 and other
 * versions of libraries than the tests. Listens on the loopback interface only.
 */
public final class CassandraServer extends TestServer {

	/** The server shared by the tests of a JVM. */
	public static final CassandraServer SHARED = new CassandraServer();

	/** Written by a module that has the server as its only dependency. */
	private static final String CLASS_PATH = "lock-stores/lock-store-cassandra/server/target/class-path";

	private @Nullable CassandraCluster cluster;

	private CassandraServer() {
		super("cassandra");
	}

	@Override
	protected boolean isInstalled() {
		return classPath() != null && java17() != null;
	}

	@Override
	protected String startLocal() {
		this.cluster = new CassandraCluster(/* durable= */ false, 1);
		return this.cluster.urls().get(0);
	}

	@Override
	protected void awaitResponse(String address) {
		CassandraCluster.awaitResponse(address);
	}

	@Override
	protected String remedy() {
		return (java17() == null)
				? "no JDK 17 in JAVA_HOME_17, /usr/lib/jvm or ~/.sdkman, which the server needs. apt-get install "
						+ "openjdk-17-jdk-headless"
				: "no " + CLASS_PATH + ". ./mvnw -Pproof -pl :lock-store-cassandra-server " + "generate-resources";
	}

	/** Returns the jars of the server, separated by colons. */
	static @Nullable String classPath() {
		Path file = fileOfBuild(CLASS_PATH);
		try {
			return (file != null) ? Files.readString(file).trim() : null;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Returns a Java 17 on this machine, because the server does not start on later
	 * versions.
	 */
	static @Nullable Path java17() {
		List<Path> homes = new ArrayList<>();
		Stream.of(System.getenv("JAVA_HOME_17"), System.getProperty("java.home"), System.getenv("JAVA_HOME"))
			.filter(Objects::nonNull)
			.map(Path::of)
			.forEach(homes::add);
		for (Path folder : List.of(Path.of("/usr/lib/jvm"),
				Path.of(System.getProperty("user.home"), ".sdkman/candidates/java"))) {
			if (Files.isDirectory(folder)) {
				try (Stream<Path> installed = Files.list(folder)) {
					installed.sorted().forEach(homes::add);
				}
				catch (IOException ex) {
					throw new UncheckedIOException(ex);
				}
			}
		}
		return homes.stream()
			.filter(CassandraServer::isJava17)
			.map((home) -> home.resolve("bin/java"))
			.findFirst()
			.orElse(null);
	}

	private static boolean isJava17(Path home) {
		try {
			return Files.isExecutable(home.resolve("bin/java"))
					&& Files.readString(home.resolve("release")).contains("JAVA_VERSION=\"17");
		}
		catch (IOException ex) {
			return false;
		}
	}

}
