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
package dev.distributedlock.benchmarks.interfaces;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;

import dev.distributedlock.benchmarks.harness.ChildProcess;
import jdk.jfr.Configuration;
import jdk.jfr.Recording;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationContext;

/**
 * The JVM of one side, which obeys the commands of a {@link SidePair}.
 */
public final class SideProcess {

	static final String SELECT = "select";

	static final String TURN = "turn";

	static final String VERIFY = "verify";

	static final String RECORD = "record";

	static final String DUMP = "dump";

	private static final String DONE = "done";

	private final Calls calls;

	private final LockCheck check;

	private final Callers callers;

	private @Nullable Workload workload;

	private @Nullable Call call;

	private @Nullable Recording recording;

	private SideProcess(Calls calls, LockCheck check, Callers callers) {
		this.calls = calls;
		this.check = check;
		this.callers = callers;
	}

	/**
	 * Runs an application until the parent ends; called in the child process.
	 * @param args the side, the store, the number of threads, and the parts of the
	 * addresses
	 */
	public static void run(List<String> args) throws Exception {
		BlockingQueue<String> commands = ChildProcess.hearParent();
		Addresses addresses = new Addresses(args.get(3), args.get(4), args.get(5));
		ApplicationContext context = SideApplication.start(Side.valueOf(args.get(0)), args.get(1), addresses);
		LockCheck check = new LockCheck(context.getBean(Work.class), new ServerLocks(addresses)::read);
		SideProcess process = new SideProcess(context.getBean(Calls.class), check,
				new Callers(Integer.parseInt(args.get(2))));
		ChildProcess.tellParent(DONE);
		while (true) {
			ChildProcess.tellParent(process.execute(commands.take().split("\t")));
		}
	}

	private String execute(String[] words) throws Exception {
		switch (words[0]) {
			case TURN -> {
				return this.callers
					.turn(Objects.requireNonNull(this.call), Long.parseLong(words[1]), Integer.parseInt(words[2]))
					.format();
			}
			case SELECT -> {
				this.workload = new Workload(Api.valueOf(words[1]), Integer.parseInt(words[2]),
						Inputs.valueOf(words[3]));
				this.call = this.calls.of(this.workload);
			}
			case VERIFY -> this.check.verify(Objects.requireNonNull(this.workload), Objects.requireNonNull(this.call),
					Long.parseLong(words[1]));
			case RECORD -> startRecording();
			case DUMP -> dumpRecording(Path.of(words[1]));
			default -> throw new IllegalArgumentException("Unknown command '" + words[0] + "'");
		}
		return DONE;
	}

	private void startRecording() throws IOException, ParseException {
		Recording started = new Recording(Configuration.getConfiguration("profile"));
		// The default period would yield few samples in turns that mostly wait.
		started.enable("jdk.ExecutionSample").withPeriod(Duration.ofMillis(1));
		started.start();
		this.recording = started;
	}

	private void dumpRecording(Path file) throws IOException {
		try (Recording ended = Objects.requireNonNull(this.recording)) {
			ended.stop();
			Files.createDirectories(Objects.requireNonNull(file.toAbsolutePath().getParent()));
			ended.dump(file);
		}
	}

}
