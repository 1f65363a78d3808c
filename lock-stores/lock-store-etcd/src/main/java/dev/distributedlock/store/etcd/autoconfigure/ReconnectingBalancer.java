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

import java.time.Duration;
import java.util.Objects;

import io.grpc.ConnectivityState;
import io.grpc.LoadBalancer;
import io.grpc.LoadBalancerProvider;
import io.grpc.LoadBalancerRegistry;
import io.grpc.Status;
import io.grpc.SynchronizationContext.ScheduledHandle;
import io.grpc.util.ForwardingLoadBalancerHelper;
import org.jspecify.annotations.Nullable;

/**
 * Distributes calls like {@code round_robin}, and opens new connections while none works.
 * The etcd servers may be unavailable for a long time, and gRPC retries a broken
 * connection with a backoff of up to two minutes.
 */
final class ReconnectingBalancer extends LoadBalancer {

	/*-
	 * gRPC calls all methods in the synchronization context of the channel, one at a
	 * time. A pause must be long enough for a slow connection, because attempts that are
	 * still in progress are abandoned when it ends.
	 */

	private static final String POLICY = "distributed_lock_reconnecting";

	private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);

	static final Duration MAX_PAUSE = Duration.ofSeconds(8);

	private final Helper helper;

	private LoadBalancer connections;

	private @Nullable ResolvedAddresses addresses;

	private @Nullable ScheduledHandle renewal;

	private Duration pause = FIRST_PAUSE;

	ReconnectingBalancer(Helper helper) {
		this.helper = helper;
		this.connections = connect();
	}

	/** Registers the policy with gRPC, and returns its name. */
	static String policy() {
		LoadBalancerRegistry known = LoadBalancerRegistry.getDefaultRegistry();
		if (known.getProvider(POLICY) == null) {
			known.register(new Provider());
		}
		return POLICY;
	}

	private LoadBalancer connect() {
		return Objects.requireNonNull(LoadBalancerRegistry.getDefaultRegistry().getProvider("round_robin"))
			.newLoadBalancer(new Observer());
	}

	@Override
	public Status acceptResolvedAddresses(ResolvedAddresses resolved) {
		this.addresses = resolved;
		return this.connections.acceptResolvedAddresses(resolved);
	}

	@Override
	public void handleNameResolutionError(Status error) {
		this.connections.handleNameResolutionError(error);
	}

	@Override
	public void requestConnection() {
		this.connections.requestConnection();
	}

	@Override
	public void shutdown() {
		cancelRenewal();
		this.connections.shutdown();
	}

	private void onState(ConnectivityState state) {
		if (state == ConnectivityState.READY) {
			this.pause = FIRST_PAUSE;
			cancelRenewal();
		}
		else if (state == ConnectivityState.TRANSIENT_FAILURE && this.renewal == null) {
			this.renewal = this.helper.getSynchronizationContext()
				.schedule(this::renew, this.pause, this.helper.getScheduledExecutorService());
			Duration longer = this.pause.multipliedBy(2);
			this.pause = (longer.compareTo(MAX_PAUSE) < 0) ? longer : MAX_PAUSE;
		}
	}

	private void renew() {
		this.renewal = null;
		this.connections.shutdown();
		this.connections = connect();
		if (this.addresses != null) {
			this.connections.acceptResolvedAddresses(this.addresses);
		}
	}

	private void cancelRenewal() {
		if (this.renewal != null) {
			this.renewal.cancel();
			this.renewal = null;
		}
	}

	private final class Observer extends ForwardingLoadBalancerHelper {

		@Override
		protected Helper delegate() {
			return ReconnectingBalancer.this.helper;
		}

		@Override
		public void updateBalancingState(ConnectivityState state, SubchannelPicker picker) {
			onState(state);
			super.updateBalancingState(state, picker);
		}

	}

	private static final class Provider extends LoadBalancerProvider {

		@Override
		public boolean isAvailable() {
			return true;
		}

		@Override
		public int getPriority() {
			return 5;
		}

		@Override
		public String getPolicyName() {
			return POLICY;
		}

		@Override
		public LoadBalancer newLoadBalancer(Helper helper) {
			return new ReconnectingBalancer(helper);
		}

	}

}
