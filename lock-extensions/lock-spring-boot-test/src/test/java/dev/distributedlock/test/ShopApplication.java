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
package dev.distributedlock.test;

import dev.distributedlock.store.LockStore;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/**
 * An application whose locks are in stores that tests have no access to.
 */
@SpringBootConfiguration
@EnableAutoConfiguration
@Import({ Shop.class, ShopController.class })
class ShopApplication {

	@Bean
	LockStore productionStore() {
		throw new IllegalStateException("There is no such server where tests run");
	}

	@Bean(defaultCandidate = false)
	LockStore secondStore() {
		throw new IllegalStateException("There is no such server where tests run, either");
	}

}
