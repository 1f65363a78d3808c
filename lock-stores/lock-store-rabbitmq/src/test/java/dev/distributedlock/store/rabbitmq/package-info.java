@NullMarked
package dev.distributedlock.store.rabbitmq;

import org.jspecify.annotations.NullMarked;
