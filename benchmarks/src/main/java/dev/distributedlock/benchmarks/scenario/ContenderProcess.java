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
package dev.distributedlock.benchmarks.scenario;

import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;

import dev.distributedlock.benchmarks.harness.ChildProcess;
import dev.distributedlock.benchmarks.harness.Contention;
import dev.distributedlock.benchmarks.harness.Rival;
import dev.distributedlock.benchmarks.harness.Section;
import dev.distributedlock.benchmarks.harness.Tally;
import dev.distributedlock.benchmarks.rival.Rivals;

/**
 * One of the JVMs that compete for a key: the counterpart of {@link JvmsBenchmark}. It
 * receives {@code rival start end}, and responds with a {@link Tally}.
 */
public final class ContenderProcess {

	static final String KEY = "order";

	private ContenderProcess() {
	}

	/**
	 * Competes as instructed, until the parent ends.
	 * @param url the address of Redis
	 * @param number the number of this JVM, from 1
	 * @param file the section that the JVMs share
	 * @throws InterruptedException if interrupted
	 */
	public static void run(String url, String number, String file) throws InterruptedException {
		BlockingQueue<String> orders = ChildProcess.hearParent();
		try (Rivals rivals = Rivals.open(url, JvmsBenchmark.RIVALS);
				Contention contention = new Contention(JvmsBenchmark.threads(), Integer.parseInt(number),
						Section.inFile(Path.of(file)), JvmsBenchmark.length())) {
			ChildProcess.tellParent("ready");
			while (true) {
				String[] order = orders.take().split(" ", -1);
				Rival rival = Objects.requireNonNull(rivals.find(order[0]), order[0]);
				Tally tally = contention.run(rival, KEY, Long.parseLong(order[1]), Long.parseLong(order[2]));
				ChildProcess.tellParent(tally.toLine());
			}
		}
	}

}
