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
package dev.distributedlock.autoconfigure.settings;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.core.io.UrlResource;

/**
 * The properties that the modules on the class path define.
 *
 * @param shapes the shape of each property
 */
record KnownProperties(Map<ConfigurationPropertyName, Shape> shapes) {

	static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of("distributed-lock");

	static final ConfigurationPropertyName LOCKS = ROOT.append("locks");

	private static final String METADATA = "META-INF/spring-configuration-metadata.json";

	/**
	 * The part of the metadata that lists the properties. Groups and hints also have
	 * names.
	 */
	private static final Pattern PROPERTIES = Pattern
		.compile("(?s)\"properties\"\\s*:(.*?)(\"(groups|hints|ignored)\"\\s*:|$)");

	private static final Pattern PROPERTY = Pattern
		.compile("\"name\"\\s*:\\s*\"(distributed-lock\\.[^\"]+)\"(?:\\s*,\\s*\"type\"\\s*:\\s*\"([^\"]+)\")?");

	/** Reads the configuration metadata, which Spring Boot's parser may misread. */
	static KnownProperties read(ClassLoader classes) {
		Map<ConfigurationPropertyName, Shape> shapes = new TreeMap<>();
		try {
			for (URL url : Collections.list(classes.getResources(METADATA))) {
				String text = new UrlResource(url).getContentAsString(StandardCharsets.UTF_8);
				Matcher properties = PROPERTIES.matcher(text);
				if (text.contains("\"" + ROOT + ".") && properties.find()) {
					PROPERTY.matcher(properties.group(1))
						.results()
						.forEach((property) -> shapes.put(ConfigurationPropertyName.of(property.group(1)),
								Shape.of(property.group(2))));
				}
			}
			return new KnownProperties(shapes);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Returns the default that an option of a lock overrides, or else the same name. */
	static ConfigurationPropertyName asDefault(ConfigurationPropertyName name) {
		return (LOCKS.isAncestorOf(name) && name.getNumberOfElements() == 4)
				? ROOT.append("defaults").append(name.getLastElement(Form.DASHED)) : name;
	}

	List<String> names() {
		return this.shapes.keySet().stream().map(ConfigurationPropertyName::toString).toList();
	}

	/** Returns whether a name is that of a property, or of one of its entries. */
	boolean contains(ConfigurationPropertyName name) {
		return this.shapes.containsKey(asDefault(name))
				|| above(name).filter((property) -> isEntry(property, name)).isPresent();
	}

	/** Returns the property that a name extends, apart from the map of locks. */
	Optional<ConfigurationPropertyName> above(ConfigurationPropertyName name) {
		return this.shapes.keySet().stream().filter((one) -> !one.equals(LOCKS) && one.isAncestorOf(name)).findFirst();
	}

	private boolean isEntry(ConfigurationPropertyName property, ConfigurationPropertyName name) {
		Shape shape = this.shapes.get(property);
		return shape == Shape.MAP || (shape == Shape.LIST && name.isNumericIndex(property.getNumberOfElements()));
	}

	/** What a property is set to. */
	enum Shape {

		VALUE, LIST, MAP;

		/** Without a type, any entry is accepted. */
		static Shape of(@Nullable String type) {
			if (type == null || type.matches("java\\.util\\.(\\w*Map|Properties)\\b.*")) {
				return MAP;
			}
			return type.matches("java\\.util\\.\\w*(List|Set|Collection)\\b.*|.*\\[]") ? LIST : VALUE;
		}

	}

}
