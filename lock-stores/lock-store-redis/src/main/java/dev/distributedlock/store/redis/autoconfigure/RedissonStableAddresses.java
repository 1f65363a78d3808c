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

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DatagramChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.resolver.AbstractAddressResolver;
import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.dns.DnsServerAddressStreamProvider;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import io.netty.util.concurrent.PromiseNotifier;
import org.redisson.client.NettyHook;
import org.redisson.connection.AddressResolverGroupFactory;

/**
 * Resolves a host name to the same address for as long as the name has that address and a
 * connection to it works. When Redisson monitors a name, it compares only the first
 * address. It would replace all connections whenever DNS changes their order. That
 * address is also used while DNS is slow or failing, because each scan for the master
 * waits for all names.
 */
final class RedissonStableAddresses implements AddressResolverGroupFactory, NettyHook {

	private static final long SLOW_LOOKUP_MILLIS = 500;

	private final AddressResolverGroupFactory resolvers;

	private final NettyHook hook;

	private final Map<InetSocketAddress, InetSocketAddress> chosen = new ConcurrentHashMap<>();

	/** The open connections that have received a response. */
	private final Map<Channel, SocketAddress> working = new ConcurrentHashMap<>();

	RedissonStableAddresses(AddressResolverGroupFactory resolvers, NettyHook hook) {
		this.resolvers = resolvers;
		this.hook = hook;
	}

	@Override
	public AddressResolverGroup<InetSocketAddress> create(Class<? extends DatagramChannel> datagrams,
			Class<? extends SocketChannel> sockets, DnsServerAddressStreamProvider nameServers) {
		AddressResolverGroup<InetSocketAddress> group = this.resolvers.create(datagrams, sockets, nameServers);
		return new AddressResolverGroup<>() {

			@Override
			protected AddressResolver<InetSocketAddress> newResolver(EventExecutor executor) {
				return new Resolver(executor, group.getResolver(executor));
			}

			@Override
			public void close() {
				super.close();
				group.close();
			}

		};
	}

	private InetSocketAddress choose(InetSocketAddress name, List<InetSocketAddress> addresses) {
		return this.chosen.merge(name, addresses.get(0),
				(last, first) -> (addresses.contains(last) && this.working.containsValue(last)) ? last : first);
	}

	/** Completes a lookup with the previous address, if a connection to it works. */
	private void keepAddress(InetSocketAddress name, Promise<InetSocketAddress> result) {
		InetSocketAddress last = this.chosen.get(name);
		if (last != null && this.working.containsValue(last)) {
			result.trySuccess(last);
		}
	}

	@Override
	public void afterBoostrapInitialization(Bootstrap bootstrap) {
		this.hook.afterBoostrapInitialization(bootstrap);
	}

	@Override
	public void afterChannelInitialization(Channel channel) {
		this.hook.afterChannelInitialization(channel);
		channel.pipeline().addFirst(new ChannelInboundHandlerAdapter() {

			@Override
			public void channelRead(ChannelHandlerContext context, Object response) {
				RedissonStableAddresses.this.working.computeIfAbsent(channel, Channel::remoteAddress);
				context.fireChannelRead(response);
			}

			@Override
			public void channelInactive(ChannelHandlerContext context) {
				RedissonStableAddresses.this.working.remove(channel);
				context.fireChannelInactive();
			}

		});
	}

	private final class Resolver extends AbstractAddressResolver<InetSocketAddress> {

		private final AddressResolver<InetSocketAddress> delegate;

		Resolver(EventExecutor executor, AddressResolver<InetSocketAddress> delegate) {
			super(executor, InetSocketAddress.class);
			this.delegate = delegate;
		}

		@Override
		protected boolean doIsResolved(InetSocketAddress address) {
			return this.delegate.isResolved(address);
		}

		@Override
		protected void doResolve(InetSocketAddress name, Promise<InetSocketAddress> result) {
			Future<List<InetSocketAddress>> addresses = this.delegate.resolveAll(name);
			Future<?> timeout = executor().schedule(() -> keepAddress(name, result), SLOW_LOOKUP_MILLIS,
					TimeUnit.MILLISECONDS);
			Future<?> ignored = addresses.addListener((done) -> {
				timeout.cancel(false);
				if (addresses.isSuccess()) {
					result.trySuccess(choose(name, addresses.getNow()));
				}
				else {
					keepAddress(name, result);
					result.tryFailure(addresses.cause());
				}
			});
		}

		@Override
		protected void doResolveAll(InetSocketAddress name, Promise<List<InetSocketAddress>> result) {
			Future<?> ignored = PromiseNotifier.cascade(this.delegate.resolveAll(name), result);
		}

	}

}
