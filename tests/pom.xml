<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>
	<parent>
		<groupId>dev.distributedlock</groupId>
		<artifactId>lock-spring-boot</artifactId>
		<version>0.1.0-SNAPSHOT</version>
	</parent>
	<artifactId>lock-integration-tests</artifactId>
	<packaging>pom</packaging>
	<name>Distributed Lock: integration tests</name>
	<description>Cross-module integration tests that no library module depends on; never published</description>

	<!-- Several modules, because auto-configuration depends on the class path. -->
	<modules>
		<module>advice</module>
		<module>simulation</module>
		<module>starter</module>
	</modules>

	<properties>
		<module.name>dev.distributedlock.tests</module.name>
		<maven.deploy.skip>true</maven.deploy.skip>
		<maven.install.skip>true</maven.install.skip>
	</properties>

	<dependencies>
		<dependency>
			<groupId>dev.distributedlock</groupId>
			<artifactId>lock-testsupport</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-test</artifactId>
			<scope>test</scope>
		</dependency>
	</dependencies>

	<profiles>
		<profile>
			<id>merge</id>
			<modules>
				<module>api</module>
				<module>boot3</module>
				<module>comparison</module>
				<module>listeners</module>
				<module>migration</module>
				<module>neighbors</module>
				<module>payments</module>
			</modules>
		</profile>
	</profiles>
</project>
