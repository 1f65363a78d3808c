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
package dev.distributedlock.autoconfigure.grpc;

import dev.distributedlock.autoconfigure.web.FallbackBean;
import io.grpc.Status;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.grpc.server.exception.GrpcExceptionHandler;

/**
 * Auto-configuration of gRPC statuses for lock exceptions.
 */
@AutoConfiguration
@ConditionalOnClass({ GrpcExceptionHandler.class, Status.class })
public final class LockGrpcAutoConfiguration {

	@Bean("dev.distributedlock.grpcExceptionHandler")
	LockGrpcExceptionHandler distributedLockGrpcExceptionHandler() {
		return new LockGrpcExceptionHandler();
	}

	@Bean("dev.distributedlock.grpcExceptionHandlerOrder")
	static FallbackBean distributedLockGrpcExceptionHandlerOrder() {
		return new FallbackBean("dev.distributedlock.grpcExceptionHandler");
	}

}
