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

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Applies the masks of a response to the JSON that is stored, where the storage mapper
 * does not know them: those of Jackson 2, and property filters.
 */
/*-
 * Jackson cannot tell a mask from a format, so this class compares what was written. A value
 * is shown if the response has its letters and digits, as "12.50 EUR" has those of 1250. It
 * then stays as it is. Any other value is replaced with what the response has in its place,
 * or removed. The caller checks that a copy still gives the same response.
 *
 * The outline (StorageMapper.asOutline) identifies what the JSON does not: dates and enums,
 * which may have any format, the keys of maps, and fields without a getter.
 */
final class ResponseMasks {

	private static final JsonMapper TREES = JsonMapper.builder()
		.enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
		.build();

	private ResponseMasks() {
	}

	/** Returns the stored JSON without what is not shown, unchanged if all of it is. */
	static String apply(String stored, Supplier<String> outline, String shown) {
		if (stored.equals(shown)) {
			return stored;
		}
		JsonNode whole = TREES.readTree(stored);
		JsonNode response = TREES.readTree(shown);
		JsonNode masked = whole.equals(response) ? whole : mask(whole, TREES.readTree(outline.get()), response);
		return masked.equals(whole) ? stored : TREES.writeValueAsString(masked);
	}

	private static JsonNode mask(JsonNode stored, JsonNode outline, JsonNode shown) {
		if (isEmpty(stored) || stored.equals(shown)) {
			return stored;
		}
		if (StorageMapper.hasTypeName(stored)) {
			JsonNode value = mask(stored.get(1), outline, StorageMapper.hasTypeName(shown) ? shown.get(1) : shown);
			return TREES.createArrayNode().add(stored.get(0)).add(value);
		}
		if (stored.isObject() && outline.isObject() && shown.isObject()) {
			return maskProperties(stored, outline, shown);
		}
		if (stored.isArray() && shown.isArray() && stored.size() == shown.size() && stored.size() == outline.size()) {
			ArrayNode masked = TREES.createArrayNode();
			for (int i = 0; i < stored.size(); i++) {
				masked.add(mask(stored.get(i), outline.path(i), shown.get(i)));
			}
			return masked;
		}
		return (!shown.isNull() && new Content(shown).shows(outline)) ? stored : shown;
	}

	private static JsonNode maskProperties(JsonNode stored, JsonNode outline, JsonNode shown) {
		Map<String, JsonNode> storedParts = byPlainName(stored);
		Map<String, JsonNode> outlineParts = byPlainName(outline);
		Map<String, JsonNode> shownParts = byPlainName(shown);
		ObjectNode renamed = TREES.createObjectNode();
		shown.forEachEntry((name, value) -> {
			if (!storedParts.containsKey(plain(name)) && !outlineParts.containsKey(plain(name))) {
				renamed.set(name, value);
			}
		});
		Content elsewhere = new Content(renamed);
		ObjectNode masked = TREES.createObjectNode();
		for (String name : stored.propertyNames()) {
			JsonNode value = stored.get(name);
			String plain = plain(name);
			boolean key = outline.has(StorageMapper.KEY + name);
			JsonNode part = key ? outline.get(StorageMapper.KEY + name) : outlineParts.getOrDefault(plain, value);
			JsonNode match = shown.has(name) ? shown.get(name) : shownParts.get(plain);
			if (match != null) {
				masked.set(name, mask(value, part, match));
			}
			else if (renamed.isEmpty()) {
				boolean withoutGetter = !outlineParts.containsKey(plain);
				if (withoutGetter || hasNoContent(value)) {
					masked.set(name, value);
				}
			}
			else if (key) {
				return new Content(shown).shows(outline) ? stored : shown;
			}
			else if (hasNoContent(value) || elsewhere.shows(part)) {
				masked.set(name, value);
			}
		}
		return masked;
	}

	/** Naming strategies only change the case and the separators. */
	private static Map<String, JsonNode> byPlainName(JsonNode object) {
		Map<String, JsonNode> parts = new HashMap<>();
		object.forEachEntry((name, value) -> parts.put(plain(name), value));
		return parts;
	}

	private static String plain(String text) {
		StringBuilder plain = new StringBuilder(text.length());
		for (int i = 0; i < text.length(); i = text.offsetByCodePoints(i, 1)) {
			if (Character.isLetterOrDigit(text.codePointAt(i))) {
				plain.appendCodePoint(text.codePointAt(i));
			}
		}
		return plain.toString().toLowerCase(Locale.ROOT);
	}

	/** Responses often omit these values, which reveal nothing. */
	private static boolean isEmpty(JsonNode value) {
		return switch (value.getNodeType()) {
			case ARRAY, OBJECT -> StorageMapper.hasTypeName(value) ? isEmpty(value.get(1)) : value.isEmpty();
			case STRING -> value.asString().isEmpty();
			case NUMBER -> value.decimalValue().signum() == 0;
			case BOOLEAN -> !value.asBoolean();
			default -> true;
		};
	}

	/** {@code NON_EMPTY} also omits a map that has only empty values. */
	private static boolean hasNoContent(JsonNode value) {
		if (StorageMapper.hasTypeName(value)) {
			return hasNoContent(value.get(1));
		}
		return isEmpty(value) || (value.isObject() && value.valueStream().allMatch(ResponseMasks::hasNoContent));
	}

	/** The letters and digits of the names and values in a part of a response. */
	private static final class Content {

		private static final Pattern SEPARATORS = Pattern.compile("\\P{javaLetterOrDigit}+");

		/** A response may have a label in place of such a number. */
		private static final Pattern CODE = Pattern.compile("-?\\d{1,2}");

		/** Leading and trailing zeros, and the exponent. */
		private static final Pattern INSIGNIFICANT = Pattern.compile("^[-0.]+|(?<![0.])[0.]*+(E.*)?$");

		private final Set<String> values = new HashSet<>();

		private final String text;

		private final boolean hasLabel;

		Content(JsonNode shown) {
			List<String> all = new ArrayList<>();
			collect(shown, all);
			this.values.addAll(all);
			this.text = String.join(" ", all);
			this.hasLabel = this.text.chars().anyMatch(Character::isLetter);
		}

		private static void collect(JsonNode shown, List<String> all) {
			shown.propertyNames().forEach((name) -> all.add(plain(name)));
			shown.forEach((part) -> collect(part, all));
			if (shown.isValueNode()) {
				all.add(plain(shown.asString()));
			}
		}

		boolean shows(JsonNode outline) {
			if (outline.isString() || outline.isNumber()) {
				String value = outline.asString();
				return this.values.contains(plain(value)) || (this.hasLabel && CODE.matcher(value).matches())
						|| hasWords(outline.isNumber() ? plain(INSIGNIFICANT.matcher(value).replaceAll("")) : value);
			}
			return outline.valueStream().allMatch(this::shows) && outline.propertyNames()
				.stream()
				.allMatch((name) -> !name.startsWith(StorageMapper.KEY) || this.values.contains(plain(name))
						|| hasWords(name));
		}

		/** Escaping puts other characters between the words. */
		private boolean hasWords(String value) {
			int position = 0;
			for (String word : SEPARATORS.split(value.toLowerCase(Locale.ROOT), -1)) {
				position = this.text.indexOf(word, position);
				if (position < 0) {
					return false;
				}
				position += word.length();
			}
			return true;
		}

	}

}
