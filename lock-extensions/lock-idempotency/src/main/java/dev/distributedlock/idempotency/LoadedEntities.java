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

import org.hibernate.Session;

import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * The entities that the current thread has loaded, for example with open session in view.
 */
final class LoadedEntities {

	private static final boolean JPA = isPresent("org.springframework.orm.jpa.EntityManagerHolder")
			&& isPresent("jakarta.persistence.EntityManager");

	private static final boolean HIBERNATE = isPresent("org.hibernate.Session");

	private LoadedEntities() {
	}

	/**
	 * Returns {@code false} if the thread has no persistence context, or one that is
	 * known to be empty.
	 */
	static boolean mayExist() {
		return JPA && TransactionSynchronizationManager.getResourceMap()
			.values()
			.stream()
			.anyMatch((resource) -> resource instanceof EntityManagerHolder holder
					&& !(HIBERNATE && holder.getEntityManager() instanceof Session session
							&& session.getStatistics().getEntityCount() == 0));
	}

	private static boolean isPresent(String type) {
		return ClassUtils.isPresent(type, LoadedEntities.class.getClassLoader());
	}

}
