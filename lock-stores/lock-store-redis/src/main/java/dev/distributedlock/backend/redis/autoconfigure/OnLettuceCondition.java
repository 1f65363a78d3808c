package dev.distributedlock.backend.redis.autoconfigure;

import java.util.Objects;
import java.util.stream.Stream;

import dev.distributedlock.backend.redis.autoconfigure.RedisLockBackendProperties.Client;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.util.ClassUtils;

/**
 * Matches if the locks use Lettuce: it is configured, it is the only client, or it
 * reaches the same servers as Redisson would and does all that is needed. It is preferred
 * then, because a free lock takes less time.
 */
final class OnLettuceCondition extends SpringBootCondition implements ConfigurationCondition {

	private static final String REDISSON = "org.redisson.api.RedissonClient";

	@Override
	public ConfigurationPhase getConfigurationPhase() {
		return ConfigurationPhase.REGISTER_BEAN;
	}

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		Binder binder = Binder.get(context.getEnvironment());
		Client chosen = binder.bind("distributed-lock.redis.client", Client.class).orElse(null);
		if (chosen != null) {
			return new ConditionOutcome(chosen == Client.LETTUCE, "distributed-lock.redis.client is " + chosen);
		}
		if (!ClassUtils.isPresent(REDISSON, context.getClassLoader())) {
			return ConditionOutcome.match("Lettuce is the only client");
		}
		ConfigurableListableBeanFactory beans = Objects.requireNonNull(context.getBeanFactory());
		if (names(beans, ClassUtils.resolveClassName(REDISSON, context.getClassLoader())).findAny().isPresent()) {
			return ConditionOutcome.noMatch("the application has a RedissonClient bean");
		}
		if (names(beans, LettuceConnectionFactory.class)
			.noneMatch((name) -> RedisLocation.isOfSpringBoot(name, beans))) {
			return ConditionOutcome.noMatch("Spring Boot has not defined a LettuceConnectionFactory");
		}
		// In a cluster, Lettuce keeps a connection that has gone silent. With Sentinel,
		// it stays with a master that was replaced.
		boolean needsRedisson = binder.bind("distributed-lock.redis.replicas", Integer.class).orElse(0) != 0
				|| hasNodes(binder, "cluster") || hasNodes(binder, "masterreplica") || hasNodes(binder, "sentinel");
		return new ConditionOutcome(!needsRedisson,
				needsRedisson ? "replicas, Sentinel or a cluster are configured" : "the application uses Lettuce");
	}

	private static Stream<String> names(ConfigurableListableBeanFactory beans, Class<?> type) {
		return Stream.of(beans.getBeanNamesForType(type, true, false));
	}

	private static boolean hasNodes(Binder binder, String mode) {
		return binder.bind("spring.data.redis." + mode + ".nodes", Bindable.listOf(String.class)).isBound();
	}

}
