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
package dev.distributedlock.idempotency;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import javax.sql.DataSource;

import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.settings.DatabaseSchema;
import dev.distributedlock.autoconfigure.settings.DistributedLockProperties;
import dev.distributedlock.autoconfigure.store.StartupDatabase;
import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.autoconfigure.store.TableCreation;
import dev.distributedlock.idempotency.IdempotentCalls.Databases;
import dev.distributedlock.idempotency.IdempotentCalls.Outcomes;
import dev.distributedlock.interceptor.call.DistributedLockAdvisor;
import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import dev.distributedlock.internal.Guides;
import dev.distributedlock.internal.Internal;
import dev.distributedlock.internal.concurrent.TimerThread;
import dev.distributedlock.internal.jdbc.UniqueKey;
import dev.distributedlock.store.jdbc.autoconfigure.ApplicationDataSource;
import dev.distributedlock.store.jdbc.autoconfigure.JdbcLockStoreProperties;
import dev.distributedlock.store.jdbc.autoconfigure.TransactionDatabase;
import dev.distributedlock.web.LockProblem;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.servlet.http.HttpServletResponse;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.jdbc.DatabaseDriver;
import org.springframework.boot.jdbc.init.PlatformPlaceholderDatabaseDriverResolver;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ClassPathResource;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * Auto-configuration for idempotent methods. Their results are stored in the database
 * that is used for transaction-scoped locks, and that database's settings apply.
 *
 * @hidden
 */
// Last, because the advice must be defined after the lock advice.
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@AutoConfiguration(after = DistributedLockAopAutoConfiguration.class)
@EnableConfigurationProperties({ JdbcLockStoreProperties.class, IdempotencyProperties.class })
@Internal
public final class IdempotencyAutoConfiguration {

	private static final String TABLE_PROPERTY = "distributed-lock.idempotency.table";

	@Bean("dev.distributedlock.idempotentMethods")
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	static IdempotentMethods distributedLockIdempotentMethods(LockedMethodSource operations,
			ObjectProvider<IdempotentCalls> calls) {
		return new IdempotentMethods(operations, calls::getObject);
	}

	@Bean("dev.distributedlock.idempotencyAdvisor")
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	static IdempotencyAdvisor distributedLockIdempotencyAdvisor(LockedMethodSource operations,
			IdempotentMethods methods, ObjectProvider<IdempotentCalls> calls, DistributedLockAdvisor locks) {
		return new IdempotencyAdvisor(operations, methods, calls::getObject, locks.getOrder());
	}

	@Bean("dev.distributedlock.idempotencyStartup")
	IdempotencyStartup distributedLockIdempotencyStartup(LockedMethodSource operations,
			ObjectProvider<IdempotentCalls> calls, ConfigurableListableBeanFactory beans) {
		return new IdempotencyStartup(operations, calls, new SharedResultsReport(beans), new ListenersCheck(beans),
				new TimerThread("distributed-lock-answers"));
	}

	@Bean("dev.distributedlock.idempotentCalls")
	@Lazy
	IdempotentCalls distributedLockIdempotentCalls(ObjectProvider<TransactionDatabase> available,
			DistributedLockProperties general, JdbcLockStoreProperties properties, IdempotencyProperties idempotency,
			ObjectProvider<JsonMapper> json, ObjectProvider<Outcomes> outcomes, BeanFactory beans,
			Environment environment) {
		TransactionDatabase database = available.getIfAvailable(() -> {
			throw new StoreStartupException("@Idempotent needs a relational database, but the application has none.",
					"Add a dependency on 'org.springframework.boot:spring-boot-starter-jdbc', and set 'spring.datasource.*' or define a DataSource bean.",
					null);
		});
		DataSource dataSource = database.dataSource();
		ResultTable results = new ResultTable(
				DatabaseSchema.configuredTable(properties.schema(), TABLE_PROPERTY, idempotency.table()), dataSource);
		database.prepare(() -> prepare(results, database, properties));
		Databases databases = (database.atStartup() == StartupDatabase.NONE) ? Databases.NO_DEFAULT
				: ApplicationDataSource.isRouting(dataSource) ? Databases.DEFAULT_AND_OTHERS : Databases.ONE;
		List<Outcomes> all = outcomes.stream().toList();
		return new IdempotentCalls(results, new RowClaims(database, results), databases,
				new StoredRequests(general.secret(), idempotency.otherSecrets()),
				new ResultJson(json.getIfAvailable(JsonMapper::shared), Jackson2Responses.find(beans, environment)),
				(name, outcome, calls) -> all.forEach((each) -> each.add(name, outcome, calls)));
	}

