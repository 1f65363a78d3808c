package dev.distributedlock.autoconfigure.observation;

import dev.distributedlock.backend.LockBackend;
import dev.distributedlock.observation.LockSpans;
import io.micrometer.tracing.Tracer;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.util.function.SingletonSupplier;

/**
 * {@link AutoConfiguration Auto-configuration} for the spans of locks, if Micrometer
 * Tracing is present.
 */
@AutoConfiguration
@ConditionalOnClass(Tracer.class)
public final class LockTracingAutoConfiguration {

	// The tracer is looked up at the first lock. Its exporter may need the meter
	// registry, whose binders need the lock registry.
	@Bean("dev.distributedlock.spans")
	LockSpans distributedLockSpans(ObjectProvider<Tracer> tracer, ObjectProvider<LockBackend> backend) {
		return new LockSpans(SingletonSupplier.of(() -> tracer.getIfUnique(() -> Tracer.NOOP)),
				SingletonSupplier.of(() -> backend.getObject().name()));
	}

}
