# Prometheus alerting rules for the metrics of `lockscope-cli record --metrics`.
# Suggested commands name the server from the deployment label, or from a uri label that you add to the scrape target.
# Silences in Lockscope do not affect these rules; use Alertmanager silences.
groups:
  - name: lockscope
    rules:
      - alert: LockscopeAway
        # A recorder is known by its job, by the label of the Kubernetes manifest, or by the metrics that it used to serve.
        expr: >-
          up{job="lockscope"} == 0
          or up{app_kubernetes_io_name="lockscope-recorder"} == 0
          or (up == 0 and on (job, instance) max_over_time(lockscope_up[1d]))
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: the Lockscope recorder is down"
          description: "Locks are not being monitored. Run: {{ if $labels.app_kubernetes_io_name }}kubectl logs deploy/lockscope-recorder{{ else }}systemctl status 'lockscope-record@*'{{ end }}"
      - alert: RedisAway
        expr: lockscope_up == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ or $labels.deployment $labels.instance }}: the Redis servers are not responding"
          description: "Lock state is unknown. Run: lockscope-cli doctor{{ with $labels.deployment }} --connection {{ printf \"%q\" . }}{{ else }} --uri {{ or $labels.uri \"URI\" | printf \"%q\" }}{{ end }}"
      - alert: LocksIncomplete
        expr: lockscope_complete == 0 and lockscope_up == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ or $labels.deployment $labels.instance }}: the lock metrics may be incomplete"
          description: "The first scan is still running, changes were missed, or some keys are not readable. Run: lockscope-cli list{{ with $labels.deployment }} --connection {{ printf \"%q\" . }}{{ else }} --uri {{ or $labels.uri \"URI\" | printf \"%q\" }}{{ end }}"
      - alert: LockWithoutTtl
        expr: sum by (instance, deployment, uri, family) (lockscope_unexpected_no_ttl_locks) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ or $labels.deployment $labels.instance }}: {{ $value }} {{ $labels.family }} locks have no TTL"
          description: "If a holder crashes, other clients wait forever. Run: lockscope-cli list{{ with $labels.deployment }} --connection {{ printf \"%q\" . }}{{ else }} --uri {{ or $labels.uri \"URI\" | printf \"%q\" }}{{ end }} --filter state:no_ttl"
      - alert: LockHeldLong
        expr: lockscope_oldest_unexpected_hold_seconds > 3600
        labels: {severity: warning}
        annotations:
          summary: "{{ or $labels.deployment $labels.instance }}: a {{ $labels.family }} lock has been held for {{ $value | humanizeDuration }}"
          description: "Run: lockscope-cli diagnose{{ with $labels.deployment }} --connection {{ printf \"%q\" . }}{{ else }} --uri {{ or $labels.uri \"URI\" | printf \"%q\" }}{{ end }}"
      - alert: LocksExpireUnderTheirHolders
        expr: increase(lockscope_unexpected_expiries_total[10m]) > 10
        labels: {severity: warning}
        annotations:
          summary: "{{ or $labels.deployment $labels.instance }}: {{ $labels.family }} locks are expiring while held"
          description: "Work may continue without its lock. The TTL is too short, or renewals are late. Run: lockscope-cli diagnose{{ with $labels.deployment }} --connection {{ printf \"%q\" . }}{{ else }} --uri {{ or $labels.uri \"URI\" | printf \"%q\" }}{{ end }}"
      - alert: LockWaitersPileUp
        expr: lockscope_waiters > 20
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ or $labels.deployment $labels.instance }}: {{ $value }} clients are waiting for {{ $labels.family }} locks"
          description: "Run: lockscope-cli diagnose{{ with $labels.deployment }} --connection {{ printf \"%q\" . }}{{ else }} --uri {{ or $labels.uri \"URI\" | printf \"%q\" }}{{ end }}"
      - alert: LocksLost
        expr: increase(lockscope_losses_total[10m]) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ or $labels.deployment $labels.instance }}: Redis lost held {{ $labels.family }} locks"
          description: "The locks were lost to eviction, a restart, a failover or a flush. Two clients may hold the same lock. Run: lockscope-cli doctor{{ with $labels.deployment }} --connection {{ printf \"%q\" . }}{{ else }} --uri {{ or $labels.uri \"URI\" | printf \"%q\" }}{{ end }}"
      - alert: LockProblemCritical
        # LocksLost reports losses, and LockscopeRule reports the problems for which the recorder has a critical alert.
        # The last clause keeps an upgrade from paging again. For a week, it omits the locks that were already stuck when
        # an older rule last fired for a recorder without these metrics, for as long as such a rule is active.
        expr: >-
          sum by (instance, deployment, uri, rule) (lockscope_critical_problems{rule!="lost"}) > 0
          unless on (instance, deployment, rule) lockscope_alert_locks{severity="critical"} > 0
          unless on (instance, deployment, rule) (
            lockscope_critical_problem_start_timestamp_seconds
            <= on (instance, deployment) group_left () max by (instance, deployment) (max_over_time(timestamp(
              ALERTS{alertname=~"LockscopeRule|LockHeldLong|LockWithoutTtl|LockWaitersPileUp", alertstate="firing"}
              unless on (instance, deployment) count_over_time(lockscope_critical_problems{rule="blocking"}[10m])
            )[7d:1m]))
            and on (instance, deployment) ALERTS{alertname=~"LockscopeRule|LockHeldLong|LockWithoutTtl|LockWaitersPileUp"}
          )
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ or $labels.deployment $labels.instance }}: {{ if eq $labels.rule \"failing\" }}Redis refuses writes{{ else }}locks have a critical problem ({{ $labels.rule }}){{ end }}"
          description: "Run: lockscope-cli diagnose{{ with $labels.deployment }} --connection {{ printf \"%q\" . }}{{ else }} --uri {{ or $labels.uri \"URI\" | printf \"%q\" }}{{ end }}"
      - alert: LockscopeRule
        expr: sum by (instance, deployment, uri, rule, severity) (lockscope_alert_locks) > 0
        for: 1m
        annotations:
          summary: "{{ or $labels.deployment $labels.instance }}: {{ if eq $labels.rule \"failing\" }}the rule failing is firing{{ else }}{{ $value }} locks match the rule {{ $labels.rule }}{{ end }}"
          description: "Run: lockscope-cli diagnose{{ with $labels.deployment }} --connection {{ printf \"%q\" . }}{{ else }} --uri {{ or $labels.uri \"URI\" | printf \"%q\" }}{{ end }}"
      - alert: LockscopeHookFailing
        expr: increase(lockscope_hook_failures_total[10m]) > 2 or increase(lockscope_hook_dropped_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ or $labels.deployment $labels.instance }}: the hook {{ $labels.hook }} is not delivering alerts"
          description: "See the hook's output with: lockscope-cli alerts{{ with $labels.deployment }} --connection {{ printf \"%q\" . }}{{ else }} --uri {{ or $labels.uri \"URI\" | printf \"%q\" }}{{ end }}. Test it with: lockscope-cli alerts --test-hook {{ $labels.hook }}"
      - alert: RecordingStopped
        expr: lockscope_recording == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ or $labels.deployment $labels.instance }}: lock events are not being recorded"
          description: "The disk may be full. See the recorder's log for the cause."
