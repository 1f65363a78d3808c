package dev.distributedlock.autoconfigure.web;

import jakarta.servlet.ServletRequestListener;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration that keeps busy locks from occupying all threads of a servlet
 * container.
 */
@AutoConfiguration
@ConditionalOnClass(ServletRequestListener.class)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
public final class RequestThreadsAutoConfiguration {

	@Bean("dev.distributedlock.requestThreads")
	ServletRequestThreads distributedLockRequestThreads(ObjectProvider<ContainerPoolSize> otherSize) {
		return new ServletRequestThreads(otherSize.getIfAvailable(() -> () -> 0));
	}

}
