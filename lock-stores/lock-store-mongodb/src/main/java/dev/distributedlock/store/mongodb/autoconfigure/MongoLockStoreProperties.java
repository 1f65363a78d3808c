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
package dev.distributedlock.store.mongodb.autoconfigure;

import dev.distributedlock.store.mongodb.MongoLockStore;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the MongoDB lock store. The address and credentials are
 * configured with {@code spring.mongodb.*}.
 *
 * @param database name of the database that stores the locks. Defaults to the
 * application's database. Required if the application uses several databases or selects
 * one in its own code.
 * @param collection name of the collection that stores the locks
 * @param failFast whether the application fails to start if MongoDB cannot be used. When
 * disabled, the application starts and reports the store as down, and locks work as soon
 * as MongoDB is available.
 */
@ConfigurationProperties("distributed-lock.mongodb")
record MongoLockStoreProperties(@Nullable String database,
		@DefaultValue(MongoLockStore.DEFAULT_COLLECTION) String collection, @DefaultValue("true") boolean failFast) {

}
