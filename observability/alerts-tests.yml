# Tests of alerts.yml: promtool test rules alerts-tests.yml
rule_files: [ alerts.yml ]
evaluation_interval: 30s

tests:
  - name: each rule fires when its lock is in trouble
    interval: 30s
    input_series:
      - series: distributed_lock_lost_total{job="shop", instance="a", lock_name="stock", reason="expired"}
        values: 0x9 1x10
      - series: distributed_lock_attempts_total{job="shop", instance="a", lock_name="stock", outcome="error"}
        values: 0+1x20
      # A lock that is used every six minutes.
      - series: distributed_lock_attempts_total{job="shop", instance="a", lock_name="refund", outcome="error"}
        values: 0x2 1x12 2x6
      - series: distributed_lock_renewals_total{job="shop", instance="a", lock_name="stock", outcome="failure"}
        values: 0+1x20
      - series: distributed_lock_attempts_total{job="shop", instance="a", lock_name="order", outcome="acquired"}
        values: 0+90x20
      - series: distributed_lock_attempts_total{job="shop", instance="a", lock_name="order", outcome="timeout"}
        values: 0+10x20
      - series: distributed_lock_waiting{job="shop", instance="a", lock_name="order"}
        values: 15x20
      - series: distributed_lock_waiting{job="shop", instance="b", lock_name="order"}
        values: 10x20
      - series: distributed_lock_releases_unconfirmed_total{job="shop", instance="a", lock_name="stock"}
        values: 0x9 1x10
      - series: distributed_lock_deadlocks_total{job="shop", instance="a", lock_name="stock"}
        values: 0x9 1x10
      - series: distributed_lock_recoveries_total{job="shop", instance="a", outcome="timeout"}
        values: 0x9 1x10
      - series: distributed_lock_leader{job="shop", instance="a", lock_name="feed"}
        values: 0x20
      - series: distributed_lock_leader{job="shop", instance="b", lock_name="feed"}
        values: 0x20
    alert_rule_test:
      - eval_time: 10m
        alertname: DistributedLockLost
        exp_alerts:
          - exp_labels: { severity: critical, job: shop, lock_name: stock, reason: expired }
            exp_annotations:
              summary: Lock stock of shop was lost while it was held (expired)
              runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/production/troubleshooting.md#a-lock-was-lost
    promql_expr_test:
      - expr: count by (alertname, lock_name) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - { labels: '{alertname="DistributedLockLost", lock_name="stock"}', value: 1 }
          - { labels: '{alertname="DistributedLockStoreFails", lock_name="stock"}', value: 1 }
          - { labels: '{alertname="DistributedLockSeldomCallsFail", lock_name="stock"}', value: 1 }
          - { labels: '{alertname="DistributedLockSeldomCallsFail", lock_name="refund"}', value: 1 }
          - { labels: '{alertname="DistributedLockRenewalsFail", lock_name="stock"}', value: 1 }
          - { labels: '{alertname="DistributedLockRecoveryIncomplete"}', value: 1 }
          - { labels: '{alertname="DistributedLockTimeouts", lock_name="order"}', value: 1 }
          - { labels: '{alertname="DistributedLockQueueGrows", lock_name="order"}', value: 1 }
          - { labels: '{alertname="DistributedLockReleasesUnconfirmed", lock_name="stock"}', value: 1 }
          - { labels: '{alertname="DistributedLockDeadlock", lock_name="stock"}', value: 1 }
          - { labels: '{alertname="DistributedLockNoLeader", lock_name="feed"}', value: 1 }

  - name: a lock that is named like the claim of a job is an ordinary lock
    interval: 30s
    input_series:
      - series: distributed_lock_lost_total{job="shop", instance="a", lock_name="insurance.claim", reason="expired"}
        values: 0x9 1x10
    promql_expr_test:
      - expr: count by (alertname, lock_name) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - { labels: '{alertname="DistributedLockLost", lock_name="insurance.claim"}', value: 1 }

  - name: ordinary use fires nothing
    interval: 30s
    input_series:
      - series: distributed_lock_lost_total{job="shop", instance="a", lock_name="stock", reason="expired"}
        values: 1x20
      - series: distributed_lock_lost_total{job="shop", instance="a", lock_name="stock", reason="shutdown"}
        values: 0+1x20
      # A scheduled job: one of two instances runs it, the other one does not wait.
      - series: distributed_lock_attempts_total{job="shop", instance="a", lock_name="report", outcome="acquired"}
        values: 0+1x20
      - series: distributed_lock_attempts_total{job="shop", instance="b", lock_name="report", outcome="skipped"}
        values: 0+1x20
      # All instances reclaim their locks after a failover.
      - series: distributed_lock_recoveries_total{job="shop", instance="a", outcome="complete"}
        values: 0x13 1x7
      # The store fails once.
      - series: distributed_lock_attempts_total{job="shop", instance="a", lock_name="stock", outcome="error"}
        values: 0x13 1x7
      - series: distributed_lock_renewals_total{job="shop", instance="a", lock_name="stock", outcome="failure"}
        values: 0x13 1x7
      # Callers have just begun to wait for a lock that has not been used before.
      - series: distributed_lock_waiting{job="shop", instance="a", lock_name="sale"}
        values: _x20 25
      # An election of thirty instances.
      - series: distributed_lock_waiting{job="shop", instance="b", lock_name="feed"}
        values: 29x20
      - series: distributed_lock_leader{job="shop", instance="a", lock_name="feed"}
        values: 1x20
      - series: distributed_lock_leader{job="shop", instance="b", lock_name="feed"}
        values: 0x20
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 10m
        exp_samples: []

  - name: seldom calls fire when they fail again and again, and not after one outage
    interval: 30s
    input_series:
      # A job runs just after each full ten minutes.
      - series: distributed_lock_attempts_total{job="shop", instance="a", lock_name="rates", outcome="error"}
        values: 0 1x19 2x19 3x19 4x10
      # Another one is tried three times, and then runs.
      - series: distributed_lock_attempts_total{job="shop", instance="a", lock_name="report", outcome="error"}
        values: 0x40 3x30
      - series: distributed_lock_attempts_total{job="shop", instance="a", lock_name="report", outcome="acquired"}
        values: 0x40 1x30
    promql_expr_test:
      - expr: count by (alertname, lock_name) (ALERTS{alertstate="firing"})
        eval_time: 32m
        exp_samples:
          - { labels: '{alertname="DistributedLockSeldomCallsFail", lock_name="rates"}', value: 1 }

  - name: a lock is stuck on one instance until it is revoked
    interval: 1m
    input_series:
      - series: distributed_lock_overdue{job="shop", instance="a", lock_name="orders"}
        values: 0x4 1x10 0x10
      - series: distributed_lock_overdue{job="shop", instance="b", lock_name="orders"}
        values: 0x30
    alert_rule_test:
      - { eval_time: 4m, alertname: DistributedLockStuck, exp_alerts: [] }
      - eval_time: 5m
        alertname: DistributedLockStuck
        exp_alerts:
          - exp_labels: { severity: warning, job: shop, instance: a, lock_name: orders }
            exp_annotations:
              summary: "Lock orders of shop has been held for too long: the log of a shows where"
              runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/production/troubleshooting.md#a-lock-is-stuck
      - { eval_time: 17m, alertname: DistributedLockStuck, exp_alerts: [] }

  - name: transaction-scoped locks time out, but neither raise nor hide an alert about the store
    interval: 1m
    input_series:
      - series: distributed_lock_attempts_total{job="shop", lock_name="tips", lock_store="transaction", outcome="error"}
        values: 0+10x20
      - series: distributed_lock_attempts_total{job="shop", lock_name="tips", lock_store="transaction", outcome="timeout"}
        values: 0+10x20
      - series: distributed_lock_attempts_total{job="shop", lock_name="savings", lock_store="transaction", outcome="acquired"}
        values: 0+1000x20
      - series: distributed_lock_attempts_total{job="shop", lock_name="savings", lock_store="redis", outcome="error"}
        values: 0+10x20
      - series: distributed_lock_attempts_total{job="shop", lock_name="savings", lock_store="redis", outcome="timeout"}
        values: 0+2x20
    promql_expr_test:
      - expr: count by (alertname, lock_name) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="DistributedLockTimeouts", lock_name="tips"}', value: 1 }
          - { labels: '{alertname="DistributedLockTimeouts", lock_name="savings"}', value: 1 }
          - { labels: '{alertname="DistributedLockStoreFails", lock_name="savings"}', value: 1 }
          - { labels: '{alertname="DistributedLockSeldomCallsFail", lock_name="savings"}', value: 1 }
