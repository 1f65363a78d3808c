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

import java.util.List;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for idempotent methods.
 *
 * @param table Name of the table for the results. A schema in this name takes precedence.
 * Must be the same on all instances.
 * @param otherSecrets Previous or next values of "distributed-lock.secret" during a
 * rotation. Results that were stored with one of them are replayed, but no result is
 * stored with them.
 */
@ConfigurationProperties("distributed-lock.idempotency")
record IdempotencyProperties(@DefaultValue(ResultTable.NAME) String table, @DefaultValue List<String> otherSecrets) {

	static final String TABLE = "distributed-lock.idempotency.table";

	static final String OTHER_SECRETS = "distributed-lock.idempotency.other-secrets";

	/** Omits the secrets. */
	@Override
	public String toString() {
		return "IdempotencyProperties[table=" + this.table + "]";
	}

}
