package dev.distributedlock.store.redis.autoconfigure;

import java.util.List;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Finds the name of a bean for messages, without creating other beans.
 */
final class BeanNames {

	private BeanNames() {
	}

	static String of(Object bean, Class<?> type, ConfigurableListableBeanFactory beans) {
		List<String> names = List.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type));
		return names.stream()
			.filter((name) -> beans.getSingleton(name) == bean)
			.findFirst()
			.orElseGet(() -> String.join("' or '", names));
	}

}
