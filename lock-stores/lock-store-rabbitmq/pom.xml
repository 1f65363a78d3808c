<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>
	<parent>
		<groupId>dev.distributedlock</groupId>
		<artifactId>lock-stores</artifactId>
		<version>0.1.0-SNAPSHOT</version>
	</parent>
	<artifactId>lock-store-rabbitmq</artifactId>
	<name>Distributed Lock: RabbitMQ</name>
	<description>RabbitMQ lock store, using a stream as a shared log</description>

	<properties>
		<module.name>dev.distributedlock.store.rabbitmq</module.name>
		<maven.test.skip>${test.skipOtherStores}</maven.test.skip>
	</properties>

	<dependencies>
		<dependency>
			<groupId>dev.distributedlock</groupId>
			<artifactId>lock-store-support</artifactId>
		</dependency>
		<dependency>
			<groupId>com.rabbitmq</groupId>
			<artifactId>stream-client</artifactId>
		</dependency>
		<dependency>
			<!-- Only needed to find the application's broker. -->
			<groupId>org.springframework.amqp</groupId>
			<artifactId>spring-rabbit</artifactId>
			<optional>true</optional>
		</dependency>
	</dependencies>
</project>
