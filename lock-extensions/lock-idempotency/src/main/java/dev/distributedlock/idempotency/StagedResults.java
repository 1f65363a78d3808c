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
package dev.distributedlock.idempotency;

import java.util.LinkedHashMap;
import java.util.Map;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The results of calls in a caller's transaction on MySQL or MariaDB, which are moved to
 * the rows of their keys just before the commit.
 */
/*-
 * An insert locks no gap, but an update does whenever its row is, or becomes, the first of
 * a page. Two transactions that then insert further keys would block each other, or
 * deadlock. So a result is first inserted as a second row, and updates come after all inserts.
 *
 * That row, unlike a result in memory, is rolled back with a savepoint. It also remains
 * valid if the call was made while the transaction was committing, too late for this callback.
 */
final class StagedResults implements TransactionSynchronization {

	private final ResultTable table;

	private final Map<String, Runnable> completions = new LinkedHashMap<>();

	private StagedResults(ResultTable table) {
		this.table = table;
	}

	/** Stores a result in a transaction that may go on to claim other rows. */
	static void store(ResultTable table, String id, IdempotentMethod method, String request, String json) {
		Runnable completion = () -> table.complete(id, method, request, json);
		if (TransactionSynchronizationManager.isSynchronizationActive() && table.stage(id, method, request, json)) {
			ofCurrentTransaction(table).completions.put(id, completion);
		}
		else {
			completion.run();
		}
	}

	private static StagedResults ofCurrentTransaction(ResultTable table) {
		for (TransactionSynchronization registered : TransactionSynchronizationManager.getSynchronizations()) {
			if (registered instanceof StagedResults staged && staged.table.equals(table)) {
				return staged;
			}
		}
		StagedResults staged = new StagedResults(table);
		TransactionSynchronizationManager.registerSynchronization(staged);
		return staged;
	}

	@Override
	public void beforeCommit(boolean readOnly) {
		this.completions.forEach((id, completion) -> {
			if (this.table.unstage(id)) {
				completion.run();
			}
		});
	}

}
