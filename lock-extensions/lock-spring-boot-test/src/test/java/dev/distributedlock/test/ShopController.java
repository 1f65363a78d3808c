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
package dev.distributedlock.test;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.annotation.DistributedLock;

import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * A locked method of the web layer, which a slice can test.
 */
@RestController
class ShopController {

	@PostMapping("/orders/{id}")
	@DistributedLock(name = "web", key = "#id", waitTime = "0")
	public String pay(@PathVariable String id) {
		return "paid";
	}

	@ExceptionHandler
	String busy(LockBusyException busy) {
		return "busy";
	}

}
