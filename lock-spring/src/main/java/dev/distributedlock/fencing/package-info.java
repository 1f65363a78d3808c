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
 * Fencing: the protected resource itself rejects writes from stale holders.
 * <p>
 * Every grant of a lock has a {@link dev.distributedlock.fencing.FencingToken token} that
 * is larger than all earlier ones. A {@link dev.distributedlock.fencing.FencingGuard
 * guard} next to the resource remembers the largest token it has seen and rejects smaller
 * ones. A holder that was paused, partitioned from its store or forgotten by it can
 * therefore no longer write once its successor has begun. The strength of this guarantee
 * depends on the guard: the check and the write must be one atomic step. The {@code jdbc}
 * subpackage contains the guard for relational databases; the fencing guide explains what
 * to do for other resources.
 */
@NullMarked
package dev.distributedlock.fencing;

import org.jspecify.annotations.NullMarked;
