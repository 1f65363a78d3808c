<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>
	<parent>
		<groupId>dev.distributedlock</groupId>
		<artifactId>lock-stores</artifactId>
		<version>0.1.0-SNAPSHOT</version>
	</parent>
	<artifactId>lock-store-kubernetes</artifactId>
	<name>Distributed Lock: Kubernetes</name>
	<description>Kubernetes Lease lock store, using the JDK HTTP client</description>

	<properties>
		<module.name>dev.distributedlock.store.kubernetes</module.name>
		<maven.test.skip>${test.skipOtherStores}</maven.test.skip>
	</properties>

	<dependencies>
		<dependency>
			<groupId>dev.distributedlock</groupId>
			<artifactId>lock-store-support</artifactId>
		</dependency>
		<dependency>
			<groupId>com.fasterxml.jackson.jr</groupId>
			<artifactId>jackson-jr-objects</artifactId>
		</dependency>
	</dependencies>
</project>
