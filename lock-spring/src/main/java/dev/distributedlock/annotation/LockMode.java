package dev.distributedlock.annotation;

/**
 * Whether a lock is held exclusively or shared.
 */
public enum LockMode {

	/** Excludes all other holders. This is the write lock in a read-write pair. */
	EXCLUSIVE,

	/**
	 * Allows any number of shared holders but no exclusive one: a read lock. New readers
	 * do not overtake a waiting writer. On etcd, ZooKeeper, Consul and MongoDB, that
	 * applies to the first two waiting writers.
	 */
	SHARED

}
