package dev.distributedlock.store.log;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Messages}.
 */
class MessagesTests {

	@Test
	void threadInheritsNothingFromTheCallerThatNeededItFirst() {
		InheritableThreadLocal<String> tenant = new InheritableThreadLocal<>();
		tenant.set("first");
		try (Messages messages = new Messages("test")) {
			CompletableFuture<String> seen = new CompletableFuture<>();
			messages.run(() -> seen.complete(String.valueOf(tenant.get())));
			assertThat(seen).succeedsWithin(Duration.ofSeconds(30)).isEqualTo("null");
		}
		finally {
			tenant.remove();
		}
	}

}
