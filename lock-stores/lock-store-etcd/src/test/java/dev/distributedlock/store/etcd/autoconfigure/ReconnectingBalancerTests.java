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
package dev.distributedlock.store.etcd.autoconfigure;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.grpc.Attributes;
import io.grpc.ConnectivityState;
import io.grpc.ConnectivityStateInfo;
import io.grpc.EquivalentAddressGroup;
import io.grpc.LoadBalancer;
import io.grpc.LoadBalancer.CreateSubchannelArgs;
import io.grpc.LoadBalancer.ResolvedAddresses;
import io.grpc.LoadBalancer.Subchannel;
import io.grpc.LoadBalancer.SubchannelPicker;
import io.grpc.LoadBalancer.SubchannelStateListener;
import io.grpc.ManagedChannel;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ReconnectingBalancer}.
 */
class ReconnectingBalancerTests {

	private final Timers timers = new Timers();

	private final Channel channel = new Channel();

	private final ReconnectingBalancer balancer = new ReconnectingBalancer(this.channel);

	@AfterEach
	void stop() {
		this.timers.shutdownNow();
	}

	@Test
	void reconnectsUntilAConnectionWorks() {
		this.channel.context.execute(() -> this.balancer.acceptResolvedAddresses(ResolvedAddresses.newBuilder()
			.setAddresses(List.of(new EquivalentAddressGroup(InetSocketAddress.createUnresolved("etcd", 2379))))
			.build()));
		for (int seconds : new int[] { 1, 2, 4, 8, 8, 8 }) {
			int before = this.channel.connections.size();
			this.channel.last().become(ConnectivityStateInfo.forTransientFailure(Status.UNAVAILABLE));
			assertThat(this.timers.delay).isEqualTo(Duration.ofSeconds(seconds));
			this.timers.fire();
			assertThat(this.channel.connections).hasSize(before + 1);
			assertThat(this.channel.connections.get(before - 1).closed).isTrue();
		}
		this.channel.last().become(ConnectivityStateInfo.forNonError(ConnectivityState.READY));
		assertThat(this.channel.state).isEqualTo(ConnectivityState.READY);
		this.channel.last().become(ConnectivityStateInfo.forTransientFailure(Status.UNAVAILABLE));
		assertThat(this.timers.delay).as("after a working connection").isEqualTo(Duration.ofSeconds(1));
	}

	/** Runs the latest task when the test says so. */
	private static final class Timers extends ScheduledThreadPoolExecutor {

		private Runnable task = () -> {
		};

		private Duration delay = Duration.ZERO;

		private Timers() {
			super(1);
		}

		@Override
		public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
			this.task = task;
			this.delay = Duration.ofNanos(unit.toNanos(delay));
			return super.schedule(() -> {
			}, 1, TimeUnit.DAYS);
		}

		private void fire() {
			this.task.run();
		}

	}

	private final class Channel extends LoadBalancer.Helper {

		private final SynchronizationContext context = new SynchronizationContext((thread, failure) -> {
			throw new IllegalStateException(failure);
		});

		private final List<Connection> connections = new ArrayList<>();

		private ConnectivityState state = ConnectivityState.IDLE;

		private Connection last() {
			return this.connections.get(this.connections.size() - 1);
		}

		@Override
		public Subchannel createSubchannel(CreateSubchannelArgs arguments) {
			Connection made = new Connection(arguments.getAddresses(), this.context);
			this.connections.add(made);
			return made;
		}

		@Override
		public void updateBalancingState(ConnectivityState state, SubchannelPicker picker) {
			this.state = state;
		}

		@Override
		public SynchronizationContext getSynchronizationContext() {
			return this.context;
		}

		@Override
		public ScheduledThreadPoolExecutor getScheduledExecutorService() {
			return ReconnectingBalancerTests.this.timers;
		}

		@Override
		public void refreshNameResolution() {
		}

		@Override
		public String getAuthority() {
			return "etcd";
		}

		@Override
		public NameResolver.Args getNameResolverArgs() {
			throw new UnsupportedOperationException();
		}

		@Override
		public ManagedChannel createOobChannel(EquivalentAddressGroup addresses, String authority) {
			throw new UnsupportedOperationException();
		}

	}

	private static final class Connection extends Subchannel {

		private final List<EquivalentAddressGroup> addresses;

		private final SynchronizationContext context;

		private SubchannelStateListener listener = (state) -> {
		};

		private boolean closed;

		private Connection(List<EquivalentAddressGroup> addresses, SynchronizationContext context) {
			this.addresses = addresses;
			this.context = context;
		}

		private void become(ConnectivityStateInfo state) {
			this.context.execute(() -> this.listener.onSubchannelState(state));
		}

		@Override
		public void start(SubchannelStateListener listener) {
			this.listener = listener;
		}

		@Override
		public void requestConnection() {
			this.listener.onSubchannelState(ConnectivityStateInfo.forNonError(ConnectivityState.CONNECTING));
		}

		@Override
		public void shutdown() {
			this.closed = true;
		}

		@Override
		public List<EquivalentAddressGroup> getAllAddresses() {
			return this.addresses;
		}

		@Override
		public Attributes getAttributes() {
			return Attributes.EMPTY;
		}

	}

}
