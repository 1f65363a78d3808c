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
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

import javax.sql.DataSource;

import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceException;
import jakarta.persistence.Version;
import org.hibernate.Session;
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
	 * Returns the types of the entities that the current thread has already read, or that
	 * are among the arguments of its call.
	 * @param sameContext whether the call uses the caller's persistence context
	 */
	static List<String> knownTo(@Nullable Object[] arguments, boolean sameContext) {
		Set<String> types = new TreeSet<>();
		boolean open = false;
		for (Object resource : TransactionSynchronizationManager.getResourceMap().values()) {
			if (resource instanceof EntityManagerHolder holder) {
				open = true;
				if (sameContext) {
					of(holder).forEach(types::add);
				}
			}
		}
		for (Object entity : ArgumentContents.find(arguments, open, ManagedEntities::isSaved)) {
			types.add((entity instanceof HibernateProxy proxy) ? proxy.getHibernateLazyInitializer().getEntityName()
					: entity.getClass().getName());
		}
		return List.copyOf(types);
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

	private static Stream<String> of(EntityManagerHolder holder) {
		try {
			Session context = holder.getEntityManager().unwrap(Session.class);
			return context.getStatistics().getEntityKeys().stream().map(ManagedEntities::typeOf);
		}
		// Another provider, which does not offer this information, a closed context, or
		// only a StatelessSession, which holds no entities.
		catch (PersistenceException | IllegalStateException ex) {
			return Stream.empty();
		}
	}

	// Uses reflection, because the key class, EntityKey, is not part of
	// Hibernate's API. In a native image, the method is not available.
	private static String typeOf(Object key) {
		Method name = ReflectionUtils.findMethod(key.getClass(), "getEntityName");
		return (name != null) ? String.valueOf(ReflectionUtils.invokeMethod(name, key)) : "an entity";
	}

}
