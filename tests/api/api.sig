public final class dev.distributedlock.Deadlock extends java.lang.Record {
  public dev.distributedlock.Deadlock(java.time.Duration, java.util.List<dev.distributedlock.Deadlock$Member>);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.time.Duration age();
  public java.util.List<dev.distributedlock.Deadlock$Member> cycle();
}

public final class dev.distributedlock.Deadlock$Member extends java.lang.Record {
  public dev.distributedlock.Deadlock$Member(java.lang.String, java.lang.String, java.lang.String);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.lang.String fingerprint();
  public java.lang.String instance();
  public java.lang.String name();
}

public final class dev.distributedlock.DeadlockDetection extends java.lang.Enum<dev.distributedlock.DeadlockDetection> {
  public static dev.distributedlock.DeadlockDetection valueOf(java.lang.String);
  public static dev.distributedlock.DeadlockDetection[] values();
  public static final dev.distributedlock.DeadlockDetection FAIL;
  public static final dev.distributedlock.DeadlockDetection OFF;
  public static final dev.distributedlock.DeadlockDetection REPORT;
}

public final class dev.distributedlock.DeclaringMethod extends java.lang.Record {
  public boolean scheduled();
  public dev.distributedlock.DeclaringMethod(java.lang.String, boolean);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.lang.String location();
}

public abstract class dev.distributedlock.DistributedLockException extends java.lang.RuntimeException {
  protected dev.distributedlock.DistributedLockException(java.lang.String, java.lang.Throwable);
  protected dev.distributedlock.DistributedLockException(java.lang.String, java.lang.Throwable, java.lang.String);
  public boolean isRetryable();
  public boolean isTemporary();
  public java.util.Optional<java.lang.String> lockName();
  public static boolean hasTemporaryCause(java.lang.Throwable);
}

public class dev.distributedlock.InvalidLockKeyException extends dev.distributedlock.DistributedLockException {
  public boolean isTemporary();
  public dev.distributedlock.InvalidLockKeyException(java.lang.String);
  public dev.distributedlock.InvalidLockKeyException(java.lang.String, java.lang.Throwable);
}

public class dev.distributedlock.LockBusyException extends dev.distributedlock.DistributedLockException {
  public boolean isRetryable();
  public dev.distributedlock.LockBusyException(java.lang.String);
  public dev.distributedlock.LockBusyException(java.lang.String, java.lang.String, java.time.Duration, dev.distributedlock.LockHolder);
  public java.util.Optional<dev.distributedlock.LockHolder> holder();
  public java.util.Optional<java.time.Duration> waitTime();
}

public final class dev.distributedlock.LockContext {
  public static <T> T join(java.util.concurrent.CompletableFuture<T>);
  public static dev.distributedlock.LockContext$Scope attach(dev.distributedlock.LockLease);
  public static dev.distributedlock.LockLease current();
  public static java.util.List<dev.distributedlock.LockLease> leases();
  public static java.util.Optional<dev.distributedlock.LockLease> find();
  public static java.util.Optional<dev.distributedlock.LockLease> find(java.util.function.Predicate<? super dev.distributedlock.LockLease>);
}

public interface dev.distributedlock.LockContext$Scope extends java.lang.AutoCloseable {
  public abstract void close();
}

public class dev.distributedlock.LockDeadlockException extends dev.distributedlock.DistributedLockException {
  public dev.distributedlock.LockDeadlockException(java.lang.String);
}

public final class dev.distributedlock.LockHolder {
  public boolean equals(java.lang.Object);
  public dev.distributedlock.LockHolder withMaxHolders(int);
  public dev.distributedlock.LockHolder withOthers(int);
  public dev.distributedlock.LockHolder(java.lang.String, long, java.time.Duration, java.time.Duration);
  public int hashCode();
  public int maxHolders();
  public int others();
  public java.lang.String instance();
  public java.lang.String mode();
  public java.lang.String toString();
  public java.time.Duration heldFor();
  public java.time.Duration remaining();
  public long token();
}

public class dev.distributedlock.LockInterruptedException extends dev.distributedlock.DistributedLockException {
  public dev.distributedlock.LockInterruptedException(java.lang.String);
  public dev.distributedlock.LockInterruptedException(java.lang.String, java.lang.Throwable);
  public dev.distributedlock.LockInterruptedException(java.lang.String, java.lang.Throwable, java.lang.String);
}

public final class dev.distributedlock.LockKey {
  public boolean equals(java.lang.Object);
  public boolean isWithin(dev.distributedlock.LockKey);
  public dev.distributedlock.LockKey with(java.lang.Object);
  public int hashCode();
  public java.lang.String toString();
  public java.lang.String value();
  public static dev.distributedlock.LockKey of(java.lang.Object, java.lang.Object...);
  public static dev.distributedlock.LockKey parse(java.lang.String);
  public static final int MAX_BYTES = 512;
  public static java.lang.String digest(java.lang.Object, java.lang.Object...);
  public static java.lang.String stringOf(java.lang.Object);
}

public final class dev.distributedlock.LockKeyDisplay extends java.lang.Enum<dev.distributedlock.LockKeyDisplay> {
  public java.lang.String describe(java.lang.String, dev.distributedlock.LockKey);
  public java.lang.String identity(java.lang.String, dev.distributedlock.LockKey);
  public java.lang.String text(dev.distributedlock.LockKey);
  public static dev.distributedlock.LockKeyDisplay valueOf(java.lang.String);
  public static dev.distributedlock.LockKeyDisplay[] values();
  public static final dev.distributedlock.LockKeyDisplay FINGERPRINT;
  public static final dev.distributedlock.LockKeyDisplay PLAIN;
}

public interface dev.distributedlock.LockLease extends java.lang.AutoCloseable {
  public abstract boolean isValid();
  public abstract dev.distributedlock.LockKey key();
  public abstract java.lang.String name();
  public abstract java.time.Duration remaining();
  public abstract long token();
  public abstract void close();
  public abstract void ensureValid();
  public abstract void extend(java.time.Duration);
  public abstract void onLost(java.util.function.Consumer<dev.distributedlock.LockLostEvent>);
  public default dev.distributedlock.LockLease detach();
  public default java.util.concurrent.CompletionStage<java.lang.Void> closeAsync();
  public default void holdAtLeast(java.time.Duration);
}

public interface dev.distributedlock.LockLeases extends java.lang.AutoCloseable {
  public abstract boolean areValid();
  public abstract java.util.List<dev.distributedlock.LockLease> all();
  public abstract java.util.concurrent.CompletionStage<java.lang.Void> closeAsync();
  public abstract void close();
  public abstract void onLost(java.util.function.Consumer<dev.distributedlock.LockLostEvent>);
}

public interface dev.distributedlock.LockListener {
  public default void acquired(dev.distributedlock.LockLease, java.time.Duration);
  public default void acquired(dev.distributedlock.LockLease, java.time.Duration, dev.distributedlock.LockListener$Origin);
  public default void closedElsewhere(dev.distributedlock.LockLease, java.lang.String, java.lang.String);
  public default void deadlocked(dev.distributedlock.LockRequest);
  public default void deadlocked(dev.distributedlock.LockRequest, dev.distributedlock.Deadlock);
  public default void ended(dev.distributedlock.LockLease, java.time.Duration, dev.distributedlock.LockListener$Outcome);
  public default void lost(dev.distributedlock.LockLostEvent);
  public default void notAcquired(dev.distributedlock.LockRequest, dev.distributedlock.DistributedLockException, java.time.Duration);
  public default void renewalFailed(dev.distributedlock.LockLease, java.lang.Throwable);
  public default void renewed(dev.distributedlock.LockLease);
  public default void staleWrite(dev.distributedlock.LockLease, dev.distributedlock.StaleTokenException);
  public default void waitEnded(dev.distributedlock.LockRequest);
  public default void waitStarted(dev.distributedlock.LockRequest);
}

public final class dev.distributedlock.LockListener$Origin extends java.lang.Enum<dev.distributedlock.LockListener$Origin> {
  public static dev.distributedlock.LockListener$Origin valueOf(java.lang.String);
  public static dev.distributedlock.LockListener$Origin[] values();
  public static final dev.distributedlock.LockListener$Origin HANDED_OVER;
  public static final dev.distributedlock.LockListener$Origin QUEUE;
  public static final dev.distributedlock.LockListener$Origin STORE;
}

public final class dev.distributedlock.LockListener$Outcome extends java.lang.Enum<dev.distributedlock.LockListener$Outcome> {
  public static dev.distributedlock.LockListener$Outcome valueOf(java.lang.String);
  public static dev.distributedlock.LockListener$Outcome[] values();
  public static final dev.distributedlock.LockListener$Outcome LOST;
  public static final dev.distributedlock.LockListener$Outcome RELEASED;
  public static final dev.distributedlock.LockListener$Outcome UNCONFIRMED;
}

public final class dev.distributedlock.LockLostEvent extends java.lang.Record {
  public dev.distributedlock.LockKey key();
  public dev.distributedlock.LockLostEvent$Reason reason();
  public dev.distributedlock.LockLostEvent(java.lang.String, dev.distributedlock.LockKey, long, dev.distributedlock.LockLostEvent$Reason);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.lang.String name();
  public long token();
}

public final class dev.distributedlock.LockLostEvent$Reason extends java.lang.Enum<dev.distributedlock.LockLostEvent$Reason> {
  public static dev.distributedlock.LockLostEvent$Reason valueOf(java.lang.String);
  public static dev.distributedlock.LockLostEvent$Reason[] values();
  public static final dev.distributedlock.LockLostEvent$Reason EXPIRED;
  public static final dev.distributedlock.LockLostEvent$Reason NOT_HELD;
  public static final dev.distributedlock.LockLostEvent$Reason REVOKED;
  public static final dev.distributedlock.LockLostEvent$Reason SHUTDOWN;
}

public class dev.distributedlock.LockLostException extends dev.distributedlock.DistributedLockException {
  public boolean isRetryable();
  public boolean workMayHaveTakenEffect();
  public dev.distributedlock.LockLostException(java.lang.String);
  public dev.distributedlock.LockLostException(java.lang.String, java.lang.Throwable, java.lang.String);
  public dev.distributedlock.LockLostException(java.lang.String, java.lang.Throwable, java.lang.String, boolean);
}

public interface dev.distributedlock.LockMonitor {
  public abstract java.util.List<dev.distributedlock.LockMonitor$Held> held();
  public abstract java.util.List<dev.distributedlock.LockMonitor$Waiting> waiting();
  public abstract java.util.Optional<dev.distributedlock.LockHolder> findHolder(dev.distributedlock.LockKey);
  public default boolean revokeGrant(dev.distributedlock.LockKey, long);
  public default java.util.List<dev.distributedlock.Deadlock> deadlocks();
  public default java.util.List<dev.distributedlock.StoredLock> stored(dev.distributedlock.LockKey, int);
  public default java.util.Map<java.lang.String, java.lang.Long> overdue();
}

public final class dev.distributedlock.LockMonitor$Held extends java.lang.Record {
  public dev.distributedlock.LockKey key();
  public dev.distributedlock.LockMonitor$Held(java.lang.String, dev.distributedlock.LockKey, long, dev.distributedlock.LockMonitor$State, java.lang.String, java.time.Duration, java.time.Duration, int);
  public dev.distributedlock.LockMonitor$State state();
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public int maxHolders();
  public java.lang.String mode();
  public java.lang.String name();
  public java.lang.String thread();
  public java.time.Duration heldFor();
  public java.time.Duration remaining();
  public long token();
}

public final class dev.distributedlock.LockMonitor$State extends java.lang.Enum<dev.distributedlock.LockMonitor$State> {
  public static dev.distributedlock.LockMonitor$State valueOf(java.lang.String);
  public static dev.distributedlock.LockMonitor$State[] values();
  public static final dev.distributedlock.LockMonitor$State HELD;
  public static final dev.distributedlock.LockMonitor$State LOST;
  public static final dev.distributedlock.LockMonitor$State SUSPECT;
}

public final class dev.distributedlock.LockMonitor$Waiting extends java.lang.Record {
  public dev.distributedlock.LockKey key();
  public dev.distributedlock.LockMonitor$Waiting(java.lang.String, dev.distributedlock.LockKey, java.lang.String, java.time.Duration);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.lang.String name();
  public java.lang.String thread();
  public java.time.Duration waitingFor();
}

public interface dev.distributedlock.LockOperations {
  public abstract <T, X extends java.lang.Throwable> T execute(dev.distributedlock.LockRequest, dev.distributedlock.LockOperations$Body<T, X>) throws X;
  public abstract <T, X extends java.lang.Throwable> java.util.Optional<T> tryExecute(dev.distributedlock.LockRequest, dev.distributedlock.LockOperations$Body<T, X>) throws X;
  public default <T> T execute(dev.distributedlock.LockRequest, dev.distributedlock.LockOperations$ThrowingBody<T>);
  public default <T> java.util.Optional<T> tryExecute(dev.distributedlock.LockRequest, dev.distributedlock.LockOperations$ThrowingBody<T>);
  public default <X extends java.lang.Throwable> boolean tryRun(dev.distributedlock.LockRequest, dev.distributedlock.LockOperations$Action<X>) throws X;
  public default <X extends java.lang.Throwable> void run(dev.distributedlock.LockRequest, dev.distributedlock.LockOperations$Action<X>) throws X;
  public default boolean tryRun(dev.distributedlock.LockRequest, dev.distributedlock.LockOperations$ThrowingAction);
  public default void run(dev.distributedlock.LockRequest, dev.distributedlock.LockOperations$ThrowingAction);
}

