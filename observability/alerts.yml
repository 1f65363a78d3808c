# Alert rules for Prometheus. Each refers to the section of docs/operations.md that describes the response.
groups:
  - name: distributed-locks
    rules:
      - alert: DistributedLockLost
        expr: sum by (job, lock_name, reason) (increase(distributed_lock_lost_total{reason!="shutdown"}[10m])) > 0
        labels: { severity: critical }
        annotations:
          summary: "Lock {{ $labels.lock_name }} of {{ $labels.job }} was lost while it was held ({{ $labels.reason }})"
          runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/operations.md#a-lock-was-lost

      - alert: DistributedLockStoreFails
        # Longer than the range, so that a single failure does not fire the alert. Neither does one disconnected instance out of many.
        expr: |
          sum by (job, lock_name) (rate(distributed_lock_acquire_seconds_count{outcome="error"}[4m]))
            / sum by (job, lock_name) (rate(distributed_lock_acquire_seconds_count[4m])) > 0.1
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "Lock {{ $labels.lock_name }} of {{ $labels.job }} cannot be acquired: the store is failing"
          runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/operations.md#the-store-is-failing

      # The same for locks that are used every few minutes. A single outage of the store counts once, regardless of the number of retries.
      - alert: DistributedLockSeldomCallsFail
        expr: |
          count_over_time((sum by (job, lock_name) (increase(distributed_lock_acquire_seconds_count{outcome="error"}[4m])) > 0)[30m:1m]) >= 6
            and sum by (job, lock_name) (increase(distributed_lock_acquire_seconds_count{outcome="error"}[30m]))
              / sum by (job, lock_name) (increase(distributed_lock_acquire_seconds_count[30m])) > 0.5
        labels: { severity: critical }
        annotations:
          summary: "Most calls for the rarely used lock {{ $labels.lock_name }} of {{ $labels.job }} are failing: the store is failing"
          runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/operations.md#the-store-is-failing

      - alert: DistributedLockRenewalsFail
        expr: sum by (job, lock_name) (increase(distributed_lock_renewals_total{outcome="failure"}[4m])) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Leases of lock {{ $labels.lock_name }} of {{ $labels.job }} are not being renewed in time"
          runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/operations.md#renewals-are-failing

      - alert: DistributedLockRecoveryIncomplete
        expr: sum by (job, outcome) (increase(distributed_lock_recoveries_total{outcome!="complete"}[10m])) > 0
        labels: { severity: warning }
        annotations:
          summary: "An instance of {{ $labels.job }} did not reclaim its locks after a failover or a restart of Redis ({{ $labels.outcome }})"
          runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/operations.md#a-recovery-was-incomplete

      - alert: DistributedLockTimeouts
        expr: |
          sum by (job, lock_name) (rate(distributed_lock_acquire_seconds_count{outcome="timeout"}[5m]))
            / sum by (job, lock_name) (rate(distributed_lock_acquire_seconds_count[5m])) > 0.05
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value | humanizePercentage }} of calls time out waiting for lock {{ $labels.lock_name }} of {{ $labels.job }}"
          runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/operations.md#calls-do-not-get-their-lock

      # Instances that do not lead an election always wait for its lock.
      - alert: DistributedLockQueueGrows
        expr: |
          sum by (job, lock_name) (distributed_lock_waiting) > 20
          unless on (job, lock_name) distributed_lock_leader
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} callers are waiting for lock {{ $labels.lock_name }} of {{ $labels.job }}, and the queue has been long for 5 minutes"
          runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/operations.md#many-callers-are-waiting

      - alert: DistributedLockReleasesUnconfirmed
        expr: sum by (job, lock_name) (increase(distributed_lock_hold_seconds_count{outcome="unconfirmed"}[10m])) > 0
        labels: { severity: warning }
        annotations:
          summary: "Releases of lock {{ $labels.lock_name }} of {{ $labels.job }} are not confirmed: other callers may have to wait for its lease to expire"
          runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/operations.md#releases-are-not-confirmed

      - alert: DistributedLockDeadlock
        expr: sum by (job, lock_name) (increase(distributed_lock_deadlocks_total[10m])) > 0
        labels: { severity: warning }
        annotations:
          summary: "Callers in {{ $labels.job }} are deadlocked; one of them is waiting for {{ $labels.lock_name }}"
          runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/operations.md#deadlocks

      - alert: DistributedLockNoLeader
        expr: sum by (job, lock_name) (distributed_lock_leader) == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "No instance of {{ $labels.job }} is the leader of {{ $labels.lock_name }}"
          runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/operations.md#no-instance-is-the-leader
