/*
 * Copyright 2026-present the original author or authors.
 *
 * Licensed under the Apache License, Version 2.0 (the "License");
 * you may not use this file except in compliance with the License.
 * You may obtain a copy of the License at
 *
 *      https://www.apache.org/licenses/LICENSE-2.0
 *
 * Unless required by applicable law or agreed to in writing, software
 * distributed under the License is distributed on an "AS IS" BASIS,
 * WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
 * See the License for the specific language governing permissions and
 * limitations under the License.
 */
package dev.distributedlock.transaction;

import java.util.List;

import dev.distributedlock.LockRequest;
import dev.distributedlock.transaction.EarlyEntitiesNotice.Context;
import jakarta.persistence.EntityManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * An incompatible version of another library causes one warning, and fails no call.
 */
@ExtendWith(OutputCaptureExtension.class)
class SafeguardTests {

	@Test
	void changedHibernateIsReportedOnce(CapturedOutput output) {
		EntityManagerFactoryInfo factory = mock();
		EntityManager entities = mock(EntityManager.class, (call) -> {
			throw new NoSuchMethodError("changed");
		});
		HeldConnections connections = new HeldConnections((source) -> 10);
		EarlyEntitiesNotice notice = new EarlyEntitiesNotice();
		TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(entities));
		try {
			for (int i = 0; i < 2; i++) {
				assertThat(connections.ofCurrentThread()).isNull();
				notice.report("pay", List.of(LockRequest.of("orders")), new Object[0], Context.SHARED);
				EarlyEntities.lockedByTransaction(List.of(LockRequest.of("orders")), () -> true, false, notice)
					.update();
			}
		}
		finally {
			TransactionSynchronizationManager.unbindResource(factory);
		}
		assertThat(output).containsOnlyOnce("exhaust the connection pool")
			.containsOnlyOnce("Entities that were read")
			.containsOnlyOnce("may stay stale");
	}

}