public interface dev.distributedlock.LockOperations$Action<X extends java.lang.Throwable> extends dev.distributedlock.LockOperations$ThrowingAction {
  public abstract void run(dev.distributedlock.LockLease) throws X;
}

public interface dev.distributedlock.LockOperations$Body<T, X extends java.lang.Throwable> extends dev.distributedlock.LockOperations$ThrowingBody<T> {
  public abstract T run(dev.distributedlock.LockLease) throws X;
}

public interface dev.distributedlock.LockOperations$ThrowingAction {
  public abstract void run(dev.distributedlock.LockLease) throws java.lang.Throwable;
}

public interface dev.distributedlock.LockOperations$ThrowingBody<T> {
  public abstract T run(dev.distributedlock.LockLease) throws java.lang.Throwable;
}

public final class dev.distributedlock.LockOptions {
  public boolean equals(java.lang.Object);
  public dev.distributedlock.DeclaringMethod declaredBy();
  public dev.distributedlock.LockOptions orElse(dev.distributedlock.LockOptions);
  public dev.distributedlock.LockOptions withWaitLimit(java.time.Duration);
  public int hashCode();
  public java.lang.Boolean renew();
  public java.lang.Integer maxKeys();
  public java.lang.Integer maxWaiting();
  public java.lang.String toString();
  public java.time.Duration holdAtLeast();
  public java.time.Duration leaseTime();
  public java.time.Duration maxHold();
  public java.time.Duration waitTime();
  public java.time.Duration warnAfter();
  public static dev.distributedlock.LockOptions$Builder builder();
  public static final dev.distributedlock.LockOptions NONE;
  public static final java.time.Duration MAX_LEASE;
  public static final java.time.Duration MIN_LEASE;
}

public final class dev.distributedlock.LockOptions$Builder {
  public dev.distributedlock.LockOptions build();
  public dev.distributedlock.LockOptions$Builder declaredBy(dev.distributedlock.DeclaringMethod);
  public dev.distributedlock.LockOptions$Builder holdAtLeast(java.time.Duration);
  public dev.distributedlock.LockOptions$Builder leaseTime(java.time.Duration);
  public dev.distributedlock.LockOptions$Builder maxHold(java.time.Duration);
  public dev.distributedlock.LockOptions$Builder maxKeys(java.lang.Integer);
  public dev.distributedlock.LockOptions$Builder maxWaiting(java.lang.Integer);
  public dev.distributedlock.LockOptions$Builder renew(java.lang.Boolean);
  public dev.distributedlock.LockOptions$Builder waitTime(java.time.Duration);
  public dev.distributedlock.LockOptions$Builder warnAfter(java.time.Duration);
}

public interface dev.distributedlock.LockRegistry {
  public abstract dev.distributedlock.LockLease acquire(dev.distributedlock.LockRequest);
  public abstract java.util.Optional<dev.distributedlock.LockLease> tryAcquire(dev.distributedlock.LockRequest);
  public abstract java.util.concurrent.CompletionStage<dev.distributedlock.LockLease> acquireAsync(dev.distributedlock.LockRequest);
  public default dev.distributedlock.LockLease acquire(dev.distributedlock.LockRequest, java.time.Duration);
  public default dev.distributedlock.LockLeases acquireAll(java.util.List<dev.distributedlock.LockRequest>);
  public default java.util.concurrent.CompletionStage<dev.distributedlock.LockLease> acquireAsync(dev.distributedlock.LockRequest, java.time.Duration);
  public default java.util.concurrent.CompletionStage<dev.distributedlock.LockLeases> acquireAllAsync(java.util.List<dev.distributedlock.LockRequest>);
  public default void requireSupport(dev.distributedlock.LockRequest);
}

public final class dev.distributedlock.LockRequest {
  public boolean equals(java.lang.Object);
  public boolean fair();
  public dev.distributedlock.LockKey key();
  public dev.distributedlock.LockOptions options();
  public dev.distributedlock.LockRequest fair(boolean);
  public dev.distributedlock.LockRequest holdAtLeast(java.time.Duration);
  public dev.distributedlock.LockRequest leaseTime(java.time.Duration);
  public dev.distributedlock.LockRequest maxHold(java.time.Duration);
  public dev.distributedlock.LockRequest permits(int);
  public dev.distributedlock.LockRequest renew(boolean);
  public dev.distributedlock.LockRequest shared();
  public dev.distributedlock.LockRequest waitTime(java.time.Duration);
  public dev.distributedlock.LockRequest warnAfter(java.time.Duration);
  public dev.distributedlock.LockRequest withOptions(dev.distributedlock.LockOptions);
  public dev.distributedlock.LockRequest(java.lang.String, dev.distributedlock.LockKey, dev.distributedlock.LockOptions);
  public int hashCode();
  public int maxHolders();
  public java.lang.String mode();
  public java.lang.String name();
  public java.lang.String toString();
  public static dev.distributedlock.LockRequest of(java.lang.String, java.lang.Object...);
  public static final int SHARED = 2147483647;
}

public final class dev.distributedlock.LockSettings {
  public dev.distributedlock.LockOptions configured(java.lang.String);
  public dev.distributedlock.LockOptions resolve(java.lang.String, dev.distributedlock.LockOptions);
  public dev.distributedlock.LockSettings orElse(dev.distributedlock.LockOptions);
  public dev.distributedlock.LockSettings withPermits(java.lang.String, int);
  public dev.distributedlock.LockSettings(dev.distributedlock.LockOptions, java.util.Map<java.lang.String, dev.distributedlock.LockOptions>);
  public int maxHolders(java.lang.String, int);
  public java.lang.Integer permits(java.lang.String);
  public java.util.Map<java.lang.String, dev.distributedlock.LockOptions> overrides();
  public static java.lang.String canonicalName(java.lang.String);
}

public class dev.distributedlock.LockShutdownException extends dev.distributedlock.DistributedLockException {
  public dev.distributedlock.LockShutdownException(java.lang.String);
}

public class dev.distributedlock.LockStoreException extends dev.distributedlock.DistributedLockException {
  public boolean isRetryable();
  public dev.distributedlock.LockStoreException(java.lang.String, java.lang.Throwable, boolean);
  public dev.distributedlock.LockStoreException(java.lang.String, java.lang.Throwable, boolean, java.lang.String);
  public static dev.distributedlock.LockStoreException nonRetryable(java.lang.String);
  public static dev.distributedlock.LockStoreException nonRetryable(java.lang.String, java.lang.Throwable);
  public static dev.distributedlock.LockStoreException retryable(java.lang.String);
  public static dev.distributedlock.LockStoreException retryable(java.lang.String, java.lang.Throwable);
}

public class dev.distributedlock.StaleTokenException extends dev.distributedlock.DistributedLockException {
  public dev.distributedlock.StaleTokenException(java.lang.String, java.lang.String, long, java.lang.Long);
  public java.util.OptionalLong seenToken();
  public long presentedToken();
}

public final class dev.distributedlock.StoredLock extends java.lang.Record {
  public dev.distributedlock.LockKey key();
  public dev.distributedlock.StoredLock(dev.distributedlock.LockKey, java.util.List<dev.distributedlock.LockHolder>, java.util.List<java.lang.String>);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.util.List<dev.distributedlock.LockHolder> holders();
  public java.util.List<java.lang.String> waiters();
  public static final int MAX_ENTRIES = 100;
}

public interface dev.distributedlock.Ticker {
  public abstract long nanos();
  public static dev.distributedlock.Ticker system();
}

public class dev.distributedlock.TooManyWaitersException extends dev.distributedlock.LockBusyException {
  public dev.distributedlock.TooManyWaitersException(java.lang.String, java.lang.String);
}

public interface dev.distributedlock.annotation.DistributedLock extends java.lang.annotation.Annotation {
  public abstract boolean fair();
  public abstract boolean inTransaction();
  public abstract dev.distributedlock.annotation.LockMode mode();
  public abstract dev.distributedlock.annotation.WhenBusy whenBusy();
  public abstract int maxWaiting();
  public abstract int permits();
  public abstract java.lang.String holdAtLeast();
  public abstract java.lang.String key();
  public abstract java.lang.String leaseTime();
  public abstract java.lang.String maxHold();
  public abstract java.lang.String name();
  public abstract java.lang.String value();
  public abstract java.lang.String waitTime();
  public abstract java.lang.String warnAfter();
}

public interface dev.distributedlock.annotation.DistributedLocks extends java.lang.annotation.Annotation {
  public abstract dev.distributedlock.annotation.DistributedLock[] value();
}

public final class dev.distributedlock.annotation.LockMethodRetryPredicate implements org.springframework.resilience.retry.MethodRetryPredicate {
  public boolean shouldRetry(java.lang.reflect.Method, java.lang.Throwable);
  public dev.distributedlock.annotation.LockMethodRetryPredicate();
}

public final class dev.distributedlock.annotation.LockMode extends java.lang.Enum<dev.distributedlock.annotation.LockMode> {
  public static dev.distributedlock.annotation.LockMode valueOf(java.lang.String);
  public static dev.distributedlock.annotation.LockMode[] values();
  public static final dev.distributedlock.annotation.LockMode EXCLUSIVE;
  public static final dev.distributedlock.annotation.LockMode SHARED;
}

public interface dev.distributedlock.annotation.ScheduledLock extends java.lang.annotation.Annotation {
  public abstract java.lang.String holdAtLeast();
  public abstract java.lang.String leaseTime();
  public abstract java.lang.String maxHold();
  public abstract java.lang.String name();
  public abstract java.lang.String warnAfter();
}

public final class dev.distributedlock.annotation.WhenBusy extends java.lang.Enum<dev.distributedlock.annotation.WhenBusy> {
  public static dev.distributedlock.annotation.WhenBusy valueOf(java.lang.String);
  public static dev.distributedlock.annotation.WhenBusy[] values();
  public static final dev.distributedlock.annotation.WhenBusy SKIP;
  public static final dev.distributedlock.annotation.WhenBusy THROW;
}

public final class dev.distributedlock.engine.DefaultLockRegistry implements dev.distributedlock.LockRegistry,dev.distributedlock.LockMonitor,dev.distributedlock.internal.call.LockSequence$Factory,java.lang.AutoCloseable {
  public boolean revokeGrant(dev.distributedlock.LockKey, long);
  public dev.distributedlock.LockLease acquire(dev.distributedlock.LockRequest);
  public dev.distributedlock.LockLease acquire(dev.distributedlock.LockRequest, java.time.Duration);
  public dev.distributedlock.internal.call.LockSequence sequence(java.util.List<dev.distributedlock.LockRequest>);
  public java.util.List<dev.distributedlock.Deadlock> deadlocks();
  public java.util.List<dev.distributedlock.LockMonitor$Held> held();
  public java.util.List<dev.distributedlock.LockMonitor$Waiting> waiting();
  public java.util.List<dev.distributedlock.StoredLock> stored(dev.distributedlock.LockKey, int);
  public java.util.Map<java.lang.String, java.lang.Long> overdue();
  public java.util.Optional<dev.distributedlock.LockHolder> findHolder(dev.distributedlock.LockKey);
  public java.util.Optional<dev.distributedlock.LockLease> tryAcquire(dev.distributedlock.LockRequest);
  public java.util.concurrent.CompletionStage<dev.distributedlock.LockLease> acquireAsync(dev.distributedlock.LockRequest);
  public java.util.concurrent.CompletionStage<dev.distributedlock.LockLease> acquireAsync(dev.distributedlock.LockRequest, java.time.Duration);
  public static dev.distributedlock.engine.LockRegistryBuilder builder(dev.distributedlock.store.LockStore);
  public void awaitHolders();
  public void close();
  public void requireSupport(dev.distributedlock.LockRequest);
}

public final class dev.distributedlock.engine.LockRegistryBuilder {
  public dev.distributedlock.engine.DefaultLockRegistry build();
  public dev.distributedlock.engine.LockRegistryBuilder asynchronousRelease(boolean);
  public dev.distributedlock.engine.LockRegistryBuilder commandTimeout(java.time.Duration);
  public dev.distributedlock.engine.LockRegistryBuilder deadlockDetection(dev.distributedlock.DeadlockDetection);
  public dev.distributedlock.engine.LockRegistryBuilder handOver(int, java.time.Duration);
  public dev.distributedlock.engine.LockRegistryBuilder heldPools(java.util.function.Supplier<dev.distributedlock.internal.hook.HeldPool>);
  public dev.distributedlock.engine.LockRegistryBuilder instance(java.lang.String);
  public dev.distributedlock.engine.LockRegistryBuilder keys(dev.distributedlock.LockKeyDisplay);
  public dev.distributedlock.engine.LockRegistryBuilder listener(dev.distributedlock.LockListener);
  public dev.distributedlock.engine.LockRegistryBuilder mdc(boolean);
  public dev.distributedlock.engine.LockRegistryBuilder requestThreads(dev.distributedlock.internal.hook.RequestThreads$Lookup);
  public dev.distributedlock.engine.LockRegistryBuilder settings(dev.distributedlock.LockSettings);
  public dev.distributedlock.engine.LockRegistryBuilder shutdownTimeout(java.time.Duration);
  public dev.distributedlock.engine.LockRegistryBuilder storeName(java.lang.String);
  public dev.distributedlock.engine.LockRegistryBuilder ticker(dev.distributedlock.Ticker);
  public dev.distributedlock.engine.LockRegistryBuilder tracer(dev.distributedlock.internal.hook.LockTracer);
  public static final int MAX_PASSES = 1000;
}

