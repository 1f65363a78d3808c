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

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;

import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.tck.RemoteStore;
import dev.distributedlock.store.tck.StoreNetwork;

/**
 * The network of a store contract, made of a {@link TcpProxy} for each server.
 */
public final class ProxiedNetwork implements StoreNetwork {

	private final List<TcpProxy> proxies = new CopyOnWriteArrayList<>();

	private final LongAdder bytes = new LongAdder();

	/**
	 * Adds a server.
	 * @param port its port on this machine
	 * @return the port at which the client reaches it
	 */
	public int route(int port) {
		return route(new TcpProxy(port));
	}

	/**
	 * Adds a server that advertises the address of a proxy.
	 * @param proxy the proxy
	 * @return its port
	 */
	public int route(TcpProxy proxy) {
		proxy.rewrite((request) -> {
			this.bytes.add(request.length());
			return request;
		});
		this.proxies.add(proxy);
		return proxy.port();
	}

	/**
	 * Describes a store that connects through this network.
	 * @param store the store
	 * @param closeClient closes its client
	 * @return the connection, whose cleanup also closes the proxies
	 */
	public RemoteStore connect(LockStore store, Runnable closeClient) {
		return new RemoteStore(store, this, () -> {
			delay(Duration.ZERO);
			store.close();
			closeClient.run();
			this.proxies.forEach(TcpProxy::close);
		});
	}

	/**
	 * Describes a store that connects through this network, and closes its own client.
	 * @param store the store
	 * @return the connection, whose cleanup also closes the proxies
	 */
	public RemoteStore connect(LockStore store) {
		return connect(store, () -> {
		});
	}

	@Override
	public void delay(Duration roundTrip) {
		this.proxies.forEach((proxy) -> proxy.delay(roundTrip.dividedBy(2)));
	}

	@Override
	public void disconnect() {
		this.proxies.forEach((proxy) -> proxy.refusing(true));
		this.proxies.forEach(TcpProxy::cut);
	}

	@Override
	public void reconnect() {
		this.proxies.forEach((proxy) -> proxy.refusing(false));
	}

	@Override
	public long bytesSent() {
		return this.bytes.sum();
	}

}
