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
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.store.redis.autoconfigure.RedisLocation.Node;
import org.redisson.config.Credentials;
import org.redisson.config.CredentialsResolver;

/**
 * Credentials for sentinels that have a password although their servers have none.
 */
final class RedissonSentinelCredentials implements CredentialsResolver {

	private final List<Node> sentinels;

	private final RedisLogin login;

	RedissonSentinelCredentials(List<Node> sentinels, RedisLogin login) {
		this.sentinels = sentinels;
		this.login = login;
	}

	@Override
	public CompletionStage<Credentials> resolve(InetSocketAddress address) {
		boolean asksSentinel = this.sentinels.stream().anyMatch((node) -> matches(node, address));
		return CompletableFuture.completedStage(
				asksSentinel ? new Credentials(this.login.username(), this.login.password()) : new Credentials());
	}

	@Override
	public CompletionStage<Void> nextRenewal() {
		// Never completes, as the credentials do not change.
		return new CompletableFuture<>();
	}

	private static boolean matches(Node node, InetSocketAddress address) {
		return node.port() == address.getPort() && (node.host().equalsIgnoreCase(address.getHostString())
				|| address.equals(new InetSocketAddress(node.host(), node.port())));
	}

}
