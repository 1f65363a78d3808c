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

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import javax.sql.DataSource;

import dev.distributedlock.internal.concurrent.DaemonThreads;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.PlatformTransactionManager;

/**
 * Finds the application data source whose database holds the locks.
 */
public final class ApplicationDataSource {

	private ApplicationDataSource() {
	}

	/**
	 * Returns the data source that is configured by name, or else the only or primary
	 * one.
	 * @param dataSources the application's data sources
	 * @param beans finds the one that is configured by name
	 * @param properties the properties that contain that name
	 * @return the data source as transaction managers know it; its connections do not
	 * belong to the caller's transaction
	 */
	static DataSource of(ObjectProvider<DataSource> dataSources, ListableBeanFactory beans,
			JdbcLockStoreProperties properties) {
		return withoutTransactionProxy(declared(dataSources, beans, properties.dataSource()));
	}

	/**
	 * Returns the data source for locks in transactions and for idempotent calls. This is
	 * the one that is configured by name, unless only the primary one has a transaction
	 * manager: then the name is meant for the store alone.
	 * @param dataSources the application's data sources
	 * @param beans finds the one that is configured by name
	 * @param properties the properties that contain that name
	 * @return the data source as transaction managers know it
	 */
	static DataSource ofTransactions(ObjectProvider<DataSource> dataSources, ListableBeanFactory beans,
			JdbcLockStoreProperties properties) {
		DataSource configured = of(dataSources, beans, properties);
		DataSource primary = (properties.dataSource() != null) ? dataSources.getIfUnique() : null;
		if (primary == null || hasTransactionManager(configured, beans)) {
			return configured;
		}
		DataSource target = withoutTransactionProxy(primary);
		return hasTransactionManager(target, beans) ? target : configured;
	}

	/**
	 * The JDBC, JPA and Hibernate transaction managers have no common type with this
	 * property.
	 */
	private static boolean hasTransactionManager(DataSource source, ListableBeanFactory beans) {
		return BeanFactoryUtils.beansOfTypeIncludingAncestors(beans, PlatformTransactionManager.class)
			.values()
			.stream()
			.map(BeanWrapperImpl::new)
			.anyMatch((manager) -> manager.isReadableProperty("dataSource")
					&& source.equals(manager.getPropertyValue("dataSource")));
	}

	/**
	 * Returns whether a data source is known to choose its database for each connection.
	 * @param source the data source
	 * @return whether it is an {@link AbstractRoutingDataSource}, possibly behind proxies
	 */
	public static boolean isRouting(DataSource source) {
		return source instanceof AbstractRoutingDataSource || (source instanceof DelegatingDataSource proxy
				&& proxy.getTargetDataSource() != null && isRouting(proxy.getTargetDataSource()));
	}

	/** Returns the URL of a pool, which may hide its other settings. */
	static @Nullable String urlOf(DataSource source) {
		if (source instanceof DelegatingDataSource proxy && proxy.getTargetDataSource() != null) {
			return urlOf(proxy.getTargetDataSource());
		}
		BeanWrapperImpl pool = new BeanWrapperImpl(source);
		return (pool.isReadableProperty("url") && pool.getPropertyValue("url") instanceof String url
				&& url.startsWith("jdbc:")) ? url : null;
	}

	/**
	 * Uses a data source as the store's threads would. A routing data source is used on a
	 * new thread, as this one may have a tenant that differs between instances.
	 * @throws ExecutionException if the work failed or took too long
	 */
	static <T> T withoutTenant(DataSource source, Callable<T> work) throws ExecutionException {
		FutureTask<T> task = new FutureTask<>(work);
		if (isRouting(source)) {
			new DaemonThreads("distributed-lock-jdbc-startup").newThread(task).start();
		}
		else {
			task.run();
		}
		try {
			return task.get(LockDataSource.FIRST_RESPONSE_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
		}
		catch (TimeoutException ex) {
			throw new ExecutionException(ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new ExecutionException(ex);
		}
	}

	private static DataSource withoutTransactionProxy(DataSource declared) {
		DataSource source = declared;
		while (source instanceof TransactionAwareDataSourceProxy proxy && proxy.getTargetDataSource() != null) {
			source = proxy.getTargetDataSource();
		}
		return source;
	}

	private static DataSource declared(ObjectProvider<DataSource> dataSources, ListableBeanFactory beans,
			@Nullable String name) {
		if (name != null) {
			return named(beans, name);
		}
		try {
			return dataSources.getIfAvailable(() -> {
				throw JdbcDiagnosis.unconfigured();
			});
		}
		catch (NoUniqueBeanDefinitionException ex) {
			throw JdbcDiagnosis.severalDataSources(ex);
		}
	}

	private static DataSource named(ListableBeanFactory beans, String name) {
		List<String> names = List.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, DataSource.class));
		if (!names.contains(name)) {
			throw JdbcDiagnosis.unknownDataSource(name, names);
		}
		return beans.getBean(name, DataSource.class);
	}

}
