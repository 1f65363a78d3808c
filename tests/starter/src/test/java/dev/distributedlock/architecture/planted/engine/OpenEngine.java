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
package dev.distributedlock.architecture.planted.engine;

import java.util.List;

import dev.distributedlock.architecture.planted.RestlessLock;
import dev.distributedlock.architecture.planted.interceptor.NosyInterceptor;

/**
 * Planted: an internal part of the engine that is public, depends on the advice, and
 * closes a cycle through the root.
 */
public class OpenEngine {

	/**
	 * Planted: users of a subclass see an internal type.
	 * @return this engine
	 */
	public List<OpenEngine> parts() {
		return List.of(this);
	}

	Object use() {
		return new Object[] { new RestlessLock(), new NosyInterceptor() };
	}

}
