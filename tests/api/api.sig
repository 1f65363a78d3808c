#Signature file v4.1
#Version 1.0

CLSS public final dev.distributedlock.Deadlock
cons public init(java.time.Duration,java.util.List<dev.distributedlock.Deadlock$Member>)
innr public final static Member
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.time.Duration age()
meth public java.util.List<dev.distributedlock.Deadlock$Member> cycle()
supr java.lang.Record
hfds age,cycle

CLSS public final static dev.distributedlock.Deadlock$Member
 outer dev.distributedlock.Deadlock
cons public init(java.lang.String,java.lang.String,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String fingerprint()
meth public java.lang.String instance()
meth public java.lang.String name()
supr java.lang.Record
hfds fingerprint,instance,name

CLSS public final !enum dev.distributedlock.DeadlockDetection
fld public final static dev.distributedlock.DeadlockDetection FAIL
fld public final static dev.distributedlock.DeadlockDetection OFF
fld public final static dev.distributedlock.DeadlockDetection REPORT
meth public static dev.distributedlock.DeadlockDetection valueOf(java.lang.String)
meth public static dev.distributedlock.DeadlockDetection[] values()
supr java.lang.Enum<dev.distributedlock.DeadlockDetection>

CLSS public abstract dev.distributedlock.DistributedLockException
supr java.lang.RuntimeException

CLSS public dev.distributedlock.InvalidLockKeyException
supr dev.distributedlock.DistributedLockException
hfds serialVersionUID

CLSS public dev.distributedlock.LockBusyException
supr dev.distributedlock.DistributedLockException

CLSS public final dev.distributedlock.LockContext
supr java.lang.Object

CLSS public abstract interface static dev.distributedlock.LockContext$Scope
 outer dev.distributedlock.LockContext
 anno 0 java.lang.FunctionalInterface()
intf java.lang.AutoCloseable
meth public abstract void close()

CLSS public dev.distributedlock.LockDeadlockException
cons public init(java.lang.String)
supr dev.distributedlock.DistributedLockException
hfds serialVersionUID

CLSS public final dev.distributedlock.LockHolder
supr java.lang.Object

CLSS public dev.distributedlock.LockInterruptedException
supr dev.distributedlock.DistributedLockException
hfds serialVersionUID

CLSS public final dev.distributedlock.LockKey
fld public final static int MAX_BYTES = 512
supr java.lang.Object
hfds value

CLSS public final !enum dev.distributedlock.LockKeyDisplay
fld public final static dev.distributedlock.LockKeyDisplay FINGERPRINT
fld public final static dev.distributedlock.LockKeyDisplay PLAIN
meth public java.lang.String describe(java.lang.String,dev.distributedlock.LockKey)
meth public java.lang.String identity(java.lang.String,dev.distributedlock.LockKey)
meth public java.lang.String text(dev.distributedlock.LockKey)
meth public static dev.distributedlock.LockKeyDisplay valueOf(java.lang.String)
meth public static dev.distributedlock.LockKeyDisplay[] values()
supr java.lang.Enum<dev.distributedlock.LockKeyDisplay>
hfds HASH_BYTES,MISLEADING

CLSS public abstract interface dev.distributedlock.LockLease
intf java.lang.AutoCloseable
meth public abstract boolean isValid()
meth public abstract dev.distributedlock.LockKey key()
meth public abstract java.lang.String name()
meth public abstract java.time.Duration remaining()
meth public abstract long token()
meth public abstract void close()
meth public abstract void ensureValid()
meth public abstract void extend(java.time.Duration)
meth public abstract void onLost(java.util.function.Consumer<dev.distributedlock.LockLostEvent>)
meth public dev.distributedlock.LockLease detach()
meth public java.util.concurrent.CompletionStage<java.lang.Void> closeAsync()
meth public void holdAtLeast(java.time.Duration)

CLSS public abstract interface dev.distributedlock.LockLeases
intf java.lang.AutoCloseable
meth public abstract boolean areValid()
meth public abstract java.util.List<dev.distributedlock.LockLease> all()
meth public abstract java.util.concurrent.CompletionStage<java.lang.Void> closeAsync()
meth public abstract void close()
meth public abstract void onLost(java.util.function.Consumer<dev.distributedlock.LockLostEvent>)

CLSS public abstract interface dev.distributedlock.LockListener
innr public final static !enum Origin
innr public final static !enum Outcome
meth public void acquired(dev.distributedlock.LockLease,java.time.Duration)
meth public void acquired(dev.distributedlock.LockLease,java.time.Duration,dev.distributedlock.LockListener$Origin)
meth public void closedElsewhere(dev.distributedlock.LockLease,java.lang.String,java.lang.String)
meth public void deadlocked(dev.distributedlock.LockRequest)
meth public void deadlocked(dev.distributedlock.LockRequest,dev.distributedlock.Deadlock)
meth public void ended(dev.distributedlock.LockLease,java.time.Duration,dev.distributedlock.LockListener$Outcome)
meth public void lost(dev.distributedlock.LockLostEvent)
meth public void notAcquired(dev.distributedlock.LockRequest,dev.distributedlock.DistributedLockException,java.time.Duration)
meth public void renewalFailed(dev.distributedlock.LockLease,java.lang.Throwable)
meth public void renewed(dev.distributedlock.LockLease)
meth public void staleWrite(dev.distributedlock.LockLease,dev.distributedlock.StaleTokenException)
meth public void waitEnded(dev.distributedlock.LockRequest)
meth public void waitStarted(dev.distributedlock.LockRequest)

CLSS public final static !enum dev.distributedlock.LockListener$Origin
 outer dev.distributedlock.LockListener
fld public final static dev.distributedlock.LockListener$Origin HANDED_OVER
fld public final static dev.distributedlock.LockListener$Origin QUEUE
fld public final static dev.distributedlock.LockListener$Origin STORE
meth public static dev.distributedlock.LockListener$Origin valueOf(java.lang.String)
meth public static dev.distributedlock.LockListener$Origin[] values()
supr java.lang.Enum<dev.distributedlock.LockListener$Origin>

CLSS public final static !enum dev.distributedlock.LockListener$Outcome
 outer dev.distributedlock.LockListener
fld public final static dev.distributedlock.LockListener$Outcome LOST
fld public final static dev.distributedlock.LockListener$Outcome RELEASED
fld public final static dev.distributedlock.LockListener$Outcome UNCONFIRMED
meth public static dev.distributedlock.LockListener$Outcome valueOf(java.lang.String)
meth public static dev.distributedlock.LockListener$Outcome[] values()
supr java.lang.Enum<dev.distributedlock.LockListener$Outcome>

CLSS public final dev.distributedlock.LockLostEvent
cons public init(java.lang.String,dev.distributedlock.LockKey,long,dev.distributedlock.LockLostEvent$Reason)
innr public final static !enum Reason
meth public dev.distributedlock.LockKey key()
meth public dev.distributedlock.LockLostEvent$Reason reason()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String name()
meth public long token()
supr java.lang.Record
hfds key,name,reason,token

CLSS public final static !enum dev.distributedlock.LockLostEvent$Reason
 outer dev.distributedlock.LockLostEvent
fld public final static dev.distributedlock.LockLostEvent$Reason EXPIRED
fld public final static dev.distributedlock.LockLostEvent$Reason NOT_HELD
fld public final static dev.distributedlock.LockLostEvent$Reason REVOKED
fld public final static dev.distributedlock.LockLostEvent$Reason SHUTDOWN
meth public static dev.distributedlock.LockLostEvent$Reason valueOf(java.lang.String)
meth public static dev.distributedlock.LockLostEvent$Reason[] values()
supr java.lang.Enum<dev.distributedlock.LockLostEvent$Reason>

CLSS public dev.distributedlock.LockLostException
supr dev.distributedlock.DistributedLockException
hfds serialVersionUID,workMayHaveTakenEffect

CLSS public abstract interface dev.distributedlock.LockMonitor

CLSS public final static dev.distributedlock.LockMonitor$Held
 outer dev.distributedlock.LockMonitor
cons public init(java.lang.String,dev.distributedlock.LockKey,long,dev.distributedlock.LockMonitor$State,java.lang.String,java.time.Duration,java.time.Duration,int)
meth public dev.distributedlock.LockKey key()
meth public dev.distributedlock.LockMonitor$State state()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int maxHolders()
meth public java.lang.String mode()
meth public java.lang.String name()
meth public java.lang.String thread()
meth public java.time.Duration heldFor()
meth public java.time.Duration remaining()
meth public long token()
supr java.lang.Record
hfds heldFor,key,maxHolders,name,remaining,state,thread,token

CLSS public final static !enum dev.distributedlock.LockMonitor$State
 outer dev.distributedlock.LockMonitor
fld public final static dev.distributedlock.LockMonitor$State HELD
fld public final static dev.distributedlock.LockMonitor$State LOST
fld public final static dev.distributedlock.LockMonitor$State SUSPECT
meth public static dev.distributedlock.LockMonitor$State valueOf(java.lang.String)
meth public static dev.distributedlock.LockMonitor$State[] values()
supr java.lang.Enum<dev.distributedlock.LockMonitor$State>

CLSS public final static dev.distributedlock.LockMonitor$Waiting
 outer dev.distributedlock.LockMonitor
cons public init(java.lang.String,dev.distributedlock.LockKey,java.lang.String,java.time.Duration)
meth public dev.distributedlock.LockKey key()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String name()
meth public java.lang.String thread()
meth public java.time.Duration waitingFor()
supr java.lang.Record
hfds key,name,thread,waitingFor

CLSS public abstract interface dev.distributedlock.LockOperations

CLSS public abstract interface static dev.distributedlock.LockOperations$Action<%0 extends java.lang.Throwable>
 outer dev.distributedlock.LockOperations
 anno 0 java.lang.FunctionalInterface()
intf dev.distributedlock.LockOperations$ThrowingAction
meth public abstract void run(dev.distributedlock.LockLease) throws {dev.distributedlock.LockOperations$Action%0}

CLSS public abstract interface dev.distributedlock.LockOperations$Body
intf dev.distributedlock.LockOperations$ThrowingBody
meth public abstract java.lang.Object run(dev.distributedlock.LockLease) throws java.lang.Throwable

CLSS public abstract interface static dev.distributedlock.LockOperations$ThrowingAction
 outer dev.distributedlock.LockOperations
 anno 0 java.lang.FunctionalInterface()
meth public abstract void run(dev.distributedlock.LockLease) throws java.lang.Throwable

CLSS public abstract interface dev.distributedlock.LockOperations$ThrowingBody
meth public abstract java.lang.Object run(dev.distributedlock.LockLease) throws java.lang.Throwable

CLSS public final dev.distributedlock.LockOptions
supr java.lang.Object

CLSS public final dev.distributedlock.LockOptions$Builder
supr java.lang.Object

CLSS public abstract interface dev.distributedlock.LockRegistry
meth public abstract dev.distributedlock.LockLease acquire(dev.distributedlock.LockRequest)
meth public abstract java.util.Optional<dev.distributedlock.LockLease> tryAcquire(dev.distributedlock.LockRequest)
meth public abstract java.util.concurrent.CompletionStage<dev.distributedlock.LockLease> acquireAsync(dev.distributedlock.LockRequest)
meth public dev.distributedlock.LockLease acquire(dev.distributedlock.LockRequest,java.time.Duration)
meth public dev.distributedlock.LockLeases acquireAll(java.util.List<dev.distributedlock.LockRequest>)
meth public java.util.concurrent.CompletionStage<dev.distributedlock.LockLease> acquireAsync(dev.distributedlock.LockRequest,java.time.Duration)
meth public java.util.concurrent.CompletionStage<dev.distributedlock.LockLeases> acquireAllAsync(java.util.List<dev.distributedlock.LockRequest>)
meth public void requireSupport(dev.distributedlock.LockRequest)

CLSS public final dev.distributedlock.LockRequest
fld public final static int SHARED = 2147483647
supr java.lang.Object
hfds fair,key,maxHolders,name,options

CLSS public final dev.distributedlock.LockSettings
supr java.lang.Object
hfds BUILT_IN,byCanonicalName,defaults,given,overrides,permits

CLSS public dev.distributedlock.LockShutdownException
cons public init(java.lang.String)
supr dev.distributedlock.DistributedLockException
hfds serialVersionUID

CLSS public dev.distributedlock.LockStoreException
supr dev.distributedlock.DistributedLockException
hfds retryable,serialVersionUID

CLSS public dev.distributedlock.StaleTokenException
supr dev.distributedlock.DistributedLockException

CLSS public final dev.distributedlock.StoredLock
cons public init(dev.distributedlock.LockKey,java.util.List<dev.distributedlock.LockHolder>,java.util.List<java.lang.String>)
fld public final static int MAX_ENTRIES = 100
meth public dev.distributedlock.LockKey key()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.List<dev.distributedlock.LockHolder> holders()
meth public java.util.List<java.lang.String> waiters()
supr java.lang.Record
hfds holders,key,waiters

CLSS public abstract interface dev.distributedlock.Ticker
 anno 0 java.lang.FunctionalInterface()
meth public abstract long nanos()
meth public static dev.distributedlock.Ticker system()

CLSS public dev.distributedlock.TooManyWaitersException
cons public init(java.lang.String,java.lang.String)
supr dev.distributedlock.LockBusyException
hfds serialVersionUID

CLSS public abstract interface !annotation dev.distributedlock.annotation.DistributedLock
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Repeatable(java.lang.Class<? extends java.lang.annotation.Annotation> value=class dev.distributedlock.annotation.DistributedLocks)
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[METHOD, ANNOTATION_TYPE])
 anno 0 org.springframework.aot.hint.annotation.Reflective(java.lang.Class<? extends org.springframework.aot.hint.annotation.ReflectiveProcessor>[] processors=[class org.springframework.aot.hint.annotation.SimpleReflectiveProcessor], java.lang.Class<? extends org.springframework.aot.hint.annotation.ReflectiveProcessor>[] value=[class org.springframework.aot.hint.annotation.SimpleReflectiveProcessor])
