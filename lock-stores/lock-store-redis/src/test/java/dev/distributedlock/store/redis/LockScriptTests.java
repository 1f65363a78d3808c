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
package dev.distributedlock.store.redis;

import java.io.IOException;
import java.io.StringReader;
import java.util.Set;
import java.util.TreeSet;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.luaj.vm2.Lua;
import org.luaj.vm2.LuaError;
import org.luaj.vm2.Prototype;
import org.luaj.vm2.lib.jse.JsePlatform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The scripts compile, and use no name that they do not define: Redis would detect that
 * only when the line runs.
 */
class LockScriptTests {

	/** What Redis and Lua 5.1 provide to a script. */
	private static final Set<String> KNOWN = Set.of("redis", "KEYS", "ARGV", "string", "table", "math", "error",
			"ipairs", "pairs", "pcall", "tonumber", "tostring", "type", "unpack");

	@ParameterizedTest
	@EnumSource
	void compilesAndUsesNoUndefinedName(LockScript script) throws IOException {
		assertThat(globals(script.text())).isSubsetOf(KNOWN).contains("redis");
	}

	@ParameterizedTest
	@EnumSource
	void isSentWithoutItsComments(LockScript script) {
		assertThat(script.text()).doesNotContain("--").doesNotContain("\n\n");
	}

	@ParameterizedTest
	@EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "HEARTBEAT")
	void proxyThatChecksTheTextSeesItInTheProbe(LockScript script) {
		assertThat(LockScript.PROBE.text().lines()).containsAll(script.text().lines().toList());
	}

	@Test
	void misspelledNamesAreFound() throws IOException {
		String planted = LockScript.ACQUIRE.text()
			.replace("if previous ~= '' and letGo", "if previuos ~= '' and letGo");
		assertThat(globals(planted)).contains("previuos");
	}

	@Test
	void brokenSyntaxIsFound() {
		String planted = LockScript.RELEASE.text().replaceFirst("\nend\n", "\n");
		assertThatExceptionOfType(LuaError.class).isThrownBy(() -> globals(planted));
	}

	/** The names that a script takes from its environment, at whatever depth. */
	private static Set<String> globals(String text) throws IOException {
		Set<String> names = new TreeSet<>();
		collect(JsePlatform.standardGlobals().compilePrototype(new StringReader(text), "script"), names);
		return names;
	}

	private static void collect(Prototype function, Set<String> names) {
		for (int code : function.code) {
			int operation = Lua.GET_OPCODE(code);
			if (operation == Lua.OP_GETTABUP && isEnvironment(function, Lua.GETARG_B(code))) {
				names.add(function.k[Lua.INDEXK(Lua.GETARG_C(code))].tojstring());
			}
			else if (operation == Lua.OP_SETTABUP && isEnvironment(function, Lua.GETARG_A(code))) {
				names.add(function.k[Lua.INDEXK(Lua.GETARG_B(code))].tojstring());
			}
		}
		for (Prototype nested : function.p) {
			collect(nested, names);
		}
	}

	private static boolean isEnvironment(Prototype function, int upvalue) {
		return function.upvalues[upvalue].name.tojstring().equals("_ENV");
	}

}
