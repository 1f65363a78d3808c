shop:
  # The name of this instance in responses and sales, and as the lock holder that operators see.
  instance: ${spring.application.name}-${server.port}
  # Database and embedded servers live here. Instances that share the directory share the stock.
  data-dir: ./data
  # How long the price calculation and the payment provider take, between reading and writing the stock.
  work-time: 50ms
  # Other instances that take part in a race if they are reachable.
  instances: http://127.0.0.1:8080, http://127.0.0.1:8081
  # Start the lock server (Redis, ZooKeeper) if none responds at its address. Applies only to local addresses.
  embedded-servers: true

# Lock settings. Everything else uses the defaults.
distributed-lock:
  instance-name: ${shop.instance}
  key-prefix: shop
  # In a deadlock, one of the calls fails, even if the calls run on different instances.
  deadlock-detection: fail
  defaults:
    # How long a call waits for a lock, and how long Redis keeps it for an instance that does not renew it.
    wait-time: 5s
    lease-time: 30s
  jdbc:
    # The tables for idempotent purchases. A real shop would create them in a migration.
    initialize-schema: always
  locks:
    # Options by lock name. They override the annotation, so operators can change them without a rebuild.
    stock:
      wait-time: 20s
      lease-time: 10s
      # All 200 buyers of a race get their turn.
      max-waiting: 200
    account:
      wait-time: 30s
    # One scenario of the page runs at a time. Another one is refused rather than queued.
    scenario:
      wait-time: 500ms
      lease-time: 20s

server:
  port: 8080
  shutdown: graceful
  # Before Java 21, each waiting buyer occupies a request thread.
  tomcat:
    threads:
      max: 400

spring:
  application:
    name: shop
  # Takes effect on Java 21 and later.
  threads:
    virtual:
      enabled: true
  datasource:
    # The first instance opens the file and serves it to the others; when it dies, another one does.
    # WRITE_DELAY=0: a committed sale survives kill -9.
    url: jdbc:h2:file:${shop.data-dir}/shop;AUTO_SERVER=TRUE;WRITE_DELAY=0
    username: sa
    password: ""
    hikari:
      # When two instances start at the same time, one of them opens the file and the other one tries again.
      initialization-fail-timeout: 30000
  sql:
    init:
      # SchemaInitializer does this, on one instance at a time.
      mode: never
  data:
    redis:
      host: 127.0.0.1
      port: 6379
  mvc:
    problemdetails:
      enabled: true

management:
  endpoints:
    web:
      exposure:
        include: health, info, metrics, prometheus, locks, lockevents, lockspage
      # The live page of one instance reads the endpoints of the others.
      cors:
        allowed-origin-patterns: [ "http://localhost:[*]", "http://127.0.0.1:[*]" ]
        allow-credentials: true
  endpoint:
    lockspage:
      instances: ${shop.instances}
    health:
      show-details: always
  info:
    env:
      enabled: true
  metrics:
    distribution:
      # For the percentiles of the dashboard: how long callers wait for locks, and how long they hold them.
      slo:
        distributed.lock.acquire: 250us,500us,1ms,2ms,5ms,10ms,20ms,50ms,100ms,200ms,500ms,1s,2s,3s,5s,10s,20s,30s,1m
        distributed.lock.hold: 1ms,2ms,5ms,10ms,20ms,50ms,100ms,200ms,500ms,1s,2s,5s,10s,20s,30s,1m,2m,5m,10m,30m,1h,2h

info:
  shop:
    instance: ${shop.instance}
    work-time: ${shop.work-time}

---
# With compose.yaml: Redis comes from there.
spring:
  config:
    activate:
      on-profile: docker
shop:
  embedded-servers: false

---
# Redis through the Lettuce client: build the shop with -Dstore=redis.
spring:
  config:
    activate:
      on-profile: lettuce
distributed-lock:
  redis:
    client: lettuce

# Other stores: build the shop with, for example, -Dstore=etcd, and start it with the profile of the same
# name. etcd, consul, kafka, rabbitmq, cassandra and mongodb need a server, which compose.yaml has under the same name.
---
# Locks in a quorum of three Redis servers, which the shop starts. They write each lock to disk before
# they respond, so they may vote as soon as they start.
spring:
  config:
    activate:
      on-profile: redlock
distributed-lock:
  store: redlock
  redlock:
    addresses: redis://127.0.0.1:6391, redis://127.0.0.1:6392, redis://127.0.0.1:6393
    restart-delay: 0s
---
# Locks in the shop's own database.
spring:
  config:
    activate:
      on-profile: jdbc
distributed-lock:
  store: jdbc
---
spring:
  config:
    activate:
      on-profile: zookeeper
distributed-lock:
  store: zookeeper
  zookeeper:
    connect-string: 127.0.0.1:2181
---
spring:
  config:
    activate:
      on-profile: etcd
distributed-lock:
  store: etcd
  etcd:
    endpoints: http://127.0.0.1:2379
---
spring:
  config:
    activate:
      on-profile: consul
distributed-lock:
  store: consul
  consul:
    url: http://127.0.0.1:8500
---
# Locks in Leases, with the Role from docs/reference/stores/kubernetes.md. A pod needs nothing else. Outside a cluster, run "kubectl proxy" and add
# --distributed-lock.kubernetes.url=http://127.0.0.1:8001 --distributed-lock.kubernetes.namespace=default
spring:
  config:
    activate:
      on-profile: kubernetes
distributed-lock:
  store: kubernetes
---
spring:
  config:
    activate:
      on-profile: kafka
distributed-lock:
  store: kafka
  kafka:
    bootstrap-servers: 127.0.0.1:9092
    create-topics: true
    replication-factor: 1
logging:
  level:
    org.apache.kafka: warn
---
spring:
  config:
    activate:
      on-profile: rabbitmq
distributed-lock:
  store: rabbitmq
  rabbitmq:
    uris: rabbitmq-stream://127.0.0.1:5552
    create-streams: true
logging:
  level:
    com.rabbitmq.stream: warn
---
# Each of the three instances is a Raft server: SERVER_PORT=8080, 8081 and 8082. Two of them are enough for a lock.
spring:
  config:
    activate:
      on-profile: raft
distributed-lock:
  store: raft
  raft:
    id: shop-${server.port}
    peers: shop-8080=127.0.0.1:9870, shop-8081=127.0.0.1:9871, shop-8082=127.0.0.1:9872
    storage-dir: ${shop.data-dir}/locks-${server.port}
logging:
  level:
    org.apache.ratis: warn
    org.apache.ratis.client: off
---
spring:
  config:
    activate:
      on-profile: cassandra
  cassandra:
    contact-points: 127.0.0.1:9042
    local-datacenter: datacenter1
    # Must exist: create keyspace shop with replication = {'class': 'SimpleStrategy', 'replication_factor': 1}
    keyspace-name: shop
distributed-lock:
  store: cassandra
  cassandra:
    create-table: true
---
spring:
  config:
    activate:
      on-profile: mongodb
  mongodb:
    uri: mongodb://127.0.0.1:27017/shop
distributed-lock:
  store: mongodb