intf java.lang.annotation.Annotation
meth public abstract !hasdefault boolean fair()
meth public abstract !hasdefault boolean inTransaction()
meth public abstract !hasdefault dev.distributedlock.annotation.LockMode mode()
meth public abstract !hasdefault dev.distributedlock.annotation.WhenBusy whenBusy()
meth public abstract !hasdefault int maxWaiting()
meth public abstract !hasdefault int permits()
meth public abstract !hasdefault java.lang.String holdAtLeast()
meth public abstract !hasdefault java.lang.String key()
 anno 0 org.springframework.core.annotation.AliasFor(java.lang.Class<? extends java.lang.annotation.Annotation> annotation=class java.lang.annotation.Annotation, java.lang.String attribute="", java.lang.String value="value")
meth public abstract !hasdefault java.lang.String leaseTime()
meth public abstract !hasdefault java.lang.String maxHold()
meth public abstract !hasdefault java.lang.String name()
meth public abstract !hasdefault java.lang.String value()
 anno 0 org.springframework.core.annotation.AliasFor(java.lang.Class<? extends java.lang.annotation.Annotation> annotation=class java.lang.annotation.Annotation, java.lang.String attribute="", java.lang.String value="key")
meth public abstract !hasdefault java.lang.String waitTime()

CLSS public abstract interface !annotation dev.distributedlock.annotation.DistributedLocks
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[METHOD, ANNOTATION_TYPE])
 anno 0 org.springframework.aot.hint.annotation.Reflective(java.lang.Class<? extends org.springframework.aot.hint.annotation.ReflectiveProcessor>[] processors=[class org.springframework.aot.hint.annotation.SimpleReflectiveProcessor], java.lang.Class<? extends org.springframework.aot.hint.annotation.ReflectiveProcessor>[] value=[class org.springframework.aot.hint.annotation.SimpleReflectiveProcessor])
intf java.lang.annotation.Annotation
meth public abstract dev.distributedlock.annotation.DistributedLock[] value()

CLSS public final dev.distributedlock.annotation.LockMethodRetryPredicate
cons public init()
intf org.springframework.resilience.retry.MethodRetryPredicate
meth public boolean shouldRetry(java.lang.reflect.Method,java.lang.Throwable)
supr java.lang.Object
hfds predicate

CLSS public final !enum dev.distributedlock.annotation.LockMode
fld public final static dev.distributedlock.annotation.LockMode EXCLUSIVE
fld public final static dev.distributedlock.annotation.LockMode SHARED
meth public static dev.distributedlock.annotation.LockMode valueOf(java.lang.String)
meth public static dev.distributedlock.annotation.LockMode[] values()
supr java.lang.Enum<dev.distributedlock.annotation.LockMode>

CLSS public abstract interface !annotation dev.distributedlock.annotation.ScheduledLock
 anno 0 dev.distributedlock.annotation.DistributedLock(boolean fair=false, boolean inTransaction=false, dev.distributedlock.annotation.LockMode mode=EXCLUSIVE, dev.distributedlock.annotation.WhenBusy whenBusy=SKIP, int maxWaiting=-1, int permits=1, java.lang.String holdAtLeast="", java.lang.String key="", java.lang.String leaseTime="", java.lang.String maxHold="", java.lang.String name="", java.lang.String value="", java.lang.String waitTime="0")
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[METHOD, ANNOTATION_TYPE])
intf java.lang.annotation.Annotation
meth public abstract !hasdefault java.lang.String holdAtLeast()
 anno 0 org.springframework.core.annotation.AliasFor(java.lang.Class<? extends java.lang.annotation.Annotation> annotation=class dev.distributedlock.annotation.DistributedLock, java.lang.String attribute="holdAtLeast", java.lang.String value="")
meth public abstract !hasdefault java.lang.String leaseTime()
 anno 0 org.springframework.core.annotation.AliasFor(java.lang.Class<? extends java.lang.annotation.Annotation> annotation=class dev.distributedlock.annotation.DistributedLock, java.lang.String attribute="leaseTime", java.lang.String value="")
meth public abstract !hasdefault java.lang.String maxHold()
 anno 0 org.springframework.core.annotation.AliasFor(java.lang.Class<? extends java.lang.annotation.Annotation> annotation=class dev.distributedlock.annotation.DistributedLock, java.lang.String attribute="maxHold", java.lang.String value="")
meth public abstract !hasdefault java.lang.String name()
 anno 0 org.springframework.core.annotation.AliasFor(java.lang.Class<? extends java.lang.annotation.Annotation> annotation=class dev.distributedlock.annotation.DistributedLock, java.lang.String attribute="name", java.lang.String value="")

CLSS public final !enum dev.distributedlock.annotation.WhenBusy
fld public final static dev.distributedlock.annotation.WhenBusy SKIP
fld public final static dev.distributedlock.annotation.WhenBusy THROW
meth public static dev.distributedlock.annotation.WhenBusy valueOf(java.lang.String)
meth public static dev.distributedlock.annotation.WhenBusy[] values()
supr java.lang.Enum<dev.distributedlock.annotation.WhenBusy>

CLSS abstract interface dev.distributedlock.annotation.package-info
 anno 0 org.jspecify.annotations.NullMarked()

CLSS public final dev.distributedlock.engine.DefaultLockRegistry
intf dev.distributedlock.LockMonitor
intf dev.distributedlock.LockRegistry
intf dev.distributedlock.internal.call.LockSequence$Factory
intf java.lang.AutoCloseable
supr java.lang.Object
hfds acquirer,closing,deadlocks,engine,eventThread,gateway,locks,settings,shutdownTimeLeft,shutdownTimeout,time,timer,tracer

CLSS public final dev.distributedlock.engine.LockRegistryBuilder
supr java.lang.Object

CLSS abstract interface dev.distributedlock.engine.package-info
 anno 0 org.jspecify.annotations.NullMarked()

CLSS public final dev.distributedlock.event.LockAcquiredEvent
cons public init(java.lang.String,dev.distributedlock.LockKey,long,java.time.Duration)
meth public dev.distributedlock.LockKey key()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String name()
meth public java.time.Duration waited()
meth public long token()
supr java.lang.Record
hfds key,name,token,waited

CLSS public final dev.distributedlock.event.LockNotAcquiredEvent
cons public init(java.lang.String,dev.distributedlock.LockKey,java.time.Duration,dev.distributedlock.DistributedLockException)
meth public dev.distributedlock.DistributedLockException failure()
meth public dev.distributedlock.LockKey key()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String name()
meth public java.time.Duration waited()
supr java.lang.Record
hfds failure,key,name,waited

CLSS public final dev.distributedlock.event.LockReleasedEvent
cons public init(java.lang.String,dev.distributedlock.LockKey,long,java.time.Duration,boolean)
meth public boolean confirmed()
meth public dev.distributedlock.LockKey key()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String name()
meth public java.time.Duration held()
meth public long token()
supr java.lang.Record
hfds confirmed,held,key,name,token

CLSS public final dev.distributedlock.event.LockRenewalFailedEvent
cons public init(java.lang.String,dev.distributedlock.LockKey,long,java.time.Duration,java.lang.Throwable)
meth public dev.distributedlock.LockKey key()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String name()
meth public java.lang.Throwable failure()
meth public java.time.Duration remaining()
meth public long token()
supr java.lang.Record
hfds failure,key,name,remaining,token

CLSS abstract interface dev.distributedlock.event.package-info
 anno 0 org.jspecify.annotations.NullMarked()

CLSS public abstract interface dev.distributedlock.fencing.FencingGuard
 anno 0 java.lang.FunctionalInterface()
meth public abstract void check(dev.distributedlock.fencing.FencingToken)
meth public void check()
meth public void check(dev.distributedlock.LockRequest,long)
meth public void checkAll()

CLSS public final dev.distributedlock.fencing.FencingToken
cons public init(java.lang.String,dev.distributedlock.LockKey,long)
fld public final static java.util.Comparator<dev.distributedlock.fencing.FencingToken> CANONICAL_ORDER
meth public dev.distributedlock.LockKey key()
meth public dev.distributedlock.StaleTokenException rejectedBy(java.lang.String,long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String lockName()
meth public long value()
meth public static dev.distributedlock.fencing.FencingToken current()
meth public static dev.distributedlock.fencing.FencingToken current(java.lang.String)
meth public static dev.distributedlock.fencing.FencingToken of(dev.distributedlock.LockLease)
meth public static java.util.List<dev.distributedlock.fencing.FencingToken> all()
meth public static java.util.Optional<dev.distributedlock.fencing.FencingToken> find()
meth public void ensureWritten(int)
supr java.lang.Record
hfds LARGEST,key,lockName,value

CLSS public final dev.distributedlock.fencing.jdbc.JdbcFencingGuard
intf dev.distributedlock.fencing.FencingGuard
supr java.lang.Object

CLSS abstract interface dev.distributedlock.fencing.jdbc.package-info
 anno 0 org.jspecify.annotations.NullMarked()

CLSS abstract interface dev.distributedlock.fencing.package-info
 anno 0 org.jspecify.annotations.NullMarked()

CLSS public dev.distributedlock.idempotency.IdempotencyMismatchException
supr dev.distributedlock.DistributedLockException
hfds serialVersionUID

CLSS public abstract interface !annotation dev.distributedlock.idempotency.Idempotent
 anno 0 dev.distributedlock.annotation.DistributedLock(boolean fair=false, boolean inTransaction=true, dev.distributedlock.annotation.LockMode mode=EXCLUSIVE, dev.distributedlock.annotation.WhenBusy whenBusy=THROW, int maxWaiting=-1, int permits=1, java.lang.String holdAtLeast="", java.lang.String key="", java.lang.String leaseTime="", java.lang.String maxHold="", java.lang.String name="", java.lang.String value="", java.lang.String waitTime="")
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[METHOD])
intf java.lang.annotation.Annotation
meth public abstract !hasdefault java.lang.String retention()
meth public abstract !hasdefault java.lang.String waitTime()
 anno 0 org.springframework.core.annotation.AliasFor(java.lang.Class<? extends java.lang.annotation.Annotation> annotation=class dev.distributedlock.annotation.DistributedLock, java.lang.String attribute="waitTime", java.lang.String value="")
meth public abstract java.lang.String key()
 anno 0 org.springframework.core.annotation.AliasFor(java.lang.Class<? extends java.lang.annotation.Annotation> annotation=class dev.distributedlock.annotation.DistributedLock, java.lang.String attribute="key", java.lang.String value="")
meth public abstract java.lang.String name()
 anno 0 org.springframework.core.annotation.AliasFor(java.lang.Class<? extends java.lang.annotation.Annotation> annotation=class dev.distributedlock.annotation.DistributedLock, java.lang.String attribute="name", java.lang.String value="")

CLSS public final dev.distributedlock.idempotency.ResultNotReplayableException
supr dev.distributedlock.idempotency.IdempotencyMismatchException
hfds serialVersionUID

CLSS abstract interface dev.distributedlock.idempotency.package-info
 anno 0 org.jspecify.annotations.NullMarked()

CLSS public final dev.distributedlock.internal.call.LockSequence
supr java.lang.Object

CLSS public abstract interface static dev.distributedlock.internal.call.LockSequence$Factory
 outer dev.distributedlock.internal.call.LockSequence
meth public abstract dev.distributedlock.internal.call.LockSequence sequence(java.util.List<dev.distributedlock.LockRequest>)
 anno 0 dev.distributedlock.internal.Internal()

CLSS public final dev.distributedlock.kotlin.BlockingLocksKt
meth public final static <%0 extends java.lang.Object> {%%0} withLock(dev.distributedlock.LockOperations,dev.distributedlock.LockRequest,kotlin.jvm.functions.Function1<? super dev.distributedlock.LockLease,? extends {%%0}>)
 anno 1 org.jetbrains.annotations.NotNull(java.lang.Class<? extends java.lang.Exception> exception=class java.lang.Exception, java.lang.String value="")
 anno 2 org.jetbrains.annotations.NotNull(java.lang.Class<? extends java.lang.Exception> exception=class java.lang.Exception, java.lang.String value="")
 anno 3 org.jetbrains.annotations.NotNull(java.lang.Class<? extends java.lang.Exception> exception=class java.lang.Exception, java.lang.String value="")
supr java.lang.Object

CLSS public final dev.distributedlock.kotlin.CoroutineLocksKt
meth public final static <%0 extends java.lang.Object> java.lang.Object withLock(dev.distributedlock.LockRegistry,dev.distributedlock.LockRequest,kotlin.jvm.functions.Function2<? super dev.distributedlock.LockLease,? super kotlin.coroutines.Continuation<? super {%%0}>,?>,kotlin.coroutines.Continuation<? super {%%0}>)
 anno 1 org.jetbrains.annotations.NotNull(java.lang.Class<? extends java.lang.Exception> exception=class java.lang.Exception, java.lang.String value="")
 anno 2 org.jetbrains.annotations.NotNull(java.lang.Class<? extends java.lang.Exception> exception=class java.lang.Exception, java.lang.String value="")
 anno 3 org.jetbrains.annotations.NotNull(java.lang.Class<? extends java.lang.Exception> exception=class java.lang.Exception, java.lang.String value="")
 anno 4 org.jetbrains.annotations.NotNull(java.lang.Class<? extends java.lang.Exception> exception=class java.lang.Exception, java.lang.String value="")
supr java.lang.Object

CLSS public final dev.distributedlock.leader.LeaderElection
intf java.lang.AutoCloseable
supr java.lang.Object

CLSS public final dev.distributedlock.leader.LeadershipEvent
cons public init(java.lang.String,long,boolean)
meth public boolean leads()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String election()
meth public long term()
supr java.lang.Record
hfds election,leads,term

CLSS abstract interface dev.distributedlock.leader.package-info
 anno 0 org.jspecify.annotations.NullMarked()

CLSS abstract interface dev.distributedlock.package-info
 anno 0 org.jspecify.annotations.NullMarked()

CLSS public final dev.distributedlock.reactive.ReactiveLockContext
meth public static java.util.List<dev.distributedlock.LockLease> leases(reactor.util.context.ContextView)
meth public static reactor.util.context.Context put(reactor.util.context.Context,java.util.List<dev.distributedlock.LockLease>)
supr java.lang.Object
hfds LEASES

CLSS abstract interface dev.distributedlock.reactive.package-info
 anno 0 org.jspecify.annotations.NullMarked()

