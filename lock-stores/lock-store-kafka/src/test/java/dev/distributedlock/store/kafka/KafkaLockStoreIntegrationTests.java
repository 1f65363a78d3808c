package dev.distributedlock.store.kafka;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.tck.LogLockStoreContract;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Runs the store contract tests on a real broker. All tests share one topic, and locks
 * that a test leaves behind are revoked afterward.
 */
class KafkaLockStoreIntegrationTests extends LogLockStoreContract {

	private static final KafkaLockStoreOptions OPTIONS = KafkaLockStoreOptions.defaults()
		.withTopic("contract", 3)
		.creatingTopics(1)
		.withResponseTimeout(Duration.ofSeconds(50));

	private static final List<KafkaLockStore> INSTANCES = new ArrayList<>();

	@BeforeAll
	static void start() {
		for (int i = 0; i < 3; i++) {
			INSTANCES.add(open());
		}
	}

	private static KafkaLockStore open() {
		return new KafkaLockStore(KafkaBroker.shared().clients(), OPTIONS);
	}

	@AfterAll
	static void stop() {
		INSTANCES.forEach(KafkaLockStore::close);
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
		return new KafkaLockStore(Map.of("bootstrap.servers", "127.0.0.1:1"),
				OPTIONS.withResponseTimeout(Duration.ofSeconds(2)));
	}

}
