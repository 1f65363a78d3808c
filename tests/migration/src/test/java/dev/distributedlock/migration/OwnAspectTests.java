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
package dev.distributedlock.migration;

import java.util.stream.Stream;

import dev.distributedlock.migration.OwnAspect.After;
import dev.distributedlock.migration.OwnAspect.Before;
import dev.distributedlock.migration.OwnAspect.Both;
import dev.distributedlock.migration.OwnAspect.BothWithTransaction;
import dev.distributedlock.migration.OwnAspect.InnerLockAspect;
import dev.distributedlock.migration.OwnAspect.LockAspect;
import dev.distributedlock.migration.OwnAspect.NewTransaction;
import dev.distributedlock.migration.OwnAspect.NoTransaction;
import dev.distributedlock.migration.OwnAspect.ReadOnlyByDefault;
import dev.distributedlock.migration.OwnAspect.Service;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Rolling deployments of {@link OwnAspect}.
 */
@TestInstance(Lifecycle.PER_CLASS)
class OwnAspectTests {

	private Deployment deployment;

	private Service before;

	private Service after;

	@BeforeAll
	void start() {
		this.deployment = new Deployment();
		this.before = start(Before.class, LockAspect.class, NewTransaction.class);
		this.after = start(After.class);
	}

	@AfterAll
	void stop() {
		if (this.deployment != null) {
			this.deployment.close();
		}
	}

	@ParameterizedTest
	@MethodSource
	void releaseWithBothLocksLosesNoUpdate(Class<?> service, Class<?> aspect) {
		Service both = start(service, aspect, NewTransaction.class);
		assertThat(this.deployment.storedOf20(this.before::issue, both::issue)).isEqualTo(20);
		assertThat(this.deployment.storedOf20(both::issue, this.after::issue)).isEqualTo(20);
	}

	Stream<Arguments> releaseWithBothLocksLosesNoUpdate() {
		return Stream.of(Both.class, ReadOnlyByDefault.class)
			.flatMap((service) -> Stream.of(Arguments.of(service, LockAspect.class),
					Arguments.of(service, InnerLockAspect.class)));
	}

	@Test
	void directSwitchLosesUpdates() {
		assertThat(this.deployment.storedOf20(this.before::issue, this.after::issue)).isEqualTo(10);
	}

	/** The old lock is released before the commit, in the five rounds that it begins. */
	@Test
	void movingTransactionOutOfUnorderedAspectTooEarlyLosesUpdates() {
		Service early = start(BothWithTransaction.class, LockAspect.class, NoTransaction.class);
		assertThat(this.deployment.storedOf20(this.before::issue, early::issue)).isEqualTo(15);
	}

	@Test
	void aspectWithOrderEnclosesTheTransactionOfTheMethod() {
		Service both = start(BothWithTransaction.class, InnerLockAspect.class, NoTransaction.class);
		assertThat(this.deployment.storedOf20(this.before::issue, both::issue)).isEqualTo(20);
		assertThat(this.deployment.storedOf20(both::issue, this.after::issue)).isEqualTo(20);
	}

	private Service start(Class<?>... beans) {
		return this.deployment.start(beans).getBean(Service.class);
	}

}
