# Redis for the locks, Prometheus and Grafana to watch them. The shop itself runs on the host:
#   docker compose up -d
#   ./mvnw -q -pl sample-app -am -Dmaven.test.skip spring-boot:run -Dspring-boot.run.profiles=docker
# Another store for the locks, by the name of its profile: zookeeper, etcd, consul, kafka, rabbitmq, cassandra, mongodb
#   docker compose up -d etcd
#   ./mvnw -q -pl sample-app -am -Dmaven.test.skip -Dstore=etcd spring-boot:run -Dspring-boot.run.profiles=etcd
# Cassandra also needs a keyspace, a minute after its start:
#   docker compose exec cassandra cqlsh -e "create keyspace shop with replication = {'class': 'SimpleStrategy', 'replication_factor': 1}"
# Grafana: http://localhost:3000, dashboard "Distributed locks". Alerts: http://localhost:9090/alerts. Everything listens on this machine only.
name: distributed-lock

services:
  redis:
    image: redis:7.4-alpine
    # If Redis evicted a lock, two callers could hold it.
    command: [ "redis-server", "--save", "", "--appendonly", "no", "--maxmemory-policy", "noeviction" ]
    ports: [ "127.0.0.1:6379:6379" ]
    healthcheck:
      test: [ "CMD", "redis-cli", "ping" ]
      interval: 5s
      timeout: 3s
      retries: 5

  zookeeper:
    profiles: [ zookeeper ]
    image: zookeeper:3.9
    ports: [ "127.0.0.1:2181:2181" ]

  etcd:
    profiles: [ etcd ]
    image: quay.io/coreos/etcd:v3.6.4
    command: [ "etcd", "--listen-client-urls", "http://0.0.0.0:2379", "--advertise-client-urls", "http://127.0.0.1:2379",
      "--auto-compaction-retention", "5m" ]
    ports: [ "127.0.0.1:2379:2379" ]

  consul:
    profiles: [ consul ]
    image: consul:1.7
    ports: [ "127.0.0.1:8500:8500" ]

  kafka:
    profiles: [ kafka ]
    image: apache/kafka:4.1.0
    ports: [ "127.0.0.1:9092:9092" ]

  rabbitmq:
    profiles: [ rabbitmq ]
    image: rabbitmq:4.1-alpine
    environment:
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: -rabbitmq_stream advertised_host localhost
    command: [ "sh", "-c", "rabbitmq-plugins enable --offline rabbitmq_stream && exec docker-entrypoint.sh rabbitmq-server" ]
    ports: [ "127.0.0.1:5552:5552" ]

  cassandra:
    profiles: [ cassandra ]
    image: cassandra:5.0
    ports: [ "127.0.0.1:9042:9042" ]

  mongodb:
    profiles: [ mongodb ]
    image: mongo:8.0
    ports: [ "127.0.0.1:27017:27017" ]

  prometheus:
    image: prom/prometheus:v3.5.0
    volumes:
      - ./observability:/etc/prometheus:ro
    extra_hosts: [ "host.docker.internal:host-gateway" ]
    ports: [ "127.0.0.1:9090:9090" ]

  grafana:
    image: grafana/grafana:12.1.0
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_ANONYMOUS_ORG_ROLE: Viewer
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
    volumes:
      - ./observability/grafana:/etc/grafana/provisioning:ro
      - ./observability/dashboard.json:/var/lib/grafana/dashboards/distributed-locks.json:ro
    depends_on: [ prometheus ]
    ports: [ "127.0.0.1:3000:3000" ]
