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
package dev.distributedlock.store.jdbc.autoconfigure;

import java.time.Duration;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.distributedlock.store.jdbc.ChangingSettings;
import dev.distributedlock.store.jdbc.JdbcLockStore;
import dev.distributedlock.store.jdbc.JdbcLockStoreOptions;
import dev.distributedlock.store.jdbc.autoconfigure.JdbcLockStoreProperties.Connections;
import org.aopalliance.intercept.MethodInterceptor;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.jdbc.metadata.HikariDataSourcePoolMetadata;

/**
 * The auto-configured connections of a store, which sleeps after 200 ms instead of a
 * minute.
 */
final class ShortIdleTimeout {

	private ShortIdleTimeout() {
	}

	static JdbcLockStore store(DataSource application, String table) {
		DataSource own = LockDataSource
			.of(application, Connections.OWN,
					(source) -> (source instanceof HikariDataSource pool) ? new HikariDataSourcePoolMetadata(pool)
							: null)
			.source();
		ProxyFactory proxy = new ProxyFactory(own);
		proxy.addAdvice((MethodInterceptor) (call) -> call.getMethod().getName().equals("idleTimeout")
				? ((ChangingSettings) own).idleTimeout().map((minute) -> Duration.ofMillis(200)) : call.proceed());
		return new JdbcLockStore((DataSource) proxy.getProxy(),
				JdbcLockStoreOptions.builder().table(table).commandTimeout(Duration.ofSeconds(10)).build());
	}

}
