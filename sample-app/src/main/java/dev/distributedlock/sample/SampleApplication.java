package dev.distributedlock.sample;

import org.slf4j.LoggerFactory;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.EnableScheduling;

/**
 * The shop. Start a second instance with {@code --server.port=8081}, and both sell from
 * the same stock.
 */
@SpringBootApplication
@ConfigurationPropertiesScan
@EnableScheduling
public class SampleApplication {

	/**
	 * Starts an instance.
	 * @param args options such as {@code --server.port=8081}
	 */
	public static void main(String[] args) {
		// H2 serves the file to other instances on this machine. By default it would
		// listen on all addresses.
		if (System.getProperty("h2.bindAddress") == null) {
			System.setProperty("h2.bindAddress", "127.0.0.1");
		}
		Environment environment = SpringApplication.run(SampleApplication.class, args).getEnvironment();
		LoggerFactory.getLogger(SampleApplication.class)
			.info("The shop is open at http://localhost:{}", environment.getProperty("local.server.port"));
	}

}
