# Recording rules and alerts for the job `proglog`.
# Series named proglog_log_ are of the default log, and proglog_logs_ of topics.
# A counter with labels has no series before its first event. Its expression is empty then, and no alert fires.
# The label namespace, where there is one, keeps the clusters of one Prometheus apart.
groups:
  - name: proglog-recordings
    rules:
      - record: instance_method:rpc_server_calls:rate5m
        expr: sum by (job, namespace, instance, rpc_method) (rate(rpc_server_call_duration_seconds_count{job="proglog"}[5m]))
      # Only the server's failures: invalid requests (OUT_OF_RANGE, PERMISSION_DENIED ...) do not count.
      - record: instance:rpc_server_failures:ratio_rate5m
        expr: |
          sum by (job, namespace, instance) (rate(rpc_server_call_duration_seconds_count{job="proglog", rpc_response_status_code=~"UNKNOWN|DEADLINE_EXCEEDED|RESOURCE_EXHAUSTED|ABORTED|INTERNAL|UNAVAILABLE|DATA_LOSS"}[5m]))
            /
          sum by (job, namespace, instance) (rate(rpc_server_call_duration_seconds_count{job="proglog"}[5m]))
      - record: instance:log_appended_records:rate5m
        expr: sum by (job, namespace, instance) (rate(proglog_log_appended_records_total{job="proglog"}[5m]))
      - record: instance:log_append_duration_seconds:p99_5m
        expr: histogram_quantile(0.99, sum by (job, namespace, instance, le) (rate(proglog_log_append_duration_seconds_bucket{job="proglog"}[5m])))
      - record: instance:logs_appended_records:rate5m
        expr: sum by (job, namespace, instance) (rate(proglog_logs_appended_records_total{job="proglog"}[5m]))
      - record: instance:logs_append_duration_seconds:p99_5m
        expr: histogram_quantile(0.99, sum by (job, namespace, instance, le) (rate(proglog_logs_append_duration_seconds_bucket{job="proglog"}[5m])))
      - record: instance:logs_sync_duration_seconds:p99_5m
        expr: histogram_quantile(0.99, sum by (job, namespace, instance, le) (rate(proglog_logs_sync_duration_seconds_bucket{job="proglog"}[5m])))
      - record: instance:kafka_failures:ratio_rate5m
        expr: |
          sum by (job, namespace, instance) (rate(proglog_kafka_errors_total{job="proglog", error_type=~"UNKNOWN_SERVER_ERROR|REQUEST_TIMED_OUT|KAFKA_STORAGE_ERROR|NOT_LEADER_OR_FOLLOWER|NOT_ENOUGH_REPLICAS|NOT_ENOUGH_REPLICAS_AFTER_APPEND|LEADER_NOT_AVAILABLE|NOT_COORDINATOR|COORDINATOR_NOT_AVAILABLE|NOT_CONTROLLER"}[5m]))
            /
          sum by (job, namespace, instance) (rate(proglog_kafka_requests_total{job="proglog"}[5m]))
      - record: instance:log_sync_duration_seconds:p99_5m
        expr: histogram_quantile(0.99, sum by (job, namespace, instance, le) (rate(proglog_log_sync_duration_seconds_bucket{job="proglog"}[5m])))

  # One cause raises one alert. An alert counts the partitions that it concerns, and is silent (`unless`) while the alert
  # of a cause fires. So a cause stands above its effects in this group, and has the shorter `for`.
  # A warning never silences a critical alert.
  - name: proglog-alerts
    rules:
      # The name of each node and the number of its replicas, remembered while it is down.
      - record: instance:proglog_replicas:last
        expr: |
          max by (job, namespace, instance) (proglog_logs_copies{job="proglog"})
            * on (instance) group_right () group by (job, namespace, instance, proglog_node) (proglog_config_differs{job="proglog"})
          or on (instance) (last_over_time(instance:proglog_replicas:last[60m]) and on (instance) up{job="proglog"})

      - alert: ProglogDown
        expr: up{job="proglog"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogdown
          summary: >-
            {{ $labels.instance }} does not respond on its admin
            port{{ range printf `instance:proglog_replicas:last{instance=%q}` $labels.instance | query }}:
            {{ .Labels.proglog_node }}, with {{ .Value }} replicas{{ end }}
          description: >-
            Prometheus could not scrape the node for a minute. If the process has exited, the server log says why, and
            `proglog log verify <data>` checks its files. If it is running, check the network between the node and
            Prometheus. While two nodes are down, the partitions that they share accept no appends.

      - alert: ProglogDiskFull
        expr: max by (job, namespace, instance, proglog_node) (proglog_node_warning{job="proglog", proglog_warning="disk_full"} == 1)
        for: 1m
        labels: {severity: critical}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogdiskfull
          summary: 'the disk of {{ $labels.instance }} is full'
          description: >-
            The node rejects appends and offset commits. Enlarge the volume, delete a topic, or lower its retention.

      # Without a majority of the nodes, three checks fail on all the others. The checks notice a full disk before
      # the node warns of it, so its pending alert silences them already.
      - alert: ProglogNotReady
        expr: |
          count by (job, namespace, instance) (
            proglog_health_holds{job="proglog"} == 0
              unless (
                proglog_health_holds{job="proglog", proglog_check=~"leader|vote|logs"}
                  and on (job, namespace)
                2 * count by (job, namespace) (ALERTS{job="proglog", alertstate="firing", alertname=~"Proglog(Down|DiskFull)"})
                  >= count by (job, namespace) (up{job="proglog"})
              )
              unless (
                proglog_health_holds{job="proglog", proglog_check=~"disk|logs"}
                  and on (instance)
                ALERTS{job="proglog", alertname="ProglogDiskFull"}
              )
          )
          unless on (instance) ALERTS{job="proglog", alertstate="firing", alertname="ProglogDiskFull"}
        for: 2m
        labels: {severity: critical}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglognotready
          summary: >-
            {{ $labels.instance }} is not ready, by these checks:
            {{ range $i, $one := printf `proglog_health_holds{instance=%q} == 0` $labels.instance | query | sortByLabel "proglog_check" }}{{ if $i }},
            {{ end }}{{ $one.Labels.proglog_check }}{{ end }}
          description: >-
            The process is running, but should get no requests. `curl http://{{ $labels.instance }}/health/ready` shows
            the problem.

      - record: instance:proglog_out_of_service:firing
        expr: group by (job, namespace, instance) (ALERTS{job="proglog", alertstate="firing", alertname=~"Proglog(Down|DiskFull|NotReady)"})

      # So many nodes are out of service that partitions lack a majority.
      - record: job:proglog_outage:firing
        expr: |
          count by (job, namespace) (instance:proglog_out_of_service:firing)
            >= clamp_max(count by (job, namespace) (up{job="proglog"}) / 2, 2)

      # Such a node takes all others for down, so what it says about partitions does not count.
      - record: instance:proglog_cut_off:checks
        expr: count by (job, namespace, instance) (proglog_health_holds{job="proglog", proglog_check=~"leader|vote"} == 0)

      - record: log:proglog_without_leader:1m
        expr: |
          group by (job, namespace, proglog_log) (
            proglog_logs_has_leader{job="proglog"} == 0 and proglog_logs_has_leader{job="proglog"} offset 1m == 0
              unless on (instance) instance:proglog_cut_off:checks
          )

      - alert: ProglogLogWithoutLeader
        expr: |
          count by (job, namespace) (log:proglog_without_leader:1m)
          unless on (job, namespace) job:proglog_outage:firing
        for: 2m
        labels: {severity: critical}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#progloglogwithoutleader
          summary: >-
            partitions without a leader:
            {{ $value }}{{ with printf `log:proglog_without_leader:1m{namespace=%q}` $labels.namespace | query }}, such
            as {{ sortByLabel "proglog_log" . | first | label "proglog_log" }}{{ end }}
          description: >-
            They accept no appends. `proglog topic describe --unavailable-partitions` lists them, and `proglog log
            describe` shows which replicas of one are down.

      # Not an increase: the first failure creates the series, so there is no increase to see.
      - record: instance_log:proglog_corruptions:total
        expr: |
          sum by (job, namespace, instance, proglog_log) (proglog_logs_failures_total{job="proglog", error_type="corrupt"}) > 0
            or
          sum by (job, namespace, instance, proglog_log) (proglog_logs_damaged_total{job="proglog"}) > 0

      - alert: ProglogDamagedLog
        expr: |
          count by (job, namespace, instance) (instance_log:proglog_corruptions:total)
            or
          group by (job, namespace, instance) (proglog_log_failures_total{job="proglog", error_type="corrupt"} > 0)
            or
          group by (job, namespace, instance) (proglog_kafka_errors_total{job="proglog", error_type="KAFKA_STORAGE_ERROR"} > 0)
        for: 0m
        labels: {severity: critical}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogdamagedlog
          summary: >-
            corrupt logs on {{ $labels.instance }}:
            {{ $value }}{{ with printf `instance_log:proglog_corruptions:total{instance=%q}` $labels.instance | query }},
            such as {{ sortByLabel "proglog_log" . | first | label "proglog_log" }}{{ end }}
          description: >-
            Since the server started, it could not read a record that had been synced. The server log names the file and
            the position. Stop the server, copy the data directory, and run `proglog log verify` on the copy. Check the
            kernel's log for disk errors.

      # The window is shorter than the `for` below, so that the failures of a cause that has ended raise no alert.
      - record: instance_log:proglog_append_failures:rate3m
        expr: |
          sum by (job, namespace, instance, proglog_log) (rate(proglog_logs_failures_total{job="proglog", proglog_operation="append", error_type!="refused"}[3m])) > 0
          unless on (job, namespace, proglog_log) log:proglog_without_leader:1m

      - alert: ProglogAppendsFail
        expr: |
          count by (job, namespace, instance) (
            instance_log:proglog_append_failures:rate3m
              or
            sum by (job, namespace, instance) (rate(proglog_log_failures_total{job="proglog", proglog_operation="append", error_type!="refused"}[3m])) > 0
          )
          unless on (instance) instance:proglog_out_of_service:firing
          unless on (job, namespace) job:proglog_outage:firing
        for: 5m
        labels: {severity: critical}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogappendsfail
          summary: >-
            logs whose appends fail on {{ $labels.instance }}:
            {{ $value }}{{ with printf `instance_log:proglog_append_failures:rate3m{instance=%q}` $labels.instance | query }},
            such as {{ sortByLabel "proglog_log" . | first | label "proglog_log" }}{{ end }}
          description: >-
            Appends have failed for five minutes. The server log says why. If the disk is full, free some space, and
            appends work again. If a sync has failed, check the disk, then restart the server: until then it accepts no
            appends.

      # This also names a node that Prometheus no longer scrapes, such as a deleted pod. A target that has never
      # responded may be any node. The second part is for a cluster whose version does not count by node.
      - alert: ProglogCopyMissing
        expr: |
          (
            max by (job, namespace, proglog_node) (
              proglog_node_replicas_missing{job="proglog"} unless on (instance) instance:proglog_cut_off:checks
            ) > 0
              unless on (job, namespace, proglog_node)
                (instance:proglog_replicas:last and on (instance) instance:proglog_out_of_service:firing)
              unless on (job, namespace)
                (instance:proglog_out_of_service:firing unless on (instance) instance:proglog_replicas:last)
          ) or (
            max by (job, namespace) (sum by (job, namespace, instance) (proglog_logs_copies_missing{job="proglog"} > 0))
              unless on (job, namespace) (proglog_node_replicas_missing{job="proglog"} or instance:proglog_out_of_service:firing)
          )
        for: 15m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogcopymissing
          summary: 'replicas {{ with $labels.proglog_node }}of {{ . }} {{ end }}that are not in sync: {{ $value }}'
          description: >-
            One more failure can stop their partitions, which `proglog topic describe --under-replicated-partitions`
            lists. Start the node, or move its replicas with `proglog rebalance --without`.

      - alert: ProglogZoneMissing
        expr: max by (job, namespace, instance, proglog_node) (proglog_node_warning{job="proglog", proglog_warning="zone_missing"} == 1)
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogzonemissing
          summary: '{{ $labels.proglog_node }} ({{ $labels.instance }}) has no zone, unlike other nodes'
          description: >-
            It counts as a zone of its own, so one real zone may hold a majority of a partition. Restart it with the
            setting zone, and run `proglog rebalance`.

      - alert: ProglogUnreachable
        expr: max by (job, namespace, instance, proglog_node) (proglog_node_warning{job="proglog", proglog_warning="unreachable"} == 1)
        for: 2m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogunreachable
          summary: '{{ $labels.proglog_node }} ({{ $labels.instance }}) cannot be reached as it advertises'
          description: >-
            A client that follows its advertised addresses misses the node, or rejects its certificate. `proglog servers`
            and the server log name the address or the certificate, and the remedy.

      # ProglogCopyMissing covers the two reasons that are left out.
      - record: log:proglog_at_risk:reasons
        expr: |
          group by (job, namespace, proglog_log, proglog_reason) (
            proglog_logs_at_risk{job="proglog", proglog_reason!~"out_of_sync|node_left"} > 0
              unless (
                proglog_logs_at_risk{job="proglog", proglog_reason=~".*_zones"}
                  and on (job, namespace) ALERTS{job="proglog", alertstate="firing", alertname="ProglogZoneMissing"}
              )
          )

      - alert: ProglogPartitionAtRisk
        expr: |
          count by (job, namespace, proglog_reason) (log:proglog_at_risk:reasons)
          unless on (job, namespace) instance:proglog_out_of_service:firing
        for: 15m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogpartitionatrisk
          summary: >-
            partitions that tolerate too few failures:
            {{ $value }}{{ with printf `log:proglog_at_risk:reasons{namespace=%q, proglog_reason=%q}` $labels.namespace $labels.proglog_reason | query }},
            such as {{ sortByLabel "proglog_log" . | first | label "proglog_log" }}{{ end }}
          description: >-
            {{ if eq $labels.proglog_reason "few_replicas" -}} They have fewer replicas than the cluster could hold:
            start all nodes, or raise max-log-copies. {{- else if eq $labels.proglog_reason "few_zones" -}} One zone has
            a majority of the replicas, although another zone has none: run `proglog rebalance`. {{- else -}} One of
            only two zones has a majority of the replicas: add a node in a third zone, and rebalance. {{- end }}
            `proglog topic list` has the details.

      - alert: ProglogDiskFilling
        expr: |
          max by (job, namespace, instance) (proglog_node_disk_room_bytes{job="proglog"})
            and on (instance) proglog_node_warning{job="proglog", proglog_warning=~"disk_filling|disk_full"} == 1
          unless on (instance) ALERTS{job="proglog", alertstate="firing", alertname="ProglogDiskFull"}
        for: 2m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogdiskfilling
          summary: >-
            the disk of {{ $labels.instance }} has {{ $value | humanize1024 }}B
            left{{ range printf `proglog_node_disk_time_left_seconds{instance=%q} < Inf` $labels.instance | query }},
            for {{ .Value | humanizeDuration }}{{ end }}
          description: >-
            The disk will be full within six hours, or has less than a tenth left. Nothing is deleted by default:
            enlarge the volume, delete a topic, or lower its retention.

      - record: instance:proglog_limit_usage:near
        expr: proglog_node_limit_usage{job="proglog"} >= 0.85

      - alert: ProglogLimitNear
        expr: max by (job, namespace, proglog_limit) (instance:proglog_limit_usage:near)
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#progloglimitnear
          summary: >-
            {{ $value | humanizePercentage }} of the limit {{ $labels.proglog_limit }} is used on
            {{ range $i, $one := printf `instance:proglog_limit_usage:near{namespace=%q, proglog_limit=%q}` $labels.namespace $labels.proglog_limit | query | sortByLabel "instance" }}{{ if $i }},
            {{ end }}{{ $one.Labels.instance }} {{- with $one.Labels.proglog_topic }} by {{ . }}{{ end }}{{ end }}
          description: >-
            At the limit, clients are rejected, must wait, or are evicted. docs/reference/limits.md says what frees
            each limit.

      - record: log:proglog_held_back:5m
        expr: |
          max by (job, namespace, proglog_log) (
            proglog_logs_transaction_age_seconds{job="proglog"} unless on (instance) instance:proglog_out_of_service:firing
          ) > 5 * 60

      # A node of an earlier version names no producer.
      - record: log_producer:proglog_held_back:5m
        expr: |
          group by (job, namespace, proglog_log, proglog_producer) (
            proglog_logs_transaction_holder{job="proglog"} and on (job, namespace, proglog_log) log:proglog_held_back:5m
          )
          or on (job, namespace, proglog_log) log:proglog_held_back:5m

      - alert: ProglogTransactionOpen
        expr: |
          count by (job, namespace, proglog_producer) (
            log_producer:proglog_held_back:5m unless on (job, namespace, proglog_log) log:proglog_without_leader:1m
          )
          unless on (job, namespace) (job:proglog_outage:firing or log:proglog_without_leader:1m{proglog_log="kafka:groups"})
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogtransactionopen
          summary: >-
            partitions that a transaction has held back for ten minutes:
            {{ $value }}{{ with printf `log_producer:proglog_held_back:5m{namespace=%q, proglog_producer=%q}` $labels.namespace $labels.proglog_producer | query }},
            such as {{ sortByLabel "proglog_log" . | first | label "proglog_log" }}{{ end }}
          description: >-
            Consumers with read_committed wait for its end. `proglog topic describe` names it.

      # Each partition is judged alone, because a healthy group always waits in some partition. The windows bridge a
      # change of the coordinator. A partition without a commit has the position -1.
      - record: log_consumer:proglog_stalled:8m
        expr: |
          max by (job, namespace, proglog_log, proglog_consumer, proglog_owner) (last_over_time(proglog_consumer_position{job="proglog"}[1m]))
            ==
          max by (job, namespace, proglog_log, proglog_consumer, proglog_owner) (
            last_over_time(proglog_consumer_position{job="proglog"}[1m] offset 8m)
              and last_over_time(proglog_consumer_lag{job="proglog"}[1m] offset 8m) > 0
          )
          and on (job, namespace, proglog_log, proglog_consumer, proglog_owner) last_over_time(proglog_consumer_lag{job="proglog"}[1m]) > 0
          unless on (job, namespace, proglog_log) (log:proglog_held_back:5m or log:proglog_without_leader:1m)

      - alert: ProglogConsumerStuck
        expr: |
          count by (job, namespace, proglog_consumer, proglog_owner) (log_consumer:proglog_stalled:8m)
          unless on (job, namespace) (job:proglog_outage:firing or log:proglog_without_leader:1m{proglog_log="kafka:groups"})
        for: 3m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogconsumerstuck
          summary: >-
            partitions in which {{ $labels.proglog_consumer }}{{ with $labels.proglog_owner }} of {{ . }}{{ end }} does not advance:
            {{ $value }}{{ with printf `log_consumer:proglog_stalled:8m{namespace=%q, proglog_consumer=%q, proglog_owner=%q}` $labels.namespace $labels.proglog_consumer $labels.proglog_owner | query }},
            such as {{ sortByLabel "proglog_log" . | first | label "proglog_log" }}{{ end }}
          description: >-
            This consumer lags and has committed no new offset. Check its application. If the consumer is permanently
            gone, delete its position with `proglog positions --delete`, or a group with Kafka's tools.

      - alert: ProglogHeapNearlyFull
        expr: |
          sum by (job, namespace, instance) (jvm_memory_used_after_last_gc_bytes{job="proglog", jvm_memory_type="heap"})
            /
          max by (job, namespace, instance) (jvm_memory_limit_bytes{job="proglog", jvm_memory_type="heap"}) > 0.85
        for: 6m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogheapnearlyfull
          summary: >-
            the heap of {{ $labels.instance }} is {{ $value | humanizePercentage }} full after garbage collection
          description: >-
            This memory is in use. Many open streams with large values need more heap: see the panel "Open calls". Raise
            -Xmx, or find the cause with `jcmd <pid> GC.class_histogram`.

      - alert: ProglogCollectsGarbage
        expr: |
          sum by (job, namespace, instance) (rate(jvm_gc_duration_seconds_sum{job="proglog"}[5m])) > 0.1
          unless on (instance) ALERTS{job="proglog", alertstate="firing", alertname="ProglogHeapNearlyFull"}
        for: 7m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogcollectsgarbage
          summary: '{{ $labels.instance }} spends {{ $value | humanizePercentage }} of the time on garbage collection'
          description: >-
            Each pause delays all clients. Raise -Xmx, or reduce the load.

      - alert: ProglogOverloaded
        expr: |
          max by (job, namespace, instance) (proglog_node_cpu_wait_seconds{job="proglog"})
            and on (instance) proglog_node_warning{job="proglog", proglog_warning="overloaded"} == 1
          unless on (instance) ALERTS{job="proglog", alertstate="firing", alertname=~"Proglog(NotReady|HeapNearlyFull|CollectsGarbage)"}
        for: 8m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogoverloaded
          summary: '{{ $labels.instance }} is overloaded: a request waits {{ $value | humanizeDuration }} for a CPU'
          description: >-
            The node has lacked CPU time for longer than a recovery takes. Give it more CPU time, stop other programs on
            its machine, or add a node and rebalance.

      - alert: ProglogSlowSync
        expr: |
          (instance:log_sync_duration_seconds:p99_5m > 0.1 or instance:logs_sync_duration_seconds:p99_5m > 0.1)
          unless on (instance) ALERTS{job="proglog", alertstate="firing", alertname=~"Proglog(NotReady|HeapNearlyFull|CollectsGarbage|Overloaded)"}
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogslowsync
          summary: '1% of the fsyncs on {{ $labels.instance }} take over {{ $value | humanizeDuration }}'
          description: >-
            Each append waits for a sync. Another program may be writing to this disk, the disk may be failing, or a
            cloud volume may have used up its quota of operations. Check with `iostat -x 1`.

      # An append also waits for other nodes.
      - alert: ProglogSlowAppend
        expr: |
          (instance:log_append_duration_seconds:p99_5m > 0.5 or instance:logs_append_duration_seconds:p99_5m > 0.5)
          unless on (job, namespace) ALERTS{job="proglog", alertstate="firing", alertname=~"Proglog(NotReady|HeapNearlyFull|CollectsGarbage|Overloaded|SlowSync)"}
        for: 12m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogslowappend
          summary: '1% of the appends on {{ $labels.instance }} take over {{ $value | humanizeDuration }}'
          description: >-
            If syncs are slow too, check the disk. If not, the process lacks CPU time or spends it on garbage
            collection: see the panels of the JVM.

      - alert: ProglogErrors
        expr: |
          (instance:rpc_server_failures:ratio_rate5m > 0.05 or instance:kafka_failures:ratio_rate5m > 0.05)
          unless on (instance) ALERTS{job="proglog", alertstate="firing", alertname=~"Proglog(DiskFull|DamagedLog|AppendsFail|NotReady|HeapNearlyFull|CollectsGarbage|Overloaded)"}
          unless on (job, namespace) (job:proglog_outage:firing or ALERTS{job="proglog", alertstate="firing", alertname="ProglogLogWithoutLeader"})
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogerrors
          summary: '{{ $value | humanizePercentage }} of the calls to {{ $labels.instance }} fail'
          description: >-
            Only the server's failures count, not invalid requests of clients. The panels "Calls by status" and "Kafka
            errors" show the codes. The server log has a line for each failed gRPC call, with the trace id.

      # One client tries all nodes, here and in the next alert.
      - alert: ProglogFailedLogins
        expr: |
          sum by (job, namespace) (proglog_node_failed_logins{job="proglog"})
            and on (job, namespace) proglog_node_warning{job="proglog", proglog_warning="failed_logins"} == 1
        for: 0m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogfailedlogins
          summary: >-
            {{ $value }} log-ins have failed within five minutes on
            {{ range $i, $one := printf `proglog_node_failed_logins{namespace=%q} > 0` $labels.namespace | query | sortByLabel "instance" }}{{ if $i }},
            {{ end }}{{ $one.Labels.instance }}{{ end }}
          description: >-
            A client has an old password, or is guessing. The audit log names the users and their addresses.

      - record: instance:proglog_denials:rate5m
        expr: |
          sum by (job, namespace, instance) (rate(rpc_server_call_duration_seconds_count{job="proglog", rpc_response_status_code=~"PERMISSION_DENIED|UNAUTHENTICATED"}[5m])) > 1
            or
          sum by (job, namespace, instance) (rate(proglog_kafka_errors_total{job="proglog", error_type=~".+_AUTHORIZATION_FAILED"}[5m])) > 1

      - alert: ProglogDenials
        expr: sum by (job, namespace) (instance:proglog_denials:rate5m)
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogdenials
          summary: >-
            {{ $value | humanize }} calls/s are denied on
            {{ range $i, $one := printf `instance:proglog_denials:rate5m{namespace=%q}` $labels.namespace | query | sortByLabel "instance" }}{{ if $i }},
            {{ end }}{{ $one.Labels.instance }}{{ end }}
          description: >-
            A client lacks a permission, or a change of the ACL has locked out a client that worked before. The audit
            log names the subject and the action.

      - alert: ProglogFilesRejected
        expr: min by (job, namespace, instance, proglog_files) (proglog_files_newest{job="proglog"}) == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogfilesrejected
          summary: '{{ $labels.instance }} does not use the new {{ $labels.proglog_files }}'
          description: >-
            The changed files are invalid, so the old files stay in effect: a revoked permission may still be granted.
            The server log names the file and the line.

      - alert: ProglogNodeDiffers
        expr: |
          count by (job, namespace, instance, proglog_node) (proglog_config_differs{job="proglog"} > 0)
          unless on (instance) ALERTS{job="proglog", alertstate="firing", alertname="ProglogFilesRejected"}
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglognodediffers
          summary: >-
            {{ $labels.proglog_node }} ({{ $labels.instance }}) differs from the other nodes in:
            {{ range $i, $one := printf `proglog_config_differs{instance=%q} > 0` $labels.instance | query | sortByLabel "proglog_config" }}{{ if $i }},
            {{ end }}{{ $one.Labels.proglog_config }}{{ end }}
          description: >-
            What a client may do or gets depends on the node that it reaches. `proglog servers` shows the difference.
            Give all nodes the same file or setting.

      - alert: ProglogCertificateExpires
        expr: min by (job, namespace, instance, proglog_files) (proglog_certificate_expiry_seconds{job="proglog"}) - time() < 30 * 86400
        for: 60m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogcertificateexpires
          summary: >-
            the {{ $labels.proglog_files }} of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}
          description: >-
            After that, clients and other nodes reject new connections to this node. Replace the files: the running
            server uses them within a second.

      # The second part finds a series that has begun with a failure.
      - record: instance_task:proglog_background_failures:increase15m
        expr: |
          increase(proglog_background_failures_total{job="proglog"}[15m]) > 0
            or
          (proglog_background_failures_total{job="proglog"} > 0 unless last_over_time(proglog_background_failures_total{job="proglog"}[60m] offset 15m))

      - alert: ProglogBackgroundFailures
        expr: |
          count by (job, namespace, instance) (instance_task:proglog_background_failures:increase15m)
          unless on (instance) last_over_time(instance:proglog_out_of_service:firing[15m])
        for: 3m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogbackgroundfailures
          summary: >-
            background tasks have failed on {{ $labels.instance }}:
            {{ range $i, $one := printf `instance_task:proglog_background_failures:increase15m{instance=%q}` $labels.instance | query | sortByLabel "task" }}{{ if $i }},
            {{ end }}{{ $one.Labels.task }}{{ end }}
          description: >-
            The node retries the task, but the failure may be a bug. The server log has a warning with the stack trace.
            Restart the node if the failures continue.
