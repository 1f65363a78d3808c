package dev.distributedlock.backend.redlock;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.ClassWriter;
import org.springframework.asm.FieldVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Resolves each class, field and method of Redisson that the stores on Redis refer to,
 * including those on paths that no test takes. {@code .ci/redisson} runs this with
 * Redisson 3.
 */
class RedissonLinkageTests {

	private static final Pattern TYPE = Pattern.compile("org/redisson/(?!spring/)(?:[a-z]+/)*[A-Z][\\w$]*");

	/** The tags of references to fields and methods in the constant pool. */
	private static final List<Integer> MEMBERS = List.of(9, 10, 11);

	@Test
	void storesLinkAgainstTheRedissonOnTheClassPath() throws IOException {
		List<String> missing = new ArrayList<>();
		List<String> checked = new ArrayList<>();
		for (Resource file : new PathMatchingResourcePatternResolver()
			.getResources("classpath*:dev/distributedlock/backend/red*/**/*.class")) {
			if (!file.getURL().toString().contains("/test-classes/")) {
				missing(file.getContentAsByteArray()).forEach((name) -> missing.add(file.getFilename() + ": " + name));
				checked.add(file.getFilename());
			}
		}
		assertThat(checked).contains("RedissonTransport.class", "LockRedissonConfig.class", "RedlockServers.class");
		assertThat(missing).isEmpty();
	}

	@Test
	void missingClassFieldAndMethodAreFound() {
		ClassWriter planted = new ClassWriter(0);
		planted.visit(Opcodes.V17, 0, "Planted", null, "java/lang/Object", null);
		planted.newClass("org/redisson/Missing");
		planted.newField("org/redisson/config/ReadMode", "NOWHERE", "Lorg/redisson/config/ReadMode;");
		planted.newMethod("org/redisson/config/Config", "getThreads", "()J", false);
		planted.newMethod("org/redisson/config/Config", "getThreads", "()I", false);
		planted.newMethod("dev/distributedlock/backend/redis/autoconfigure/LockRedissonConfig", "inherited", "()V",
				false);
		assertThat(missing(planted.toByteArray())).hasSize(4);
	}

	private static List<String> missing(byte[] file) {
		List<String> missing = new ArrayList<>(TYPE.matcher(new String(file, StandardCharsets.ISO_8859_1))
			.results()
			.map(MatchResult::group)
			.filter((type) -> !ClassUtils.isPresent(type.replace('/', '.'), null))
			.toList());
		ClassReader reader = new ClassReader(file);
		char[] buffer = new char[reader.getMaxStringLength()];
		for (int item = 1; item < reader.getItemCount(); item++) {
			int offset = reader.getItem(item);
			if (offset > 0 && MEMBERS.contains(reader.readByte(offset - 1))) {
				String owner = reader.readClass(offset, buffer).replace('/', '.');
				int signature = reader.getItem(reader.readUnsignedShort(offset + 2));
				String member = reader.readUTF8(signature, buffer) + reader.readUTF8(signature + 2, buffer);
				List<Class<?>> types = hierarchy(owner);
				if (types.stream().anyMatch(RedissonLinkageTests::isOfRedisson)
						&& types.stream().flatMap(RedissonLinkageTests::members).noneMatch(member::equals)) {
					missing.add(owner + "." + member);
				}
			}
		}
		return missing;
	}

	/** Returns nothing for the classes of optional libraries, such as Lettuce. */
	private static List<Class<?>> hierarchy(String name) {
		try {
			return hierarchy(Class.forName(name, false, RedissonLinkageTests.class.getClassLoader())).toList();
		}
		catch (ClassNotFoundException | NoClassDefFoundError ex) {
			return List.of();
		}
	}

	private static Stream<Class<?>> hierarchy(Class<?> type) {
		return Stream.concat(Stream.of(type),
				Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
					.flatMap(RedissonLinkageTests::hierarchy));
	}

	/**
	 * Reads the class file, because reflection would load the types of all signatures.
	 */
	private static Stream<String> members(Class<?> type) {
		List<String> members = new ArrayList<>();
		int hidden = isOfRedisson(type) ? Modifier.PRIVATE : 0;
		try (var file = type.getResourceAsStream("/" + Type.getInternalName(type) + ".class")) {
			new ClassReader(file).accept(new ClassVisitor(SpringAsmInfo.ASM_VERSION) {

				@Override
				public FieldVisitor visitField(int access, String name, String descriptor, String generic,
						Object value) {
					visitMethod(access, name, descriptor, generic, null);
					return null;
				}

				@Override
				public MethodVisitor visitMethod(int access, String name, String descriptor, String generic,
						String[] thrown) {
					if ((access & hidden) == 0) {
						members.add(name + descriptor);
					}
					return null;
				}

			}, ClassReader.SKIP_CODE);
			return members.stream();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static boolean isOfRedisson(Class<?> type) {
		return type.getName().startsWith("org.redisson.");
	}

}
