# Alert rules for Prometheus 2.42 or later. They expect one job for each cluster, with a name that begins with "graft".
groups:
  - name: graft
    rules:
      # A node that is down has no metrics, and a pod that is gone has no target. So every job of the last day needs a leader that answers.
      - alert: GraftNoLeader
        expr: |
          group by (job) (last_over_time(up{job=~"graft.*"}[1d]))
          unless on (job) (graft_is_leader == 1 and on (job, instance) up == 1)
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "Prometheus finds no leader of {{ $labels.job }}. Without one, it serves no writes, reads or locks. graft status asks the nodes through NATS."

      # An old member that is refused after a restore sends one frame. That frame leaves the range before `for` is over.
      - alert: GraftForeignCluster
        expr: max by (job) (rate(graft_foreign_frames_total[2m])) > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "Nodes of another cluster use the name and the NATS of {{ $labels.job }}. If both clusters have a leader, both may accept writes and grant the same locks. graft status shows more."

      # The node has already waited for a minute. A new leader waits again, which keep_firing_for bridges.
      - alert: GraftClientsExpectOtherCluster
        expr: max by (job) (graft_other_clusters_expected) > 0
        keep_firing_for: 2m
        labels: { severity: critical }
        annotations:
          summary: "Clients of {{ $labels.job }} keep asking for another cluster of its name, and are refused. If it was formed anew on empty folders, find the old folders or a backup before you restart them. graft status shows more."

      - alert: GraftReplicaDiverged
        expr: min by (job, member) (graft_diverged_index)
        labels: { severity: critical }
        annotations:
          summary: 'The replica of {{ $labels.member }} differs from the others since entry {{ printf "%.0f" $value }}. Check that all nodes run with the same --state-machine, and that its code is deterministic.'

      - alert: GraftDiskFull
        expr: max by (job, member) (graft_alarm{type="diskFull"}) == 1
        labels: { severity: critical }
        annotations:
          summary: "The disk of {{ $labels.member }} is full, or the node can open no more files. Check its free space, and its limit of open files."

      - alert: GraftMemoryAlarm
        expr: max by (job, member) (graft_alarm{type="memory"}) == 1
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.member }} is short of memory, so the store of {{ $labels.job }} refuses to grow."

      - alert: GraftDiskHung
        expr: max by (job, member) (graft_alarm{type="diskHung"}) == 1
        labels: { severity: critical }
        annotations:
          summary: "The disk of {{ $labels.member }} hangs."

      - alert: GraftDiskSlowAlarm
        expr: max by (job, member) (graft_alarm{type="diskSlow"}) == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The syncs of {{ $labels.member }} keep taking more than 100 ms. Run graft status first, which tells a slow disk from a slow handler or a lack of CPU. If it names no cause, check the CPU load and limit of the node, and the latency of its volume."

      - alert: GraftLeaseTooShort
        expr: max by (job, member) (graft_alarm{type="leaseTooShort"}) == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The round trip of {{ $labels.member }} is too long for its lease. Run graft status first, which names a slow handler. Otherwise check that leader's own link to NATS. If the links of all nodes are slow, graft status gives timeouts that work."

      - alert: GraftCommandsQueued
        expr: max by (job, member) (graft_alarm{type="commandsQueued"}) == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Commands wait for seconds on {{ $labels.member }}."

      - alert: GraftReadsQueued
        expr: max by (job, member) (graft_alarm{type="readsQueued"}) == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Reads wait for their turn on {{ $labels.member }}."

      - alert: GraftNodeDown
        expr: up{job=~"graft.*"} == 0 or graft_live == 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is down or hangs, or Prometheus cannot reach it. graft status asks it through NATS."

      # GraftNodeDown cannot see a node that has no target, such as a pod that finds no host.
      - alert: GraftMemberMissing
        expr: max by (job) (graft_voters) - count by (job) (up) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Prometheus has no target for {{ $value }} of the voters of {{ $labels.job }}."

      # The ranges bridge the failed scrapes of a node that keeps restarting.
      - alert: GraftNodeNotReady
        expr: last_over_time(graft_ready[1m]) == 0 and max_over_time(graft_live[1m]) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} runs but is not ready. Its /readyz gives the reason."

      - alert: GraftFrequentLeaderChanges
        expr: max by (job) (increase(graft_leader_changes_seen_total[15m])) > 5
        labels: { severity: warning }
        annotations:
          summary: "The leader of {{ $labels.job }} changes often. graft_leader_changes_total gives the causes."

      - alert: GraftStoreNearQuota
        expr: max by (job) (graft_store_bytes / (graft_store_quota_bytes > 0)) > 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The store of {{ $labels.job }} uses {{ humanizePercentage $value }} of its limit storeBytes."

      - alert: GraftNamespaceNearQuota
        expr: max by (job, ns) (graft_namespace_bytes{ns!="default"} / (graft_namespace_quota_bytes > 0)) > 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The namespace {{ $labels.ns }} of {{ $labels.job }} uses {{ humanizePercentage $value }} of its limit storeBytes."

      # Only the leader counts watchers, and a watch leaves the count while it is answered or the leader changes. The ranges bridge those gaps.
      # A node that is not ready may have old counts.
      - alert: GraftNamespaceNearLimit
        expr: >-
          max by (job, ns, limit) (
            max_over_time(graft_namespace_limit_used[1m]) / graft_namespace_limit and on (job, instance) max_over_time(graft_ready[1m]) == 1
          ) > 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The namespace {{ $labels.ns }} of {{ $labels.job }} uses {{ humanizePercentage $value }} of its limit {{ $labels.limit }}. Look for a leak before you raise it. graft limits show --namespace {{ $labels.ns }} gives the figures."

      - alert: GraftLowMemory
        expr: graft_memory_budget_ratio >= 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} uses {{ humanizePercentage $value }} of its memory budget."

      - alert: GraftSlowDisk
        expr: histogram_quantile(0.99, rate(graft_wal_fsync_duration_seconds_bucket[5m])) > 0.1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "One in 100 writes to the log of {{ $labels.instance }} takes more than 100 ms. Unless graft status names a lack of CPU, check the latency of its volume."

      - alert: GraftSlowEventLoop
        expr: histogram_quantile(0.99, rate(graft_event_loop_delay_seconds_bucket[5m])) > 0.1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The Raft thread of {{ $labels.instance }} often stalls for more than 100 ms past the time at which a timer was due. graft status names a slow handler or a lack of CPU."

      # A node that is not ready may have old records. The lines with `max by (job)` cover the jobs that have no series of their own.
      # A range [15m:1m] has one sample for each minute, so one burst of failures raises no alert. The reset of a counter is no failure.
      # An alert for repeated failures goes on for 15 minutes, so that it does not flap while their count is near the threshold.
      - alert: GraftScheduleFailed
        expr: >-
          max by (job, ns, schedule) (graft_schedule_failed == 1 and on (job, instance) graft_ready == 1)
          or max by (job) (graft_schedules_failed > on (job, instance) sum by (job, instance) (graft_schedule_failed) and on (job, instance) graft_ready == 1)
          or max by (job, ns, schedule) (max_over_time((
            changes((graft_schedule_failures_total and on (job, instance) graft_ready == 1)[15m:1m])
            - resets((graft_schedule_failures_total and on (job, instance) graft_ready == 1)[15m:1m])
          )[10m:1m])) >= 3
        for: 1m
        keep_firing_for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ if $labels.ns }}The schedule {{ $labels.schedule }} in {{ $labels.ns }} has failed. graft schedules --namespace {{ $labels.ns }} shows more.{{ else }}Further schedules have failed. Run graft schedules --namespace NAME for each namespace.{{ end }}"

      - alert: GraftScheduleOverdue
        expr: >-
          max by (job, ns, schedule) (graft_schedule_overdue_seconds > 60 and on (job, instance) graft_ready == 1)
          or max by (job) (graft_schedules_overdue > on (job, instance) sum by (job, instance) (graft_schedule_overdue_seconds > bool 60) and on (job, instance) graft_ready == 1)
        for: 2m
        keep_firing_for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ if $labels.ns }}The schedule {{ $labels.schedule }} in {{ $labels.ns }} is overdue. graft schedules --namespace {{ $labels.ns }} shows more.{{ else }}Further schedules are overdue. Run graft schedules --namespace NAME for each namespace.{{ end }}"

      - alert: GraftShardsUnserved
        expr: >-
          max by (job, ns, shard_group) (graft_shard_group_unserved > 0 and on (job, instance) graft_ready == 1)
          or max by (job) (graft_shards_unserved > on (job, instance) sum by (job, instance) (graft_shard_group_unserved) and on (job, instance) graft_ready == 1)
        for: 2m
        keep_firing_for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ if $labels.ns }}Shards of {{ $labels.shard_group }} in {{ $labels.ns }} have no owner. graft shards --namespace {{ $labels.ns }} shows more.{{ else }}Further shards have no owner. Run graft shards --namespace NAME for each namespace.{{ end }}"

      - alert: GraftShardsFailing
        expr: >-
          max by (job, ns, shard_group) (
            changes((graft_shard_group_failures_total and on (job, instance) graft_ready == 1)[15m:1m])
            - resets((graft_shard_group_failures_total and on (job, instance) graft_ready == 1)[15m:1m])
          ) >= 3
          or max by (job) (count_over_time((graft_shards_failing > on (job, instance) sum by (job, instance) (graft_shard_group_failing) and on (job, instance) graft_ready == 1)[15m:1m])) >= 3
        keep_firing_for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ if $labels.ns }}Shards of {{ $labels.shard_group }} in {{ $labels.ns }} keep failing. graft shards --namespace {{ $labels.ns }} shows more.{{ else }}Further shards keep failing. Run graft shards --namespace NAME for each namespace.{{ end }}"

      # A deployment that kills its processes loses each replica once. `increase` would count again what a restarted node replays from its log.
      - alert: GraftShardOwnersDying
        expr: >-
          max by (job, ns, shard_group) (
            graft_shard_group_replicas_lost_total - min_over_time((graft_shard_group_replicas_lost_total and on (job, instance) graft_ready == 1)[30m:15s])
            > 2 * clamp_min(round(avg_over_time(graft_shard_group_replicas[30m])), 1) and on (job, instance) graft_ready == 1
          )
        keep_firing_for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The replicas that own the shards of {{ $labels.shard_group }} in {{ $labels.ns }} keep dying or losing their leases."
