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
package dev.distributedlock.sample.demo;

import java.net.URI;
import java.util.List;
import java.util.Map;

import dev.distributedlock.sample.product.StockLevel;

/**
 * The result of a race.
 *
 * @param locked whether the purchases used the lock
 * @param purchases the number of attempted purchases
 * @param bought how many buyers were successful
 * @param rejected how many buyers were told that the product is sold out
 * @param failed how many buyers got another response, or none
 * @param failures how many buyers failed, by reason
 * @param millis how long the race took
 * @param instances the instances that the buyers were sent to
 * @param stock the stock in the database afterwards
 */
record Race(boolean locked, int purchases, long bought, long rejected, long failed, Map<String, Long> failures,
		long millis, List<URI> instances, StockLevel stock) {
}
