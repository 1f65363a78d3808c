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
package dev.distributedlock.store.log;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

import javax.tools.JavaCompiler;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

import org.jspecify.annotations.Nullable;

/**
 * A bug that is written into the source of one class of a log. The changed source is
 * compiled and loaded in place of the real class, so the classes need no hooks for bugs.
 *
 * @param name the description of the bug
 * @param type the class, with its package within {@code dev.distributedlock.store}
 * @param code the original text, which occurs once in the source
 * @param bug the replacement
 */
record PlantedBug(String name, String type, String code, String bug) {

	private static final Path SOURCES = Path.of("src", "main", "java");

	private static final String STORE = "dev.distributedlock.store.";

	private static final List<String> PACKAGES = List.of(STORE + "log.", STORE + "state.");

	/**
	 * Runs the check of histories against classes with this bug.
	 * @param directory the directory for compiled classes
	 * @param histories the maximum number of histories
	 * @return the first difference, {@code null} if the bug is not found
	 */
	@Nullable String firstDifference(Path directory, int histories) {
		compile(directory);
		try {
			Class<?> check = new Loader(directory).loadClass(HistoryCheck.class.getName());
			var method = check.getDeclaredMethod("firstDifference", long.class, int.class);
			method.setAccessible(true);
			return (String) method.invoke(null, 1L, histories);
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private void compile(Path directory) {
		JavaCompiler compiler = Objects.requireNonNull(ToolProvider.getSystemJavaCompiler(), "a JDK is needed");
		try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
			boolean compiled = compiler
				.getTask(null, files, null, List.of("-proc:none", "-nowarn", "-d", directory.toString()), null,
						List.of(new Source(this.type, source())))
				.call();
			if (!compiled) {
				throw new IllegalStateException("'" + this.name + "' does not compile");
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private String source() throws IOException {
		Path module = Path.of(this.type.startsWith("state.") ? "../../lock-core" : "");
		String source = Files.readString(module.resolve(SOURCES).resolve(path(this.type) + ".java"));
		int place = source.indexOf(this.code);
		if (place < 0 || source.indexOf(this.code, place + 1) >= 0) {
			throw new IllegalStateException("'" + this.code + "' does not occur exactly once in " + this.type);
		}
		return source.replace(this.code, this.bug);
	}

	private static String path(String type) {
		return (STORE + type).replace('.', '/');
	}

	@Override
	public String toString() {
		return this.name;
	}

	/** Loads new copies of the classes of a log, preferring those with the bug. */
	private static final class Loader extends ClassLoader {

		private final Path directory;

		private Loader(Path directory) {
			super(PlantedBug.class.getClassLoader());
			this.directory = directory;
		}

		@Override
		protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
			if (PACKAGES.stream().noneMatch(name::startsWith)) {
				return super.loadClass(name, resolve);
			}
			synchronized (getClassLoadingLock(name)) {
				Class<?> loaded = findLoadedClass(name);
				return (loaded != null) ? loaded : define(name);
			}
		}

		private Class<?> define(String name) throws ClassNotFoundException {
			String file = name.replace('.', '/') + ".class";
			Path mutant = this.directory.resolve(file);
			try (InputStream in = Files.exists(mutant) ? Files.newInputStream(mutant)
					: getParent().getResourceAsStream(file)) {
				byte[] bytes = Objects.requireNonNull(in, file).readAllBytes();
				return defineClass(name, bytes, 0, bytes.length);
			}
			catch (IOException ex) {
				throw new ClassNotFoundException(name, ex);
			}
		}

	}

	/** A source in memory. */
	private static final class Source extends SimpleJavaFileObject {

		private final String text;

		private Source(String type, String text) {
			super(URI.create("string:///" + path(type) + Kind.SOURCE.extension), Kind.SOURCE);
			this.text = text;
		}

		@Override
		public CharSequence getCharContent(boolean ignoreEncodingErrors) {
			return this.text;
		}

	}

}
