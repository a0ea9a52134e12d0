# Alerts for Prometheus, from the tables in docs/operating/monitoring.md and docs/operating/backup.md.
# They expect the job `tallystick`. If Prometheus watches several clusters, their targets must differ in one of the
# labels `namespace`, `exchange` and `shard`.
# A node that starts counts its log again. So rules on what all members count take the least of them.
#
# Metrics of those tables without a rule:
#   commands_total: only you know your trading hours.
#   joins_frames: it is 0 only until tally cluster upgrade.
#   cluster_commit_position_bytes, archive_position_bytes: scrapes are not simultaneous. TallystickNodeLags covers them.
#   messages_delayed_total: a short burst raises it. TallystickFlood covers a flood.
#   live_orders, mmp_entries, mmp_orders: TallystickBoundNear compares them with their capacity limit.
#   snapshot_timestamp_seconds: by default, snapshots follow the length of the log, as TallystickSnapshotOld does.
#   shared_memory_used_bytes, shared_memory_max_bytes: TallystickSharedMemoryShort tells when they matter.
#   report_backlog_bytes, replies_waiting_bytes: a burst raises them. TallystickReportsDropped tells when the backlog is too small.
#   fix_lag_seconds: above 3, the gateway is not ready, and that has a rule.
#   binary_messages_in_total, binary_messages_out_total, binary_snapshots_total: no value is wrong.
#   handovers_total, handovers_failed_total, handover_wait_seconds: the backoff bounds them. TallystickLeaderNotAtPreferredSite shows the result.
#   export_standby: no value is wrong. An export on standby is ready, and reports no lag.
#   leader: it names the leader. TallystickNoLeader asks for its role.
#   backup_last_run_timestamp_seconds, backup_last_event, backup_size_bytes, backup_snapshots: no value is wrong.
#   backup_read_bytes_total, backup_written_bytes_total: no value is wrong.
groups:
  - name: tallystick-cluster
    rules:
      - alert: TallystickNoLeader
        expr: |-
          max by (namespace, exchange, shard) (max_over_time(tallystick_healthy[1d]))
          unless max by (namespace, exchange, shard) (tallystick_cluster_role == 2)
        for: 30s
        labels: {severity: critical}
        annotations: {summary: "No member leads, so the exchange takes no orders. Start the missing nodes."}
      - alert: TallystickTwoLeaders
        expr: count by (namespace, exchange, shard) (tallystick_cluster_role == 2) > 1
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "Two members believe that they lead. Check the network between them."}
      - alert: TallystickClockWrong
        expr: abs(tallystick_clock_offset_seconds) > 1 or tallystick_clock_plausible == 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "The node's clock disagrees with the majority or with its system clock. See 'tally cluster status'."}
      - alert: TallystickEngineTimeAhead
        expr: min by (namespace, exchange, shard) (tallystick_engine_time_ahead_seconds and tallystick_ready == 1) > 5
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "Engine time is {{ $value | humanizeDuration }} ahead, so auctions and rate limits stall. Check the clocks, and run 'tally clock reset'."}
      - alert: TallystickEngineTimeOff
        expr: |-
          min by (namespace, exchange, shard) (abs(tallystick_engine_timestamp_seconds - timestamp(tallystick_engine_timestamp_seconds))
          and tallystick_ready == 1 and tallystick_engine_time_ahead_seconds <= 5) > 60
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "Engine time differs from the clock of Prometheus by {{ $value | humanizeDuration }}. All nodes may have a wrong clock."}
      - alert: TallystickMemberMissing
        expr: |-
          count by (namespace, exchange, shard) (max by (namespace, exchange, shard, member) (max_over_time(tallystick_healthy[1d])))
          > count by (namespace, exchange, shard) (tallystick_healthy)
        for: 3m
        labels: {severity: critical}
        annotations: {summary: "A member is down. Another failure may stop the exchange."}
      - alert: TallystickProcessDown
        expr: up{job="tallystick"} == 0
        for: 3m
        labels: {severity: warning}
        annotations: {summary: "The process does not serve its metrics."}
      - alert: TallystickProcessNotReady
        expr: tallystick_process_ready == 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "A gateway, feed, backup, seal or relay cannot do its job. Its /ready gives the reason."}
      - alert: TallystickNodeUnhealthy
        expr: tallystick_healthy == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "The node has failed or is stuck. Read its log."}
      - alert: TallystickNodeNotReady
        expr: tallystick_ready == 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The node takes no part in its cluster. Its /ready gives the reason."}
      - alert: TallystickElectionHangs
        expr: tallystick_cluster_election_state != 17
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "The node is still in an election, or is still catching up."}
      - alert: TallystickElectionsRepeat
        expr: |-
          max by (namespace, exchange, shard) (delta(tallystick_cluster_term[15m])) > 4
          or max by (namespace, exchange, shard) (increase(tallystick_cluster_elections_total[15m])) > 4
        labels: {severity: warning}
        annotations: {summary: "There were more elections than an update needs. Look for stalled machines."}
      - alert: TallystickTimerSilent
        expr: rate(tallystick_transactions_total[2m]) < 5 and tallystick_ready == 1 and tallystick_rules_version > 0
        for: 3m
        labels: {severity: critical}
        annotations: {summary: "The node applies less than half of the ten timer events a second."}
      - alert: TallystickMemberStandsStill
        expr: |-
          changes(tallystick_event_sequence[2m]) == 0 and tallystick_ready == 1
          and on (namespace, exchange, shard) changes(tallystick_event_sequence[2m]) > 1
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "The events of a ready member have stalled while another's continue."}
      - alert: TallystickNodeLags
        expr: tallystick_log_lag_bytes > 2 ^ 20 or tallystick_event_recording_lag_bytes > 2 ^ 20
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "The node or its disk is too slow."}
      - alert: TallystickCatchUpNotGaining
        expr: tallystick_catch_up_behind_bytes > 0 and avg_over_time(tallystick_catch_up_gain_bytes_per_second[1m]) <= 0
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "The member is not gaining on its leader. Check its disk, cores and network."}
      - alert: TallystickIntakeLimited
        expr: max_over_time(tallystick_catch_up_intake_limit_bytes_per_second[5m]) > 0
        labels: {severity: warning}
        annotations: {summary: "The leader has delayed busy participants, so that a member can catch up."}
      - alert: TallystickNodeStalled
        expr: increase(tallystick_stalls_total[5m]) > 0
        labels: {severity: warning}
        annotations: {summary: "The node took part, but applied nothing. Keep its log, and report a bug."}
      - alert: TallystickNodeErrors
        expr: |-
          increase(tallystick_cluster_errors_total[5m]) > 0
          or increase(tallystick_service_errors_total[5m]) > 0
          or increase(tallystick_archive_errors_total[5m]) > 0
          or increase(tallystick_driver_errors_total[5m]) > 0
          or increase(tallystick_driver_client_timeouts_total[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "The node keeps counting errors. Read its log."}
      - alert: TallystickPacketsLost
        expr: rate(tallystick_driver_naks_sent_total[5m]) > 1
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "The network loses packets or IP fragments."}
      - alert: TallystickRulesNotUpgraded
        expr: min by (namespace, exchange, shard) (tallystick_rules_version_known) > max by (namespace, exchange, shard) (tallystick_rules_version > 0)
        for: 1d
        labels: {severity: info}
        annotations: {summary: "All nodes know newer rules than are in force. See tally cluster upgrade."}
  - name: tallystick-resources
    rules:
      - alert: TallystickDiskLow
        expr: tallystick_disk_free_bytes < tallystick_disk_warning_bytes
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "On a full disk a node stops, and other processes cannot write. Purge, or grow the volume."}
      - alert: TallystickDiskFullInADay
        expr: predict_linear(tallystick_disk_free_bytes[6h], 86400) < 0
        for: 1h
        labels: {severity: warning}
        annotations: {summary: "At this rate the disk is full within a day."}
      - alert: TallystickFilesDamaged
        expr: tallystick_damaged_files > 0
        labels: {severity: critical}
        annotations: {summary: "The node has damaged files, and may not start again. 'tally cluster status' names them. Reseed it."}
      - alert: TallystickScrubOld
        expr: time() - (tallystick_scrub_timestamp_seconds > 0) > 14 * 86400
        for: 1h
        labels: {severity: warning}
        annotations: {summary: "The node has not checked all its files for two weeks. Raise scrubRate, or purge."}
      - alert: TallystickMemoryTooSmall
        expr: tallystick_heap_needed_bytes > tallystick_heap_max_bytes or tallystick_heap_needed_bytes > tallystick_machine_memory_bytes
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The capacity limits of the genesis allow more than the memory holds. /ready names the heap to set."}
      - alert: TallystickSharedMemoryShort
        expr: tallystick_shared_memory_connections_ratio > 0.8 or tallystick_shared_memory_overflow_bytes > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "Shared memory is nearly full. Restart the nodes one by one with more of it."}
      - alert: TallystickClientsTurnedAway
        expr: increase(tallystick_no_room_total[5m]) > 0 or increase(tallystick_handshakes_dropped_total[5m]) > 0
        labels: {severity: warning}
        annotations: {summary: "A node had no room for a connection or a reader. Its log names the client and the limit."}
      - alert: TallystickHeapFull
        expr: min_over_time(tallystick_heap_used_bytes[15m]) > 0.6 * tallystick_heap_max_bytes
        labels: {severity: critical}
        annotations: {summary: "The heap stays nearly full. Restart the nodes one by one with a larger one."}
      - alert: TallystickBoundNear
        expr: |-
          tallystick_bound_orders_ratio > 0.8
          or tallystick_bound_instruments_ratio > 0.8
          or tallystick_bound_participants_ratio > 0.8
          or tallystick_bound_accounts_ratio > 0.8
          or tallystick_bound_balances_ratio > 0.8
          or tallystick_bound_positions_ratio > 0.8
          or tallystick_bound_keys_ratio > 0.8
          or tallystick_bound_tokens_ratio > 0.8
          or tallystick_bound_risk_limits_ratio > 0.8
          or tallystick_bound_ids_ratio > 0.8
          or tallystick_bound_mmp_entries_ratio > 0.8
          or tallystick_bound_mmp_orders_ratio > 0.8
          or tallystick_bound_sessions_ratio > 0.8
          or tallystick_bound_connections_ratio > 0.8
          or tallystick_bound_alerts_ratio > 0.8
          or tallystick_bound_pegs_ratio > 0.8
          or tallystick_bound_trailing_stops_ratio > 0.8
          or tallystick_bound_auction_orders_ratio > 0.8
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "A capacity limit is {{ $value | humanizePercentage }} used; 'tally cluster status' names it. From 90 % on, large participants are rejected. See 'tally capacity set'."}
      - alert: TallystickBoundReached
        expr: |-
          max by (namespace, exchange, shard) (
            increase(tallystick_rejects_total{reason="BOUND_REACHED"}[5m]) > 0
            or (tallystick_rejects_total{reason="BOUND_REACHED"} unless tallystick_rejects_total{reason="BOUND_REACHED"} offset 5m)
          )
        labels: {severity: warning}
        annotations: {summary: "A request was rejected at a capacity limit."}
      - alert: TallystickReportRingsFull
        expr: max by (namespace, exchange, shard) (tallystick_ring_bytes >= tallystick_ring_bytes_bound > 0)
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "Sessions keep fewer reports than they should. Remove idle sessions."}
      - alert: TallystickReplaysNearBound
        expr: tallystick_archive_replays > 56
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The archive serves at most 64 readers at once."}
      - alert: TallystickWorkPending
        expr: max by (namespace, exchange, shard) (min_over_time(tallystick_pending_work[5m])) > 0
        labels: {severity: warning}
        annotations: {summary: "Long work has not ended for five minutes."}
      - alert: TallystickApplySlow
        expr: histogram_quantile(0.99, rate(tallystick_apply_time_seconds_bucket[5m])) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "One message in a hundred holds the market up for over 100 ms."}
      - alert: TallystickLongPause
        expr: |-
          tallystick_apply_time_max_seconds > 0.5 and delta(tallystick_apply_time_max_seconds[10m]) > 0
          or tallystick_timer_time_max_seconds > 0.1 and delta(tallystick_timer_time_max_seconds[10m]) > 0
          or tallystick_snapshot_duration_seconds > 0.5 and changes(tallystick_snapshot_duration_seconds[10m]) > 0
        labels: {severity: warning}
        annotations: {summary: "The market stalled for {{ $value | humanizeDuration }}."}
      - alert: TallystickSnapshotOld
        expr: tallystick_log_position_bytes - tallystick_snapshot_log_position_bytes > 2 * 128 * 2 ^ 20
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "The log since the last snapshot is twice the default snapshotLogLength. The next start will be slow."}
  - name: tallystick-clients
    rules:
      - alert: TallystickAnswersLost
        expr: increase(tallystick_duplicates_total[5m]) > 0 and changes(tallystick_cluster_term[10m]) == 0 and tallystick_cluster_role == 2
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "Clients repeat messages without an election, so answers do not reach them."}
      - alert: TallystickClientsGone
        expr: |-
          max by (namespace, exchange, shard) (tallystick_connections) < 0.5 * max by (namespace, exchange, shard) (tallystick_connections offset 5m > 10)
          or max by (namespace, exchange, shard) (tallystick_sessions_attached) < 0.5 * max by (namespace, exchange, shard) (tallystick_sessions_attached offset 5m > 10)
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "Half of the connections or sessions have gone within five minutes."}
      - alert: TallystickClientsTimeOut
        expr: increase(tallystick_cluster_client_timeouts_total[5m]) > 0
        for: 15m
        labels: {severity: info}
        annotations: {summary: "Connections keep timing out."}
      - alert: TallystickAccessRefused
        expr: |-
          increase(tallystick_access_refused_total[5m]) > 0
          or increase(tallystick_rejects_total{reason=~"BAD_TOKEN|NOT_AUTHORIZED"}[5m]) > 0 and on (instance) tallystick_cluster_role == 2
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "A client keeps using a wrong or revoked key. The node's log names it."}
      - alert: TallystickForeignMessages
        expr: tallystick_foreign_messages_total > 0
        labels: {severity: critical}
        annotations: {summary: "Messages with a forged sender have arrived. The node's log has the address."}
      - alert: TallystickManyRejects
        expr: max by (namespace, exchange, shard, reason) (rate(tallystick_rejects_total{reason=~"LIMIT_EXCEEDED|PRICE_COLLAR|BLOCKED"}[2m])) > 10
        for: 3m
        labels: {severity: warning}
        annotations: {summary: "Many orders get {{ $labels.reason }}. A program has a fault, or a limit is wrong."}
      - alert: TallystickFlood
        expr: |-
          min_over_time(tallystick_messages_waiting[1m]) > 0
          or increase(tallystick_messages_shed_total[5m]) > 0
        labels: {severity: warning}
        annotations: {summary: "A participant floods, or needs a higher rate. The leader's log names it."}
      - alert: TallystickClientDoesNotRead
        expr: |-
          tallystick_sessions_blocked > 0
          or increase(tallystick_sessions_skipped_total[1m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "A client does not read its reports."}
      - alert: TallystickReportsDropped
        expr: increase(tallystick_reports_dropped_total[5m]) > 0
        labels: {severity: warning}
        annotations: {summary: "The leader has dropped unsent reports. A client is too slow, or reportBacklog is too small."}
  - name: tallystick-market
    rules:
      - alert: TallystickOwnerStopped
        expr: max by (namespace, exchange, shard) (delta(tallystick_owners_blocked[5m]) > 0 or delta(tallystick_owners_killed[5m]) > 0)
        labels: {severity: info}
        annotations: {summary: "An owner was blocked or killed. If no operator did it, it needs a release."}
      - alert: TallystickMakersPulled
        expr: min by (namespace, exchange, shard) (increase(tallystick_mmp_triggers_total[5m])) > 10
        for: 1m
        labels: {severity: info}
        annotations: {summary: "Market maker protections keep cancelling quotes, so the books may be thin. See 'tally mmp list'."}
      - alert: TallystickKillUnfinished
        expr: max by (namespace, exchange, shard) (tallystick_kills_unfinished) > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "A killed owner's orders can still trade."}
      - alert: TallystickInstrumentHalted
        expr: max by (namespace, exchange, shard) (tallystick_instruments_halted) > 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "An instrument is still halted."}
      - alert: TallystickAuctionsRepeat
        expr: |-
          min by (namespace, exchange, shard) (increase(tallystick_volatility_auctions_total[30m])) > 3
          or min by (namespace, exchange, shard) (min_over_time(tallystick_instruments_in_volatility_auction[15m])) > 0
        labels: {severity: warning}
        annotations: {summary: "Volatility auctions follow each other. Check the bands and the reference price."}
      - alert: TallystickTradeBusted
        expr: min by (namespace, exchange, shard) (increase(tallystick_trade_busts_total[10m])) > 0
        for: 1m
        labels: {severity: info}
        annotations: {summary: "A trade was busted. Check that an operator announced it."}
      - alert: TallystickMarksStopped
        expr: |-
          max by (namespace, exchange, shard) (increase(tallystick_runs_total[15m])) == 0
          and max by (namespace, exchange, shard) (increase(tallystick_runs_total[1h])) > 3
        labels: {severity: warning}
        annotations: {summary: "Mark prices have stopped. If a derivative still trades, its losses are not collected."}
      - alert: TallystickManyCloseOuts
        expr: min by (namespace, exchange, shard) (increase(tallystick_close_outs_total[5m])) > 10
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "Many positions were liquidated. Check the mark price and the insurance funds."}
      - alert: TallystickDeleveraging
        expr: min by (namespace, exchange, shard) (increase(tallystick_deleveragings_total[10m])) > 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "Traders were deleveraged. Check the depth of the book and the liquidation budget."}
      - alert: TallystickPriceStale
        expr: min by (namespace, exchange, shard) (tallystick_derivatives_stale - tallystick_prices_held) > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "A derivative's outside price is too old, so it accepts only reducing orders. Check the price feed."}
      - alert: TallystickPriceHeld
        expr: min by (namespace, exchange, shard) (tallystick_prices_held) > 0
        for: 30s
        labels: {severity: critical}
        annotations: {summary: "The price guard holds a price. Fix the price feed, or run 'tally money confirm'."}
      - alert: TallystickReferencesNearCapacity
        expr: max by (namespace, exchange, shard) (tallystick_bound_operator_references_ratio > 0.8 or tallystick_bound_trader_references_ratio > 0.8)
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "Payment references take {{ $value | humanizePercentage }} of their capacity. Number payments consecutively."}
      - alert: TallystickReferencesForgotten
        expr: min by (namespace, exchange, shard) (increase(tallystick_reference_ranges_forgotten_total[10m])) > 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "Old payment references were forgotten, so a repeat would be booked again. The events ReferencesForgotten name them."}
      - alert: TallystickSiteNotOpen
        expr: max by (namespace, exchange, shard) (tallystick_site_state + tallystick_site_fenced) > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "This site is closed after a restore, or another has taken over. 'tally cluster status' says which."}
      - alert: TallystickLeaderNotAtPreferredSite
        expr: min by (namespace, exchange, shard) (tallystick_leader_at_preferred_site) == 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "The leader is at another site, so orders take longer. 'tally cluster status' says why."}
      - alert: TallystickMoneyHeld
        expr: max by (namespace, exchange, shard) (tallystick_money_held) > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "The shard was restored, and neither pays nor trades cleared instruments. Run 'tally shards reconcile'."}
      - alert: TallystickTransfersNotBooked
        expr: max by (namespace, exchange, shard) (tallystick_shard_differences) > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "Lost transfers between shards are not booked. 'tally shards reconcile' names the accounts."}
      - alert: TallystickCalendarRunsOut
        expr: min by (namespace, exchange, shard) (tallystick_calendar_left_seconds) < 21 * 86400
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "A calendar ends in {{ $value | humanizeDuration }}. Load it again."}
  - name: tallystick-backup
    rules:
      - alert: TallystickBackupOld
        expr: time() - tallystick_backup_record_timestamp_seconds > 600
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "The backup ends more than ten minutes ago."}
      - alert: TallystickBackupBehind
        expr: time() - tallystick_backup_checked_timestamp_seconds > 120
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The backup has not caught up with a running node."}
      - alert: TallystickBackupFails
        expr: increase(tallystick_backup_failures_total[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "No node can be read, or the backup cannot be written."}
      - alert: TallystickBackupMergeFails
        expr: increase(tallystick_backup_merge_failures_total[1h]) > 0
        labels: {severity: warning}
        annotations: {summary: "A merge has met a damaged file of the backup, or could not be written."}
      - alert: TallystickBackupMissing
        expr: max by (namespace, exchange, shard) (max_over_time(tallystick_backup_runs[1d])) unless max by (namespace, exchange, shard) (tallystick_backup_runs)
        for: 10m
        labels: {severity: critical}
        annotations: {summary: "The backup process is down."}
  - name: tallystick-fix
    rules:
      - alert: TallystickFixDisconnected
        expr: tallystick_fix_exchange_connected == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "The FIX gateway has lost the exchange."}
      - alert: TallystickFixReportsMissed
        expr: increase(tallystick_fix_recoveries_failed_total[15m]) > 0
        labels: {severity: warning}
        annotations: {summary: "A resend may have lacked reports. Check the feed processes."}
      - alert: TallystickFixCertificateExpires
        expr: tallystick_fix_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "The FIX gateway's certificate has expired, or does within 14 days. Replace its key store."}
  - name: tallystick-binary
    rules:
      - alert: TallystickBinaryCertificateExpires
        expr: |-
          tallystick_binary_certificate_expiry_timestamp_seconds - time() < 14 * 86400 unless
          (tallystick_binary_own_certificate_expiry_timestamp_seconds or tallystick_binary_certificate_expiry_timestamp_seconds) - time() < 2 * 86400
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "A certificate in the binary gateway's chain has expired, or does within 14 days. Replace its key store."}
      - alert: TallystickBinaryCertificateEnds
        expr: (tallystick_binary_own_certificate_expiry_timestamp_seconds or tallystick_binary_certificate_expiry_timestamp_seconds) - time() < 2 * 86400
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "The binary gateway's certificate has expired, or does within two days. Then no client can connect."}
      - alert: TallystickBinaryNearlyFull
        expr: tallystick_binary_clients > ignoring (service) group_left () (0.8 * tallystick_binary_clients_max)
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The service {{ $labels.service }} is near --max-clients. Raise it, or add a binary gateway."}
      # The gauge falls 10 s after a failed logon, and clients may retry less often.
      - alert: TallystickBinaryLeaderMissing
        expr: max_over_time(tallystick_binary_leader_missing[1m]) == 1
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "Logons at the binary gateway find no leader. If the cluster has one, check the network between them."}
      - alert: TallystickBinaryTurnsAway
        expr: increase(tallystick_binary_goodbyes_total{reason=~"no_room|unavailable"}[2m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The binary gateway keeps closing connections with {{ $labels.reason }}. Its log says what is full or missing."}
      - alert: TallystickBinaryLogonsFail
        expr: rate(tallystick_binary_goodbyes_total{reason="logon_rejected"}[5m]) > 1
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "Clients keep sending wrong or revoked keys. The binary gateway's log has their addresses."}
      - alert: TallystickBinaryWrongCertificate
        expr: increase(tallystick_binary_goodbyes_total{reason="wrong_certificate"}[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "Clients sign for another certificate. A proxy terminates their TLS, or a client has a bug."}
      - alert: TallystickBinaryLogonsPileUp
        expr: tallystick_binary_pending_connections > 800
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "Many connections do not log on. At 1,024, the binary gateway closes those of the busiest address."}
  - name: tallystick-servers
    rules:
      - alert: TallystickGatewayLags
        expr: tallystick_gateway_lag_seconds > 10 unless tallystick_gateway_exchange_connected == 0
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "The HTTP gateway is {{ $value | humanizeDuration }} behind the event stream."}
      - alert: TallystickGatewayDisconnected
        expr: tallystick_gateway_exchange_connected == 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "The HTTP gateway cannot serve the exchange, or this shard. Its log gives the reason."}
      - alert: TallystickGatewayHistoryLags
        expr: tallystick_gateway_history_lag_events > 100000
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "The HTTP gateway's history is behind, so history queries fail. Check its disk."}
      - alert: TallystickGatewayCertificateExpires
        expr: tallystick_gateway_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "The HTTP gateway's certificate has expired, or does within 14 days. Replace its key store."}
      - alert: TallystickGatewayErrors
        expr: |-
          (rate(tallystick_gateway_requests_total{status="5xx"}[5m]) > 0.1)
          > ignoring (status) 0.05 * sum without (status) (rate(tallystick_gateway_requests_total[5m]))
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "Over 5% of HTTP requests fail with a server error."}
      - alert: TallystickGatewayConnectionsNearLimit
        expr: tallystick_gateway_connections > 0.8 * tallystick_gateway_max_connections
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The HTTP gateway is near --max-connections. Raise it, or add a gateway."}
      - alert: TallystickLoginsFail
        expr: |-
          rate(tallystick_gateway_login_failures_total[5m]) > 1
          or rate(tallystick_fix_login_failures_total[5m]) > 1
          or rate(tallystick_feed_login_failures_total[5m]) > 1
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "Clients keep sending wrong credentials. The server's log names the busiest addresses."}
      - alert: TallystickFeedLags
        expr: tallystick_feed_lag_seconds > 10
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "The feed process's market data is {{ $value | humanizeDuration }} old."}
      - alert: TallystickFeedBacklog
        expr: tallystick_feed_backlog_bytes > 64 * 2 ^ 20
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "Readers of the feed process are too slow. At 128 MiB, it disconnects the slowest."}
      - alert: TallystickExportLags
        expr: tallystick_export_lag_seconds > 60
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The export is {{ $value | humanizeDuration }} behind the event stream."}
      - alert: TallystickSealLags
        expr: tallystick_seal_lag_seconds > 60
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The sealer is {{ $value | humanizeDuration }} behind the event stream."}
      - alert: TallystickSealCheckpointOld
        expr: time() - tallystick_seal_checkpoint_timestamp_seconds > 600
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "No signed checkpoint covers the last ten minutes."}
