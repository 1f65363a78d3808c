package dev.distributedlock.backend.redis;

import java.util.function.Supplier;

import org.redisson.config.NameMapper;

/**
 * Puts the environment and the tenant of the current thread before each name.
 *
 * @param required whether it fails without a tenant
 */
public record TenantMapper(boolean required) implements NameMapper {

	private static final ThreadLocal<String> TENANT = new InheritableThreadLocal<>();

	/**
	 * Runs an action for a tenant, which new threads inherit.
	 * @param <T> the type of the result
	 * @param tenant the tenant
	 * @param action the action
	 * @return its result
	 */
	public static <T> T as(String tenant, Supplier<T> action) {
		TENANT.set(tenant);
		try {
			return action.get();
		}
		finally {
			TENANT.remove();
		}
	}

	@Override
	public String map(String name) {
		String tenant = TENANT.get();
		if (tenant == null && this.required) {
			throw new IllegalStateException("No tenant");
		}
		return "staging:" + ((tenant != null) ? "tenant-" + tenant + ":" : "") + name;
	}

	@Override
	public String unmap(String name) {
		return name.replaceFirst("^staging:(tenant-\\w+:)?", "");
	}

}