public final class dev.distributedlock.event.LockAcquiredEvent extends java.lang.Record {
  public dev.distributedlock.LockKey key();
  public dev.distributedlock.event.LockAcquiredEvent(java.lang.String, dev.distributedlock.LockKey, long, java.time.Duration);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.lang.String name();
  public java.time.Duration waited();
  public long token();
}

public final class dev.distributedlock.event.LockNotAcquiredEvent extends java.lang.Record {
  public dev.distributedlock.DistributedLockException failure();
  public dev.distributedlock.LockKey key();
  public dev.distributedlock.event.LockNotAcquiredEvent(java.lang.String, dev.distributedlock.LockKey, java.time.Duration, dev.distributedlock.DistributedLockException);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.lang.String name();
  public java.time.Duration waited();
}

public final class dev.distributedlock.event.LockReleasedEvent extends java.lang.Record {
  public boolean confirmed();
  public dev.distributedlock.LockKey key();
  public dev.distributedlock.event.LockReleasedEvent(java.lang.String, dev.distributedlock.LockKey, long, java.time.Duration, boolean);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.lang.String name();
  public java.time.Duration held();
  public long token();
}

public final class dev.distributedlock.event.LockRenewalFailedEvent extends java.lang.Record {
  public dev.distributedlock.LockKey key();
  public dev.distributedlock.event.LockRenewalFailedEvent(java.lang.String, dev.distributedlock.LockKey, long, java.time.Duration, java.lang.Throwable);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.lang.String name();
  public java.lang.Throwable failure();
  public java.time.Duration remaining();
  public long token();
}

public interface dev.distributedlock.fencing.FencingGuard {
  public abstract void check(dev.distributedlock.fencing.FencingToken);
  public default void check();
  public default void check(dev.distributedlock.LockRequest, long);
  public default void checkAll();
}

public final class dev.distributedlock.fencing.FencingToken extends java.lang.Record {
  public dev.distributedlock.LockKey key();
  public dev.distributedlock.StaleTokenException rejectedBy(java.lang.String, long);
  public dev.distributedlock.fencing.FencingToken(java.lang.String, dev.distributedlock.LockKey, long);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.lang.String lockName();
  public long value();
  public static dev.distributedlock.fencing.FencingToken current();
  public static dev.distributedlock.fencing.FencingToken current(java.lang.String);
  public static dev.distributedlock.fencing.FencingToken of(dev.distributedlock.LockLease);
  public static final java.util.Comparator<dev.distributedlock.fencing.FencingToken> CANONICAL_ORDER;
  public static java.util.List<dev.distributedlock.fencing.FencingToken> all();
  public static java.util.Optional<dev.distributedlock.fencing.FencingToken> find();
  public void ensureWritten(int);
}

public final class dev.distributedlock.fencing.jdbc.JdbcFencingGuard implements dev.distributedlock.fencing.FencingGuard {
  public dev.distributedlock.fencing.jdbc.JdbcFencingGuard(javax.sql.DataSource);
  public dev.distributedlock.fencing.jdbc.JdbcFencingGuard(javax.sql.DataSource, java.lang.String);
  public javax.sql.DataSource dataSource();
  public static final java.lang.String DEFAULT_TABLE = "distributed_lock_fence";
  public void check(dev.distributedlock.fencing.FencingToken);
  public void verifyKey() throws java.sql.SQLException;
}

public final class dev.distributedlock.idempotency.IdempotencyMismatchException extends dev.distributedlock.DistributedLockException {
  public boolean isTemporary();
}

public interface dev.distributedlock.idempotency.Idempotent extends java.lang.annotation.Annotation {
  public abstract java.lang.String key();
  public abstract java.lang.String name();
  public abstract java.lang.String retention();
  public abstract java.lang.String waitTime();
  public abstract java.lang.String[] ignore();
}

public final class dev.distributedlock.idempotency.ResultNotReplayableException extends dev.distributedlock.DistributedLockException {
  public boolean isTemporary();
}

public interface dev.distributedlock.internal.call.LockSequence$Factory {
  public abstract dev.distributedlock.internal.call.LockSequence sequence(java.util.List<dev.distributedlock.LockRequest>);
}

public final class dev.distributedlock.kotlin.BlockingLocksKt {
  public static final <T> T withLock(dev.distributedlock.LockOperations, dev.distributedlock.LockRequest, kotlin.jvm.functions.Function1<? super dev.distributedlock.LockLease, ? extends T>);
}

public final class dev.distributedlock.kotlin.CoroutineLocksKt {
  public static final <T> java.lang.Object withLock(dev.distributedlock.LockRegistry, dev.distributedlock.LockRequest, kotlin.jvm.functions.Function2<? super dev.distributedlock.LockLease, ? super kotlin.coroutines.Continuation<? super T>, ? extends java.lang.Object>, kotlin.coroutines.Continuation<? super T>);
}

public final class dev.distributedlock.leader.LeaderElection implements java.lang.AutoCloseable {
  public boolean isLeader();
  public dev.distributedlock.leader.LeaderElection onChange(java.util.function.Consumer<dev.distributedlock.leader.LeadershipEvent>);
  public dev.distributedlock.leader.LeaderElection(dev.distributedlock.LockRegistry, java.lang.String);
  public java.lang.String name();
  public java.util.Optional<dev.distributedlock.LockContext$Scope> attach();
  public java.util.OptionalLong term();
  public void close();
  public void listenerFailed(java.lang.Throwable);
  public void start();
  public void stepDown();
}

public final class dev.distributedlock.leader.LeadershipEvent extends java.lang.Record {
  public boolean leads();
  public dev.distributedlock.leader.LeadershipEvent(java.lang.String, long, boolean);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.lang.String election();
  public long term();
}

public final class dev.distributedlock.reactive.ReactiveLockContext {
  public static java.util.List<dev.distributedlock.LockLease> leases(reactor.util.context.ContextView);
  public static reactor.util.context.Context put(reactor.util.context.Context, java.util.List<dev.distributedlock.LockLease>);
}

public final class dev.distributedlock.store.AcquireCommand extends java.lang.Record {
  public boolean renewed();
  public boolean waiting();
  public dev.distributedlock.LockKey key();
  public dev.distributedlock.store.AcquireCommand(dev.distributedlock.LockKey, java.lang.String, java.lang.String, java.time.Duration, boolean);
  public dev.distributedlock.store.AcquireCommand(dev.distributedlock.LockKey, java.lang.String, java.lang.String, java.time.Duration, boolean, int, int);
  public dev.distributedlock.store.AcquireCommand(dev.distributedlock.LockKey, java.lang.String, java.lang.String, java.time.Duration, boolean, int, int, long);
  public dev.distributedlock.store.AcquireCommand(dev.distributedlock.LockKey, java.lang.String, java.lang.String, java.time.Duration, boolean, int, int, long, java.lang.String);
  public dev.distributedlock.store.AcquireCommand(dev.distributedlock.LockKey, java.lang.String, java.lang.String, java.time.Duration, boolean, int, int, long, java.lang.String, boolean);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public int maxHolders();
  public int tokens();
  public java.lang.String instance();
  public java.lang.String name();
  public java.lang.String owner();
  public java.time.Duration lease();
  public long tokenFloor();
}

public interface dev.distributedlock.store.AcquireResult {
}

public final class dev.distributedlock.store.AcquireResult$Acquired extends java.lang.Record implements dev.distributedlock.store.AcquireResult {
  public boolean contested();
  public dev.distributedlock.store.AcquireResult$Acquired(long, long);
  public dev.distributedlock.store.AcquireResult$Acquired(long, long, boolean);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public long lastToken();
  public long token();
}

public final class dev.distributedlock.store.AcquireResult$Denied extends java.lang.Record implements dev.distributedlock.store.AcquireResult {
  public dev.distributedlock.LockHolder holder();
  public dev.distributedlock.store.AcquireResult$Denied(dev.distributedlock.LockHolder);
  public dev.distributedlock.store.AcquireResult$Denied(dev.distributedlock.LockHolder, long);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public long lastToken();
}

public final class dev.distributedlock.store.BlockingCalls implements java.lang.AutoCloseable {
  public <T> java.util.concurrent.CompletionStage<T> call(java.util.concurrent.Callable<T>);
  public dev.distributedlock.store.BlockingCalls(java.lang.String, int, int, java.util.function.Function<java.lang.Exception, dev.distributedlock.LockStoreException>);
  public void close();
}

public abstract class dev.distributedlock.store.CommandDeadline {
  protected dev.distributedlock.store.CommandDeadline();
  public abstract boolean hasPassed();
  public final <T> T applyTo(java.util.function.Supplier<T>);
  public static dev.distributedlock.LockStoreException exceeded();
  public static dev.distributedlock.store.CommandDeadline current();
  public static final dev.distributedlock.store.CommandDeadline NONE;
  public void postponed(dev.distributedlock.LockStoreException);
}

public class dev.distributedlock.store.DelegatingLockStore implements dev.distributedlock.store.LockStore {
  protected dev.distributedlock.store.DelegatingLockStore(dev.distributedlock.store.LockStore);
  protected final dev.distributedlock.store.LockStore delegate();
  public dev.distributedlock.store.LockStore$Subscription addLossListener(dev.distributedlock.store.StoreListener);
  public dev.distributedlock.store.LockStore$Subscription subscribe(dev.distributedlock.store.StoreListener);
  public dev.distributedlock.store.StoreSleep sleepState();
  public dev.distributedlock.store.StoreTraits traits();
  public java.lang.String describeLoad();
  public java.lang.String name();
  public java.util.List<java.util.concurrent.CompletionStage<java.lang.Boolean>> renewAll(java.util.List<dev.distributedlock.store.RenewCommand>);
  public java.util.concurrent.CompletionStage<dev.distributedlock.store.AcquireResult> acquire(dev.distributedlock.store.AcquireCommand);
  public java.util.concurrent.CompletionStage<dev.distributedlock.store.LockStore$Exchange> exchange(java.lang.String, long, dev.distributedlock.store.AcquireCommand);
  public java.util.concurrent.CompletionStage<java.lang.Boolean> raiseTokens(dev.distributedlock.LockKey, java.lang.String, long);
  public java.util.concurrent.CompletionStage<java.lang.Boolean> release(dev.distributedlock.LockKey, java.lang.String, long);
  public java.util.concurrent.CompletionStage<java.lang.Boolean> renew(dev.distributedlock.LockKey, java.lang.String, long, java.time.Duration);
  public java.util.concurrent.CompletionStage<java.lang.Boolean> revoke(dev.distributedlock.LockKey, long);
  public java.util.concurrent.CompletionStage<java.lang.Boolean> shorten(dev.distributedlock.LockKey, java.lang.String, java.time.Duration);
  public java.util.concurrent.CompletionStage<java.util.List<dev.distributedlock.StoredLock>> list(dev.distributedlock.LockKey, int);
  public java.util.concurrent.CompletionStage<java.util.Map<java.lang.String, java.lang.Object>> probe();
  public java.util.concurrent.CompletionStage<java.util.Optional<dev.distributedlock.LockHolder>> holder(dev.distributedlock.LockKey);
  public void close();
}

public interface dev.distributedlock.store.LockStore extends java.lang.AutoCloseable {
  public abstract java.lang.String name();
  public abstract java.util.concurrent.CompletionStage<dev.distributedlock.store.AcquireResult> acquire(dev.distributedlock.store.AcquireCommand);
  public abstract java.util.concurrent.CompletionStage<java.lang.Boolean> release(dev.distributedlock.LockKey, java.lang.String, long);
  public abstract java.util.concurrent.CompletionStage<java.lang.Boolean> renew(dev.distributedlock.LockKey, java.lang.String, long, java.time.Duration);
  public default dev.distributedlock.store.LockStore withKeyPrefix(java.lang.String);
  public default dev.distributedlock.store.LockStore$Subscription addLossListener(dev.distributedlock.store.StoreListener);
  public default dev.distributedlock.store.LockStore$Subscription subscribe(dev.distributedlock.store.StoreListener);
  public default dev.distributedlock.store.StoreSleep sleepState();
  public default dev.distributedlock.store.StoreTraits traits();
  public default java.lang.String describeLoad();
  public default java.util.List<java.util.concurrent.CompletionStage<java.lang.Boolean>> renewAll(java.util.List<dev.distributedlock.store.RenewCommand>);
  public default java.util.concurrent.CompletionStage<dev.distributedlock.store.LockStore$Exchange> exchange(java.lang.String, long, dev.distributedlock.store.AcquireCommand);
  public default java.util.concurrent.CompletionStage<java.lang.Boolean> raiseTokens(dev.distributedlock.LockKey, java.lang.String, long);
  public default java.util.concurrent.CompletionStage<java.lang.Boolean> release(dev.distributedlock.LockKey, java.lang.String);
  public default java.util.concurrent.CompletionStage<java.lang.Boolean> revoke(dev.distributedlock.LockKey, long);
  public default java.util.concurrent.CompletionStage<java.lang.Boolean> shorten(dev.distributedlock.LockKey, java.lang.String, java.time.Duration);
  public default java.util.concurrent.CompletionStage<java.util.List<dev.distributedlock.StoredLock>> list(dev.distributedlock.LockKey, int);
  public default java.util.concurrent.CompletionStage<java.util.Map<java.lang.String, java.lang.Object>> probe();
  public default java.util.concurrent.CompletionStage<java.util.Optional<dev.distributedlock.LockHolder>> holder(dev.distributedlock.LockKey);
  public default void close();
  public static final java.lang.String DEFAULT_KEY_PREFIX = "lock";
  public static final long ANY_GRANT = 0l;
}

