package dev.distributedlock.store.redis;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.distributedlock.internal.CommandGroup;
import dev.distributedlock.store.Ticker;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link BatchedScripts}.
 */
class BatchedScriptsTests {

	private final List<ScriptCall> sent = new CopyOnWriteArrayList<>();

	/** Never responds to an attempt. */
	private final RedisTransport transport = (RedisTransport) Proxy.newProxyInstance(getClass().getClassLoader(),
			new Class<?>[] { RedisTransport.class }, (proxy, method, arguments) -> switch (method.getName()) {
				case "send" -> this.sent.add((ScriptCall) arguments[0]);
				case "batches" -> true;
				case "isCluster" -> false;
				default -> CompletableFuture.completedStage(true);
			});

	@Test
	void commandsOfAGroupDoNotWaitForAResponse() {
		BatchedScripts scripts = new BatchedScripts(this.transport,
				new Colocation(new RedisKeys("lock"), this.transport, Ticker.system()));
		CommandGroup.send(() -> {
			for (int i = 0; i < 128; i++) {
				scripts.send(new ScriptCall(LockScript.TAKE, List.of("key" + i), new String[0], (reply, failure) -> {
				}));
			}
			return true;
		});
		assertThat(this.sent).flatMap(ScriptCall::keys).hasSize(128);
	}

}
