package dev.distributedlock.boot3;

import dev.distributedlock.autoconfigure.web.ContainerPoolSize;
import io.undertow.servlet.handlers.ServletRequestContext;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;

/**
 * {@link AutoConfiguration Auto-configuration} that limits waiting callers by the size of
 * Undertow's worker pool, which by default is much smaller than that of Tomcat. Only
 * Spring Boot 3 supports Undertow.
 */
@AutoConfiguration
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnClass(ServletRequestContext.class)
public final class Boot3UndertowAutoConfiguration {

	@Bean("dev.distributedlock.undertowPoolSize")
	ContainerPoolSize distributedLockUndertowPoolSize() {
		return () -> {
			ServletRequestContext request = ServletRequestContext.current();
			return (request != null)
					? request.getExchange().getConnection().getWorker().getMXBean().getMaxWorkerPoolSize() : 0;
		};
	}

}
