<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>
	<parent>
		<groupId>dev.distributedlock</groupId>
		<artifactId>lock-spring-boot</artifactId>
		<version>0.1.0-SNAPSHOT</version>
		<relativePath>../../../pom.xml</relativePath>
	</parent>
	<!-- Maven selects the version with the shortest path. As a direct dependency of the starter, our Redisson could replace the one that
		Redisson's own starter brings. -->
	<artifactId>lock-spring-boot3-redisson</artifactId>
	<packaging>pom</packaging>
	<name>Distributed Lock for Spring Boot 3: Redisson</name>
	<description>Redis lock store with Redisson 3; part of the Spring Boot 3.5 starter</description>

	<properties>
		<redisson.version>${redisson3.version}</redisson.version>
		<!-- Publishes the flattened POM, as the parent is not published. -->
		<updatePomFile>true</updatePomFile>
	</properties>

	<dependencies>
		<dependency>
			<groupId>dev.distributedlock</groupId>
			<artifactId>lock-store-redis</artifactId>
			<exclusions>
				<exclusion>
					<groupId>org.redisson</groupId>
					<artifactId>redisson</artifactId>
				</exclusion>
			</exclusions>
		</dependency>
		<dependency>
			<!-- Version 4 would replace the Redisson 3 of the application's other starters, and is built for a newer Netty. -->
			<groupId>org.redisson</groupId>
			<artifactId>redisson</artifactId>
		</dependency>
	</dependencies>
</project>
