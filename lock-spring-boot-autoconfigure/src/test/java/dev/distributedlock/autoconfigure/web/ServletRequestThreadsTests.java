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
package dev.distributedlock.autoconfigure.web;

import java.io.InputStream;
import java.net.URI;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import dev.distributedlock.internal.hook.RequestThreads;
import jakarta.servlet.ServletRequestEvent;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.eclipse.jetty.ee11.servlet.ServletContextHandler;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.junit.jupiter.api.Test;

import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockServletContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ServletRequestThreads}. Tomcat is tested with whole applications, in
 * {@code DefaultWaitLimitsIntegrationTests}.
 */
class ServletRequestThreadsTests {

	private final ServletRequestThreads threads = new ServletRequestThreads(() -> 0);

	@Test
	void jettyPoolSizeExcludesAcceptorAndSelector() throws Exception {
		QueuedThreadPool pool = new QueuedThreadPool(30);
		pool.setReservedThreads(0);
		Server server = new Server(pool);
		ServerConnector connector = new ServerConnector(server, 1, 1);
		connector.setHost("127.0.0.1");
		server.addConnector(connector);
		CompletableFuture<Thread> serving = new CompletableFuture<>();
		ServletContextHandler context = new ServletContextHandler();
		context.addEventListener(this.threads);
		context.addServlet(new HttpServlet() {

			@Override
			protected void doGet(HttpServletRequest request, HttpServletResponse response) {
				serving.complete(Thread.currentThread());
			}

		}, "/");
		server.setHandler(context);
		server.start();
		try (InputStream response = URI.create("http://127.0.0.1:" + connector.getLocalPort()).toURL().openStream()) {
			assertThat(response).isEmpty();
			assertThat(poolOf(serving.join()).rejection("orders")).contains("28 request threads");
			assertThat(this.threads.of(Thread.currentThread())).isNull();
		}
		finally {
			server.stop();
		}
	}

	@Test
	void unknownContainerHasTheDefaultPoolSize() {
		this.threads
			.requestInitialized(new ServletRequestEvent(new MockServletContext(), new MockHttpServletRequest()));
		assertThat(poolOf(Thread.currentThread()).rejection("orders")).contains("200 request threads");
	}

	private RequestThreads poolOf(Thread thread) {
		return Objects.requireNonNull(this.threads.of(thread));
	}

}
