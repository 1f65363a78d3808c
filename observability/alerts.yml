# Alert rules for Prometheus. Each refers to the section in docs/production that describes the response.
# The labels "namespace" and "job" identify the instances that share locks: see "Labels" in that guide.
groups:
  - name: distributed-locks
    rules:
      - alert: DistributedLockLost
        expr: sum by (namespace, job, lock_name, reason) (increase(distributed_lock_lost_total{reason!="shutdown"}[10m])) > 0
        labels: { severity: critical }
        annotations:
          summary: "Lock {{ $labels.lock_name }} of {{ $labels.job }} was lost while it was held ({{ $labels.reason }})"
          runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/production/troubleshooting.md#a-lock-was-lost

      # Transaction-scoped locks do not use the store. They fail together with the application's database or its connection pool.
      - alert: DistributedLockStoreFails
        # Longer than the range, so that a single failure does not fire the alert. Neither does one disconnected instance out of many.
        expr: |
          sum by (namespace, job, lock_name) (rate(distributed_lock_attempts_total{lock_store!="transaction", outcome="error"}[4m]))
            / sum by (namespace, job, lock_name) (rate(distributed_lock_attempts_total{lock_store!="transaction"}[4m])) > 0.1
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "Lock {{ $labels.lock_name }} of {{ $labels.job }} cannot be acquired: the store is failing"
          runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/production/troubleshooting.md#the-store-is-down

      # The same for locks that are used every few minutes. A single outage of the store counts once, regardless of the number of retries.
      - alert: DistributedLockSeldomCallsFail
        expr: |
          count_over_time((sum by (namespace, job, lock_name) (increase(distributed_lock_attempts_total{lock_store!="transaction", outcome="error"}[4m])) > 0)[30m:1m]) >= 6
            and sum by (namespace, job, lock_name) (increase(distributed_lock_attempts_total{lock_store!="transaction", outcome="error"}[30m]))
              / sum by (namespace, job, lock_name) (increase(distributed_lock_attempts_total{lock_store!="transaction"}[30m])) > 0.5
        labels: { severity: critical }
        annotations:
          summary: "Most calls for the rarely used lock {{ $labels.lock_name }} of {{ $labels.job }} are failing: the store is failing"
          runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/production/troubleshooting.md#the-store-is-down

      - alert: DistributedLockRenewalsFail
        expr: sum by (namespace, job, lock_name) (increase(distributed_lock_renewals_total{outcome="failure"}[4m])) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Leases of lock {{ $labels.lock_name }} of {{ $labels.job }} are not being renewed in time"
          runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/production/alerts.md#renewals-are-failing

      - alert: DistributedLockRecoveryIncomplete
        expr: sum by (namespace, job, outcome) (increase(distributed_lock_recoveries_total{outcome!="complete"}[10m])) > 0
        labels: { severity: warning }
        annotations:
          summary: "An instance of {{ $labels.job }} did not reclaim its locks after a failover or a restart of Redis ({{ $labels.outcome }})"
          runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/production/alerts.md#a-recovery-was-incomplete

      - alert: DistributedLockTimeouts
        expr: |
          sum by (namespace, job, lock_name, lock_store) (rate(distributed_lock_attempts_total{outcome="timeout"}[5m]))
            / sum by (namespace, job, lock_name, lock_store) (rate(distributed_lock_attempts_total[5m])) > 0.05
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value | humanizePercentage }} of calls time out waiting for lock {{ $labels.lock_name }} of {{ $labels.job }}"
          runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/production/troubleshooting.md#requests-get-status-409

      # Instances that do not lead an election always wait for its lock.
      - alert: DistributedLockQueueGrows
        expr: |
          sum by (namespace, job, lock_name) (distributed_lock_waiting) > 20
          unless on (namespace, job, lock_name) distributed_lock_leader
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} callers are waiting for lock {{ $labels.lock_name }} of {{ $labels.job }}, and the queue has been long for 5 minutes"
          runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/production/troubleshooting.md#many-callers-are-waiting

      - alert: DistributedLockReleasesUnconfirmed
        expr: sum by (namespace, job, lock_name) (increase(distributed_lock_releases_unconfirmed_total[10m])) > 0
        labels: { severity: warning }
        annotations:
          summary: "Releases of lock {{ $labels.lock_name }} of {{ $labels.job }} are not confirmed: other callers may have to wait for its lease to expire"
          runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/production/alerts.md#releases-are-not-confirmed

      - alert: DistributedLockDeadlock
        expr: sum by (namespace, job, lock_name) (increase(distributed_lock_deadlocks_total[10m])) > 0
        labels: { severity: warning }
        annotations:
          summary: "Callers in {{ $labels.job }} are deadlocked; one of them is waiting for {{ $labels.lock_name }}"
          runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/production/troubleshooting.md#calls-are-deadlocked

      # The threshold is the lock's warn-after. Jobs have their own alert.
      - alert: DistributedLockStuck
        expr: |
          sum by (namespace, job, instance, lock_name) (distributed_lock_overdue) > 0
            unless on (namespace, job, instance, lock_name) distributed_lock_job_running_seconds > 0
        labels: { severity: warning }
        annotations:
          summary: "Lock {{ $labels.lock_name }} of {{ $labels.job }} has been held for too long: the log of {{ $labels.instance }} shows where"
          runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/production/troubleshooting.md#a-lock-is-stuck

      - alert: DistributedLockNoLeader
        expr: sum by (namespace, job, lock_name) (distributed_lock_leader) == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "No instance of {{ $labels.job }} is the leader of {{ $labels.lock_name }}"
          runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/production/alerts.md#no-instance-is-the-leader

  # An instance knows only its own runs, and forgets them when it stops. These recording rules carry their own last value forward, so that
  # it survives a deployment. They must stay in this order, and in one group.
  - name: distributed-lock-jobs
    rules:
      # A job is forgotten once the application runs without it, or after two days in which no instance has reported it.
      - record: job_name:lock_job_last_success:max
        expr: |
          max by (namespace, job, lock_name, job_name) (last_over_time(distributed_lock_job_last_success_seconds[2d]) or last_over_time(job_name:lock_job_last_success:max[1h]))
            and on (namespace, job, lock_name, job_name)
              (distributed_lock_job_last_success_seconds or (last_over_time(distributed_lock_job_last_success_seconds[2d]) unless on (namespace, job) up == 1))

      # A job that had a schedule, and is now switched off. A one-time job has no next time either, but may still miss its run.
      - record: job_name:lock_job_switched_off:max
        expr: |
          max by (namespace, job, lock_name, job_name) (distributed_lock_job_next_seconds) == 0
            and last_over_time(job_name:lock_job_next:min[3h])
            unless on (namespace, job, lock_name, job_name) (distributed_lock_job_spacing_seconds > 0 and max_over_time(distributed_lock_job_next_seconds[1h]) > 0)

      - record: job_name:lock_job_last_failure:max
        expr: |
          max by (namespace, job, lock_name, job_name)
            (distributed_lock_job_last_failure_seconds or (last_over_time(job_name:lock_job_last_failure:max[1h]) unless job_name:lock_job_switched_off:max))
            and job_name:lock_job_last_success:max

      # The time since which the job must have run. It is taken from the next time just before the instances replace that.
      - record: job_name:lock_job_due:max
        expr: |
          ((job_name:lock_job_next:min <= time() + 30) - max by (namespace, job, lock_name, job_name) (last_over_time(distributed_lock_job_spacing_seconds[2d]))
            or last_over_time(job_name:lock_job_due:max[1h]))
            and job_name:lock_job_last_success:max
            unless job_name:lock_job_switched_off:max

      # The job stays due while all instances are down.
      - record: job_name:lock_job_next:min
        expr: |
          (min by (namespace, job, lock_name, job_name) (distributed_lock_job_next_seconds > 0) or (clamp_min(job_name:lock_job_next:min, time()) unless on (namespace, job) up == 1))
            and job_name:lock_job_last_success:max

      # Fires until a run has succeeded, and for at least ten minutes, unless the job is removed or switched off.
      - alert: DistributedLockJobFailed
        expr: |
          job_name:lock_job_last_failure:max > job_name:lock_job_last_success:max
            or job_name:lock_job_last_failure:max > time() - 600 > 0
        labels: { severity: warning }
        annotations:
          summary: "Job {{ $labels.job_name }} of {{ $labels.job }} has failed"
          runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/production/alerts.md#a-job-has-failed

      # Two minutes allow for clocks and scrapes. A run in progress also stands for the runs that are due in its first two hours.
      - alert: DistributedLockJobMissed
        expr: |
          job_name:lock_job_due:max - 120 > job_name:lock_job_last_success:max > job_name:lock_job_last_failure:max
            unless job_name:lock_job_due:max < time() - min by (namespace, job, lock_name, job_name) (distributed_lock_job_running_seconds > 0) + 2 * 3600
        for: 15m
        labels: { severity: critical }
        annotations:
          summary: "Job {{ $labels.job_name }} of {{ $labels.job }} did not run when it was due"
          runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/production/troubleshooting.md#a-job-did-not-run

      # A run that has lost its lock, by a revocation or at its max-hold, still blocks a scheduler thread.
      - alert: DistributedLockJobStuck
        expr: |
          max by (namespace, job, instance, lock_name, job_name) (
            (distributed_lock_job_running_seconds > 0 and on (namespace, job, instance, lock_name) distributed_lock_overdue > 0)
              or (distributed_lock_job_running_seconds > 2 * 3600 unless on (namespace, job, instance, lock_name) distributed_lock_active > 0))
        labels: { severity: warning }
        annotations:
          summary: "Job {{ $labels.job_name }} of {{ $labels.job }} has been running for too long: the log of {{ $labels.instance }} shows where"
          runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/production/troubleshooting.md#a-job-is-stuck
