package dev.distributedlock.internal;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks elements that are public only because other packages of this library use them.
 * They are not part of the API and may change in any release. On a package, the
 * annotation applies to all types in it, but not to its subpackages.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ ElementType.PACKAGE, ElementType.TYPE, ElementType.CONSTRUCTOR, ElementType.METHOD })
public @interface Internal {

}
