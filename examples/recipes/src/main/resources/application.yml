shop:
  wait-time: 200ms
  shared-directory: target
distributed-lock.fencing.jdbc.initialize-schema: embedded
distributed-lock.leader.elections: price-feed
spring.kafka.consumer.key-deserializer: org.apache.kafka.common.serialization.LongDeserializer
