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
package dev.distributedlock.autoconfigure.store;

import java.time.Duration;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.Environment;

/**
 * Imported by each auto-configuration that uses a relational database at startup.
 */
@Configuration(proxyBeanMethods = false)
public final class StartupChecksConfiguration {

	/** For a database that startup does not require. */
	private static final Duration SHORT_WAIT = Duration.ofSeconds(5);

	/** Allows for a database that has to wake up. */
	private static final Duration LONG_WAIT = Duration.ofSeconds(30);

	@Bean("dev.distributedlock.databaseWait")
	DatabaseWait distributedLockDatabaseWait(ConfigurableListableBeanFactory beans) {
		// Servlet filters and post-processors are created before the configuration is
		// frozen. Only afterward does Spring let other threads create beans meanwhile.
		return new DatabaseWait(SHORT_WAIT, LONG_WAIT, () -> !beans.isConfigurationFrozen()
				|| SpringProperties.getFlag(DefaultListableBeanFactory.STRICT_LOCKING_PROPERTY_NAME));
	}

	@Bean("dev.distributedlock.tableChecks")
	TableChecks distributedLockTableChecks(DatabaseWait wait, Environment environment) {
		return new TableChecks(wait, environment);
	}

}
