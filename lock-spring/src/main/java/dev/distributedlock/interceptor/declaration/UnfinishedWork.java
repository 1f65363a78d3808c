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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import dev.distributedlock.interceptor.TypeHierarchy;
import dev.distributedlock.internal.call.Publishers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.FastByteArrayOutputStream;
import org.springframework.util.ReflectionUtils;

/**
 * Recognizes results whose work would continue after the lock is released, by their
 * declared type and by their actual value. An instance checks the results of one method.
 * Thread-safe.
 */
public final class UnfinishedWork {

	private static final Logger logger = LoggerFactory.getLogger(UnfinishedWork.class);

	/**
	 * Types that compute, read or receive something when they are used. Listed by name,
	 * because their libraries are optional.
	 */
	private static final Set<String> LAZY = Set.of("java.util.stream.BaseStream", "java.util.Iterator",
			"java.util.Enumeration", "java.util.Spliterator", "java.util.concurrent.Callable", "java.sql.ResultSet",
			"java.nio.file.DirectoryStream", "io.grpc.stub.StreamObserver", "org.apache.ibatis.cursor.Cursor",
			"kotlin.Function", "kotlin.Lazy", "kotlin.sequences.Sequence", "kotlinx.coroutines.Job",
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
			"java.util.HashSet", "java.util.LinkedHashSet", "java.util.HashMap", "java.util.LinkedHashMap",
			"java.util.TreeMap", "java.util.concurrent.ConcurrentHashMap");

	private static final int MAX_DEPTH = 3;

	/** The elements of a collection are usually alike. */
	private static final int MAX_ELEMENTS = 4;

	private static final Map<Class<?>, Shape> SHAPES = new ConcurrentReferenceHashMap<>();

	private final String location;

	private final AtomicBoolean reported = new AtomicBoolean();

	UnfinishedWork(String location) {
		this.location = location;
	}

	/** Returns whether all values of a declared type are unfinished. */
	static boolean isPromisedBy(Class<?> type) {
		return Future.class.isAssignableFrom(type) || isFunction(type) || isLazy(type) || isPublisher(type);
	}

	/** Returns whether a type is a subtype of a named one. */
	private static boolean isOneOf(Class<?> type, Set<String> names) {
		return TypeHierarchy.of(type).stream().map(Class::getName).anyMatch(names::contains);
	}

	private static boolean isLazy(Class<?> type) {
		return CompletionStage.class.isAssignableFrom(type) || isOneOf(type, LAZY);
	}

	private static boolean isPublisher(Class<?> type) {
		return Publishers.includes(type)
				|| (!isLazy(type) && ReactiveAdapterRegistry.getSharedInstance().getAdapter(type) != null);
	}

	// Excludes their subtypes, because a class may implement one of them in addition to
	// its main purpose.
	private static boolean isFunction(Class<?> type) {
		return type == Runnable.class || type.getPackageName().equals("java.util.function");
	}

	/**
	 * Warns, once, if a result is or wraps unfinished work. The method has had its
	 * effects, and that work may not need the lock, so the call does not fail.
	 * @param result what the method has returned or published
	 * @return the same result
	 * @throws IllegalStateException if it is or wraps a publisher, all of whose work
	 * would run without the lock
	 */
	public @Nullable Object check(@Nullable Object result) {
		Object unfinished = findIn(result);
		if (unfinished == null) {
			return result;
		}
		String problem = this.location + " has run, but its result is or contains a " + unfinished.getClass().getName()
				+ ", whose work would continue without the lock. Declare CompletableFuture, Mono or Flux as its "
				+ "return type, or return a fully materialized result, such as a list or a byte[]";
		if (Shape.of(unfinished).publisher()) {
			throw new IllegalStateException(problem);
		}
		if (this.reported.compareAndSet(false, true)) {
			logger.warn("{}. Ignore this if that work does not need the lock. Reported once for each method", problem);
		}
		return result;
	}

	private static @Nullable Object findIn(@Nullable Object result) {
		try {
			return find(result, MAX_DEPTH);
		}
		// Another thread may modify a collection, and a future may not support isDone().
		catch (RuntimeException ex) {
			return null;
		}
	}

	/** Returns a publisher if there is one, or else any other unfinished object. */
	private static @Nullable Object find(@Nullable Object value, int depth) {
		if (value == null || value instanceof String || value instanceof Number) {
			return null;
		}
		if (value instanceof Future<?> future) {
			// The stage of completedStage() does not support isDone().
			Future<?> full = (future instanceof CompletableFuture<?> stage) ? stage.toCompletableFuture() : future;
			return full.isDone() ? null : value;
		}
		Shape shape = Shape.of(value);
		if (shape.unfinished()) {
			return value;
		}
		Object found = null;
		for (Object part : (depth > 0) ? shape.partsOf(value) : List.of()) {
			Object next = find(part, depth - 1);
			if (next != null && (found == null || Shape.of(next).publisher())) {
				found = next;
			}
		}
		return found;
	}

	/**
	 * What is known about the values of a class.
	 *
	 * @param unfinished whether they are unfinished
	 * @param publisher whether their work has not even begun
	 * @param collection whether they are collections or maps that can be read
	 * @param contents the fields in which they may wrap a result
	 */
	private record Shape(boolean unfinished, boolean publisher, boolean collection, List<Field> contents) {

		static Shape of(Object value) {
			return SHAPES.computeIfAbsent(value.getClass(), Shape::inspect);
		}

		private static Shape inspect(Class<?> type) {
			boolean lambda = type.isSynthetic() || type.isAnonymousClass();
			boolean function = lambda && Arrays.stream(type.getInterfaces())
				.anyMatch((contract) -> isFunction(contract) || contract == Iterable.class);
			boolean open = Closeable.class.isAssignableFrom(type) && isOneOf(type, OPEN) && IN_MEMORY.stream()
				.noneMatch(
						(complete) -> complete.isAssignableFrom(type.getNestHost()) || complete.isAssignableFrom(type));
			return new Shape(function || open || isLazy(type) || isPublisher(type), isPublisher(type),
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
