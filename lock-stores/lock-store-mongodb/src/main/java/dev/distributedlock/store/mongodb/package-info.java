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
/**
 * Locks in MongoDB: a collection with a document for each lock, whose field {@code value}
 * is its {@linkplain dev.distributedlock.store.record.RecordLockStore record}. The field
 * {@code room} is its {@linkplain dev.distributedlock.store.record.WaitingRoom waiting
 * room}.
 * <ul>
 * <li><b>Exclusion</b>: a write takes effect only if the document still has the expected
 * version. Writes and reads use majority write and read concern.</li>
 * <li><b>Expiry</b>: enforced by the application instances, as in all record stores.</li>
 * <li><b>Token</b>: 1024 times the version, which increases with each write and, when a
 * lock is granted, is at least the primary's clock time in milliseconds. A released lock
 * keeps its version for a day.</li>
 * </ul>
 * <b>Not guaranteed:</b> tokens decrease if the primary's clock is set back by more than
 * a day.
 */
@NullMarked
package dev.distributedlock.store.mongodb;

import org.jspecify.annotations.NullMarked;
