/**
 * Determines how a method is locked. Its annotations and the related configuration are
 * read once per class and rejected if they cannot work.
 *
 * <pre>
 * LockedMethodSource      the locked methods of a class, cached by method and class
 * LockAnnotations          finds the annotations of a method
 * LockedMethodParser      converts all annotations of a method to a LockedMethod
 *   DeclaredLockParser     converts one annotation to a DeclaredLock; DeclaredStrings
 *   JobCheck               the rules for scheduled jobs
 *   ReturnStyle            when a call ends, determined by its return type
 * UnfinishedWork           results whose work would continue without the lock
 * ContainerMethods         methods that are not called through the proxy of their bean
 * LockHintsAotProcessor    registers hints for native images
 * </pre>
 */
@Internal
@NullMarked
package dev.distributedlock.interceptor.declaration;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
