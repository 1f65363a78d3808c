package com.example.shop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The documentation quotes this application, so its code is compiled and tested.
 * A page names the file before the block: {@code <!-- code: java/com/example/shop/Order.java -->}.
 * The package is left out, unless it says {@code file} instead of {@code code}.
 * With {@code Order.java#pay}, only the lines between {@code // tag::pay[]} and {@code // end::pay[]} are shown.
 * With {@code -Ddocumentation.write=true} the pages are brought up to date.
 */
class DocumentationTests {

	private static final Path DOCUMENTATION = Path.of("..", "..", "docs");

	private static final Path SOURCES = Path.of("src", "main");

	private static final Pattern BLOCK = Pattern.compile("<!-- (code|file): (\\S+) -->\n```(\\w+)\n(.*?)\n```\n", Pattern.DOTALL);

	@Test
	void codeOfThePagesIsThatOfTheApplication() throws IOException {
		int blocks = 0;
		for (Path page : pages()) {
			String text = Files.readString(page);
			String expected = BLOCK.matcher(text).replaceAll((block) -> Matcher.quoteReplacement(withSource(block)));
			blocks += (int) BLOCK.matcher(text).results().count();
			if (Boolean.getBoolean("documentation.write")) {
				Files.writeString(page, expected);
			}
			else {
				assertThat(text).as("%s (-Ddocumentation.write=true brings it up to date)", page).isEqualTo(expected);
			}
		}
		assertThat(blocks).isGreaterThan(15);
	}

	private static List<Path> pages() throws IOException {
		try (Stream<Path> files = Files.walk(DOCUMENTATION)) {
			return files.filter((file) -> file.toString().endsWith(".md")).sorted().toList();
		}
	}

	private static String withSource(MatchResult block) {
		try {
			String[] name = block.group(2).split("#");
			String source = Files.readString(SOURCES.resolve(name[0])).strip();
			if (name.length > 1) {
				source = excerpt(source, name[1]);
			}
			if (block.group(1).equals("code")) {
				source = source.replaceFirst("^package .*\n\n", "");
			}
			return "<!-- " + block.group(1) + ": " + block.group(2) + " -->\n```" + block.group(3) + "\n" + source
					+ "\n```\n";
		}
		catch (IOException ex) {
			throw new IllegalStateException("A page names a source that does not exist", ex);
		}
	}

	private static String excerpt(String source, String tag) {
		Matcher lines = Pattern.compile("(?s)// tag::" + tag + "\\[]\n(.*?)\n\t*// end::" + tag + "\\[]").matcher(source);
		assertThat(lines.find()).as("the source has the tag %s", tag).isTrue();
		return lines.group(1).stripIndent();
	}

}
