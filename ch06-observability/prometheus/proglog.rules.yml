# Recording rules and alerts for the job `proglog`.
# Series named proglog_log_ are of the default log, and proglog_logs_ of named logs and topics.
# A counter with labels has no series before its first event. Its expression is empty then, and no alert fires.
groups:
  - name: proglog-recordings
    rules:
      - record: instance_method:rpc_server_calls:rate5m
        expr: sum by (job, instance, rpc_method) (rate(rpc_server_call_duration_seconds_count{job="proglog"}[5m]))
      # Only the server's failures: invalid requests (OUT_OF_RANGE, PERMISSION_DENIED ...) do not count.
      - record: instance:rpc_server_failures:ratio_rate5m
        expr: |
          sum by (job, instance) (rate(rpc_server_call_duration_seconds_count{job="proglog", rpc_response_status_code=~"UNKNOWN|DEADLINE_EXCEEDED|RESOURCE_EXHAUSTED|ABORTED|INTERNAL|UNAVAILABLE|DATA_LOSS"}[5m]))
            /
          sum by (job, instance) (rate(rpc_server_call_duration_seconds_count{job="proglog"}[5m]))
      - record: instance:log_appended_records:rate5m
        expr: sum by (job, instance) (rate(proglog_log_appended_records_total{job="proglog"}[5m]))
      - record: instance:log_append_duration_seconds:p99_5m
        expr: histogram_quantile(0.99, sum by (job, instance, le) (rate(proglog_log_append_duration_seconds_bucket{job="proglog"}[5m])))
      - record: instance:logs_appended_records:rate5m
        expr: sum by (job, instance) (rate(proglog_logs_appended_records_total{job="proglog"}[5m]))
      - record: instance:logs_append_duration_seconds:p99_5m
        expr: histogram_quantile(0.99, sum by (job, instance, le) (rate(proglog_logs_append_duration_seconds_bucket{job="proglog"}[5m])))
      - record: instance:logs_sync_duration_seconds:p99_5m
        expr: histogram_quantile(0.99, sum by (job, instance, le) (rate(proglog_logs_sync_duration_seconds_bucket{job="proglog"}[5m])))
      - record: instance:kafka_failures:ratio_rate5m
        expr: |
          sum by (job, instance) (rate(proglog_kafka_errors_total{job="proglog", error_type=~"UNKNOWN_SERVER_ERROR|REQUEST_TIMED_OUT|KAFKA_STORAGE_ERROR|NOT_LEADER_OR_FOLLOWER|NOT_ENOUGH_REPLICAS|NOT_ENOUGH_REPLICAS_AFTER_APPEND|LEADER_NOT_AVAILABLE|NOT_COORDINATOR|COORDINATOR_NOT_AVAILABLE|NOT_CONTROLLER"}[5m]))
            /
          sum by (job, instance) (rate(proglog_kafka_requests_total{job="proglog"}[5m]))
      - record: instance:log_sync_duration_seconds:p99_5m
        expr: histogram_quantile(0.99, sum by (job, instance, le) (rate(proglog_log_sync_duration_seconds_bucket{job="proglog"}[5m])))

  - name: proglog-alerts
    rules:
      - alert: ProglogDown
        expr: up{job="proglog"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/operating.md#proglogdown
          summary: '{{ $labels.instance }} does not respond on its admin port'
          description: >-
            Prometheus could not scrape the node for a minute. If the process has exited, the server log says why, and
            `proglog log verify <data>` checks its files. If it is running, check the network between the node and
            Prometheus.

      - alert: ProglogNotReady
        expr: min by (job, instance, proglog_check) (proglog_health_holds{job="proglog"}) == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/operating.md#proglognotready
          summary: 'the health check {{ $labels.proglog_check }} of {{ $labels.instance }} fails'
          description: >-
            The process is running, but should get no requests. `curl http://{{ $labels.instance }}/health/ready`
            shows the problem.

      - alert: ProglogDamagedLog
        # Not an increase: the first failure creates the series, so there is no increase to see.
        expr: |
          sum by (job, instance) (proglog_log_failures_total{job="proglog", error_type="corrupt"}) > 0
            or
          sum by (job, instance, proglog_log) (proglog_logs_failures_total{job="proglog", error_type="corrupt"}) > 0
            or
          sum by (job, instance, proglog_log) (proglog_logs_damaged_total{job="proglog"}) > 0
            or
          sum by (job, instance) (proglog_kafka_errors_total{job="proglog", error_type="KAFKA_STORAGE_ERROR"}) > 0
        for: 0m
        labels: {severity: critical}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/operating.md#proglogdamagedlog
          summary: 'the log {{ with $labels.proglog_log }}{{ . }} {{ end }}of {{ $labels.instance }} is corrupt'
          description: >-
            Since the server started, it could not read a record that had been synced. The server log names the file
            and the position. Stop the server, copy the data directory, and run `proglog log verify` on the copy.
            Check the kernel's log for disk errors.

      - alert: ProglogAppendsFail
        expr: |
          sum by (job, instance, error_type) (rate(proglog_log_failures_total{job="proglog", proglog_operation="append", error_type!="refused"}[5m])) > 0
            or
          sum by (job, instance, proglog_log, error_type) (rate(proglog_logs_failures_total{job="proglog", proglog_operation="append", error_type!="refused"}[5m])) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/operating.md#proglogappendsfail
          summary: 'appends {{ with $labels.proglog_log }}to {{ . }} {{ end }}fail on {{ $labels.instance }}: {{ $labels.error_type }}'
          description: >-
            Appends have failed for five minutes. The server log says why. If the disk is full, free some space, and
            appends work again. If a sync has failed, check the disk, then restart the server: until then it accepts
            no appends.

      - alert: ProglogErrors
        expr: instance:rpc_server_failures:ratio_rate5m > 0.05 or instance:kafka_failures:ratio_rate5m > 0.05
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/operating.md#proglogerrors
          summary: '{{ $value | humanizePercentage }} of the calls to {{ $labels.instance }} fail'
          description: >-
            Only the server's failures count, not invalid requests of clients. The panels "Calls by status" and
            "Kafka errors" show the codes. The server log has a line for each failed gRPC call, with the trace id.

      - alert: ProglogSlowSync
        expr: instance:log_sync_duration_seconds:p99_5m > 0.1 or instance:logs_sync_duration_seconds:p99_5m > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/operating.md#proglogslowsync
          summary: '1% of the fsyncs on {{ $labels.instance }} take over {{ $value | humanizeDuration }}'
          description: >-
            Each append waits for a sync. Another program may be writing to this disk, the disk may be failing, or a
            cloud volume may have used up its quota of operations. Check with `iostat -x 1`.

      - alert: ProglogSlowAppend
        expr: instance:log_append_duration_seconds:p99_5m > 0.5 or instance:logs_append_duration_seconds:p99_5m > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/operating.md#proglogslowappend
          summary: '1% of the appends on {{ $labels.instance }} take over {{ $value | humanizeDuration }}'
          description: >-
            If syncs are slow too, check the disk. If not, the process lacks CPU time or spends it on garbage
            collection: see the panels of the JVM.

      - alert: ProglogDenials
        expr: |
          sum by (job, instance) (rate(rpc_server_call_duration_seconds_count{job="proglog", rpc_response_status_code=~"PERMISSION_DENIED|UNAUTHENTICATED"}[5m])) > 1
            or
          sum by (job, instance) (rate(proglog_kafka_errors_total{job="proglog", error_type=~"(TOPIC|GROUP|CLUSTER)_AUTHORIZATION_FAILED"}[5m])) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/operating.md#proglogdenials
          summary: '{{ $labels.instance }} denies {{ $value | humanize }} calls/s'
          description: >-
            A client lacks a permission, or a change of the ACL has locked out a client that worked before.
            The audit log names the subject and the action.

      - alert: ProglogFilesRejected
        expr: min by (job, instance, proglog_files) (proglog_files_newest{job="proglog"}) == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/operating.md#proglogfilesrejected
          summary: '{{ $labels.instance }} does not use the new {{ $labels.proglog_files }}'
          description: >-
            The changed files are invalid, so the old files stay in effect: a revoked permission may still be
            granted. The server log names the file and the line.

      - alert: ProglogNodeDiffers
        expr: proglog_config_differs{job="proglog"} > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/operating.md#proglognodediffers
          summary: 'the {{ $labels.proglog_config }} of {{ $labels.proglog_node }} ({{ $labels.instance }}) differs from that of the other nodes'
          description: >-
            What a client may do or gets depends on the node that it reaches. `proglog servers` shows the difference.
            Give all nodes the same file or setting.

      - alert: ProglogCertificateExpires
        expr: min by (job, instance, proglog_files) (proglog_certificate_expiry_seconds{job="proglog"}) - time() < 30 * 86400
        for: 60m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/operating.md#proglogcertificateexpires
          summary: 'the {{ $labels.proglog_files }} of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}'
          description: >-
            After that, clients and other nodes reject new connections to this node. Replace the files: the running
            server uses them within a second.

      - alert: ProglogConsumerStuck
        expr: |
          proglog_consumer_lag{job="proglog"} > 0
            and
          proglog_consumer_position{job="proglog"} == (proglog_consumer_position{job="proglog"} offset 1m)
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/operating.md#proglogconsumerstuck
          summary: '{{ $labels.proglog_consumer }} does not advance in {{ $labels.proglog_log }} on {{ $labels.instance }}'
          description: >-
            This consumer lags and has committed no new offset. Check its application. If the consumer is
            permanently gone, delete its position with `proglog positions --delete`, or a group with Kafka's tools.

      - alert: ProglogLogWithoutLeader
        expr: proglog_logs_has_leader{job="proglog"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/operating.md#progloglogwithoutleader
          summary: '{{ $labels.instance }} knows no leader of {{ $labels.proglog_log }}'
          description: >-
            The log accepts no appends. `proglog log describe` shows which of its replicas are down.

      - alert: ProglogCopyMissing
        expr: proglog_logs_copies_missing{job="proglog"} > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/operating.md#proglogcopymissing
          summary: '{{ $labels.instance }} is missing a replica of {{ $labels.proglog_log }}'
          description: >-
            One more failure makes the log unavailable. Start the node with that replica, or move the replica with
            `proglog log move`.

      # ProglogCopyMissing covers the replicas that are out of sync.
      - alert: ProglogPartitionAtRisk
        expr: proglog_logs_at_risk{job="proglog", proglog_reason!="out_of_sync"} > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/operating.md#proglogpartitionatrisk
          summary: '{{ $labels.instance }} finds that {{ $labels.proglog_log }} tolerates too few failures'
          description: >-
            {{ if eq $labels.proglog_reason "node_left" -}}
            A replica is on a node that has left the cluster: move it with `proglog log move`.
            {{- else if eq $labels.proglog_reason "few_replicas" -}}
            The partition has fewer replicas than the cluster could hold: start all nodes, or raise max-log-copies.
            {{- else if eq $labels.proglog_reason "few_zones" -}}
            One zone has a majority of the replicas, although another zone has none: run `proglog rebalance`.
            {{- else -}}
            One of only two zones has a majority of the replicas: add a node in a third zone, and rebalance.
            {{- end }} `proglog log describe {{ $labels.proglog_log }}` has the details.

      - alert: ProglogTransactionOpen
        expr: max by (job, proglog_log) (proglog_logs_transaction_age_seconds{job="proglog"}) > 900
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/operating.md#proglogtransactionopen
          summary: 'a transaction has been open in {{ $labels.proglog_log }} for more than 15 minutes'
          description: >-
            Consumers with read_committed wait for its end. `proglog topic describe` names it.

      - alert: ProglogHeapNearlyFull
        expr: |
          sum by (job, instance) (jvm_memory_used_after_last_gc_bytes{job="proglog", jvm_memory_type="heap"})
            /
          max by (job, instance) (jvm_memory_limit_bytes{job="proglog", jvm_memory_type="heap"}) > 0.85
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/operating.md#proglogheapnearlyfull
          summary: 'the heap of {{ $labels.instance }} is {{ $value | humanizePercentage }} full after garbage collection'
          description: >-
            This memory is in use. Many open streams with large values need more heap: see the panel "Open calls".
            Raise -Xmx, or find the cause with `jcmd <pid> GC.class_histogram`.

      - alert: ProglogCollectsGarbage
        expr: sum by (job, instance) (rate(jvm_gc_duration_seconds_sum{job="proglog"}[5m])) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/operating.md#proglogcollectsgarbage
          summary: '{{ $labels.instance }} spends {{ $value | humanizePercentage }} of the time on garbage collection'
          description: >-
            Each pause delays all clients. Raise -Xmx, or reduce the load.
