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

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import dev.distributedlock.annotation.DistributedLock;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Version;
import kotlin.Pair;
import org.hibernate.Hibernate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the search for entities inside the arguments of a locked call.
 */
@ExtendWith(OutputCaptureExtension.class)
class EntitiesInArgumentsTests {

	private static final Part SAVED = new Part(1L);

	static Stream<Holder> containers() {
		return Stream
			.<Object>of(Set.of(SAVED), new HashSet<>(Set.of(SAVED)), Collections.unmodifiableSet(Set.of(SAVED)),
					List.of(new Part(null), SAVED), new Part[] { SAVED }, Optional.of(SAVED), Map.of("a", SAVED),
					Map.of(SAVED, 1), new Holder(SAVED), new Command(SAVED), new Command(SAVED) {
					}, new Pair<>(1, SAVED), List.of(new Holder(Map.of("a", Optional.of(SAVED)))))
			.map(Holder::new);
	}

	@ParameterizedTest
	@MethodSource("containers")
	void savedEntityIsFound(Holder container) {
		assertThat(entitiesIn(container.content())).containsExactly(Part.class.getName());
	}

	@Test
	void newEntitiesAndFrameworkObjectsAreIgnored() {
		MockHttpServletRequest request = new MockHttpServletRequest();
		request.setAttribute("part", SAVED);
		assertThat(entitiesIn(null, "a", new long[1], request, Set.of(new Part(null)), new Command(null))).isEmpty();
	}

	@Test
	void entityWithAnAssignedIdIsNewUntilItHasAVersion() {
		Versioned entity = new Versioned();
		assertThat(entitiesIn(entity)).isEmpty();
		entity.version = 0L;
		assertThat(entitiesIn(entity)).hasSize(1);
	}

	@Test
	void cyclesAndLargeArgumentsAreCheap() {
		List<Object> cycle = new ArrayList<>();
		cycle.add(new Holder(cycle));
		AtomicInteger visited = new AtomicInteger();
		ArgumentContents.find(new Object[] { cycle, Collections.nCopies(1_000_000, cycle) }, false,
				(object) -> visited.incrementAndGet() < 0);
		assertThat(visited).hasValue(64);
	}

	@Test
	@Tag("merge")
	void lazyAssociationsAreNotLoadedAndTheCallersContextDoesNotCount(CapturedOutput output) {
		Database.context(Part.class).withBean(Workshop.class).run((context) -> {
			EntityManager entities = SharedEntityManagerCreator
				.createSharedEntityManager(context.getBean(EntityManagerFactory.class));
			TransactionTemplate transaction = context.getBean(TransactionTemplate.class);
			Workshop workshop = context.getBean(Workshop.class);
			transaction.executeWithoutResult((status) -> Stream.of(1L, 2L).map(Part::new).forEach(entities::persist));
			transaction.executeWithoutResult((status) -> {
				Part part = entities.find(Part.class, 1L);
				Part reference = entities.getReference(Part.class, 2L);
				workshop.repair(List.of(part.parts, Collections.unmodifiableSet(part.parts), new Holder(reference)));
				assertThat(Hibernate.isInitialized(part.parts)).isFalse();
				assertThat(Hibernate.isInitialized(reference)).isFalse();
			});
			Part detached = entities.find(Part.class, 1L);
			workshop.repair(Collections.unmodifiableSet(detached.parts));
			assertThat(output).doesNotContain("entities were read");
			transaction.executeWithoutResult((status) -> workshop.repair(new Holder(entities.find(Part.class, 1L))));
			assertThat(output).containsOnlyOnce("after these entities were read: " + Part.class.getName());
		});
	}

	private static List<String> entitiesIn(@Nullable Object... arguments) {
		return ManagedEntities.knownTo(arguments, true, (bound) -> false);
	}

	private static List<String> entitiesIn(Object argument) {
		return ManagedEntities.knownTo(new Object[] { argument }, true, (bound) -> false);
	}

	record Holder(Object content) {
	}

	static class Command {

		final @Nullable Part part;

		Command(@Nullable Part part) {
			this.part = part;
		}

	}

	@Entity
	static class Versioned {

		@Id
		String id = "assigned";

		@Version
		@Nullable Long version;

	}

	static class Workshop {

		@Transactional(propagation = Propagation.REQUIRES_NEW)
		@DistributedLock
		public void repair(Object argument) {
		}

	}

	@Entity(name = "Part")
	static class Part {

		@Id
		@Nullable Long id;

		@OneToMany
		Set<Part> parts = new HashSet<>();

		protected Part() {
		}

		Part(@Nullable Long id) {
			this.id = id;
		}

	}

}
