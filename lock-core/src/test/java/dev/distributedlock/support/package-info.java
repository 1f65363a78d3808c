@NullMarked
package dev.distributedlock.support;

import org.jspecify.annotations.NullMarked;
