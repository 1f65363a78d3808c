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
package dev.distributedlock.idempotency;

import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Currency;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.sun.management.ThreadMXBean;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests that comparing and copying cost time and memory in proportion to the size of a
 * value. The system property {@code values.seed} selects other values.
 */
@Tag("merge")
class LargeValuesTests {

	private static final long SEED = Long.getLong("values.seed", 1);

	private static final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

	private final ResultJson json = new ResultJson(
			JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build());

	private final IdempotentMethod method = ResultJsonTests.returning(Object.class);

	/** A quadratic cost would grow by a factor of 64. */
	@ParameterizedTest
	@EnumSource
	void costGrowsWithTheSize(Shape shape) {
		call(shape.create(500, 0));
		long[] small = cost(shape.create(1000, 0));
		long[] large = cost(shape.create(8000, 0));
		assertThat(large[0]).as("allocated bytes").isLessThan(16 * small[0]);
		assertThat(Duration.ofNanos(large[1])).as("CPU time")
			.isLessThan(Duration.ofNanos(16 * small[1]).plusSeconds(3));
	}

	@ParameterizedTest
	@EnumSource
	void valueIsComparedCompletelyAndFitsItsRow(Shape shape) {
		String request = request(shape.create(8000, 0));
		assertThat(request.length()).isLessThan(600_000);
		assertThat(RequestDigests.isSame(request, request(shape.create(8000, 0)))).isTrue();
		assertThat(RequestDigests.isSame(request, request(shape.create(8000, 1)))).isFalse();
	}

	@ParameterizedTest
	@EnumSource(names = { "WIDE", "DEEP", "LONG_NAMES", "SHARED" })
	void resultIsReplayed(Shape shape) {
		Object result = shape.create(8000, 0);
		assertThat(result.equals(this.json.read(this.method, this.json.write(this.method, result)))).isTrue();
	}

	/** The limits are about twice the cost without JIT compilation. */
	static Stream<Arguments> elements() {
		Currency euro = Currency.getInstance("EUR");
		List<Line> lines = IntStream.range(0, 1000)
			.mapToObj((i) -> new Line(i, BigDecimal.valueOf(i, 2), euro))
			.toList();
		return Stream.of(Arguments.of(Named.of("list", lines), 1000),
				Arguments.of(Named.of("set", Set.copyOf(lines)), 2000),
				Arguments.of(Named.of("map", lines.stream().collect(Collectors.toMap(Line::id, Line::id))), 700),
				Arguments.of(Named.of("doubles", new Random(SEED).doubles(1000).toArray()), 500));
	}

	@ParameterizedTest
	@MethodSource("elements")
	void elementAllocatesLittleBesidesItsData(Object thousand, int limit) {
		assertThat(allocation(() -> request(thousand)) / 1000).as("bytes for each element").isLessThan(limit);
	}

	@Test
	void costOfNestedSortedCollectionsInAResultGrowsWithTheirDepth() {
		assertThat(costOfCategories(12)).isLessThan(4 * costOfCategories(6));
	}

	private static long costOfCategories(int depth) {
		Category root = Stream.iterate(new Category(0, new TreeSet<>(), new TreeMap<>()), Category::parent)
			.skip(depth)
			.findFirst()
			.orElseThrow();
		return allocation(() -> ObjectGraph.ofResult(ResolvableType.NONE, root));
	}

	@Test
	void orderAndContentOfSortedCollectionsInAResultCount() {
		ResolvableType set = ResolvableType.forClass(SortedSet.class);
		NavigableSet<Integer> numbers = new TreeSet<>(Set.of(1, 2));
		assertThat(ObjectGraph.ofResult(set, numbers)).isEqualTo(ObjectGraph.ofResult(set, new TreeSet<>(numbers)))
			.isNotEqualTo(ObjectGraph.ofResult(set, numbers.descendingSet()));
		ResolvableType map = ResolvableType.forClass(SortedMap.class);
		NavigableMap<Integer, String> names = new TreeMap<>(Map.of(1, "a", 2, "a"));
		assertThat(ObjectGraph.ofResult(map, names)).isEqualTo(ObjectGraph.ofResult(map, new TreeMap<>(names)))
			.isNotEqualTo(ObjectGraph.ofResult(map, names.descendingMap()))
			.isNotEqualTo(ObjectGraph.ofResult(map, new TreeMap<>(Map.of(1, "a", 2, "b"))));
	}

	private static long allocation(Runnable work) {
		work.run();
		long before = threads.getCurrentThreadAllocatedBytes();
		work.run();
		return threads.getCurrentThreadAllocatedBytes() - before;
	}

