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

import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

import jakarta.persistence.EntityManager;
import jakarta.persistence.metamodel.EntityType;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.PersistentAttributeInterceptable;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.EventSource;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.InitializeCollectionEvent;
import org.hibernate.event.spi.InitializeCollectionEventListener;
import org.hibernate.event.spi.LoadEvent;
import org.hibernate.event.spi.LoadEventListener;
import org.hibernate.metamodel.MappingMetamodel;
import org.hibernate.persister.collection.CollectionPersister;

import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Notifies the current thread before Hibernate initializes a proxy or a collection of
 * entities. Requires Hibernate. Thread-safe.
 */
/*-
 * What a result loads cannot be predicted from its fields: annotations and views hide some
 * associations, and getters read others.
 */
final class LazyLoads implements InitializeCollectionEventListener, LoadEventListener {

	private static final ThreadLocal<Runnable> observers = new ThreadLocal<>();

	private static final Map<SessionFactory, Boolean> observed = new WeakHashMap<>();

	private final MappingMetamodel mapping;

	private LazyLoads(MappingMetamodel mapping) {
		this.mapping = mapping;
	}

	/** Returns whether each load in the thread's persistence contexts can be observed. */
	static boolean areObservable() {
		return entityManagers().allMatch(LazyLoads::register);
	}

	/** Runs code, and calls the observer before each load in the thread's sessions. */
	static <T> T observe(Runnable observer, Supplier<T> code) {
		entityManagers().forEach(LazyLoads::register);
		observers.set(observer);
		try {
			return code.get();
		}
		finally {
			observers.remove();
		}
	}

	private static Stream<EntityManager> entityManagers() {
		return TransactionSynchronizationManager.getResourceMap()
			.values()
			.stream()
			.filter(EntityManagerHolder.class::isInstance)
			.map((holder) -> ((EntityManagerHolder) holder).getEntityManager());
	}

	/** Adds a listener once, and returns whether it is notified of each load. */
	private static synchronized boolean register(EntityManager entities) {
		if (!(entities instanceof Session session)) {
			return false;
		}
		SessionFactoryImplementor factory = session.getSessionFactory().unwrap(SessionFactoryImplementor.class);
		return observed.computeIfAbsent(factory, (key) -> {
			LazyLoads listener = new LazyLoads(factory.getMappingMetamodel());
			EventListenerRegistry registry = factory.getEventEngine().getListenerRegistry();
			registry.getEventListenerGroup(EventType.INIT_COLLECTION).prependListener(listener);
			registry.getEventListenerGroup(EventType.LOAD).prependListener(listener);
			// An entity with enhanced bytecode loads itself without an event.
			return entities.getMetamodel()
				.getEntities()
				.stream()
				.map(EntityType::getJavaType)
				.noneMatch(PersistentAttributeInterceptable.class::isAssignableFrom);
		});
	}

	@Override
	public void onInitializeCollection(InitializeCollectionEvent event) {
		Runnable observer = observers.get();
		if (observer != null && hasEntities(event.getCollection().getRole()) && !isFlushing(event.getSession())) {
			observer.run();
		}
	}

	/** A collection of values is loaded before it is changed, so its rows are current. */
	private boolean hasEntities(String role) {
		CollectionPersister collection = this.mapping.getCollectionDescriptor(role);
		return collection.isOneToMany() || collection.isManyToMany();
	}

	/** The entity of a proxy is loaded with its eager collections. */
	@Override
	public void onLoad(LoadEvent event, LoadType type) {
		Runnable observer = observers.get();
		if (observer != null && IMMEDIATE_LOAD.equals(type) && !isFlushing(event.getSession())) {
			observer.run();
		}
	}

	/** A query in a getter may flush, and Hibernate allows no flush within another. */
	private static boolean isFlushing(EventSource session) {
		PersistenceContext context = session.getPersistenceContextInternal();
		return context.isFlushing() || context.getCascadeLevel() > 0;
	}

}
