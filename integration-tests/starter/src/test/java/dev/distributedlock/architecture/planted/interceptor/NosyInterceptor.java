package dev.distributedlock.architecture.planted.interceptor;

import dev.distributedlock.architecture.planted.store.two.TwoLockStore;

import org.springframework.boot.SpringBootVersion;

/**
 * Planted: advice that accesses a store and Spring Boot.
 */
public final class NosyInterceptor {

	Object use() {
		return (SpringBootVersion.getVersion() != null) ? new TwoLockStore() : this;
	}

}
