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

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class TestServerTests {

	private static final String REQUIRED = "test.servers.required";

	private final @Nullable String required = System.getProperty(REQUIRED);

	private final List<String> steps = new ArrayList<>();

	@AfterEach
	void forgetSettings() {
		System.clearProperty("test.thing.url");
		if (this.required != null) {
			System.setProperty(REQUIRED, this.required);
		}
		else {
			System.clearProperty(REQUIRED);
		}
	}

	@Test
	void addressThatIsGivenIsTakenWhenItsServerAnswers() {
		System.setProperty("test.thing.url", "thing://there");
		TestServer server = new Thing("thing://here");
		server.assumePresent();
		assertThat(server.url()).isEqualTo("thing://there");
		assertThat(this.steps).containsExactly("await thing://there");
	}

	@Test
	void localServerIsStartedOnce() {
		TestServer server = new Thing("thing://here");
		server.assumePresent();
		server.assumePresent();
		assertThat(server.url()).isEqualTo("thing://here");
		assertThat(this.steps).containsExactly("start", "await thing://here");
	}

	@Test
	void testWithoutServerIsSkippedAndSaysWhatToInstall() {
		System.setProperty(REQUIRED, "redis-7,things");
		assertThatExceptionOfType(TestAbortedException.class).isThrownBy(new Thing(null)::assumePresent)
			.withMessageStartingWith("No thing on this machine: ")
			.withMessageContaining("TEST_THING_URL")
			.withMessageContaining("apt-get install thing");
	}

	@Test
	void testWithoutRequiredServerFails() {
		System.setProperty(REQUIRED, "redis-7,thing");
		assertThatExceptionOfType(AssertionError.class).isThrownBy(new Thing(null)::assumePresent)
			.withMessageContaining("apt-get install thing");
	}

	@Test
	void serverIsExpectedIfItIsInstalledRequiredOrHasAnAddress() {
		System.setProperty(REQUIRED, "redis-7");
		assertThat(new Thing(null).isExpected()).isFalse();
		assertThat(new Thing("thing://here").isExpected()).isTrue();
		System.setProperty(REQUIRED, "thing");
		assertThat(new Thing(null).isExpected()).isTrue();
		System.setProperty(REQUIRED, "redis-7");
		System.setProperty("test.thing.url", "thing://there");
		assertThat(new Thing(null).isExpected()).isTrue();
		assertThat(this.steps).isEmpty();
	}

	@Test
	void addressIsNotEnoughForTestThatStartsItsOwnServers() {
		System.setProperty("test.thing.url", "thing://there");
		assertThatExceptionOfType(TestAbortedException.class).isThrownBy(new Thing(null)::assumeInstalled)
			.withMessageContaining("apt-get install thing");
		new Thing("thing://here").assumeInstalled();
		assertThat(this.steps).isEmpty();
	}

	@Test
	void programIsSoughtOnThePathAndInFoldersWithAnyName() {
		Platform.assumeShell();
		assertThat(TestServer.installed("no-such-program", "sh"))
			.hasValueSatisfying((program) -> assertThat(program).isExecutable().hasFileName("sh"));
		assertThat(TestServer.installed("/no-such-folder/*/bin/sh", "/*/sh")).isPresent();
		assertThat(TestServer.installed("no-such-program")).isEmpty();
	}

	@Test
	void programThatCondaForgeLacksIsNotFetched() {
		assertThat(TestServer.fetched("mariadb", "mariadbd")).isEmpty();
	}

	@Test
	void eachServerThatMayNotBeInstalledHasAnImage() {
		assertThat(ServerContainer.values()).extracting((server) -> server.name().toLowerCase(Locale.ROOT))
			.containsExactlyInAnyOrder("redis", "postgresql", "mariadb", "mysql", "sqlserver", "oracle", "etcd",
					"rabbitmq", "mongodb", "cassandra");
	}

	@Test
	void guardedProcessStartsAgainInItsFolderAndLeavesNothing() throws Exception {
		GuardedProcess process = new GuardedProcess("thing");
		Path folder = process.folder();
		for (int starts = 1; starts <= 2; starts++) {
			process.start(List.of(Platform.SHELL, "-c", "echo ready >> \"$0\"; exec sleep 600", folder + "/data"));
			List<String> data = Collections.nCopies(starts, "ready");
			// The server may write before its shell has stored the pid.
			Awaitility.await()
				.atMost(Duration.ofSeconds(60))
				.ignoreExceptions()
				.until(() -> Files.readAllLines(folder.resolve("data")).equals(data)
						&& Files.size(folder.resolve("pid")) > 0);
			long pid = Long.parseLong(Files.readString(folder.resolve("pid")).trim());
			assertThat(ProcessHandle.of(pid)).isPresent();
			if (starts == 1) {
				process.kill();
				assertThat(folder).exists();
			}
			else {
				process.close();
				assertThat(folder).doesNotExist();
			}
			assertThat(process.isAlive()).isFalse();
			assertThat(ProcessHandle.of(pid).filter(ProcessHandle::isAlive)).isEmpty();
		}
	}

	@Test
	void folderOfAKilledProcessIsRemoved() {
		GuardedProcess process = new GuardedProcess("thing");
		process.start(List.of("sleep", "600"));
		process.kill();
		process.close();
		process.close();
		assertThat(process.folder()).doesNotExist();
	}

	private final class Thing extends TestServer {

		private final @Nullable String local;

		private Thing(@Nullable String local) {
			super("thing");
			this.local = local;
		}

		@Override
		protected boolean isInstalled() {
			return this.local != null;
		}

		@Override
		protected String startLocal() {
			TestServerTests.this.steps.add("start");
			return Objects.requireNonNull(this.local);
		}

		@Override
		protected void awaitResponse(String address) {
			TestServerTests.this.steps.add("await " + address);
		}

		@Override
		protected String remedy() {
			return "apt-get install thing";
		}

	}

}
