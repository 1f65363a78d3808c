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

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

import dev.distributedlock.benchmarks.harness.Report;
import dev.distributedlock.benchmarks.rival.Library;

/**
 * Shows what each {@link Library} does in the same situations.
 */
public final class BehaviorTable {

	private final Report report;

	public BehaviorTable(Report report) {
		this.report = report;
	}

	/**
	 * Runs all cases on all libraries and prints the results of the fault cases and of
	 * the contract cases.
	 */
	public void run() {
		List<Library> libraries = List.of(Library.values());
		List<Behavior> faults = List.of(FaultCase.values());
		List<Behavior> contract = List.of(ContractCase.values());
		List<Behavior> cases = Stream.of(faults, contract).flatMap(List::stream).toList();
		this.report.circumstances("leases of " + Stage.seconds(Stage.LEASE));
		List<List<String>> observed = observe(libraries, cases);
		print("When something fails", libraries, faults, observed, 0);
		print("When nothing fails", libraries, contract, observed, faults.size());
	}

	/**
	 * Runs cases on several libraries at the same time, each with its own Redis server.
	 * @return for each library what was observed in each case
	 */
	static List<List<String>> observe(List<Library> libraries, List<Behavior> cases) {
		ExecutorService executor = Executors.newFixedThreadPool(libraries.size());
		try {
			List<CompletableFuture<List<String>>> columns = libraries.stream()
				.map((library) -> CompletableFuture.supplyAsync(() -> observe(library, cases), executor))
				.toList();
			return columns.stream().map(CompletableFuture::join).toList();
		}
		finally {
			executor.shutdown();
		}
	}

	private static List<String> observe(Library library, List<Behavior> cases) {
		List<String> column = new ArrayList<>();
		try (Stage stage = new Stage(library)) {
			for (Behavior behavior : cases) {
				stage.settle();
				column.add(observe(stage, behavior));
			}
		}
		return column;
	}

	private static String observe(Stage stage, Behavior behavior) {
		try {
			return behavior.observe(stage);
		}
		catch (UnsupportedOperationException ex) {
			return String.valueOf(ex.getMessage());
		}
		catch (Exception ex) {
			throw new IllegalStateException(stage.library() + ": " + behavior, ex);
		}
	}

	private void print(String title, List<Library> libraries, List<Behavior> cases, List<List<String>> observed,
			int offset) {
		this.report.title(title);
		this.report
			.header(Stream.concat(Stream.of(""), libraries.stream().map(Library::toString)).toArray(String[]::new));
		for (int i = 0; i < cases.size(); i++) {
			int row = offset + i;
			this.report.row(Stream
				.concat(Stream.of(cases.get(i).toString()), observed.stream().map((column) -> column.get(row)))
				.toArray(String[]::new));
		}
	}

}
