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
package dev.distributedlock.architecture;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;

import org.w3c.dom.Element;
import org.xml.sax.SAXException;

import org.springframework.util.xml.DomUtils;

/**
 * The Maven modules of this project and the dependencies between them, as the POMs
 * declare them in any profile.
 */
final class ModuleGraph {

	private final Map<String, Pom> poms = new TreeMap<>();

	ModuleGraph(Path root) {
		read(root, Path.of(""));
	}

	private void read(Path root, Path folder) {
		Pom pom = new Pom(folder, parse(root.resolve(folder).resolve("pom.xml")));
		this.poms.put(text(pom.project(), "artifactId"), pom);
		pom.inAnyProfile("modules", "module")
			.forEach((module) -> read(root, folder.resolve(module.getTextContent()).normalize()));
	}

	/** Returns the declared, inherited and transitive dependencies of all modules. */
	Stream<Edge> edges() {
		return this.poms.keySet().stream().flatMap(this::edges);
	}

	private Stream<Edge> edges(String module) {
		return declared(module).flatMap((edge) -> withTransitive(edge, List.of(module))).distinct();
	}

	private Stream<Edge> withTransitive(Edge edge, List<String> path) {
		if (path.contains(edge.to())) {
			return Stream.empty();
		}
		List<String> longer = Stream.concat(path.stream(), Stream.of(edge.to())).toList();
		return Stream.concat(Stream.of(edge), declared(edge.to()).filter((next) -> !next.testScope())
			.flatMap((next) -> withTransitive(new Edge(edge.from(), next.to(), edge.testScope()), longer)));
	}

	private Stream<Edge> declared(String module) {
		return withParents(module).flatMap((pom) -> pom.inAnyProfile("dependencies", "dependency"))
			.map((element) -> new Edge(module, text(element, "artifactId"), text(element, "scope").equals("test")))
			.filter((edge) -> this.poms.containsKey(edge.to()));
	}

	boolean isIn(String module, String folder) {
		return pom(module).folder().startsWith(folder);
	}

	boolean isPublished(String module) {
		return withParents(module)
			.noneMatch((pom) -> text(pom.project(), "properties", "maven.deploy.skip").equals("true"));
	}

	/** Returns the {@link #edges()} that one more dependency in a POM would result in. */
	List<Edge> edgesWith(String module, String artifactId, String scope) {
		Element dependency = append(append(pom(module).project(), "dependencies"), "dependency");
		append(dependency, "artifactId").setTextContent(artifactId);
		append(dependency, "scope").setTextContent(scope);
		List<Edge> edges = edges().toList();
		dependency.getParentNode().removeChild(dependency);
		return edges;
	}

	private Stream<Pom> withParents(String module) {
		return Stream
			.iterate(module, this.poms::containsKey, (child) -> text(pom(child).project(), "parent", "artifactId"))
			.map(this::pom);
	}

	private Pom pom(String module) {
		return Objects.requireNonNull(this.poms.get(module), module);
	}

	private static Element parse(Path file) {
		try {
			return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile()).getDocumentElement();
		}
		catch (IOException | ParserConfigurationException | SAXException ex) {
			throw new IllegalStateException("Cannot read " + file, ex);
		}
	}

	private static Element append(Element parent, String name) {
		return (Element) parent.appendChild(parent.getOwnerDocument().createElement(name));
	}

	private static String text(Element parent, String... path) {
		return select(parent, path).map(Element::getTextContent).findFirst().orElse("").strip();
	}

	private static Stream<Element> select(Element parent, String... path) {
		Stream<Element> elements = Stream.of(parent);
		for (String name : path) {
			elements = elements.flatMap((element) -> DomUtils.getChildElementsByTagName(element, name).stream());
		}
		return elements;
	}

	record Edge(String from, String to, boolean testScope) {
	}

	private record Pom(Path folder, Element project) {

		Stream<Element> inAnyProfile(String... path) {
			return Stream.concat(Stream.of(this.project), select(this.project, "profiles", "profile"))
				.flatMap((element) -> select(element, path));
		}

	}

}
