package dev.distributedlock.autoconfigure.leader;

import dev.distributedlock.leader.LeaderElection;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/**
 * Registers the configured leader elections and their lifecycle.
 */
@Configuration(proxyBeanMethods = false)
@Import(LeaderElectionRegistrar.class)
public final class LeaderElectionConfiguration {

	@Bean("dev.distributedlock.leaderElectionLifecycle")
	LeaderElectionLifecycle distributedLockLeaderElectionLifecycle(ObjectProvider<LeaderElection> elections,
			ConfigurableApplicationContext context) {
		return new LeaderElectionLifecycle(elections, context);
	}

}
