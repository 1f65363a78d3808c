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
import java.util.function.Supplier;
import java.util.stream.Stream;

import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceException;
import org.hibernate.Session;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.function.SingletonSupplier;

/**
 * The tenants of Hibernate's multitenancy, by database, schema or discriminator.
 * Thread-safe.
 */
final class HibernateTenants implements Tenants {

	private static final Logger logger = LoggerFactory.getLogger(HibernateTenants.class);

	/** Since Hibernate 7.1, an alternative to a connection provider. */
	private static final String SCHEMA_MAPPER = "hibernate.multi_tenant.schema_mapper";

	/** Found late, because a unit may still be starting in the background. */
	private final Supplier<List<Unit>> units;

	HibernateTenants(ObjectProvider<EntityManagerFactory> factories) {
		this.units = SingletonSupplier.of(() -> factories.stream().flatMap(HibernateTenants::unitOf).toList());
	}

	private static Stream<Unit> unitOf(EntityManagerFactory bean) {
		try {
			return Stream.of(new Unit(bean, bean.unwrap(SessionFactoryImplementor.class)));
		}
		// It has another provider.
		catch (PersistenceException ex) {
			return Stream.empty();
		}
	}

	@Override
	public List<Object> current() {
		return this.units.get().stream().flatMap((unit) -> Stream.ofNullable(unit.tenant())).toList();
	}

	@Override
	public boolean haveOwnTables() {
		return this.units.get()
			.stream()
			.map(Unit::factory)
			.anyMatch((factory) -> factory.getSessionFactoryOptions().isMultiTenancyEnabled()
					|| factory.getProperties().containsKey(SCHEMA_MAPPER));
	}

	private record Unit(EntityManagerFactory bean, SessionFactoryImplementor factory) {

		/** An open session keeps its tenant, whatever the resolver says later. */
		@Nullable Object tenant() {
			if (TransactionSynchronizationManager.getResource(this.bean) instanceof EntityManagerHolder holder) {
				return holder.getEntityManager().unwrap(Session.class).getTenantIdentifierValue();
			}
			CurrentTenantIdentifierResolver<?> resolver = this.factory.getCurrentTenantIdentifierResolver();
			try {
				return (resolver != null) ? resolver.resolveCurrentTenantIdentifier() : null;
			}
			// The call cannot open a session of this unit either, so it uses another one.
			catch (RuntimeException ex) {
				logger.debug("An idempotent call has no tenant", ex);
				return null;
			}
		}

	}

}
