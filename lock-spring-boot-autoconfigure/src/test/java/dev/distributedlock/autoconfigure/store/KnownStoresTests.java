package dev.distributedlock.autoconfigure.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import org.springframework.boot.json.JsonParserFactory;
import org.springframework.core.io.FileSystemResource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link KnownStores}.
 */
class KnownStoresTests {

	@Test
	void metadataHintsListExactlyTheKnownStores() throws IOException {
		String metadata = new FileSystemResource(
				"src/main/resources/META-INF/additional-spring-configuration-metadata.json")
			.getContentAsString(StandardCharsets.UTF_8);
		Set<Object> suggested = maps(JsonParserFactory.getJsonParser().parseMap(metadata).get("hints"))
			.filter((hint) -> "distributed-lock.store".equals(hint.get("name")))
			.flatMap((hint) -> maps(hint.get("values")))
			.map((value) -> value.get("value"))
			.collect(Collectors.toSet());
		assertThat(suggested).containsExactlyInAnyOrderElementsOf(KnownStores.names());
	}

	private static Stream<Map<?, ?>> maps(Object list) {
		return ((List<?>) list).stream().map((each) -> (Map<?, ?>) each);
	}

}
