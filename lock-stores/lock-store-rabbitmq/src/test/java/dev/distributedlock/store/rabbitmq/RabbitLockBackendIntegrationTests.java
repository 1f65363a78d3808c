package dev.distributedlock.store.rabbitmq;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import com.rabbitmq.stream.Environment;
import dev.distributedlock.store.LockBackend;
import dev.distributedlock.store.tck.LogLockBackendContract;
import dev.distributedlock.testsupport.RabbitServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * The contract on a real server. All tests share one stream, and what a test leaves to
 * its lease is revoked after it.
 */
class RabbitLockBackendIntegrationTests extends LogLockBackendContract {

	private static final RabbitLockBackendOptions OPTIONS = RabbitLockBackendOptions.defaults()
		.withStream("contract-" + UUID.randomUUID())
		.withAnswerTimeout(Duration.ofSeconds(50));

	private static final List<RabbitLockBackend> INSTANCES = new ArrayList<>();

	@BeforeAll
	static void start() {
		RabbitServer.SHARED.assumePresent();
		for (int i = 0; i < 3; i++) {
			INSTANCES.add(open());
		}
	}

	private static RabbitLockBackend open() {
		return new RabbitLockBackend(Environment.builder().uri(RabbitServer.SHARED.url()), OPTIONS);
	}

	@AfterAll
	static void stop() {
		INSTANCES.forEach(RabbitLockBackend::close);
		INSTANCES.clear();
	}

	@AfterEach
	void cleanUp() {
		revokeWhatIsLeft();
	}

	@Test
	@Override
	public void leaseLastsAlthoughItsInstanceHasGone() {
		super.leaseLastsAlthoughItsInstanceHasGone();
		INSTANCES.set(0, open());
	}

	@Override
	protected LockBackend witness() {
		return INSTANCES.get(2);
	}

	@Override
	public LockBackend backend() {
		return INSTANCES.get(0);
	}

	@Override
	public LockBackend otherInstance() {
		return INSTANCES.get(1);
	}

	@Override
	public LockBackend unreachable() {
		RabbitLockBackend backend = new RabbitLockBackend(Environment.builder().host("127.0.0.1").port(1),
				OPTIONS.withAnswerTimeout(Duration.ofSeconds(2)));
		INSTANCES.add(backend);
		return backend;
	}

}
