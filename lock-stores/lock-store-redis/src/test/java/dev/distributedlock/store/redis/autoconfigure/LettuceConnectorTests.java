package dev.distributedlock.store.redis.autoconfigure;

import java.time.Duration;

import io.lettuce.core.SocketOptions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import org.springframework.test.util.ReflectionTestUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LettuceConnector}.
 */
class LettuceConnectorTests {

	@Test
	void deadConnectionsAreDetectedAsQuicklyAsByDefault() {
		SocketOptions sockets = LettuceConnector.sockets(SocketOptions.create(), Duration.ofSeconds(1));
		assertThat(sockets.getConnectTimeout()).isEqualTo(Duration.ofSeconds(1));
		assertThat(sockets.isKeepAlive()).isTrue();
		assertThat(ownProbes(sockets)).isEqualTo(ownProbes(SocketOptions.create()));
	}

	/** Returns whether Lettuce, not the operating system, sets when probes are sent. */
	private static @Nullable Object ownProbes(SocketOptions sockets) {
		return ReflectionTestUtils.getField(sockets, "extendedKeepAlive");
	}

}
