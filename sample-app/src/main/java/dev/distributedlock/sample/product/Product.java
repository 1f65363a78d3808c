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
package dev.distributedlock.sample.product;

import org.springframework.data.annotation.Id;
import org.springframework.data.relational.core.mapping.Column;
import org.springframework.data.relational.core.mapping.Table;

/**
 * A product and its stock.
 *
 * @param sku its identity
 * @param name its name
 * @param initialStock the stock before the first sale
 * @param stock the remaining stock, as written by the last purchase
 */
// In a Turkish locale, Spring Data derives wrong column names from names with an "i".
@Table
public record Product(@Id String sku, String name, @Column("INITIAL_STOCK") int initialStock, int stock) {
}
