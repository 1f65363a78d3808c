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

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.distributedlock.idempotency.DeclaredTypes.DeclaredField;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Id;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.proxy.HibernateProxy;
import org.hibernate.proxy.LazyInitializer;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Computes digests of all data that is reachable from a value: its runtime classes, their
 * {@link DataFields fields} and the elements of collections. Values have equal digests,
 * in any JVM, if and only if they have the same data.
 */
/*-
 * There is a digest for each path of fields, such as "payment.card.number", so that a
 * deployment can add a field without changing the digests of the others. Indexes and map
 * keys are not part of a path, because clients choose them. All values at a path go into
 * its digest in traversal order. This is unambiguous because every token has a
 * length, and the classes and sizes in the shorter paths determine where a value belongs.
 *
 * A shared object equals separate copies, so it is visited once for each reference, which can be
 * exponential. A budget keeps that work in proportion to the data.
 */
final class ObjectGraph {

	/** As in Jackson, and well below what overflows the stack. */
	private static final int MAX_DEPTH = 500;

	/** The steps that any value may spend on objects that were visited before. */
	private static final int FREE_STEPS = 4_000_000;

	/** The further such steps that each step on new data permits. */
	private static final int STEPS_PER_NEW_STEP = 100;

	private static final int CHARS_PER_STEP = 128;

	/** In characters. A longer value is hashed once, however often it is referenced. */
	private static final int LONG_VALUE = 16_384;

	/**
	 * To sort a larger set, one digest is kept for each element, instead of one for each
	 * of its paths.
	 */
	private static final int LARGE_SET = 1000;

	private static final boolean HIBERNATE = ClassUtils.isPresent("org.hibernate.Hibernate",
			ObjectGraph.class.getClassLoader());

	private final boolean result;

	private final Set<String> ignored;

	private final IdentityHashMap<Object, Integer> ancestors = new IdentityHashMap<>(4);

