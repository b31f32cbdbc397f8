# Rules for Prometheus over what `lockscope-cli record --metrics` serves. promtool check rules finds them good.
groups:
  - name: lockscope
    rules:
      - alert: LockscopeAway
        expr: up{job="lockscope"} == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: nobody watches the locks"
          description: "The recorder does not answer. Look: systemctl status 'lockscope-record@*'"
      - alert: RedisAway
        expr: lockscope_up == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }}: the Redis servers do not answer"
          description: "Nothing is known of the locks meanwhile. Look: lockscope-cli doctor"
      - alert: LocksIncomplete
        expr: lockscope_complete == 0 and lockscope_up == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: locks may be missing in the figures"
          description: "The first pass goes on, a gap is open, or keys may not be read. Look: lockscope-cli list"
      - alert: LockWithoutTtl
        expr: sum by (instance, family) (lockscope_locks{state="no_ttl"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value }} locks of {{ $labels.family }} never end by themselves"
          description: "If their holders die, everybody else waits for ever. Look: lockscope-cli list --filter state:no_ttl"
      - alert: LockHeldLong
        expr: lockscope_oldest_hold_seconds > 3600
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: a lock of {{ $labels.family }} is held for {{ $value | humanizeDuration }}"
          description: "Look: lockscope-cli list --sort -held"
      - alert: LocksExpireUnderTheirHolders
        expr: increase(lockscope_expiries_total[10m]) > 10
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: leases of {{ $labels.family }} run out before they are given back"
          description: "Work may go on without its lock: the TTL is too short, or renewals come late. Look: lockscope-cli history --since 10m"
      - alert: LockWaitersPileUp
        expr: lockscope_waiters > 20
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value }} wait for locks of {{ $labels.family }}"
          description: "Look: lockscope-cli list --sort -waiters"
      - alert: LocksLost
        expr: increase(lockscope_losses_total[10m]) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }}: Redis dropped locks of {{ $labels.family }} that were held"
          description: "It evicted them, or lost them in a restart: two may hold the same lock. Look: lockscope-cli doctor"
      - alert: LockscopeRule
        expr: sum by (instance, rule, severity) (lockscope_alert_locks) > 0
        for: 1m
        annotations:
          summary: "{{ $labels.instance }}: {{ $value }} locks by the rule {{ $labels.rule }}"
          description: "What exactly, and what would help: lockscope-cli alerts"
      - alert: LockscopeHookFailing
        expr: increase(lockscope_hook_failures_total[10m]) > 2 or increase(lockscope_hook_dropped_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: the hook {{ $labels.hook }} is not delivering alerts"
          description: "See the hook's output with: lockscope-cli alerts. Test it with: lockscope-cli alerts --test-hook {{ $labels.hook }}"
      - alert: RecordingStopped
        expr: lockscope_recording == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: what happens to the locks is not recorded"
          description: "The disk may be full. The recorder's own log says why"
