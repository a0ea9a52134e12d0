package org.tallystick.node.counters;

import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Counters of a node. Their Aeron type ids are {@value #FIRST_TYPE_ID} to {@value #LAST_TYPE_ID}; the key of each is the
 * member's id (int32, little endian) and a detail (int32): which reason or which bucket, 0 where there is one of a kind.
 * The node's service writes them, ten times a second, with the firings of its timer; {@link #UNKNOWN} stands for what it
 * does not know. What is counted starts anew with every start of the node, and counts what a start replays from the log.
 */
public enum NodeCounter {
    TRANSACTIONS(5, "transactions_total", "Inputs of the log applied since the start, replay included."),
    COMMANDS(6, "commands_total", "Messages of clients applied or rejected since the start, replay included."),
    DUPLICATES(7, "duplicates_total", "Messages that had been applied before and were ignored as duplicates."),
    EVENT_SEQUENCE(3, "event_sequence", "Sequence number of the last event."),
    LOG_POSITION(0, "log_position_bytes", "Position of the log up to which it is applied."),
    LOG_LAG(1, "log_lag_bytes", "Log that is committed and not yet applied."),
    CATCH_UP_BEHIND(
            200, "catch_up_behind_bytes", "How far a member that catches up is behind its leader; otherwise 0."),
    CATCH_UP_GAIN(201, "catch_up_gain_bytes_per_second", "How fast that distance shrinks; negative if it grows."),
    CATCH_UP_INTAKE_LIMIT(
            202,
            "catch_up_intake_limit_bytes_per_second",
            "The leader's limit on the log's growth, for a member that catches up; otherwise 0."),
    EVENT_RECORDING_LAG(4, "event_recording_lag_bytes", "Event stream that the archive has not recorded yet."),
    RING_BYTES(9, "ring_bytes", "Memory that the report rings use."),
    RING_BYTES_BOUND(10, "ring_bytes_bound", "Most memory that they can use."),
    CONNECTIONS(11, "connections", "Connections that are open, those of the nodes themselves included."),
    ACCESS_REFUSED(50, "access_refused_total", "Connections and requests to the archive that this node rejected."),
    FOREIGN_MESSAGES(55, "foreign_messages_total", "Messages with a forged sender that this node dropped."),
    MESSAGES_DELAYED(
            56,
            "messages_delayed_total",
            "Messages that this node held back before the log, because their participant sent too many."),
    MESSAGES_SHED(
            57,
            "messages_shed_total",
            "Messages that this node dropped before the log, because too many of their participant waited."),
    MESSAGES_WAITING(58, "messages_waiting", "Messages that this node holds back now."),
    MESSAGES_WINDOW(99, "messages_window", "Messages that busy participants may have in the log ahead of the engine."),
    SESSIONS(12, "sessions", "Sessions that exist."),
    SESSIONS_ATTACHED(13, "sessions_attached", "Sessions that a connection has."),
    SESSIONS_BLOCKED(14, "sessions_blocked", "Sessions that cannot take their reports now."),
    SESSIONS_SKIPPED(15, "sessions_skipped_total", "Times that a session could not take its reports and was skipped."),
    REPORT_BACKLOG_BYTES(
            32, "report_backlog_bytes", "Memory outside the heap for reports that their rings have evicted."),
    REPORT_BACKLOG_LIMIT(33, "report_backlog_limit_bytes", "The most memory that the backlog of reports may take."),
    REPORTS_DROPPED(34, "reports_dropped_total", "Unsent reports of attached sessions that did not fit the backlog."),
    REPLIES_WAITING_BYTES(35, "replies_waiting_bytes", "Heap of the replies that wait for their connections."),
    BOOKS(29, "books", "Books, one for each instrument."),
    LIVE_ORDERS(16, "live_orders", "Live orders."),
    PENDING_WORK(17, "pending_work", "Long work that continues with the next timer."),
    OWNERS_BLOCKED(80, "owners_blocked", "Participants, accounts and sessions that are blocked, and not killed."),
    OWNERS_KILLED(81, "owners_killed", "Participants, accounts and sessions that are killed."),
    KILLS_UNFINISHED(82, "kills_unfinished", "Kills that still cancel orders."),
    INSTRUMENTS_HALTED(83, "instruments_halted", "Instruments in the phase HALTED."),
    INSTRUMENTS_IN_VOLATILITY_AUCTION(
            84, "instruments_in_volatility_auction", "Instruments in the phase VOLATILITY_AUCTION."),
    VOLATILITY_AUCTIONS(85, "volatility_auctions_total", "Volatility auctions that price bands have started."),
    TRADE_BUSTS(86, "trade_busts_total", "Trades that were busted."),
    CALENDAR_LEFT(
            87,
            "calendar_left_seconds",
            "Time to the last step of the calendar that ends first, among those that instruments follow."),
    RUNS(88, "runs_total", "Settlement cycles of derivatives: marks, fundings and final prices."),
    CLOSE_OUTS(89, "close_outs_total", "Positions that were liquidated."),
    DELEVERAGINGS(60, "deleveragings_total", "Positions that were deleveraged, in whole or in part."),
    DERIVATIVES_STALE(62, "derivatives_stale", "Unexpired derivatives with stale prices, held ones included."),
    PRICES_HELD(63, "prices_held", "Prices that a price guard holds for confirmation."),
    MONEY_HELD(97, "money_held", "1 while a restored shard holds its money, until it is reconciled."),
    SITE_STATE(220, "site_state", "0 open, 1 closed after a restore, 2 opening, 3 retired."),
    SITE_FENCED(221, "site_fenced", "1 while the mark of a takeover keeps commands out, until the site is retired."),
    SHARD_DIFFERENCES(98, "shard_differences", "Differences from lost transfers between shards that are not booked."),
    REFERENCE_RANGES_FORGOTTEN(
            64, "reference_ranges_forgotten_total", "Ranges of payment references that were evicted."),
    BOUND_OPERATOR_REFERENCES(
            65, "bound_operator_references_ratio", "Use of the operators' capacity for payment references.", 4),
    BOUND_TRADER_REFERENCES(
            66, "bound_trader_references_ratio", "Use of the traders' capacity for payment references.", 4),
    BOUND_ORDERS(90, "bound_orders_ratio", "Use of the capacity limit for live orders and their earlier ids.", 4),
    BOUND_INSTRUMENTS(42, "bound_instruments_ratio", "Use of the capacity limit for instruments and assets.", 4),
    BOUND_PARTICIPANTS(43, "bound_participants_ratio", "Use of the capacity limit for participants.", 4),
    BOUND_ACCOUNTS(44, "bound_accounts_ratio", "Use of the capacity limit for accounts.", 4),
    BOUND_BALANCES(45, "bound_balances_ratio", "Use of the capacity limit for balances.", 4),
    BOUND_POSITIONS(46, "bound_positions_ratio", "Use of the capacity limit for positions.", 4),
    BOUND_KEYS(47, "bound_keys_ratio", "Use of the capacity limit for keys, by live ones.", 4),
    BOUND_TOKENS(48, "bound_tokens_ratio", "Use of the capacity limit for API tokens, by live ones.", 4),
    BOUND_RISK_LIMITS(49, "bound_risk_limits_ratio", "Use of the capacity limit for owners with risk limits.", 4),
    MMP_TRIGGERS(225, "mmp_triggers_total", "Times that a market maker protection reached a limit."),
    MMP_ENTRIES(226, "mmp_entries", "Market maker protections, and instruments in their groups."),
    MMP_ORDERS(222, "mmp_orders", "Protected orders of the accounts that have a market maker protection."),
    BOUND_MMP_ENTRIES(223, "bound_mmp_entries_ratio", "Use of the capacity limit for market maker protections.", 4),
    BOUND_MMP_ORDERS(224, "bound_mmp_orders_ratio", "Use of the capacity limit for protected orders.", 4),
    BOUND_IDS(51, "bound_ids_ratio", "Use of the capacity limit for ids of instruments, participants or accounts.", 4),
    BOUND_SESSIONS(91, "bound_sessions_ratio", "Use of the capacity limit for sessions.", 4),
    BOUND_CONNECTIONS(92, "bound_connections_ratio", "Use of the genesis's capacity limit for connections.", 4),
    BOUND_ALERTS(93, "bound_alerts_ratio", "Use of the capacity limit for alerts.", 4),
    BOUND_PEGS(94, "bound_pegs_ratio", "Greatest use of an instrument's capacity limit for pegged orders.", 4),
    BOUND_TRAILING_STOPS(
            95, "bound_trailing_stops_ratio", "Greatest use of an instrument's capacity limit for trailing stops.", 4),
    BOUND_AUCTION_ORDERS(
            96,
            "bound_auction_orders_ratio",
            "Greatest use of an instrument's capacity limit for orders in an auction.",
            4),
    APPLY_TIME_MAX(24, "apply_time_max_seconds", "Greatest time of a message timed.", 9),
    TIMER_TIME_MAX(25, "timer_time_max_seconds", "Greatest time of a firing of the timer.", 9),
    SNAPSHOT_DURATION(18, "snapshot_duration_seconds", "Time that the last snapshot held the engine up.", 9),
    SNAPSHOT_BYTES(19, "snapshot_bytes", "Length of the last snapshot."),
    SNAPSHOT_COPY_BYTES(31, "snapshot_copy_bytes", "Memory outside the heap that is kept for the copy of a snapshot."),
    SNAPSHOT_LOG_POSITION(
            20,
            "snapshot_log_position_bytes",
            "Position of the log that the last snapshot taken or loaded stands for."),
    SNAPSHOT_TIME(21, "snapshot_timestamp_seconds", "When the last snapshot was taken, since the epoch.", 3),
    SNAPSHOT_LOAD_DURATION(
            28, "snapshot_load_duration_seconds", "Time in which the snapshot that the node started from was read.", 9),
    STALLS(30, "stalls_total", "Times that the node took part and applied nothing for five seconds."),
    HEAP_MAX(70, "heap_max_bytes", "Maximum heap of the node's JVM."),
    HEAP_USED(71, "heap_used_bytes", "Heap in use, garbage included."),
    HEAP_NEEDED(72, "heap_needed_bytes", "Heap that holds all that the capacity limits of the genesis allow."),
    MACHINE_MEMORY(73, "machine_memory_bytes", "Memory of the node's machine, or of its container."),
    SHARED_MEMORY_MAX(74, "shared_memory_max_bytes", "Shared memory that the node may take."),
    SHARED_MEMORY_USED(75, "shared_memory_used_bytes", "Shared memory that its buffers take at their full length."),
    SHARED_MEMORY_OVERFLOW(76, "shared_memory_overflow_bytes", "Buffers that did not fit, and are on the disk."),
    SHARED_MEMORY_CONNECTIONS(
            77, "shared_memory_connections_ratio", "Use of the shared memory for connections; 0 on a follower.", 4),
    NO_ROOM(53, "no_room_total", "Connections and replays that this node rejected for lack of room."),
    HANDSHAKES_DROPPED(54, "handshakes_dropped_total", "Attempts to connect that this node dropped without an answer."),
    ENGINE_TIME(36, "engine_timestamp_seconds", "Engine time since the epoch, in clock mode LOG.", 3),
    ENGINE_TIME_AHEAD(
            37,
            "engine_time_ahead_seconds",
            "How far engine time is ahead of the leader's clock, in clock mode LOG.",
            3),
    CLOCK_OFFSET(
            38, "clock_offset_seconds", "How far the node's clock is ahead of the majority's; negative if behind.", 6),
    CLOCK_PLAUSIBLE(39, "clock_plausible", "1 while the node's clock lets it lead, and agrees with its system clock."),
    LEADER(27, "leader", "Member that leads."),
    HANDOVERS(210, "handovers_total", "Times that this node handed leadership over to the preferred site."),
    HANDOVERS_FAILED(
            211, "handovers_failed_total", "Handovers that this node began, and whose successor did not lead."),
    LEADER_AT_PREFERRED_SITE(212, "leader_at_preferred_site", "1 while the leader is at the preferred site, else 0."),
    HANDOVER_WAIT(
            213, "handover_wait_seconds", "Time until this leader hands over, if its successor stays healthy.", 9),
    /** Why this leader does not hand over: the ordinal of a {@code HandoverObstacle}. */
    HANDOVER_OBSTACLE(214),
    RULES_VERSION(40, "rules_version", "Version of the rules in force, 0 before the genesis."),
    RULES_VERSION_KNOWN(41, "rules_version_known", "Newest version of the rules that the node knows."),
    JOINS_FRAMES(79, "joins_frames", "1 while commands that came as rows share frames of the event stream."),

    /** {@code System.nanoTime()} of this machine when the timer last fired. */
    TIMER_FIRED(2),

    /** Rejects; one counter for each reason that occurred, its value in the schema being the detail. */
    REJECTS(8),

    /** Messages timed, by the time that they took; one counter for each bucket of {@link ApplyTimes}. */
    APPLY_TIME(22),

    /** Time of all messages timed, in nanoseconds. */
    APPLY_TIME_SUM(23),

    LEADERSHIP_TERM(26),

    // The buckets of a TimeMetric, and its sum in nanoseconds.
    SYNC_TIME(100),
    SYNC_TIME_SUM(101),
    COMMIT_TIME(102),
    COMMIT_TIME_SUM(103),

    LONGEST_ROUND(104, "longest_round_seconds", "Longest duty cycle of the last minute, without sleep.", 9),
    CPU_STOLEN(
            105, "cpu_stolen_seconds_total", "Time that the hypervisor took from the CPUs that the node may use.", 9),
    CPU_THROTTLED(106, "cpu_throttled_seconds_total", "Time for which a CPU quota stopped the node's cgroup.", 9),
    CPU_RUN_QUEUE(107, "cpu_run_queue_seconds_total", "Time for which the engine's thread waited for a CPU.", 9),
    SPINNING(108, "spinning", "1 while the node polls for work, 0 while it sleeps until it is woken."),
    BATCH_INTERVAL(109, "batch_interval_seconds", "Least time between the leader's batches; 0 without pacing.", 9);

    /** Lowest type id; Aeron's own are below 1000. */
    public static final int FIRST_TYPE_ID = 7100;

    /** Highest type id that is kept for counters of a node. */
    public static final int LAST_TYPE_ID = 7399;

    /** Value of a counter of something that the node does not know, or that has not been yet. */
    public static final long UNKNOWN = -1;

    public final int typeId;
    /** Name of the metric that shows it, null where none does so alone. */
    public final String metric;

    public final String help;
    /** Decimals by which the metric's unit is greater than the counter's. */
    public final int decimals;

    NodeCounter(int number) {
        this(number, null, null);
    }

    NodeCounter(int number, String metric, String help) {
        this(number, metric, help, 0);
    }

    NodeCounter(int number, String metric, String help, int decimals) {
        this.typeId = FIRST_TYPE_ID + number;
        this.metric = metric;
        this.help = help;
        this.decimals = decimals;
    }

    /** Whether there are several of the kind, told apart by the detail in their keys. */
    public boolean isOneOfMany() {
        return this == REJECTS || this == APPLY_TIME || this == SYNC_TIME || this == COMMIT_TIME;
    }

    /** The counter with an Aeron type id, null where it is none of these. */
    public static NodeCounter of(int typeId) {
        for (NodeCounter counter : values()) {
            if (counter.typeId == typeId) {
                return counter;
            }
        }
        return null;
    }

    public static int memberId(DirectBuffer key) {
        return key.getInt(0, ByteOrder.LITTLE_ENDIAN);
    }

    public static int detail(DirectBuffer key) {
        return key.getInt(Integer.BYTES, ByteOrder.LITTLE_ENDIAN);
    }

    static UnsafeBuffer key(int memberId, int detail) {
        UnsafeBuffer key = new UnsafeBuffer(new byte[2 * Integer.BYTES]);
        key.putInt(0, memberId, ByteOrder.LITTLE_ENDIAN);
        key.putInt(Integer.BYTES, detail, ByteOrder.LITTLE_ENDIAN);
        return key;
    }

    UnsafeBuffer label(int memberId, String detail) {
        String name = "tallystick " + name().toLowerCase(Locale.ROOT).replace('_', ' ');
        String label = name + (detail.isEmpty() ? "" : " " + detail) + " - memberId=" + memberId;
        return new UnsafeBuffer(label.getBytes(StandardCharsets.US_ASCII));
    }
}
