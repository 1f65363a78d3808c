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

import java.time.InstantSource;
import java.util.BitSet;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

import dev.distributedlock.internal.Safeguard;
import org.hibernate.SessionEventListener;
import org.hibernate.annotations.DynamicInsert;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.PostInsertEvent;
import org.hibernate.event.spi.PostInsertEventListener;
import org.hibernate.event.spi.PostLoadEvent;
import org.hibernate.event.spi.PostLoadEventListener;
import org.hibernate.event.spi.PostUpdateEvent;
import org.hibernate.event.spi.PostUpdateEventListener;
import org.hibernate.event.spi.PreUpdateEvent;
import org.hibernate.event.spi.PreUpdateEventListener;
import org.hibernate.persister.entity.EntityPersister;

import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * Listens to one session factory: keeps the {@link EntityAges} of its sessions, and
 * checks each {@link StaleUpdate}. Requires Hibernate.
 */
// The check of a commit is too late, because the flush has already overwritten the row.
final class EntityEvents
		implements PostLoadEventListener, PostInsertEventListener, PreUpdateEventListener, PostUpdateEventListener {

	private static final ClassValue<Boolean> OMITS_NULLS = new ClassValue<>() {

		@Override
		protected Boolean computeValue(Class<?> type) {
			return AnnotatedElementUtils.hasAnnotation(type, DynamicInsert.class);
		}

	};

	private final Safeguard safeguard;

	/** The open sessions that have something to remember. */
	private final Map<SessionImplementor, EntityAges> sessions = new ConcurrentHashMap<>();

	/** The updates that are checked again when they have run. */
	private final Map<SessionImplementor, Running> running = new ConcurrentHashMap<>();

	private EntityEvents(Safeguard safeguard) {
		this.safeguard = safeguard;
	}

	static EntityEvents register(SessionFactoryImplementor factory, Safeguard safeguard) {
		EntityEvents events = new EntityEvents(safeguard);
		EventListenerRegistry registry = factory.getServiceRegistry().requireService(EventListenerRegistry.class);
		// Before the application's callbacks, which may take a lock or announce the
		// update.
		registry.prependListeners(EventType.POST_LOAD, events);
		registry.prependListeners(EventType.POST_INSERT, events);
		registry.prependListeners(EventType.POST_UPDATE, events);
		// After the listeners that change or validate the state.
		registry.appendListeners(EventType.PRE_UPDATE, events);
		return events;
	}

	EntityAges agesOf(SessionImplementor session) {
		return this.sessions.computeIfAbsent(session, (key) -> {
			session.addEventListeners(new SessionEventListener() {

				@Override
				public void end() {
					EntityEvents.this.sessions.remove(session);
					EntityEvents.this.running.remove(session);
				}

			});
			return new EntityAges();
		});
	}

	@Override
	public void onPostLoad(PostLoadEvent event) {
		if (!this.sessions.isEmpty()) {
			withEntry(event.getEntity(), this::markCurrent);
		}
	}

	@Override
	public void onPostInsert(PostInsertEvent event) {
		EntityPersister type = event.getPersister();
		Object[] values = event.getState();
		BitSet omitted = new BitSet();
		for (int i = 0; i < values.length; i++) {
			omitted.set(i, values[i] == null && type.getPropertyUpdateability()[i]
					&& (!type.getPropertyInsertability()[i] || OMITS_NULLS.get(type.getMappedClass())));
		}
		if (!omitted.isEmpty() || !this.sessions.isEmpty()) {
			withEntry(event.getEntity(), (bound, entry) -> {
				if (!omitted.isEmpty()) {
					agesOf(bound.session()).markLeftToDatabase(entry, omitted);
				}
				markCurrent(bound, entry);
			});
		}
	}

	private void markCurrent(BoundSession bound, EntityEntry entry) {
		EntityAges ages = this.sessions.get(bound.session());
		if (ages != null) {
			ages.markCurrent(entry);
		}
	}

	@Override
	public boolean onPreUpdate(PreUpdateEvent event) {
		if (!this.sessions.isEmpty()) {
			withEntry(event.getEntity(), (bound, entry) -> checkBefore(bound, entry, event.getState()));
		}
		return false;
	}

	private void checkBefore(BoundSession bound, EntityEntry entry, Object[] values) {
		this.running.remove(bound.session());
		EntityAges ages = this.sessions.get(bound.session());
		EntityAges.Grant grant = (ages != null) ? ages.latestHeld() : null;
		if (ages == null || grant == null || !EntityAges.isUnprotected(entry)) {
			return;
		}
		StaleUpdate update = new StaleUpdate(bound, entry, ages.olderThanLock(entry, values), grant.afterSnapshot());
		BitSet changed = update.changedAttributes();
		if (!changed.isEmpty()) {
			update.checkBefore(values, InstantSource.system().instant());
			this.running.put(bound.session(), new Running(entry, update));
		}
		ages.markCurrentExcept(entry, changed);
	}

	@Override
	public void onPostUpdate(PostUpdateEvent event) {
		if (this.running.isEmpty()) {
			return;
		}
		for (BoundSession bound : BoundSession.all()) {
			Running ended = this.running.get(bound.session());
			if (ended != null && ended.entry.equals(bound.context().getEntry(event.getEntity()))) {
				this.running.remove(bound.session());
				// Not guarded: these are the application's updates, so their failure is
				// its own.
				bound.session().getJdbcCoordinator().executeBatch();
				bound.inspect(this.safeguard, ended.update::checkAfter);
			}
		}
	}

	@Override
	public boolean requiresPostCommitHandling(EntityPersister persister) {
		return false;
	}

	// The signature of event.getSession() differs between versions of Hibernate.
	private void withEntry(Object entity, BiConsumer<BoundSession, EntityEntry> action) {
		for (BoundSession bound : BoundSession.all()) {
			bound.inspect(this.safeguard, () -> {
				EntityEntry entry = bound.context().getEntry(entity);
				if (entry != null) {
					action.accept(bound, entry);
				}
			});
		}
	}

	private record Running(EntityEntry entry, StaleUpdate update) {
	}

}
