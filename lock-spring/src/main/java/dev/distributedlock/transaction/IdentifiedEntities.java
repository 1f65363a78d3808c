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

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.distributedlock.LockKey;
import org.hibernate.Hibernate;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.persister.entity.EntityPersister;

/**
 * Finds the loaded entities whose ID ends a lock key, such as the order 7 for
 * {@code orders:7} or {@code shop:order-7}. Requires Hibernate.
 */
// Looks entities up by ID, because a search of the context would make a batch quadratic.
final class IdentifiedEntities {

	private static final Pattern ESCAPE = Pattern.compile("%(\\p{XDigit}{2})");

	private static final Pattern SEPARATOR = Pattern.compile(ESCAPE + "|[\\p{Punct} ]");

	private static final Pattern NUMBER = Pattern.compile("0|-?[1-9][0-9]*");

	private static final Pattern UUIDS = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

	/** The roots of the entity hierarchies, by the class of their ID. */
	private final Map<Class<?>, List<EntityPersister>> types = new HashMap<>();

	IdentifiedEntities(SessionFactoryImplementor factory) {
		factory.getMappingMetamodel().forEachEntityDescriptor((type) -> {
			if (type.getEntityName().equals(type.getRootEntityName())) {
				this.types.computeIfAbsent(type.getIdentifierType().getReturnedClass(), (id) -> new ArrayList<>())
					.add(type);
			}
		});
	}

	List<Object> find(BoundSession bound, List<LockKey> keys) {
		List<Object> entities = new ArrayList<>();
		Set<Object> known = Collections.newSetFromMap(new IdentityHashMap<>());
		for (LockKey key : keys) {
			for (Object id : idsAtEndOf(key)) {
				for (EntityPersister type : this.types.getOrDefault(id.getClass(), List.of())) {
					Object entity = bound.context().getEntity(bound.session().generateEntityKey(id, type));
					// With bytecode enhancement, the context also has mere references.
					if (entity != null && Hibernate.isInitialized(entity) && bound.context().isEntryFor(entity)
							&& known.add(entity)) {
						entities.add(entity);
					}
				}
			}
		}
		return entities;
	}

	/** Returns the values that follow a separator, in each type that they may have. */
	static List<Object> idsAtEndOf(LockKey key) {
		List<Object> ids = new ArrayList<>();
		for (Matcher separator = SEPARATOR.matcher(key.value()); separator.find();) {
			String end = key.value().substring(separator.end());
			ids.add(ESCAPE.matcher(end)
				.replaceAll(
						(code) -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 16)))));
			if (NUMBER.matcher(end).matches()) {
				BigInteger number = new BigInteger(end);
				List.<Number>of(number, number.longValue(), number.intValue(), number.shortValue())
					.stream()
					.filter((id) -> id.toString().equals(end))
					.forEach(ids::add);
			}
			else if (UUIDS.matcher(end).matches()) {
				ids.add(UUID.fromString(end));
			}
		}
		return ids;
	}

}
