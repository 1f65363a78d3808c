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
