# Translates build files and tests from Spring Boot 4 to 3.5, for .ci/older-boot. Main code is not translated.

# Artifacts
s#>spring-boot-(starter-)?webmvc<#>spring-boot-starter-web<#
s#>spring-boot-(health|micrometer-metrics)<#>spring-boot-starter-actuator<#
s#>spring-boot-(jdbc|data-redis|data-mongodb|validation)<#>spring-boot-starter-\1<#
s#>spring-boot-(r2dbc|mongodb)<#>spring-boot-autoconfigure<#
s#>spring-boot-(starter-)?(webmvc-test|webtestclient)<#>spring-boot-test-autoconfigure<#
s#org([.]eclipse[.]jetty[.])ee11#org\1ee10#
s#jetty-ee11#jetty-ee10#

# The tests need a newer JUnit and Awaitility. The first entry for an artifact wins.
/^\t<dependencyManagement>/,/<dependencies>/s#<dependencies>#&\
<dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>5.13.4</version><type>pom</type><scope>import</scope></dependency>\
<dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>4.3.0</version></dependency>#

# Spring Boot 3.5 does not manage Jackson 3. A release names this version, which is that of Spring Boot 4.0.0.
/<groupId>tools[.]jackson[.]core</s#$#<version>3.0.2</version>#

# Features that Spring Framework 6 lacks. The tests that use them are tagged boot4.
/\b(Proxyable|ProxyType)\b/d
/[cC]ontext([(][)])?[.](pause|restart)[(][)];/d

# Kotlin 1.9 cannot read lock-kotlin, so the generated programs do without withLock.
s#(<artifactId>)lock-kotlin(</artifactId> <!-- withLock -->)#\1lock-core\2#
s#(HAS_WITH_LOCK = )true#\1false#
/^import dev[.]distributedlock[.]kotlin[.]withLock$/d
s#else withLock[(]requests.*#else error("withLock is not available")#

# Spring Boot 3 has no properties for a master with replicas.
s#, "(spring[.]data[.]redis[.])?masterreplica[.]nodes=[^"]*"( [}]|,$)#\2#

# Properties
s#"spring[.]mongodb[.]([a-z.-]+=)#"spring.data.mongodb.\1#g

# Packages
s#boot[.](data[.])?mongodb[.]autoconfigure[.]#boot.autoconfigure.\1mongo.#
s#boot[.](jdbc|transaction|r2dbc|validation|jackson|data[.]redis|http[.]codec)[.]autoconfigure[.]#boot.autoconfigure.\1.#
s#boot[.]http[.]converter[.]autoconfigure[.]#boot.autoconfigure.http.#
s#boot[.]webmvc[.]test[.]autoconfigure[.]#boot.test.autoconfigure.web.servlet.#
s#boot[.](webmvc[.]autoconfigure|tomcat[.]autoconfigure[.]servlet)[.]#boot.autoconfigure.web.servlet.#
s#boot[.](webflux|reactor[.]netty)[.]autoconfigure[.]#boot.autoconfigure.web.reactive.#
s#boot[.]reactor[.]netty[.]#boot.web.embedded.netty.#
s#boot[.]micrometer[.]metrics[.]autoconfigure[.]#boot.actuate.autoconfigure.metrics.#
s#boot[.]health[.]autoconfigure[.][a-z]+[.]#boot.actuate.autoconfigure.health.#
s#boot[.]health[.](contributor|registry)[.]#boot.actuate.health.#

# Classes
s#\bDataMongo(Reactive)?AutoConfiguration#Mongo\1DataAutoConfiguration#g
s#\bDataRedis(AutoConfiguration|ConnectionDetails)#Redis\1#g
s#onMethodInvocation[(](method[(][^)]*[)])[)]#onMethod(\1).invoke()#
s#([hH]eaders([(][)])?[.])containsHeader[(]#\1containsKey(#
s#TomcatServletWebServerAutoConfiguration#ServletWebServerFactoryAutoConfiguration#
s#NettyReactiveWebServerAutoConfiguration#ReactiveWebServerFactoryAutoConfiguration#
s#HealthContributorRegistryAutoConfiguration#HealthEndpointAutoConfiguration#
s#autoconfigure[.]health[.]LockHealthContributorAutoConfiguration#boot3.Boot3HealthAutoConfiguration#
s#\bLockHealthContributorAutoConfiguration\b#dev.distributedlock.boot3.Boot3HealthAutoConfiguration#
s#distributedlock[.]health[.]LockHealthIndicator;#distributedlock.boot3.Boot3HealthIndicator;#
s#\bLockHealthIndicator\b#dev.distributedlock.boot3.Boot3HealthIndicator#g
s#\bRedisLockStoreAutoConfiguration[.]class#&, dev.distributedlock.boot3.Boot3RedisAutoConfiguration.class#
s#\bLockProblemDetailsAutoConfiguration[.]class#&, dev.distributedlock.boot3.Boot3ErrorPagesAutoConfiguration.class#

# Advice in messages
s#(contains[(]"dev[.]distributedlock:lock-spring-boot)-starter#\13-starter#

# Applications on Spring Framework 6 use Spring Retry.
s#resilience[.]annotation[.]#retry.annotation.#
s#EnableResilientMethods#EnableRetry#
s#(@Retryable[(].*)delay = ([0-9]+)#\1backoff = @org.springframework.retry.annotation.Backoff(delay = \2)#
s#maxRetries = ([0-9]+)#maxAttempts = \1 + 1#
