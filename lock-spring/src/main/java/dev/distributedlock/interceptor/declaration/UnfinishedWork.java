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
package dev.distributedlock.interceptor.declaration;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.CharArrayReader;
import java.io.CharArrayWriter;
import java.io.Closeable;
import java.io.StringReader;
import java.io.StringWriter;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import dev.distributedlock.interceptor.TypeHierarchy;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.FastByteArrayOutputStream;
import org.springframework.util.ReflectionUtils;

/**
 * Recognizes results whose work would continue after the lock is released, by their
 * declared type and by their actual value. Thread-safe.
 */
final class UnfinishedWork {

	/**
	 * Types that compute, read or receive something when they are used. Listed by name,
	 * because their libraries are optional.
	 */
	private static final Set<String> LAZY = Set.of("java.util.stream.BaseStream", "java.util.Iterator",
			"java.util.Enumeration", "java.util.Spliterator", "java.util.concurrent.Callable",
			"java.util.concurrent.Flow$Publisher", "java.sql.ResultSet", "java.nio.file.DirectoryStream",
			"org.reactivestreams.Publisher", "io.smallrye.mutiny.Uni", "io.smallrye.mutiny.Multi",
			"io.grpc.stub.StreamObserver", "org.apache.ibatis.cursor.Cursor", "kotlin.Function", "kotlin.Lazy",
			"kotlin.sequences.Sequence", "kotlinx.coroutines.Job", "kotlinx.coroutines.flow.Flow",
			"org.springframework.web.context.request.async.DeferredResult",
			"org.springframework.web.context.request.async.WebAsyncTask",
			"org.springframework.web.servlet.mvc.method.annotation.ResponseBodyEmitter",
			"org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody");

	/** Types that are unfinished unless their content is {@link #IN_MEMORY}. */
	private static final Set<String> OPEN = Set.of("java.io.InputStream", "java.io.OutputStream", "java.io.Reader",
			"java.io.Writer", "java.nio.channels.Channel");

	private static final List<Class<?>> IN_MEMORY = List.of(ByteArrayInputStream.class, ByteArrayOutputStream.class,
			FastByteArrayOutputStream.class, StringReader.class, StringWriter.class, CharArrayReader.class,
			CharArrayWriter.class);

	/**
	 * Collection types that cannot be a view of a lazy collection, which would be loaded
	 * on access.
	 */
	private static final List<String> PLAIN_COLLECTIONS = List.of("java.util.ArrayList", "java.util.LinkedList",
			"java.util.Arrays$", "java.util.ImmutableCollections$", "java.util.Collections$Singleton",
			"java.util.HashSet", "java.util.LinkedHashSet", "java.util.HashMap", "java.util.LinkedHashMap");

	private static final int MAX_DEPTH = 3;

	/** The elements of a collection are usually alike. */
	private static final int MAX_ELEMENTS = 4;

	private static final Map<Class<?>, Shape> SHAPES = new ConcurrentReferenceHashMap<>();

	private UnfinishedWork() {
	}

	/** Returns whether all values of a declared type are unfinished. */
	static boolean isPromisedBy(Class<?> type) {
		return Future.class.isAssignableFrom(type) || isFunction(type) || isLazy(type);
	}

	/** Returns whether a type is a subtype of a named one. */
	private static boolean isOneOf(Class<?> type, Set<String> names) {
		return TypeHierarchy.of(type).stream().map(Class::getName).anyMatch(names::contains);
	}

	private static boolean isLazy(Class<?> type) {
		return CompletionStage.class.isAssignableFrom(type) || isOneOf(type, LAZY)
				|| ReactiveAdapterRegistry.getSharedInstance().getAdapter(type) != null;
	}

	// Excludes their subtypes, because a class may implement one of them in addition to
	// its main purpose.
	private static boolean isFunction(Class<?> type) {
		return type == Runnable.class || type.getPackageName().equals("java.util.function");
	}

	/**
	 * Finds unfinished work in a result, or in what it wraps.
	 * @return the unfinished object, or {@code null} if there is none
	 */
	static @Nullable Object findIn(@Nullable Object result) {
		try {
			return find(result, MAX_DEPTH);
		}
		// Concurrent modification of a collection must not fail a call that has already
		// taken effect.
		catch (ConcurrentModificationException ex) {
			return null;
		}
	}

	private static @Nullable Object find(@Nullable Object value, int depth) {
		if (value == null || value instanceof String || value instanceof Number) {
			return null;
		}
		if (value instanceof Future<?> future) {
			// The stage of completedStage() does not support isDone().
			Future<?> full = (future instanceof CompletableFuture<?> stage) ? stage.toCompletableFuture() : future;
			return full.isDone() ? null : value;
		}
		Shape shape = SHAPES.computeIfAbsent(value.getClass(), Shape::of);
		if (shape.unfinished()) {
			return value;
		}
		if (depth > 0) {
			for (Object part : shape.partsOf(value)) {
				Object found = find(part, depth - 1);
				if (found != null) {
					return found;
				}
			}
		}
		return null;
	}

	/**
	 * What is known about the values of a class.
	 *
	 * @param unfinished whether they are unfinished
	 * @param collection whether they are collections or maps that can be read
	 * @param contents the fields in which they may wrap a result
	 */
	private record Shape(boolean unfinished, boolean collection, List<Field> contents) {

		static Shape of(Class<?> type) {
			boolean lambda = type.isSynthetic() || type.isAnonymousClass();
			boolean function = lambda && Arrays.stream(type.getInterfaces())
				.anyMatch((contract) -> isFunction(contract) || contract == Iterable.class);
			boolean open = Closeable.class.isAssignableFrom(type) && isOneOf(type, OPEN) && IN_MEMORY.stream()
				.noneMatch(
						(complete) -> complete.isAssignableFrom(type.getNestHost()) || complete.isAssignableFrom(type));
			return new Shape(function || open || isLazy(type),
					PLAIN_COLLECTIONS.stream().anyMatch(type.getName()::startsWith),
					lambda ? List.of() : contents(type));
		}

		/**
		 * Returns the components of a record, and the fields of an envelope such as
		 * {@code ResponseEntity<T>}, whose type is not known.
		 */
		private static List<Field> contents(Class<?> type) {
			List<Field> fields = new ArrayList<>();
			try {
				ReflectionUtils.doWithFields(type, fields::add,
						(field) -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
								&& (type.isRecord() ? !isFunction(field.getType())
										: field.getType() == Object.class && !field.getName().contains("$"))
								&& !field.getType().isPrimitive() && field.trySetAccessible());
			}
			// The type of a field is missing from the classpath.
			catch (IllegalStateException ex) {
				return List.of();
			}
			return fields;
		}

		List<? extends @Nullable Object> partsOf(Object value) {
			if (value instanceof Optional<?> optional) {
				return optional.stream().toList();
			}
			Stream<?> elements = (value instanceof Object[] array) ? Arrays.stream(array)
					: (this.collection && value instanceof Map<?, ?> map) ? map.values().stream()
							: (this.collection && value instanceof Collection<?> all) ? all.stream() : null;
			if (elements != null) {
				// Like fields, the values of a map often have different types.
				return elements.limit((value instanceof Map) ? 4 * MAX_ELEMENTS : MAX_ELEMENTS).toList();
			}
			return this.contents.isEmpty() ? List.of()
					: this.contents.stream().map((field) -> ReflectionUtils.getField(field, value)).toList();
		}

	}

}
