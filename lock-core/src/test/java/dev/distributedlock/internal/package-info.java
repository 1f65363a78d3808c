@NullMarked
package dev.distributedlock.internal;

import org.jspecify.annotations.NullMarked;