CLSS public final dev.distributedlock.store.AcquireCommand
cons public init(dev.distributedlock.LockKey,java.lang.String,java.lang.String,java.time.Duration,boolean)
cons public init(dev.distributedlock.LockKey,java.lang.String,java.lang.String,java.time.Duration,boolean,int,int)
cons public init(dev.distributedlock.LockKey,java.lang.String,java.lang.String,java.time.Duration,boolean,int,int,long)
cons public init(dev.distributedlock.LockKey,java.lang.String,java.lang.String,java.time.Duration,boolean,int,int,long,java.lang.String)
meth public boolean waiting()
meth public dev.distributedlock.LockKey key()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int maxHolders()
meth public int tokens()
meth public java.lang.String instance()
meth public java.lang.String name()
meth public java.lang.String owner()
meth public java.time.Duration lease()
meth public long tokenFloor()
supr java.lang.Record
hfds instance,key,lease,maxHolders,name,owner,tokenFloor,tokens,waiting

CLSS public abstract interface dev.distributedlock.store.AcquireResult
innr public final static Acquired
innr public final static Denied

CLSS public final static dev.distributedlock.store.AcquireResult$Acquired
 outer dev.distributedlock.store.AcquireResult
cons public init(long,long)
cons public init(long,long,boolean)
intf dev.distributedlock.store.AcquireResult
meth public boolean contested()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public long lastToken()
meth public long token()
supr java.lang.Record
hfds contested,lastToken,token

CLSS public final dev.distributedlock.store.AcquireResult$Denied
intf dev.distributedlock.store.AcquireResult
supr java.lang.Record

CLSS public final dev.distributedlock.store.BlockingCalls
cons public init(java.lang.String,int,int,java.util.function.Function<java.lang.Exception,dev.distributedlock.LockStoreException>)
intf java.lang.AutoCloseable
meth public <%0 extends java.lang.Object> java.util.concurrent.CompletionStage<{%%0}> call(java.util.concurrent.Callable<{%%0}>)
meth public void close()
supr java.lang.Object
hfds IDLE_SECONDS,failures,name,threads
hcls Call

CLSS public abstract dev.distributedlock.store.CommandDeadline
supr java.lang.Object

CLSS public dev.distributedlock.store.DelegatingLockStore
intf dev.distributedlock.store.LockStore
supr java.lang.Object
hfds delegate

CLSS public abstract interface dev.distributedlock.store.LockStore
fld public final static long ANY_GRANT = 0
intf java.lang.AutoCloseable

CLSS public final static dev.distributedlock.store.LockStore$Exchange
 outer dev.distributedlock.store.LockStore
cons public init(boolean,dev.distributedlock.store.AcquireResult)
meth public boolean released()
meth public dev.distributedlock.store.AcquireResult next()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
supr java.lang.Record
hfds next,released

CLSS public abstract interface static dev.distributedlock.store.LockStore$Subscription
 outer dev.distributedlock.store.LockStore
 anno 0 java.lang.FunctionalInterface()
intf java.lang.AutoCloseable
meth public abstract void close()

CLSS public final dev.distributedlock.store.RenewCommand
cons public init(dev.distributedlock.LockKey,java.lang.String,long,java.time.Duration)
meth public dev.distributedlock.LockKey key()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String owner()
meth public java.time.Duration lease()
meth public long token()
supr java.lang.Record
hfds key,lease,owner,token

CLSS public final !enum dev.distributedlock.store.StoreFeature
fld public final static dev.distributedlock.store.StoreFeature ADMINISTRATION
fld public final static dev.distributedlock.store.StoreFeature HOLDER
fld public final static dev.distributedlock.store.StoreFeature KEY_PREFIX
fld public final static dev.distributedlock.store.StoreFeature LOSSES
fld public final static dev.distributedlock.store.StoreFeature PERMITS
fld public final static dev.distributedlock.store.StoreFeature PROBE
fld public final static dev.distributedlock.store.StoreFeature QUEUE
fld public final static dev.distributedlock.store.StoreFeature REVOCATION
fld public final static dev.distributedlock.store.StoreFeature SHARED
fld public final static dev.distributedlock.store.StoreFeature SIGNALS
fld public final static dev.distributedlock.store.StoreFeature TOKEN_FLOOR
meth public static dev.distributedlock.store.StoreFeature valueOf(java.lang.String)
meth public static dev.distributedlock.store.StoreFeature[] values()
supr java.lang.Enum<dev.distributedlock.store.StoreFeature>

CLSS public abstract interface dev.distributedlock.store.StoreListener
innr public final static Grant
meth public void granted(dev.distributedlock.store.StoreListener$Grant)
meth public void lost(dev.distributedlock.LockKey,java.lang.String)
meth public void mayBeFree(dev.distributedlock.LockKey)
meth public void resumed()
meth public void revoked(dev.distributedlock.LockKey,java.lang.String)

CLSS public final dev.distributedlock.store.StoreListener$Grant
supr java.lang.Record

CLSS public final dev.distributedlock.store.StoreTraits
supr java.lang.Record

CLSS public final dev.distributedlock.store.StoreTraits$Builder
supr java.lang.Object

CLSS public final dev.distributedlock.store.cassandra.CassandraLockStore
cons public init(com.datastax.oss.driver.api.core.CqlSession)
cons public init(com.datastax.oss.driver.api.core.CqlSession,dev.distributedlock.store.cassandra.CassandraLockStoreOptions)
fld public final static java.lang.String NAME = "cassandra"
innr public final static !enum Problem
meth public static dev.distributedlock.store.cassandra.CassandraLockStore$Problem problem(java.lang.Throwable)
meth public static java.lang.String schema(java.lang.String)
meth public void createTable()
supr dev.distributedlock.store.record.RecordLockStore
hfds SCHEMA_TIMEOUT,options,session

CLSS public final static !enum dev.distributedlock.store.cassandra.CassandraLockStore$Problem
 outer dev.distributedlock.store.cassandra.CassandraLockStore
fld public final static dev.distributedlock.store.cassandra.CassandraLockStore$Problem NO_KEYSPACE
fld public final static dev.distributedlock.store.cassandra.CassandraLockStore$Problem NO_PERMISSION
fld public final static dev.distributedlock.store.cassandra.CassandraLockStore$Problem NO_TABLE
fld public final static dev.distributedlock.store.cassandra.CassandraLockStore$Problem OTHER_TABLE
fld public final static dev.distributedlock.store.cassandra.CassandraLockStore$Problem PASSING
fld public final static dev.distributedlock.store.cassandra.CassandraLockStore$Problem UNFIT_SERVER
meth public static dev.distributedlock.store.cassandra.CassandraLockStore$Problem valueOf(java.lang.String)
meth public static dev.distributedlock.store.cassandra.CassandraLockStore$Problem[] values()
supr java.lang.Enum<dev.distributedlock.store.cassandra.CassandraLockStore$Problem>

