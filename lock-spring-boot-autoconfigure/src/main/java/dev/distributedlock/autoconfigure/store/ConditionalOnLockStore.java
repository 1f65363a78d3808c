package dev.distributedlock.autoconfigure.store;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import dev.distributedlock.store.LockStore;

import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Conditional;

/**
 * Matches if locks are enabled, {@code distributed-lock.store} names the given store, and
 * the application does not define a store itself. If the property is not set,
 * {@value #DEFAULT} is assumed.
 */
@Documented
@Target({ ElementType.TYPE, ElementType.METHOD })
@Retention(RetentionPolicy.RUNTIME)
@ConditionalOnBooleanProperty(name = "distributed-lock.enabled", matchIfMissing = true)
@ConditionalOnMissingBean(LockStore.class)
@Conditional(OnLockStoreCondition.class)
public @interface ConditionalOnLockStore {

	/** The store to use if none is configured. */
	String DEFAULT = "redis";

	/**
	 * Returns the name of the store.
	 * @return the name, as in {@code distributed-lock.store}
	 */
	String value();

}
