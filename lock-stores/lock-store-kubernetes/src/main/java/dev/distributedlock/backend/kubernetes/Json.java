package dev.distributedlock.backend.kubernetes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * A JSON value. The store reads only a few fields, and this keeps it independent of the
 * JSON library of the application and its version.
 *
 * @param value a map or a list of further values, the text of a string, number or
 * boolean, or {@code null}
 */
record Json(@Nullable Object value) {

	static final Json MISSING = new Json(null);

	/** Returns the value of a text, or {@link #MISSING} if it is not JSON. */
	static Json parse(String text) {
		try {
			return new Parser(text).value();
		}
		catch (IllegalArgumentException | IndexOutOfBoundsException ex) {
			return MISSING;
		}
	}

	/** Returns a text as a JSON string. */
	static String quote(String text) {
		StringBuilder quoted = new StringBuilder(text.length() + 16).append('"');
		for (int i = 0; i < text.length(); i++) {
			char c = text.charAt(i);
			if (c < ' ' || c > '~' || c == '"' || c == '\\') {
				quoted.append("\\u").append(HexFormat.of().toHexDigits(c));
			}
			else {
				quoted.append(c);
			}
		}
		return quoted.append('"').toString();
	}

	/** Returns a nested field, or {@link #MISSING}. */
	Json at(String... path) {
		Json found = this;
		for (String name : path) {
			found = (found.value instanceof Map<?, ?> fields && fields.get(name) instanceof Json field) ? field
					: MISSING;
		}
		return found;
	}

	/** Returns the text of a nested field, empty if there is none. */
	String text(String... path) {
		return (at(path).value instanceof String text) ? text : "";
	}

	List<Json> elements() {
		return (this.value instanceof List<?> list) ? list.stream().map(Json.class::cast).toList() : List.of();
	}

	private static final class Parser {

		private final String text;

		private int position;

		Parser(String text) {
			this.text = text;
		}

		Json value() {
			if (consume('{')) {
				Map<String, Json> fields = new HashMap<>();
				members('}', () -> {
					expect('"');
					String name = string();
					expect(':');
					fields.put(name, value());
				});
				return new Json(fields);
			}
			if (consume('[')) {
				List<Json> elements = new ArrayList<>();
				members(']', () -> elements.add(value()));
				return new Json(elements);
			}
			return new Json(consume('"') ? string() : literal());
		}

		private void members(char end, Runnable member) {
			if (!consume(end)) {
				do {
					member.run();
				}
				while (consume(','));
				expect(end);
			}
		}

		private String string() {
			StringBuilder string = new StringBuilder();
			for (char c = next(); c != '"'; c = next()) {
				string.append((c == '\\') ? escaped() : c);
			}
			return string.toString();
		}

		private char escaped() {
			char c = next();
			if (c != 'u') {
				return "\"\\/\b\f\n\r\t".charAt("\"\\/bfnrt".indexOf(c));
			}
			this.position += 4;
			return (char) HexFormat.fromHexDigits(this.text, this.position - 4, this.position);
		}

		private @Nullable String literal() {
			int start = this.position;
			while (",]} \t\r\n".indexOf(this.text.charAt(this.position)) < 0) {
				this.position++;
			}
			String literal = this.text.substring(start, this.position);
			return literal.equals("null") ? null : literal;
		}

		private char next() {
			return this.text.charAt(this.position++);
		}

		private boolean consume(char expected) {
			while (this.text.charAt(this.position) <= ' ') {
				this.position++;
			}
			boolean found = this.text.charAt(this.position) == expected;
			this.position += found ? 1 : 0;
			return found;
		}

		private void expect(char expected) {
			if (!consume(expected)) {
				throw new IllegalArgumentException();
			}
		}

	}

}
