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
import java.util.List;
import java.util.Map;

import dev.distributedlock.benchmarks.harness.Rival.Client;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link Figures}.
 */
@Tag("merge")
class FiguresTests {

	private final Rival one = rival("one");

	private final Rival two = rival("two");

	private final Rival three = rival("three");

	private final List<Rival> rivals = List.of(this.one, this.two, this.three);

	@Test
	void everybodyIsFirstOnceAndFiguresBelongToTheirRivals() throws InterruptedException {
		List<String> turns = new ArrayList<>();
		Figures figures = Figures.take(this.rivals, 3, (rival) -> {
			turns.add(rival.name());
			return Map.of("size", (double) rival.name().length());
		});
		assertThat(turns).containsExactly("one", "two", "three", "two", "three", "one", "three", "one", "two");
		assertThat(figures.median("size", this.three)).isEqualTo("5.00");
		assertThat(figures.medianRatio("size", this.three, this.one)).isEqualTo("1.67");
	}

	@Test
	void ratioToSomebodyWhoIsAbsentIsADash() throws InterruptedException {
		Figures figures = Figures.take(this.rivals, 1, (rival) -> Map.of("size", 1.0));
		assertThat(figures.ratio("size", this.one, null)).isEqualTo("-");
		assertThat(figures.medianRatio("size", this.one, null)).isEqualTo("-");
	}

	@Test
	void ratioIsTheMedianOfTheRatiosAndNotTheRatioOfTheMedians() {
		// The second round is slow for both, the third for the other alone.
		Figures figures = sizes(3, new double[] { 10, 100, 12 }, new double[] { 20, 125, 120 });
		assertThat(figures.medianRatio("size", this.one, this.two)).isEqualTo("0.500");
		assertThat(figures.median("size", this.one)).isEqualTo("12.0");
		assertThat(figures.median("size", this.two)).isEqualTo("120");
	}

	@Test
	void spreadShowsSmallestMedianAndLargest() {
		Figures figures = sizes(3, new double[] { 10, 100, 12 }, new double[] { 20, 125, 120 });
		assertThat(figures.spread("size", this.one, 1)).isEqualTo("10.0 / **12.0** / 100.0");
		assertThat(figures.ratio("size", this.one, this.two)).isEqualTo("0.10 / **0.50** / 0.80");
	}

	@Test
	void sumAddsUpTheRounds() {
		assertThat(sizes(3, new double[] { 10, 100, 12 }).sum("size", this.one)).isEqualTo(122);
	}

	@Test
	void roundWithoutFigureIsNoMeasuredZero() {
		assertThat(sizes(3, new double[] { 10, 100 }).sum("size", this.one)).isNaN();
	}

	@Test
	void whatWasNotMeasuredIsRefused() {
		Figures figures = sizes(1, new double[] { 1 });
		assertThatIllegalArgumentException().isThrownBy(() -> figures.median("weight", this.one))
			.withMessageContaining("weight");
		assertThatIllegalArgumentException().isThrownBy(() -> figures.median("size", this.two))
			.withMessageContaining("two");
	}

	private Figures sizes(int rounds, double[]... sizes) {
		Figures figures = new Figures(rounds);
		for (int rival = 0; rival < sizes.length; rival++) {
			for (int round = 0; round < sizes[rival].length; round++) {
				figures.set("size", this.rivals.get(rival), round, sizes[rival][round]);
			}
		}
		return figures;
	}

	@Test
	void numbersKeepThreeDigits() {
		assertThat(List.of(Report.number(12_345), Report.number(12.345), Report.number(1.2345), Report.number(0.12345),
				Report.number(0.012345), Report.number(0), Report.number(Double.NaN)))
			.containsExactly("12345", "12.3", "1.23", "0.123", "0.0123", "0", "-");
	}

	private static Rival rival(String name) {
		return new Rival(name, Client.NONE, (key) -> () -> {
		});
	}

}
