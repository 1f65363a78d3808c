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

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

import dev.distributedlock.engine.AdmissionControl.Kind;
import org.jspecify.annotations.Nullable;

/**
 * The engine or a store with changed sources, together with the simulator that runs it.
 * New copies of the classes in their packages are loaded.
 */
public final class ChangedEngine extends ClassLoader {

	private static final String ENGINE = "dev/distributedlock/engine/";

	private static final String REDIS = "dev/distributedlock/store/redis/";

	private static final String STORES = "dev/distributedlock/store/";

	/** The changed classes and scripts, by their resource names. */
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
		return of(Map.of(type, (source) -> replaceOnce(source, original, replacement)));
	}

	/** Does the same for a Java or Lua file of the Redis store. */
	public static ChangedEngine ofRedis(String file, String original, String replacement) throws IOException {
		Path sources = Path.of("../../lock-stores/lock-store-redis/src/main");
		if (file.endsWith(".lua")) {
			String script = Files.readString(sources.resolve("resources/" + REDIS + file));
			return new ChangedEngine(
					Map.of(REDIS + file, replaceOnce(script, original, replacement).getBytes(StandardCharsets.UTF_8)));
		}
		String code = readCode(sources.resolve("java/" + REDIS + file));
		return new ChangedEngine(compile(Map.of(file.replace(".java", ""), replaceOnce(code, original, replacement))));
	}

	/**
	 * Does the same for the record store, the log store or the Redlock store.
	 * @param file the path of a source, such as {@code log/LogTime.java}
	 */
	public static ChangedEngine ofStore(String file, String original, String replacement) throws IOException {
		String module = file.startsWith("redlock/") ? "lock-store-redlock" : "lock-store-support";
		Path source = Path.of("../../lock-stores", module, "src/main/java", STORES, file);
		String type = source.getFileName().toString().replace(".java", "");
		return new ChangedEngine(compile(Map.of(type, replaceOnce(readCode(source), original, replacement))));
	}

	/** Line breaks and indentation do not matter. */
	private static String replaceOnce(String source, String original, String replacement) {
		Matcher matcher = Pattern
			.compile(Stream.of(original.split("\\s+")).map(Pattern::quote).collect(Collectors.joining("\\s+")))
			.matcher(source);
		if (matcher.results().count() != 1) {
			throw new IllegalStateException("Not once in the source: " + original);
		}
		return matcher.replaceFirst(Matcher.quoteReplacement(replacement));
	}

	/** Removes the comments, which might contain the text to replace. */
	private static String readCode(Path file) throws IOException {
		return Files.readString(file).replaceAll("(?s)/\\*.*?\\*/", "").replaceAll("//[^\n]*", "");
	}

	/** Changes several sources. */
	static ChangedEngine of(Map<String, UnaryOperator<String>> changes) throws IOException {
		Map<String, String> sources = new HashMap<>();
		for (Map.Entry<String, UnaryOperator<String>> change : changes.entrySet()) {
			String code = readCode(Path.of("../../lock-core/src/main/java", ENGINE, change.getKey() + ".java"));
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
		if (Stream.of(ENGINE, REDIS, STORES + "record/", STORES + "log/", STORES + "redlock/")
			.noneMatch(name.replace('.', '/')::startsWith)) {
			return super.loadClass(name, resolve);
		}
		synchronized (getClassLoadingLock(name)) {
			Class<?> known = findLoadedClass(name);
			return (known != null) ? known : define(name);
		}
	}

	@Override
	public @Nullable InputStream getResourceAsStream(String name) {
		byte[] content = this.changed.get(name);
		return (content != null) ? new ByteArrayInputStream(content) : super.getResourceAsStream(name);
	}

	private Class<?> define(String name) throws ClassNotFoundException {
		try (InputStream content = getResourceAsStream(resource(name))) {
			if (content == null) {
				throw new ClassNotFoundException(name);
			}
			byte[] code = content.readAllBytes();
			return defineClass(name, code, 0, code.length);
		}
		catch (IOException ex) {
			throw new ClassNotFoundException(name, ex);
		}
	}

	private static String resource(String className) {
		return className.replace('.', '/') + ".class";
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
				.map((source) -> new InMemory(source.getKey(), JavaFileObject.Kind.SOURCE, source.getValue()))
				.toList();
			List<String> options = List.of("-proc:none", "-nowarn", "-parameters", "-cp",
					System.getProperty("java.class.path"));
			if (!compiler.getTask(messages, manager, null, options, null, units).call()) {
				throw new IllegalStateException("The changed engine does not compile: " + messages);
			}
		}
		Map<String, byte[]> code = new HashMap<>();
		classes.forEach((name, bytes) -> code.put(resource(name), bytes.toByteArray()));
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
