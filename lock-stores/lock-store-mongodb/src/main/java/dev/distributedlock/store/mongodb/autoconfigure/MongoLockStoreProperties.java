package dev.distributedlock.store.mongodb.autoconfigure;

import dev.distributedlock.store.mongodb.MongoLockStore;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the store on MongoDB. The location of MongoDB and the
 * credentials are configured with {@code spring.mongodb.*}.
 *
 * @param database name of the database with the locks. The application's own database if
 * not set. Required if the application uses several, or selects one in its own code.
 * @param collection name of the collection with the locks
 * @param failFast whether the application fails to start if MongoDB cannot be used. When
 * disabled, it starts and reports the store as down, and locks work as soon as MongoDB
 * does.
 */
@ConfigurationProperties("distributed-lock.mongodb")
record MongoLockStoreProperties(@Nullable String database,
		@DefaultValue(MongoLockStore.DEFAULT_COLLECTION) String collection, @DefaultValue("true") boolean failFast) {

}
