<!-- Tests read the log. Without this file, its format would change once any test has run a SpringApplication. -->
<configuration>
	<appender name="console" class="ch.qos.logback.core.ConsoleAppender">
		<encoder>
			<pattern>%d{HH:mm:ss.SSS} [%thread] %level %logger -- %msg%n</pattern>
		</encoder>
	</appender>
	<root level="INFO">
		<appender-ref ref="console"/>
	</root>
</configuration>
