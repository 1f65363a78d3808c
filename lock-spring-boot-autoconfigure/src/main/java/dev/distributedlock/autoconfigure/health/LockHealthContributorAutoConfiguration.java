package dev.distributedlock.autoconfigure.health;

import dev.distributedlock.LockMonitor;
import dev.distributedlock.health.LockHealthIndicator;
import dev.distributedlock.leader.LeaderElection;
import dev.distributedlock.store.LockStore;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;

/**
 * {@link AutoConfiguration Auto-configuration} for the lock store health indicator.
 */
@AutoConfiguration(afterName = "dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration",
		beforeName = "org.springframework.boot.health.autoconfigure.contributor.HealthContributorAutoConfiguration")
@ConditionalOnClass({ HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class })
@ConditionalOnBean({ LockStore.class, LockMonitor.class })
@ConditionalOnEnabledHealthIndicator("distributedlock")
@EnableConfigurationProperties(LockHealthIndicatorProperties.class)
public final class LockHealthContributorAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(name = { "distributedLockHealthIndicator", "distributedLockHealthContributor" })
	LockHealthIndicator distributedLockHealthIndicator(LockStore store, LockMonitor monitor,
			LockHealthIndicatorProperties properties, ObjectProvider<LeaderElection> elections) {
		return new LockHealthIndicator(properties.health(store, monitor, elections));
	}

}
