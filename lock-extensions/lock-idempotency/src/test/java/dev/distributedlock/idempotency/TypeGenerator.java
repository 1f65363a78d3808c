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
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Writes the source of the class {@code Types}, with random nested classes {@code T0},
 * {@code T1} and so on. Each has a method {@code create(Choices)}. Those with an even
 * number are <em>ordinary</em>: they hide nothing from JSON, and must work as results.
 */
final class TypeGenerator {

	private static final List<Value> SIMPLE = List.of(new Value("String", "\"s\" + c.next(3)"),
			new Value("Long", "Long.valueOf(c.next(3))"), new Value("Integer", "Integer.valueOf(c.next(3))"),
			new Value("Double", "Double.valueOf(c.next(3) / 2.0)"),
			new Value("Boolean", "Boolean.valueOf(c.next(2) == 0)"), new Value("UUID", "new UUID(1, c.next(3))"),
			new Value("BigDecimal", "BigDecimal.valueOf(c.next(3) * 10L, 1)"),
			new Value("Instant", "Instant.ofEpochSecond(9, c.next(3))"),
			new Value("LocalDateTime", "LocalDateTime.of(2026, 5, 4, 3, 2, 1, c.next(3))"), new Value("ZonedDateTime",
					"Instant.EPOCH.atZone(ZoneId.of(c.next(2) == 0 ? \"Europe/Rome\" : \"+01:00\"))"));

	private static final List<Value> OTHER = List.of(new Value("long", "c.next(3)"),
			new Value("DayOfWeek", "DayOfWeek.of(1 + c.next(3))"),
			new Value("byte[]", "new byte[] { 1, (byte) c.next(3) }"), new Value("int[]", "new int[c.next(3)]"));

	private static final List<String> HARMLESS = List.of("", "", "", "@JsonProperty(\"x_NAME\")",
			"@JsonInclude(JsonInclude.Include.NON_EMPTY)");

	private static final List<String> HIDING = List.of("", "", "@JsonIgnore",
			"@JsonProperty(access = JsonProperty.Access.WRITE_ONLY)",
			"@JsonProperty(access = JsonProperty.Access.READ_ONLY)", "@JsonSerialize(using = Choices.Stars.class)",
			"@JsonInclude(JsonInclude.Include.NON_DEFAULT)", "@JsonFormat(shape = JsonFormat.Shape.STRING)");

	private final Random random;

	private int number;

	TypeGenerator(long seed) {
		this.random = new Random(seed);
	}

	static boolean isOrdinary(int number) {
		return number % 2 == 0;
	}

	String source(int types) {
		StringBuilder source = new StringBuilder("""
				import java.math.*;
				import java.time.*;
				import java.util.*;
				import com.fasterxml.jackson.annotation.*;
				import dev.distributedlock.idempotency.Choices;
				import tools.jackson.databind.annotation.JsonSerialize;
				public class Types {
				""");
		for (this.number = 0; this.number < types; this.number++) {
			String name = "T" + this.number;
			source.append((this.random.nextInt(3) == 0) ? record(name) : bean(name));
		}
		return source.append("}").toString();
	}

	private String record(String name) {
		List<Member> members = members("f");
		return """
				%s public record %s(%s) implements Choices.Described {
				public static %2$s create(Choices c) { return new %2$s(%s); }
				public String describe() { return "%2$s"%s; }
				%s }
				""".formatted(classAnnotation(), name,
				join(members, ", ", (each) -> each.annotation() + " " + each.value().type() + " " + each.name()),
				join(members, ", ", (each) -> each.value().code()), description(members), jsonValue());
	}

	/** A subclass adds fields, shadows those of its superclass, or has none. */
	private String bean(String name) {
		if (!rarely()) {
			return bean(name, "Object", members("f"), "new " + name + "()");
		}
		String subclass = name + "Sub";
		return bean(name, "Object", members("f"), "c.next(2) == 0 ? new " + name + "() : new " + subclass + "()")
				+ bean(subclass, name, pick(List.of(members("g"), members("f"), List.of())), "new " + subclass + "()");
	}

	private String bean(String name, String parent, List<Member> members, String instance) {
		boolean root = parent.equals("Object");
		return """
				%s public static class %s extends %s implements Choices.Described {
				private static int instances; private transient int noise; private int hash;
				%s
				public static %2$s create(Choices c) { %2$s it = %s; it.fill(c); if (c.variant()) it.hashCode(); return it; }
				void fill(Choices c) { %s this.noise = instances++; %s }
				public String describe() { return %s + "%2$s"%s; }
				%s
				%s }
				"""
			.formatted(classAnnotation(), name, parent, join(members, "\n", (each) -> property(each, name, root)),
					instance, root ? "" : "super.fill(c);",
					join(members, " ", (each) -> "this." + each.name() + " = " + each.value().code() + ";"),
					root ? "\"\"" : "super.describe()", description(members),
					"public int hashCode() { if (this.hash == 0) this.hash = System.identityHashCode(this); return this.hash; }",
					root ? jsonValue() : "");
	}