CLSS public final dev.distributedlock.store.cassandra.CassandraLockStoreOptions
cons public init(java.lang.String,boolean,java.time.Duration)
fld public final static java.lang.String DEFAULT_TABLE = "distributed_lock"
meth public boolean localDatacenter()
meth public dev.distributedlock.store.cassandra.CassandraLockStoreOptions withCommandTimeout(java.time.Duration)
meth public dev.distributedlock.store.cassandra.CassandraLockStoreOptions withLocalDatacenter(boolean)
meth public dev.distributedlock.store.cassandra.CassandraLockStoreOptions withTable(java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String table()
meth public java.time.Duration commandTimeout()
meth public static dev.distributedlock.store.cassandra.CassandraLockStoreOptions defaults()
supr java.lang.Record
hfds TABLE,commandTimeout,localDatacenter,table

CLSS abstract interface dev.distributedlock.store.cassandra.package-info
 anno 0 org.jspecify.annotations.NullMarked()

CLSS public final dev.distributedlock.store.consul.ConsulLockStore
cons public init(java.net.URI,java.lang.String,java.net.http.HttpClient$Builder,dev.distributedlock.store.consul.ConsulLockStoreOptions)
supr dev.distributedlock.store.record.RecordLockStore

CLSS public final dev.distributedlock.store.consul.ConsulLockStoreOptions
cons public init(java.lang.String,java.time.Duration,long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String prefix()
meth public java.time.Duration commandTimeout()
meth public long tokenOffset()
meth public static dev.distributedlock.store.consul.ConsulLockStoreOptions defaults()
meth public static java.lang.String escaped(java.lang.String)
supr java.lang.Record
hfds PREFIX,commandTimeout,prefix,tokenOffset

CLSS abstract interface dev.distributedlock.store.consul.package-info
 anno 0 org.jspecify.annotations.NullMarked()

CLSS public final dev.distributedlock.store.etcd.EtcdLockStore
cons public init(io.etcd.jetcd.Client)
cons public init(io.etcd.jetcd.Client,dev.distributedlock.store.etcd.EtcdLockStoreOptions)
fld public final static java.lang.String NAME = "etcd"
supr dev.distributedlock.store.record.RecordLockStore

CLSS public final dev.distributedlock.store.etcd.EtcdLockStoreOptions
cons public init(java.lang.String,java.time.Duration,long)
fld public final static java.lang.String DEFAULT_PREFIX = "/distributed-lock"
meth public dev.distributedlock.store.etcd.EtcdLockStoreOptions withCommandTimeout(java.time.Duration)
meth public dev.distributedlock.store.etcd.EtcdLockStoreOptions withPrefix(java.lang.String)
meth public dev.distributedlock.store.etcd.EtcdLockStoreOptions withTokenOffset(long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String prefix()
meth public java.time.Duration commandTimeout()
meth public long tokenOffset()
meth public static dev.distributedlock.store.etcd.EtcdLockStoreOptions defaults()
supr java.lang.Record
hfds commandTimeout,prefix,tokenOffset

CLSS abstract interface dev.distributedlock.store.etcd.package-info
 anno 0 org.jspecify.annotations.NullMarked()

CLSS public final dev.distributedlock.store.jdbc.JdbcLockStore
intf dev.distributedlock.store.LockStore
supr java.lang.Object

CLSS public final dev.distributedlock.store.jdbc.JdbcLockStoreOptions
supr java.lang.Record

CLSS public final dev.distributedlock.store.jdbc.JdbcLockStoreOptions$Builder
supr java.lang.Object

CLSS public final dev.distributedlock.store.jdbc.LocationProbe$Location
supr java.lang.Record

CLSS abstract interface dev.distributedlock.store.jdbc.package-info
 anno 0 org.jspecify.annotations.NullMarked()

CLSS public final dev.distributedlock.store.kafka.KafkaLockStore
cons public init(java.util.Map<java.lang.String,java.lang.Object>,dev.distributedlock.store.kafka.KafkaLockStoreOptions)
fld public final static java.lang.String NAME = "kafka"
supr dev.distributedlock.store.log.LogLockStore

CLSS public final dev.distributedlock.store.kafka.KafkaLockStoreOptions
cons public init(java.lang.String,int,boolean,short,java.time.Duration)
meth public boolean createTopics()
meth public dev.distributedlock.store.kafka.KafkaLockStoreOptions creatingTopics(int)
meth public dev.distributedlock.store.kafka.KafkaLockStoreOptions withResponseTimeout(java.time.Duration)
meth public dev.distributedlock.store.kafka.KafkaLockStoreOptions withTopic(java.lang.String,int)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int partitions()
meth public java.lang.String topic()
meth public java.time.Duration responseTimeout()
meth public short replicationFactor()
meth public static dev.distributedlock.store.kafka.KafkaLockStoreOptions defaults()
supr java.lang.Record
hfds createTopics,partitions,replicationFactor,responseTimeout,topic

CLSS abstract interface dev.distributedlock.store.kafka.package-info
 anno 0 org.jspecify.annotations.NullMarked()

CLSS public final dev.distributedlock.store.kubernetes.KubernetesLockStore
cons public init(java.net.URI,java.util.function.Supplier<java.lang.String>,java.net.http.HttpClient$Builder,dev.distributedlock.store.kubernetes.KubernetesLockStoreOptions)
supr dev.distributedlock.store.record.RecordLockStore

CLSS public final dev.distributedlock.store.kubernetes.KubernetesLockStoreOptions
cons public init(java.lang.String,java.lang.String,java.time.Duration,long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String namespace()
meth public java.lang.String prefix()
meth public java.time.Duration commandTimeout()
meth public long tokenOffset()
meth public static dev.distributedlock.store.kubernetes.KubernetesLockStoreOptions defaults(java.lang.String)
supr java.lang.Record
hfds commandTimeout,namespace,prefix,tokenOffset

CLSS abstract interface dev.distributedlock.store.kubernetes.package-info
 anno 0 org.jspecify.annotations.NullMarked()

CLSS public dev.distributedlock.store.log.LogLockStore
fld public final static java.time.Duration RESPONSE_TIMEOUT
intf dev.distributedlock.store.LockStore
supr java.lang.Object
hfds BYE_MILLIS,RENEWALS_PER_RECORD,SILENCE_NANOS,closed,greeting,log,messages,name,partitions,repeats,timer,traits

CLSS public final dev.distributedlock.store.memory.InMemoryLockStore
fld public final static java.lang.String NAME = "in-memory"
intf dev.distributedlock.store.LockStore
supr java.lang.Object
hfds TRAITS,clock,lastToken,listeners,mutex,origin,records,sweepAt,ticker

CLSS abstract interface dev.distributedlock.store.memory.package-info
 anno 0 org.jspecify.annotations.NullMarked()

CLSS public final dev.distributedlock.store.mongodb.MongoLockStore
cons public init(com.mongodb.client.MongoDatabase)
cons public init(com.mongodb.client.MongoDatabase,java.lang.String,java.time.Duration)
fld public final static int MAX_CONNECTIONS = 64
fld public final static java.lang.String DEFAULT_COLLECTION = "distributed_lock"
fld public final static java.lang.String NAME = "mongodb"
fld public final static java.time.Duration DEFAULT_COMMAND_TIMEOUT
meth public void createIndex()
supr dev.distributedlock.store.record.RecordLockStore
hfds records

CLSS abstract interface dev.distributedlock.store.mongodb.package-info
 anno 0 org.jspecify.annotations.NullMarked()

CLSS abstract interface dev.distributedlock.store.package-info
 anno 0 org.jspecify.annotations.NullMarked()

CLSS public final dev.distributedlock.store.rabbitmq.RabbitLockStore
cons public init(com.rabbitmq.stream.EnvironmentBuilder,dev.distributedlock.store.rabbitmq.RabbitLockStoreOptions)
fld public final static java.lang.String NAME = "rabbitmq"
supr dev.distributedlock.store.log.LogLockStore

CLSS public final dev.distributedlock.store.rabbitmq.RabbitLockStoreOptions
cons public init(java.lang.String,boolean,java.time.Duration)
meth public boolean createStreams()
meth public dev.distributedlock.store.rabbitmq.RabbitLockStoreOptions withExistingStreams()
meth public dev.distributedlock.store.rabbitmq.RabbitLockStoreOptions withResponseTimeout(java.time.Duration)
meth public dev.distributedlock.store.rabbitmq.RabbitLockStoreOptions withStream(java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String stream()
meth public java.time.Duration responseTimeout()
meth public static dev.distributedlock.store.rabbitmq.RabbitLockStoreOptions defaults()
supr java.lang.Record
hfds createStreams,responseTimeout,stream

CLSS abstract interface dev.distributedlock.store.rabbitmq.package-info
 anno 0 org.jspecify.annotations.NullMarked()

CLSS public final dev.distributedlock.store.raft.RaftLockStore
cons public init(dev.distributedlock.store.raft.RaftLockStoreOptions)
fld public final static java.lang.String NAME = "raft"
supr dev.distributedlock.store.log.LogLockStore

CLSS public final dev.distributedlock.store.raft.RaftLockStoreOptions
supr java.lang.Record

CLSS public final dev.distributedlock.store.raft.RaftLockStoreOptions$Builder
supr java.lang.Object

CLSS public final static dev.distributedlock.store.raft.RaftLockStoreOptions$Tls
 outer dev.distributedlock.store.raft.RaftLockStoreOptions
cons public init(javax.net.ssl.KeyManager,javax.net.ssl.TrustManager)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public javax.net.ssl.KeyManager keys()
meth public javax.net.ssl.TrustManager trusted()
supr java.lang.Record
hfds keys,trusted

CLSS abstract interface dev.distributedlock.store.raft.package-info
 anno 0 org.jspecify.annotations.NullMarked()

CLSS public dev.distributedlock.store.record.RecordLockStore
fld public final static java.time.Duration DEFAULT_LEASE
intf dev.distributedlock.store.LockStore
supr java.lang.Object
hfds DEFAULT_COMMAND_TIMEOUT,address,calls,listeners,locks,name,traits

CLSS public final dev.distributedlock.store.record.RecordPoll
supr java.lang.Object
hfds MAX_NANOS,MIN_NANOS,pause,polling,query,timeline,watches

CLSS public abstract interface dev.distributedlock.store.record.RecordStore
innr public final static Outcome
innr public final static Stored
innr public final static Swap
intf java.lang.AutoCloseable
meth public abstract dev.distributedlock.store.LockStore$Subscription watch(dev.distributedlock.LockKey,java.util.function.Consumer<dev.distributedlock.store.record.RecordStore$Stored>)
meth public abstract java.util.concurrent.CompletionStage<dev.distributedlock.store.record.RecordStore$Outcome> swap(dev.distributedlock.store.record.RecordStore$Swap)
meth public abstract java.util.concurrent.CompletionStage<dev.distributedlock.store.record.RecordStore$Stored> read(dev.distributedlock.LockKey)
meth public abstract java.util.concurrent.CompletionStage<java.util.Map<java.lang.String,dev.distributedlock.store.record.RecordStore$Stored>> list(java.lang.String,int)
meth public abstract java.util.concurrent.CompletionStage<java.util.Map<java.lang.String,java.lang.Object>> probe()
meth public boolean expiresValues()
meth public java.util.Optional<dev.distributedlock.store.record.WaitingRoom> waitingRoom()
meth public java.util.concurrent.CompletionStage<java.util.List<dev.distributedlock.store.record.RecordStore$Stored>> swapAll(java.util.List<dev.distributedlock.store.record.RecordStore$Swap>)
meth public java.util.concurrent.CompletionStage<java.util.Map<java.lang.String,dev.distributedlock.store.record.RecordStore$Stored>> listAfter(java.lang.String,int)
meth public void close()

CLSS public final static dev.distributedlock.store.record.RecordStore$Outcome
 outer dev.distributedlock.store.record.RecordStore
cons public init(boolean,dev.distributedlock.store.record.RecordStore$Stored)
meth public boolean written()
meth public dev.distributedlock.store.record.RecordStore$Stored stored()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public static dev.distributedlock.store.record.RecordStore$Outcome rejected(dev.distributedlock.store.record.RecordStore$Stored)
supr java.lang.Record
hfds stored,written

CLSS public final dev.distributedlock.store.record.RecordStore$Stored
supr java.lang.Record

CLSS public final dev.distributedlock.store.record.RecordStore$Swap
supr java.lang.Record

CLSS public abstract interface dev.distributedlock.store.record.WaitingRoom
innr public final static !enum Transition
innr public final static Change
innr public final static Ticket
innr public final static View
innr public final static Visit
meth public abstract dev.distributedlock.store.LockStore$Subscription watch(dev.distributedlock.LockKey,java.lang.String,java.util.function.Consumer<dev.distributedlock.store.record.RecordStore$Stored>)
meth public abstract java.util.concurrent.CompletionStage<dev.distributedlock.store.record.RecordStore$Outcome> swap(dev.distributedlock.store.record.RecordStore$Swap,dev.distributedlock.store.record.WaitingRoom$Change)
meth public abstract java.util.concurrent.CompletionStage<dev.distributedlock.store.record.WaitingRoom$View> visit(dev.distributedlock.store.record.WaitingRoom$Visit)

CLSS public final static dev.distributedlock.store.record.WaitingRoom$Change
 outer dev.distributedlock.store.record.WaitingRoom
cons public init(dev.distributedlock.store.record.WaitingRoom$Transition,java.lang.String,java.util.List<dev.distributedlock.store.record.WaitingRoom$Ticket>,java.util.Map<java.lang.String,java.lang.String>,java.util.Set<java.lang.String>)
fld public final static dev.distributedlock.store.record.WaitingRoom$Change NONE
meth public dev.distributedlock.store.record.WaitingRoom$Transition transition()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String viewTag()
meth public java.util.List<dev.distributedlock.store.record.WaitingRoom$Ticket> admitted()
meth public java.util.Map<java.lang.String,java.lang.String> added()
meth public java.util.Set<java.lang.String> notified()
supr java.lang.Record
hfds added,admitted,notified,transition,viewTag

CLSS public final static dev.distributedlock.store.record.WaitingRoom$Ticket
 outer dev.distributedlock.store.record.WaitingRoom
cons public init(java.lang.String,long,java.lang.String,java.lang.String)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String owner()
meth public java.lang.String tag()
meth public java.lang.String value()
meth public long version()
supr java.lang.Record
hfds owner,tag,value,version

CLSS public final static !enum dev.distributedlock.store.record.WaitingRoom$Transition
 outer dev.distributedlock.store.record.WaitingRoom
fld public final static dev.distributedlock.store.record.WaitingRoom$Transition CLOSE
fld public final static dev.distributedlock.store.record.WaitingRoom$Transition NONE
fld public final static dev.distributedlock.store.record.WaitingRoom$Transition OPEN
meth public static dev.distributedlock.store.record.WaitingRoom$Transition valueOf(java.lang.String)
meth public static dev.distributedlock.store.record.WaitingRoom$Transition[] values()
supr java.lang.Enum<dev.distributedlock.store.record.WaitingRoom$Transition>

CLSS public final static dev.distributedlock.store.record.WaitingRoom$View
 outer dev.distributedlock.store.record.WaitingRoom
cons public init(dev.distributedlock.store.record.RecordStore$Stored,java.util.List<dev.distributedlock.store.record.WaitingRoom$Ticket>,java.lang.String)
meth public dev.distributedlock.store.record.RecordStore$Stored stored()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String tag()
meth public java.util.List<dev.distributedlock.store.record.WaitingRoom$Ticket> first()
supr java.lang.Record
hfds first,stored,tag

CLSS public final static dev.distributedlock.store.record.WaitingRoom$Visit
 outer dev.distributedlock.store.record.WaitingRoom
cons public init(dev.distributedlock.LockKey,java.util.Map<java.lang.String,java.lang.String>,java.util.Set<java.lang.String>,int)
meth public dev.distributedlock.LockKey key()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int limit()
meth public java.util.Map<java.lang.String,java.lang.String> written()
meth public java.util.Set<java.lang.String> removed()
supr java.lang.Record
hfds key,limit,removed,written

CLSS abstract interface dev.distributedlock.store.record.package-info
 anno 0 org.jspecify.annotations.NullMarked()

CLSS public final dev.distributedlock.store.redis.LettuceLockStore
cons public init(io.lettuce.core.RedisClient,io.lettuce.core.RedisURI,java.lang.String)
cons public init(io.lettuce.core.RedisClient,io.lettuce.core.RedisURI,java.lang.String,dev.distributedlock.store.redis.RecoveryOptions)
cons public init(io.lettuce.core.cluster.RedisClusterClient,java.lang.String)
cons public init(io.lettuce.core.cluster.RedisClusterClient,java.lang.String,dev.distributedlock.store.redis.RecoveryOptions)
meth public static dev.distributedlock.store.redis.ManagedStore managed(java.util.function.Supplier<io.lettuce.core.AbstractRedisClient>,java.util.function.Consumer<io.lettuce.core.AbstractRedisClient>,io.lettuce.core.RedisURI,java.lang.String,dev.distributedlock.store.redis.RecoveryOptions)
 anno 0 dev.distributedlock.internal.Internal()
meth public static io.lettuce.core.ClientOptions options(io.lettuce.core.ClientOptions,java.time.Duration)
meth public static io.lettuce.core.ClientOptions options(java.time.Duration)
meth public static io.lettuce.core.cluster.ClusterClientOptions clusterOptions(io.lettuce.core.ClientOptions,java.time.Duration)
meth public static io.lettuce.core.cluster.ClusterClientOptions clusterOptions(java.time.Duration)
supr dev.distributedlock.store.redis.RedisLockStore
hfds TOPOLOGY_AGE

CLSS public final dev.distributedlock.store.redis.RecoveryOptions
cons public init(boolean,java.time.Duration,java.lang.String)
fld public final static dev.distributedlock.store.redis.RecoveryOptions DEFAULTS
fld public final static dev.distributedlock.store.redis.RecoveryOptions DISABLED
meth public boolean enabled()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String instance()
meth public java.time.Duration gracePeriod()
supr java.lang.Record
hfds enabled,gracePeriod,instance

CLSS public final !enum dev.distributedlock.store.redis.RecoveryOutcome
fld public final static dev.distributedlock.store.redis.RecoveryOutcome COMPLETE
fld public final static dev.distributedlock.store.redis.RecoveryOutcome MISSED
fld public final static dev.distributedlock.store.redis.RecoveryOutcome TIMEOUT
meth public static dev.distributedlock.store.redis.RecoveryOutcome valueOf(java.lang.String)
meth public static dev.distributedlock.store.redis.RecoveryOutcome[] values()
supr java.lang.Enum<dev.distributedlock.store.redis.RecoveryOutcome>

CLSS public abstract dev.distributedlock.store.redis.RedisLockStore
intf dev.distributedlock.store.LockStore
supr java.lang.Object

CLSS public final dev.distributedlock.store.redis.RedissonLockStore
cons public init(org.redisson.api.RedissonClient,java.lang.String)
cons public init(org.redisson.api.RedissonClient,java.lang.String,int)
cons public init(org.redisson.api.RedissonClient,java.lang.String,int,dev.distributedlock.store.redis.RecoveryOptions)
meth public static dev.distributedlock.store.redis.ManagedStore managed(java.util.function.Supplier<org.redisson.api.RedissonClient>,java.util.function.Consumer<org.redisson.api.RedissonClient>,java.lang.String,int,dev.distributedlock.store.redis.RecoveryOptions)
 anno 0 dev.distributedlock.internal.Internal()
meth public static void leaveReplica(org.redisson.api.RedissonClient,java.lang.String)
supr dev.distributedlock.store.redis.RedisLockStore

CLSS abstract interface dev.distributedlock.store.redis.package-info
 anno 0 org.jspecify.annotations.NullMarked()

CLSS public final dev.distributedlock.store.redlock.RedlockLockStore
cons public init(java.util.List<dev.distributedlock.store.redlock.RedlockLockStore$Member>,java.time.Duration)
innr public final static Member
intf dev.distributedlock.store.LockStore
meth public dev.distributedlock.store.StoreTraits traits()
meth public java.lang.String name()
meth public java.util.List<java.util.concurrent.CompletionStage<java.lang.Boolean>> renewAll(java.util.List<dev.distributedlock.store.RenewCommand>)
meth public java.util.concurrent.CompletionStage<dev.distributedlock.store.AcquireResult> acquire(dev.distributedlock.store.AcquireCommand)
meth public java.util.concurrent.CompletionStage<java.lang.Boolean> release(dev.distributedlock.LockKey,java.lang.String,long)
meth public java.util.concurrent.CompletionStage<java.lang.Boolean> renew(dev.distributedlock.LockKey,java.lang.String,long,java.time.Duration)
meth public java.util.concurrent.CompletionStage<java.lang.Boolean> shorten(dev.distributedlock.LockKey,java.lang.String,java.time.Duration)
meth public java.util.concurrent.CompletionStage<java.util.Map<java.lang.String,java.lang.Object>> probe()
meth public java.util.concurrent.CompletionStage<java.util.Optional<dev.distributedlock.LockHolder>> holder(dev.distributedlock.LockKey)
meth public void close()
supr java.lang.Object
hfds SWEEP_NANOS,ballots,election,end,quorum,traits
hcls Renewal

CLSS public final static dev.distributedlock.store.redlock.RedlockLockStore$Member
 outer dev.distributedlock.store.redlock.RedlockLockStore
cons public init(dev.distributedlock.store.LockStore)
cons public init(dev.distributedlock.store.LockStore,java.util.function.BooleanSupplier)
meth public boolean mayVote()
meth public dev.distributedlock.store.LockStore store()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.util.function.BooleanSupplier vote()
supr java.lang.Record
hfds store,vote

CLSS abstract interface dev.distributedlock.store.redlock.package-info
 anno 0 org.jspecify.annotations.NullMarked()

CLSS public abstract interface dev.distributedlock.store.tck.AdministrationContract
intf dev.distributedlock.store.tck.StoreSubject
meth public void holdersOfASharedLockAreListedTogether()
 anno 0 org.junit.jupiter.api.Test()
meth public void locksAreListedWithTheirHoldersToEveryInstance()
 anno 0 org.junit.jupiter.api.Test()
meth public void ownerIsNotifiedOfARevocation()
 anno 0 org.junit.jupiter.api.Test()
meth public void revocationGrantsToTheQueue()
 anno 0 org.junit.jupiter.api.Test()
meth public void revokedGrantIsOver()
 anno 0 org.junit.jupiter.api.Test()
meth public void waitersAreListedInTheOrderOfTheQueue()
 anno 0 org.junit.jupiter.api.Test()

CLSS public abstract interface dev.distributedlock.store.tck.BatchRenewalsContract
intf dev.distributedlock.store.tck.StoreSubject
meth public void eachRenewalOfABatchHasItsOwnResult()
 anno 0 org.junit.jupiter.api.Test()
meth public void emptyBatchCompletes()
 anno 0 org.junit.jupiter.api.Test()
meth public void everyLockOfALargeBatchIsRenewed()
 anno 0 org.junit.jupiter.api.Test()
meth public void renewalInABatchNeverShortensALease()
 anno 0 org.junit.jupiter.api.Test()

CLSS public abstract interface dev.distributedlock.store.tck.DeadlockContract
intf dev.distributedlock.store.tck.StoreSubject
meth public void deadlocksAreResolvedAgainAndAgain()
 anno 0 org.junit.jupiter.api.Tag(java.lang.String value="proof")
 anno 0 org.junit.jupiter.api.Test()
meth public void eachOfTwentyDeadlocksAtATimeHasOneVictim()
 anno 0 org.junit.jupiter.api.Tag(java.lang.String value="merge")
 anno 0 org.junit.jupiter.api.Test()

CLSS public abstract interface dev.distributedlock.store.tck.HolderLookupContract
intf dev.distributedlock.store.tck.DeadlockContract
meth public void deniedAttemptReportsTheHolder()
 anno 0 org.junit.jupiter.api.Test()
meth public void freeLockHasNoHolder()
 anno 0 org.junit.jupiter.api.Test()
meth public void holderIsReportedToEveryInstance()
 anno 0 org.junit.jupiter.api.Test()
meth public void renewalKeepsTheNameOfTheHolder()
 anno 0 org.junit.jupiter.api.Test()
meth public void timeOfHoldingGrowsIfItIsKnown()
 anno 0 org.junit.jupiter.api.Test()

CLSS public abstract dev.distributedlock.store.tck.LockStoreContract
cons public init()
intf dev.distributedlock.store.tck.BatchRenewalsContract
intf dev.distributedlock.store.tck.OverloadContract
meth protected boolean grantsAlwaysToOne()
meth public void leaseLastsAlthoughItsInstanceHasGone()
 anno 0 org.junit.jupiter.api.Test()
supr java.lang.Object
hfds CONTRACTS

CLSS public abstract interface dev.distributedlock.store.tck.LossContract
intf dev.distributedlock.store.tck.StoreSubject
meth public abstract void evict(dev.distributedlock.LockKey)
meth public void lossIsReportedToTheInstanceOfTheOwner()
 anno 0 org.junit.jupiter.api.Test()

CLSS public final dev.distributedlock.store.tck.LossyConnection<%0 extends java.lang.Object>
cons public init({dev.distributedlock.store.tck.LossyConnection%0},java.util.function.Consumer<java.lang.Boolean>,java.lang.Runnable)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.Runnable cleanup()
meth public java.util.function.Consumer<java.lang.Boolean> dropReplies()
meth public {dev.distributedlock.store.tck.LossyConnection%0} store()
supr java.lang.Record
hfds cleanup,dropReplies,store

CLSS public abstract interface dev.distributedlock.store.tck.LostRepliesContract
intf dev.distributedlock.store.tck.StoreSubject
meth public abstract dev.distributedlock.store.tck.LossyConnection<dev.distributedlock.store.LockStore> openLossyStore()
meth public void releaseWhoseReplyIsLostIsNotReportedAsALostLock()
 anno 0 org.junit.jupiter.api.Test()

CLSS public abstract interface dev.distributedlock.store.tck.OverloadContract
intf dev.distributedlock.store.tck.StoreSubject
meth public int burst()
meth public java.time.Duration recovery()
meth public void burstCostsNoHeldLockAndEndsWithTheLoad()
 anno 0 org.junit.jupiter.api.Test()

CLSS public final dev.distributedlock.store.tck.Pauses
cons public init()
meth public java.time.Duration timeWithout(long,long)
supr java.lang.Object
hfds BEAT,GAP,gaps,lastBeat

CLSS public abstract dev.distributedlock.store.tck.RecordStoreContract
intf dev.distributedlock.store.tck.AdministrationContract
intf dev.distributedlock.store.tck.HolderLookupContract
intf dev.distributedlock.store.tck.LostRepliesContract
intf dev.distributedlock.store.tck.SharedQueueContract
intf dev.distributedlock.store.tck.SilentWaitersContract
intf dev.distributedlock.store.tck.StoreProbeContract
supr dev.distributedlock.store.tck.LockStoreContract
hfds first,observer,records,second

CLSS public abstract interface dev.distributedlock.store.tck.SharedGrantsContract
fld public final static int ALONE = 1
intf dev.distributedlock.store.tck.StoreSubject
meth public dev.distributedlock.store.AcquireCommand command(dev.distributedlock.LockKey,int,java.time.Duration,boolean)
meth public dev.distributedlock.store.AcquireCommand tries(dev.distributedlock.LockKey,int)
meth public dev.distributedlock.store.AcquireResult$Acquired granted(dev.distributedlock.store.LockStore,dev.distributedlock.store.AcquireCommand)
meth public dev.distributedlock.store.AcquireResult$Denied denied(dev.distributedlock.store.LockStore,dev.distributedlock.store.AcquireCommand)
meth public void anotherGrantToAHolderIsNotTouched()
 anno 0 org.junit.jupiter.api.Test()
meth public void denialAndLookupReportTheNumberOfHolders()
 anno 0 org.junit.jupiter.api.Test()
meth public void everyOtherOwnerIsRejected()
 anno 0 org.junit.jupiter.api.Test()
meth public void exchangeReleasesOneOfThoseWhoHold()
 anno 0 org.junit.jupiter.api.Test()
meth public void leaseOfOneHolderEndsByItself()
 anno 0 org.junit.jupiter.api.Test()
meth public void noMoreHoldPermitsThanThereAre()
 anno 0 org.junit.jupiter.api.Test()
meth public void permitOfOneThatDiesIsFreeWhenItsLeaseEnds()
 anno 0 org.junit.jupiter.api.Test()
meth public void readerShortensOnlyItsOwnLease()
 anno 0 org.junit.jupiter.api.Test()
meth public void readersHoldTogetherAndExcludeTheWriter()
 anno 0 org.junit.jupiter.api.Test()
meth public void renewalOfAHolderNeverShortensItsLease()
 anno 0 org.junit.jupiter.api.Test()
meth public void repeatedAttemptOfOneHolderReturnsItsGrant()
 anno 0 org.junit.jupiter.api.Test()
meth public void smallestNumberOfThoseWhoHoldCounts()
 anno 0 org.junit.jupiter.api.Test()

CLSS public abstract interface dev.distributedlock.store.tck.SharedQueueContract
intf dev.distributedlock.store.tck.SharedGrantsContract
intf dev.distributedlock.store.tck.WaitQueueContract
meth public void allReadersInFrontAreGrantedAtOnce()
 anno 0 org.junit.jupiter.api.Test()
meth public void exchangeForAReaderGrantsToTheReadersBehind()
 anno 0 org.junit.jupiter.api.Test()
meth public void permitsAreGrantedInTheOrderOfTheFirstAttempts()
 anno 0 org.junit.jupiter.api.Test()
meth public void readersDoNotOvertakeAWriterThatWaits()
 anno 0 org.junit.jupiter.api.Test()
meth public void writerThatLeavesTheQueueLetsTheReadersIn()
 anno 0 org.junit.jupiter.api.Test()

CLSS public abstract interface dev.distributedlock.store.tck.SignalsContract
intf dev.distributedlock.store.tck.StoreSubject
meth public void waitingInstanceIsNotifiedOfARelease()
 anno 0 org.junit.jupiter.api.Test()

CLSS public abstract interface dev.distributedlock.store.tck.SilentWaitersContract
intf dev.distributedlock.store.tck.WaitQueueContract
meth public void instanceThatNoLongerAsksHasAtMostOneTurnForAllItsWaiters()
 anno 0 org.junit.jupiter.api.Test()

CLSS public abstract interface dev.distributedlock.store.tck.StoreProbeContract
fld public final static dev.distributedlock.store.tck.Pauses PAUSES
intf dev.distributedlock.store.tck.StoreSubject
meth public abstract dev.distributedlock.store.LockStore unreachable()
meth public void commandsFailWithoutBlockingTheCallerWhenTheStoreIsGone()
 anno 0 org.junit.jupiter.api.Test()
meth public void probeFailsWhenTheStoreIsGone()
 anno 0 org.junit.jupiter.api.Test()
meth public void probeOfAHealthyStoreSucceedsAndLeavesNothing()
 anno 0 org.junit.jupiter.api.Test()

CLSS public abstract interface dev.distributedlock.store.tck.StoreSubject
fld public final static java.time.Duration LONG
meth public <%0 extends java.lang.Object> {%%0} await(java.util.concurrent.CompletionStage<{%%0}>)
meth public abstract dev.distributedlock.store.LockStore otherInstance()
meth public abstract dev.distributedlock.store.LockStore store()
meth public abstract dev.distributedlock.store.tck.StoreView storeView()
meth public dev.distributedlock.LockKey newKey()
meth public dev.distributedlock.store.AcquireResult attempt(dev.distributedlock.LockKey,java.lang.String,java.time.Duration)
meth public dev.distributedlock.store.LockStore$Subscription subscribe(dev.distributedlock.store.LockStore,dev.distributedlock.store.tck.WaitQueueContract$Recorder)
meth public java.lang.String newOwner()
meth public java.time.Duration awaitTimeout()
meth public java.time.Duration shortLease()
meth public long acquire(dev.distributedlock.LockKey,java.lang.String,java.time.Duration)
meth public org.awaitility.core.ConditionFactory eventually(java.lang.String)
meth public void isKeptForAtMost(dev.distributedlock.LockKey,java.time.Duration)
meth public void isKeptForMoreThan(dev.distributedlock.LockKey,java.time.Duration)
meth public void shortLeaseMayHaveEnded(long)

CLSS public abstract interface dev.distributedlock.store.tck.StoreView
meth public abstract java.util.Optional<java.time.Duration> remaining(dev.distributedlock.LockKey)
meth public abstract java.util.Set<java.lang.String> entries()
meth public boolean holds(dev.distributedlock.LockKey)

CLSS public abstract interface dev.distributedlock.store.tck.WaitQueueContract
innr public final static Recorder
intf dev.distributedlock.store.tck.StoreSubject
meth public long messagesSent()
meth public void closedSubscriptionIsNotNotified()
 anno 0 org.junit.jupiter.api.Test()
meth public void everyListenerOfAnInstanceIsNotified()
 anno 0 org.junit.jupiter.api.Test()
meth public void exchangeLetsWaitersGoFirst()
 anno 0 org.junit.jupiter.api.Test()
meth public void exchangeOfALockThatIsNotHeldSaysSo()
 anno 0 org.junit.jupiter.api.Test()
meth public void exchangeOfAnotherGrantToTheOwnerReleasesNothing()
 anno 0 org.junit.jupiter.api.Test()
meth public void exchangeWithoutWaitersGrantsAtOnce()
 anno 0 org.junit.jupiter.api.Test()
meth public void grantIsClaimedByARenewal()
 anno 0 org.junit.jupiter.api.Test()
meth public void granteeThatHasDiedDoesNotHoldUpTheOthersForItsLease()
 anno 0 org.junit.jupiter.api.Test()
meth public void grantsComeInTheOrderOfTheFirstAttempts()
 anno 0 org.junit.jupiter.api.Test()
meth public void momentFromWhichALeaseCountsIsAReadingOfTheSubscribersTicker()
 anno 0 org.junit.jupiter.api.Test()
meth public void nobodyOvertakesTheQueueWhenALeaseHasEnded()
 anno 0 org.junit.jupiter.api.Test()
meth public void nothingIsSentForALockThatNobodyWaitsFor()
 anno 0 org.junit.jupiter.api.Test()
meth public void releaseGrantsToTheWaiterAndNotifiesIt()
 anno 0 org.junit.jupiter.api.Test()
meth public void repeatedAttemptOfTheGranteeReturnsTheSameGrantAndClaimsIt()
 anno 0 org.junit.jupiter.api.Test()
meth public void subscriptionReportsWhenItIsActive()
 anno 0 org.junit.jupiter.api.Test()
meth public void subscriptionWorksAgainAfterTheLastOneWasClosed()
 anno 0 org.junit.jupiter.api.Test()
meth public void waiterThatReleasesLeavesTheQueue()
 anno 0 org.junit.jupiter.api.Test()

CLSS public final static dev.distributedlock.store.tck.WaitQueueContract$Recorder
 outer dev.distributedlock.store.tck.WaitQueueContract
cons public init()
intf dev.distributedlock.store.StoreListener
meth public int resumptions()
meth public void granted(dev.distributedlock.store.StoreListener$Grant)
meth public void lost(dev.distributedlock.LockKey,java.lang.String)
meth public void resumed()
meth public void revoked(dev.distributedlock.LockKey,java.lang.String)
supr java.lang.Object
hfds ended,grants,resumed

CLSS public abstract interface dev.distributedlock.store.tck.WaitingRoomContract
intf dev.distributedlock.store.tck.StoreSubject
meth public abstract dev.distributedlock.store.record.RecordStore records()
meth public void closedRoomTakesNoTicket()
 anno 0 org.junit.jupiter.api.Test()
meth public void roomIsClosedOnlyIfNoTicketIsLost()
 anno 0 org.junit.jupiter.api.Test()
meth public void ticketsKeepTheOrderOfTheirCreationAndDoNotChangeTheValue()
 anno 0 org.junit.jupiter.api.Test()
meth public void ticketsThatWereLeftAreRemovedWithTheValueOrByOpening()
 anno 0 org.junit.jupiter.api.Test()
meth public void versionOfATicketShowsWhetherItWasWrittenAfterAValue()
 anno 0 org.junit.jupiter.api.Test()
meth public void watchOfAnInstanceReportsOnlyTheWritesThatNotifyIt()
 anno 0 org.junit.jupiter.api.Test()
meth public void writeAdmitsAndAddsTicketsOnlyIfNoneIsMissing()
 anno 0 org.junit.jupiter.api.Test()

CLSS abstract interface dev.distributedlock.store.tck.package-info
 anno 0 org.jspecify.annotations.NullMarked()

CLSS public final dev.distributedlock.store.zookeeper.ZooKeeperLockStore
cons public init(org.apache.curator.framework.CuratorFramework)
cons public init(org.apache.curator.framework.CuratorFramework,dev.distributedlock.store.zookeeper.ZooKeeperLockStoreOptions)
fld public final static java.lang.String NAME = "zookeeper"
supr dev.distributedlock.store.record.RecordLockStore

CLSS public final dev.distributedlock.store.zookeeper.ZooKeeperLockStoreOptions
cons public init(java.lang.String,long,java.time.Duration)
fld public final static java.lang.String DEFAULT_ROOT = "/distributed-lock"
meth public dev.distributedlock.store.zookeeper.ZooKeeperLockStoreOptions withCommandTimeout(java.time.Duration)
meth public dev.distributedlock.store.zookeeper.ZooKeeperLockStoreOptions withRoot(java.lang.String)
meth public dev.distributedlock.store.zookeeper.ZooKeeperLockStoreOptions withTokenOffset(long)
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public java.lang.String root()
meth public java.time.Duration commandTimeout()
meth public long tokenOffset()
meth public static dev.distributedlock.store.zookeeper.ZooKeeperLockStoreOptions defaults()
supr java.lang.Record
hfds commandTimeout,root,tokenOffset

CLSS abstract interface dev.distributedlock.store.zookeeper.package-info
 anno 0 org.jspecify.annotations.NullMarked()

CLSS public final dev.distributedlock.support.LockAdapter
cons public init(dev.distributedlock.LockRegistry,dev.distributedlock.LockRequest)
intf java.util.concurrent.locks.Lock
meth public boolean tryLock()
meth public boolean tryLock(long,java.util.concurrent.TimeUnit) throws java.lang.InterruptedException
meth public int getHoldCount()
meth public java.util.concurrent.locks.Condition newCondition()
meth public void lock()
meth public void lockInterruptibly() throws java.lang.InterruptedException
meth public void unlock()
supr java.lang.Object
hfds FOREVER,LEASES,PAUSE_NANOS,locked,registry,request
hcls Locked

CLSS public final dev.distributedlock.support.LockRetryPredicate
cons public init()
intf java.util.function.Predicate<java.lang.Throwable>
meth public boolean test(java.lang.Throwable)
supr java.lang.Object

CLSS public final dev.distributedlock.support.LockTemplate
intf dev.distributedlock.LockOperations
supr java.lang.Object
hfds registry,transactions

CLSS abstract interface dev.distributedlock.support.package-info
 anno 0 org.jspecify.annotations.NullMarked()

CLSS public abstract interface !annotation dev.distributedlock.test.AutoConfigureTestLocks
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Inherited()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[TYPE])
 anno 0 org.springframework.boot.autoconfigure.ImportAutoConfiguration(java.lang.Class<?>[] classes=[], java.lang.Class<?>[] exclude=[], java.lang.Class<?>[] value=[])
intf java.lang.annotation.Annotation

CLSS public final dev.distributedlock.test.LockRace
supr java.lang.Object
hfds CLOCK,bean,linger,timeout

CLSS public abstract interface static dev.distributedlock.test.LockRace$Call<%0 extends java.lang.Object>
 outer dev.distributedlock.test.LockRace
 anno 0 java.lang.FunctionalInterface()
meth public abstract void on({dev.distributedlock.test.LockRace$Call%0}) throws java.lang.Throwable

CLSS public abstract interface static dev.distributedlock.test.LockRace$Inside
 outer dev.distributedlock.test.LockRace
 anno 0 java.lang.FunctionalInterface()
intf java.lang.AutoCloseable
meth public abstract void close()

CLSS public abstract interface static dev.distributedlock.test.LockRace$NumberedCall<%0 extends java.lang.Object>
 outer dev.distributedlock.test.LockRace
 anno 0 java.lang.FunctionalInterface()
meth public abstract void on({dev.distributedlock.test.LockRace$NumberedCall%0},int) throws java.lang.Throwable

CLSS public abstract interface static dev.distributedlock.test.LockRace$Section
 outer dev.distributedlock.test.LockRace
 anno 0 java.lang.FunctionalInterface()
meth public abstract dev.distributedlock.test.LockRace$Inside enter() throws java.lang.InterruptedException

CLSS public final dev.distributedlock.test.LockRaceResult
cons public init(int,java.util.List<java.lang.Throwable>,int,java.util.List<java.lang.String>,java.lang.String)
meth public dev.distributedlock.test.LockRaceResult assertAllReturned()
meth public dev.distributedlock.test.LockRaceResult assertAtMost(int)
meth public dev.distributedlock.test.LockRaceResult assertNoOverlap()
meth public dev.distributedlock.test.LockRaceResult assertOverlap()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public final java.lang.String toString()
meth public int callers()
meth public int entries()
meth public int returned()
meth public java.lang.String subject()
meth public java.util.List<java.lang.String> insideTogether()
meth public java.util.List<java.lang.Throwable> failures()
supr java.lang.Record
hfds callers,entries,failures,insideTogether,subject

CLSS public final dev.distributedlock.test.LockRejection
cons public init(java.lang.String,dev.distributedlock.LockKey,dev.distributedlock.DistributedLockException,java.time.Duration)
meth public dev.distributedlock.DistributedLockException failure()
meth public dev.distributedlock.LockKey key()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public java.lang.String name()
meth public java.lang.String toString()
meth public java.time.Duration waited()
supr java.lang.Record
hfds failure,key,name,waited

CLSS public final dev.distributedlock.test.LockUse
cons public init(java.lang.String,dev.distributedlock.LockKey,long,java.lang.String,java.time.Duration,java.util.Optional<dev.distributedlock.LockListener$Outcome>)
meth public boolean isHeld()
meth public dev.distributedlock.LockKey key()
meth public final boolean equals(java.lang.Object)
meth public final int hashCode()
meth public java.lang.String name()
meth public java.lang.String thread()
meth public java.lang.String toString()
meth public java.time.Duration waited()
meth public java.util.Optional<dev.distributedlock.LockListener$Outcome> outcome()
meth public long token()
supr java.lang.Record
hfds key,name,outcome,thread,token,waited

CLSS public final dev.distributedlock.test.LockUsesAssert
meth public dev.distributedlock.test.LockUsesAssert lost()
meth public dev.distributedlock.test.LockUsesAssert once()
meth public dev.distributedlock.test.LockUsesAssert released()
meth public dev.distributedlock.test.LockUsesAssert stillHeld()
meth public dev.distributedlock.test.LockUsesAssert times(int)
supr org.assertj.core.api.AbstractAssert<dev.distributedlock.test.LockUsesAssert,java.util.List<dev.distributedlock.test.LockUse>>
hfds key

CLSS public abstract interface dev.distributedlock.test.Outage
 anno 0 java.lang.FunctionalInterface()
intf java.lang.AutoCloseable
meth public abstract void heal()
meth public void close()

CLSS public final dev.distributedlock.test.RemoteHolder
fld public final static java.lang.String INSTANCE = "elsewhere"
fld public final static java.time.Duration LEASE
intf java.lang.AutoCloseable
meth public dev.distributedlock.LockKey key()
meth public java.lang.String toString()
meth public long token()
meth public void close()
meth public void crash()
meth public void release()
supr java.lang.Object
hfds key,numbers,owner,renewed,store,time,token

CLSS public final !enum dev.distributedlock.test.StoreOperation
fld public final static dev.distributedlock.test.StoreOperation ACQUIRE
fld public final static dev.distributedlock.test.StoreOperation RELEASE
fld public final static dev.distributedlock.test.StoreOperation RENEW
meth public static dev.distributedlock.test.StoreOperation valueOf(java.lang.String)
meth public static dev.distributedlock.test.StoreOperation[] values()
supr java.lang.Enum<dev.distributedlock.test.StoreOperation>

CLSS public final dev.distributedlock.test.TestLocks
cons public init()
intf java.lang.AutoCloseable
intf org.assertj.core.api.AssertProvider<dev.distributedlock.test.TestLocksAssert>
meth public !varargs dev.distributedlock.test.RemoteHolder holdElsewhere(java.lang.String,java.lang.Object[])
meth public !varargs void expire(java.lang.String,java.lang.Object[])
meth public dev.distributedlock.LockOperations operations()
meth public dev.distributedlock.LockRegistry registry()
meth public dev.distributedlock.test.Outage partition()
meth public dev.distributedlock.test.RemoteHolder holdElsewhere(dev.distributedlock.LockRequest)
meth public dev.distributedlock.test.TestLocksAssert assertThat()
meth public java.util.List<dev.distributedlock.LockRequest> waiting()
meth public java.util.List<dev.distributedlock.test.LockRejection> rejections()
meth public java.util.List<dev.distributedlock.test.LockUse> uses()
meth public java.util.Optional<dev.distributedlock.LockHolder> holder(dev.distributedlock.LockKey)
meth public void advance(java.time.Duration)
meth public void close()
meth public void expire(dev.distributedlock.LockKey)
meth public void failNext(dev.distributedlock.test.StoreOperation)
meth public void failNext(dev.distributedlock.test.StoreOperation,int)
meth public void loseReply(dev.distributedlock.test.StoreOperation)
meth public void reset()
meth public void skipWaits()
meth public void stall(java.time.Duration)
supr java.lang.Object
hfds elsewhere,evictions,faults,history,memory,registry,store,time

CLSS public final dev.distributedlock.test.TestLocksAssert
meth public !varargs dev.distributedlock.test.LockUsesAssert acquired(java.lang.String,java.lang.Object[])
meth public !varargs dev.distributedlock.test.TestLocksAssert isFree(java.lang.String,java.lang.Object[])
meth public !varargs dev.distributedlock.test.TestLocksAssert isHeld(java.lang.String,java.lang.Object[])
meth public !varargs dev.distributedlock.test.TestLocksAssert isWaitedFor(java.lang.String,java.lang.Object[])
meth public !varargs dev.distributedlock.test.TestLocksAssert neverAcquired(java.lang.String,java.lang.Object[])
meth public !varargs dev.distributedlock.test.TestLocksAssert wasRejected(java.lang.String,java.lang.Object[])
meth public dev.distributedlock.test.TestLocksAssert holdsNothing()
supr org.assertj.core.api.AbstractAssert<dev.distributedlock.test.TestLocksAssert,dev.distributedlock.test.TestLocks>

CLSS abstract interface dev.distributedlock.test.package-info
 anno 0 org.jspecify.annotations.NullMarked()

CLSS public abstract interface java.io.Serializable

CLSS public abstract interface java.lang.AutoCloseable
meth public abstract void close() throws java.lang.Exception

CLSS public abstract interface java.lang.Comparable<%0 extends java.lang.Object>
meth public abstract int compareTo({java.lang.Comparable%0})

CLSS public abstract java.lang.Enum<%0 extends java.lang.Enum<{java.lang.Enum%0}>>
cons protected init(java.lang.String,int)
innr public final static EnumDesc
intf java.io.Serializable
intf java.lang.Comparable<{java.lang.Enum%0}>
intf java.lang.constant.Constable
meth protected final java.lang.Object clone() throws java.lang.CloneNotSupportedException
meth protected final void finalize()
meth public final boolean equals(java.lang.Object)
meth public final int compareTo({java.lang.Enum%0})
meth public final int hashCode()
meth public final int ordinal()
meth public final java.lang.Class<{java.lang.Enum%0}> getDeclaringClass()
meth public final java.lang.String name()
meth public final java.util.Optional<java.lang.Enum$EnumDesc<{java.lang.Enum%0}>> describeConstable()
meth public java.lang.String toString()
meth public static <%0 extends java.lang.Enum<{%%0}>> {%%0} valueOf(java.lang.Class<{%%0}>,java.lang.String)
supr java.lang.Object
hfds name,ordinal

CLSS public java.lang.Exception
cons protected init(java.lang.String,java.lang.Throwable,boolean,boolean)
cons public init()
cons public init(java.lang.String)
cons public init(java.lang.String,java.lang.Throwable)
cons public init(java.lang.Throwable)
supr java.lang.Throwable
hfds serialVersionUID

CLSS public abstract interface !annotation java.lang.FunctionalInterface
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[TYPE])
intf java.lang.annotation.Annotation

CLSS public java.lang.Object
cons public init()
meth protected java.lang.Object clone() throws java.lang.CloneNotSupportedException
meth protected void finalize() throws java.lang.Throwable
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="9")
meth public boolean equals(java.lang.Object)
meth public final java.lang.Class<?> getClass()
meth public final void notify()
meth public final void notifyAll()
meth public final void wait() throws java.lang.InterruptedException
meth public final void wait(long) throws java.lang.InterruptedException
meth public final void wait(long,int) throws java.lang.InterruptedException
meth public int hashCode()
meth public java.lang.String toString()

CLSS public abstract java.lang.Record
cons protected init()
meth public abstract boolean equals(java.lang.Object)
meth public abstract int hashCode()
meth public abstract java.lang.String toString()
supr java.lang.Object

CLSS public java.lang.RuntimeException
cons protected init(java.lang.String,java.lang.Throwable,boolean,boolean)
cons public init()
cons public init(java.lang.String)
cons public init(java.lang.String,java.lang.Throwable)
cons public init(java.lang.Throwable)
supr java.lang.Exception
hfds serialVersionUID

CLSS public java.lang.Throwable
cons protected init(java.lang.String,java.lang.Throwable,boolean,boolean)
cons public init()
cons public init(java.lang.String)
cons public init(java.lang.String,java.lang.Throwable)
cons public init(java.lang.Throwable)
intf java.io.Serializable
meth public final java.lang.Throwable[] getSuppressed()
meth public final void addSuppressed(java.lang.Throwable)
meth public java.lang.StackTraceElement[] getStackTrace()
meth public java.lang.String getLocalizedMessage()
meth public java.lang.String getMessage()
meth public java.lang.String toString()
meth public java.lang.Throwable fillInStackTrace()
meth public java.lang.Throwable getCause()
meth public java.lang.Throwable initCause(java.lang.Throwable)
meth public void printStackTrace()
meth public void printStackTrace(java.io.PrintStream)
meth public void printStackTrace(java.io.PrintWriter)
meth public void setStackTrace(java.lang.StackTraceElement[])
supr java.lang.Object
hfds CAUSE_CAPTION,EMPTY_THROWABLE_ARRAY,NULL_CAUSE_MESSAGE,SELF_SUPPRESSION_MESSAGE,SUPPRESSED_CAPTION,SUPPRESSED_SENTINEL,UNASSIGNED_STACK,backtrace,cause,depth,detailMessage,serialVersionUID,stackTrace,suppressedExceptions
hcls PrintStreamOrWriter,SentinelHolder,WrappedPrintStream,WrappedPrintWriter

CLSS public abstract interface java.lang.annotation.Annotation
meth public abstract boolean equals(java.lang.Object)
meth public abstract int hashCode()
meth public abstract java.lang.Class<? extends java.lang.annotation.Annotation> annotationType()
meth public abstract java.lang.String toString()

CLSS public abstract interface !annotation java.lang.annotation.Documented
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE])
intf java.lang.annotation.Annotation

