package dev.distributedlock.autoconfigure.store;

import java.util.Map;
import java.util.Objects;

import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * The condition of {@link ConditionalOnLockStore}.
 */
final class OnLockStoreCondition extends SpringBootCondition {

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		Map<String, Object> attributes = Objects
			.requireNonNull(metadata.getAnnotationAttributes(ConditionalOnLockStore.class.getName()));
		String wanted = (String) attributes.get("value");
		String configured = context.getEnvironment()
			.getProperty("distributed-lock.store", ConditionalOnLockStore.DEFAULT);
		ConditionMessage message = ConditionMessage.forCondition(ConditionalOnLockStore.class)
			.because("distributed-lock.store is '" + configured + "'");
		return new ConditionOutcome(configured.trim().equalsIgnoreCase(wanted), message);
	}

}
