# promtool test rules proglog.rules.test.yml
rule_files:
  - proglog.rules.yml
evaluation_interval: 1m
tests:
  - name: a process that cannot be scraped
    interval: 1m
    input_series:
      - series: 'up{job="proglog", instance="a"}'
        values: '1 0 0 0'
      - series: 'up{job="other", instance="b"}'
        values: '0x3'
    alert_rule_test:
      - eval_time: 1m
        alertname: ProglogDown
      - eval_time: 3m
        alertname: ProglogDown
        exp_alerts:
          - exp_labels: {severity: critical, job: proglog, instance: a}
            exp_annotations:
              runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogdown
              summary: 'a does not respond on its admin port'
              description: >-
                Prometheus could not scrape the node for a minute. If the process has exited, the server log says why,
                and `proglog log verify <data>` checks its files. If it is running, check the network between the node
                and Prometheus. While two nodes are down, the partitions that they share accept no appends.

  - name: a check that fails for a minute (a restart), and one that fails for three
    interval: 1m
    input_series:
      - series: 'proglog_health_holds{job="proglog", instance="a", proglog_check="log"}'
        values: '1 0 1 0 0 0 0'
      - series: 'proglog_health_holds{job="proglog", instance="a", proglog_check="server"}'
        values: '1x6'
    alert_rule_test:
      - eval_time: 2m
        alertname: ProglogNotReady
      - eval_time: 6m
        alertname: ProglogNotReady
        exp_alerts:
          - exp_labels: {severity: critical, job: proglog, instance: a}
            exp_annotations:
              runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglognotready
              summary: 'a is not ready, by these checks: log'
              description: >-
                The process is running, but should get no requests. `curl http://a/health/ready` shows the problem.

  - name: one call in ten fails, by invalid requests on a and by the server on b
    interval: 1m
    input_series:
      - series: 'rpc_server_call_duration_seconds_count{job="proglog", instance="a", rpc_method="m", rpc_response_status_code="OK"}'
        values: '0+90x20'
      - series: 'rpc_server_call_duration_seconds_count{job="proglog", instance="a", rpc_method="m", rpc_response_status_code="OUT_OF_RANGE"}'
        values: '0+10x20'
      - series: 'rpc_server_call_duration_seconds_count{job="proglog", instance="b", rpc_method="m", rpc_response_status_code="OK"}'
        values: '0+90x20'
      - series: 'rpc_server_call_duration_seconds_count{job="proglog", instance="b", rpc_method="m", rpc_response_status_code="UNAVAILABLE"}'
        values: '0+10x20'
    promql_expr_test:
      - eval_time: 15m
        expr: instance:rpc_server_failures:ratio_rate5m
        exp_samples:
          - labels: 'instance:rpc_server_failures:ratio_rate5m{job="proglog", instance="b"}'
            value: 0.1
      - eval_time: 15m
        expr: instance_method:rpc_server_calls:rate5m * 60
        exp_samples:
          - labels: '{job="proglog", instance="a", rpc_method="m"}'
            value: 100
          - labels: '{job="proglog", instance="b", rpc_method="m"}'
            value: 100
    alert_rule_test:
      - eval_time: 15m
        alertname: ProglogErrors
        exp_alerts:
          - exp_labels: {severity: warning, job: proglog, instance: b}
            exp_annotations:
              runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogerrors
              summary: '10% of the calls to b fail'
              description: >-
                Only the server's failures count, not invalid requests of clients. The panels "Calls by status" and
                "Kafka errors" show the codes. The server log has a line for each failed gRPC call, with the trace id.

  - name: a disk whose syncs take a quarter of a second
    interval: 1m
    input_series:
      - series: 'proglog_log_sync_duration_seconds_bucket{job="proglog", instance="a", le="0.1"}'
        values: '0+90x30'
      - series: 'proglog_log_sync_duration_seconds_bucket{job="proglog", instance="a", le="0.25"}'
        values: '0+100x30'
      - series: 'proglog_log_sync_duration_seconds_bucket{job="proglog", instance="a", le="+Inf"}'
        values: '0+100x30'
    alert_rule_test:
      - eval_time: 5m
        alertname: ProglogSlowSync
      - eval_time: 20m
        alertname: ProglogSlowSync
        exp_alerts:
          - exp_labels: {severity: warning, job: proglog, instance: a}
            exp_annotations:
              runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogslowsync
              summary: '1% of the fsyncs on a take over 235ms'
              description: >-
                Each append waits for a sync. Another program may be writing to this disk, the disk may be failing, or
                a cloud volume may have used up its quota of operations. Check with `iostat -x 1`.

  - name: the same disk, to which only partitions write
    interval: 1m
    input_series:
      - series: 'proglog_logs_sync_duration_seconds_bucket{job="proglog", instance="a", le="0.1"}'
        values: '0+90x30'
      - series: 'proglog_logs_sync_duration_seconds_bucket{job="proglog", instance="a", le="0.25"}'
        values: '0+100x30'
      - series: 'proglog_logs_sync_duration_seconds_bucket{job="proglog", instance="a", le="+Inf"}'
        values: '0+100x30'
    alert_rule_test:
      - eval_time: 5m
        alertname: ProglogSlowSync
      - eval_time: 20m
        alertname: ProglogSlowSync
        exp_alerts:
          - exp_labels: {severity: warning, job: proglog, instance: a}
            exp_annotations:
              runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogslowsync
              summary: '1% of the fsyncs on a take over 235ms'
              description: >-
                Each append waits for a sync. Another program may be writing to this disk, the disk may be failing, or
                a cloud volume may have used up its quota of operations. Check with `iostat -x 1`.

  - name: a transaction that stays open
    interval: 1m
    input_series:
      - series: 'proglog_logs_transaction_age_seconds{job="proglog", instance="a", proglog_log="orders"}'
        values: '0+60x30'
    alert_rule_test:
      - eval_time: 9m
        alertname: ProglogTransactionOpen
      - eval_time: 11m
        alertname: ProglogTransactionOpen
        exp_alerts:
          - exp_labels: {severity: warning, job: proglog}
            exp_annotations:
              runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogtransactionopen
              summary: 'partitions that a transaction has held back for ten minutes: 1, such as orders'
              description: >-
                Consumers with read_committed wait for its end. `proglog topic describe` names it.

  - name: a changed access list that is invalid, and certificates that expire in thirty days and in a year
    interval: 1m
    input_series:
      - series: 'proglog_files_newest{job="proglog", instance="a", proglog_files="access list"}'
        values: '1 0x130'
      - series: 'proglog_files_newest{job="proglog", instance="a", proglog_files="peer certificate"}'
        values: '1x130'
      - series: 'proglog_certificate_expiry_seconds{job="proglog", instance="a", proglog_files="server certificate"}'
        values: '2592000x130'
      - series: 'proglog_certificate_expiry_seconds{job="proglog", instance="a", proglog_files="peer certificate"}'
        values: '31536000x130'
    alert_rule_test:
      - eval_time: 1m
        alertname: ProglogFilesRejected
      - eval_time: 3m
        alertname: ProglogFilesRejected
        exp_alerts:
          - exp_labels: {severity: warning, job: proglog, instance: a, proglog_files: access list}
            exp_annotations:
              runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogfilesrejected
              summary: 'a does not use the new access list'
              description: >-
                The changed files are invalid, so the old files stay in effect: a revoked permission may still be
                granted. The server log names the file and the line.
      - eval_time: 30m
        alertname: ProglogCertificateExpires
      - eval_time: 120m
        alertname: ProglogCertificateExpires
        exp_alerts:
          - exp_labels: {severity: warning, job: proglog, instance: a, proglog_files: server certificate}
            exp_annotations:
              runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogcertificateexpires
              summary: 'the server certificate of a expires in 29d 22h 0m 0s'
              description: >-
                After that, clients and other nodes reject new connections to this node. Replace the files: the
                running server uses them within a second.

  - name: a partition in which a group has never committed
    interval: 1m
    input_series:
      - {series: 'proglog_consumer_lag{job="proglog", instance="a", proglog_log="orders", proglog_consumer="group:billing"}', values: '0x20'}
      - {series: 'proglog_consumer_position{job="proglog", instance="a", proglog_log="orders", proglog_consumer="group:billing"}', values: '0+1x20'}
      - {series: 'proglog_consumer_lag{job="proglog", instance="a", proglog_log="orders:1", proglog_consumer="group:billing"}', values: '500x20'}
      - {series: 'proglog_consumer_position{job="proglog", instance="a", proglog_log="orders:1", proglog_consumer="group:billing"}', values: '-1x20'}
      - {series: 'proglog_consumer_lag{job="proglog", instance="a", proglog_log="orders:2", proglog_consumer="group:billing"}', values: '0x20'}
      - {series: 'proglog_consumer_position{job="proglog", instance="a", proglog_log="orders:2", proglog_consumer="group:billing"}', values: '-1x20'}
    alert_rule_test:
      - eval_time: 12m
        alertname: ProglogConsumerStuck
        exp_alerts:
          - exp_labels: {severity: warning, job: proglog, proglog_consumer: "group:billing"}
            exp_annotations:
              runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogconsumerstuck
              summary: 'partitions in which group:billing does not advance: 1, such as orders:1'
              description: >-
                This consumer lags and has committed no new offset. Check its application. If the consumer is
                permanently gone, delete its position with `proglog positions --delete`, or a group with Kafka's tools.

  - name: partitions and their consumers
    interval: 1m
    input_series:
      - series: 'proglog_consumer_lag{job="proglog", instance="a", proglog_log="orders", proglog_consumer="billing"}'
        values: '5x20'
      - series: 'proglog_consumer_position{job="proglog", instance="a", proglog_log="orders", proglog_consumer="billing"}'
        values: '7x20'
      - series: 'proglog_consumer_lag{job="proglog", instance="a", proglog_log="orders", proglog_consumer="slow"}'
        values: '900x20'
      - series: 'proglog_consumer_position{job="proglog", instance="a", proglog_log="orders", proglog_consumer="slow"}'
        values: '0+1x20'
      - series: 'proglog_consumer_lag{job="proglog", instance="a", proglog_log="orders", proglog_consumer="idle"}'
        values: '0x20'
      - series: 'proglog_consumer_position{job="proglog", instance="a", proglog_log="orders", proglog_consumer="idle"}'
        values: '7x20'
      - series: 'proglog_logs_has_leader{job="proglog", instance="a", proglog_log="clicks"}'
        values: '1 0 1 0x17'
      - series: 'proglog_logs_copies_missing{job="proglog", instance="a", proglog_log="orders"}'
        values: '1x20'
    alert_rule_test:
      - eval_time: 12m
        alertname: ProglogConsumerStuck
        exp_alerts:
          - exp_labels: {severity: warning, job: proglog, proglog_consumer: billing}
            exp_annotations:
              runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogconsumerstuck
              summary: 'partitions in which billing does not advance: 1, such as orders'
              description: >-
                This consumer lags and has committed no new offset. Check its application. If the consumer is
                permanently gone, delete its position with `proglog positions --delete`, or a group with Kafka's tools.
      - eval_time: 4m
        alertname: ProglogLogWithoutLeader
      - eval_time: 6m
        alertname: ProglogLogWithoutLeader
        exp_alerts:
          - exp_labels: {severity: critical, job: proglog}
            exp_annotations:
              runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#progloglogwithoutleader
              summary: 'partitions without a leader: 1, such as clicks'
              description: >-
                They accept no appends. `proglog topic describe --unavailable-partitions` lists them, and `proglog log
                describe` shows which replicas of one are down.
      - eval_time: 16m
        alertname: ProglogCopyMissing
        exp_alerts:
          - exp_labels: {severity: warning, job: proglog}
            exp_annotations:
              runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogcopymissing
              summary: 'replicas that are not in sync: 1'
              description: >-
                One more failure can stop their partitions, which `proglog topic describe --under-replicated-partitions`
                lists. Start the node, or move its replicas with `proglog rebalance --without`.

  - name: nodes that differ, and partitions at risk
    interval: 1m
    input_series:
      - series: 'proglog_config_differs{job="proglog", instance="a", proglog_node="node-3", proglog_config="users file"}'
        values: '1x20'
      - series: 'proglog_config_differs{job="proglog", instance="a", proglog_node="node-3", proglog_config="ACL policy file"}'
        values: '1x5 0x15'
      - series: 'proglog_logs_at_risk{job="proglog", instance="a", proglog_log="orders", proglog_reason="node_left"}'
        values: '1x20'
      - series: 'proglog_logs_at_risk{job="proglog", instance="a", proglog_log="orders:1", proglog_reason="few_replicas"}'
        values: '1x20'
      - series: 'proglog_logs_at_risk{job="proglog", instance="a", proglog_log="kafka:groups", proglog_reason="few_zones"}'
        values: '1x20'
      - series: 'proglog_logs_at_risk{job="proglog", instance="a", proglog_log="clicks", proglog_reason="two_zones"}'
        values: '1x20'
      - series: 'proglog_logs_at_risk{job="proglog", instance="a", proglog_log="prices", proglog_reason="out_of_sync"}'
        values: '1x20'
      - series: 'proglog_logs_at_risk{job="proglog", instance="a", proglog_log="sound", proglog_reason="none"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 5m
        alertname: ProglogNodeDiffers
      - eval_time: 11m
        alertname: ProglogNodeDiffers
        exp_alerts:
          - exp_labels: {severity: warning, job: proglog, instance: a, proglog_node: node-3}
            exp_annotations:
              runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglognodediffers
              summary: 'node-3 (a) differs from the other nodes in: users file'
              description: >-
                What a client may do or gets depends on the node that it reaches. `proglog servers` shows the
                difference. Give all nodes the same file or setting.
      - eval_time: 14m
        alertname: ProglogPartitionAtRisk
      - eval_time: 16m
        alertname: ProglogPartitionAtRisk
        exp_alerts:
          - exp_labels: {severity: warning, job: proglog, proglog_reason: few_replicas}
            exp_annotations:
              runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogpartitionatrisk
              summary: 'partitions that tolerate too few failures: 1, such as orders:1'
              description: >-
                They have fewer replicas than the cluster could hold: start all nodes, or raise max-log-copies. `proglog
                topic list` has the details.
          - exp_labels: {severity: warning, job: proglog, proglog_reason: few_zones}
            exp_annotations:
              runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogpartitionatrisk
              summary: 'partitions that tolerate too few failures: 1, such as kafka:groups'
              description: >-
                One zone has a majority of the replicas, although another zone has none: run `proglog rebalance`.
                `proglog topic list` has the details.
          - exp_labels: {severity: warning, job: proglog, proglog_reason: two_zones}
            exp_annotations:
              runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogpartitionatrisk
              summary: 'partitions that tolerate too few failures: 1, such as clicks'
              description: >-
                One of only two zones has a majority of the replicas: add a node in a third zone, and rebalance.
                `proglog topic list` has the details.

  - name: trouble that only partitions and Kafka's clients have
    interval: 1m
    input_series:
      - series: 'proglog_logs_failures_total{job="proglog", instance="a", proglog_log="orders", proglog_operation="append", error_type="unavailable"}'
        values: '0+5x20'
      - series: 'proglog_logs_failures_total{job="proglog", instance="a", proglog_log="clicks", proglog_operation="append", error_type="refused"}'
        values: '0+5x20'
      - series: 'proglog_logs_damaged_total{job="proglog", instance="a"}'
        values: '0x20'
      - series: 'proglog_logs_damaged_total{job="proglog", instance="a", proglog_log="orders"}'
        values: '1x20'
      - series: 'proglog_logs_append_duration_seconds_bucket{job="proglog", instance="a", le="0.5"}'
        values: '0+90x20'
      - series: 'proglog_logs_append_duration_seconds_bucket{job="proglog", instance="a", le="1.0"}'
        values: '0+100x20'
      - series: 'proglog_logs_append_duration_seconds_bucket{job="proglog", instance="a", le="+Inf"}'
        values: '0+100x20'
      - series: 'proglog_kafka_requests_total{job="proglog", instance="b", proglog_kafka_api="Produce"}'
        values: '0+1200x20'
      - series: 'proglog_kafka_errors_total{job="proglog", instance="b", error_type="REQUEST_TIMED_OUT"}'
        values: '0+120x20'
      - series: 'proglog_kafka_errors_total{job="proglog", instance="b", error_type="TOPIC_AUTHORIZATION_FAILED"}'
        values: '0+60x20'
      - series: 'proglog_kafka_errors_total{job="proglog", instance="b", error_type="TRANSACTIONAL_ID_AUTHORIZATION_FAILED"}'
        values: '0+60x20'
    alert_rule_test:
      - eval_time: 20m
        alertname: ProglogAppendsFail
        exp_alerts:
          - exp_labels: {severity: critical, job: proglog, instance: a}
            exp_annotations:
              runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogappendsfail
              summary: 'logs whose appends fail on a: 1, such as orders'
              description: >-
                Appends have failed for five minutes. The server log says why. If the disk is full, free some space, and
                appends work again. If a sync has failed, check the disk, then restart the server: until then it accepts
                no appends.
      - eval_time: 20m
        alertname: ProglogDamagedLog
        exp_alerts:
          - exp_labels: {severity: critical, job: proglog, instance: a}
            exp_annotations:
              runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogdamagedlog
              summary: 'corrupt logs on a: 1, such as orders'
              description: >-
                Since the server started, it could not read a record that had been synced. The server log names the file
                and the position. Stop the server, copy the data directory, and run `proglog log verify` on the copy.
                Check the kernel's log for disk errors.
      - eval_time: 20m
        alertname: ProglogSlowAppend
        exp_alerts:
          - exp_labels: {severity: warning, job: proglog, instance: a}
            exp_annotations:
              runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogslowappend
              summary: '1% of the appends on a take over 950ms'
              description: >-
                If syncs are slow too, check the disk. If not, the process lacks CPU time or spends it on garbage
                collection: see the panels of the JVM.
      - eval_time: 20m
        alertname: ProglogErrors
        exp_alerts:
          - exp_labels: {severity: warning, job: proglog, instance: b}
            exp_annotations:
              runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogerrors
              summary: '10% of the calls to b fail'
              description: >-
                Only the server's failures count, not invalid requests of clients. The panels "Calls by status" and
                "Kafka errors" show the codes. The server log has a line for each failed gRPC call, with the trace id.
      - eval_time: 20m
        alertname: ProglogDenials
        exp_alerts:
          - exp_labels: {severity: warning, job: proglog}
            exp_annotations:
              runbook_url: https://github.com/proglog/proglog-java/blob/main/docs/reference/alerts.md#proglogdenials
              summary: '2 calls/s are denied on b'
              description: >-
                A client lacks a permission, or a change of the ACL has locked out a client that worked before. The
                audit log names the subject and the action.
