<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>
	<parent>
		<groupId>dev.distributedlock</groupId>
		<artifactId>lock-spring-boot</artifactId>
		<version>0.1.0-SNAPSHOT</version>
		<relativePath>../../pom.xml</relativePath>
	</parent>
	<artifactId>lock-testsupport</artifactId>
	<name>Distributed Lock: test support</name>
	<description>Real servers, proxies and processes for the tests of this build; never published</description>

	<properties>
		<module.name>dev.distributedlock.testsupport</module.name>
		<!-- The main code consists of tests. -->
		<error-prone.main>${error-prone.test}</error-prone.main>
		<maven.deploy.skip>true</maven.deploy.skip>
		<test.notInDefaultBuild>merge</test.notInDefaultBuild>
	</properties>

	<dependencies>
		<dependency>
			<groupId>dev.distributedlock</groupId>
			<artifactId>lock-store-tck</artifactId>
		</dependency>
		<dependency>
			<groupId>com.google.errorprone</groupId>
			<artifactId>error_prone_annotations</artifactId>
			<scope>provided</scope>
		</dependency>

		<dependency>
			<!-- Servers in Docker, for tests whose server is not installed. -->
			<groupId>org.testcontainers</groupId>
			<artifactId>testcontainers</artifactId>
		</dependency>
		<dependency>
			<!-- Initiates MongoDB replica sets. Tests that use them already have the driver. -->
			<groupId>org.mongodb</groupId>
			<artifactId>mongodb-driver-sync</artifactId>
			<optional>true</optional>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-test</artifactId>
		</dependency>

		<!-- For the example of a small store. -->
		<dependency>
			<groupId>com.hazelcast</groupId>
			<artifactId>hazelcast</artifactId>
			<scope>test</scope>
		</dependency>
	</dependencies>
</project>