	private void prepare(ResultTable results, TransactionDatabase database, JdbcLockStoreProperties properties) {
		DataSource dataSource = database.dataSource();
		if (properties.createsTables(dataSource)) {
			String script = new PlatformPlaceholderDatabaseDriverResolver()
				.withDriverPlatform(DatabaseDriver.MARIADB, "mysql")
				.withDriverPlatform(DatabaseDriver.H2, "postgresql")
				.resolveAll(dataSource, "schema-@@platform@@.sql")
				.get(0);
			ResourceDatabasePopulator table = new ResourceDatabasePopulator(
					DatabaseSchema.rename(new ClassPathResource(script, getClass()), ResultTable.NAME, results.name()));
			// If this fails, either the table already exists or reading it will fail as
			// well.
			table.setContinueOnError(true);
			TableCreation.ifMissing(dataSource, results.name(), () -> table.execute(dataSource));
		}
		try (Connection connection = dataSource.getConnection()) {
			boolean before = connection.getAutoCommit();
			// The checks tolerate some failures, which would abort a transaction.
			connection.setAutoCommit(true);
			try {
				database.check(connection, results.name(), results::checkLocking);
				results.checkAccess(connection);
			}
			finally {
				connection.setAutoCommit(before);
			}
		}
		catch (SQLException ex) {
			if (UniqueKey.UNFIT_TABLE.equals(ex.getSQLState())) {
				throw new StoreStartupException("@Idempotent cannot recognize repeated calls. " + ex.getMessage(),
						"Repair the table; see " + UniqueKey.GUIDE, ex);
			}
			throw new StoreStartupException(
					"The results of idempotent calls cannot be stored in the application's database: "
							+ ex.getMessage(),
					"Create the table '" + results.name() + "' as shown in " + Guides.URL
							+ "guides/idempotency.md#2-create-the-table, or set "
							+ "'distributed-lock.jdbc.initialize-schema' to 'always'. "
							+ "If you have its predecessor 'idempotent_answer', rename that instead, and its column "
							+ "'answer' to 'result': with an empty table, retries run again. "
							+ "If the table has another schema or name, set '" + DatabaseSchema.PROPERTY + "' or '"
							+ TABLE_PROPERTY + "'. Its columns must match those in the script. "
							+ "The user needs select, insert, update and delete on it.",
					ex);
		}
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(MeterRegistry.class)
	@ConditionalOnBean(MeterRegistry.class)
	static final class MeterConfiguration {

		@Bean("dev.distributedlock.idempotencyOutcomes")
		Outcomes distributedLockIdempotencyOutcomes(MeterRegistry registry) {
			return (name, outcome, calls) -> Counter.builder("distributed.lock.idempotent")
				.description("Calls to idempotent methods")
				.tags("lock.name", name, "outcome", outcome)
				.register(registry)
				.increment(calls);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ ServletRequestAttributes.class, HttpServletResponse.class })
	static final class ResponseConfiguration {

		/** Marks responses that replay a stored result, as Stripe does. */
		@Bean("dev.distributedlock.idempotentReplayed")
		Outcomes distributedLockIdempotentReplayed() {
			return (name, outcome, calls) -> {
				if (calls > 0 && outcome.equals("repeated")
						&& RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes request
						&& request.getResponse() != null) {
					request.getResponse().setHeader("Idempotent-Replayed", "true");
				}
			};
		}

	}

	/** A call that timed out waiting gets the same 409 as for a busy lock. */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(ProblemDetail.class)
	static final class ProblemConfiguration {

		@Bean("dev.distributedlock.idempotentResultNotReplayable")
		LockProblem distributedLockIdempotentResultNotReplayable() {
			return new LockProblem(ResultNotReplayableException.class, HttpStatus.valueOf(422), "already-succeeded",
					"Request already succeeded",
					"The first request with this idempotency key succeeded, but its response cannot be replayed. "
							+ "Look up its result, and do not send it again with another key.");
		}

		@Bean("dev.distributedlock.idempotencyKeyUsed")
		LockProblem distributedLockIdempotencyKeyUsed() {
			return new LockProblem(IdempotencyMismatchException.class, HttpStatus.valueOf(422), "idempotency-key-used",
					"Idempotency key already used",
					"This request was not processed because its idempotency key was used before, for a different "
							+ "request. That request may have succeeded: look up its result before you send another key.");
		}

	}

}
