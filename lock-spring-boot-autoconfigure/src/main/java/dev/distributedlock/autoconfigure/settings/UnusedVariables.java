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

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.distributedlock.LockSettings;
import dev.distributedlock.autoconfigure.settings.KnownProperties.Shape;
import dev.distributedlock.interceptor.SimilarNames;

import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Finds the environment variables that were meant for a property, but set none. Spring
 * Boot binds {@code A_BC} and {@code A_B_C} to {@code a.b-c}, but no mixture of the two
 * spellings. Its rules have more cases, so it is asked about each variable.
 */
final class UnusedVariables {

	/** Kubernetes sets these for a service whose name begins with distributed-lock. */
	private static final Pattern OF_A_SERVICE = Pattern
		.compile(".*_(SERVICE_HOST|SERVICE_PORT(_.+)?|PORT(_\\d+_(TCP|UDP|SCTP).*)?)");

	private static final Pattern INDEX = Pattern.compile("(\\d+)[_\\]]?$");

	private final Environment environment;

	private final KnownProperties known;

	UnusedVariables(Environment environment, KnownProperties known) {
		this.environment = environment;
		this.known = known;
	}

	static boolean beginsWith(String variable, ConfigurationPropertyName property) {
		return LockSettings.canonicalName(variable).startsWith(LockSettings.canonicalName(property.toString()));
	}

	/**
	 * Also searches other sources, where such a name has no effect, as in an imported
	 * {@code .env} file.
	 */
	List<String> in(EnumerablePropertySource<?> source) {
		boolean variables = source instanceof SystemEnvironmentPropertySource;
		return Stream.of(source.getPropertyNames())
			.filter((name) -> beginsWith(name, KnownProperties.ROOT) && !OF_A_SERVICE.matcher(name).matches())
			.filter((name) -> variables ? !isBound(name, source.getName()) : name.matches("[A-Z\\d]+(_[A-Z\\d]+)+"))
			.filter((name) -> !isInPlaceholder(name))
			.toList();
	}

	/** Returns the name of a variable, with its correct spelling if that is clear. */
	String describe(String variable) {
		return SimilarNames.find(variable, this.known.names())
			.map((property) -> property.replace("-", "").replace('.', '_').toUpperCase(Locale.ROOT))
			.map((meant) -> variable + (meant.equals(variable) ? " (which works only as an environment variable)"
					: " (did you mean " + meant + "?)"))
			.orElse(variable);
	}

	private boolean isBound(String variable, String sourceName) {
		// The name of the source determines how its variables are mapped.
		Iterable<ConfigurationPropertySource> alone = ConfigurationPropertySources
			.from(new SystemEnvironmentPropertySource(sourceName, Map.of(variable, "1")));
		List<ConfigurationPropertyName> names = new ArrayList<>(optionsOfLocks());
		Matcher index = INDEX.matcher(variable);
		boolean indexed = index.find();
		for (Map.Entry<ConfigurationPropertyName, Shape> property : this.known.shapes().entrySet()) {
			ConfigurationPropertyName name = property.getKey();
			if (property.getValue() != Shape.MAP) {
				names.add(name);
			}
			if (property.getValue() == Shape.LIST && indexed) {
				names.add(name.append("[" + index.group(1) + "]"));
			}
			if (property.getValue() == Shape.MAP && !name.equals(KnownProperties.LOCKS)
					&& new Binder(alone).bind(name, Bindable.mapOf(String.class, Object.class)).isBound()) {
				return true;
			}
		}
		return names.stream().anyMatch((name) -> alone.iterator().next().getConfigurationProperty(name) != null);
	}

	/** Returns the options of single locks that are set in any source. */
	private Collection<ConfigurationPropertyName> optionsOfLocks() {
		List<ConfigurationPropertyName> names = new ArrayList<>();
		Binder.get(this.environment)
			.bind(KnownProperties.LOCKS, Bindable.mapOf(String.class, LockProperties.class), new BindHandler() {

				@Override
				public Object onSuccess(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
						Object result) {
					if (name.getNumberOfElements() > KnownProperties.LOCKS.getNumberOfElements() + 1) {
						names.add(name);
					}
					return result;
				}

			});
		return names;
	}

	private boolean isInPlaceholder(String variable) {
		Pattern placeholder = Pattern.compile("\\$\\{" + Pattern.quote(variable) + "[:}]");
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(this.environment)) {
			if (source.getUnderlyingSource() instanceof EnumerablePropertySource<?> values
					&& Stream.of(values.getPropertyNames())
						.anyMatch((name) -> placeholder.matcher(String.valueOf(values.getProperty(name))).find())) {
				return true;
			}
		}
		return false;
	}

}
