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

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.luaj.vm2.Globals;
import org.luaj.vm2.LuaError;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;
import org.luaj.vm2.lib.VarArgFunction;
import org.luaj.vm2.lib.jse.JsePlatform;

/**
 * Runs the scripts of the store with LuaJ, and gives them the API that Redis does.
 */
final class LuaScripts {

	/** Compiling the scripts takes longer than a short history. */
	private static final ThreadLocal<LuaScripts> INTERPRETERS = ThreadLocal.withInitial(LuaScripts::new);

	private static final Pattern FORMAT = Pattern.compile("%(\\.0f|d|06d)");

	private final Globals lua = JsePlatform.standardGlobals();

	private final Map<LockScript, LuaValue> compiled = new EnumMap<>(LockScript.class);

	private Commands commands = (command, replicated) -> null;

	private boolean replicates;

	private LuaScripts() {
		LuaTable redis = new LuaTable();
		redis.set("pcall", function(this::execute));
		redis.set("call", function((arguments) -> {
			Object reply = execute(arguments);
			if (reply instanceof ErrorReply error) {
				throw new LuaError(error.text());
			}
			return reply;
		}));
		redis.set("error_reply", function((arguments) -> new ErrorReply(arguments.tojstring(1))));
		redis.set("sha1hex", function((arguments) -> LockScript.sha1(arguments.tojstring(1))));
		redis.set("set_repl", function((arguments) -> {
			this.replicates = arguments.toint(1) != 0;
			return null;
		}));
		redis.set("REPL_NONE", 0);
		redis.set("REPL_ALL", 3);
		this.lua.set("redis", redis);
		this.lua.set("unpack", this.lua.get("table").get("unpack"));
		this.lua.get("string").set("format", function(LuaScripts::format));
	}

	/** Returns the reply of a script, which may be an {@link ErrorReply}. */
	static Object eval(Commands server, ScriptCall call) {
		return INTERPRETERS.get().run(server, call);
	}

	private Object run(Commands server, ScriptCall call) {
		this.commands = server;
		this.replicates = true;
		this.lua.set("KEYS", toLua(call.keys()));
		this.lua.set("ARGV", toLua(List.of(call.arguments())));
		try {
			return fromLua(this.compiled
				.computeIfAbsent(call.script(), (script) -> this.lua.load(script.text(), script.name()))
				.call());
		}
		catch (LuaError ex) {
			return new ErrorReply(String.valueOf(ex.getMessage()));
		}
	}

	private @Nullable Object execute(Varargs arguments) {
		List<String> command = new ArrayList<>();
		for (int i = 1; i <= arguments.narg(); i++) {
			command.add((arguments.type(i) == LuaValue.TNUMBER) ? Long.toString(arguments.tolong(i))
					: arguments.checkjstring(i));
		}
		try {
			return this.commands.execute(command, this.replicates);
		}
		catch (ErrorReply ex) {
			return ex;
		}
	}

	/** LuaJ ignores the precision, and formats large numbers with an exponent. */
	private static String format(Varargs arguments) {
		long number = (long) Math.rint(arguments.checkdouble(2));
		return FORMAT.matcher(arguments.tojstring(1))
			.replaceFirst((match) -> match.group(1).equals("06d") ? Long.toString(1_000_000 + number).substring(1)
					: Long.toString(number));
	}

	private static LuaValue function(Function<Varargs, @Nullable Object> body) {
		return new VarArgFunction() {

			@Override
			public Varargs invoke(Varargs arguments) {
				return toLua(body.apply(arguments));
			}

		};
	}

	private static LuaValue toLua(@Nullable Object value) {
		if (value instanceof ErrorReply error) {
			return LuaValue.tableOf(new LuaValue[] { toLua("err"), toLua(error.text()) });
		}
		if (value instanceof List<?> list) {
			return LuaValue.listOf(list.stream().map(LuaScripts::toLua).toArray(LuaValue[]::new));
		}
		if (value instanceof Long number) {
			return LuaValue.valueOf(number.doubleValue());
		}
		return (value != null) ? LuaValue.valueOf((String) value) : LuaValue.FALSE;
	}

	private static Object fromLua(LuaValue value) {
		if (!value.istable()) {
			return (value.type() == LuaValue.TNUMBER) ? Long.valueOf(value.tolong()) : value.checkjstring();
		}
		if (!value.get("err").isnil()) {
			return new ErrorReply(value.get("err").tojstring());
		}
		List<Object> list = new ArrayList<>();
		for (int i = 1; !value.get(i).isnil(); i++) {
			list.add(fromLua(value.get(i)));
		}
		return list;
	}

	/** Executes the commands of a script. */
	interface Commands {

		@Nullable Object execute(List<String> command, boolean replicates);

	}

}
