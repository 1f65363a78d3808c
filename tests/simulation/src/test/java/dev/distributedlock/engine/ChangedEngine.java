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
package dev.distributedlock.engine;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * The engine compiled from changed sources, together with the simulator that runs it. New
 * copies of the classes in this package are loaded.
 */
final class ChangedEngine extends ClassLoader {

	private static final String PACKAGE = ChangedEngine.class.getPackageName();

	private static final Path SOURCES = Path.of("../../lock-core", "src", "main", "java")
		.resolve(PACKAGE.replace('.', '/'));

	private final Map<String, byte[]> changed;

	private ChangedEngine(Map<String, byte[]> changed) {
		super(ChangedEngine.class.getClassLoader());
		this.changed = changed;
	}

	/**
	 * Changes one source.
	 * @param type the name of the type
	 * @param original the original text, which occurs once
	 * @param replacement the new text
	 */
	static ChangedEngine of(String type, String original, String replacement) throws IOException {
		return of(Map.of(type, (source) -> {
			String found = source.replaceAll("\\s+", " ");
			String wanted = original.replaceAll("\\s+", " ");
			int at = found.indexOf(wanted);
			if (at < 0 || found.indexOf(wanted, at + 1) >= 0) {
				throw new IllegalStateException("Not once in " + type + ": " + original);
			}
			return found.substring(0, at) + replacement + found.substring(at + wanted.length());
		}));
	}

	/** Changes several sources. */
	static ChangedEngine of(Map<String, UnaryOperator<String>> changes) throws IOException {
		Map<String, String> sources = new HashMap<>();
		for (Map.Entry<String, UnaryOperator<String>> change : changes.entrySet()) {
			String source = Files.readString(SOURCES.resolve(change.getKey() + ".java"));
			// Comments might contain the text to replace, and line breaks must not
			// matter.
			String code = source.replaceAll("(?s)/\\*.*?\\*/", "").replaceAll("//[^\n]*", "");
			sources.put(change.getKey(), change.getValue().apply(code));
		}
		return new ChangedEngine(compile(sources));
	}

	/** Runs a history with the changed engine and returns its violations. */
	List<?> run(long seed, boolean errors) throws ReflectiveOperationException {
		return run(ClusterHistory.class, seed, errors);
	}

	/** Does the same for another kind of history. */
	List<?> run(Class<?> kind, long seed, boolean errors) throws ReflectiveOperationException {
		Class<?> history = loadClass(kind.getName());
		var run = history.getDeclaredMethod("run", long.class, boolean.class);
		run.setAccessible(true);
		Object verdict = run.invoke(null, seed, errors);
		var violations = verdict.getClass().getDeclaredMethod("violations");
		violations.setAccessible(true);
		return (List<?>) violations.invoke(verdict);
	}

	@Override
	protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
		if (!name.startsWith(PACKAGE + ".")) {
			return super.loadClass(name, resolve);
		}
		synchronized (getClassLoadingLock(name)) {
			Class<?> known = findLoadedClass(name);
			return (known != null) ? known : define(name);
		}
	}

	private Class<?> define(String name) throws ClassNotFoundException {
		byte[] code = this.changed.get(name);
		if (code == null) {
			try (InputStream original = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
				if (original == null) {
					throw new ClassNotFoundException(name);
				}
				code = original.readAllBytes();
			}
			catch (IOException ex) {
				throw new ClassNotFoundException(name, ex);
			}
		}
		return defineClass(name, code, 0, code.length);
	}

	private static Map<String, byte[]> compile(Map<String, String> sources) throws IOException {
		JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
		Map<String, ByteArrayOutputStream> classes = new HashMap<>();
		StringWriter messages = new StringWriter();
		try (StandardJavaFileManager standard = compiler.getStandardFileManager(null, null, null)) {
			JavaFileManager manager = new ForwardingJavaFileManager<>(standard) {

				@Override
				public JavaFileObject getJavaFileForOutput(Location location, String name, JavaFileObject.Kind kind,
						FileObject sibling) {
					return new InMemory(name, kind, "") {

						@Override
						public OutputStream openOutputStream() {
							ByteArrayOutputStream code = new ByteArrayOutputStream();
							classes.put(name, code);
							return code;
						}

					};
				}

			};
			List<InMemory> units = sources.entrySet()
				.stream()
				.map((source) -> new InMemory(PACKAGE + '.' + source.getKey(), JavaFileObject.Kind.SOURCE,
						source.getValue()))
				.toList();
			List<String> options = List.of("-proc:none", "-nowarn", "-parameters", "-cp",
					System.getProperty("java.class.path"));
			if (!compiler.getTask(messages, manager, null, options, null, units).call()) {
				throw new IllegalStateException("The changed engine does not compile: " + messages);
			}
		}
		Map<String, byte[]> code = new HashMap<>();
		classes.forEach((name, bytes) -> code.put(name, bytes.toByteArray()));
		return code;
	}

	private static class InMemory extends SimpleJavaFileObject {

		private final String content;

		InMemory(String name, Kind kind, String content) {
			super(URI.create("memory:///" + name.replace('.', '/') + kind.extension), kind);
			this.content = content;
		}

		@Override
		public CharSequence getCharContent(boolean ignoreEncodingErrors) {
			return this.content;
		}

	}

}
