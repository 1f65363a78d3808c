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

import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import dev.distributedlock.store.redis.RedisModel.Origin;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.RespClient;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the model of Redis with a real server.
 */
class RedisModelIntegrationTests extends RecoveryScenario {

	/*-
	 * Before each script call of a history, the real server gets the model's values of its keys.
	 * Both run the script, and must agree on the reply, the values and their expiry.
	 *
	 * The real server cannot follow virtual time. A prefix of the script therefore takes the
	 * model's replies to the commands that do not depend on the data, and stretches expiry so that
	 * no millisecond of the model passes during a call.
	 */

	private static final long STRETCH = 1_000_000;

	private static final Set<String> ENVIRONMENT = Set.of("TIME", "INFO", "PUBSUB", "PUBLISH", "HRANDFIELD");

	private static final String PREFIX = """
			local given = loadstring('return ' .. table.remove(ARGV))()
			local function adapt(run)
				return function(...)
					local command = {...}
					local known = given[table.concat(command, ' ')]
					if known then
						return known
					end
					assert(command[1] ~= 'PUBLISH', 'another message')
					if command[1] == 'PEXPIRE' or command[4] == 'PX' then
						command[#command] = string.format('%.0f', command[#command] * 1e6)
					end
					local reply = run(unpack(command))
					return command[1] == 'PTTL' and reply > 0 and math.floor(reply / 1e6 + 0.5) or reply
				end
			end
			local redis = setmetatable({call = adapt(redis.call), pcall = adapt(redis.pcall)}, {__index = redis})
			""";

	private final Map<LockScript, Object> loaded = new EnumMap<>(LockScript.class);

	@Test
	void scriptsDoTheSame() {
		compare(Stream.of(new RedisHistory(0)));
	}

	@Test
	@Tag("proof")
	void scriptsDoTheSameWithEvictions() {
		compare(LongStream.range(0, 3).mapToObj((seed) -> new RedisHistory(seed).withEvictions()));
	}

	@Test
	@Tag("proof")
	void scriptsDoTheSameInMoreHistories() {
		compare(LongStream.range(1, 13).mapToObj(RedisHistory::new));
	}

	@Test
	void heartbeatsOfALargeFleetDoTheSame() {
		IntStream.range(0, 65).forEach((i) -> this.fleet.start());
		run(1_500);
		try (RedisServer server = RedisServer.start(); RespClient real = server.client()) {
			this.fleet.redis.interpreter = (model, call) -> runOnBoth(model, real, call);
			for (Origin origin : List.of(Origin.REPLICA, Origin.EMPTY)) {
				failOver(master().successor(origin), all());
				run(2_000);
				assertThat(isRecovering()).isEqualTo(origin == Origin.EMPTY);
			}
		}
	}

	private void compare(Stream<RedisHistory> histories) {
		try (RedisServer server = RedisServer.start(); RespClient real = server.client()) {
			histories.forEach((history) -> {
				history.fleet.redis.interpreter = (model, call) -> runOnBoth(model, real, call);
				assertThat(history.run().violations()).isEmpty();
			});
		}
		assertThat(this.loaded).containsKeys(LockScript.TAKE, LockScript.ACQUIRE, LockScript.MANY, LockScript.RENEW,
				LockScript.RELEASE, LockScript.SHORTEN, LockScript.HEARTBEAT, LockScript.RECLAIM);
	}

	private Object runOnBoth(RedisModel model, RespClient real, ScriptCall call) {
		Set<String> keys = Set.copyOf(call.keys());
		keys.forEach((key) -> copy(model.data, real, key));
		StringJoiner given = new StringJoiner(",", "{", "}");
		Object reply = LuaScripts.eval((command, replicates) -> {
			Object result = orError(() -> model.execute(command, replicates));
			if (ENVIRONMENT.contains(command.get(0))) {
				given.add("[ " + literal(String.join(" ", command)) + " ]=" + literal(result));
			}
			return result;
		}, call);
		Object sha = this.loaded.computeIfAbsent(call.script(),
				(script) -> real.send("SCRIPT", "LOAD", PREFIX + script.text()));
		Object realReply = orError(
				() -> send(real, "EVALSHA", sha, call.keys().size(), call.keys(), List.of(call.arguments()), given));
		assertThat(withErrorCodes(reply)).as("%s", call.script()).isEqualTo(withErrorCodes(realReply));
		keys.forEach((key) -> assertSame(model.data, real, key));
		return reply;
	}

	private static void copy(Keyspace data, RespClient real, String key) {
		real.send("DEL", key);
		Object value = data.value(key);
		if (value instanceof ScoredSet set) {
			List<String> scoresFirst = set.range(0, -1, /* withScores= */ true);
			Collections.reverse(scoresFirst);
			send(real, "ZADD", key, scoresFirst);
		}
		else if (value != null) {
			send(real, (value instanceof String) ? "SET" : "HSET", key, data.execute(read(data, key)));
		}
		if (data.timeToLive(key) >= 0) {
			send(real, "PEXPIRE", key, data.timeToLive(key) * STRETCH + STRETCH / 4);
		}
	}

