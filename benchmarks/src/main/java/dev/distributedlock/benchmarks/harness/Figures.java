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
package dev.distributedlock.benchmarks.harness;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Named figures of each rival, for each round of a run.
 */
public final class Figures {

	private final Map<String, Map<Rival, double[]>> figures = new HashMap<>();

	private final int rounds;

	Figures(int rounds) {
		this.rounds = rounds;
	}

	/**
	 * Lets rivals take turns, in an order that is rotated by one in each round.
	 * @param rivals the rivals
	 * @param rounds how many turns each has
	 * @param turn measures one rival
	 * @return the figures
	 * @throws InterruptedException if interrupted
	 */
	public static Figures take(List<Rival> rivals, int rounds, Turn turn) throws InterruptedException {
		Figures figures = new Figures(rounds);
		for (int round = 0; round < rounds; round++) {
			List<Rival> order = new ArrayList<>(rivals);
			Collections.rotate(order, -round);
			for (Rival rival : order) {
				int current = round;
				turn.take(rival).forEach((name, value) -> figures.set(name, rival, current, value));
			}
		}
		return figures;
	}

	/**
	 * Lets rivals take turns that are not measured. Until the JIT compiler has finished,
	 * it uses a considerable part of the processors, and the rivals are slower than
	 * later.
	 * @param rivals the rivals
	 * @param turns how many turns each has, unless the user specifies it
	 * @param turn the turn that is measured later
	 * @throws InterruptedException if interrupted
	 */
	public static void warmUp(List<Rival> rivals, int turns, Turn turn) throws InterruptedException {
		take(rivals, Settings.number("warmup", turns), turn);
	}

	void set(String name, Rival rival, int round, double value) {
		Map<Rival, double[]> values = this.figures.computeIfAbsent(name, (key) -> new HashMap<>());
		values.computeIfAbsent(rival, (key) -> unmeasured())[round] = value;
	}

	/** A missing measurement must not look like a measured zero. */
	private double[] unmeasured() {
		double[] values = new double[this.rounds];
		Arrays.fill(values, Double.NaN);
		return values;
	}

	/**
	 * Returns a figure as shown in tables: smallest, <b>median</b> and largest over
	 * rounds.
	 */
	public String spread(String name, Rival rival, int decimals) {
		return Statistics.spread(of(name, rival), decimals);
	}

	/** Returns the median of a figure, with three digits or more. */
	public String median(String name, Rival rival) {
		return Report.number(Statistics.median(of(name, rival)));
	}

	/** Returns the sum of a figure over the rounds. */
	public double sum(String name, Rival rival) {
		return Arrays.stream(of(name, rival)).sum();
	}

	/**
	 * Returns the ratio to another rival as shown in tables, or a dash if that rival does
	 * not take part.
	 */
	public String ratio(String name, Rival rival, @Nullable Rival to) {
		return (to != null) ? Statistics.spread(ratios(name, rival, to), 2) : "-";
	}

	/**
	 * Returns the median of the ratios to another rival, or a dash if that rival does not
	 * take part.
	 */
	public String medianRatio(String name, Rival rival, @Nullable Rival to) {
		return (to != null) ? Report.number(Statistics.median(ratios(name, rival, to))) : "-";
	}

	/**
	 * Returns the ratios within each round, so that a round that is slow for all rivals
	 * has no effect.
	 */
	public double[] ratios(String name, Rival rival, Rival to) {
		double[] ratios = of(name, rival).clone();
		double[] base = of(name, to);
		for (int i = 0; i < ratios.length; i++) {
			ratios[i] /= base[i];
		}
		return ratios;
	}

	/** Returns a figure for each round. */
	public double[] of(String name, Rival rival) {
		double[] values = this.figures.getOrDefault(name, Map.of()).get(rival);
		if (values == null) {
			throw new IllegalArgumentException("'" + name + "' of '" + rival + "' was not measured");
		}
		return values;
	}

	/** Measures one rival once. */
	@FunctionalInterface
	public interface Turn {

		/**
		 * Measures a rival.
		 * @param rival the rival
		 * @return figures by name
		 * @throws InterruptedException if interrupted
		 */
		Map<String, Double> take(Rival rival) throws InterruptedException;

	}

}
