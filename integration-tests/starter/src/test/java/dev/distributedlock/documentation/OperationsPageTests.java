package dev.distributedlock.documentation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@code docs/operations.md} names the log markers that users' alerts depend
 * on.
 */
class OperationsPageTests {

	private static final Pattern MARKER = Pattern.compile("getMarker\\(\"(.+)\"\\)");

	private static final Path LOG = Path.of("../..", "lock-core", "src", "main", "java", "dev", "distributedlock",
			"engine", "LockLog.java");

	@Test
	void allMarkersAreDocumented() throws IOException {
		String page = Files.readString(Path.of("../..", "docs", "operations.md"));
		assertThat(MARKER.matcher(Files.readString(LOG)).results().map(MatchResult::group)).hasSizeGreaterThan(10);
		assertThat(MARKER.matcher(Files.readString(LOG)).results().map((marker) -> '`' + marker.group(1) + '`'))
			.allSatisfy((marker) -> assertThat(page).contains(marker));
	}

}
