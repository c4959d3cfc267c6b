# Unit tests of the alert rules. Run them with: promtool test rules alerts.test.yaml
rule_files:
  - alerts.yaml
evaluation_interval: 1m

tests:
  - name: A process without the meters is reported.
    interval: 1m
    input_series:
      - series: 'up{job="shop"}'
        values: 1x30
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 11m
        exp_samples:
          - { labels: '{alertname="Crdt4jMetricsMissing"}', value: 1 }

  - name: A failed storage is reported at once.
    interval: 1m
    input_series:
      - series: 'crdt4j_replica_objects{replica="eu"}'
        values: 5x180
      - series: 'crdt4j_replica_storage_failed_storages{replica="eu"}'
        values: 0x4 1x4 0x4
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - { labels: '{alertname="Crdt4jStorageFailed"}', value: 1 }
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: []
    alert_rule_test:
      - alertname: Crdt4jStorageFailed
        eval_time: 5m
        exp_alerts:
          - exp_labels: { severity: critical, replica: eu }
            exp_annotations:
              summary: The storage of eu has failed, and the replica refuses changes.
              description: Free some space or repair the disk, and open the replica again.

  - name: A failed thread is reported until the node is started again.
    interval: 1m
    input_series:
      - series: 'crdt4j_replica_objects{replica="eu"}'
        values: 5x180
      - series: 'crdt4j_node_thread_failed_nodes{replica="eu"}'
        values: 0x4 1x59 0x4
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 64m
        exp_samples:
          - { labels: '{alertname="Crdt4jThreadFailed"}', value: 1 }
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 65m
        exp_samples: []

  - name: A peer whose times are ahead is named from its first such write on.
    interval: 1m
    input_series:
      - series: 'crdt4j_replica_objects{replica="eu"}'
        values: 5x180
      - series: 'crdt4j_replica_times_lead_seconds{replica="eu",writer="c43a",peer="us"}'
        values: _x5 86400x59 0x4
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 64m
        exp_samples:
          - { labels: '{alertname="Crdt4jTimesAhead"}', value: 1 }
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 65m
        exp_samples: []
    alert_rule_test:
      - alertname: Crdt4jTimesAhead
        eval_time: 5m
        exp_alerts:
          - exp_labels: { severity: warning, replica: eu, writer: c43a, peer: us }
            exp_annotations:
              summary: The times of us are 1d 0h 0m 0s ahead of the clock of eu.
              description: Compare both clocks with a time server, and correct the wrong one.

  - name: One divergence or late change is reported for an hour.
    interval: 1m
    input_series:
      - series: 'crdt4j_replica_objects{replica="eu"}'
        values: 5x180
      - series: 'crdt4j_replica_divergences_times_total{replica="eu"}'
        values: 0x89 1x90
      - series: 'crdt4j_replica_compaction_late_changes_total{replica="eu"}'
        values: 0x89 1x90
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 89m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 90m
        exp_samples:
          - { labels: '{alertname="Crdt4jDivergence"}', value: 1 }
          - { labels: '{alertname="Crdt4jLateChange"}', value: 1 }
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 145m
        exp_samples:
          - { labels: '{alertname="Crdt4jDivergence"}', value: 1 }
          - { labels: '{alertname="Crdt4jLateChange"}', value: 1 }
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 155m
        exp_samples: []

  - name: They are also reported if they happen before the first scrape.
    interval: 1m
    input_series:
      - series: 'crdt4j_replica_objects{replica="eu"}'
        values: 5x180
      - series: 'crdt4j_replica_divergences_times_total{replica="eu"}'
        values: 1x90
      - series: 'crdt4j_replica_compaction_late_changes_total{replica="eu"}'
        values: 1x90
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1m
        exp_samples:
          - { labels: '{alertname="Crdt4jDivergence"}', value: 1 }
          - { labels: '{alertname="Crdt4jLateChange"}', value: 1 }
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 65m
        exp_samples: []

  - name: A rolling update and a second cluster fire no alert.
    interval: 1m
    input_series:
      - series: 'crdt4j_replica_objects{replica="eu"}'
        values: 5x180
      - series: 'crdt4j_node_members{replica="eu",job="shop",state="alive"}'
        values: 2x9 1x1 2x30
      - series: 'crdt4j_node_members{replica="us",job="shop",state="alive"}'
        values: 2x9 stale
      - series: 'crdt4j_node_members{replica="us-new",job="shop",state="alive"}'
        values: _x11 1 2x29
      - series: 'crdt4j_node_members{replica="alone",job="search",state="alive"}'
        values: 1x40
      - series: 'crdt4j_node_members{replica="eu",state="dead"}'
        values: 0x9 1x2 0x30
      - series: 'crdt4j_node_members{replica="eu",state="left"}'
        values: 0x9 1x30
      - series: 'crdt4j_replica_unreadable_objects{replica="eu"}'
        values: 3x39 0x40
      - series: 'crdt4j_replica_behind_events{replica="eu"}'
        values: 0x9 900 40 0x30
      - series: 'crdt4j_replica_compaction_silence_seconds{replica="eu",awaited="c43a"}'
        values: 0+60x60 0x10
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 39m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 61m
        exp_samples: []

  - name: Nodes that have formed two clusters are reported, although none has a dead member.
    interval: 1m
    input_series:
      - series: 'crdt4j_replica_objects{replica="eu"}'
        values: 5x180
      - series: 'crdt4j_node_members{replica="eu",job="shop",state="alive"}'
        values: 2x30
      - series: 'crdt4j_node_members{replica="us",job="shop",state="alive"}'
        values: 2x30
      - series: 'crdt4j_node_members{replica="asia",job="shop",state="alive"}'
        values: 1x30
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - { labels: '{alertname="Crdt4jClusterSplit"}', value: 3 }

  - name: Gauges that do not return to 0 are reported.
    interval: 1m
    input_series:
      - series: 'crdt4j_replica_objects{replica="eu"}'
        values: 5x180
      - series: 'crdt4j_node_members{replica="eu",state="dead"}'
        values: 1x90
      - series: 'crdt4j_replica_behind_events{replica="eu"}'
        values: 7x90
      - series: 'crdt4j_replica_operations_pending_operations{replica="eu"}'
        values: 2x90
      - series: 'crdt4j_replica_listener_waiting_calls{replica="eu"}'
        values: 1000x90
      - series: 'crdt4j_replica_unreadable_objects{replica="eu"}'
        values: 1x90
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - { labels: '{alertname="Crdt4jMemberDead"}', value: 1 }
          - { labels: '{alertname="Crdt4jReplicaBehind"}', value: 1 }
          - { labels: '{alertname="Crdt4jOperationsWait"}', value: 1 }
          - { labels: '{alertname="Crdt4jListenersSlow"}', value: 1 }
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 60m
        exp_samples:
          - { labels: '{alertname="Crdt4jMemberDead"}', value: 1 }
          - { labels: '{alertname="Crdt4jReplicaBehind"}', value: 1 }
          - { labels: '{alertname="Crdt4jOperationsWait"}', value: 1 }
          - { labels: '{alertname="Crdt4jListenersSlow"}', value: 1 }
          - { labels: '{alertname="Crdt4jObjectsUnreadable"}', value: 1 }

  - name: Counters that keep growing are reported.
    interval: 1m
    input_series:
      - series: 'crdt4j_replica_objects{replica="eu"}'
        values: 5x180
      - series: 'crdt4j_replica_refused_messages_total{replica="eu"}'
        values: 0+6x40
      - series: 'crdt4j_node_rejects_times_total{replica="eu",reason="wrong_secret"}'
        values: 0+6x40
      - series: 'crdt4j_replica_listener_failures_times_total{replica="eu"}'
        values: 0+6x40
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="Crdt4jChangesRefused"}', value: 1 }
          - { labels: '{alertname="Crdt4jConnectionsRefused"}', value: 1 }
          - { labels: '{alertname="Crdt4jListenersFail"}', value: 1 }

  - name: A single failure and harmless refusals fire no alert.
    interval: 1m
    input_series:
      - series: 'crdt4j_replica_objects{replica="eu"}'
        values: 5x180
      - series: 'crdt4j_replica_refused_messages_total{replica="eu"}'
        values: 0x4 1x40
      - series: 'crdt4j_node_rejects_times_total{replica="eu",reason="wrong_secret"}'
        values: 0x4 1x40
      - series: 'crdt4j_replica_listener_failures_times_total{replica="eu"}'
        values: 0x4 1x40
      - series: 'crdt4j_node_rejects_times_total{replica="eu",reason="self"}'
        values: 0+2x40
      - series: 'crdt4j_node_rejects_times_total{replica="eu",reason="duplicate_link"}'
        values: 0+2x40
      - series: 'crdt4j_node_rejects_times_total{replica="eu",reason="spare"}'
        values: 0+2x40
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples: []

  - name: A replica that holds up compaction for hours is reported.
    interval: 1m
    input_series:
      - series: 'crdt4j_replica_objects{replica="eu"}'
        values: 5x180
      - series: 'crdt4j_replica_compaction_silence_seconds{replica="eu",awaited="c43a"}'
        values: 0+60x150
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 120m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 121m
        exp_samples:
          - { labels: '{alertname="Crdt4jCompactionWaits"}', value: 1 }
