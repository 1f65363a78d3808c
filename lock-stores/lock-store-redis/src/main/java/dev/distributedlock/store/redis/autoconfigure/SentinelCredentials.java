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
final class SentinelCredentials implements CredentialsResolver {

	private final List<Node> sentinels;

	private final RedisLogin login;

	SentinelCredentials(List<Node> sentinels, RedisLogin login) {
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
