package dev.distributedlock.store.tck;

import java.util.function.Consumer;

/**
 * A lock store whose replies can be lost, typically because its client connects through a
 * TCP proxy. The client should have the retry settings that it has in production.
 *
 * @param <S> the type of the lock store
 * @param store the lock store, which the test closes
 * @param dropReplies called with {@code true} to let requests reach the server and
 * discard its replies, and with {@code false} to reset the affected connections and
 * deliver replies again
 * @param cleanup closes the client and the proxy
 */
public record LossyConnection<S>(S store, Consumer<Boolean> dropReplies, Runnable cleanup) {
}
