package dev.distributedlock.store.rabbitmq;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import com.rabbitmq.stream.Environment;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.tck.LogLockStoreContract;
import dev.distributedlock.testsupport.RabbitServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Runs the store contract tests on a real server. All tests share one stream, and locks
 * that a test leaves behind are revoked afterward.
 */
class RabbitLockStoreIntegrationTests extends LogLockStoreContract {

	private static final RabbitLockStoreOptions OPTIONS = RabbitLockStoreOptions.defaults()
		.withStream("contract-" + UUID.randomUUID())
		.withResponseTimeout(Duration.ofSeconds(50));

	private static final List<RabbitLockStore> INSTANCES = new ArrayList<>();

	@BeforeAll
	static void start() {
		RabbitServer.SHARED.assumePresent();
		for (int i = 0; i < 3; i++) {
			INSTANCES.add(open());
		}
	}

	private static RabbitLockStore open() {
		return new RabbitLockStore(Environment.builder().uri(RabbitServer.SHARED.url()), OPTIONS);
	}

	@AfterAll
	static void stop() {
		INSTANCES.forEach(RabbitLockStore::close);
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
	protected LockStore witness() {
		return INSTANCES.get(2);
	}

	@Override
	public LockStore store() {
		return INSTANCES.get(0);
	}

	@Override
	public LockStore otherInstance() {
		return INSTANCES.get(1);
	}

	@Override
	public LockStore unreachable() {
		RabbitLockStore store = new RabbitLockStore(Environment.builder().host("127.0.0.1").port(1),
				OPTIONS.withResponseTimeout(Duration.ofSeconds(2)));
		INSTANCES.add(store);
		return store;
	}

}
