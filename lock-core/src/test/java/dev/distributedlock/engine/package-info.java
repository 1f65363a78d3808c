@NullMarked
package dev.distributedlock.engine;

import org.jspecify.annotations.NullMarked;
