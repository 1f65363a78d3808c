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

import java.util.LinkedHashSet;
import java.util.List;

import dev.distributedlock.LockRequest;
import dev.distributedlock.interceptor.call.ReactiveLockTransactions.Active;
import dev.distributedlock.internal.hook.LockTransactions.Release;
import org.junit.jupiter.api.Test;

import org.springframework.transaction.reactive.TransactionContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * A cancellation rolls a reactive transaction back on another thread, while a locked call
 * begins in it.
 */
class EndingTransactionTests {

	@Test
	void callReleasesItsLocksItself() {
		TransactionContext transaction = mock();
		given(transaction.isActualTransactionActive()).willReturn(true);
		given(transaction.getSynchronizations()).willReturn(new LinkedHashSet<>()).willReturn(null);
		Active active = new SpringReactiveLockTransactions(new LossCheck())
			.beforeAcquire("pay", List.of(LockRequest.of("orders")))
			.contextWrite((context) -> context.put(TransactionContext.class, transaction))
			.block();
		assertThat(active.join(List.of())).isSameAs(Release.AT_ONCE);
	}

}
