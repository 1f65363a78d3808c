package dev.distributedlock.autoconfigure.grpc;

import io.grpc.Status;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.grpc.server.exception.GrpcExceptionHandler;

/**
 * Auto-configuration of gRPC statuses for lock exceptions.
 */
// Handlers with the same order are invoked in definition order, and the one that
// calls the application's @GrpcAdvice must come first.
@AutoConfiguration(afterName = "org.springframework.boot.grpc.server.autoconfigure.GrpcServerAutoConfiguration")
@ConditionalOnClass({ GrpcExceptionHandler.class, Status.class })
public final class LockGrpcAutoConfiguration {

	@Bean("dev.distributedlock.grpcExceptionHandler")
	LockGrpcExceptionHandler distributedLockGrpcExceptionHandler() {
		return new LockGrpcExceptionHandler();
	}

}
