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
package dev.distributedlock.autoconfigure;

import java.util.concurrent.CompletionException;

import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockShutdownException;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.TooManyWaitersException;
import dev.distributedlock.autoconfigure.grpc.LockGrpcAutoConfiguration;
import dev.distributedlock.internal.call.LockLosses;
import io.grpc.Status;
import io.grpc.StatusException;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.grpc.server.exception.GrpcExceptionHandler;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LockGrpcAutoConfiguration}.
 */
class LockGrpcAutoConfigurationTests {

	private final ApplicationContextRunner contexts = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(LockGrpcAutoConfiguration.class));

	@Test
	void callThatDidNotRunHasAStatusWithoutTheMessage() {
		this.contexts.run((context) -> {
			GrpcExceptionHandler handler = context.getBean(GrpcExceptionHandler.class);
			assertStatus(handler, new LockBusyException("internal"), Status.ABORTED);
			assertStatus(handler, new CompletionException(new TooManyWaitersException("internal", "orders")),
					Status.ABORTED);
			assertStatus(handler, new LockStoreException("internal", null, true), Status.UNAVAILABLE);
			assertStatus(handler, new LockShutdownException("internal"), Status.UNAVAILABLE);
			assertStatus(handler, new InvalidLockKeyException("internal"), Status.INVALID_ARGUMENT);
		});
	}

	@Test
	void callThatMayHaveRunIsNotReportedAsRetryable() {
		this.contexts.run((context) -> {
			GrpcExceptionHandler handler = context.getBean(GrpcExceptionHandler.class);
			assertThat(handler.handleException(new LockLostException("lost", null, "orders"))).isNull();
			assertThat(handler.handleException(new IllegalStateException(new LockBusyException("busy")))).isNull();
		});
	}

	@Test
	void failureWithinALockedMethodDoesNotDenyItsWork() {
		this.contexts.run((context) -> assertThat(context.getBean(GrpcExceptionHandler.class)
			.handleException(LockLosses.outOfBody(new LockBusyException("busy")))).hasMessageStartingWith("ABORTED: ")
			.hasMessageNotContaining("not processed"));
	}

	@Test
	void handlerOfTheApplicationComesFirst() {
		GrpcExceptionHandler own = (ex) -> null;
		this.contexts.withBean(GrpcExceptionHandler.class, () -> own)
			.run((context) -> assertThat(context.getBeanProvider(GrpcExceptionHandler.class).orderedStream()).hasSize(2)
				.startsWith(own));
	}

	@Test
	void handlerOfALaterAutoConfigurationComesFirst() {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(LockGrpcAutoConfiguration.class, Starter.class))
			.run((context) -> assertThat(context.getBeanProvider(GrpcExceptionHandler.class).orderedStream()).first()
				.isSameAs(context.getBean("companyErrors")));
	}

	@Test
	void backsOffWithoutSpringGrpc() {
		this.contexts.withClassLoader(new FilteredClassLoader(GrpcExceptionHandler.class))
			.run((context) -> assertThat(context).doesNotHaveBean(LockGrpcAutoConfiguration.class));
	}

	private static void assertStatus(GrpcExceptionHandler handler, Throwable thrown, Status expected) {
		assertThat(handler.handleException(thrown)).isInstanceOfSatisfying(StatusException.class, (ex) -> {
			assertThat(ex.getStatus().getCode()).isEqualTo(expected.getCode());
			assertThat(ex.getStatus().getDescription()).contains("not processed").doesNotContain("internal");
		});
	}

	@AutoConfiguration(after = LockGrpcAutoConfiguration.class)
	static class Starter {

		@Bean
		GrpcExceptionHandler companyErrors() {
			return (ex) -> null;
		}

	}

}
