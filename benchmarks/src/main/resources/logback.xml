<configuration>
	<!-- Tables go to standard output, so what is logged does not. -->
	<appender name="err" class="ch.qos.logback.core.ConsoleAppender">
		<target>System.err</target>
		<encoder>
			<pattern>%d{HH:mm:ss} %-5level %logger{0}: %msg%n</pattern>
		</encoder>
	</appender>
	<!-- Tells with a stack trace that Redis is older than 8.4, and uses a script instead. -->
	<logger name="org.springframework.integration.redis.util.RedisLockRegistry" level="ERROR"/>
	<!-- Servers and peers in this JVM, which are stopped while others still talk to them. -->
	<logger name="org.apache" level="OFF"/>
	<!-- Warns about the number of Redisson clients, of which each simulated instance has one. -->
	<logger name="io.netty.util.HashedWheelTimer" level="OFF"/>
	<root level="WARN">
		<appender-ref ref="err"/>
	</root>
</configuration>
