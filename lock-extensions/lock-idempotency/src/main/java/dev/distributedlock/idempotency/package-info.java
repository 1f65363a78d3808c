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
 * Transactional methods that run once for each key: a repeated call gets the result of
 * the first one. A transaction-scoped lock serializes calls with the same key, and a row
 * that is committed together with the work stores the result.
 * <p>
 * Start reading at {@code Idempotent}, and at {@code IdempotentCall}, which claims the
 * row of a key, and then runs the method or replays its result.
 * <ul>
 * <li>The API: {@code Idempotent}, {@code IdempotencyMismatchException},
 * {@code ResultNotReplayableException}.
 * <li>Assembly: {@code IdempotencyAutoConfiguration}, {@code IdempotencyProperties},
 * {@code IdempotencyStartup}.
 * <li>Checks at startup: {@code DependencyCheck}, {@code IgnoredPaths},
 * {@code ListenersCheck}, {@code SharedResultsReport},
 * {@code OtherSecretsFailureAnalyzer}.
 * <li>Methods and their advice: {@code IdempotentMethods}, {@code IdempotentMethod},
 * {@code IdempotencyAdvisor}, {@code MethodBodyAdvisor}.
 * <li>A call: {@code IdempotentCalls}, {@code IdempotentCall}, {@code MethodRun},
 * {@code Replay}, {@code Redelivery}.
 * <li>The table: {@code ResultTable}, {@code ResultTableSetup}, {@code ResultDialect},
 * {@code RowClaims}, {@code Claim}, {@code StagedResults}, {@code ExpiredResults}.
 * <li>Comparing requests: {@code RequestDigests}, {@code StoredRequests},
 * {@code ObjectGraph}, {@code PathDigests}, {@code Memo}.
 * <li>What counts as the data of an argument: {@code DataFields}, {@code DeclaredTypes},
 * {@code TypeTraits}, {@code JdkValues}, {@code CollectionViews},
 * {@code IncomparableTypes}, {@code Messages}.
 * <li>Users and tenants: {@code Users}, {@code Tenants}, {@code HibernateTenants}.
 * <li>Storing results: {@code ResultJson}, {@code StorageMapper},
 * {@code BuiltTypesModule}, {@code BoundedWriter}, {@code LoadedEntities}.
 * <li>Results that are HTTP responses: {@code ResponseHead}, {@code ResponseMasks},
 * {@code Jackson2Responses}.
 * </ul>
 */
@NullMarked
package dev.distributedlock.idempotency;

import org.jspecify.annotations.NullMarked;