CLSS public abstract interface !annotation java.lang.annotation.Inherited
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE])
intf java.lang.annotation.Annotation

CLSS public abstract interface !annotation java.lang.annotation.Repeatable
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE])
intf java.lang.annotation.Annotation
meth public abstract java.lang.Class<? extends java.lang.annotation.Annotation> value()

CLSS public abstract interface !annotation java.lang.annotation.Retention
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE])
intf java.lang.annotation.Annotation
meth public abstract java.lang.annotation.RetentionPolicy value()

CLSS public abstract interface !annotation java.lang.annotation.Target
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE])
intf java.lang.annotation.Annotation
meth public abstract java.lang.annotation.ElementType[] value()

CLSS public abstract interface java.lang.constant.Constable
meth public abstract java.util.Optional<? extends java.lang.constant.ConstantDesc> describeConstable()

CLSS public abstract interface java.util.concurrent.locks.Lock
meth public abstract boolean tryLock()
meth public abstract boolean tryLock(long,java.util.concurrent.TimeUnit) throws java.lang.InterruptedException
meth public abstract java.util.concurrent.locks.Condition newCondition()
meth public abstract void lock()
meth public abstract void lockInterruptibly() throws java.lang.InterruptedException
meth public abstract void unlock()

CLSS public abstract interface java.util.function.Predicate<%0 extends java.lang.Object>
 anno 0 java.lang.FunctionalInterface()
