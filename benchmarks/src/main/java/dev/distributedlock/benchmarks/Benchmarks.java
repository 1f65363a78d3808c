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
package dev.distributedlock.benchmarks;

import java.util.List;

import dev.distributedlock.benchmarks.harness.ProxyProcess;
import dev.distributedlock.benchmarks.harness.Report;
import dev.distributedlock.benchmarks.interfaces.InterfacesBenchmark;
import dev.distributedlock.benchmarks.interfaces.SideProcess;
import dev.distributedlock.benchmarks.rival.Rivals;
import dev.distributedlock.benchmarks.scenario.AdviceReport;
import dev.distributedlock.benchmarks.scenario.BehaviorTable;
import dev.distributedlock.benchmarks.scenario.FailoverTable;
import dev.distributedlock.benchmarks.scenario.HolderProcess;
import dev.distributedlock.benchmarks.scenario.ParallelBenchmark;
import dev.distributedlock.benchmarks.scenario.RenewalBenchmark;
import dev.distributedlock.benchmarks.scenario.ScaleBenchmark;
import dev.distributedlock.benchmarks.scenario.ScaleProcess;
import dev.distributedlock.benchmarks.scenario.SizingTables;
import dev.distributedlock.benchmarks.scenario.SummaryBenchmark;

/**
 * Runs the benchmark named on the command line.
 */
public final class Benchmarks {

	/** The argument of a child process that simulates network latency to a server. */
	public static final String PROXY = "proxy";

	/** The argument of a child process that holds a lock. */
	public static final String HOLDER = "holder";

	/** The argument of a child process that measures one store for {@code scale}. */
	public static final String STORE = "store";

	/** The argument of a child process that runs one side of {@code interfaces}. */
	public static final String SIDE = "side";

	private Benchmarks() {
	}

	/**
	 * Runs a benchmark and prints its tables.
	 * @param args the name of the benchmark
	 * @throws Exception if it fails; the process then ends with status 1
	 */
	public static void main(String[] args) throws Exception {
		Thread.currentThread().setUncaughtExceptionHandler((thread, ex) -> fail(args, ex));
		Report report = new Report(System.out);
		switch ((args.length > 0) ? args[0] : "") {
			case "interfaces" -> new InterfacesBenchmark(report).run();
			case "summary" -> new SummaryBenchmark(report).run();
			case "parallel" -> new ParallelBenchmark(report).run();
			case "renewal" -> new RenewalBenchmark(report).run();
			case "scale" -> new ScaleBenchmark(report).run();
			case "sizing" -> new SizingTables(report).run();
			case "advice" -> new AdviceReport(report).run();
			case "behavior" -> new BehaviorTable(report).run();
			case "failover" -> new FailoverTable(report).run();
			case PROXY -> ProxyProcess.run(args[1], args[2], args[3]);
			case STORE -> ScaleProcess.run(args[1], args[2]);
			case SIDE -> SideProcess.run(List.of(args).subList(1, args.length));
			case HOLDER -> HolderProcess.run(args[1], args[2], args[3], args[4]);
			default -> {
				System.err.println("Usage: java [-Drivals=ours,RLock] [-Drtt=600us] [-Dredis.url=redis://host:port] "
						+ "-jar benchmarks.jar interfaces|scale|sizing|summary|behavior|failover|parallel|renewal|advice");
				System.err.println("Rivals: " + Rivals.NAMES);
				System.exit(2);
			}
		}
	}

	// Ends the process explicitly, because threads of the rivals and their clients would
	// keep it alive.
	private static void fail(String[] args, Throwable ex) {
		ex.printStackTrace();
		if (List.of(PROXY, HOLDER, STORE, SIDE).contains(args[0])) {
			// The parent is waiting for a response, so there is no time for an orderly
			// shutdown.
			Runtime.getRuntime().halt(1);
		}
		System.exit(1);
	}

}
