<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>
	<parent>
		<groupId>dev.distributedlock</groupId>
		<artifactId>lock-spring-boot</artifactId>
		<version>0.1.0-SNAPSHOT</version>
		<relativePath>../../pom.xml</relativePath>
	</parent>
	<artifactId>lock-spring-boot3-autoconfigure</artifactId>
	<name>Distributed Lock for Spring Boot 3: auto-configuration</name>
	<description>Adapters for the APIs that differ between Spring Boot 3.5 and 4</description>

	<properties>
		<module.name>dev.distributedlock.boot3</module.name>
		<spring-boot.version>${spring-boot3.version}</spring-boot.version>
		<!-- Its tests are in the top-level tests folder. -->
		<maven.test.skip>true</maven.test.skip>
	</properties>

	<dependencies>
		<dependency>
			<groupId>dev.distributedlock</groupId>
			<artifactId>lock-spring-boot-autoconfigure</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-autoconfigure</artifactId>
			<scope>provided</scope>
		</dependency>
		<dependency>
			<!-- The compiler needs the annotations used on Actuator's types. -->
			<groupId>com.fasterxml.jackson.core</groupId>
			<artifactId>jackson-annotations</artifactId>
			<scope>provided</scope>
		</dependency>
		<!-- Optional dependencies -->
		<dependency>
			<groupId>dev.distributedlock</groupId>
			<artifactId>lock-store-redis</artifactId>
			<optional>true</optional>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-actuator-autoconfigure</artifactId>
			<optional>true</optional>
		</dependency>
		<dependency>
			<groupId>org.springframework</groupId>
			<artifactId>spring-webmvc</artifactId>
			<optional>true</optional>
		</dependency>
		<dependency>
			<!-- Also brings the Servlet API. -->
			<groupId>io.undertow</groupId>
			<artifactId>undertow-servlet</artifactId>
			<optional>true</optional>
		</dependency>
	</dependencies>
</project>