	private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>(4));

	private final IdentityHashMap<Object, String> longValues = new IdentityHashMap<>(2);

	private final DeclaredTypes types = new DeclaredTypes();

	private long budget = FREE_STEPS;

	private boolean revisiting;

	private boolean inUser;

	/** If so, a getter or {@code hashCode()} could load an association. */
	private boolean hasEntities;

	private PathDigests digests = new PathDigests();

	private ObjectGraph(boolean result, Set<String> ignored) {
		this.result = result;
		this.ignored = ignored;
	}

	/**
	 * Returns the digests of an argument by path. {@code 10.0} and {@code 10.00} are the
	 * same amount, as in keys.
	 * @param ignored the paths that are left out, with everything below them
	 * @throws UnreadableException if a part of it is not a value
	 */
	static SortedMap<String, String> ofArgument(String name, ResolvableType declared, @Nullable Object value,
			Set<String> ignored) {
		ObjectGraph graph = new ObjectGraph(false, ignored);
		Set<String> fields = ignored.stream().map(StringUtils::unqualify).collect(Collectors.toSet());
		graph.hasEntities = !ignored.contains(name) && LoadedEntities.findIn(value, fields).isPresent();
		return graph.digests(name, declared, value);
	}

	/** Returns the digests of a part of a {@link Users user} by path. */
	static SortedMap<String, String> ofUser(String name, @Nullable Object value) {
		ObjectGraph graph = new ObjectGraph(false, Set.of());
		graph.inUser = true;
		return graph.digests(name, ResolvableType.NONE, value);
	}

	/**
	 * Returns the digests of a result by path.
	 * @throws UnreadableException if a part of it is not a value
	 */
	static SortedMap<String, String> ofResult(ResolvableType declared, @Nullable Object value) {
		return new ObjectGraph(true, Set.of()).digests("result", declared, value);
	}

	/** Returns whether the fields of a class have their own paths. */
	static boolean isComparedByFields(Class<?> type) {
		return !type.isEnum() && !Messages.isBatch(type)
				&& DataFields.of(type)
					.hierarchy()
					.stream()
					.allMatch((each) -> TypeTraits.accessor(type, each).isEmpty());
	}

	private SortedMap<String, String> digests(String path, ResolvableType declared, @Nullable Object value) {
		add(path, declared, value);
		return this.digests.finish();
	}

	/** Returns the digests of a part that has no position, by which it is sorted. */
	private String separateDigests(String path, ResolvableType declared, @Nullable Object value) {
		PathDigests outer = this.digests;
		this.digests = outer.nested();
		add(path, declared, value);
		String found = this.digests.finishAsText();
		this.digests = outer;
		return found;
	}

	private void add(String path, ResolvableType declared, @Nullable Object value) {
		if (this.ignored.contains(path)) {
			return;
		}
		if (value == null) {
			write(path, "null");
			return;
		}
		boolean wasRevisiting = this.revisiting;
		boolean wasInUser = this.inUser;
		try {
			if (HIBERNATE && !this.result && Lazy.add(this, path, declared, value)) {
				return;
			}
			if (value instanceof Enum<?> constant) {
				writeClass(path, declared, constant.getDeclaringClass());
				write(path, constant.name());
			}
			else if (JdkValues.isValue(value)) {
				addJdkValue(path, declared, value);
			}
			else if (this.ancestors.containsKey(value)) {
				write(path, "cycle " + (this.ancestors.size() - this.ancestors.get(value)));
			}
			else {
				enter(path, value);
				if (this.result || !addMessage(path, declared, value)) {
					addParts(path, declared, value);
				}
				this.ancestors.remove(value);
			}
		}
		catch (UnreadableException ex) {
			throw ex;
		}
		catch (ReflectiveOperationException | RuntimeException ex) {
			throw unreadable(path, value, ex);
		}
		finally {
			this.revisiting = wasRevisiting;
			this.inUser = wasInUser;
		}
	}

	private void addJdkValue(String path, ResolvableType declared, Object value) {
		if (!this.longValues.containsKey(value)) {
			String text = JdkValues.text((value instanceof BigDecimal number && !this.result)
					? JdkValues.withoutTrailingZeros(number) : value);
			if (text.length() <= LONG_VALUE) {
				writeClass(path, declared, value.getClass());
				write(path, text);
				return;
			}
			this.longValues.put(value, this.digests.digestOf(text));
		}
		write(path, "digest " + this.longValues.get(value));
		writeClass(path, declared, value.getClass());
	}

	private void enter(String path, Object value) {
		if (this.ancestors.size() >= MAX_DEPTH) {
			throw new UnreadableException("'" + path + "' is nested more than " + MAX_DEPTH + " levels deep", null);
		}
		this.revisiting = this.revisiting || !this.visited.add(value);
		this.ancestors.put(value, this.ancestors.size());
	}

	/** Adds the content of a message or a batch, and returns whether the value is one. */
	private boolean addMessage(String path, ResolvableType declared, Object value) throws ReflectiveOperationException {
		if (Messages.isBatch(value.getClass())) {
			write(path, "batch");
			((Iterable<?>) value).forEach((each) -> add(path, declared.as(Iterable.class).getGeneric(0), each));
			write(path, "end");
			return true;
		}
		Messages.Content content = TypeTraits.of(value.getClass()).message();
		if (content == null) {
			return false;
		}
		// Not its class, which may depend on how the message was received.
		write(path, "message ", content.type().getName());
		for (Messages.Part part : content.parts()) {
			add(this.digests.below(path, part.name()), content.typeOf(part, declared), content.valueOf(part, value));
		}
		return true;
	}

	private void addParts(String path, ResolvableType declared, Object value) throws ReflectiveOperationException {
		Class<?> type = value.getClass();
		if (value instanceof Collection || value instanceof Map) {
			addElements(path, declared, value);
			if (!DataFields.of(type).fields().isEmpty()) {
				addFields(path, declared, value);
			}
			write(path, "end");
		}
		else if (type.isArray()) {
			writeClass(path, declared, type);
			write(path, Integer.toString(Array.getLength(value)));
			ResolvableType component = this.types.componentOf(declared);
			for (int i = 0; i < Array.getLength(value); i++) {
				add(path, component, Array.get(value, i));
			}
		}
		else if (!DataFields.isJdk(type)) {
			addObject(path, declared, value);
		}
		else if (value instanceof Map.Entry<?, ?> entry) {
			write(path, "entry");
			add(path, declared.getGeneric(0), entry.getKey());
			add(path, declared.getGeneric(1), entry.getValue());
		}
		else {
			writeClass(path, declared, type);
			add(path, declared.getGeneric(0), (value instanceof Optional<?> optional) ? optional.orElse(null)
					: ((AtomicReference<?>) value).get());
		}
	}

	private void addElements(String path, ResolvableType declared, Object value) {
		// The comparator of a result is not stored, so its copy may have a different
		// order.
		boolean ordered = this.result && (SortedSet.class.isAssignableFrom(declared.toClass())
				|| SortedMap.class.isAssignableFrom(declared.toClass()));
		if (value instanceof Map<?, ?> map) {
			if (ordered) {
				addEntriesInOrder(path, this.types.asMap(declared), map);
			}
			else {
				addEntries(path, this.types.asMap(declared), this.inUser ? Users.withoutClaimsOfOneToken(map) : map);
			}
			return;
		}
		ResolvableType element = this.types.elementOf(declared);
		List<?> elements = new ArrayList<>((Collection<?>) value);
		// The order of authorities and roles varies between authentications.
		if ((value instanceof Set && !ordered) || this.inUser) {
			List<String> sorted = new ArrayList<>(elements.size());
			for (Object each : elements) {
				String paths = separateDigests(path, element, each);
				sorted.add((elements.size() > LARGE_SET) ? this.digests.digestOf(paths) : paths);
			}
			Collections.sort(sorted);
			write(path, "set ", sorted);
			return;
		}
		write(path, "list " + elements.size());
		for (Object each : elements) {
			add(path, element, each);
		}
	}

	private void addEntriesInOrder(String path, ResolvableType declared, Map<?, ?> map) {
		write(path, "entries " + map.size());
		map.forEach((key, value) -> {
			add(path, declared.getGeneric(0), key);
			add(path, declared.getGeneric(1), value);
		});
	}

	private void addEntries(String path, ResolvableType declared, Map<?, ?> map) {
		ResolvableType keyType = declared.getGeneric(0);
		SortedMap<String, List<@Nullable Object>> sorted = new TreeMap<>();
		for (Map.Entry<?, ?> entry : map.entrySet()) {
			String key = separateDigests(path, keyType, entry.getKey());
			sorted.computeIfAbsent(key, (same) -> new ArrayList<>(1)).add(entry.getValue());
		}
		write(path, "map ", new ArrayList<>(sorted.keySet()));
		ResolvableType type = declared.getGeneric(1);
		for (List<@Nullable Object> values : sorted.values()) {
			if (values.size() == 1) {
				add(path, type, values.get(0));
			}
			else {
				// Keys without equals() may have the same data, and then have no order.
				write(path, "values ",
						values.stream().map((each) -> separateDigests(path, type, each)).sorted().toList());
			}
		}
	}

	private void addObject(String path, ResolvableType declared, Object value) throws ReflectiveOperationException {
		Class<?> type = value.getClass();
		TypeTraits traits = TypeTraits.of(type);
		this.inUser |= !this.result && traits.user();
		Class<?> opaque = traits.opaque();
		if (opaque != null) {
			String accessor = TypeTraits.accessor(type, opaque).orElseThrow(() -> unreadable(path, value, null));
			writeClass(path, declared, type.isHidden() ? opaque : type);
			add(path, declared,
					ClassUtils.getPubliclyAccessibleMethodIfPossible(opaque.getMethod(accessor), null).invoke(value));
		}
		else if (type.isHidden()) {
			throw unreadable(path, value, null);
		}
		else {
			addFields(path, declared, value);
		}
	}

	private void addFields(String path, ResolvableType declared, Object value) throws IllegalAccessException {
		Class<?> type = value.getClass();
		writeClass(path, declared, type);
		if (!this.hasEntities) {
			DataFields.of(type).initialize(value);
		}
		for (DeclaredField each : this.types.fieldsOf(declared, type)) {
			Field field = each.field();
			String further = this.digests.below(path, field.getName());
			field.setAccessible(true);
			// hashCode() is called first, which fills such a cache.
			if (!this.hasEntities && each.mayCacheHashCode()
					&& Integer.valueOf(value.hashCode()).equals(field.get(value))) {
				write(further, "hash code");
			}
			else {
				add(further, each.type(), this.inUser ? Users.lastingValue(field, value) : field.get(value));
			}
		}
	}

	/** The declared class is not named, so that a deployment may rename or move it. */
	private void writeClass(String path, ResolvableType declared, Class<?> actual) {
		if (ClassUtils.resolvePrimitiveIfNecessary(declared.toClass()) == actual) {
			write(path, "declared");
		}
		else {
			write(path, "class ", actual.getName());
		}
	}

	private void write(String path, String token) {
		write(path, "", token);
	}

	private void write(String path, String prefix, String content) {
		countSteps(path, this.digests.write(path, prefix, content));
	}

	private void write(String path, String prefix, List<String> parts) {
		countSteps(path, this.digests.write(path, prefix, parts));
	}

	private void countSteps(String path, int characters) {
		long steps = 1L + characters / CHARS_PER_STEP;
		this.budget += this.revisiting ? -steps : STEPS_PER_NEW_STEP * steps;
		if (this.budget < 0) {
			throw new UnreadableException("'" + path + "' has too many references to the same objects", null);
		}
	}

	private static UnreadableException unreadable(String path, Object value, @Nullable Throwable cause) {
		return new UnreadableException(
				"'" + path + "' is a " + value.getClass().getName() + ", whose data cannot be read", cause);
	}

	/**
	 * Hibernate's proxies and collections in arguments, which are never loaded. What is
	 * not loaded adds fewer paths, as in a version without those fields, so it matches
	 * the loaded data.
	 */
	private static final class Lazy {

		/** Adds what identifies a lazy value, and returns whether that was all of it. */
		static boolean add(ObjectGraph graph, String path, ResolvableType declared, Object value) {
			if (CollectionViews.isCollectionOrMap(value)
					&& CollectionViews.unwrap(value) instanceof PersistentCollection<?> collection) {
				graph.write(path + "@owner", String.valueOf(collection.getRole()));
				graph.add(path + "@owner", ResolvableType.NONE, collection.getKey());
				// Hibernate queues additions to a collection that is not loaded.
				List<Object> added = new ArrayList<>();
				collection.queuedAdditionIterator().forEachRemaining(added::add);
				graph.add(path + "@added", ResolvableType.NONE, added);
				return !collection.wasInitialized();
			}
			LazyInitializer proxy = HibernateProxy.extractLazyInitializer(value);
			if (proxy != null && !proxy.isUninitialized()) {
				graph.add(path, declared, proxy.getImplementation());
			}
			else if (proxy != null) {
				Class<?> entity = proxy.getPersistentClass();
				Optional<Field> id = DataFields.of(entity)
					.fields()
					.stream()
					.filter((field) -> isId(field, entity))
					.findFirst();
				graph.writeClass(path, declared, entity);
				graph.add(path + "." + id.map(Field::getName).orElse("id"),
						id.map((field) -> ResolvableType.forField(field, entity)).orElse(ResolvableType.NONE),
						proxy.getInternalIdentifier());
			}
			return proxy != null;
		}

		private static boolean isId(Field field, Class<?> entity) {
			return Stream.<AnnotatedElement>concat(Stream.of(field), DataFields.getter(field, entity).stream())
				.anyMatch((member) -> member.isAnnotationPresent(Id.class)
						|| member.isAnnotationPresent(EmbeddedId.class));
		}

	}

	/**
	 * Names the path and the class of a part that is not a value, but never its content.
	 */
	static final class UnreadableException extends RuntimeException {

		private static final long serialVersionUID = 1L;

		UnreadableException(String message, @Nullable Throwable cause) {
			super(message, cause);
		}

	}

}