public final class dev.distributedlock.store.LockStore$Exchange extends java.lang.Record {
  public boolean released();
  public dev.distributedlock.store.AcquireResult next();
  public dev.distributedlock.store.LockStore$Exchange(boolean, dev.distributedlock.store.AcquireResult);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
}

public interface dev.distributedlock.store.LockStore$Subscription extends java.lang.AutoCloseable {
  public abstract void close();
}

public final class dev.distributedlock.store.RenewCommand extends java.lang.Record {
  public dev.distributedlock.LockKey key();
  public dev.distributedlock.store.RenewCommand(dev.distributedlock.LockKey, java.lang.String, long, java.time.Duration);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.lang.String owner();
  public java.time.Duration lease();
  public long token();
}

public final class dev.distributedlock.store.StoreFeature extends java.lang.Enum<dev.distributedlock.store.StoreFeature> {
  public static dev.distributedlock.store.StoreFeature valueOf(java.lang.String);
  public static dev.distributedlock.store.StoreFeature[] values();
  public static final dev.distributedlock.store.StoreFeature ADMINISTRATION;
  public static final dev.distributedlock.store.StoreFeature EXPENSIVE_QUEUE;
  public static final dev.distributedlock.store.StoreFeature HOLDER;
  public static final dev.distributedlock.store.StoreFeature KEY_PREFIX;
  public static final dev.distributedlock.store.StoreFeature LOSSES;
  public static final dev.distributedlock.store.StoreFeature PERMITS;
  public static final dev.distributedlock.store.StoreFeature PROBE;
  public static final dev.distributedlock.store.StoreFeature QUEUE;
  public static final dev.distributedlock.store.StoreFeature REVOCATION;
  public static final dev.distributedlock.store.StoreFeature SHARED;
  public static final dev.distributedlock.store.StoreFeature SIGNALS;
  public static final dev.distributedlock.store.StoreFeature TOKEN_FLOOR;
}

public interface dev.distributedlock.store.StoreListener {
  public default void granted(dev.distributedlock.store.StoreListener$Grant);
  public default void lost(dev.distributedlock.LockKey, java.lang.String);
  public default void mayBeFree(dev.distributedlock.LockKey);
  public default void resumed();
  public default void revoked(dev.distributedlock.LockKey, java.lang.String);
}

public final class dev.distributedlock.store.StoreListener$Grant extends java.lang.Record {
  public dev.distributedlock.LockKey key();
  public dev.distributedlock.store.AcquireResult$Acquired acquired();
  public dev.distributedlock.store.StoreListener$Grant(dev.distributedlock.LockKey, java.lang.String, dev.distributedlock.store.AcquireResult$Acquired, java.time.Duration);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.lang.String owner();
  public java.time.Duration lease();
}

public final class dev.distributedlock.store.StoreTraits extends java.lang.Record {
  public boolean has(dev.distributedlock.store.StoreFeature);
  public dev.distributedlock.store.StoreTraits(java.util.Set<dev.distributedlock.store.StoreFeature>, java.time.Duration, java.time.Duration, java.time.Duration, java.time.Duration);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.time.Duration commandTimeout();
  public java.time.Duration defaultLease();
  public java.time.Duration maxLease();
  public java.time.Duration minLease();
  public java.util.Set<dev.distributedlock.store.StoreFeature> features();
  public static dev.distributedlock.store.StoreTraits common(java.util.Collection<? extends dev.distributedlock.store.LockStore>, dev.distributedlock.store.StoreFeature...);
  public static dev.distributedlock.store.StoreTraits of(dev.distributedlock.store.StoreFeature...);
  public static dev.distributedlock.store.StoreTraits$Builder builder();
  public static final dev.distributedlock.store.StoreTraits PLAIN;
  public static final java.time.Duration UNLIMITED;
}

public final class dev.distributedlock.store.StoreTraits$Builder {
  public dev.distributedlock.store.StoreTraits build();
  public dev.distributedlock.store.StoreTraits$Builder commandTimeout(java.time.Duration);
  public dev.distributedlock.store.StoreTraits$Builder defaultLease(java.time.Duration);
  public dev.distributedlock.store.StoreTraits$Builder leases(java.time.Duration, java.time.Duration);
  public dev.distributedlock.store.StoreTraits$Builder with(dev.distributedlock.store.StoreFeature...);
}

public final class dev.distributedlock.store.cassandra.CassandraLockStore extends dev.distributedlock.store.record.RecordLockStore {
  public dev.distributedlock.store.cassandra.CassandraLockStore(com.datastax.oss.driver.api.core.CqlSession);
  public dev.distributedlock.store.cassandra.CassandraLockStore(com.datastax.oss.driver.api.core.CqlSession, dev.distributedlock.store.cassandra.CassandraLockStoreOptions);
  public static dev.distributedlock.store.cassandra.CassandraLockStore$Problem problem(java.lang.Throwable);
  public static final java.lang.String NAME = "cassandra";
  public static java.lang.String schema(java.lang.String);
  public void createTable();
}

public final class dev.distributedlock.store.cassandra.CassandraLockStore$Problem extends java.lang.Enum<dev.distributedlock.store.cassandra.CassandraLockStore$Problem> {
  public static dev.distributedlock.store.cassandra.CassandraLockStore$Problem valueOf(java.lang.String);
  public static dev.distributedlock.store.cassandra.CassandraLockStore$Problem[] values();
  public static final dev.distributedlock.store.cassandra.CassandraLockStore$Problem NO_KEYSPACE;
  public static final dev.distributedlock.store.cassandra.CassandraLockStore$Problem NO_PERMISSION;
  public static final dev.distributedlock.store.cassandra.CassandraLockStore$Problem NO_TABLE;
  public static final dev.distributedlock.store.cassandra.CassandraLockStore$Problem OTHER_TABLE;
  public static final dev.distributedlock.store.cassandra.CassandraLockStore$Problem PASSING;
  public static final dev.distributedlock.store.cassandra.CassandraLockStore$Problem UNFIT_SERVER;
}

public final class dev.distributedlock.store.cassandra.CassandraLockStoreOptions extends java.lang.Record {
  public boolean localDatacenter();
  public dev.distributedlock.store.cassandra.CassandraLockStoreOptions withCommandTimeout(java.time.Duration);
  public dev.distributedlock.store.cassandra.CassandraLockStoreOptions withLocalDatacenter(boolean);
  public dev.distributedlock.store.cassandra.CassandraLockStoreOptions withTable(java.lang.String);
  public dev.distributedlock.store.cassandra.CassandraLockStoreOptions(java.lang.String, boolean, java.time.Duration);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.lang.String table();
  public java.time.Duration commandTimeout();
  public static dev.distributedlock.store.cassandra.CassandraLockStoreOptions defaults();
  public static final java.lang.String DEFAULT_TABLE = "distributed_lock";
}

public final class dev.distributedlock.store.consul.ConsulLockStore extends dev.distributedlock.store.record.RecordLockStore {
  public dev.distributedlock.store.LockStore withKeyPrefix(java.lang.String);
  public dev.distributedlock.store.consul.ConsulLockStore withKeyPrefix(java.lang.String);
  public dev.distributedlock.store.consul.ConsulLockStore(java.net.URI, java.lang.String, java.net.http.HttpClient$Builder, dev.distributedlock.store.consul.ConsulLockStoreOptions);
}

public final class dev.distributedlock.store.consul.ConsulLockStoreOptions extends java.lang.Record {
  public dev.distributedlock.store.consul.ConsulLockStoreOptions(java.lang.String, java.lang.String, java.time.Duration, long);
  public dev.distributedlock.store.consul.ConsulLockStoreOptions(java.lang.String, java.time.Duration, long);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.lang.String keyPrefix();
  public java.lang.String path();
  public java.lang.String prefix();
  public java.time.Duration commandTimeout();
  public long tokenOffset();
  public static dev.distributedlock.store.consul.ConsulLockStoreOptions defaults();
  public static java.lang.String escaped(java.lang.String);
}

public final class dev.distributedlock.store.etcd.EtcdLockStore extends dev.distributedlock.store.record.RecordLockStore {
  public dev.distributedlock.store.LockStore withKeyPrefix(java.lang.String);
  public dev.distributedlock.store.etcd.EtcdLockStore withKeyPrefix(java.lang.String);
  public dev.distributedlock.store.etcd.EtcdLockStore(io.etcd.jetcd.Client);
  public dev.distributedlock.store.etcd.EtcdLockStore(io.etcd.jetcd.Client, dev.distributedlock.store.etcd.EtcdLockStoreOptions);
  public static final java.lang.String NAME = "etcd";
}

public final class dev.distributedlock.store.etcd.EtcdLockStoreOptions extends java.lang.Record {
  public dev.distributedlock.store.etcd.EtcdLockStoreOptions withCommandTimeout(java.time.Duration);
  public dev.distributedlock.store.etcd.EtcdLockStoreOptions withPrefix(java.lang.String);
  public dev.distributedlock.store.etcd.EtcdLockStoreOptions withTokenOffset(long);
  public dev.distributedlock.store.etcd.EtcdLockStoreOptions(java.lang.String, java.lang.String, java.time.Duration, long);
  public dev.distributedlock.store.etcd.EtcdLockStoreOptions(java.lang.String, java.time.Duration, long);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.lang.String keyPrefix();
  public java.lang.String path();
  public java.lang.String prefix();
  public java.time.Duration commandTimeout();
  public long tokenOffset();
  public static dev.distributedlock.store.etcd.EtcdLockStoreOptions defaults();
  public static final java.lang.String DEFAULT_PREFIX = "/distributed-lock";
}

public final class dev.distributedlock.store.jdbc.JdbcLockStore implements dev.distributedlock.store.LockStore {
  public dev.distributedlock.store.LockStore$Subscription subscribe(dev.distributedlock.store.StoreListener);
  public dev.distributedlock.store.StoreSleep sleepState();
  public dev.distributedlock.store.StoreTraits traits();
  public dev.distributedlock.store.jdbc.JdbcLockStore(javax.sql.DataSource);
  public dev.distributedlock.store.jdbc.JdbcLockStore(javax.sql.DataSource, dev.distributedlock.store.jdbc.JdbcLockStoreOptions);
  public java.lang.String describeLoad();
  public java.lang.String name();
  public java.util.List<java.util.concurrent.CompletionStage<java.lang.Boolean>> renewAll(java.util.List<dev.distributedlock.store.RenewCommand>);
  public java.util.concurrent.CompletionStage<dev.distributedlock.store.AcquireResult> acquire(dev.distributedlock.store.AcquireCommand);
  public java.util.concurrent.CompletionStage<dev.distributedlock.store.LockStore$Exchange> exchange(java.lang.String, long, dev.distributedlock.store.AcquireCommand);
  public java.util.concurrent.CompletionStage<java.lang.Boolean> release(dev.distributedlock.LockKey, java.lang.String, long);
  public java.util.concurrent.CompletionStage<java.lang.Boolean> renew(dev.distributedlock.LockKey, java.lang.String, long, java.time.Duration);
  public java.util.concurrent.CompletionStage<java.lang.Boolean> revoke(dev.distributedlock.LockKey, long);
  public java.util.concurrent.CompletionStage<java.lang.Boolean> shorten(dev.distributedlock.LockKey, java.lang.String, java.time.Duration);
  public java.util.concurrent.CompletionStage<java.util.List<dev.distributedlock.StoredLock>> list(dev.distributedlock.LockKey, int);
  public java.util.concurrent.CompletionStage<java.util.Map<java.lang.String, java.lang.Object>> probe();
  public java.util.concurrent.CompletionStage<java.util.Optional<dev.distributedlock.LockHolder>> holder(dev.distributedlock.LockKey);
  public static final java.lang.String NAME = "jdbc";
  public static java.lang.String nextStep(java.lang.Throwable);
  public void close();
  public void createTable();
  public void resume();
  public void suspend();
}

public final class dev.distributedlock.store.jdbc.JdbcLockStoreOptions extends java.lang.Record {
  public boolean notifications();
  public dev.distributedlock.store.jdbc.JdbcLockStoreOptions(java.lang.String, java.lang.String, int, java.time.Duration, java.time.Duration, java.time.Duration, boolean);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public int connections();
  public int workers();
  public java.lang.String dialect();
  public java.lang.String table();
  public java.time.Duration commandTimeout();
  public java.time.Duration pollInterval();
  public java.time.Duration purgeAfter();
  public static dev.distributedlock.store.jdbc.JdbcLockStoreOptions defaults();
  public static dev.distributedlock.store.jdbc.JdbcLockStoreOptions$Builder builder();
  public static final java.lang.String DEFAULT_TABLE = "distributed_lock";
}

public final class dev.distributedlock.store.jdbc.JdbcLockStoreOptions$Builder {
  public dev.distributedlock.store.jdbc.JdbcLockStoreOptions build();
  public dev.distributedlock.store.jdbc.JdbcLockStoreOptions$Builder commandTimeout(java.time.Duration);
  public dev.distributedlock.store.jdbc.JdbcLockStoreOptions$Builder dialect(java.lang.String);
  public dev.distributedlock.store.jdbc.JdbcLockStoreOptions$Builder notifications(boolean);
  public dev.distributedlock.store.jdbc.JdbcLockStoreOptions$Builder pollInterval(java.time.Duration);
  public dev.distributedlock.store.jdbc.JdbcLockStoreOptions$Builder purgeAfter(java.time.Duration);
  public dev.distributedlock.store.jdbc.JdbcLockStoreOptions$Builder table(java.lang.String);
  public dev.distributedlock.store.jdbc.JdbcLockStoreOptions$Builder workers(int);
}

