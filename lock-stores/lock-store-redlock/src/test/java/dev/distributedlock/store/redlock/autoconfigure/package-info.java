@NullMarked
package dev.distributedlock.store.redlock.autoconfigure;

import org.jspecify.annotations.NullMarked;
