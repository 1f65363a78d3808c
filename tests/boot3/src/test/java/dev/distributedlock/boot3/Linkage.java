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
package dev.distributedlock.boot3;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.FieldVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;

/**
 * Resolves the symbolic references of a class file against the class path, as the JVM
 * does lazily (Java Virtual Machine Specification, section 5.4.3). Also finds annotations
 * that are missing, which the JVM ignores.
 */
final class Linkage {

	private static final int CLASS = 7;

	private static final int FIELD = 9;

	private static final int METHOD = 10;

	private static final int INTERFACE_METHOD = 11;

	private static final Pattern TYPE = Pattern
		.compile("L((?:org|io|com|jakarta|tools|reactor|kotlinx?)/[\\w/$]+)[;<]");

	private final Map<String, Optional<Set<String>>> members = new HashMap<>();

	/** Returns the types and members that the class refers to and that do not exist. */
	Set<String> missing(byte[] classFile) {
		Set<String> missing = new TreeSet<>();
		TYPE.matcher(new String(classFile, StandardCharsets.ISO_8859_1))
			.results()
			.map((type) -> type.group(1))
			.filter((type) -> members(type).isEmpty())
			.forEach(missing::add);
		ClassReader reader = new ClassReader(classFile);
		char[] buffer = new char[reader.getMaxStringLength()];
		for (int i = 1; i < reader.getItemCount(); i++) {
			int offset = reader.getItem(i);
			int tag = (offset > 0) ? reader.readByte(offset - 1) : 0;
			if (tag == CLASS) {
				String type = reader.readUTF8(offset, buffer);
				if (!type.startsWith("[") && members(type).isEmpty()) {
					missing.add(type);
				}
			}
			else if (tag == FIELD || tag == METHOD || tag == INTERFACE_METHOD) {
				String owner = reader.readClass(offset, buffer);
				int nameAndType = reader.getItem(reader.readUnsignedShort(offset + 2));
				String member = reader.readUTF8(nameAndType, buffer) + reader.readUTF8(nameAndType + 2, buffer);
				if (!owner.startsWith("[") && !owner.startsWith("java/")
						&& members(owner).filter((all) -> !all.contains(member)).isPresent()) {
					missing.add(owner + '.' + member);
				}
			}
		}
		return missing;
	}

	/** Returns the declared and inherited members, nothing if the type is missing. */
	private Optional<Set<String>> members(String type) {
		if (!this.members.containsKey(type)) {
			try (InputStream in = ClassLoader.getSystemResourceAsStream(type + ".class")) {
				this.members.put(type, (in != null) ? Optional.of(members(new ClassReader(in))) : Optional.empty());
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}
		return this.members.get(type);
	}

	private Set<String> members(ClassReader type) {
		Set<String> all = new HashSet<>();
		Stream.concat(Stream.ofNullable(type.getSuperName()), Stream.of(type.getInterfaces()))
			.flatMap((parent) -> members(parent).stream())
			.flatMap(Set::stream)
			.filter((member) -> !member.startsWith("<init>"))
			.forEach(all::add);
		boolean own = type.getClassName().startsWith("dev/distributedlock/");
		type.accept(new ClassVisitor(SpringAsmInfo.ASM_VERSION) {

			@Override
			public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
				add(access, name + descriptor);
				return null;
			}

			@Override
			public MethodVisitor visitMethod(int access, String name, String descriptor, String signature,
					String[] exceptions) {
				add(access, name + descriptor);
				return null;
			}

			private void add(int access, String member) {
				if (own || (access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED)) != 0) {
					all.add(member);
				}
			}

		}, ClassReader.SKIP_CODE);
		return all;
	}

}
