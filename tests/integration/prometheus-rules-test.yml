# promtool test rules: the rules fire for what they are meant for, and are silent where all is well.
rule_files: [../../resources/monitoring/prometheus-rules.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="lockscope",instance="a"}', values: '1x30'}
      - {series: 'lockscope_up{instance="a"}', values: '1x30'}
      - {series: 'lockscope_complete{instance="a"}', values: '1x30'}
      - {series: 'lockscope_recording{instance="a"}', values: '1x30'}
      - {series: 'lockscope_locks{instance="a",family="plain",state="held"}', values: '500x30'}
      - {series: 'lockscope_oldest_unexpected_hold_seconds{instance="a",family="plain"}', values: '60x30'}
      - {series: 'lockscope_unexpected_expiries_total{instance="a",family="plain"}', values: '7x30'}
      - {series: 'lockscope_losses_total{instance="a",family="plain"}', values: '0x30'}
      - {series: 'lockscope_oldest_hold_seconds{instance="a",family="redbeat"}', values: '7200x30'}
      - {series: 'lockscope_locks{instance="a",family="sidekiq-unique-jobs",state="no_ttl"}', values: '1x30'}
      - {series: 'lockscope_expiries_total{instance="a",family="shedlock"}', values: '0+12x30'}
      - {series: 'lockscope_waiters{instance="a",family="plain"}', values: '3x30'}
    alert_rule_test:
      - {eval_time: 30m, alertname: LockscopeAway}
      - {eval_time: 30m, alertname: RedisAway}
      - {eval_time: 30m, alertname: LocksIncomplete}
      - {eval_time: 30m, alertname: LockWithoutTtl}
      - {eval_time: 30m, alertname: LockHeldLong}
      - {eval_time: 30m, alertname: LocksExpireUnderTheirHolders}
      - {eval_time: 30m, alertname: LockWaitersPileUp}
      - {eval_time: 30m, alertname: LocksLost}
      - {eval_time: 30m, alertname: RecordingStopped}
  - interval: 1m
    input_series:
      - {series: 'up{job="lockscope",instance="b"}', values: '0x30'}
      - {series: 'lockscope_up{instance="c"}', values: '0x30'}
      - {series: 'lockscope_complete{instance="c"}', values: '0x30'}
      - {series: 'lockscope_unexpected_no_ttl_locks{instance="d",family="plain"}', values: '2x30'}
      - {series: 'lockscope_oldest_unexpected_hold_seconds{instance="d",family="plain"}', values: '7200x30'}
      - {series: 'lockscope_losses_total{instance="d",family="plain"}', values: '0x25 1x5'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 29m
        exp_samples:
          - {labels: '{alertname="LockscopeAway"}', value: 1}
          - {labels: '{alertname="RedisAway"}', value: 1}
          - {labels: '{alertname="LockWithoutTtl"}', value: 1}
          - {labels: '{alertname="LockHeldLong"}', value: 1}
          - {labels: '{alertname="LocksLost"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'lockscope_unexpected_no_ttl_locks{instance="e",deployment="orders",family="plain"}', values: '2x30'}
      - {series: 'lockscope_unexpected_no_ttl_locks{instance="e",deployment="billing",family="plain"}', values: '0x30'}
    alert_rule_test:
      - eval_time: 29m
        alertname: LockWithoutTtl
        exp_alerts:
          - exp_labels: {instance: e, deployment: orders, family: plain, severity: warning}
            exp_annotations:
              summary: "orders: 2 plain locks have no TTL"
              description: 'If a holder crashes, other clients wait forever. Run: lockscope-cli list --connection "orders" --filter state:no_ttl'
  - interval: 1m
    input_series:
      - {series: 'lockscope_unexpected_no_ttl_locks{instance="f",uri="redis://db-1",family="plain"}', values: '2x30'}
      - {series: 'lockscope_unexpected_no_ttl_locks{instance="g",family="plain"}', values: '2x30'}
    alert_rule_test:
      - eval_time: 29m
        alertname: LockWithoutTtl
        exp_alerts:
          - exp_labels: {instance: f, uri: "redis://db-1", family: plain, severity: warning}
            exp_annotations:
              summary: "f: 2 plain locks have no TTL"
              description: 'If a holder crashes, other clients wait forever. Run: lockscope-cli list --uri "redis://db-1" --filter state:no_ttl'
          - exp_labels: {instance: g, family: plain, severity: warning}
            exp_annotations:
              summary: "g: 2 plain locks have no TTL"
              description: 'If a holder crashes, other clients wait forever. Run: lockscope-cli list --uri "URI" --filter state:no_ttl'
  - interval: 1m
    input_series:
      - {series: 'up{job="kubernetes-pods",instance="h",app_kubernetes_io_name="lockscope-recorder"}', values: '0x30'}
      - {series: 'up{job="locks",instance="i"}', values: '1x9 0x20'}
      - {series: 'lockscope_up{job="locks",instance="i"}', values: '1x9'}
      - {series: 'up{job="kubernetes-pods",instance="j",app_kubernetes_io_name="shop"}', values: '0x30'}
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="LockscopeAway",alertstate="firing"})
        eval_time: 29m
        exp_samples:
          - {labels: '{instance="h"}', value: 1}
          - {labels: '{instance="i"}', value: 1}
  # Every kind of critical problem raises one alert, whether or not the recorder evaluates its own rules.
  - interval: 1m
    input_series:
      - {series: 'lockscope_critical_problems{instance="k",rule="holder-gone"}', values: '0x4 1x5 0x20'}
      - {series: 'lockscope_critical_problems{instance="k",rule="deadlock"}', values: '0x4 1x5 0x20'}
      - {series: 'lockscope_critical_problems{instance="k",rule="blocking"}', values: '0x4 1x5 0x20'}
      - {series: 'lockscope_critical_problems{instance="k",rule="failing"}', values: '0x4 1x5 0x20'}
      - {series: 'lockscope_critical_problems{instance="k",rule="trace-finding"}', values: '0x4 1x5 0x20'}
      - {series: 'lockscope_critical_problems{instance="k",rule="lost"}', values: '0x4 1x5 0x20'}
      - {series: 'lockscope_losses_total{instance="k",family="plain"}', values: '0x4 1x25'}
      - {series: 'lockscope_critical_problems{instance="l",rule="failing"}', values: '0x4 1x5 0x20'}
      - {series: 'lockscope_alert_locks{instance="l",rule="failing",severity="critical"}', values: '0x4 1x5 0x20'}
      - {series: 'lockscope_critical_problems{instance="l",rule="blocking"}', values: '0x4 1x5 0x20'}
      - {series: 'lockscope_alert_locks{instance="l",rule="blocking",severity="warning"}', values: '0x30'}
    promql_expr_test:
      - expr: count by (alertname, instance, rule) (ALERTS{alertstate="firing",severity="critical"})
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="LockProblemCritical",instance="k",rule="holder-gone"}', value: 1}
          - {labels: '{alertname="LockProblemCritical",instance="k",rule="deadlock"}', value: 1}
          - {labels: '{alertname="LockProblemCritical",instance="k",rule="blocking"}', value: 1}
          - {labels: '{alertname="LockProblemCritical",instance="k",rule="failing"}', value: 1}
          - {labels: '{alertname="LockProblemCritical",instance="k",rule="trace-finding"}', value: 1}
          - {labels: '{alertname="LocksLost",instance="k"}', value: 1}
          - {labels: '{alertname="LockscopeRule",instance="l",rule="failing"}', value: 1}
          - {labels: '{alertname="LockProblemCritical",instance="l",rule="blocking"}', value: 1}
      - {expr: ALERTS, eval_time: 4m, exp_samples: []}
      - {expr: ALERTS, eval_time: 25m, exp_samples: []}
  # The recorders are upgraded after 20 minutes. On m, a stuck lock already pages, and another gets stuck later. On n, no
  # older rule has fired. On o, the older alert ends. The recorder p is new.
  - interval: 1m
    input_series:
      - {series: 'lockscope_alert_locks{instance="m",rule="polled",severity="warning"}', values: '0x4 1x55'}
      - {series: 'lockscope_critical_problems{instance="m",rule="blocking"}', values: '_x20 0 1x19 2x19'}
      - {series: 'lockscope_critical_problem_start_timestamp_seconds{instance="m",rule="blocking"}', values: '_x21 60x19 2100x19'}
      - {series: 'lockscope_critical_problems{instance="n",rule="blocking"}', values: '_x20 0 1x39'}
      - {series: 'lockscope_critical_problem_start_timestamp_seconds{instance="n",rule="blocking"}', values: '_x21 60x39'}
      - {series: 'lockscope_oldest_unexpected_hold_seconds{instance="o",family="plain"}', values: '4000x39 0x20'}
      - {series: 'lockscope_critical_problems{instance="o",rule="blocking"}', values: '_x20 0 1x39'}
      - {series: 'lockscope_critical_problem_start_timestamp_seconds{instance="o",rule="blocking"}', values: '_x21 60x39'}
      - {series: 'lockscope_oldest_unexpected_hold_seconds{instance="p",family="plain"}', values: '_x20 4000x40'}
      - {series: 'lockscope_critical_problems{instance="p",rule="blocking"}', values: '_x20 0 1x39'}
      - {series: 'lockscope_critical_problem_start_timestamp_seconds{instance="p",rule="blocking"}', values: '_x21 60x39'}
    promql_expr_test:
      - expr: count by (instance) (max_over_time(ALERTS{alertname="LockProblemCritical",alertstate="firing"}[1h]))
        eval_time: 38m
        exp_samples:
          - {labels: '{instance="n"}', value: 1}
          - {labels: '{instance="p"}', value: 1}
      - expr: count by (instance) (ALERTS{alertname="LockProblemCritical",alertstate="firing"})
        eval_time: 45m
        exp_samples:
          - {labels: '{instance="m"}', value: 1}
          - {labels: '{instance="n"}', value: 1}
          - {labels: '{instance="o"}', value: 1}
          - {labels: '{instance="p"}', value: 1}
