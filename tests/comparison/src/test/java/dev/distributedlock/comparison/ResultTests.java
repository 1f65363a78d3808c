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
package dev.distributedlock.comparison;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMultimap;
import com.google.common.collect.Iterables;
import com.google.protobuf.Struct;
import dev.distributedlock.annotation.DistributedLock;
import io.vavr.control.Either;
import io.vavr.control.Try;
import lombok.Builder;
import lombok.Singular;
import lombok.Value;
import org.bson.Document;
import org.bson.types.ObjectId;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Flux;

import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.io.InputStreamResource;
import org.springframework.core.io.Resource;
import org.springframework.data.util.Streamable;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.scheduling.annotation.Async;
import org.springframework.web.servlet.ModelAndView;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.mockito.Mockito.mock;

/** Results that are complete when the method returns. */
class ResultTests extends Comparison {

	private static final Receipt RECEIPT = new Receipt(1, BigDecimal.TEN, Instant.EPOCH);

	static Stream<Named<?>> javaResults() {
		Map<String, Object> cycle = new HashMap<>();
		cycle.put("self", cycle);
		return Stream.of(Named.of("null", null), Named.of("record", RECEIPT),
				Named.of("Optional", Optional.of(RECEIPT)),
				Named.of("list of a million", new ArrayList<>(Collections.nCopies(1_000_000, RECEIPT))),
				Named.of("map of 100 000",
						IntStream.range(0, 100_000).boxed().collect(Collectors.toMap((id) -> id, List::of))),
				Named.of("map that contains itself", cycle), Named.of("Path", Path.of("invoices", "1.txt")),
				Named.of("record with lambdas", new Undoable(1, Thread::yield, () -> "", String::compareTo)));
	}

	static Stream<Named<?>> springResults() {
		return Stream.of(Named.of("Streamable of a list", Streamable.of(List.of(1, 2))),
				Named.of("ByteArrayResource", ResponseEntity.ok(new ByteArrayResource(new byte[9]))),
				Named.of("FileSystemResource", ResponseEntity.ok(new FileSystemResource("pom.xml"))),
				Named.of("ProblemDetail", ResponseEntity.of(ProblemDetail.forStatus(402)).build()),
				Named.of("ModelAndView", new ModelAndView("paid", Map.of("receipt", RECEIPT))));
	}

	static Stream<Named<?>> otherResults() {
		return Stream.of(
				Named.of("Lombok value in a generic envelope",
						new Envelope<>(0, Invoice.builder().line("tea").build())),
				Named.of("Protocol Buffers message",
						Struct.newBuilder()
							.putFields("a", com.google.protobuf.Value.newBuilder().setNumberValue(1).build())
							.build()),
				Named.of("JsonNode", JSON.readTree("{\"a\":[1,2]}")),
				Named.of("BSON document", new Document("_id", new ObjectId())),
				Named.of("Vavr Either, Try and List", Either.right(Try.of(() -> io.vavr.collection.List.of(RECEIPT)))),
				Named.of("Guava collections",
						ImmutableList.of(ImmutableMultimap.of(1, 2), Iterables.concat(List.of(1), List.of(2)))),
				Named.of("Mockito mock", mock(Envelope.class)));
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource({ "javaResults", "springResults", "otherResults" })
	void resultReachesTheCaller(Object result) {
		assertThat(returned(result)).isSameAs(result);
	}

	@Test
	void inputStreamResourceOfBytesIsNotRead() throws IOException {
		Resource resource = new InputStreamResource(new ByteArrayInputStream(new byte[9]));
		assertThat(returned(ResponseEntity.ok(resource)).getBody().getContentAsByteArray()).hasSize(9);
	}

	@Test
	void futureThatCannotBeInspectedIsReturned() {
		assertThat(shared(Receipts.class).print(1)).isInstanceOf(OpaqueFuture.class);
	}

	@Test
	void vavrLazyIsNotEvaluated() {
		assertThat(returned(io.vavr.Lazy.of(() -> 1)).isEvaluated()).isFalse();
	}

	@Test
	void asyncMethodCompletesItsFuture() {
		assertThat(shared(Receipts.class).create(1)).succeedsWithin(Waits.PATIENCE).isEqualTo(RECEIPT);
	}

	@Test
	void asyncMethodMayReturnNull() {
		assertThat(shared(Receipts.class).send(1)).succeedsWithin(Waits.PATIENCE).isNull();
	}

	@Test
	void fluxEmitsAllElements() {
		assertThat(shared(Receipts.class).list(1).count().block(Waits.PATIENCE)).isEqualTo(1000);
	}

	@Test
	void callerOfAFluxAcquiresItsLockAgain() {
		Receipts receipts = shared(Receipts.class);
		Flux<Receipt> all = receipts.list(2);
		for (Flux<?> first : List.of(all.take(1), all.next().flux(), all.collectList().flux())) {
			assertThat(first.concatMap((element) -> receipts.list(2)).count().block(Waits.PATIENCE)).isEqualTo(1000);
		}
		assertThat(all.take(3).flatMap((receipt) -> receipts.list(2)).count().block(Waits.PATIENCE)).isEqualTo(3000);
	}

	@Test
	void callerOfAFluxCannotWaitForItsLockBetweenElements() {
		Receipts receipts = shared(Receipts.class);
		assertOnlyLibraryFails(Difference.HELD_WHILE_EMITTING,
				() -> receipts.list(3).take(2).concatMap((receipt) -> receipts.list(3)).blockLast(Waits.PATIENCE));
	}

	@Test
	void checkedExceptionReachesTheCaller() {
		assertThatIOException().isThrownBy(() -> shared(Receipts.class).decline(1)).withMessage("declined");
	}

	private <T> T returned(T result) {
		return shared(Payments.class).pay(1, () -> result);
	}

	record Receipt(long id, BigDecimal amount, Instant at) {
	}

	record Undoable(long id, Runnable undo, Supplier<String> text, Comparator<String> order) {
	}

	@Value
	@Builder
	static class Invoice {

		long id;

		@Singular
		List<String> lines;

	}

	static class OpaqueFuture extends FutureTask<String> {

		OpaqueFuture() {
			super(() -> "");
		}

		@Override
		public boolean isDone() {
			throw new UnsupportedOperationException();
		}

	}

	static class Receipts {

		@DistributedLock(name = "receipts", key = "#id")
		Object print(long id) {
			HeldLocks.assertAny();
			return new OpaqueFuture();
		}

		@Async
		@DistributedLock(name = "receipts", key = "#id")
		CompletableFuture<Receipt> create(long id) {
			HeldLocks.assertAny();
			return CompletableFuture.completedFuture(RECEIPT);
		}

		@Async
		@DistributedLock(name = "receipts", key = "#id")
		CompletableFuture<Void> send(long id) {
			HeldLocks.assertAny();
			return null;
		}

		@DistributedLock(name = "receipts", key = "#id")
		Flux<Receipt> list(long id) {
			return Flux.fromIterable(Collections.nCopies(1000, RECEIPT));
		}

		@DistributedLock(name = "receipts", key = "#id")
		void decline(long id) throws IOException {
			HeldLocks.assertAny();
			throw new IOException("declined");
		}

	}

}
