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