	/** Each would take gigabytes or hours if all its references were followed. */
	static Stream<Named<Object>> explosiveValues() {
		Random random = new Random(SEED);
		List<List<Object>> layers = new ArrayList<>(List.of(List.of(), List.of(1)));
		List<List<Object>> web = Stream.<List<Object>>generate(ArrayList::new).limit(100).toList();
		for (List<Object> node : web) {
			layers.add(0, List.of(layers.get(0), layers.get(random.nextInt(2))));
			random.ints(5, 0, web.size()).forEach((other) -> node.add(web.get(other)));
		}
		return Stream.of(Named.of("layers", layers.get(0)), Named.of("cycles", web),
				Named.of("list", Collections.nCopies(500_000, random.ints(5000).boxed().toList())));
	}

	@ParameterizedTest
	@MethodSource("explosiveValues")
	void explosiveArgumentIsRejectedAndSuchAResultFailsNoCall(Object value) {
		assertThatIllegalStateException().isThrownBy(() -> request(value)).withMessageContaining("too many references");
		String stored = this.json.write(this.method, value);
		assertThatExceptionOfType(ResultNotReplayableException.class)
			.isThrownBy(() -> this.json.read(this.method, stored));
	}

	@Test
	void sharedAttachmentIsReadOnce() {
		byte[] attachment = new byte[1_000_000];
		String request = request(Collections.nCopies(100_000, attachment));
		assertThat(request(List.of(attachment, attachment)))
			.isEqualTo(request(List.of(attachment, attachment.clone())));
		attachment[attachment.length - 1]++;
		assertThat(request(Collections.nCopies(100_000, attachment))).isNotEqualTo(request);
	}

	@Test
	void largeSetIsComparedCompletelyInAnyOrder() {
		NavigableSet<Integer> numbers = new TreeSet<>(new Random(SEED).ints(5000).boxed().toList());
		String request = request(numbers);
		assertThat(request(numbers.descendingSet())).isEqualTo(request);
		numbers.add(numbers.pollLast() + 1);
		assertThat(request(numbers)).isNotEqualTo(request);
	}

	private long[] cost(Object value) {
		long bytes = threads.getCurrentThreadAllocatedBytes();
		long nanos = threads.getCurrentThreadCpuTime();
		call(value);
		return new long[] { threads.getCurrentThreadAllocatedBytes() - bytes,
				threads.getCurrentThreadCpuTime() - nanos };
	}

	private void call(Object value) {
		request(value);
		this.json.write(this.method, value);
	}

	private static String request(Object argument) {
		return RequestDigests.of(ClassUtils.getMethod(Choices.class, "describe", Object.class), "7",
				new Object[] { argument }, Set.of(), List.of());
	}

	enum Shape {

		WIDE, DEEP, LONG_NAMES, SHARED, CYCLES, BRANCHES, SETS;

		/** Returns a value with about that many parts, of which the last is the mark. */
		Object create(int size, int mark) {
			Random random = new Random(SEED);
			Map<String, Object> wide = new LinkedHashMap<>();
			random.ints(size).forEach((name) -> wide.put(Integer.toHexString(name), random.nextInt()));
			wide.put("mark", mark);
			Object shared = Map.of("currency", "EUR", "rates", random.ints(10).boxed().toList());
			switch (this) {
				case SHARED -> wide.replaceAll((name, value) -> List.of(shared, value));
				case CYCLES -> wide.replaceAll((name, value) -> List.of(value, wide));
				default -> {
				}
			}
			return switch (this) {
				case DEEP -> nest(wide, size / 40, (inner) -> Map.of("level".repeat(10), inner));
				case SETS -> nest(wide, size / 40, Collections::singleton);
				case LONG_NAMES -> Map.of("k".repeat(2 * size), wide);
				case BRANCHES -> tree(random, size, mark);
				default -> wide;
			};
		}

		private static Object nest(Object value, int depth, UnaryOperator<Object> wrapper) {
			return Stream.iterate(value, wrapper).skip(depth).findFirst().orElseThrow();
		}

		private static Tree tree(Random random, int size, int mark) {
			if (size <= 1) {
				return new Tree(null, null, mark);
			}
			int left = random.nextInt(1, size);
			return new Tree(tree(random, left, 0), tree(random, size - left, mark), 0);
		}

	}

	record Line(long id, BigDecimal price, Currency currency) {
	}

	record Category(int level, SortedSet<Category> children,
			SortedMap<Category, Integer> counts) implements Comparable<Category> {

		Category parent() {
			return (this.level % 2 == 0) ? new Category(this.level + 1, new TreeSet<>(Set.of(this)), new TreeMap<>())
					: new Category(this.level + 1, new TreeSet<>(), new TreeMap<>(Map.of(this, 1)));
		}

		@Override
		public int compareTo(Category other) {
			return Integer.compare(this.level, other.level);
		}

	}

	record Tree(Tree left, Tree right, int value) {
	}

}
