package com.example.shop.recipes;

import dev.distributedlock.annotation.DistributedLock;
import org.apache.kafka.clients.consumer.ConsumerRecord;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Component
public class OrderMessages {

	private final Deliveries deliveries;

	OrderMessages(Deliveries deliveries) {
		this.deliveries = deliveries;
	}

	@KafkaListener(topics = "orders", groupId = "shop")
	@DistributedLock(name = "deliveries", key = "#message.key()", waitTime = "2s")
	public void on(ConsumerRecord<Long, String> message) {
		this.deliveries.deliverOnce(message.key(), message.value());
	}

}

@Service
class Deliveries {

	private final JdbcClient jdbc;

	Deliveries(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	@Transactional
	public void deliverOnce(long order, String address) {
		// The order ID is the table's primary key.
		if (this.jdbc.sql("select 1 from delivery where order_id = ?").param(order).query().listOfRows().isEmpty()) {
			this.jdbc.sql("insert into delivery (order_id, address) values (?, ?)").params(order, address).update();
		}
	}

}