meth public abstract boolean test({java.util.function.Predicate%0})
meth public java.util.function.Predicate<{java.util.function.Predicate%0}> and(java.util.function.Predicate<? super {java.util.function.Predicate%0}>)
meth public java.util.function.Predicate<{java.util.function.Predicate%0}> negate()
meth public java.util.function.Predicate<{java.util.function.Predicate%0}> or(java.util.function.Predicate<? super {java.util.function.Predicate%0}>)
meth public static <%0 extends java.lang.Object> java.util.function.Predicate<{%%0}> isEqual(java.lang.Object)
meth public static <%0 extends java.lang.Object> java.util.function.Predicate<{%%0}> not(java.util.function.Predicate<? super {%%0}>)

CLSS public abstract interface !annotation kotlin.Metadata
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[TYPE])
 anno 0 kotlin.SinceKotlin(java.lang.String version="1.3")
 anno 0 kotlin.annotation.Target(kotlin.annotation.AnnotationTarget[] allowedTargets=[CLASS])
innr public final static DefaultImpls
intf java.lang.annotation.Annotation
meth public abstract !hasdefault int k()
 anno 0 kotlin.jvm.JvmName(java.lang.String name="k")
meth public abstract !hasdefault int xi()
 anno 0 kotlin.jvm.JvmName(java.lang.String name="xi")
