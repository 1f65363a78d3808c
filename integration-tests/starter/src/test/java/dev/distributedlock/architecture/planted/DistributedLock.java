package dev.distributedlock.architecture.planted;

/**
 * Planted: has the name of the annotation.
 */
interface DistributedLock {

}
