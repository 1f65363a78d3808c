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
