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
