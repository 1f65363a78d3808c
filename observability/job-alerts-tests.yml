# Tests of the job alerts in alerts.yml: promtool test rules job-alerts-tests.yml
# Time begins at midnight. The nightly job is due after 3 hours (10800 s), 27 hours (97200 s) and 51 hours (183600 s).
rule_files: [ alerts.yml ]
evaluation_interval: 2m

tests:
  - name: a nightly job runs before and after a deployment at noon
    interval: 1m
    input_series:
      - series: distributed_lock_job_next_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 10800x179 97200x539
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x180 10830x538
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x719
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x719
      - series: distributed_lock_job_next_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x720 97200x899 183600x180
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x720 0x900 97230x179
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x720 0x1080
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x720 0x1080
    promql_expr_test:
      - { eval_time: 30h, expr: "count_over_time(ALERTS{alertstate='firing'}[30h])", exp_samples: [] }

  - name: the new instances do not run it
    interval: 1m
    input_series:
      - series: distributed_lock_job_next_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 10800x179 97200x539
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x180 10830x538
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x719
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x719
      - series: distributed_lock_job_next_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x720 97200x899 183600x180
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x720 0x1080
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x720 0x1080
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x720 0x1080
    alert_rule_test:
      - { eval_time: 27h, alertname: DistributedLockJobMissed, exp_alerts: [] }
      - eval_time: 27h20m
        alertname: DistributedLockJobMissed
        exp_alerts: &missed
          - exp_labels: { severity: critical, job: shop, lock_name: report, job_name: report }
            exp_annotations:
              summary: Job report of shop did not run when it was due
              runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/production/troubleshooting.md#a-job-did-not-run
      - { eval_time: 30h, alertname: DistributedLockJobMissed, exp_alerts: *missed }

  - name: a failure outlasts the deployment, until a run succeeds
    interval: 1m
    input_series:
      - series: distributed_lock_job_next_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 10800x179 97200x539
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x719
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x180 10830x538
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x719
      - series: distributed_lock_job_next_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x720 97200x899 183600x180
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x720 0x900 97230x179
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x720 0x1080
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x720 0x1080
    alert_rule_test:
      - { eval_time: 2h, alertname: DistributedLockJobFailed, exp_alerts: [] }
      - eval_time: 3h2m
        alertname: DistributedLockJobFailed
        exp_alerts: &failed
          - exp_labels: { severity: warning, job: shop, lock_name: report, job_name: report }
            exp_annotations:
              summary: Job report of shop has failed
              runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/production/alerts.md#a-job-has-failed
      - { eval_time: 26h, alertname: DistributedLockJobFailed, exp_alerts: *failed }
      - { eval_time: 26h, alertname: DistributedLockJobMissed, exp_alerts: [] }
      - { eval_time: 27h2m, alertname: DistributedLockJobFailed, exp_alerts: [] }

  - name: no instance is up at three, and a manual call at five repairs that
    interval: 1m
    input_series:
      - series: distributed_lock_job_next_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 10800x120
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x120
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x120
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x120
      - series: distributed_lock_job_next_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x240 97200x120
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x240 0x59 18000x60
    alert_rule_test:
      - { eval_time: 3h20m, alertname: DistributedLockJobMissed, exp_alerts: *missed }
      - { eval_time: 4h50m, alertname: DistributedLockJobMissed, exp_alerts: *missed }
      - { eval_time: 5h2m, alertname: DistributedLockJobMissed, exp_alerts: [] }

  - name: the deployment moves the job to a later time
    interval: 1m
    input_series:
      - series: distributed_lock_job_next_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 10800x179 97200x539
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x180 10830x538
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x719
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x719
      - series: distributed_lock_job_next_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x720 183600x1080
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x720 0x1080
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x720 0x1080
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x720 0x1080
    promql_expr_test:
      - { eval_time: 30h, expr: "count_over_time(ALERTS{alertstate='firing'}[30h])", exp_samples: [] }

  - name: the deployment removes the job
    interval: 1m
    input_series:
      - series: distributed_lock_job_next_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 10800x179 97200x539
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x180 10830x538
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x719
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x719
      - series: up{job="shop", instance="new"}
        values: _x720 1x1080
    promql_expr_test:
      - { eval_time: 30h, expr: "count_over_time(ALERTS{alertstate='firing'}[30h])", exp_samples: [] }

  - name: the instance that ran a weekly job is gone for days
    interval: 1m
    input_series:
      - series: distributed_lock_job_next_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 10800x179 615600x539
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x180 10830x538
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x719
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x719
      - series: distributed_lock_job_next_seconds{job="shop", instance="b", lock_name="report", job_name="report"}
        values: 10800x179 615600x4000
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="b", lock_name="report", job_name="report"}
        values: 0x4180
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="b", lock_name="report", job_name="report"}
        values: 0x4180
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="b", lock_name="report", job_name="report"}
        values: 0x4180
    promql_expr_test:
      - { eval_time: 68h, expr: "count_over_time(ALERTS{alertstate='firing'}[68h])", exp_samples: [] }

  - name: the instance crashes during the run
    interval: 1m
    input_series:
      - series: distributed_lock_job_next_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 10800x179 97200x1439 183600x180
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 0x1800
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 0x1800
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 0x1800
      - series: distributed_lock_job_running_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 0x179 1+60x29 0x100
    alert_rule_test:
      - { eval_time: 3h29m, alertname: DistributedLockJobMissed, exp_alerts: [] }
      - { eval_time: 3h50m, alertname: DistributedLockJobMissed, exp_alerts: *missed }

  - name: a run that hangs prevents the next one
    interval: 1m
    input_series:
      - series: distributed_lock_job_next_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 10800x179 97200x1439 183600x180
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 0x1800
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 0x1800
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 0x1800
      - series: distributed_lock_job_running_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 0x179 1+60x1620
    alert_rule_test:
      - { eval_time: 26h, alertname: DistributedLockJobMissed, exp_alerts: [] }
      - { eval_time: 27h20m, alertname: DistributedLockJobMissed, exp_alerts: *missed }

  - name: a job that is due every minute takes an hour
    interval: 1m
    input_series:
      - series: distributed_lock_job_next_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 60+60x120
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 0x59 3600x60
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 0x1800
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 0x1800
      - series: distributed_lock_job_running_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 1+60x59 1+60x59
    promql_expr_test:
      - { eval_time: 2h, expr: "count_over_time(ALERTS{alertstate='firing'}[2h])", exp_samples: [] }

  - name: a job that is due every minute fails once, and stops after an hour
    interval: 1m
    input_series:
      - series: distributed_lock_job_next_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 60+60x120
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 0+60x60 3600x60
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 0x29 1799x90
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 0x1800
    alert_rule_test:
      - { eval_time: 35m, alertname: DistributedLockJobFailed, exp_alerts: *failed }
      - { eval_time: 45m, alertname: DistributedLockJobFailed, exp_alerts: [] }
      - { eval_time: 1h, alertname: DistributedLockJobMissed, exp_alerts: [] }
      - { eval_time: 80m, alertname: DistributedLockJobMissed, exp_alerts: *missed }

  - name: two instances call an hourly fixedRate job at different times, until both stop running it
    interval: 1m
    input_series:
      - series: distributed_lock_job_next_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 3600x59 7200x59 10800x59 14400x59
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 1x60 3601x59 7201x120
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 0x1800
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 3600x240
      - series: distributed_lock_job_next_seconds{job="shop", instance="b", lock_name="report", job_name="report"}
        values: 1800x29 5400x59 9000x59 12600x59 16200x30
    alert_rule_test:
      - { eval_time: 3h50m, alertname: DistributedLockJobMissed, exp_alerts: *missed }
    promql_expr_test:
      - { eval_time: 3h, expr: "count_over_time(ALERTS{alertstate='firing'}[3h])", exp_samples: [] }

  - name: all instances of a job that is due every minute are down
    interval: 1m
    input_series:
      - series: distributed_lock_job_next_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 60+60x10 stale
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 0+60x10 stale
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 0x10 stale
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 0x10 stale
    alert_rule_test:
      - { eval_time: 40m, alertname: DistributedLockJobMissed, exp_alerts: *missed }

  - name: a job that has failed is switched off
    interval: 1m
    input_series:
      - series: distributed_lock_job_next_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 10800x179 97200x59 stale
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x239 stale
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x180 10830x58 stale
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x239 stale
      - series: up{job="shop", instance="old"}
        values: 1x239 stale
      - series: distributed_lock_job_next_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x240 0x360
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x240 0x360
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x240 0x360
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x240 0x360
      - series: up{job="shop", instance="new"}
        values: _x240 1x360
    alert_rule_test:
      - { eval_time: 3h50m, alertname: DistributedLockJobFailed, exp_alerts: *failed }
      - { eval_time: 4h4m, alertname: DistributedLockJobFailed, exp_alerts: [] }
      - { eval_time: 10h, alertname: DistributedLockJobFailed, exp_alerts: [] }
      - { eval_time: 10h, alertname: DistributedLockJobMissed, exp_alerts: [] }

  - name: a job that has failed is removed
    interval: 1m
    input_series:
      - series: distributed_lock_job_next_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 10800x179 97200x59 stale
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x239 stale
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x180 10830x58 stale
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x239 stale
      - series: up{job="shop", instance="old"}
        values: 1x239 stale
      - series: up{job="shop", instance="new"}
        values: _x240 1x360
    alert_rule_test:
      - { eval_time: 3h50m, alertname: DistributedLockJobFailed, exp_alerts: *failed }
      - { eval_time: 4h4m, alertname: DistributedLockJobFailed, exp_alerts: [] }
      - { eval_time: 10h, alertname: DistributedLockJobFailed, exp_alerts: [] }

  - name: a job with holdAtLeast that did not run is switched off, and the instance keeps its address
    interval: 1m
    input_series:
      - series: distributed_lock_job_next_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 10800x179 97200x59 0x360
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 0x600
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 0x600
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 600x600
      - series: up{job="shop", instance="a"}
        values: 1x600
    alert_rule_test:
      - { eval_time: 3h50m, alertname: DistributedLockJobMissed, exp_alerts: *missed }
      - { eval_time: 5h4m, alertname: DistributedLockJobMissed, exp_alerts: [] }
      - { eval_time: 10h, alertname: DistributedLockJobMissed, exp_alerts: [] }

  - name: a job that is due every minute is renamed during four minutes of downtime
    interval: 1m
    input_series:
      - series: distributed_lock_job_next_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 60+60x59 stale
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0+60x59 stale
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x59 stale
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x59 stale
      - series: up{job="shop", instance="old"}
        values: 1x59 stale
      - series: distributed_lock_job_next_seconds{job="shop", instance="new", lock_name="renamed", job_name="renamed"}
        values: _x64 3900+60x240
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="new", lock_name="renamed", job_name="renamed"}
        values: _x64 3840+60x240
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="new", lock_name="renamed", job_name="renamed"}
        values: _x64 0x240
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="new", lock_name="renamed", job_name="renamed"}
        values: _x64 0x240
      - series: up{job="shop", instance="new"}
        values: _x64 1x240
    promql_expr_test:
      - { eval_time: 5h, expr: "count_over_time(ALERTS{alertstate='firing'}[5h])", exp_samples: [] }

  - name: it is switched off during that downtime
    interval: 1m
    input_series:
      - series: distributed_lock_job_next_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 60+60x59 stale
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0+60x59 stale
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x59 stale
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x59 stale
      - series: up{job="shop", instance="old"}
        values: 1x59 stale
      - series: distributed_lock_job_next_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x64 0x240
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x64 0x240
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x64 0x240
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x64 0x240
      - series: up{job="shop", instance="new"}
        values: _x64 1x240
    promql_expr_test:
      - { eval_time: 5h, expr: "count_over_time(ALERTS{alertstate='firing'}[5h])", exp_samples: [] }

  - name: the failure of a job whose schedule is not known outlasts a deployment
    interval: 1m
    input_series:
      - series: distributed_lock_job_next_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x239 stale
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x239 stale
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 0x180 10830x58 stale
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="old", lock_name="report", job_name="report"}
        values: 30x239 stale
      - series: up{job="shop", instance="old"}
        values: 1x239 stale
      - series: distributed_lock_job_next_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x240 0x360
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x240 0x360
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x240 0x360
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="new", lock_name="report", job_name="report"}
        values: _x240 30x360
      - series: up{job="shop", instance="new"}
        values: _x240 1x360
    alert_rule_test:
      - { eval_time: 10h, alertname: DistributedLockJobFailed, exp_alerts: *failed }

  - name: a one-time job does not run
    interval: 1m
    input_series:
      - series: distributed_lock_job_next_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 1800x29 0x60
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 0x90
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 0x90
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 600x90
      - series: up{job="shop", instance="a"}
        values: 1x90
    alert_rule_test:
      - { eval_time: 50m, alertname: DistributedLockJobMissed, exp_alerts: *missed }

  - name: all instances in production are down, and staging continues
    interval: 1m
    input_series:
      - series: distributed_lock_job_next_seconds{namespace="production", job="shop", instance="a", lock_name="report", job_name="report"}
        values: 60+60x10 stale
      - series: distributed_lock_job_last_success_seconds{namespace="production", job="shop", instance="a", lock_name="report", job_name="report"}
        values: 0+60x10 stale
      - series: distributed_lock_job_last_failure_seconds{namespace="production", job="shop", instance="a", lock_name="report", job_name="report"}
        values: 0x10 stale
      - series: distributed_lock_job_spacing_seconds{namespace="production", job="shop", instance="a", lock_name="report", job_name="report"}
        values: 0x10 stale
      - series: up{namespace="production", job="shop", instance="a"}
        values: 1x10 0x50
      - series: distributed_lock_job_next_seconds{namespace="staging", job="shop", instance="a", lock_name="report", job_name="report"}
        values: 60+60x60
      - series: distributed_lock_job_last_success_seconds{namespace="staging", job="shop", instance="a", lock_name="report", job_name="report"}
        values: 0+60x60
      - series: distributed_lock_job_last_failure_seconds{namespace="staging", job="shop", instance="a", lock_name="report", job_name="report"}
        values: 0x60
      - series: distributed_lock_job_spacing_seconds{namespace="staging", job="shop", instance="a", lock_name="report", job_name="report"}
        values: 0x60
      - series: up{namespace="staging", job="shop", instance="a"}
        values: 1x60
    alert_rule_test:
      - eval_time: 40m
        alertname: DistributedLockJobMissed
        exp_alerts:
          - exp_labels: { severity: critical, namespace: production, job: shop, lock_name: report, job_name: report }
            exp_annotations:
              summary: Job report of shop did not run when it was due
              runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/production/troubleshooting.md#a-job-did-not-run

  - name: a canary that never wins the job has the same "job" label, as the guide advises
    interval: 1m
    input_series:
      - series: distributed_lock_job_next_seconds{job="shop", instance="stable", lock_name="report", job_name="report"}
        values: 60+60x60
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="stable", lock_name="report", job_name="report"}
        values: 0+60x60
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="stable", lock_name="report", job_name="report"}
        values: 0x60
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="stable", lock_name="report", job_name="report"}
        values: 0x60
      - series: up{job="shop", instance="stable"}
        values: 1x60
      - series: distributed_lock_job_next_seconds{job="shop", instance="canary", lock_name="report", job_name="report"}
        values: 60+60x60
      - series: distributed_lock_job_last_success_seconds{job="shop", instance="canary", lock_name="report", job_name="report"}
        values: 0x60
      - series: distributed_lock_job_last_failure_seconds{job="shop", instance="canary", lock_name="report", job_name="report"}
        values: 0x60
      - series: distributed_lock_job_spacing_seconds{job="shop", instance="canary", lock_name="report", job_name="report"}
        values: 0x60
      - series: up{job="shop", instance="canary"}
        values: 1x60
    promql_expr_test:
      - { eval_time: 1h, expr: "count_over_time(ALERTS{alertstate='firing'}[1h])", exp_samples: [] }

  - name: a run hangs, is revoked after three hours and ends after four, beside one that may take longer
    interval: 1m
    input_series:
      - series: distributed_lock_job_running_seconds{job="shop", instance="a", lock_name="report", job_name="report"}
        values: 1+60x239 0x20
      - series: distributed_lock_overdue{job="shop", instance="a", lock_name="report"}
        values: 0x119 1x59 0x80
      - series: distributed_lock_active{job="shop", instance="a", lock_name="report"}
        values: 1x179 0x80
      - series: distributed_lock_job_running_seconds{job="shop", instance="a", lock_name="backup", job_name="backup"}
        values: 1+60x260
      - series: distributed_lock_overdue{job="shop", instance="a", lock_name="backup"}
        values: 0x260
      - series: distributed_lock_active{job="shop", instance="a", lock_name="backup"}
        values: 1x260
    alert_rule_test:
      - { eval_time: 1h59m, alertname: DistributedLockJobStuck, exp_alerts: [] }
      - eval_time: 2h
        alertname: DistributedLockJobStuck
        exp_alerts: &stuck
          - exp_labels: { severity: warning, job: shop, instance: a, lock_name: report, job_name: report }
            exp_annotations:
              summary: "Job report of shop has been running for too long: the log of a shows where"
              runbook_url: https://github.com/distributed-lock/lock-spring-boot-starter/blob/main/docs/production/troubleshooting.md#a-job-is-stuck
      - { eval_time: 2h30m, alertname: DistributedLockStuck, exp_alerts: [] }
      - { eval_time: 3h30m, alertname: DistributedLockJobStuck, exp_alerts: *stuck }
      - { eval_time: 4h1m, alertname: DistributedLockJobStuck, exp_alerts: [] }
