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

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

import dev.distributedlock.benchmarks.Benchmarks;
import dev.distributedlock.benchmarks.harness.ChildProcess;
import dev.distributedlock.benchmarks.harness.Settings;

/**
 * Two JVMs, one for each side, of which only one makes calls at a time.
 */
final class SidePair implements AutoCloseable {

	private static final String AGENT = ThreadExitAgent.createOption();

	private final ChildProcess ours;

	private final ChildProcess peer;

	private final AtomicLong numbers;

	/**
	 * Starts both applications.
	 * @param store the store of this library
	 * @param threads the number of calling threads
	 * @param addresses the servers
	 * @param numbers the next call number that the servers have not seen
	 */
	SidePair(String store, int threads, Addresses addresses, AtomicLong numbers) {
		this.numbers = numbers;
		this.ours = start(Side.OURS, store, threads, addresses);
		this.peer = start(Side.PEER, store, threads, addresses);
		try {
			this.ours.hear();
			this.peer.hear();
		}
		catch (RuntimeException ex) {
			close();
			throw ex;
		}
	}

	private static ChildProcess start(Side side, String store, int threads, Addresses addresses) {
		List<String> options = new ArrayList<>(Settings.words("jvm", ""));
		options.add(AGENT);
		return new ChildProcess(options, Benchmarks.SIDE, side.name(), store, Integer.toString(threads),
				addresses.redis(), addresses.database(), addresses.user());
	}

	/** Selects the row for the following calls. */
	void select(Workload workload) {
		for (ChildProcess side : List.of(this.ours, this.peer)) {
			ask(side, SideProcess.SELECT, workload.api(), workload.size(), workload.inputs());
		}
	}

	/** Gives each side one turn with the same keys. An even index begins with ours. */
	Round turns(int index, int calls) {
		long first = this.numbers.getAndAdd(calls);
		if (index % 2 == 0) {
			Cost earlier = turn(this.ours, first, calls);
			return new Round(earlier, turn(this.peer, first, calls));
		}
		Cost earlier = turn(this.peer, first, calls);
		return new Round(turn(this.ours, first, calls), earlier);
	}

	/** Fails unless a call of each side passes the {@link LockCheck}. */
	void verify() {
		for (ChildProcess side : List.of(this.ours, this.peer)) {
			ask(side, SideProcess.VERIFY, this.numbers.getAndIncrement());
		}
	}

	void startRecording() {
		ask(this.ours, SideProcess.RECORD);
	}

	void dumpRecording(Path file) {
		ask(this.ours, SideProcess.DUMP, file);
	}

	private static Cost turn(ChildProcess side, long first, int calls) {
		return Cost.parse(ask(side, SideProcess.TURN, first, calls));
	}

	private static String ask(ChildProcess side, Object... words) {
		side.tell(Arrays.stream(words).map(String::valueOf).collect(Collectors.joining("\t")));
		return side.hear();
	}

	@Override
	public void close() {
		this.ours.close();
		this.peer.close();
	}

}
