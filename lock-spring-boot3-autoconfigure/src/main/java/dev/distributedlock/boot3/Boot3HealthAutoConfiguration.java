package dev.distributedlock.boot3;

import dev.distributedlock.LockMonitor;
import dev.distributedlock.autoconfigure.health.LockHealthIndicatorProperties;
import dev.distributedlock.leader.LeaderElection;
import dev.distributedlock.store.LockStore;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.health.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;

/**
 * {@link AutoConfiguration Auto-configuration} for the lock store health indicator on
 * Spring Boot 3.
 */
@AutoConfiguration(afterName = "dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration",
		beforeName = "org.springframework.boot.actuate.autoconfigure.health.HealthContributorAutoConfiguration")
@ConditionalOnClass({ HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class })
@ConditionalOnBean({ LockStore.class, LockMonitor.class })
@ConditionalOnEnabledHealthIndicator("distributedlock")
@EnableConfigurationProperties(LockHealthIndicatorProperties.class)
public final class Boot3HealthAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(name = { "distributedLockHealthIndicator", "distributedLockHealthContributor" })
	Boot3HealthIndicator distributedLockHealthIndicator(LockStore store, LockMonitor monitor,
			LockHealthIndicatorProperties properties, ObjectProvider<LeaderElection> elections) {
		return new Boot3HealthIndicator(properties.health(store, monitor, elections));
	}

}
