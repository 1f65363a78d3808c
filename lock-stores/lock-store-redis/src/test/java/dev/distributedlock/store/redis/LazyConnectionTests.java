package dev.distributedlock.store.redis;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;

/**
 * What happens to a Lettuce connection that was lost.
 */
class LazyConnectionTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(2);

	@SuppressWarnings("unchecked")
	private final StatefulRedisConnection<String, String> opened = mock(StatefulRedisConnection.class);

	private final LazyConnection<StatefulRedisConnection<String, String>> connection = new LazyConnection<>(
			() -> CompletableFuture.completedFuture(this.opened));

	@Test
	void lostConnectionIsClosedAndReplaced() {
		CompletableFuture<?> first = lose(LettuceLockStore.options(TIMEOUT));
		assertThat(this.connection.get()).isNotSameAs(first);
		then(this.opened).should().closeAsync();
	}

	// Otherwise each lost channel would leave a connection behind that comes back.
	@Test
	void connectionThatReconnectsByItselfIsKept() {
		CompletableFuture<?> first = lose(LettuceLockStore.clusterOptions(TIMEOUT));
		assertThat(this.connection.get()).isSameAs(first);
		then(this.opened).should(never()).closeAsync();
	}

	private CompletableFuture<?> lose(ClientOptions options) {
		CompletableFuture<?> first = this.connection.get();
		given(this.opened.getOptions()).willReturn(options);
		given(this.opened.isOpen()).willReturn(false);
		return first;
	}

}
