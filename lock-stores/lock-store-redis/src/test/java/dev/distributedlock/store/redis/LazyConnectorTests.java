package dev.distributedlock.store.redis;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;
import org.redisson.api.RScript;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a lazy client whose first connection attempt fails.
 */
class LazyConnectorTests {

	private final AtomicInteger attempts = new AtomicInteger();

	@Test
	void errorFailsOnlyItsOwnAttempt() {
		LazyConnector contact = new LazyConnector(client());
		assertThat(attempt(contact)).failsWithin(Duration.ofSeconds(5))
			.withThrowableThat()
			.withCauseInstanceOf(OutOfMemoryError.class);
		assertThat(attempt(contact)).succeedsWithin(Duration.ofSeconds(5));
		assertThat(attempt(contact)).isCompleted();
		assertThat(this.attempts).hasValue(2);
	}

	private static CompletableFuture<Void> attempt(LazyConnector contact) {
		CompletionStage<Void> outcome = contact.make();
		return outcome.toCompletableFuture();
	}

	private RedissonClient client() {
		Config config = new Config();
		config.setLazyInitialization(true);
		RScript script = (RScript) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { RScript.class },
				(proxy, method, arguments) -> {
					if (this.attempts.incrementAndGet() == 1) {
						throw new OutOfMemoryError("unable to create native thread (planned by test)");
					}
					return 1L;
				});
		return (RedissonClient) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { RedissonClient.class },
				(proxy, method, arguments) -> method.getName().equals("getConfig") ? config : script);
	}

}
