package dev.distributedlock.store.kafka;

import java.util.Map;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link KafkaLog}, without a broker.
 */
class KafkaLogTests {

	@Test
	void snapshotIsRetriedAfterAnError() {
		KafkaLockStoreOptions options = KafkaLockStoreOptions.defaults();
		KafkaLog log = new KafkaLog(Map.of(), options, () -> {
			throw new OutOfMemoryError("planned by test");
		});
		log.opened(Uuid.randomUuid(), new KafkaTopics(mock(Admin.class), options));
		for (int i = 0; i < 2; i++) {
			assertThatThrownBy(() -> log.keep(0, 1, new byte[1])).isInstanceOf(OutOfMemoryError.class);
		}
		log.close();
	}

}
