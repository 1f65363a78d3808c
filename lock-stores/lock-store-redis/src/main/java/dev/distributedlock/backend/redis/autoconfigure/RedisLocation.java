package dev.distributedlock.backend.redis.autoconfigure;

import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.ssl.SslBundle;

/**
 * Where Redis is and how to log in, independent of the client and of what has configured
 * it.
 *
 * @param servers the servers
 * @param login the login to the servers
 * @param bundle the certificates, {@code null} for those of the JVM
 */
record RedisLocation(Servers servers, RedisLogin login, @Nullable SslBundle bundle) {

	/**
	 * Returns whether Spring Boot has defined a connection factory, from its properties.
	 */
	static boolean isOfSpringBoot(String factory, ConfigurableListableBeanFactory beans) {
		String origin = beans.containsBeanDefinition(factory) ? beans.getBeanDefinition(factory).getFactoryBeanName()
				: null;
		return origin != null && origin.startsWith("org.springframework.boot.");
	}

	/**
	 * The servers by the way in which they work together.
	 */
	sealed interface Servers {

	}

	/**
	 * A single server.
	 *
	 * @param node its address
	 * @param database the number of the database
	 */
	record Standalone(Node node, int database) implements Servers {

	}

	/**
	 * A master that sentinels monitor.
	 *
	 * @param master the name of the master
	 * @param sentinels the addresses of the sentinels
	 * @param login the login to the sentinels
	 * @param database the number of the database
	 */
	record Sentinel(String master, List<Node> sentinels, RedisLogin login, int database) implements Servers {

	}

	/**
	 * A cluster.
	 *
	 * @param nodes some of its nodes
	 */
	record Cluster(List<Node> nodes) implements Servers {

	}

	/**
	 * A master and its replicas, in no particular order.
	 *
	 * @param nodes all nodes
	 */
	record MasterReplica(List<Node> nodes) implements Servers {

	}

	/**
	 * The address of a server.
	 *
	 * @param host the host name or address
	 * @param port the port
	 */
	record Node(String host, int port) {

	}

}
