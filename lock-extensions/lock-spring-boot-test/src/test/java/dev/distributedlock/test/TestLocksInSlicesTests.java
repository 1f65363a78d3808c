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

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.context.ApplicationContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A slice has no locks of its own; with the annotation its beans are locked.
 */
@WebMvcTest(ShopController.class)
@ContextConfiguration(classes = ShopApplication.class)
@AutoConfigureTestLocks
class TestLocksInSlicesTests {

	@Autowired
	private MockMvcTester mvc;

	@Autowired
	private TestLocks locks;

	@Test
	void methodOfTheSliceIsLocked(@Autowired ApplicationContext context) {
		assertThat(this.mvc.post().uri("/orders/42")).hasStatusOk().bodyText().isEqualTo("paid");
		assertThat(this.locks).acquired("web", "42").once().released();
		assertThat(context.containsBean("dev.distributedlock.redisClient")).isFalse();
	}

	@Test
	void busyOrderIsAnsweredByTheController() {
		this.locks.holdElsewhere("web", "42");
		assertThat(this.mvc.post().uri("/orders/42")).bodyText().isEqualTo("busy");
		assertThat(this.locks).wasRejected("web", "42").neverAcquired("web", "42");
	}

}
