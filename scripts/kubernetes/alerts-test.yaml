# Cases for `promtool test rules`. Each asks for all alerts that fire, so a false alarm fails it too.
rule_files: [tallystick/files/alerts.yaml]
evaluation_interval: 30s
tests:
  - name: a failover and a restart raise nothing
    interval: 30s
    input_series:
      - {series: 'tallystick_healthy{shard="0",member="0"}', values: 1x10 stale _ 1x20}
      - {series: 'tallystick_healthy{shard="0",member="1"}', values: 1x33}
      - {series: 'tallystick_ready{shard="0",member="0"}', values: 1x10 stale _ 0 1x19}
      - {series: 'tallystick_cluster_role{shard="0",member="0"}', values: 2x10 stale _ 0x20}
      - {series: 'tallystick_cluster_role{shard="0",member="1"}', values: 0x11 2x21}
      - {series: 'tallystick_cluster_term{shard="0",member="1"}', values: 0x11 1x21}
      - {series: 'tallystick_trade_busts_total{shard="0",member="0"}', values: 4x10 stale _ 0 4x19}
      - {series: 'tallystick_trade_busts_total{shard="0",member="1"}', values: 4x33}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[16m])', eval_time: 16m, exp_samples: []}

  - name: all of one shard is gone
    interval: 30s
    input_series:
      - {series: 'tallystick_healthy{shard="0",member="0"}', values: 1x20}
      - {series: 'tallystick_cluster_role{shard="0",member="0"}', values: 2x20}
      - {series: 'tallystick_healthy{shard="1",member="0"}', values: 1x4 stale}
      - {series: 'tallystick_cluster_role{shard="1",member="0"}', values: 2x4 stale}
    promql_expr_test:
      - expr: &firing count by (alertname, shard) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: [{labels: '{alertname="TallystickNoLeader",shard="1"}', value: 1}]

  - name: shared memory fills up
    interval: 1m
    input_series:
      - {series: 'tallystick_shared_memory_connections_ratio{shard="0"}', values: 0.9x10}
      - {series: 'tallystick_no_room_total{shard="0"}', values: 0x5 1x5}
      - {series: 'tallystick_shared_memory_overflow_bytes{shard="1"}', values: 0x5 4096x2 0x3}
    promql_expr_test:
      - expr: *firing
        eval_time: 7m
        exp_samples:
          - {labels: '{alertname="TallystickSharedMemoryShort",shard="0"}', value: 1}
          - {labels: '{alertname="TallystickClientsTurnedAway",shard="0"}', value: 1}

  - name: a follower's pod is gone
    interval: 30s
    input_series:
      - {series: 'tallystick_healthy{shard="0",member="0"}', values: 1x20}
      - {series: 'tallystick_cluster_role{shard="0",member="0"}', values: 2x20}
      - {series: 'tallystick_healthy{shard="0",member="1"}', values: 1x4 stale}
    promql_expr_test:
      - expr: *firing
        eval_time: 7m
        exp_samples: [{labels: '{alertname="TallystickMemberMissing",shard="0"}', value: 1}]

  - name: the first reject at a bound counts, although its series begins at 1
    interval: 30s
    input_series:
      - {series: 'tallystick_rejects_total{shard="0",member="0",reason="BOUND_REACHED"}', values: _x10 1x30}
    promql_expr_test:
      - expr: *firing
        eval_time: 6m
        exp_samples: [{labels: '{alertname="TallystickBoundReached",shard="0"}', value: 1}]
      - {expr: *firing, eval_time: 15m, exp_samples: []}

  - name: one clock is behind, engine time stalls, and all clocks are ahead
    interval: 30s
    input_series:
      - {series: 'tallystick_clock_offset_seconds{shard="0",member="0"}', values: -9x10}
      - {series: 'tallystick_ready{shard="0",member="0"}', values: 1x10}
      - {series: 'tallystick_engine_time_ahead_seconds{shard="0",member="0"}', values: 0x10}
      - {series: 'tallystick_engine_timestamp_seconds{shard="0",member="0"}', values: 0+30x10}
      - {series: 'tallystick_ready{shard="1",member="0"}', values: 1x10}
      - {series: 'tallystick_engine_time_ahead_seconds{shard="1",member="0"}', values: 9000-30x10}
      - {series: 'tallystick_engine_timestamp_seconds{shard="1",member="0"}', values: 9000x10}
      - {series: 'tallystick_ready{shard="2",member="0"}', values: 1x10}
      - {series: 'tallystick_engine_time_ahead_seconds{shard="2",member="0"}', values: 0x10}
      - {series: 'tallystick_engine_timestamp_seconds{shard="2",member="0"}', values: 9000+30x10}
    promql_expr_test:
      - expr: *firing
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="TallystickClockWrong",shard="0"}', value: 1}
          - {labels: '{alertname="TallystickEngineTimeAhead",shard="1"}', value: 1}
          - {labels: '{alertname="TallystickEngineTimeOff",shard="2"}', value: 1}

  - name: disk, bounds and calendar run short
    interval: 30s
    input_series:
      - {series: 'tallystick_disk_free_bytes{shard="0",member="0"}', values: 9x30}
      - {series: 'tallystick_disk_warning_bytes{shard="0",member="0"}', values: 10x30}
      - {series: 'tallystick_bound_orders_ratio{shard="0",member="0"}', values: 0.85x30}
      - {series: 'tallystick_bound_pegs_ratio{shard="0",member="0"}', values: 0.85x30}
      - {series: 'tallystick_calendar_left_seconds{shard="0",member="0"}', values: 86400x30}
    promql_expr_test:
      - expr: *firing
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="TallystickDiskLow",shard="0"}', value: 1}
          - {labels: '{alertname="TallystickBoundNear",shard="0"}', value: 1}
          - {labels: '{alertname="TallystickCalendarRunsOut",shard="0"}', value: 1}

  - name: clearing needs attention, but a held price alerts once and a replayed log not at all
    interval: 30s
    input_series:
      - {series: 'tallystick_derivatives_stale{shard="0",member="0"}', values: 1x40}
      - {series: 'tallystick_prices_held{shard="0",member="0"}', values: 1x40}
      - {series: 'tallystick_derivatives_stale{shard="1",member="0"}', values: 1x40}
      - {series: 'tallystick_prices_held{shard="1",member="0"}', values: 0x40}
      - {series: 'tallystick_deleveragings_total{shard="0",member="0"}', values: 0x25 3x15}
      - {series: 'tallystick_deleveragings_total{shard="1",member="0"}', values: 3x20 0x5 3x15}
      - {series: 'tallystick_deleveragings_total{shard="1",member="1"}', values: 3x40}
      - {series: 'tallystick_bound_trader_references_ratio{shard="0",member="0"}', values: 0.9x40}
      - {series: 'tallystick_reference_ranges_forgotten_total{shard="0",member="0"}', values: 0x25 1x15}
      - {series: 'tallystick_site_state{shard="0",member="0"}', values: 3x40}
      - {series: 'tallystick_site_fenced{shard="0",member="0"}', values: 0x40}
      - {series: 'tallystick_leader_at_preferred_site{shard="0",member="0"}', values: 0x40}
      - {series: 'tallystick_money_held{shard="0",member="0"}', values: 1x40}
      - {series: 'tallystick_shard_differences{shard="0",member="0"}', values: 2x40}
    promql_expr_test:
      - expr: *firing
        eval_time: 17m
        exp_samples:
          - {labels: '{alertname="TallystickPriceHeld",shard="0"}', value: 1}
          - {labels: '{alertname="TallystickPriceStale",shard="1"}', value: 1}
          - {labels: '{alertname="TallystickDeleveraging",shard="0"}', value: 1}
          - {labels: '{alertname="TallystickReferencesNearCapacity",shard="0"}', value: 1}
          - {labels: '{alertname="TallystickReferencesForgotten",shard="0"}', value: 1}
          - {labels: '{alertname="TallystickSiteNotOpen",shard="0"}', value: 1}
          - {labels: '{alertname="TallystickLeaderNotAtPreferredSite",shard="0"}', value: 1}
          - {labels: '{alertname="TallystickMoneyHeld",shard="0"}', value: 1}
          - {labels: '{alertname="TallystickTransfersNotBooked",shard="0"}', value: 1}

  - name: one backup follows, and one stands still
    interval: 30s
    input_series:
      - {series: 'tallystick_backup_record_timestamp_seconds{shard="0"}', values: 0+30x30}
      - {series: 'tallystick_backup_record_timestamp_seconds{shard="1"}', values: 60x30}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - expr: *firing
        eval_time: 14m
        exp_samples: [{labels: '{alertname="TallystickBackupOld",shard="1"}', value: 1}]

  - name: busy servers and a short outage raise nothing
    interval: 30s
    input_series:
      - {series: 'tallystick_gateway_lag_seconds{shard="0"}', values: 1x10 30 60 1x28}
      - {series: 'tallystick_gateway_exchange_connected{shard="0"}', values: 1x10 0 0 1x28}
      - {series: 'tallystick_gateway_history_lag_events{shard="0"}', values: 900000x10 5x30}
      - {series: 'tallystick_gateway_requests_total{shard="0",status="2xx"}', values: 0+3000x40}
      - {series: 'tallystick_gateway_requests_total{shard="0",status="5xx"}', values: 0+30x40}
      - {series: 'tallystick_gateway_connections{shard="0"}', values: 50x40}
      - {series: 'tallystick_gateway_max_connections{shard="0"}', values: 100x40}
      - {series: 'tallystick_gateway_login_failures_total{shard="0",instance="gateway"}', values: 0+3x40}
      - {series: 'tallystick_fix_login_failures_total{shard="0",instance="fix"}', values: 0+3x40}
      - {series: 'tallystick_feed_login_failures_total{shard="0",instance="feed"}', values: 0+3x40}
      - {series: 'tallystick_feed_lag_seconds{shard="0"}', values: 1x10 30 60 1x28}
      - {series: 'tallystick_feed_backlog_bytes{shard="0"}', values: 4096x40}
      - {series: 'tallystick_seal_lag_seconds{shard="0"}', values: 1x10 30 60 90 1x27}
      - {series: 'tallystick_export_lag_seconds{shard="0"}', values: 1x10 30 60 90 1x27}
      - {series: 'tallystick_seal_checkpoint_timestamp_seconds{shard="0"}', values: 0+30x40}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[20m])', eval_time: 20m, exp_samples: []}

  - name: gateway, feed process and sealer stall, and a shard that is down alerts once
    interval: 30s
    input_series:
      - {series: 'tallystick_gateway_lag_seconds{shard="0"}', values: 0+30x40}
      - {series: 'tallystick_gateway_exchange_connected{shard="0"}', values: 1x40}
      - {series: 'tallystick_gateway_history_lag_events{shard="0"}', values: 200000x40}
      - {series: 'tallystick_gateway_requests_total{shard="0",status="2xx"}', values: 0+300x40}
      - {series: 'tallystick_gateway_requests_total{shard="0",status="5xx"}', values: 0+30x40}
      - {series: 'tallystick_gateway_connections{shard="0"}', values: 90x40}
      - {series: 'tallystick_gateway_max_connections{shard="0"}', values: 100x40}
      - {series: 'tallystick_gateway_login_failures_total{shard="0",instance="gateway"}', values: 0+90x40}
      - {series: 'tallystick_fix_login_failures_total{shard="0",instance="fix"}', values: 0+90x40}
      - {series: 'tallystick_feed_login_failures_total{shard="0",instance="feed"}', values: 0+90x40}
      - {series: 'tallystick_feed_lag_seconds{shard="0"}', values: 0+30x40}
      - {series: 'tallystick_feed_backlog_bytes{shard="0"}', values: 100000000x40}
      - {series: 'tallystick_seal_lag_seconds{shard="0"}', values: 0+30x40}
      - {series: 'tallystick_export_lag_seconds{shard="0"}', values: 0+30x40}
      - {series: 'tallystick_seal_checkpoint_timestamp_seconds{shard="0"}', values: 60x40}
      - {series: 'tallystick_gateway_lag_seconds{shard="1"}', values: 0+30x40}
      - {series: 'tallystick_gateway_exchange_connected{shard="1"}', values: 0x40}
    promql_expr_test:
      - expr: *firing
        eval_time: 19m
        exp_samples:
          - {labels: '{alertname="TallystickGatewayLags",shard="0"}', value: 1}
          - {labels: '{alertname="TallystickGatewayDisconnected",shard="1"}', value: 1}
          - {labels: '{alertname="TallystickGatewayHistoryLags",shard="0"}', value: 1}
          - {labels: '{alertname="TallystickGatewayErrors",shard="0"}', value: 1}
          - {labels: '{alertname="TallystickGatewayConnectionsNearLimit",shard="0"}', value: 1}
          - {labels: '{alertname="TallystickLoginsFail",shard="0"}', value: 3}
          - {labels: '{alertname="TallystickFeedLags",shard="0"}', value: 1}
          - {labels: '{alertname="TallystickFeedBacklog",shard="0"}', value: 1}
          - {labels: '{alertname="TallystickSealLags",shard="0"}', value: 1}
          - {labels: '{alertname="TallystickExportLags",shard="0"}', value: 1}
          - {labels: '{alertname="TallystickSealCheckpointOld",shard="0"}', value: 1}

  - name: an election, a wave of logons and a renewed certificate raise nothing at a binary gateway
    interval: 30s
    input_series:
      - {series: 'tallystick_binary_certificate_expiry_timestamp_seconds', values: 1000000x10 7000000x29}
      - {series: 'tallystick_binary_clients{service="orders"}', values: 70x40}
      - {series: 'tallystick_binary_clients{service="own_view"}', values: 70x40}
      - {series: 'tallystick_binary_clients_max', values: 100x40}
      - {series: 'tallystick_binary_leader_missing', values: 0x10 1 0x28}
      - {series: 'tallystick_binary_pending_connections', values: 0x10 900 0x28}
      - {series: 'tallystick_binary_goodbyes_total{reason="unavailable"}', values: 0x10 70x29}
      - {series: 'tallystick_binary_goodbyes_total{reason="finished"}', values: 0+90x40}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[20m])', eval_time: 20m, exp_samples: []}

  - name: an HTTP gateway keeps an old certificate, and its disk runs low
    interval: 30s
    input_series:
      - {series: 'tallystick_gateway_certificate_expiry_timestamp_seconds{instance="a"}', values: 1200000x40}
      - {series: 'tallystick_gateway_certificate_expiry_timestamp_seconds{instance="b"}', values: 1300000x40}
      - {series: 'tallystick_disk_free_bytes{instance="a"}', values: 9x40}
      - {series: 'tallystick_disk_warning_bytes{instance="a"}', values: 10x40}
    promql_expr_test:
      - expr: *firing
        eval_time: 19m
        exp_samples:
          - {labels: '{alertname="TallystickGatewayCertificateExpires"}', value: 1}
          - {labels: '{alertname="TallystickDiskLow"}', value: 1}

  - name: a FIX gateway keeps an old certificate
    interval: 30s
    input_series:
      - {series: 'tallystick_fix_certificate_expiry_timestamp_seconds', values: 1000000x40}
    promql_expr_test:
      - expr: *firing
        eval_time: 19m
        exp_samples:
          - {labels: '{alertname="TallystickFixCertificateExpires"}', value: 1}

  - name: an expired certificate in the chain of a valid one only causes a warning
    interval: 30s
    input_series:
      - {series: 'tallystick_binary_own_certificate_expiry_timestamp_seconds', values: 7000000x40}
      - {series: 'tallystick_binary_certificate_expiry_timestamp_seconds', values: 60x40}
    promql_expr_test:
      - expr: *firing
        eval_time: 19m
        exp_samples:
          - {labels: '{alertname="TallystickBinaryCertificateExpires"}', value: 1}

  - name: binary gateways fill up, lose the leader, and keep old certificates
    interval: 30s
    input_series:
      - {series: 'tallystick_binary_certificate_expiry_timestamp_seconds{instance="a"}', values: 1000000x40}
      - {series: 'tallystick_binary_certificate_expiry_timestamp_seconds{instance="b"}', values: 60x40}
      - {series: 'tallystick_binary_clients{service="orders"}', values: 90x40}
      - {series: 'tallystick_binary_clients{service="own_view"}', values: 85x40}
      - {series: 'tallystick_binary_clients{service="public_feed"}', values: 5x40}
      - {series: 'tallystick_binary_clients_max', values: 100x40}
      - {series: 'tallystick_binary_leader_missing{shard="0"}', values: 0x40}
      - {series: 'tallystick_binary_leader_missing{shard="1"}', values: 0x30 1 0 1 0 1 0 1 0 1}
      - {series: 'tallystick_binary_pending_connections', values: 1024x40}
      - {series: 'tallystick_binary_goodbyes_total{reason="no_room"}', values: 0+1x40}
      - {series: 'tallystick_binary_goodbyes_total{reason="logon_rejected"}', values: 0+90x40}
      - {series: 'tallystick_binary_goodbyes_total{reason="wrong_certificate"}', values: 0+1x40}
    promql_expr_test:
      - expr: *firing
        eval_time: 19m
        exp_samples:
          - {labels: '{alertname="TallystickBinaryCertificateExpires"}', value: 1}
          - {labels: '{alertname="TallystickBinaryCertificateEnds"}', value: 1}
          - {labels: '{alertname="TallystickBinaryNearlyFull"}', value: 2}
          - {labels: '{alertname="TallystickBinaryLeaderMissing",shard="1"}', value: 1}
          - {labels: '{alertname="TallystickBinaryTurnsAway"}', value: 1}
          - {labels: '{alertname="TallystickBinaryLogonsFail"}', value: 1}
          - {labels: '{alertname="TallystickBinaryWrongCertificate"}', value: 1}
          - {labels: '{alertname="TallystickBinaryLogonsPileUp"}', value: 1}

  - name: an export that goes on standby, and so loses its lag
    interval: 1m
    input_series:
      - {series: 'tallystick_export_standby', values: 0 0 1x18}
      - {series: 'tallystick_export_lag_seconds', values: 90 150 stale}
      - {series: 'tallystick_process_ready', values: 0 0 1x18}
    promql_expr_test:
      - expr: *firing
        eval_time: 19m
        exp_samples: []
