/**
 * Annotations for declarative locking. This package depends only on {@code spring-core}.
 */
@NullMarked
package dev.distributedlock.annotation;

import org.jspecify.annotations.NullMarked;
