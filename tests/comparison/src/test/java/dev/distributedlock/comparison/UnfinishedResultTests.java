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

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;

import dev.distributedlock.annotation.DistributedLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.core.io.InputStreamResource;
import org.springframework.core.io.Resource;
import org.springframework.http.ResponseEntity;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

import static org.assertj.core.api.Assertions.assertThat;

/** Results that may have remaining work, which does not need the lock in these cases. */
class UnfinishedResultTests extends Comparison {

	@Test
	void mailThatIsAlreadySentCausesNoWarning() {
		assertThat(orders().confirm(CompletableFuture.completedFuture(null)).mail()).isCompleted();
	}

	@Test
	void mailInTheBackgroundCausesOneWarning() {
		expectWarning(Difference.UNFINISHED_RESULT);
		Orders orders = orders();
		assertThat(orders.confirm(new CompletableFuture<>()).mail()).isNotDone();
		assertThat(orders.confirm(new CompletableFuture<>()).mail()).isNotDone();
	}

	@Test
	void mailThatIsItselfTheResultKeepsTheLock() {
		Orders orders = orders();
		CompletableFuture<Void> mail = new CompletableFuture<>();
		CompletableFuture<Void> sent = orders.locked(() -> mail);
		assertOnlyLibraryFails(Difference.HELD_UNTIL_COMPLETION, () -> orders.locked(() -> "next"));
		mail.complete(null);
		assertThat(sent).succeedsWithin(Waits.PATIENCE);
	}

	@Test
	void downloadOfAFinishedFileCausesOneWarning(@TempDir Path directory) throws IOException {
		expectWarning(Difference.UNFINISHED_RESULT);
		Path file = Files.writeString(directory.resolve("invoice.txt"), "invoice");
		Orders orders = shared(Orders.class);
		assertThat(shared(Requests.class).get(() -> orders.download(file))).isEqualTo("invoice");
		assertThat(shared(Requests.class).get(() -> orders.download(file))).isEqualTo("invoice");
	}

	@Test
	void bufferedStreamOfBytesCausesOneWarning() {
		assertReturnedWithOneWarning(() -> new BufferedInputStream(new ByteArrayInputStream(new byte[9])),
				(stream) -> assertThat(stream).hasBinaryContent(new byte[9]));
	}

	@Test
	void streamOfACopiedListCausesOneWarning() {
		assertReturnedWithOneWarning(List.of(1, 2)::stream, (stream) -> assertThat(stream).containsExactly(1, 2));
	}

	@Test
	void iteratorCausesOneWarning() {
		assertReturnedWithOneWarning(List.of(1)::iterator, (iterator) -> assertThat(iterator).hasNext());
	}

	@Test
	void mapWithACompensationCausesOneWarning() {
		assertReturnedWithOneWarning(() -> Map.of("id", 1, "undo", (Runnable) Thread::yield),
				(map) -> assertThat(map).containsOnlyKeys("id", "undo"));
	}

	@Test
	void asyncMethodThatDeclaresFutureFailsAtStartup() {
		assertOnlyLibraryFails(Difference.LAZY_RETURN_TYPE,
				() -> assertThat(startWith(Reports.class).write().get()).isEqualTo("report"));
	}

	@Test
	void emitterThatIsRegisteredUnderTheLockFailsAtStartup() {
		assertOnlyLibraryFails(Difference.LAZY_RETURN_TYPE,
				() -> assertThat(startWith(Feeds.class).subscribe(1)).isNotNull());
	}

	@Test
	void streamOfReservedIdsFailsAtStartup() {
		assertOnlyLibraryFails(Difference.LAZY_RETURN_TYPE,
				() -> assertThat(startWith(Ids.class).reserve()).hasSize(100));
	}

	@Test
	void claimedTaskThatImplementsCallableFailsAtStartup() {
		assertOnlyLibraryFails(Difference.LAZY_RETURN_TYPE,
				() -> assertThat(startWith(Tasks.class).claim()).contains(new Task(1)));
	}

	private <T> void assertReturnedWithOneWarning(Supplier<T> result, Consumer<T> assertion) {
		expectWarning(Difference.UNFINISHED_RESULT);
		Orders orders = orders();
		assertion.accept(orders.locked(result));
		assertion.accept(orders.locked(result));
	}

	private Orders orders() {
		return start(Setup.JDBC, Orders.class).getBean(Orders.class);
	}

	record Confirmation(long id, CompletableFuture<Void> mail) {
	}

	record Task(long id) implements Callable<Long> {
		@Override
		public Long call() {
			return this.id;
		}
	}

	@Transactional
	static class Orders {

		@DistributedLock(name = "orders")
		<T> T locked(Supplier<T> result) {
			HeldLocks.assertAny();
			return result.get();
		}

		@DistributedLock(name = "orders")
		Confirmation confirm(CompletableFuture<Void> mail) {
			HeldLocks.assertAny();
			return new Confirmation(1, mail);
		}

		@DistributedLock(name = "orders")
		ResponseEntity<Resource> download(Path file) throws IOException {
			HeldLocks.assertAny();
			return ResponseEntity.ok(new InputStreamResource(new FileInputStream(file.toFile())));
		}

	}

	@EnableAsync
	static class Reports {

		@Async
		@DistributedLock(name = "reports")
		Future<String> write() {
			HeldLocks.assertAny();
			return CompletableFuture.completedFuture("report");
		}

	}

	static class Feeds {

		@DistributedLock(name = "feeds", key = "#user")
		SseEmitter subscribe(long user) {
			return new SseEmitter();
		}

	}

	static class Ids {

		@DistributedLock(name = "ids")
		LongStream reserve() {
			return LongStream.range(0, 100);
		}

	}

	static class Tasks {

		@DistributedLock(name = "tasks")
		Optional<Task> claim() {
			return Optional.of(new Task(1));
		}

	}

}
