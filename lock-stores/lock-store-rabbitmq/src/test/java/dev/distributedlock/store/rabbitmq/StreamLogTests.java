package dev.distributedlock.store.rabbitmq;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

import com.rabbitmq.stream.Environment;
import com.rabbitmq.stream.EnvironmentBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;

/**
 * Tests for {@link StreamLog}, with a client that waits for nodes that do not respond.
 */
class StreamLogTests {

	private final CountDownLatch answer = new CountDownLatch(1);

	@AfterEach
	void endTheClient() {
		this.answer.countDown();
	}

	@Test
	@Timeout(value = 60, threadMode = ThreadMode.SEPARATE_THREAD)
	void unresponsiveNodesDoNotDelayClosing() {
		RabbitLockStoreOptions options = new RabbitLockStoreOptions("locks",
				/* createStreams= */ false, Duration.ofSeconds(5));
		new StreamLog(builder(), options).close();
	}

	private EnvironmentBuilder builder() {
		return (EnvironmentBuilder) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { EnvironmentBuilder.class },
				(proxy, method, arguments) -> method.getName().equals("build") ? environment() : proxy);
	}

	private Environment environment() {
		return (Environment) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { Environment.class },
				(proxy, method, arguments) -> {
					this.answer.await();
					return null;
				});
	}

}