public final class dev.distributedlock.store.kafka.KafkaLockStore extends dev.distributedlock.store.log.LogLockStore {
  public dev.distributedlock.store.kafka.KafkaLockStore(java.util.Map<java.lang.String, java.lang.Object>, dev.distributedlock.store.kafka.KafkaLockStoreOptions);
  public static final java.lang.String NAME = "kafka";
}

public final class dev.distributedlock.store.kafka.KafkaLockStoreOptions extends java.lang.Record {
  public boolean createTopics();
  public dev.distributedlock.store.kafka.KafkaLockStoreOptions creatingTopics(int);
  public dev.distributedlock.store.kafka.KafkaLockStoreOptions withResponseTimeout(java.time.Duration);
  public dev.distributedlock.store.kafka.KafkaLockStoreOptions withTopic(java.lang.String, int);
  public dev.distributedlock.store.kafka.KafkaLockStoreOptions(java.lang.String, int, boolean, short, java.time.Duration);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public int partitions();
  public java.lang.String topic();
  public java.time.Duration responseTimeout();
  public short replicationFactor();
  public static dev.distributedlock.store.kafka.KafkaLockStoreOptions defaults();
}

public final class dev.distributedlock.store.kubernetes.KubernetesLockStore extends dev.distributedlock.store.record.RecordLockStore {
  public dev.distributedlock.store.LockStore withKeyPrefix(java.lang.String);
  public dev.distributedlock.store.kubernetes.KubernetesLockStore withKeyPrefix(java.lang.String);
  public dev.distributedlock.store.kubernetes.KubernetesLockStore(java.net.URI, java.util.function.Supplier<java.lang.String>, java.net.http.HttpClient$Builder, dev.distributedlock.store.kubernetes.KubernetesLockStoreOptions);
}

public final class dev.distributedlock.store.kubernetes.KubernetesLockStoreOptions extends java.lang.Record {
  public dev.distributedlock.store.kubernetes.KubernetesLockStoreOptions(java.lang.String, java.lang.String, java.time.Duration, long);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.lang.String namespace();
  public java.lang.String prefix();
  public java.time.Duration commandTimeout();
  public long tokenOffset();
  public static dev.distributedlock.store.kubernetes.KubernetesLockStoreOptions defaults(java.lang.String);
}

public class dev.distributedlock.store.log.LogLockStore implements dev.distributedlock.store.LockStore {
  public dev.distributedlock.store.log.LogLockStore(java.lang.String, dev.distributedlock.store.log.ReplicatedLog, java.time.Duration);
  public final dev.distributedlock.store.LockStore$Subscription subscribe(dev.distributedlock.store.StoreListener);
  public final dev.distributedlock.store.StoreTraits traits();
  public final java.lang.String name();
  public final java.util.List<java.util.concurrent.CompletionStage<java.lang.Boolean>> renewAll(java.util.List<dev.distributedlock.store.RenewCommand>);
  public final java.util.concurrent.CompletionStage<dev.distributedlock.store.AcquireResult> acquire(dev.distributedlock.store.AcquireCommand);
  public final java.util.concurrent.CompletionStage<dev.distributedlock.store.LockStore$Exchange> exchange(java.lang.String, long, dev.distributedlock.store.AcquireCommand);
  public final java.util.concurrent.CompletionStage<java.lang.Boolean> release(dev.distributedlock.LockKey, java.lang.String, long);
  public final java.util.concurrent.CompletionStage<java.lang.Boolean> renew(dev.distributedlock.LockKey, java.lang.String, long, java.time.Duration);
  public final java.util.concurrent.CompletionStage<java.lang.Boolean> revoke(dev.distributedlock.LockKey, long);
  public final java.util.concurrent.CompletionStage<java.lang.Boolean> shorten(dev.distributedlock.LockKey, java.lang.String, java.time.Duration);
  public final java.util.concurrent.CompletionStage<java.util.List<dev.distributedlock.StoredLock>> list(dev.distributedlock.LockKey, int);
  public final java.util.concurrent.CompletionStage<java.util.Map<java.lang.String, java.lang.Object>> probe();
  public final java.util.concurrent.CompletionStage<java.util.Optional<dev.distributedlock.LockHolder>> holder(dev.distributedlock.LockKey);
  public final void close();
  public static final java.time.Duration RESPONSE_TIMEOUT;
}

public final class dev.distributedlock.store.memory.InMemoryLockStore implements dev.distributedlock.store.LockStore {
  public dev.distributedlock.store.LockStore withKeyPrefix(java.lang.String);
  public dev.distributedlock.store.LockStore$Subscription subscribe(dev.distributedlock.store.StoreListener);
  public dev.distributedlock.store.StoreTraits traits();
  public dev.distributedlock.store.memory.InMemoryLockStore();
  public dev.distributedlock.store.memory.InMemoryLockStore(dev.distributedlock.Ticker);
  public dev.distributedlock.store.memory.InMemoryLockStore(dev.distributedlock.Ticker, java.time.InstantSource);
  public int size();
  public java.lang.String name();
  public java.util.concurrent.CompletionStage<dev.distributedlock.store.AcquireResult> acquire(dev.distributedlock.store.AcquireCommand);
  public java.util.concurrent.CompletionStage<dev.distributedlock.store.LockStore$Exchange> exchange(java.lang.String, long, dev.distributedlock.store.AcquireCommand);
  public java.util.concurrent.CompletionStage<java.lang.Boolean> release(dev.distributedlock.LockKey, java.lang.String, long);
  public java.util.concurrent.CompletionStage<java.lang.Boolean> renew(dev.distributedlock.LockKey, java.lang.String, long, java.time.Duration);
  public java.util.concurrent.CompletionStage<java.lang.Boolean> revoke(dev.distributedlock.LockKey, long);
  public java.util.concurrent.CompletionStage<java.lang.Boolean> shorten(dev.distributedlock.LockKey, java.lang.String, java.time.Duration);
  public java.util.concurrent.CompletionStage<java.util.List<dev.distributedlock.StoredLock>> list(dev.distributedlock.LockKey, int);
  public java.util.concurrent.CompletionStage<java.util.Map<java.lang.String, java.lang.Object>> probe();
  public java.util.concurrent.CompletionStage<java.util.Optional<dev.distributedlock.LockHolder>> holder(dev.distributedlock.LockKey);
  public static final java.lang.String NAME = "in-memory";
  public void clear();
}

public final class dev.distributedlock.store.mongodb.MongoLockStore extends dev.distributedlock.store.record.RecordLockStore {
  public dev.distributedlock.store.mongodb.MongoLockStore(com.mongodb.client.MongoDatabase);
  public dev.distributedlock.store.mongodb.MongoLockStore(com.mongodb.client.MongoDatabase, java.lang.String, java.time.Duration);
  public static final int MAX_CONNECTIONS = 64;
  public static final java.lang.String DEFAULT_COLLECTION = "distributed_lock";
  public static final java.lang.String NAME = "mongodb";
  public static final java.time.Duration DEFAULT_COMMAND_TIMEOUT;
  public void createIndex();
}

public final class dev.distributedlock.store.rabbitmq.RabbitLockStore extends dev.distributedlock.store.log.LogLockStore {
  public dev.distributedlock.store.rabbitmq.RabbitLockStore(com.rabbitmq.stream.EnvironmentBuilder, dev.distributedlock.store.rabbitmq.RabbitLockStoreOptions);
  public static final java.lang.String NAME = "rabbitmq";
}

public final class dev.distributedlock.store.rabbitmq.RabbitLockStoreOptions extends java.lang.Record {
  public boolean createStreams();
  public dev.distributedlock.store.rabbitmq.RabbitLockStoreOptions withExistingStreams();
  public dev.distributedlock.store.rabbitmq.RabbitLockStoreOptions withResponseTimeout(java.time.Duration);
  public dev.distributedlock.store.rabbitmq.RabbitLockStoreOptions withStream(java.lang.String);
  public dev.distributedlock.store.rabbitmq.RabbitLockStoreOptions(java.lang.String, boolean, java.time.Duration);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.lang.String stream();
  public java.time.Duration responseTimeout();
  public static dev.distributedlock.store.rabbitmq.RabbitLockStoreOptions defaults();
}

public final class dev.distributedlock.store.raft.RaftLockStore extends dev.distributedlock.store.log.LogLockStore {
  public dev.distributedlock.store.raft.RaftLockStore(dev.distributedlock.store.raft.RaftLockStoreOptions);
  public static final java.lang.String NAME = "raft";
}

public final class dev.distributedlock.store.raft.RaftLockStoreOptions extends java.lang.Record {
  public boolean volatileStorage();
  public dev.distributedlock.store.raft.RaftLockStoreOptions$Tls tls();
  public dev.distributedlock.store.raft.RaftLockStoreOptions(java.lang.String, java.util.List<java.lang.String>, java.nio.file.Path, int, boolean, java.lang.String, java.time.Duration, java.time.Duration, dev.distributedlock.store.raft.RaftLockStoreOptions$Tls);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public int voters();
  public java.lang.String bindAddress();
  public java.lang.String id();
  public java.nio.file.Path storage();
  public java.time.Duration electionTimeout();
  public java.time.Duration responseTimeout();
  public java.util.List<java.lang.String> peers();
  public static dev.distributedlock.store.raft.RaftLockStoreOptions$Builder builder(java.lang.String, java.util.List<java.lang.String>, java.nio.file.Path);
}

public final class dev.distributedlock.store.raft.RaftLockStoreOptions$Builder {
  public dev.distributedlock.store.raft.RaftLockStoreOptions build();
  public dev.distributedlock.store.raft.RaftLockStoreOptions$Builder bindAddress(java.lang.String);
  public dev.distributedlock.store.raft.RaftLockStoreOptions$Builder electionTimeout(java.time.Duration);
  public dev.distributedlock.store.raft.RaftLockStoreOptions$Builder responseTimeout(java.time.Duration);
  public dev.distributedlock.store.raft.RaftLockStoreOptions$Builder tls(dev.distributedlock.store.raft.RaftLockStoreOptions$Tls);
  public dev.distributedlock.store.raft.RaftLockStoreOptions$Builder volatileStorage(boolean);
  public dev.distributedlock.store.raft.RaftLockStoreOptions$Builder voters(int);
}

public final class dev.distributedlock.store.raft.RaftLockStoreOptions$Tls extends java.lang.Record {
  public dev.distributedlock.store.raft.RaftLockStoreOptions$Tls(javax.net.ssl.KeyManager, javax.net.ssl.TrustManager);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public javax.net.ssl.KeyManager keys();
  public javax.net.ssl.TrustManager trusted();
}

public class dev.distributedlock.store.record.RecordLockStore implements dev.distributedlock.store.LockStore {
  public dev.distributedlock.store.record.RecordLockStore(java.lang.String, dev.distributedlock.store.record.RecordStore);
  public dev.distributedlock.store.record.RecordLockStore(java.lang.String, dev.distributedlock.store.record.RecordStore, dev.distributedlock.store.StoreTraits$Builder, long);
  public final dev.distributedlock.store.LockStore$Subscription subscribe(dev.distributedlock.store.StoreListener);
  public final dev.distributedlock.store.StoreTraits traits();
  public final java.lang.String name();
  public final java.util.List<java.util.concurrent.CompletionStage<java.lang.Boolean>> renewAll(java.util.List<dev.distributedlock.store.RenewCommand>);
  public final java.util.concurrent.CompletionStage<dev.distributedlock.store.AcquireResult> acquire(dev.distributedlock.store.AcquireCommand);
  public final java.util.concurrent.CompletionStage<dev.distributedlock.store.LockStore$Exchange> exchange(java.lang.String, long, dev.distributedlock.store.AcquireCommand);
  public final java.util.concurrent.CompletionStage<java.lang.Boolean> release(dev.distributedlock.LockKey, java.lang.String, long);
  public final java.util.concurrent.CompletionStage<java.lang.Boolean> renew(dev.distributedlock.LockKey, java.lang.String, long, java.time.Duration);
  public final java.util.concurrent.CompletionStage<java.lang.Boolean> revoke(dev.distributedlock.LockKey, long);
  public final java.util.concurrent.CompletionStage<java.lang.Boolean> shorten(dev.distributedlock.LockKey, java.lang.String, java.time.Duration);
  public final java.util.concurrent.CompletionStage<java.util.List<dev.distributedlock.StoredLock>> list(dev.distributedlock.LockKey, int);
  public final java.util.concurrent.CompletionStage<java.util.Map<java.lang.String, java.lang.Object>> probe();
  public final java.util.concurrent.CompletionStage<java.util.Optional<dev.distributedlock.LockHolder>> holder(dev.distributedlock.LockKey);
  public final void close();
  public static final java.time.Duration DEFAULT_LEASE;
}