	private static void assertSame(Keyspace data, RespClient real, String key) {
		long ttl = (Long) Objects.requireNonNull(real.send("PTTL", key));
		assertThat(data.timeToLive(key)).as(key).isEqualTo((ttl > 0) ? (ttl + STRETCH / 2) / STRETCH : ttl);
		Object value = send(real, read(data, key));
		if (data.value(key) instanceof Keyspace.Hash hash && value instanceof List<?> fields) {
			assertThat(fields).hasSize(2 * hash.fields().size());
			hash.fields().forEach((field, text) -> assertThat(real.send("HGET", key, field)).isEqualTo(text));
		}
		else {
			// A score of Redis can be a negative zero.
			assertThat(String.valueOf(data.execute(read(data, key)))).as(key)
				.isEqualTo(String.valueOf(value).replace(", -0", ", 0"));
		}
	}

	private static List<String> read(Keyspace data, String key) {
		return (data.value(key) instanceof ScoredSet) ? List.of("ZRANGE", key, "0", "-1", "WITHSCORES")
				: List.of((data.value(key) instanceof Keyspace.Hash) ? "HGETALL" : "GET", key);
	}

	/** Covers what the comparison of scripts takes from the model: copies, and INFO. */
	@ParameterizedTest
	@EnumSource
	void successorRespondsTheSame(Origin origin) {
		try (RedisServer old = RedisServer.start("--repl-diskless-sync-delay", "0");
				RedisServer replica = RedisServer.start()) {
			RedisModel model = new RedisModel(this.fleet.time);
			replicate(old, replica);
			ScriptCall join = heartbeat(List.of("", "", "", "0"));
			Object modelJoined = LuaScripts.eval(model::execute, join);
			Object realJoined = eval(old, join);
			RedisServer next = replace(old, replica, origin);
			RedisModel successor = model.successor(origin);
			successor.start();
			String gate = join.keys().get(0);
			assertThat(shape(successor.data.value(gate))).isEqualTo(shape(next.send("GET", gate)));
			assertThat(shape(LuaScripts.eval(successor::execute, heartbeat((List<?>) modelJoined))))
				.isEqualTo(shape(eval(next, heartbeat((List<?>) realJoined))));
		}
	}

	private static RedisServer replace(RedisServer old, RedisServer replica, Origin origin) {
		if (!origin.isPromotion()) {
			old.send((origin == Origin.SNAPSHOT) ? "SAVE" : "PING");
			old.kill();
			old.launch();
			return old;
		}
		if (origin == Origin.RESYNCHRONIZED_REPLICA) {
			replica.send("REPLICAOF", "NO", "ONE");
		}
		replicate(old, replica);
		replica.send("REPLICAOF", "NO", "ONE");
		return replica;
	}

	private static void replicate(RedisServer master, RedisServer replica) {
		String mark = UUID.randomUUID().toString();
		master.send("SET", "mark", mark);
		replica.send("REPLICAOF", master.host(), Integer.toString(master.port()));
		// A replica that is younger than that looks like a restarted server.
		Awaitility.await()
			.atMost(Duration.ofSeconds(30))
			.ignoreExceptions()
			.until(() -> mark.equals(replica.send("GET", "mark"))
					&& !String.valueOf(replica.send("INFO", "server")).contains("uptime_in_seconds:0"));
	}

	private static ScriptCall heartbeat(List<?> last) {
		return new ScriptCall(LockScript.HEARTBEAT, SimulatedRedis.KEYS.roster(0),
				flatten("me", last.subList(0, 4), 1, 0, 50_000, 10_000), (reply, failure) -> {
				});
	}

	private static Object eval(RedisServer server, ScriptCall call) {
		return Objects.requireNonNull(server
			.send(flatten("EVAL", call.script().text(), call.keys().size(), call.keys(), List.of(call.arguments()))));
	}

	/** Masks times and ids. */
	private static String shape(@Nullable Object reply) {
		return String.valueOf(reply).replaceAll("\\p{XDigit}{10,}", "#");
	}

	private static @Nullable Object send(RespClient real, @Nullable Object... parts) {
		return real.send(flatten(parts));
	}

	private static String[] flatten(@Nullable Object... parts) {
		return Arrays.stream(parts)
			.flatMap((part) -> (part instanceof List<?> list) ? list.stream() : Stream.of(part))
			.map(String::valueOf)
			.toArray(String[]::new);
	}

	private static @Nullable Object orError(Supplier<@Nullable Object> command) {
		try {
			return command.get();
		}
		catch (ErrorReply | RespClient.RedisError ex) {
			return new ErrorReply(String.valueOf(ex.getMessage()));
		}
	}

	/** The interpreters add different positions to an error. */
	private static @Nullable Object withErrorCodes(@Nullable Object reply) {
		if (reply instanceof List<?> parts) {
			return parts.stream().map(RedisModelIntegrationTests::withErrorCodes).toList();
		}
		String code = RedisErrors.code(String.valueOf(reply));
		return (code != null) ? code : reply;
	}

	private static String literal(@Nullable Object value) {
		if (value instanceof List<?> parts) {
			return parts.stream().map(RedisModelIntegrationTests::literal).collect(Collectors.joining(",", "{", "}"));
		}
		return (value instanceof ErrorReply) ? "{err='ERR'}"
				: (value instanceof String) ? "[[\n" + value + "]]" : String.valueOf(value);
	}

}
