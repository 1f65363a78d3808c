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
package dev.distributedlock.testsupport;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A Chromium with one page, which is controlled through its debugging port.
 */
public final class Browser implements AutoCloseable {

	private static final Duration PATIENCE = Duration.ofMinutes(1);

	private final Process process;

	private final WebSocket page;

	private final BlockingQueue<String> answers;

	private Browser(Process process, WebSocket page, BlockingQueue<String> answers) {
		this.process = process;
		this.page = page;
		this.answers = answers;
	}

	/**
	 * Finds the program. Without one, the test is skipped, or fails if a browser is
	 * required.
	 * @return its path
	 */
	public static String program() {
		Optional<Path> program = Stream.of(System.getenv("PATH").split(File.pathSeparator))
			.flatMap((folder) -> Stream.of("chromium", "chromium-browser", "google-chrome")
				.map((name) -> Path.of(folder, name)))
			.filter(Files::isExecutable)
			.findFirst();
		if (program.isEmpty()) {
			TestServer.missing("chromium", "it is not on the PATH. Install the package chromium");
		}
		return program.orElseThrow().toString();
	}

	/**
	 * Starts the {@linkplain #program() program}.
	 * @return the browser, with an empty page
	 * @throws IOException if it cannot be started
	 */
	public static Browser open() throws IOException {
		String program = program();
		// Not deleted: other processes of the browser still write to it at the end.
		Path folder = Files.createTempDirectory("chromium-");
		Process process = new ProcessBuilder(program, "--headless=new", "--no-sandbox", "--disable-gpu",
				"--user-data-dir=" + folder, "--remote-debugging-port=0", "about:blank")
			.redirectOutput(ProcessBuilder.Redirect.DISCARD)
			.redirectError(ProcessBuilder.Redirect.DISCARD)
			.start();
		HttpClient client = HttpClient.newHttpClient();
		BlockingQueue<String> answers = new LinkedBlockingQueue<>();
		URI page = Awaitility.await("the page of the browser")
			.atMost(PATIENCE)
			.ignoreExceptions()
			.until(() -> page(client, folder), (found) -> found != null);
		return new Browser(process, client.newWebSocketBuilder().buildAsync(page, new Answers(answers)).join(),
				answers);
	}

	private static @Nullable URI page(HttpClient client, Path folder) throws IOException, InterruptedException {
		String port = Files.readAllLines(folder.resolve("DevToolsActivePort")).get(0);
		String pages = client
			.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/json/list")).build(),
					HttpResponse.BodyHandlers.ofString())
			.body();
		Matcher address = Pattern.compile("ws://[^\"]+/devtools/page/[^\"]+").matcher(pages);
		return address.find() ? URI.create(address.group()) : null;
	}

	/**
	 * Loads an address, even if it is the current one.
	 * @param address the address
	 */
	public void visit(String address) {
		evaluate("window.previous = true");
		send("Page.navigate", "{\"url\":\"" + address + "\"}");
		await("!window.previous && document.readyState", "complete");
	}

	/**
	 * Evaluates JavaScript in the page.
	 * @param expression the expression
	 * @return the browser's response, which contains the value
	 */
	public String evaluate(String expression) {
		String escaped = expression.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
		return send("Runtime.evaluate", "{\"expression\":\"" + escaped.replaceAll("[\t\r]", " ") + "\"}");
	}

	/**
	 * Presses and releases a key.
	 * @param key the name of the key
	 * @param code its code
	 * @param text the character that it types, if any
	 */
	public void press(String key, int code, String text) {
		for (String type : List.of(text.isEmpty() ? "rawKeyDown" : "keyDown", "keyUp")) {
			send("Input.dispatchKeyEvent",
					"{\"type\":\"%s\",\"key\":\"%s\",\"windowsVirtualKeyCode\":%s,\"text\":\"%s\"}".formatted(type, key,
							code, text));
		}
	}

	/**
	 * Sends a command of the DevTools protocol.
	 * @param method the command
	 * @param parameters its parameters, as JSON
	 * @return the browser's response
	 */
	public String send(String method, String parameters) {
		this.page.sendText("{\"id\":1,\"method\":\"" + method + "\",\"params\":" + parameters + "}",
				/* last= */ true)
			.join();
		try {
			return String.valueOf(this.answers.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS));
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * Waits until the value of an expression contains a string.
	 * @param expression the expression
	 * @param value the string
	 */
	public void await(String expression, String value) {
		Awaitility.await(expression)
			.atMost(PATIENCE)
			.untilAsserted(() -> assertThat(evaluate(expression)).contains(value));
	}

	@Override
	public void close() throws InterruptedException {
		this.page.abort();
		this.process.destroy();
		if (!this.process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
			this.process.destroyForcibly().waitFor();
		}
	}

	/** Joins the parts of each response. */
	private static final class Answers implements WebSocket.Listener {

		private final BlockingQueue<String> answers;

		private final StringBuilder parts = new StringBuilder();

		Answers(BlockingQueue<String> answers) {
			this.answers = answers;
		}

		@Override
		public @Nullable CompletionStage<?> onText(WebSocket page, CharSequence text, boolean last) {
			this.parts.append(text);
			if (last) {
				this.answers.add(this.parts.toString());
				this.parts.setLength(0);
			}
			page.request(1);
			return null;
		}

	}

}
