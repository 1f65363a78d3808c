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

import java.util.List;

import javax.sql.DataSource;

import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.settings.DatabaseSchema;
import dev.distributedlock.autoconfigure.settings.DistributedLockProperties;
import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.idempotency.IdempotentCalls.Outcomes;
import dev.distributedlock.interceptor.call.DistributedLockAdvisor;
import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import dev.distributedlock.internal.Internal;
import dev.distributedlock.internal.concurrent.TimerThread;
import dev.distributedlock.store.jdbc.autoconfigure.JdbcLockStoreProperties;
import dev.distributedlock.store.jdbc.autoconfigure.TransactionDatabase;
import dev.distributedlock.web.LockProblem;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.persistence.EntityManagerFactory;
import jakarta.servlet.http.HttpServletResponse;
import org.hibernate.Session;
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
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.orm.jpa.EntityManagerHolder;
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

	@Bean("dev.distributedlock.idempotentMethods")
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	static IdempotentMethods distributedLockIdempotentMethods(LockedMethodSource operations,
			ObjectProvider<IdempotentCalls> calls) {
		return new IdempotentMethods(operations, calls::getObject);
	}

	@Bean("dev.distributedlock.idempotencyAdvisor")
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	static IdempotencyAdvisor distributedLockIdempotencyAdvisor(LockedMethodSource operations,
			IdempotentMethods methods, DistributedLockAdvisor locks) {
		return new IdempotencyAdvisor(operations, methods, locks.getOrder());
	}

	@Bean("dev.distributedlock.idempotentMethodBodyAdvisor")
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	static MethodBodyAdvisor distributedLockIdempotentMethodBodyAdvisor(IdempotencyAdvisor outer) {
		return new MethodBodyAdvisor(outer.getPointcut());
	}

	@Bean("dev.distributedlock.idempotentMethodBodyPlacement")
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	static MethodBodyAdvisor.Placement distributedLockIdempotentMethodBodyPlacement() {
		return new MethodBodyAdvisor.Placement();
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
			ObjectProvider<JsonMapper> json, ObjectProvider<Outcomes> outcomes, ObjectProvider<Tenants> tenancy,
			BeanFactory beans, Environment environment) {
		TransactionDatabase database = available.getIfAvailable(() -> {
			throw new StoreStartupException("@Idempotent needs a relational database, but the application has none.",
					"Add a dependency on 'org.springframework.boot:spring-boot-starter-jdbc', and set 'spring.datasource.*' or define a DataSource bean.",
					null);
		});
		DataSource dataSource = database.dataSource();
		ResultTable results = new ResultTable(
				DatabaseSchema.configuredTable(properties.schema(), IdempotencyProperties.TABLE, idempotency.table()),
				dataSource);
		Tenants tenants = tenancy.getIfAvailable(() -> Tenants.NONE);
		boolean hasDefault = new ResultTableSetup(results, database, properties).prepare(tenants);
		List<Outcomes> all = outcomes.stream().toList();
		return new IdempotentCalls(results, new RowClaims(database, results), tenants,
				new ExpiredResults(results, dataSource, hasDefault),
				new StoredRequests(general.secret(), idempotency.otherSecrets()),
				new ResultJson(json.getIfAvailable(JsonMapper::shared), Jackson2Responses.find(beans, environment)),
				(name, outcome, calls) -> all.forEach((each) -> each.add(name, outcome, calls)));
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ Session.class, EntityManagerHolder.class })
	static final class HibernateConfiguration {

		@Bean("dev.distributedlock.idempotencyTenants")
		HibernateTenants distributedLockIdempotencyTenants(ObjectProvider<EntityManagerFactory> factories) {
			return new HibernateTenants(factories);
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
