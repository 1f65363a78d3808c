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
package dev.distributedlock.transaction;

import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

import javax.sql.DataSource;

import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceException;
import jakarta.persistence.Version;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.proxy.HibernateProxy;
import org.hibernate.resource.jdbc.spi.LogicalConnectionImplementor;
import org.jspecify.annotations.Nullable;

import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ReflectionUtils;

/**
 * Inspects a thread's persistence contexts. Requires Spring's ORM support and Hibernate,
 * because JPA has no API for this purpose.
 */
final class ManagedEntities {

	private ManagedEntities() {
	}

	/**
	 * Returns the types of the entities that a call may use with data from before its
	 * locks: in the thread's persistence contexts, and among its arguments.
	 * @param sameContext whether the call uses the caller's persistence context
	 * @param getsUpdated whether the locks bring a context up to date
	 */
	static List<String> knownTo(@Nullable Object[] arguments, boolean sameContext,
			Predicate<BoundSession> getsUpdated) {
		Set<String> types = new TreeSet<>();
		List<BoundSession> shared = sameContext ? BoundSession.all() : List.of();
		for (BoundSession bound : shared) {
			if (bound.context().getNumberOfManagedEntities() > 0 && !getsUpdated.test(bound)) {
				for (Map.Entry<Object, EntityEntry> each : bound.context().reentrantSafeEntityEntries()) {
					types.add(each.getValue().getEntityName());
				}
			}
		}
		boolean open = TransactionSynchronizationManager.getResourceMap()
			.values()
			.stream()
			.anyMatch(EntityManagerHolder.class::isInstance);
		for (Object entity : ArgumentContents.find(arguments, open, ManagedEntities::isSaved)) {
			if (shared.stream().noneMatch((bound) -> manages(bound, entity))) {
				types.add((entity instanceof HibernateProxy proxy) ? proxy.getHibernateLazyInitializer().getEntityName()
						: entity.getClass().getName());
			}
		}
		return List.copyOf(types);
	}

	private static boolean manages(BoundSession bound, Object entity) {
		return (entity instanceof HibernateProxy proxy)
				? bound.session().equals(proxy.getHibernateLazyInitializer().getSession())
				: bound.context().isEntryFor(entity);
	}

	/** Returns whether an object is an entity with an id. New ones usually have none. */
	private static boolean isSaved(Object object) {
		if (object instanceof HibernateProxy) {
			return true;
		}
		Class<?> type = object.getClass();
		if (!type.isAnnotationPresent(Entity.class)) {
			return false;
		}
		// Spring Data treats an entity without a version as new, even if it has an id.
		return values(object, ManagedEntities::isId).stream()
			.anyMatch((id) -> id != null && !(id instanceof Number number && number.longValue() == 0))
				&& !values(object, (member) -> member.isAnnotationPresent(Version.class)).contains(null);
	}

	private static List<@Nullable Object> values(Object entity, Predicate<AnnotatedElement> members) {
		List<@Nullable Object> values = new ArrayList<>();
		ReflectionUtils.doWithFields(entity.getClass(), (field) -> {
			ReflectionUtils.makeAccessible(field);
			values.add(field.get(entity));
		}, members::test);
		ReflectionUtils.doWithMethods(entity.getClass(), (method) -> {
			ReflectionUtils.makeAccessible(method);
			values.add(ReflectionUtils.invokeMethod(method, entity));
		}, members::test);
		return values;
	}

	private static boolean isId(AnnotatedElement member) {
		return member.isAnnotationPresent(Id.class) || member.isAnnotationPresent(EmbeddedId.class);
	}

	/**
	 * Returns the data source of a resource of the current thread if it is a persistence
	 * context that holds a connection, or {@code null} otherwise.
	 */
	static @Nullable DataSource connectedSource(Object key, Object resource) {
		if (!(resource instanceof EntityManagerHolder holder) || !(key instanceof EntityManagerFactoryInfo factory)) {
			return null;
		}
		try {
			LogicalConnectionImplementor connection = holder.getEntityManager()
				.unwrap(SharedSessionContractImplementor.class)
				.getJdbcCoordinator()
				.getLogicalConnection();
			return (connection.isPhysicallyConnected()
					&& HeldConnections.isFetched(factory.getDataSource(), connection::getPhysicalConnection))
							? factory.getDataSource() : null;
		}
		// Another provider, or a closed context.
		catch (PersistenceException | IllegalStateException ex) {
			return null;
		}
	}

}