meth public abstract !hasdefault int[] bv()
 anno 0 kotlin.jvm.JvmName(java.lang.String name="bv")
meth public abstract !hasdefault int[] mv()
 anno 0 kotlin.jvm.JvmName(java.lang.String name="mv")
meth public abstract !hasdefault java.lang.String pn()
 anno 0 kotlin.jvm.JvmName(java.lang.String name="pn")
meth public abstract !hasdefault java.lang.String xs()
 anno 0 kotlin.jvm.JvmName(java.lang.String name="xs")
meth public abstract !hasdefault java.lang.String[] d1()
 anno 0 kotlin.jvm.JvmName(java.lang.String name="d1")
meth public abstract !hasdefault java.lang.String[] d2()
 anno 0 kotlin.jvm.JvmName(java.lang.String name="d2")

CLSS public abstract interface !annotation kotlin.SinceKotlin
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=CLASS)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[TYPE, FIELD, METHOD, CONSTRUCTOR])
 anno 0 kotlin.annotation.Target(kotlin.annotation.AnnotationTarget[] allowedTargets=[CLASS, PROPERTY, FIELD, CONSTRUCTOR, FUNCTION, PROPERTY_GETTER, PROPERTY_SETTER, TYPEALIAS])
intf java.lang.annotation.Annotation
meth public abstract java.lang.String version()

CLSS public abstract interface !annotation kotlin.annotation.MustBeDocumented
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE])
 anno 0 kotlin.annotation.Target(kotlin.annotation.AnnotationTarget[] allowedTargets=[ANNOTATION_CLASS])
intf java.lang.annotation.Annotation

CLSS public abstract interface !annotation kotlin.annotation.Retention
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE])
 anno 0 kotlin.annotation.Target(kotlin.annotation.AnnotationTarget[] allowedTargets=[ANNOTATION_CLASS])
intf java.lang.annotation.Annotation
meth public abstract !hasdefault kotlin.annotation.AnnotationRetention value()

CLSS public abstract interface !annotation kotlin.annotation.Target
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE])
 anno 0 kotlin.annotation.Target(kotlin.annotation.AnnotationTarget[] allowedTargets=[ANNOTATION_CLASS])
intf java.lang.annotation.Annotation
meth public abstract kotlin.annotation.AnnotationTarget[] allowedTargets()

CLSS public abstract interface !annotation kotlin.jvm.internal.SourceDebugExtension
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=CLASS)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[TYPE])
 anno 0 kotlin.SinceKotlin(java.lang.String version="1.8")
 anno 0 kotlin.annotation.Target(kotlin.annotation.AnnotationTarget[] allowedTargets=[CLASS])
intf java.lang.annotation.Annotation
meth public abstract java.lang.String[] value()

CLSS public abstract org.assertj.core.api.AbstractAssert<%0 extends org.assertj.core.api.AbstractAssert<{org.assertj.core.api.AbstractAssert%0},{org.assertj.core.api.AbstractAssert%1}>, %1 extends java.lang.Object>
cons protected init({org.assertj.core.api.AbstractAssert%1},java.lang.Class<?>)
fld protected final {org.assertj.core.api.AbstractAssert%0} myself
fld protected final {org.assertj.core.api.AbstractAssert%1} actual
fld protected org.assertj.core.internal.Objects objects
fld public org.assertj.core.api.WritableAssertionInfo info
fld public static boolean throwUnsupportedExceptionOnEquals
intf org.assertj.core.api.Assert<{org.assertj.core.api.AbstractAssert%0},{org.assertj.core.api.AbstractAssert%1}>
meth protected !varargs java.lang.AssertionError failure(java.lang.String,java.lang.Object[])
meth protected !varargs java.lang.AssertionError failureWithActualExpected(java.lang.Object,java.lang.Object,java.lang.String,java.lang.Object[])
meth protected !varargs void failWithActualExpectedAndMessage(java.lang.Object,java.lang.Object,java.lang.String,java.lang.Object[])
 anno 0 org.assertj.core.internal.annotation.Contract(java.lang.String value="_, _, _, _ -> fail")
meth protected !varargs void failWithMessage(java.lang.String,java.lang.Object[])
 anno 0 org.assertj.core.internal.annotation.Contract(java.lang.String value="_, _ -> fail")
meth protected <%0 extends java.lang.Object, %1 extends org.assertj.core.api.AbstractAssert<?,?>> {%%1} extracting(java.util.function.Function<? super {org.assertj.core.api.AbstractAssert%1},? extends {%%0}>,org.assertj.core.api.AssertFactory<{%%0},{%%1}>)
meth protected <%0 extends java.lang.Object> org.assertj.core.api.AbstractListAssert<?,java.util.List<? extends {%%0}>,{%%0},org.assertj.core.api.ObjectAssert<{%%0}>> newListAssertInstance(java.util.List<? extends {%%0}>)
meth protected <%0 extends org.assertj.core.api.AbstractAssert<?,?>> {%%0} extracting(java.lang.String,org.assertj.core.api.AssertFactory<java.lang.Object,{%%0}>)
meth protected boolean areEqual(java.lang.Object,java.lang.Object)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth protected boolean isElementOfCustomAssert(java.lang.StackTraceElement)
meth protected java.lang.AssertionError assertionError(org.assertj.core.error.ErrorMessageFactory)
meth protected org.assertj.core.api.RecursiveAssertionAssert usingRecursiveAssertion()
meth protected org.assertj.core.api.RecursiveAssertionAssert usingRecursiveAssertion(org.assertj.core.api.recursive.assertion.RecursiveAssertionConfiguration)
meth protected org.assertj.core.api.RecursiveComparisonAssert<?> usingRecursiveComparison()
meth protected org.assertj.core.api.RecursiveComparisonAssert<?> usingRecursiveComparison(org.assertj.core.api.recursive.comparison.RecursiveComparisonConfiguration)
meth protected void throwAssertionError(org.assertj.core.error.ErrorMessageFactory)
meth protected {org.assertj.core.api.AbstractAssert%0} inBinary()
meth protected {org.assertj.core.api.AbstractAssert%0} inHexadecimal()
meth protected {org.assertj.core.api.AbstractAssert%0} satisfiesAnyOfForProxy(java.util.function.Consumer<? super {org.assertj.core.api.AbstractAssert%1}>[])
meth protected {org.assertj.core.api.AbstractAssert%0} satisfiesForProxy(java.util.function.Consumer<? super {org.assertj.core.api.AbstractAssert%1}>[])
meth public !varargs final {org.assertj.core.api.AbstractAssert%0} satisfies(java.util.function.Consumer<? super {org.assertj.core.api.AbstractAssert%1}>[])
 anno 0 java.lang.SafeVarargs()
meth public !varargs final {org.assertj.core.api.AbstractAssert%0} satisfies(org.assertj.core.api.ThrowingConsumer<? super {org.assertj.core.api.AbstractAssert%1}>[])
 anno 0 java.lang.SafeVarargs()
meth public !varargs final {org.assertj.core.api.AbstractAssert%0} satisfiesAnyOf(java.util.function.Consumer<? super {org.assertj.core.api.AbstractAssert%1}>[])
 anno 0 java.lang.SafeVarargs()
meth public !varargs final {org.assertj.core.api.AbstractAssert%0} satisfiesAnyOf(org.assertj.core.api.ThrowingConsumer<? super {org.assertj.core.api.AbstractAssert%1}>[])
 anno 0 java.lang.SafeVarargs()