public final class dev.distributedlock.store.record.RecordPoll {
  public dev.distributedlock.store.record.RecordPoll(java.util.function.Function<java.util.Set<java.lang.String>, java.util.concurrent.CompletionStage<java.util.Map<java.lang.String, dev.distributedlock.store.record.RecordStore$Stored>>>);
  public synchronized dev.distributedlock.store.LockStore$Subscription watch(dev.distributedlock.LockKey, java.util.function.Consumer<dev.distributedlock.store.record.RecordStore$Stored>);
}

public interface dev.distributedlock.store.record.RecordStore extends java.lang.AutoCloseable {
  public abstract dev.distributedlock.store.LockStore$Subscription watch(dev.distributedlock.LockKey, java.util.function.Consumer<dev.distributedlock.store.record.RecordStore$Stored>);
  public abstract java.util.concurrent.CompletionStage<dev.distributedlock.store.record.RecordStore$Outcome> swap(dev.distributedlock.store.record.RecordStore$Swap);
  public abstract java.util.concurrent.CompletionStage<dev.distributedlock.store.record.RecordStore$Stored> read(dev.distributedlock.LockKey);
  public abstract java.util.concurrent.CompletionStage<java.util.Map<java.lang.String, dev.distributedlock.store.record.RecordStore$Stored>> list(java.lang.String, int);
  public abstract java.util.concurrent.CompletionStage<java.util.Map<java.lang.String, java.lang.Object>> probe();
  public default boolean expiresValues();
  public default boolean listsInPages();
  public default int batchSize(dev.distributedlock.store.record.RecordStore$Swap$Type);
  public default int batchWindow();
  public default java.util.Optional<dev.distributedlock.store.record.WaitingRoom> waitingRoom();
  public default java.util.concurrent.CompletionStage<java.lang.Long> recentVersion();
  public default java.util.concurrent.CompletionStage<java.util.Map<dev.distributedlock.LockKey, dev.distributedlock.store.record.RecordStore$Outcome>> swapAll(java.util.List<dev.distributedlock.store.record.RecordStore$Swap>);
  public default java.util.concurrent.CompletionStage<java.util.Map<java.lang.String, dev.distributedlock.store.record.RecordStore$Stored>> listAfter(java.lang.String, int);
  public default void close();
  public static final int MAX_BATCHED_VALUE = 2048;
}

public final class dev.distributedlock.store.record.RecordStore$Outcome extends java.lang.Record {
  public boolean written();
  public dev.distributedlock.store.record.RecordStore$Outcome(boolean, dev.distributedlock.store.record.RecordStore$Stored);
  public dev.distributedlock.store.record.RecordStore$Stored stored();
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public static dev.distributedlock.store.record.RecordStore$Outcome rejected(dev.distributedlock.store.record.RecordStore$Stored);
}

public final class dev.distributedlock.store.record.RecordStore$Stored extends java.lang.Record {
  public boolean exists();
  public dev.distributedlock.store.record.RecordStore$Stored(long, java.lang.String);
  public dev.distributedlock.store.record.RecordStore$Stored(long, java.lang.String, java.lang.String);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.lang.String tag();
  public java.lang.String value();
  public long version();
  public static final dev.distributedlock.store.record.RecordStore$Stored NONE;
}

public final class dev.distributedlock.store.record.RecordStore$Swap extends java.lang.Record {
  public dev.distributedlock.LockKey key();
  public dev.distributedlock.store.record.RecordStore$Outcome written(long);
  public dev.distributedlock.store.record.RecordStore$Stored seen();
  public dev.distributedlock.store.record.RecordStore$Swap$Type type();
  public dev.distributedlock.store.record.RecordStore$Swap(dev.distributedlock.LockKey, dev.distributedlock.store.record.RecordStore$Stored, java.lang.String);
  public dev.distributedlock.store.record.RecordStore$Swap(dev.distributedlock.LockKey, dev.distributedlock.store.record.RecordStore$Stored, java.lang.String, java.lang.String);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.lang.String name();
  public java.lang.String next();
  public java.util.List<java.lang.String> holders();
}

public final class dev.distributedlock.store.record.RecordStore$Swap$Type extends java.lang.Enum<dev.distributedlock.store.record.RecordStore$Swap$Type> {
  public static dev.distributedlock.store.record.RecordStore$Swap$Type valueOf(java.lang.String);
  public static dev.distributedlock.store.record.RecordStore$Swap$Type[] values();
  public static final dev.distributedlock.store.record.RecordStore$Swap$Type CREATE;
  public static final dev.distributedlock.store.record.RecordStore$Swap$Type REMOVE;
  public static final dev.distributedlock.store.record.RecordStore$Swap$Type REPLACE;
}

public interface dev.distributedlock.store.record.WaitingRoom {
  public abstract dev.distributedlock.store.LockStore$Subscription watch(dev.distributedlock.LockKey, java.lang.String, java.util.function.Consumer<dev.distributedlock.store.record.RecordStore$Stored>);
  public abstract java.util.concurrent.CompletionStage<dev.distributedlock.store.record.RecordStore$Outcome> swap(dev.distributedlock.store.record.RecordStore$Swap, dev.distributedlock.store.record.WaitingRoom$Change);
  public abstract java.util.concurrent.CompletionStage<dev.distributedlock.store.record.WaitingRoom$View> visit(dev.distributedlock.store.record.WaitingRoom$Visit);
}

public final class dev.distributedlock.store.record.WaitingRoom$Change extends java.lang.Record {
  public dev.distributedlock.store.record.WaitingRoom$Change(dev.distributedlock.store.record.WaitingRoom$Transition, java.lang.String, java.util.List<dev.distributedlock.store.record.WaitingRoom$Ticket>, java.util.Map<java.lang.String, java.lang.String>, java.util.Set<java.lang.String>);
  public dev.distributedlock.store.record.WaitingRoom$Transition transition();
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.lang.String viewTag();
  public java.util.List<dev.distributedlock.store.record.WaitingRoom$Ticket> admitted();
  public java.util.Map<java.lang.String, java.lang.String> added();
  public java.util.Set<java.lang.String> notified();
  public static final dev.distributedlock.store.record.WaitingRoom$Change NONE;
}

public final class dev.distributedlock.store.record.WaitingRoom$Ticket extends java.lang.Record {
  public dev.distributedlock.store.record.WaitingRoom$Ticket(java.lang.String, long, java.lang.String, java.lang.String);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.lang.String owner();
  public java.lang.String tag();
  public java.lang.String value();
  public long version();
}

public final class dev.distributedlock.store.record.WaitingRoom$Transition extends java.lang.Enum<dev.distributedlock.store.record.WaitingRoom$Transition> {
  public static dev.distributedlock.store.record.WaitingRoom$Transition valueOf(java.lang.String);
  public static dev.distributedlock.store.record.WaitingRoom$Transition[] values();
  public static final dev.distributedlock.store.record.WaitingRoom$Transition CLOSE;
  public static final dev.distributedlock.store.record.WaitingRoom$Transition NONE;
  public static final dev.distributedlock.store.record.WaitingRoom$Transition OPEN;
}

public final class dev.distributedlock.store.record.WaitingRoom$View extends java.lang.Record {
  public dev.distributedlock.store.record.RecordStore$Stored stored();
  public dev.distributedlock.store.record.WaitingRoom$View(dev.distributedlock.store.record.RecordStore$Stored, java.util.List<dev.distributedlock.store.record.WaitingRoom$Ticket>, java.lang.String);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.lang.String tag();
  public java.util.List<dev.distributedlock.store.record.WaitingRoom$Ticket> first();
}

public final class dev.distributedlock.store.record.WaitingRoom$Visit extends java.lang.Record {
  public dev.distributedlock.LockKey key();
  public dev.distributedlock.store.record.WaitingRoom$Visit(dev.distributedlock.LockKey, java.util.Map<java.lang.String, java.lang.String>, java.util.Set<java.lang.String>, int);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public int limit();
  public java.util.Map<java.lang.String, java.lang.String> written();
  public java.util.Set<java.lang.String> removed();
}

public final class dev.distributedlock.store.redis.LettuceLockStore extends dev.distributedlock.store.redis.RedisLockStore {
  public dev.distributedlock.store.redis.LettuceLockStore(io.lettuce.core.RedisClient, io.lettuce.core.RedisURI, java.lang.String);
  public dev.distributedlock.store.redis.LettuceLockStore(io.lettuce.core.RedisClient, io.lettuce.core.RedisURI, java.lang.String, dev.distributedlock.store.redis.RecoveryOptions);
  public dev.distributedlock.store.redis.LettuceLockStore(io.lettuce.core.cluster.RedisClusterClient, java.lang.String);
  public dev.distributedlock.store.redis.LettuceLockStore(io.lettuce.core.cluster.RedisClusterClient, java.lang.String, dev.distributedlock.store.redis.RecoveryOptions);
  public static dev.distributedlock.store.redis.ManagedStore managed(java.util.function.Supplier<io.lettuce.core.AbstractRedisClient>, java.util.function.Consumer<io.lettuce.core.AbstractRedisClient>, io.lettuce.core.RedisURI, java.lang.String, dev.distributedlock.store.redis.RecoveryOptions);
  public static io.lettuce.core.ClientOptions options(io.lettuce.core.ClientOptions, java.time.Duration);
  public static io.lettuce.core.ClientOptions options(java.time.Duration);
  public static io.lettuce.core.cluster.ClusterClientOptions clusterOptions(io.lettuce.core.ClientOptions, java.time.Duration);
  public static io.lettuce.core.cluster.ClusterClientOptions clusterOptions(java.time.Duration);
}

public final class dev.distributedlock.store.redis.RecoveryOptions extends java.lang.Record {
  public boolean enabled();
  public dev.distributedlock.store.redis.RecoveryOptions(boolean, java.time.Duration, java.lang.String);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.lang.String instance();
  public java.time.Duration gracePeriod();
  public static final dev.distributedlock.store.redis.RecoveryOptions DEFAULTS;
  public static final dev.distributedlock.store.redis.RecoveryOptions DISABLED;
}

public final class dev.distributedlock.store.redis.RecoveryOutcome extends java.lang.Enum<dev.distributedlock.store.redis.RecoveryOutcome> {
  public static dev.distributedlock.store.redis.RecoveryOutcome valueOf(java.lang.String);
  public static dev.distributedlock.store.redis.RecoveryOutcome[] values();
  public static final dev.distributedlock.store.redis.RecoveryOutcome COMPLETE;
  public static final dev.distributedlock.store.redis.RecoveryOutcome MISSED;
  public static final dev.distributedlock.store.redis.RecoveryOutcome TIMEOUT;
}

public abstract class dev.distributedlock.store.redis.RedisLockStore implements dev.distributedlock.store.LockStore {
  public dev.distributedlock.store.LockStore$Subscription addLossListener(dev.distributedlock.store.StoreListener);
  public dev.distributedlock.store.LockStore$Subscription subscribe(dev.distributedlock.store.StoreListener);
  public dev.distributedlock.store.StoreTraits traits();
  public java.lang.String name();
  public java.util.List<java.util.concurrent.CompletionStage<java.lang.Boolean>> renewAll(java.util.List<dev.distributedlock.store.RenewCommand>);
  public java.util.concurrent.CompletionStage<dev.distributedlock.store.AcquireResult> acquire(dev.distributedlock.store.AcquireCommand);
  public java.util.concurrent.CompletionStage<dev.distributedlock.store.LockStore$Exchange> exchange(java.lang.String, long, dev.distributedlock.store.AcquireCommand);
  public java.util.concurrent.CompletionStage<java.lang.Boolean> raiseTokens(dev.distributedlock.LockKey, java.lang.String, long);
  public java.util.concurrent.CompletionStage<java.lang.Boolean> release(dev.distributedlock.LockKey, java.lang.String, long);
  public java.util.concurrent.CompletionStage<java.lang.Boolean> renew(dev.distributedlock.LockKey, java.lang.String, long, java.time.Duration);
  public java.util.concurrent.CompletionStage<java.lang.Boolean> revoke(dev.distributedlock.LockKey, long);
  public java.util.concurrent.CompletionStage<java.lang.Boolean> shorten(dev.distributedlock.LockKey, java.lang.String, java.time.Duration);
  public java.util.concurrent.CompletionStage<java.util.List<dev.distributedlock.StoredLock>> list(dev.distributedlock.LockKey, int);
  public java.util.concurrent.CompletionStage<java.util.Map<java.lang.String, java.lang.Object>> probe();
  public java.util.concurrent.CompletionStage<java.util.Optional<dev.distributedlock.LockHolder>> holder(dev.distributedlock.LockKey);
  public long recoveries(dev.distributedlock.store.redis.RecoveryOutcome);
  public void close();
}

public final class dev.distributedlock.store.redis.RedissonLockStore extends dev.distributedlock.store.redis.RedisLockStore {
  public dev.distributedlock.store.redis.RedissonLockStore(org.redisson.api.RedissonClient, java.lang.String);
  public dev.distributedlock.store.redis.RedissonLockStore(org.redisson.api.RedissonClient, java.lang.String, int);
  public dev.distributedlock.store.redis.RedissonLockStore(org.redisson.api.RedissonClient, java.lang.String, int, dev.distributedlock.store.redis.RecoveryOptions);
  public static dev.distributedlock.store.redis.ManagedStore managed(java.util.function.Supplier<org.redisson.api.RedissonClient>, java.util.function.Consumer<org.redisson.api.RedissonClient>, java.lang.String, int, dev.distributedlock.store.redis.RecoveryOptions);
  public static void leaveReplica(org.redisson.api.RedissonClient, java.lang.String);
}

