/**
 * Auto-configuration of the gRPC statuses of lock exceptions.
 */
@Internal
@NullMarked
package dev.distributedlock.autoconfigure.grpc;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
