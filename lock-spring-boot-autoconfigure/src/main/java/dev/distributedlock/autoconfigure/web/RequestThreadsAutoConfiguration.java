package dev.distributedlock.autoconfigure.web;

import jakarta.servlet.ServletRequestListener;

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
	ServletRequestThreads distributedLockRequestThreads() {
		return new ServletRequestThreads();
	}

}
