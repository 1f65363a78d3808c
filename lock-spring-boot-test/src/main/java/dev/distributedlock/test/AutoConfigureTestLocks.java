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