meth public !varargs {org.assertj.core.api.AbstractAssert%0} doesNotHaveToString(java.lang.String,java.lang.Object[])
meth public !varargs {org.assertj.core.api.AbstractAssert%0} hasToString(java.lang.String,java.lang.Object[])
meth public !varargs {org.assertj.core.api.AbstractAssert%0} isIn(java.lang.Object[])
meth public !varargs {org.assertj.core.api.AbstractAssert%0} isInstanceOfAny(java.lang.Class<?>[])
meth public !varargs {org.assertj.core.api.AbstractAssert%0} isNotIn(java.lang.Object[])
meth public !varargs {org.assertj.core.api.AbstractAssert%0} isNotInstanceOfAny(java.lang.Class<?>[])
meth public !varargs {org.assertj.core.api.AbstractAssert%0} isNotOfAnyClassIn(java.lang.Class<?>[])
meth public !varargs {org.assertj.core.api.AbstractAssert%0} isOfAnyClassIn(java.lang.Class<?>[])
meth public !varargs {org.assertj.core.api.AbstractAssert%0} overridingErrorMessage(java.lang.String,java.lang.Object[])
meth public !varargs {org.assertj.core.api.AbstractAssert%0} withFailMessage(java.lang.String,java.lang.Object[])
meth public <%0 extends java.lang.Object> {org.assertj.core.api.AbstractAssert%0} isInstanceOfSatisfying(java.lang.Class<{%%0}>,java.util.function.Consumer<{%%0}>)
meth public <%0 extends org.assertj.core.api.AbstractAssert<?,?>> {%%0} asInstanceOf(org.assertj.core.api.InstanceOfAssertFactory<?,{%%0}>)
meth public boolean equals(java.lang.Object)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public int hashCode()
meth public java.lang.String descriptionText()
meth public org.assertj.core.api.AbstractListAssert<?,java.util.List<?>,java.lang.Object,org.assertj.core.api.ObjectAssert<java.lang.Object>> asList()
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public org.assertj.core.api.AbstractStringAssert<?> asString()
meth public org.assertj.core.api.WritableAssertionInfo getWritableAssertionInfo()
meth public static void setCustomRepresentation(org.assertj.core.presentation.Representation)
meth public static void setDescriptionConsumer(java.util.function.Consumer<org.assertj.core.description.Description>)
meth public static void setPrintAssertionsDescription(boolean)
meth public void isNull()
meth public {org.assertj.core.api.AbstractAssert%0} describedAs(org.assertj.core.description.Description)
meth public {org.assertj.core.api.AbstractAssert%0} doesNotHave(org.assertj.core.api.Condition<? super {org.assertj.core.api.AbstractAssert%1}>)
meth public {org.assertj.core.api.AbstractAssert%0} doesNotHaveSameClassAs(java.lang.Object)
meth public {org.assertj.core.api.AbstractAssert%0} doesNotHaveSameHashCodeAs(java.lang.Object)
meth public {org.assertj.core.api.AbstractAssert%0} doesNotHaveToString(java.lang.String)
meth public {org.assertj.core.api.AbstractAssert%0} doesNotMatch(java.util.function.Predicate<? super {org.assertj.core.api.AbstractAssert%1}>)
meth public {org.assertj.core.api.AbstractAssert%0} doesNotMatch(java.util.function.Predicate<? super {org.assertj.core.api.AbstractAssert%1}>,java.lang.String)
meth public {org.assertj.core.api.AbstractAssert%0} has(org.assertj.core.api.Condition<? super {org.assertj.core.api.AbstractAssert%1}>)
meth public {org.assertj.core.api.AbstractAssert%0} hasSameClassAs(java.lang.Object)
meth public {org.assertj.core.api.AbstractAssert%0} hasSameHashCodeAs(java.lang.Object)
meth public {org.assertj.core.api.AbstractAssert%0} hasToString(java.lang.String)
meth public {org.assertj.core.api.AbstractAssert%0} is(org.assertj.core.api.Condition<? super {org.assertj.core.api.AbstractAssert%1}>)
meth public {org.assertj.core.api.AbstractAssert%0} isEqualTo(java.lang.Object)
meth public {org.assertj.core.api.AbstractAssert%0} isExactlyInstanceOf(java.lang.Class<?>)
meth public {org.assertj.core.api.AbstractAssert%0} isIn(java.lang.Iterable<?>)
meth public {org.assertj.core.api.AbstractAssert%0} isInstanceOf(java.lang.Class<?>)
meth public {org.assertj.core.api.AbstractAssert%0} isNot(org.assertj.core.api.Condition<? super {org.assertj.core.api.AbstractAssert%1}>)
meth public {org.assertj.core.api.AbstractAssert%0} isNotEqualTo(java.lang.Object)
meth public {org.assertj.core.api.AbstractAssert%0} isNotExactlyInstanceOf(java.lang.Class<?>)
meth public {org.assertj.core.api.AbstractAssert%0} isNotIn(java.lang.Iterable<?>)
meth public {org.assertj.core.api.AbstractAssert%0} isNotInstanceOf(java.lang.Class<?>)
meth public {org.assertj.core.api.AbstractAssert%0} isNotNull()
meth public {org.assertj.core.api.AbstractAssert%0} isNotSameAs(java.lang.Object)
meth public {org.assertj.core.api.AbstractAssert%0} isSameAs(java.lang.Object)
meth public {org.assertj.core.api.AbstractAssert%0} matches(java.util.function.Predicate<? super {org.assertj.core.api.AbstractAssert%1}>)
meth public {org.assertj.core.api.AbstractAssert%0} matches(java.util.function.Predicate<? super {org.assertj.core.api.AbstractAssert%1}>,java.lang.String)
meth public {org.assertj.core.api.AbstractAssert%0} overridingErrorMessage(java.util.function.Supplier<java.lang.String>)
meth public {org.assertj.core.api.AbstractAssert%0} satisfies(org.assertj.core.api.Condition<? super {org.assertj.core.api.AbstractAssert%1}>)
meth public {org.assertj.core.api.AbstractAssert%0} usingComparator(java.util.Comparator<? super {org.assertj.core.api.AbstractAssert%1}>)
meth public {org.assertj.core.api.AbstractAssert%0} usingComparator(java.util.Comparator<? super {org.assertj.core.api.AbstractAssert%1}>,java.lang.String)
meth public {org.assertj.core.api.AbstractAssert%0} usingDefaultComparator()
meth public {org.assertj.core.api.AbstractAssert%0} usingEquals(java.util.function.BiPredicate<? super {org.assertj.core.api.AbstractAssert%1},? super {org.assertj.core.api.AbstractAssert%1}>)
meth public {org.assertj.core.api.AbstractAssert%0} usingEquals(java.util.function.BiPredicate<? super {org.assertj.core.api.AbstractAssert%1},? super {org.assertj.core.api.AbstractAssert%1}>,java.lang.String)
meth public {org.assertj.core.api.AbstractAssert%0} withFailMessage(java.util.function.Supplier<java.lang.String>)
meth public {org.assertj.core.api.AbstractAssert%0} withRepresentation(org.assertj.core.presentation.Representation)
meth public {org.assertj.core.api.AbstractAssert%0} withThreadDumpOnError()
meth public {org.assertj.core.api.AbstractAssert%1} actual()
supr java.lang.Object
hfds ORG_ASSERTJ,assertionErrorCreator,conditions,customRepresentation,descriptionConsumer,printAssertionsDescription

CLSS public abstract interface org.assertj.core.api.Assert<%0 extends org.assertj.core.api.Assert<{org.assertj.core.api.Assert%0},{org.assertj.core.api.Assert%1}>, %1 extends java.lang.Object>
intf org.assertj.core.api.Descriptable<{org.assertj.core.api.Assert%0}>
intf org.assertj.core.api.ExtensionPoints<{org.assertj.core.api.Assert%0},{org.assertj.core.api.Assert%1}>
meth public abstract !varargs {org.assertj.core.api.Assert%0} doesNotHaveToString(java.lang.String,java.lang.Object[])
meth public abstract !varargs {org.assertj.core.api.Assert%0} hasToString(java.lang.String,java.lang.Object[])
meth public abstract !varargs {org.assertj.core.api.Assert%0} isIn(java.lang.Object[])
meth public abstract !varargs {org.assertj.core.api.Assert%0} isInstanceOfAny(java.lang.Class<?>[])
meth public abstract !varargs {org.assertj.core.api.Assert%0} isNotIn(java.lang.Object[])
meth public abstract !varargs {org.assertj.core.api.Assert%0} isNotInstanceOfAny(java.lang.Class<?>[])
meth public abstract !varargs {org.assertj.core.api.Assert%0} isNotOfAnyClassIn(java.lang.Class<?>[])
meth public abstract !varargs {org.assertj.core.api.Assert%0} isOfAnyClassIn(java.lang.Class<?>[])
meth public abstract <%0 extends java.lang.Object> {org.assertj.core.api.Assert%0} isInstanceOfSatisfying(java.lang.Class<{%%0}>,java.util.function.Consumer<{%%0}>)
meth public abstract <%0 extends org.assertj.core.api.AbstractAssert<?,?>> {%%0} asInstanceOf(org.assertj.core.api.InstanceOfAssertFactory<?,{%%0}>)
meth public abstract boolean equals(java.lang.Object)
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public abstract org.assertj.core.api.AbstractCharSequenceAssert<?,java.lang.String> asString()
meth public abstract org.assertj.core.api.AbstractListAssert<?,java.util.List<?>,java.lang.Object,org.assertj.core.api.ObjectAssert<java.lang.Object>> asList()
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public abstract void isNull()
meth public abstract {org.assertj.core.api.Assert%0} doesNotHaveSameClassAs(java.lang.Object)
meth public abstract {org.assertj.core.api.Assert%0} doesNotHaveSameHashCodeAs(java.lang.Object)
meth public abstract {org.assertj.core.api.Assert%0} doesNotHaveToString(java.lang.String)
meth public abstract {org.assertj.core.api.Assert%0} hasSameClassAs(java.lang.Object)
meth public abstract {org.assertj.core.api.Assert%0} hasSameHashCodeAs(java.lang.Object)
meth public abstract {org.assertj.core.api.Assert%0} hasToString(java.lang.String)
meth public abstract {org.assertj.core.api.Assert%0} isEqualTo(java.lang.Object)
meth public abstract {org.assertj.core.api.Assert%0} isExactlyInstanceOf(java.lang.Class<?>)
meth public abstract {org.assertj.core.api.Assert%0} isIn(java.lang.Iterable<?>)
meth public abstract {org.assertj.core.api.Assert%0} isInstanceOf(java.lang.Class<?>)
meth public abstract {org.assertj.core.api.Assert%0} isNotEqualTo(java.lang.Object)
meth public abstract {org.assertj.core.api.Assert%0} isNotExactlyInstanceOf(java.lang.Class<?>)
meth public abstract {org.assertj.core.api.Assert%0} isNotIn(java.lang.Iterable<?>)
meth public abstract {org.assertj.core.api.Assert%0} isNotInstanceOf(java.lang.Class<?>)
meth public abstract {org.assertj.core.api.Assert%0} isNotNull()
meth public abstract {org.assertj.core.api.Assert%0} isNotSameAs(java.lang.Object)
meth public abstract {org.assertj.core.api.Assert%0} isSameAs(java.lang.Object)
meth public abstract {org.assertj.core.api.Assert%0} usingComparator(java.util.Comparator<? super {org.assertj.core.api.Assert%1}>)
meth public abstract {org.assertj.core.api.Assert%0} usingComparator(java.util.Comparator<? super {org.assertj.core.api.Assert%1}>,java.lang.String)
meth public abstract {org.assertj.core.api.Assert%0} usingDefaultComparator()
meth public abstract {org.assertj.core.api.Assert%0} usingEquals(java.util.function.BiPredicate<? super {org.assertj.core.api.Assert%1},? super {org.assertj.core.api.Assert%1}>)
meth public abstract {org.assertj.core.api.Assert%0} usingEquals(java.util.function.BiPredicate<? super {org.assertj.core.api.Assert%1},? super {org.assertj.core.api.Assert%1}>,java.lang.String)
meth public abstract {org.assertj.core.api.Assert%0} withRepresentation(org.assertj.core.presentation.Representation)
meth public abstract {org.assertj.core.api.Assert%0} withThreadDumpOnError()

CLSS public abstract interface org.assertj.core.api.AssertProvider<%0 extends java.lang.Object>
meth public abstract {org.assertj.core.api.AssertProvider%0} assertThat()

CLSS public abstract interface org.assertj.core.api.Descriptable<%0 extends java.lang.Object>
meth public !varargs {org.assertj.core.api.Descriptable%0} as(java.lang.String,java.lang.Object[])
meth public !varargs {org.assertj.core.api.Descriptable%0} describedAs(java.lang.String,java.lang.Object[])
meth public abstract {org.assertj.core.api.Descriptable%0} describedAs(org.assertj.core.description.Description)
meth public {org.assertj.core.api.Descriptable%0} as(java.util.function.Supplier<java.lang.String>)
meth public {org.assertj.core.api.Descriptable%0} as(org.assertj.core.description.Description)
meth public {org.assertj.core.api.Descriptable%0} describedAs(java.util.function.Supplier<java.lang.String>)

CLSS public abstract interface org.assertj.core.api.ExtensionPoints<%0 extends org.assertj.core.api.ExtensionPoints<{org.assertj.core.api.ExtensionPoints%0},{org.assertj.core.api.ExtensionPoints%1}>, %1 extends java.lang.Object>
meth public abstract {org.assertj.core.api.ExtensionPoints%0} doesNotHave(org.assertj.core.api.Condition<? super {org.assertj.core.api.ExtensionPoints%1}>)
meth public abstract {org.assertj.core.api.ExtensionPoints%0} has(org.assertj.core.api.Condition<? super {org.assertj.core.api.ExtensionPoints%1}>)
meth public abstract {org.assertj.core.api.ExtensionPoints%0} is(org.assertj.core.api.Condition<? super {org.assertj.core.api.ExtensionPoints%1}>)
meth public abstract {org.assertj.core.api.ExtensionPoints%0} isNot(org.assertj.core.api.Condition<? super {org.assertj.core.api.ExtensionPoints%1}>)
meth public abstract {org.assertj.core.api.ExtensionPoints%0} satisfies(org.assertj.core.api.Condition<? super {org.assertj.core.api.ExtensionPoints%1}>)

CLSS public abstract interface !annotation org.jspecify.annotations.NullMarked
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[MODULE, PACKAGE, TYPE, METHOD, CONSTRUCTOR])
intf java.lang.annotation.Annotation

CLSS public abstract interface !annotation org.springframework.aot.hint.annotation.Reflective
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE, TYPE, CONSTRUCTOR, FIELD, METHOD])
intf java.lang.annotation.Annotation
meth public abstract !hasdefault java.lang.Class<? extends org.springframework.aot.hint.annotation.ReflectiveProcessor>[] processors()
 anno 0 org.springframework.core.annotation.AliasFor(java.lang.Class<? extends java.lang.annotation.Annotation> annotation=class java.lang.annotation.Annotation, java.lang.String attribute="", java.lang.String value="value")
meth public abstract !hasdefault java.lang.Class<? extends org.springframework.aot.hint.annotation.ReflectiveProcessor>[] value()
 anno 0 org.springframework.core.annotation.AliasFor(java.lang.Class<? extends java.lang.annotation.Annotation> annotation=class java.lang.annotation.Annotation, java.lang.String attribute="", java.lang.String value="processors")

CLSS public abstract interface !annotation org.springframework.boot.autoconfigure.ImportAutoConfiguration
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Inherited()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[TYPE])
 anno 0 org.springframework.context.annotation.Import(java.lang.Class<?>[] value=[class org.springframework.boot.autoconfigure.ImportAutoConfigurationImportSelector])
intf java.lang.annotation.Annotation
meth public abstract !hasdefault java.lang.Class<?>[] classes()
 anno 0 org.springframework.core.annotation.AliasFor(java.lang.Class<? extends java.lang.annotation.Annotation> annotation=class java.lang.annotation.Annotation, java.lang.String attribute="", java.lang.String value="value")
meth public abstract !hasdefault java.lang.Class<?>[] exclude()
meth public abstract !hasdefault java.lang.Class<?>[] value()
 anno 0 org.springframework.core.annotation.AliasFor(java.lang.Class<? extends java.lang.annotation.Annotation> annotation=class java.lang.annotation.Annotation, java.lang.String attribute="", java.lang.String value="classes")

CLSS public abstract interface !annotation org.springframework.context.annotation.Import
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[TYPE])
intf java.lang.annotation.Annotation
meth public abstract java.lang.Class<?>[] value()

CLSS public abstract interface org.springframework.resilience.retry.MethodRetryPredicate
 anno 0 java.lang.FunctionalInterface()
meth public abstract boolean shouldRetry(java.lang.reflect.Method,java.lang.Throwable)
meth public java.util.function.Predicate<java.lang.Throwable> forMethod(java.lang.reflect.Method)