public final class dev.distributedlock.store.redlock.RedlockLockStore implements dev.distributedlock.store.LockStore {
  public dev.distributedlock.store.StoreTraits traits();
  public dev.distributedlock.store.redlock.RedlockLockStore(java.util.List<dev.distributedlock.store.redlock.RedlockLockStore$Member>, java.time.Duration);
  public java.lang.String name();
  public java.util.List<java.util.concurrent.CompletionStage<java.lang.Boolean>> renewAll(java.util.List<dev.distributedlock.store.RenewCommand>);
  public java.util.concurrent.CompletionStage<dev.distributedlock.store.AcquireResult> acquire(dev.distributedlock.store.AcquireCommand);
  public java.util.concurrent.CompletionStage<java.lang.Boolean> release(dev.distributedlock.LockKey, java.lang.String, long);
  public java.util.concurrent.CompletionStage<java.lang.Boolean> renew(dev.distributedlock.LockKey, java.lang.String, long, java.time.Duration);
  public java.util.concurrent.CompletionStage<java.lang.Boolean> shorten(dev.distributedlock.LockKey, java.lang.String, java.time.Duration);
  public java.util.concurrent.CompletionStage<java.util.Map<java.lang.String, java.lang.Object>> probe();
  public java.util.concurrent.CompletionStage<java.util.Optional<dev.distributedlock.LockHolder>> holder(dev.distributedlock.LockKey);
  public void close();
}

public final class dev.distributedlock.store.redlock.RedlockLockStore$Member extends java.lang.Record {
  public boolean mayVote();
  public dev.distributedlock.store.LockStore store();
  public dev.distributedlock.store.redlock.RedlockLockStore$Member(dev.distributedlock.store.LockStore);
  public dev.distributedlock.store.redlock.RedlockLockStore$Member(dev.distributedlock.store.LockStore, java.util.function.BooleanSupplier);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.util.function.BooleanSupplier vote();
}

public interface dev.distributedlock.store.tck.AdministrationContract extends dev.distributedlock.store.tck.StoreSubject {
  public default void holdersOfASharedLockAreListedTogether();
  public default void locksAreListedWithTheirHoldersToEveryInstance();
  public default void ownerIsNotifiedOfARevocation();
  public default void revocationGrantsToTheQueue();
  public default void revokedGrantIsOver();
  public default void waitersAreListedInTheOrderOfTheQueue();
}

public interface dev.distributedlock.store.tck.BatchRenewalsContract extends dev.distributedlock.store.tck.StoreSubject {
  public default void eachRenewalOfABatchHasItsOwnResult();
  public default void emptyBatchCompletes();
  public default void everyLockOfALargeBatchIsRenewed();
  public default void renewalInABatchNeverShortensALease();
}

public interface dev.distributedlock.store.tck.BatchedWritesContract extends dev.distributedlock.store.tck.StoreSubject {
  public abstract dev.distributedlock.store.record.RecordStore records();
  public abstract dev.distributedlock.store.tck.LossyConnection<dev.distributedlock.store.record.RecordStore> openLossyRecords();
  public default void batchNeitherWritesNorConfirmsAValueThatHasChanged();
  public default void batchWhoseReplyIsLostIsNotReportedAsRejected();
  public default void busyAndInvalidKeysFailNoOtherCall();
  public default void fullBatchesWithTheLongestKeysAndValuesAreWritten();
  public default void searchFindsEachLockOfANameOnSeveralPages();
}

public interface dev.distributedlock.store.tck.DeadlockContract extends dev.distributedlock.store.tck.StoreSubject {
  public default void deadlocksAreResolvedAgainAndAgain();
  public default void eachOfTwentyDeadlocksAtATimeHasOneVictim();
}

public interface dev.distributedlock.store.tck.HolderLookupContract extends dev.distributedlock.store.tck.DeadlockContract {
  public default void deniedAttemptReportsTheHolder();
  public default void freeLockHasNoHolder();
  public default void holderIsReportedToEveryInstance();
  public default void renewalKeepsTheNameOfTheHolder();
  public default void timeOfHoldingGrowsIfItIsKnown();
}

public interface dev.distributedlock.store.tck.IdleTrafficContract extends dev.distributedlock.store.tck.RemoteSubject {
  public default void idleInstanceReturnsToItsIdleTrafficAfterAnOutage();
}

public abstract class dev.distributedlock.store.tck.LockStoreContract implements dev.distributedlock.store.tck.BatchRenewalsContract,dev.distributedlock.store.tck.OverloadContract,dev.distributedlock.store.tck.ProgressContract,dev.distributedlock.store.tck.IdleTrafficContract {
  protected boolean grantsAlwaysToOne();
  public dev.distributedlock.store.tck.LockStoreContract();
  public void leaseLastsAlthoughItsInstanceHasGone();
}

public interface dev.distributedlock.store.tck.LossContract extends dev.distributedlock.store.tck.StoreSubject {
  public abstract void evict(dev.distributedlock.LockKey);
  public default void lossIsReportedToTheInstanceOfTheOwner();
}

public final class dev.distributedlock.store.tck.LossyConnection<S> extends java.lang.Record {
  public S store();
  public dev.distributedlock.store.tck.LossyConnection(S, java.util.function.Consumer<java.lang.Boolean>, java.lang.Runnable);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.lang.Runnable cleanup();
  public java.util.function.Consumer<java.lang.Boolean> dropReplies();
}

public interface dev.distributedlock.store.tck.LostRepliesContract extends dev.distributedlock.store.tck.StoreSubject {
  public abstract dev.distributedlock.store.tck.LossyConnection<dev.distributedlock.store.LockStore> openLossyStore();
  public default void releaseWhoseReplyIsLostIsNotReportedAsALostLock();
}

public interface dev.distributedlock.store.tck.OverloadContract extends dev.distributedlock.store.tck.StoreSubject {
  public default int burst();
  public default java.time.Duration recovery();
  public default void burstCostsNoHeldLockAndEndsWithTheLoad();
}

public final class dev.distributedlock.store.tck.Pauses {
  public dev.distributedlock.store.tck.Pauses();
  public java.time.Duration timeWithout(long, long);
}

public interface dev.distributedlock.store.tck.ProgressContract extends dev.distributedlock.store.tck.RemoteSubject {
  public default java.util.Set<dev.distributedlock.store.tck.ProgressLimit> statedLimits();
  public default void busyKeysDoNotStarveFreeOnes();
  public default void waitersAreServedBesideABusyRival();
  public default void waitersAreServedFromFortyMillisecondsAway();
  public default void waitersAreServedWithoutNotifications();
}

public final class dev.distributedlock.store.tck.ProgressLimit extends java.lang.Enum<dev.distributedlock.store.tck.ProgressLimit> {
  public static dev.distributedlock.store.tck.ProgressLimit valueOf(java.lang.String);
  public static dev.distributedlock.store.tck.ProgressLimit[] values();
  public static final dev.distributedlock.store.tck.ProgressLimit DISTANT_WRITES;
  public static final dev.distributedlock.store.tck.ProgressLimit NO_TURNS;
}

public abstract class dev.distributedlock.store.tck.RecordStoreContract extends dev.distributedlock.store.tck.LockStoreContract implements dev.distributedlock.store.tck.SharedQueueContract,dev.distributedlock.store.tck.SilentWaitersContract,dev.distributedlock.store.tck.HolderLookupContract,dev.distributedlock.store.tck.AdministrationContract,dev.distributedlock.store.tck.StoreProbeContract,dev.distributedlock.store.tck.LostRepliesContract {
  protected abstract dev.distributedlock.store.record.RecordStore open(int);
  protected abstract dev.distributedlock.store.record.RecordStore openUnreachable();
  protected dev.distributedlock.store.tck.LossyConnection<dev.distributedlock.store.record.RecordStore> openLossy();
  protected final dev.distributedlock.store.LockStore lockStoreOn(dev.distributedlock.store.record.RecordStore);
  public dev.distributedlock.store.tck.RecordStoreContract();
  public final dev.distributedlock.store.LockStore otherInstance();
  public final dev.distributedlock.store.LockStore store();
  public final dev.distributedlock.store.LockStore unreachable();
  public final dev.distributedlock.store.record.RecordStore records();
  public final dev.distributedlock.store.tck.LossyConnection<dev.distributedlock.store.LockStore> openLossyStore();
  public final dev.distributedlock.store.tck.LossyConnection<dev.distributedlock.store.record.RecordStore> openLossyRecords();
  public final dev.distributedlock.store.tck.StoreView storeView();
  public java.util.Set<dev.distributedlock.store.tck.ProgressLimit> statedLimits();
}

public final class dev.distributedlock.store.tck.RemoteStore extends java.lang.Record implements java.lang.AutoCloseable {
  public dev.distributedlock.store.LockStore store();
  public dev.distributedlock.store.tck.RemoteStore(dev.distributedlock.store.LockStore, dev.distributedlock.store.tck.StoreNetwork, java.lang.Runnable);
  public dev.distributedlock.store.tck.StoreNetwork network();
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.lang.Runnable cleanup();
  public void close();
}

public interface dev.distributedlock.store.tck.RemoteSubject extends dev.distributedlock.store.tck.StoreSubject {
  public default dev.distributedlock.LockRequest request(dev.distributedlock.LockKey);
  public default dev.distributedlock.engine.DefaultLockRegistry connect(dev.distributedlock.store.LockStore, java.lang.String);
  public default dev.distributedlock.store.tck.RemoteStore openRemoteStore();
}

public interface dev.distributedlock.store.tck.SharedGrantsContract extends dev.distributedlock.store.tck.StoreSubject {
  public default dev.distributedlock.store.AcquireCommand command(dev.distributedlock.LockKey, int, java.time.Duration, boolean);
  public default dev.distributedlock.store.AcquireCommand tries(dev.distributedlock.LockKey, int);
  public default dev.distributedlock.store.AcquireResult$Acquired granted(dev.distributedlock.store.LockStore, dev.distributedlock.store.AcquireCommand);
  public default dev.distributedlock.store.AcquireResult$Denied denied(dev.distributedlock.store.LockStore, dev.distributedlock.store.AcquireCommand);
  public default void anotherGrantToAHolderIsNotTouched();
  public default void denialAndLookupReportTheNumberOfHolders();
  public default void everyOtherOwnerIsRejected();
  public default void exchangeReleasesOneOfThoseWhoHold();
  public default void leaseOfOneHolderEndsByItself();
  public default void noMoreHoldPermitsThanThereAre();
  public default void permitOfOneThatDiesIsFreeWhenItsLeaseEnds();
  public default void readerShortensOnlyItsOwnLease();
  public default void readersHoldTogetherAndExcludeTheWriter();
  public default void renewalOfAHolderNeverShortensItsLease();
  public default void repeatedAttemptOfOneHolderReturnsItsGrant();
  public default void smallestNumberOfThoseWhoHoldCounts();
  public static final int ALONE = 1;
}

public interface dev.distributedlock.store.tck.SharedQueueContract extends dev.distributedlock.store.tck.SharedGrantsContract,dev.distributedlock.store.tck.WaitQueueContract {
  public default void allReadersInFrontAreGrantedAtOnce();
  public default void exchangeForAReaderGrantsToTheReadersBehind();
  public default void permitsAreGrantedInTheOrderOfTheFirstAttempts();
  public default void readersDoNotOvertakeAWriterThatWaits();
  public default void writerThatLeavesTheQueueLetsTheReadersIn();
}

public interface dev.distributedlock.store.tck.SignalsContract extends dev.distributedlock.store.tck.StoreSubject {
  public default void waitingInstanceIsNotifiedOfARelease();
}

public interface dev.distributedlock.store.tck.SilentWaitersContract extends dev.distributedlock.store.tck.WaitQueueContract {
  public default void instanceThatNoLongerAsksHasAtMostOneTurnForAllItsWaiters();
}

public interface dev.distributedlock.store.tck.StoreNetwork {
  public abstract long bytesSent();
  public abstract void delay(java.time.Duration);
  public abstract void disconnect();
  public abstract void reconnect();
}

public interface dev.distributedlock.store.tck.StoreProbeContract extends dev.distributedlock.store.tck.StoreSubject {
  public abstract dev.distributedlock.store.LockStore unreachable();
  public default void commandsFailWithoutBlockingTheCallerWhenTheStoreIsGone();
  public default void probeFailsWhenTheStoreIsGone();
  public default void probeOfAHealthyStoreSucceedsAndLeavesNothing();
  public static final dev.distributedlock.store.tck.Pauses PAUSES;
}

public interface dev.distributedlock.store.tck.StoreSubject {
  public abstract dev.distributedlock.store.LockStore otherInstance();
  public abstract dev.distributedlock.store.LockStore store();
  public abstract dev.distributedlock.store.tck.StoreView storeView();
  public default <T> T await(java.util.concurrent.CompletionStage<T>);
  public default dev.distributedlock.LockKey newKey();
  public default dev.distributedlock.store.AcquireResult attempt(dev.distributedlock.LockKey, java.lang.String, java.time.Duration);
  public default dev.distributedlock.store.LockStore$Subscription subscribe(dev.distributedlock.store.LockStore, dev.distributedlock.store.tck.WaitQueueContract$Recorder);
  public default java.lang.String newOwner();
  public default java.time.Duration awaitTimeout();
  public default java.time.Duration shortLease();
  public default long acquire(dev.distributedlock.LockKey, java.lang.String, java.time.Duration);
  public default org.awaitility.core.ConditionFactory eventually(java.lang.String);
  public default void isKeptForAtMost(dev.distributedlock.LockKey, java.time.Duration);
  public default void isKeptForMoreThan(dev.distributedlock.LockKey, java.time.Duration);
  public default void shortLeaseMayHaveEnded(long);
  public static final java.time.Duration LONG;
}

