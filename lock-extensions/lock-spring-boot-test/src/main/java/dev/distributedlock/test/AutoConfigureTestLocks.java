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

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;

/**
 * Replaces the lock store of an application under test with an in-memory store that uses
 * a test clock. Methods annotated with
 * {@link dev.distributedlock.annotation.DistributedLock} are still locked. The
 * {@link TestLocks} bean controls the store, the other instances and the clock.
 *
 * <pre>
 * &#64;SpringBootTest
 * &#64;AutoConfigureTestLocks
 * class PaymentServiceTests {
 *
 *     &#64;Autowired
 *     private TestLocks locks;
 *
 *     ...
 * }
 * </pre>
 *
 * Works with {@code @SpringBootTest}, with slices such as {@code @WebMvcTest}, and with
 * any other test that has a Spring context. Lock store beans defined by the application
 * are not used. Tests with the same configuration share a context;
 * {@link TestLocks#reset()} is called after each test method.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@ImportAutoConfiguration
public @interface AutoConfigureTestLocks {

}