	private String property(Member member, String owner, boolean accessors) {
		String declared = member.value().type() + " " + member.name();
		String suffix = "F" + member.name().substring(1);
		String getter = " public " + member.value().type() + " get" + suffix + "() { return this." + member.name()
				+ "; } ";
		String setter = " public void set" + suffix + "(" + declared + ") { this." + member.name() + " = "
				+ member.name() + "; } ";
		String field = " private " + declared + "; ";
		List<String> forms = new ArrayList<>(
				List.of(member.annotation() + " public " + declared + ";", member.annotation() + field));
		if (accessors) {
			forms.addAll(List.of(field + member.annotation() + getter + setter, member.annotation() + field + getter,
					member.annotation() + field + setter, "transient" + field + member.annotation() + getter + setter));
		}
		if (accessors && member.value().type().equals("String")) {
			forms.add(field + getter.replace("; }", " == null ? \"default\" : this." + member.name() + "; }") + setter);
		}
		if (accessors && !isOrdinary(this.number)) {
			forms.add(field + "@JsonIgnore" + getter + "@JsonProperty" + setter);
			forms.add(field + " public String get" + suffix + "() { return \"" + owner + "\"; } ");
		}
		return pick(forms);
	}

	private List<Member> members(String prefix) {
		List<Member> members = new ArrayList<>();
		for (int i = this.random.nextInt(4); i >= 0; i--) {
			Value value = value(2);
			String annotation = pick(rarely() ? HIDING : HARMLESS).replace("NAME", prefix + i);
			if (value.type().equals("LocalDateTime") && this.random.nextBoolean()) {
				annotation = "@JsonFormat(pattern = \"yyyy-MM-dd HH:mm\")";
			}
			boolean nullable = !value.type().equals("long") && !value.type().startsWith("Optional");
			members.add(new Member(prefix + i, annotation, nullable
					? new Value(value.type(), "c.<" + value.type() + ">orNull(() -> " + value.code() + ")") : value));
		}
		return members;
	}

	private Value value(int depth) {
		int kind = this.random.nextInt((depth > 0) ? 12 : 6);
		if (kind < 3) {
			return pick((kind == 0 && depth == 2) ? OTHER : SIMPLE);
		}
		if (kind == 3) {
			return untyped();
		}
		if (kind < 6) {
			return (this.number < 2) ? pick(SIMPLE) : earlier();
		}
		Value part = value(depth - 1);
		String of = "<" + part.type() + ">";
		String each = "(() -> " + part.code() + ")";
		return switch (kind) {
			case 6 -> new Value("List" + of, "c." + of + "list" + each);
			case 7 -> new Value("Set" + of, "c." + of + "set" + each);
			case 8 -> new Value("Map<String, " + part.type() + ">", "c." + of + "map" + each);
			case 9 -> new Value("Optional" + of, "Optional." + of + "of(" + part.code() + ")");
			case 10 -> new Value("Choices.Box" + of, "new Choices.Box" + of + "(" + part.code() + ")");
			default -> part.type().contains("<") ? part
					: new Value(part.type() + "[]", "c." + of + "list" + each + ".toArray(" + part.type() + "[]::new)");
		};
	}

	private Value untyped() {
		String one = (rarely() && this.number > 1) ? earlier().code() : pick(SIMPLE).code();
		String other = pick(List.of("%s", "%s", "c.list(() -> %s)", "c.set(() -> %s)", "c.map(() -> %s)"))
			.formatted(pick(SIMPLE).code());
		return new Value("Object", "(c.next(2) == 0 ? (Object) (" + one + ") : (Object) (" + other + "))");
	}

	/** Halving the number keeps instances small. */
	private Value earlier() {
		int other = this.random.nextInt(this.number / 2);
		String name = "T" + (isOrdinary(this.number) ? other - other % 2 : other);
		return new Value(name, name + ".create(c)");
	}

	private String classAnnotation() {
		return rarely() ? pick(List.of("@JsonIgnoreProperties(\"f0\")", "@JsonIncludeProperties(\"f0\")",
				"@JsonSerialize(using = Choices.Stars.class)", "", "")) : "";
	}

	private String jsonValue() {
		return (rarely() && this.random.nextInt(3) == 0) ? "@JsonValue public String json() { return \"same\"; }" : "";
	}

	/** Never for ordinary types. */
	private boolean rarely() {
		return !isOrdinary(this.number) && this.random.nextInt(3) == 0;
	}

	private <T> T pick(List<T> options) {
		return options.get(this.random.nextInt(options.size()));
	}

	private static String description(List<Member> members) {
		return join(members, "", (each) -> " + \"(\" + Choices.describe(this." + each.name() + ") + \")\"");
	}

	private static String join(List<Member> members, String delimiter, Function<Member, String> text) {
		return members.stream().map(text).collect(Collectors.joining(delimiter));
	}

	private record Value(String type, String code) {
	}

	private record Member(String name, String annotation, Value value) {
	}

}
