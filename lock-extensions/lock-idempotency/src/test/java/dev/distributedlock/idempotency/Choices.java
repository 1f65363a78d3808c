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

import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;

/**
 * The decisions from which the classes of {@link TypeGenerator} create their instances.
 * Public, because those classes have another class loader.
 */
public final class Choices {

	private final Random random;

	private final int changed;

	private final boolean variant;

	private int made;

	/**
	 * Creates a sequence of choices.
	 * @param changed the index of the choice that deviates from the seed, or -1
	 * @param variant whether the same data gets other collections and filled caches
	 */
	Choices(long seed, int changed, boolean variant) {
		this.random = new Random(seed);
		this.changed = changed;
		this.variant = variant;
	}

	int made() {
		return this.made;
	}

	public boolean variant() {
		return this.variant;
	}

	public int next(int bound) {
		return (this.random.nextInt(1000) + ((this.made++ == this.changed) ? 1 : 0)) % bound;
	}

	public <T> T orNull(Supplier<T> value) {
		return (next(6) != 0) ? value.get() : null;
	}

	public <T> List<T> list(Supplier<T> element) {
		List<T> list = new ArrayList<>();
		for (int i = next(3); i > 0; i--) {
			list.add(element.get());
		}
		return this.variant ? Collections.unmodifiableList(new LinkedList<>(list)) : list;
	}

	public <T> Set<T> set(Supplier<T> element) {
		List<T> list = new ArrayList<>(list(element));
		if (!this.variant) {
			return new HashSet<>(list);
		}
		Collections.reverse(list);
		return new LinkedHashSet<>(list);
	}

	public <T> Map<String, T> map(Supplier<T> value) {
		List<T> values = list(value);
		int first = next(2);
		Map<String, T> map = this.variant ? new LinkedHashMap<>() : new HashMap<>();
		for (int i = values.size() - 1; i >= 0; i--) {
			map.put("k" + (first + i), values.get(i));
		}
		return map;
	}

	/**
	 * Returns all data of a value. Generated classes list their fields in source code, so
	 * this shares neither reflection nor JSON with the code under test.
	 */
	public static String describe(Object value) {
		if (value instanceof Described described) {
			return described.describe();
		}
		if (value instanceof List<?> list) {
			return "list" + list.stream().map(Choices::describe).toList();
		}
		if (value instanceof Set<?> set) {
			return "set" + set.stream().map(Choices::describe).sorted().toList();
		}
		if (value instanceof Map<?, ?> map) {
			return "map" + map.keySet().stream().map((key) -> key + "=" + describe(map.get(key))).sorted().toList();
		}
		if (value instanceof Optional<?> optional) {
			return "optional " + describe(optional.orElse(null));
		}
		if (value != null && value.getClass().isArray()) {
			return "array" + IntStream.range(0, Array.getLength(value))
				.mapToObj((i) -> describe(Array.get(value, i)))
				.toList();
		}
		return (value != null) ? value.getClass().getSimpleName() + " " + value : "null";
	}

	public interface Described {

		String describe();

	}

	public record Box<T>(T content) implements Described {

		@Override
		public String describe() {
			return "box " + Choices.describe(this.content);
		}

	}

	public static final class Stars extends ValueSerializer<Object> {

		@Override
		public void serialize(Object value, JsonGenerator json, SerializationContext context) {
			json.writeString("****");
		}

	}

}
