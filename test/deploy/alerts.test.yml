# The cases of `promtool test rules` for examples/deploy/alerts.yml.
rule_files: [../../examples/deploy/alerts.yml]
evaluation_interval: 30s

tests:
  - name: a healthy cluster without a quota raises nothing through one election and one short restart
    interval: 30s
    input_series:
      - { series: 'up{job="graft",instance="a"}', values: 1x10 0 1x30 }
      - { series: 'up{job="graft",instance="b"}', values: 1x41 }
      - { series: 'up{job="other",instance="z"}', values: 0x41 }
      - { series: 'graft_voters{job="graft",instance="b"}', values: 2x41 }
      - { series: 'graft_live{job="graft",instance="a"}', values: 1x41 }
      - { series: 'graft_ready{job="graft",instance="a"}', values: 1x10 0 0 1x29 }
      - { series: 'graft_is_leader{job="graft",instance="a"}', values: 1x10 0x30 }
      - { series: 'graft_is_leader{job="graft",instance="b"}', values: 0x11 1x29 }
      - { series: 'graft_leader_changes_seen_total{job="graft",instance="b"}', values: 1x11 2x29 }
      - { series: 'graft_alarm{job="graft",instance="a",type="diskFull"}', values: 0x41 }
      - { series: 'graft_alarm{job="graft",instance="a",type="memory"}', values: 0x41 }
      - { series: 'graft_memory_budget_ratio{job="graft",instance="a"}', values: 0.7x10 0.9x4 0.7x26 }
      - { series: 'graft_store_bytes{job="graft",instance="a"}', values: 900x41 }
      - { series: 'graft_store_quota_bytes{job="graft",instance="a"}', values: 0x41 }
      - { series: 'graft_wal_fsync_duration_seconds_bucket{job="graft",instance="a",le="0.05"}', values: 0+100x41 }
      - { series: 'graft_wal_fsync_duration_seconds_bucket{job="graft",instance="a",le="+Inf"}', values: 0+100x41 }
    promql_expr_test:
      - { expr: 'count_over_time(ALERTS{alertstate="firing"}[20m])', eval_time: 20m, exp_samples: [] }

  - name: every fault raises its alert
    interval: 30s
    input_series:
      - { series: 'up{job="graft",instance="c"}', values: 0x40 }
      - { series: 'graft_voters{job="graft",instance="a"}', values: 3x40 }
      - { series: 'graft_live{job="graft",instance="a"}', values: 1x40 }
      - { series: 'graft_live{job="graft",instance="b"}', values: 0x40 }
      - { series: 'graft_ready{job="graft",instance="a"}', values: 0x40 }
      - { series: 'graft_ready{job="graft",instance="b"}', values: 0x40 }
      - { series: 'graft_is_leader{job="graft",instance="a"}', values: 0x40 }
      - { series: 'graft_leader_changes_seen_total{job="graft",instance="a"}', values: 0+1x40 }
      - { series: 'graft_diverged_index{job="graft",instance="a",member="n3"}', values: 12345678x40 }
      - { series: 'graft_diverged_index{job="graft",instance="b",member="n3"}', values: 12345678x40 }
      - { series: 'graft_alarm{job="graft",instance="a",type="diskFull",member="n1"}', values: 1x40 }
      - { series: 'graft_alarm{job="graft",instance="a",type="diskHung",member="n1"}', values: 1x40 }
      - { series: 'graft_alarm{job="graft",instance="a",type="diskSlow",member="n1"}', values: 1x40 }
      - { series: 'graft_alarm{job="graft",instance="a",type="leaseTooShort",member="n1"}', values: 1x40 }
      - { series: 'graft_alarm{job="graft",instance="a",type="commandsQueued",member="n1"}', values: 1x40 }
      - { series: 'graft_alarm{job="graft",instance="a",type="readsQueued",member="n1"}', values: 1x40 }
      - { series: 'graft_alarm{job="graft",instance="a",type="memory",member="n2"}', values: 1x40 }
      - { series: 'graft_alarm{job="graft",instance="b",type="memory",member="n2"}', values: 1x40 }
      - { series: 'graft_memory_budget_ratio{job="graft",instance="a"}', values: 0.85x40 }
      - { series: 'graft_store_bytes{job="graft",instance="a"}', values: 900x40 }
      - { series: 'graft_store_quota_bytes{job="graft",instance="a"}', values: 1000x40 }
      - { series: 'graft_namespace_bytes{job="graft",instance="a",ns="shop"}', values: 900x40 }
      - { series: 'graft_namespace_quota_bytes{job="graft",instance="a",ns="shop"}', values: 1000x40 }
      - { series: 'graft_wal_fsync_duration_seconds_bucket{job="graft",instance="a",le="0.5"}', values: 0+100x40 }
      - { series: 'graft_wal_fsync_duration_seconds_bucket{job="graft",instance="a",le="+Inf"}', values: 0+100x40 }
      - { series: 'graft_event_loop_delay_seconds_bucket{job="graft",instance="a",le="0.5"}', values: 0+100x40 }
      - { series: 'graft_event_loop_delay_seconds_bucket{job="graft",instance="a",le="+Inf"}', values: 0+100x40 }
    promql_expr_test:
      - expr: count by (alertname, instance, member) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - { value: 1, labels: '{alertname="GraftNoLeader"}' }
          - { value: 1, labels: '{alertname="GraftReplicaDiverged",member="n3"}' }
          - { value: 1, labels: '{alertname="GraftDiskFull",member="n1"}' }
          - { value: 1, labels: '{alertname="GraftDiskHung",member="n1"}' }
          - { value: 1, labels: '{alertname="GraftDiskSlowAlarm",member="n1"}' }
          - { value: 1, labels: '{alertname="GraftLeaseTooShort",member="n1"}' }
          - { value: 1, labels: '{alertname="GraftCommandsQueued",member="n1"}' }
          - { value: 1, labels: '{alertname="GraftReadsQueued",member="n1"}' }
          - { value: 1, labels: '{alertname="GraftNodeDown",instance="b"}' }
          - { value: 1, labels: '{alertname="GraftNodeDown",instance="c"}' }
          - { value: 1, labels: '{alertname="GraftMemberMissing"}' }
          - { value: 1, labels: '{alertname="GraftNodeNotReady",instance="a"}' }
          - { value: 1, labels: '{alertname="GraftFrequentLeaderChanges"}' }
          - { value: 1, labels: '{alertname="GraftStoreNearQuota"}' }
          - { value: 1, labels: '{alertname="GraftNamespaceNearQuota"}' }
          - { value: 1, labels: '{alertname="GraftMemoryAlarm",member="n2"}' }
          - { value: 1, labels: '{alertname="GraftLowMemory",instance="a"}' }
          - { value: 1, labels: '{alertname="GraftSlowDisk",instance="a"}' }
          - { value: 1, labels: '{alertname="GraftSlowEventLoop",instance="a"}' }
    alert_rule_test:
      - alertname: GraftReplicaDiverged
        eval_time: 1m
        exp_alerts:
          - exp_labels: { job: graft, member: n3, severity: critical }
            exp_annotations:
              summary: The replica of n3 differs from the others since entry 12345678. Check that all nodes run with the same --state-machine, and that its code is deterministic.
      - alertname: GraftLowMemory
        eval_time: 10m
        exp_alerts:
          - exp_labels: { job: graft, instance: a, severity: warning }
            exp_annotations: { summary: a uses 85% of its memory budget. }
      - alertname: GraftStoreNearQuota
        eval_time: 10m
        exp_alerts:
          - exp_labels: { job: graft, severity: warning }
            exp_annotations: { summary: The store of graft uses 90% of its limit storeBytes. }
      - alertname: GraftDiskSlowAlarm
        eval_time: 10m
        exp_alerts:
          - exp_labels: { job: graft, member: n1, severity: warning }
            exp_annotations:
              summary: The syncs of n1 keep taking more than 100 ms. Run graft status first, which tells a slow disk from a slow handler or a lack of CPU. If it names no cause, check the CPU load and limit of the node, and the latency of its volume.
      - alertname: GraftSlowDisk
        eval_time: 20m
        exp_alerts:
          - exp_labels: { job: graft, instance: a, severity: warning }
            exp_annotations:
              summary: One in 100 writes to the log of a takes more than 100 ms. Unless graft status names a lack of CPU, check the latency of its volume.

  # A failed scrape sets `up` to 0 and marks the other series as stale. A target that disappears has a stale `up` too.
  - name: a cluster has no leader when its nodes are all down or all gone, whatever other clusters do
    interval: 30s
    input_series:
      - { series: 'up{job="graft-down",instance="a"}', values: 1x3 0x300 }
      - { series: 'graft_is_leader{job="graft-down",instance="a"}', values: 1x3 stale }
      - { series: 'up{job="graft-gone",instance="a"}', values: 1x3 stale }
      - { series: 'graft_is_leader{job="graft-gone",instance="a"}', values: 1x3 stale }
      - { series: 'up{job="graft-never-up",instance="a"}', values: 0x300 }
      # Prometheus marks nothing as stale if the node fails while Prometheus restarts.
      - { series: 'up{job="graft-unmarked",instance="a"}', values: 1x3 0x300 }
      - { series: 'graft_is_leader{job="graft-unmarked",instance="a"}', values: 1x3 }
      - { series: 'up{job="graft-healthy",instance="a"}', values: 1x300 }
      - { series: 'graft_is_leader{job="graft-healthy",instance="a"}', values: 1x300 }
    promql_expr_test:
      - expr: &no-leader count by (job) (ALERTS{alertname="GraftNoLeader",alertstate="firing"})
        eval_time: 2m30s
        exp_samples: &leaderless
          - { value: 1, labels: '{job="graft-down"}' }
          - { value: 1, labels: '{job="graft-gone"}' }
          - { value: 1, labels: '{job="graft-never-up"}' }
          - { value: 1, labels: '{job="graft-unmarked"}' }
      - { expr: *no-leader, eval_time: 2h, exp_samples: *leaderless }

  - name: a follower whose target disappears is reported as missing until the target returns
    interval: 30s
    input_series:
      - { series: 'up{job="graft",instance="a"}', values: 1x40 }
      - { series: 'up{job="graft",instance="b"}', values: 1x40 }
      - { series: 'up{job="graft",instance="c"}', values: 1x3 stale _x20 1x15 }
      - { series: 'graft_is_leader{job="graft",instance="a"}', values: 1x40 }
      - { series: 'graft_voters{job="graft",instance="a"}', values: 3x40 }
    alert_rule_test:
      - { alertname: GraftMemberMissing, eval_time: 6m, exp_alerts: [] }
      - alertname: GraftMemberMissing
        eval_time: 7m
        exp_alerts:
          - exp_labels: { job: graft, severity: warning }
            exp_annotations: { summary: Prometheus has no target for 1 of the voters of graft. }
      - { alertname: GraftMemberMissing, eval_time: 13m, exp_alerts: [] }

  - name: a node that keeps restarting, and answers every other scrape, is reported as not ready
    interval: 30s
    input_series:
      - { series: 'up{job="graft",instance="a"}', values: 1 0 1 0 1 0 1 0 1 0 1 0 1 }
      - { series: 'graft_live{job="graft",instance="a"}', values: 1 stale 1 stale 1 stale 1 stale 1 stale 1 stale 1 }
      - { series: 'graft_ready{job="graft",instance="a"}', values: 0 stale 0 stale 0 stale 0 stale 0 stale 0 stale 0 }
    alert_rule_test:
      - alertname: GraftNodeNotReady
        eval_time: 5m30s
        exp_alerts:
          - exp_labels: { job: graft, instance: a, severity: warning }
            exp_annotations: { summary: a runs but is not ready. Its /readyz gives the reason. }

  - name: when a node with every fault goes down, its series turn stale and only GraftNodeDown remains
    interval: 30s
    input_series:
      - { series: 'up{job="graft",instance="b"}', values: 1x80 }
      - { series: 'graft_is_leader{job="graft",instance="b"}', values: 1x80 }
      - { series: 'graft_voters{job="graft",instance="b"}', values: 2x80 }
      - { series: 'up{job="graft",instance="a"}', values: 1x30 0x80 }
      - { series: 'graft_live{job="graft",instance="a"}', values: 1x30 stale }
      - { series: 'graft_ready{job="graft",instance="a"}', values: 0x30 stale }
      - { series: 'graft_leader_changes_seen_total{job="graft",instance="a"}', values: 0+1x30 stale }
      - { series: 'graft_diverged_index{job="graft",instance="a",member="n3"}', values: 7x30 stale }
      - { series: 'graft_alarm{job="graft",instance="a",type="diskFull",member="n1"}', values: 1x30 stale }
      - { series: 'graft_store_bytes{job="graft",instance="a"}', values: 900x30 stale }
      - { series: 'graft_store_quota_bytes{job="graft",instance="a"}', values: 1000x30 stale }
      - { series: 'graft_wal_fsync_duration_seconds_bucket{job="graft",instance="a",le="0.5"}', values: 0+100x30 stale }
      - { series: 'graft_wal_fsync_duration_seconds_bucket{job="graft",instance="a",le="+Inf"}', values: 0+100x30 stale }
      - { series: 'graft_event_loop_delay_seconds_bucket{job="graft",instance="a",le="0.5"}', values: 0+100x30 stale }
      - { series: 'graft_event_loop_delay_seconds_bucket{job="graft",instance="a",le="+Inf"}', values: 0+100x30 stale }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertstate="firing"})', eval_time: 15m, exp_samples: [{ value: 7, labels: "{}" }] }
      - expr: count by (alertname, instance) (ALERTS)
        eval_time: 35m
        exp_samples:
          - { value: 1, labels: '{alertname="GraftNodeDown",instance="a"}' }

  - name: frames of another cluster raise one alert when they keep coming, however slowly, and it ends after they stop
    interval: 30s
    input_series:
      - { series: 'graft_foreign_frames_total{job="graft",instance="a"}', values: 0+300x20 6000x10 }
      - { series: 'graft_foreign_frames_total{job="graft",instance="b"}', values: 0+300x20 6000x10 }
      - { series: 'graft_foreign_frames_total{job="graft-slow",instance="a"}', values: 0 1 1 2 2 3 3 4 4 5 5 6 6 7x17 }
    alert_rule_test:
      - { alertname: GraftForeignCluster, eval_time: 5m, exp_alerts: [] }
      - alertname: GraftForeignCluster
        eval_time: 10m
        exp_alerts:
          - exp_labels: { job: graft, severity: critical }
            exp_annotations:
              summary: Nodes of another cluster use the name and the NATS of graft. If both clusters have a leader, both may accept writes and grant the same locks. graft status shows more.
      - { alertname: GraftForeignCluster, eval_time: 13m, exp_alerts: [] }
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - { value: 1, labels: '{alertname="GraftForeignCluster",job="graft"}' }
          - { value: 1, labels: '{alertname="GraftForeignCluster",job="graft-slow"}' }

  - name: frames of another cluster raise the alert although Prometheus scrapes only once a minute
    interval: 1m
    input_series:
      - { series: 'graft_foreign_frames_total{job="graft",instance="a"}', values: 0+600x10 }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertstate="firing"})', eval_time: 7m, exp_samples: [{ value: 1, labels: "{}" }] }

  - name: the single frames of two old members that are refused after a restore raise nothing, nor does a counter's reset
    interval: 30s
    input_series:
      - { series: 'graft_foreign_frames_total{job="graft",instance="a"}', values: 0x4 1x3 2x31 }
      - { series: 'graft_foreign_frames_total{job="graft",instance="b"}', values: 0x4 1x3 2x10 stale 0x19 }
    promql_expr_test:
      - { expr: 'count_over_time(ALERTS{alertstate="firing"}[20m])', eval_time: 20m, exp_samples: [] }

  - name: clients that expect another cluster raise one alert, which outlasts a leader change and ends after they stop
    interval: 30s
    input_series:
      - { series: 'graft_other_clusters_expected{job="graft",instance="a"}', values: 0x3 1x3 0x20 }
      - { series: 'graft_other_clusters_expected{job="graft",instance="b"}', values: 0x9 2x3 0x14 }
    alert_rule_test:
      - { alertname: GraftClientsExpectOtherCluster, eval_time: 90s, exp_alerts: [] }
      - alertname: GraftClientsExpectOtherCluster
        eval_time: 4m30s
        exp_alerts:
          - exp_labels: { job: graft, severity: critical }
            exp_annotations:
              summary: Clients of graft keep asking for another cluster of its name, and are refused. If it was formed anew on empty folders, find the old folders or a backup before you restart them. graft status shows more.
      - { alertname: GraftClientsExpectOtherCluster, eval_time: 10m, exp_alerts: [] }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m30s
        exp_samples: [{ value: 1, labels: '{alertname="GraftClientsExpectOtherCluster"}' }]

  - name: each limit of a namespace that stays above 80% raises its own alert, also in default
    interval: 30s
    input_series:
      - { series: 'graft_ready{job="graft",instance="a"}', values: 1x20 }
      - { series: 'graft_namespace_limit_used{job="graft",instance="a",ns="default",limit="leases"}', values: 81x20 }
      - { series: 'graft_namespace_limit{job="graft",instance="a",ns="default",limit="leases"}', values: 100x20 }
      - { series: 'graft_namespace_limit_used{job="graft",instance="a",ns="shop",limit="leases"}', values: 8x20 }
      - { series: 'graft_namespace_limit{job="graft",instance="a",ns="shop",limit="leases"}', values: 10x20 }
      - { series: 'graft_namespace_limit_used{job="graft",instance="a",ns="shop",limit="holders"}', values: 30x20 }
      - { series: 'graft_namespace_limit{job="graft",instance="a",ns="shop",limit="holders"}', values: 20x20 }
      - { series: 'graft_namespace_limit_used{job="graft",instance="a",ns="shop",limit="waiters"}', values: 40x20 }
      - { series: 'graft_namespace_limit{job="graft",instance="a",ns="shop",limit="waiters"}', values: 40x20 }
    promql_expr_test:
      - expr: count by (alertname, ns, limit) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - { value: 1, labels: '{alertname="GraftNamespaceNearLimit",ns="default",limit="leases"}' }
          - { value: 1, labels: '{alertname="GraftNamespaceNearLimit",ns="shop",limit="holders"}' }
          - { value: 1, labels: '{alertname="GraftNamespaceNearLimit",ns="shop",limit="waiters"}' }

  - name: watchers at their limit raise the alert across a leader change, and it ends when the limit is raised
    interval: 30s
    input_series:
      - { series: 'graft_ready{job="graft",instance="a"}', values: 1x4 0 1x14 }
      - { series: 'graft_ready{job="graft",instance="b"}', values: 1x4 0 1x14 }
      - { series: 'graft_namespace_limit_used{job="graft",instance="a",ns="shop",limit="watchers"}', values: 500x4 0x15 }
      - { series: 'graft_namespace_limit_used{job="graft",instance="b",ns="shop",limit="watchers"}', values: 0x5 500x14 }
      - { series: 'graft_namespace_limit{job="graft",instance="a",ns="shop",limit="watchers"}', values: 500x14 1000x5 }
      - { series: 'graft_namespace_limit{job="graft",instance="b",ns="shop",limit="watchers"}', values: 500x14 1000x5 }
    alert_rule_test:
      - alertname: GraftNamespaceNearLimit
        eval_time: 5m
        exp_alerts:
          - exp_labels: { job: graft, ns: shop, limit: watchers, severity: warning }
            exp_annotations:
              summary: The namespace shop of graft uses 100% of its limit watchers. Look for a leak before you raise it. graft limits show --namespace shop gives the figures.
      - { alertname: GraftNamespaceNearLimit, eval_time: 8m, exp_alerts: [] }

  - name: a short burst of waiters raises nothing, nor do the old counts of a node that is cut off
    interval: 30s
    input_series:
      - { series: 'graft_ready{job="graft",instance="a"}', values: 1x30 }
      - { series: 'graft_ready{job="graft",instance="b"}', values: 1x3 0x26 }
      - { series: 'graft_namespace_limit_used{job="graft",instance="a",ns="shop",limit="waiters"}', values: 0 100x4 0x24 }
      - { series: 'graft_namespace_limit_used{job="graft",instance="b",ns="shop",limit="waiters"}', values: 0 100x29 }
      - { series: 'graft_namespace_limit{job="graft",instance="a",ns="shop",limit="waiters"}', values: 100x30 }
      - { series: 'graft_namespace_limit{job="graft",instance="b",ns="shop",limit="waiters"}', values: 100x30 }
    promql_expr_test:
      - { expr: 'count_over_time(ALERTS{alertstate="firing"}[15m])', eval_time: 15m, exp_samples: [] }

  - name: a restart that resets the counter of leader changes raises nothing
    interval: 30s
    input_series:
      - { series: 'graft_leader_changes_seen_total{job="graft",instance="a"}', values: 90x10 stale 0 1x20 }
    promql_expr_test:
      - { expr: "count_over_time(ALERTS[15m])", eval_time: 15m, exp_samples: [] }

  - name: the alerts of jobs name them, and end although a node that is cut off keeps its old records
    interval: 30s
    input_series:
      - { series: 'graft_ready{job="graft",instance="a"}', values: 1x80 }
      - { series: 'graft_ready{job="graft",instance="b"}', values: 0x80 }
      - { series: 'graft_schedules_failed{job="graft",instance="a"}', values: 1x10 0x70 }
      - { series: 'graft_schedules_overdue{job="graft",instance="a"}', values: 1x10 0x70 }
      - { series: 'graft_shards_unserved{job="graft",instance="a"}', values: 1x10 0x70 }
      - { series: 'graft_shards_failing{job="graft",instance="a"}', values: 1x10 0x70 }
      - { series: 'graft_schedule_failed{job="graft",instance="a",ns="shop",schedule="report"}', values: 1x10 0x70 }
      - { series: 'graft_schedule_failed{job="graft",instance="b",ns="shop",schedule="report"}', values: 1x80 }
      - { series: 'graft_schedule_overdue_seconds{job="graft",instance="a",ns="shop",schedule="report"}', values: 90x10 0x70 }
      - { series: 'graft_schedule_overdue_seconds{job="graft",instance="b",ns="shop",schedule="report"}', values: 90x80 }
      - { series: 'graft_shard_group_unserved{job="graft",instance="a",ns="shop",shard_group="mail"}', values: 1x10 0x70 }
      - { series: 'graft_shard_group_unserved{job="graft",instance="b",ns="shop",shard_group="mail"}', values: 1x80 }
      - { series: 'graft_shard_group_failing{job="graft",instance="a",ns="shop",shard_group="mail"}', values: 1x10 0x70 }
      - { series: 'graft_shard_group_failing{job="graft",instance="b",ns="shop",shard_group="mail"}', values: 1x80 }
      - { series: 'graft_shard_group_failures_total{job="graft",instance="a",ns="shop",shard_group="mail"}', values: 0+1x10 10x70 }
      - { series: 'graft_shard_group_failures_total{job="graft",instance="b",ns="shop",shard_group="mail"}', values: 0+1x80 }
    alert_rule_test:
      - alertname: GraftScheduleFailed
        eval_time: 4m
        exp_alerts:
          - exp_labels: { job: graft, ns: shop, schedule: report, severity: warning }
            exp_annotations: { summary: The schedule report in shop has failed. graft schedules --namespace shop shows more. }
      - alertname: GraftScheduleOverdue
        eval_time: 4m
        exp_alerts:
          - exp_labels: { job: graft, ns: shop, schedule: report, severity: warning }
            exp_annotations: { summary: The schedule report in shop is overdue. graft schedules --namespace shop shows more. }
      - alertname: GraftShardsUnserved
        eval_time: 4m
        exp_alerts:
          - exp_labels: { job: graft, ns: shop, shard_group: mail, severity: warning }
            exp_annotations: { summary: Shards of mail in shop have no owner. graft shards --namespace shop shows more. }
      - alertname: GraftShardsFailing
        eval_time: 4m
        exp_alerts:
          - exp_labels: { job: graft, ns: shop, shard_group: mail, severity: warning }
            exp_annotations: { summary: Shards of mail in shop keep failing. graft shards --namespace shop shows more. }
    promql_expr_test:
      - { expr: 'ALERTS{alertname=~"GraftS.*",alertname!="GraftShardsFailing"}', eval_time: 19m, exp_samples: [] }
      - { expr: 'ALERTS{alertname=~"GraftS.*"}', eval_time: 35m, exp_samples: [] }

  - name: jobs without a series of their own raise their alerts through the totals
    interval: 30s
    input_series:
      - { series: 'graft_ready{job="graft",instance="a"}', values: 1x20 }
      - { series: 'graft_schedules_failed{job="graft",instance="a"}', values: 1x20 }
      - { series: 'graft_schedules_overdue{job="graft",instance="a"}', values: 1x20 }
      - { series: 'graft_shards_unserved{job="graft",instance="a"}', values: 1x20 }
      - { series: 'graft_shards_failing{job="graft",instance="a"}', values: 1x20 }
      - { series: 'graft_schedule_failed{job="graft",instance="a",ns="shop",schedule="report"}', values: 0x20 }
      - { series: 'graft_schedule_overdue_seconds{job="graft",instance="a",ns="shop",schedule="report"}', values: 0x20 }
      - { series: 'graft_shard_group_unserved{job="graft",instance="a",ns="shop",shard_group="mail"}', values: 0x20 }
      - { series: 'graft_shard_group_failing{job="graft",instance="a",ns="shop",shard_group="mail"}', values: 0x20 }
    alert_rule_test:
      - alertname: GraftScheduleOverdue
        eval_time: 4m
        exp_alerts:
          - exp_labels: { job: graft, severity: warning }
            exp_annotations: { summary: Further schedules are overdue. Run graft schedules --namespace NAME for each namespace. }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - { value: 1, labels: '{alertname="GraftScheduleFailed"}' }
          - { value: 1, labels: '{alertname="GraftScheduleOverdue"}' }
          - { value: 1, labels: '{alertname="GraftShardsUnserved"}' }
          - { value: 1, labels: '{alertname="GraftShardsFailing"}' }

  - name: lost replicas raise an alert, but not those that a restarted node counts again from its log
    interval: 30s
    input_series:
      - { series: 'graft_ready{job="graft",instance="a"}', values: 1x4 0 1x10 }
      - { series: 'graft_shard_group_replicas{job="graft",instance="a",ns="shop",shard_group="mail"}', values: 1x16 }
      - { series: 'graft_shard_group_replicas_lost_total{job="graft",instance="a",ns="shop",shard_group="mail"}', values: 9x4 0 7x4 8+1x5 }
    promql_expr_test:
      - { expr: ALERTS, eval_time: 6m, exp_samples: [] }
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples: [{ value: 1, labels: '{alertname="GraftShardOwnersDying"}' }]

  - name: the reset of a counter is no third failure
    interval: 1m
    input_series:
      - { series: 'graft_ready{job="graft",instance="a"}', values: 1x10 }
      - { series: 'graft_shard_group_failures_total{job="graft",instance="a",ns="shop",shard_group="mail"}', values: 0 0 1 1 2 2 0x4 }
      - { series: 'graft_schedule_failures_total{job="graft",instance="a",ns="shop",schedule="report"}', values: 0 0 1 1 2 2 0x4 }
    promql_expr_test:
      - { expr: ALERTS, eval_time: 10m, exp_samples: [] }

  - name: a failure every six minutes keeps the alerts firing
    interval: 1m
    input_series:
      - { series: 'graft_ready{job="graft",instance="a"}', values: 1x40 }
      - { series: 'graft_shard_group_failures_total{job="graft",instance="a",ns="shop",shard_group="mail"}', values: 0x5 1x5 2x5 3x5 4x5 5x5 6x5 }
      - { series: 'graft_schedule_failures_total{job="graft",instance="a",ns="shop",schedule="report"}', values: 0x5 1x5 2x5 3x5 4x5 5x5 6x5 }
    promql_expr_test:
      - expr: min_over_time((count(ALERTS{alertstate="firing",alertname=~"GraftS.*"}) or vector(0))[17m:1m])
        eval_time: 37m
        exp_samples: [{ value: 2, labels: "{}" }]

  - name: an outage between failures resolves no alert
    interval: 1m
    input_series:
      - { series: 'graft_ready{job="graft",instance="a"}', values: 1x19 0x2 1x20 }
      - { series: 'graft_shard_group_failures_total{job="graft",instance="a",ns="shop",shard_group="mail"}', values: 0x3 1x3 2x3 3x3 4x10 5x3 6x3 7x3 }
      - { series: 'graft_schedule_failures_total{job="graft",instance="a",ns="shop",schedule="report"}', values: 0x3 1x3 2x3 3x3 4x10 5x3 6x3 7x3 }
    promql_expr_test:
      - expr: min_over_time((count(ALERTS{alertstate="firing",alertname=~"GraftS.*"}) or vector(0))[17m:1m])
        eval_time: 37m
        exp_samples: [{ value: 2, labels: "{}" }]