public interface dev.distributedlock.store.tck.StoreView {
  public abstract java.util.Optional<java.time.Duration> remaining(dev.distributedlock.LockKey);
  public abstract java.util.Set<java.lang.String> entries();
  public default boolean holds(dev.distributedlock.LockKey);
}

public interface dev.distributedlock.store.tck.WaitQueueContract extends dev.distributedlock.store.tck.StoreSubject {
  public default long messagesSent();
  public default void closedSubscriptionIsNotNotified();
  public default void everyListenerOfAnInstanceIsNotified();
  public default void exchangeLetsWaitersGoFirst();
  public default void exchangeOfALockThatIsNotHeldSaysSo();
  public default void exchangeOfAnotherGrantToTheOwnerReleasesNothing();
  public default void exchangeWithoutWaitersGrantsAtOnce();
  public default void grantIsClaimedByARenewal();
  public default void granteeThatHasDiedDoesNotHoldUpTheOthersForItsLease();
  public default void grantsComeInTheOrderOfTheFirstAttempts();
  public default void nobodyOvertakesTheQueueWhenALeaseHasEnded();
  public default void nothingIsSentForALockThatNobodyWaitsFor();
  public default void releaseGrantsToTheWaiterAndNotifiesIt();
  public default void repeatedAttemptOfTheGranteeReturnsTheSameGrantAndClaimsIt();
  public default void subscriptionReportsWhenItIsActive();
  public default void subscriptionWorksAgainAfterTheLastOneWasClosed();
  public default void waiterThatReleasesLeavesTheQueue();
}

public final class dev.distributedlock.store.tck.WaitQueueContract$Recorder implements dev.distributedlock.store.StoreListener {
  public dev.distributedlock.store.tck.WaitQueueContract$Recorder();
  public int resumptions();
  public void granted(dev.distributedlock.store.StoreListener$Grant);
  public void lost(dev.distributedlock.LockKey, java.lang.String);
  public void resumed();
  public void revoked(dev.distributedlock.LockKey, java.lang.String);
}

public interface dev.distributedlock.store.tck.WaitingRoomContract extends dev.distributedlock.store.tck.StoreSubject {
  public abstract dev.distributedlock.store.record.RecordStore records();
  public default void closedRoomTakesNoTicket();
  public default void roomIsClosedOnlyIfNoTicketIsLost();
  public default void ticketsKeepTheOrderOfTheirCreationAndDoNotChangeTheValue();
  public default void ticketsThatWereLeftAreRemovedWithTheValueOrByOpening();
  public default void versionOfATicketShowsWhetherItWasWrittenAfterAValue();
  public default void watchOfAnInstanceReportsOnlyTheWritesThatNotifyIt();
  public default void writeAdmitsAndAddsTicketsOnlyIfNoneIsMissing();
}

public final class dev.distributedlock.store.zookeeper.ZooKeeperLockStore extends dev.distributedlock.store.record.RecordLockStore {
  public dev.distributedlock.store.LockStore withKeyPrefix(java.lang.String);
  public dev.distributedlock.store.zookeeper.ZooKeeperLockStore withKeyPrefix(java.lang.String);
  public dev.distributedlock.store.zookeeper.ZooKeeperLockStore(org.apache.curator.framework.CuratorFramework);
  public dev.distributedlock.store.zookeeper.ZooKeeperLockStore(org.apache.curator.framework.CuratorFramework, dev.distributedlock.store.zookeeper.ZooKeeperLockStoreOptions);
  public static final java.lang.String NAME = "zookeeper";
}

public final class dev.distributedlock.store.zookeeper.ZooKeeperLockStoreOptions extends java.lang.Record {
  public dev.distributedlock.store.zookeeper.ZooKeeperLockStoreOptions withCommandTimeout(java.time.Duration);
  public dev.distributedlock.store.zookeeper.ZooKeeperLockStoreOptions withRoot(java.lang.String);
  public dev.distributedlock.store.zookeeper.ZooKeeperLockStoreOptions withTokenOffset(long);
  public dev.distributedlock.store.zookeeper.ZooKeeperLockStoreOptions(java.lang.String, java.lang.String, long, java.time.Duration);
  public dev.distributedlock.store.zookeeper.ZooKeeperLockStoreOptions(java.lang.String, long, java.time.Duration);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public java.lang.String keyPrefix();
  public java.lang.String path();
  public java.lang.String root();
  public java.time.Duration commandTimeout();
  public long tokenOffset();
  public static dev.distributedlock.store.zookeeper.ZooKeeperLockStoreOptions defaults();
  public static final java.lang.String DEFAULT_ROOT = "/distributed-lock";
}

public final class dev.distributedlock.support.LockAdapter implements java.util.concurrent.locks.Lock {
  public boolean tryLock();
  public boolean tryLock(long, java.util.concurrent.TimeUnit) throws java.lang.InterruptedException;
  public dev.distributedlock.support.LockAdapter(dev.distributedlock.LockRegistry, dev.distributedlock.LockRequest);
  public int getHoldCount();
  public java.util.concurrent.locks.Condition newCondition();
  public void lock();
  public void lockInterruptibly() throws java.lang.InterruptedException;
  public void unlock();
}

public final class dev.distributedlock.support.LockRetryPredicate implements java.util.function.Predicate<java.lang.Throwable> {
  public boolean test(java.lang.Object);
  public boolean test(java.lang.Throwable);
  public dev.distributedlock.support.LockRetryPredicate();
}

public final class dev.distributedlock.support.LockTemplate implements dev.distributedlock.LockOperations {
  public <T, X extends java.lang.Throwable> T execute(dev.distributedlock.LockRequest, dev.distributedlock.LockOperations$Body<T, X>) throws X;
  public <T, X extends java.lang.Throwable> java.util.Optional<T> tryExecute(dev.distributedlock.LockRequest, dev.distributedlock.LockOperations$Body<T, X>) throws X;
  public dev.distributedlock.internal.call.LeaseGroup acquire(java.lang.String, java.util.List<dev.distributedlock.LockRequest>, java.lang.Object...);
  public dev.distributedlock.support.LockTemplate(dev.distributedlock.LockRegistry);
  public dev.distributedlock.support.LockTemplate(dev.distributedlock.LockRegistry, dev.distributedlock.internal.hook.LockTransactions);
}

public interface dev.distributedlock.test.AutoConfigureTestLocks extends java.lang.annotation.Annotation {
}

public final class dev.distributedlock.test.LockRace<T> {
  public dev.distributedlock.test.LockRace<T> dwellTime(java.time.Duration);
  public dev.distributedlock.test.LockRace<T> timeout(java.time.Duration);
  public dev.distributedlock.test.LockRaceResult run(int, dev.distributedlock.test.LockRace$Call<T>);
  public dev.distributedlock.test.LockRaceResult run(int, dev.distributedlock.test.LockRace$NumberedCall<T>);
  public static <T> dev.distributedlock.test.LockRace<T> on(T);
  public static dev.distributedlock.test.LockRaceResult manual(int, dev.distributedlock.test.LockRace$Call<dev.distributedlock.test.LockRace$Section>);
}

public interface dev.distributedlock.test.LockRace$Call<T> {
  public abstract void on(T) throws java.lang.Throwable;
}

public interface dev.distributedlock.test.LockRace$Inside extends java.lang.AutoCloseable {
  public abstract void close();
}

public interface dev.distributedlock.test.LockRace$NumberedCall<T> {
  public abstract void on(T, int) throws java.lang.Throwable;
}

public interface dev.distributedlock.test.LockRace$Section {
  public abstract dev.distributedlock.test.LockRace$Inside enter() throws java.lang.InterruptedException;
}

public final class dev.distributedlock.test.LockRaceResult extends java.lang.Record {
  public dev.distributedlock.test.LockRaceResult assertAllReturned();
  public dev.distributedlock.test.LockRaceResult assertAtMost(int);
  public dev.distributedlock.test.LockRaceResult assertNoOverlap();
  public dev.distributedlock.test.LockRaceResult assertOverlap();
  public dev.distributedlock.test.LockRaceResult(int, java.util.List<java.lang.Throwable>, int, java.util.List<java.lang.String>, java.lang.String);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public final java.lang.String toString();
  public int callers();
  public int entries();
  public int returned();
  public java.lang.String subject();
  public java.util.List<java.lang.String> insideTogether();
  public java.util.List<java.lang.Throwable> failures();
}

public final class dev.distributedlock.test.LockRejection extends java.lang.Record {
  public dev.distributedlock.DistributedLockException failure();
  public dev.distributedlock.LockKey key();
  public dev.distributedlock.test.LockRejection(java.lang.String, dev.distributedlock.LockKey, dev.distributedlock.DistributedLockException, java.time.Duration);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public java.lang.String name();
  public java.lang.String toString();
  public java.time.Duration waited();
}

public final class dev.distributedlock.test.LockUse extends java.lang.Record {
  public boolean isHeld();
  public dev.distributedlock.LockKey key();
  public dev.distributedlock.test.LockUse(java.lang.String, dev.distributedlock.LockKey, long, java.lang.String, java.time.Duration, java.util.Optional<dev.distributedlock.LockListener$Outcome>);
  public final boolean equals(java.lang.Object);
  public final int hashCode();
  public java.lang.String name();
  public java.lang.String thread();
  public java.lang.String toString();
  public java.time.Duration waited();
  public java.util.Optional<dev.distributedlock.LockListener$Outcome> outcome();
  public long token();
}

public final class dev.distributedlock.test.LockUsesAssert extends org.assertj.core.api.AbstractAssert<dev.distributedlock.test.LockUsesAssert, java.util.List<dev.distributedlock.test.LockUse>> {
  public dev.distributedlock.test.LockUsesAssert lost();
  public dev.distributedlock.test.LockUsesAssert once();
  public dev.distributedlock.test.LockUsesAssert released();
  public dev.distributedlock.test.LockUsesAssert stillHeld();
  public dev.distributedlock.test.LockUsesAssert times(int);
}

public interface dev.distributedlock.test.Outage extends java.lang.AutoCloseable {
  public abstract void heal();
  public default void close();
}

public final class dev.distributedlock.test.RemoteHolder implements java.lang.AutoCloseable {
  public dev.distributedlock.LockKey key();
  public java.lang.String toString();
  public long token();
  public static final java.lang.String INSTANCE = "elsewhere";
  public static final java.time.Duration LEASE;
  public void close();
  public void crash();
  public void release();
}

public final class dev.distributedlock.test.StoreOperation extends java.lang.Enum<dev.distributedlock.test.StoreOperation> {
  public static dev.distributedlock.test.StoreOperation valueOf(java.lang.String);
  public static dev.distributedlock.test.StoreOperation[] values();
  public static final dev.distributedlock.test.StoreOperation ACQUIRE;
  public static final dev.distributedlock.test.StoreOperation RELEASE;
  public static final dev.distributedlock.test.StoreOperation RENEW;
}

public final class dev.distributedlock.test.TestLocks implements org.assertj.core.api.AssertProvider<dev.distributedlock.test.TestLocksAssert>, java.lang.AutoCloseable {
  public dev.distributedlock.LockOperations operations();
  public dev.distributedlock.LockRegistry registry();
  public dev.distributedlock.test.Outage partition();
  public dev.distributedlock.test.RemoteHolder holdElsewhere(dev.distributedlock.LockRequest);
  public dev.distributedlock.test.RemoteHolder holdElsewhere(java.lang.String, java.lang.Object...);
  public dev.distributedlock.test.TestLocks();
  public dev.distributedlock.test.TestLocksAssert assertThat();
  public java.lang.Object assertThat();
  public java.util.List<dev.distributedlock.LockRequest> waiting();
  public java.util.List<dev.distributedlock.test.LockRejection> rejections();
  public java.util.List<dev.distributedlock.test.LockUse> uses();
  public java.util.Optional<dev.distributedlock.LockHolder> holder(dev.distributedlock.LockKey);
  public void advance(java.time.Duration);
  public void close();
  public void expire(dev.distributedlock.LockKey);
  public void expire(java.lang.String, java.lang.Object...);
  public void failNext(dev.distributedlock.test.StoreOperation);
  public void failNext(dev.distributedlock.test.StoreOperation, int);
  public void loseReply(dev.distributedlock.test.StoreOperation);
  public void reset();
  public void skipWaits();
  public void stall(java.time.Duration);
}

public final class dev.distributedlock.test.TestLocksAssert extends org.assertj.core.api.AbstractAssert<dev.distributedlock.test.TestLocksAssert, dev.distributedlock.test.TestLocks> {
  public dev.distributedlock.test.LockUsesAssert acquired(java.lang.String, java.lang.Object...);
  public dev.distributedlock.test.TestLocksAssert holdsNothing();
  public dev.distributedlock.test.TestLocksAssert isFree(java.lang.String, java.lang.Object...);
  public dev.distributedlock.test.TestLocksAssert isHeld(java.lang.String, java.lang.Object...);
  public dev.distributedlock.test.TestLocksAssert isWaitedFor(java.lang.String, java.lang.Object...);
  public dev.distributedlock.test.TestLocksAssert neverAcquired(java.lang.String, java.lang.Object...);
  public dev.distributedlock.test.TestLocksAssert wasRejected(java.lang.String, java.lang.Object...);
}
