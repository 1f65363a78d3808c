package dev.distributedlock.architecture.planted.autoconfigure;

import dev.distributedlock.architecture.planted.store.one.OneParts;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/**
 * Planted: an auto-configuration that is not final, has a public bean method with a
 * condition on a class, and depends on a store.
 */
@AutoConfiguration
public class OpenAutoConfiguration {

	/**
	 * Planted.
	 * @return a bean
	 */
	@Bean
	@ConditionalOnClass(String.class)
	public OneParts bean() {
		return new OneParts();
	}

}
