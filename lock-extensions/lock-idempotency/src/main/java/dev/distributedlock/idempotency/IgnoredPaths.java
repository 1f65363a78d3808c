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

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.distributedlock.interceptor.DeclarationSite;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.ResolvableType;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.type.filter.AssignableTypeFilter;
import org.springframework.util.ClassUtils;

/**
 * Checks that the paths in {@link Idempotent#ignore()} can occur in the arguments of a
 * method. It follows the declared types as {@link ObjectGraph} follows the values.
 */
final class IgnoredPaths {

	private static final Logger logger = LoggerFactory.getLogger(IgnoredPaths.class);

	private final DeclarationSite site;

	IgnoredPaths(DeclarationSite site) {
		this.site = site;
	}

	/** Rejects a path that no call can have. */
	void check(String path) {
		// The suffixes that the log shows for a lazy collection.
		String[] names = path.replaceFirst("@(owner|added)$", "").split("\\.", -1);
		List<Child> children = parameters();
		String owner = "";
		for (int i = 0; i < names.length; i++) {
			List<ResolvableType> types = named(names[i], children);
			if (types.isEmpty()) {
				throw missing(path, owner, names[i], children);
			}
			owner += (i == 0) ? names[i] : "." + names[i];
			if (i + 1 == names.length) {
				return;
			}
			List<ResolvableType> values = new ArrayList<>();
			types.forEach((type) -> addWithElements(type, values));
			children = childrenOf(values.stream());
			if (named(names[i + 1], children).isEmpty()) {
				if (values.stream().anyMatch(IgnoredPaths::isOpen)) {
					warnIfKey(path, owner, values);
					return;
				}
				children = childrenOf(values.stream().flatMap(this::withSubclasses));
			}
		}
	}

	/** Only likely, because an untyped map may also contain beans. */
	private void warnIfKey(String path, String owner, List<ResolvableType> values) {
		List<Class<?>> types = values.stream().<Class<?>>map(ResolvableType::toClass).toList();
		if ((types.contains(Object.class) && types.stream().anyMatch(Map.class::isAssignableFrom))
				|| types.stream().anyMatch((type) -> type.getSimpleName().equals("JsonNode"))) {
			logger.warn(
					"The path '{}' that {} ignores probably has no effect, because a path contains no keys of maps "
							+ "or JSON objects. Ignore all of '{}', or bind it to a class with fields",
					path, this.site.location(), owner);
		}
	}

	private List<Child> parameters() {
		Method method = this.site.method();
		List<Child> parameters = new ArrayList<>();
		for (int i = 0; i < method.getParameterCount(); i++) {
			parameters.add(new Child(method.getParameters()[i].getName(),
					ResolvableType.forMethodParameter(method, i, this.site.type())));
		}
		return parameters;
	}

	private static List<ResolvableType> named(String name, List<Child> children) {
		return children.stream().filter((child) -> child.name().equals(name)).map(Child::type).toList();
	}

	/** The elements of a container have the path of the container. */
	private static void addWithElements(ResolvableType type, List<ResolvableType> found) {
		if (found.stream().noneMatch((known) -> known.toString().equals(type.toString()))) {
			found.add(type);
			elementsOf(type).forEach((element) -> addWithElements(element, found));
		}
	}

	private static List<ResolvableType> elementsOf(ResolvableType type) {
		if (type.isArray()) {
			return List.of(type.getComponentType());
		}
		if (Messages.contentOf(type.toClass()).isPresent()) {
			return List.of();
		}
		boolean iterable = type.toClass() == Iterable.class || Messages.isBatch(type.toClass());
		return Stream
			.<Class<?>>of(iterable ? Iterable.class : Collection.class, Map.class, Map.Entry.class, Optional.class,
					AtomicReference.class)
			.flatMap((container) -> Stream.of(type.as(container).getGenerics()))
			.toList();
	}

	private static List<Child> childrenOf(Stream<ResolvableType> types) {
		return types.flatMap(IgnoredPaths::childrenOf).toList();
	}

	private static Stream<Child> childrenOf(ResolvableType type) {
		Messages.Content content = Messages.contentOf(type.toClass()).orElse(null);
		if (content != null) {
			return content.parts().stream().map((part) -> new Child(part.name(), content.typeOf(part, type)));
		}
		return !ObjectGraph.isComparedByFields(type.toClass()) ? Stream.empty()
				: DataFields.of(type.toClass())
					.fields()
					.stream()
					.map((field) -> new Child(field.getName(), ResolvableType.forField(field, type)));
	}

	/** Returns whether a value of this type may be of any class, with any field. */
	private static boolean isOpen(ResolvableType type) {
		Class<?> raw = type.toClass();
		return raw == Object.class
				|| (Modifier.isAbstract(raw.getModifiers()) && !raw.isSealed() && hasSubclasses(type));
	}

	private static boolean hasSubclasses(ResolvableType type) {
		Class<?> raw = type.toClass();
		return !Modifier.isFinal(raw.getModifiers()) && elementsOf(type).isEmpty() && Messages.contentOf(raw).isEmpty()
				&& ObjectGraph.isComparedByFields(raw);
	}

	/**
	 * Most classes are not final, so only a search tells a misspelled field from the
	 * field of a subclass.
	 */
	private Stream<ResolvableType> withSubclasses(ResolvableType type) {
		if (!hasSubclasses(type) || DataFields.isJdk(type.toClass())) {
			return Stream.of(type);
		}
		ClassLoader loader = this.site.type().getClassLoader();
		var scanner = new ClassPathScanningCandidateComponentProvider(false) {

			@Override
			protected boolean isCandidateComponent(AnnotatedBeanDefinition subclass) {
				return true;
			}

		};
		scanner.setResourceLoader(new DefaultResourceLoader(loader));
		scanner.addIncludeFilter(new AssignableTypeFilter(type.toClass()));
		Stream<ResolvableType> subclasses = Stream.of(type.toClass(), this.site.type())
			.map(IgnoredPaths::domainOf)
			.distinct()
			.flatMap((domain) -> scanner.findCandidateComponents(domain).stream())
			.map((found) -> ClassUtils.resolveClassName(Objects.requireNonNull(found.getBeanClassName()), loader))
			.map(ResolvableType::forClass);
		return Stream.concat(Stream.of(type), subclasses);
	}

	/** Returns the beginning of a package name, such as {@code com.example}. */
	private static String domainOf(Class<?> type) {
		return Stream.of(type.getPackageName().split("\\.")).limit(2).collect(Collectors.joining("."));
	}

	private RuntimeException missing(String path, String owner, String name, List<Child> children) {
		Set<String> names = children.stream().map(Child::name).collect(Collectors.toCollection(TreeSet::new));
		if (owner.isEmpty()) {
			return this.site.invalid("ignore", path, "does not begin with the name of a parameter",
					"Begin with one of " + names + ", without '#'. The signed-in user cannot be ignored.");
		}
		return this.site.invalid("ignore", path, "cannot exist, because '" + owner + "' has no field '" + name + "'",
				(names.isEmpty() ? "It is compared as a whole, so write \"" + owner + "\"."
						: "Its fields are " + names + ".") + " A path has no indexes and no keys of maps.");
	}

	/** A parameter, a field or a part of a message. */
	private record Child(String name, ResolvableType type) {
	}

}
