/** The contract on the state machine alone, without a server. */
@NullMarked
package dev.distributedlock.store.log;

import org.jspecify.annotations.NullMarked;
