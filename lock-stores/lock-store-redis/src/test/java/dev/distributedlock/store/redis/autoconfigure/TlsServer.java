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
package dev.distributedlock.store.redis.autoconfigure;

import java.io.IOException;
import java.net.InetAddress;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;

import dev.distributedlock.testsupport.TlsMaterial;

/**
 * A server that performs the TLS handshake with an untrusted certificate and then sends
 * nothing.
 */
final class TlsServer implements AutoCloseable {

	private final SSLServerSocket socket;

	private TlsServer(SSLServerSocket socket) {
		this.socket = socket;
	}

	static TlsServer start() throws Exception {
		SSLContext context = TlsMaterial.shared().serverContext();
		TlsServer server = new TlsServer((SSLServerSocket) context.getServerSocketFactory()
			.createServerSocket(0, 10, InetAddress.getLoopbackAddress()));
		Thread thread = new Thread(server::serve, "tls-server");
		thread.setDaemon(true);
		thread.start();
		return server;
	}

	int port() {
		return this.socket.getLocalPort();
	}

	private void serve() {
		while (!this.socket.isClosed()) {
			try (SSLSocket connection = (SSLSocket) this.socket.accept()) {
				connection.startHandshake();
			}
			catch (IOException ex) {
				// The client has disconnected, or the test is over.
			}
		}
	}

	@Override
	public void close() throws IOException {
		this.socket.close();
	}

}
