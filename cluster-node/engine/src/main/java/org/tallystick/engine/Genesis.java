package org.tallystick.engine;

import java.util.List;
import java.util.function.ToLongFunction;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.GenesisDecoder;
import org.tallystick.codecs.snapshot.SnapshotHeaderDecoder;
import org.tallystick.codecs.types.CapacityKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.session.RingBudget;

/** What the first command of a log fixes, with the rules and capacity limits in force; {@code order-entry.xml} says what each value means. */
public record Genesis(
        long clusterId,
        int shard,
        int rulesVersion,
        ClockMode clockMode,
        String operator,
        long maxOpenOrders,
        long maxFillsPerCommand,
        long maxAuctionOrders,
        long maxWorkPerStep,
        long ringBytesPerSession,
        long ringBytesTotal,
        int maxInstruments,
        int maxParticipants,
        int maxAccounts,
        int maxSessions,
        int maxConnections) {
    private static final long LEAST_RING = 4096;

    /** In the order of their fields. */
    public static final List<CapacityKind> CAPACITIES =
            List.of(CapacityKind.values()).subList(0, CapacityKind.NULL_VAL.ordinal());

    /** Stands where there is no genesis yet. */
    public static final Genesis NOT_YET =
            new Genesis(0, 0, 0, null, "", 1, 1, 1, 1, LEAST_RING, LEAST_RING, 1, 1, 1, 1, 64);

    public static boolean isKnownRulesVersion(int rulesVersion) {
        return new Rules(rulesVersion).isKnown();
    }

    /** The rules in force. Before the genesis, a client may use all that this release knows. */
    public Rules rules() {
        return rulesVersion == 0 ? Rules.NEWEST : new Rules(rulesVersion);
    }

    /** Why a command that is well formed cannot be a genesis, or {@code NONE}. */
    static RejectReason check(GenesisDecoder message) {
        if (!isKnownRulesVersion(message.rulesVersion())) {
            return RejectReason.UNSUPPORTED_RULES;
        }
        if (!RingBudget.isSufficient(message.ringBytesPerSession(), message.ringBytesTotal(), message.maxSessions())) {
            return RejectReason.BAD_VALUE;
        }
        if (NodePrincipal.isReserved(message.operator())) {
            return RejectReason.RESERVED_NAME;
        }
        boolean hasTime = message.transactTime() != GenesisDecoder.transactTimeNullValue();
        return message.clockMode() == ClockMode.FLOW && !hasTime ? RejectReason.MISSING_FIELD : RejectReason.NONE;
    }

    /** Whether a genesis command could have fixed this: every bound within its limits, and nothing missing. */
    public boolean isPossible() {
        for (CapacityKind kind : CAPACITIES) {
            if (capacity(kind) < 1 || capacity(kind) > ceiling(kind)) {
                return false;
            }
        }
        return clusterId != 0
                && shard >= 0
                && shard <= MessageLimits.MAX_SHARD
                && isKnownRulesVersion(rulesVersion)
                && clockMode != ClockMode.NULL_VAL
                && !operator.isEmpty()
                && !NodePrincipal.isReserved(operator)
                && RingBudget.isSufficient(ringBytesPerSession, ringBytesTotal, maxSessions);
    }

    /** The same after an upgrade of the rules. */
    Genesis withRules(int version) {
        return with(version, this::capacity);
    }

    /** The same with another value of one capacity limit, up to its {@link #ceiling}. */
    public Genesis withCapacity(CapacityKind kind, long value) {
        return with(rulesVersion, each -> each == kind ? value : capacity(each));
    }

    private Genesis with(int version, ToLongFunction<CapacityKind> limits) {
        return new Genesis(
                clusterId,
                shard,
                version,
                clockMode,
                operator,
                limits.applyAsLong(CapacityKind.OPEN_ORDERS),
                limits.applyAsLong(CapacityKind.FILLS_PER_COMMAND),
                limits.applyAsLong(CapacityKind.AUCTION_ORDERS),
                limits.applyAsLong(CapacityKind.WORK_PER_STEP),
                limits.applyAsLong(CapacityKind.RING_BYTES_PER_SESSION),
                limits.applyAsLong(CapacityKind.RING_BYTES_TOTAL),
                (int) limits.applyAsLong(CapacityKind.INSTRUMENTS),
                (int) limits.applyAsLong(CapacityKind.PARTICIPANTS),
                (int) limits.applyAsLong(CapacityKind.ACCOUNTS),
                (int) limits.applyAsLong(CapacityKind.SESSIONS),
                (int) limits.applyAsLong(CapacityKind.CONNECTIONS));
    }

    public long capacity(CapacityKind kind) {
        return switch (kind) {
            case OPEN_ORDERS -> maxOpenOrders;
            case FILLS_PER_COMMAND -> maxFillsPerCommand;
            case AUCTION_ORDERS -> maxAuctionOrders;
            case WORK_PER_STEP -> maxWorkPerStep;
            case RING_BYTES_PER_SESSION -> ringBytesPerSession;
            case RING_BYTES_TOTAL -> ringBytesTotal;
            case INSTRUMENTS -> maxInstruments;
            case PARTICIPANTS -> maxParticipants;
            case ACCOUNTS -> maxAccounts;
            case SESSIONS -> maxSessions;
            case CONNECTIONS -> maxConnections;
            case NULL_VAL -> 0;
        };
    }

    /** The highest value that the formats allow. */
    public static long ceiling(CapacityKind kind) {
        return switch (kind) {
            case OPEN_ORDERS, AUCTION_ORDERS -> MessageLimits.MAX_OPEN_ORDERS;
            case FILLS_PER_COMMAND -> MessageLimits.MAX_FILLS_PER_COMMAND;
            case WORK_PER_STEP -> MessageLimits.MAX_WORK_PER_STEP;
            case RING_BYTES_PER_SESSION -> MessageLimits.MAX_RING_BYTES_PER_SESSION;
            case RING_BYTES_TOTAL -> MessageLimits.MAX_RING_BYTES_TOTAL;
            case INSTRUMENTS -> MessageLimits.MAX_INSTRUMENTS;
            case PARTICIPANTS -> MessageLimits.MAX_PARTICIPANTS;
            case ACCOUNTS -> MessageLimits.MAX_ACCOUNTS;
            case SESSIONS -> MessageLimits.MAX_SESSIONS;
            case CONNECTIONS -> MessageLimits.MAX_CONNECTIONS;
            case NULL_VAL -> 0;
        };
    }

    public static Genesis decode(SnapshotHeaderDecoder header) {
        return new Genesis(
                header.clusterId(),
                header.shard(),
                header.rulesVersion(),
                header.clockMode(),
                header.operator(),
                header.maxOpenOrders(),
                header.maxFillsPerCommand(),
                header.maxAuctionOrders(),
                header.maxWorkPerStep(),
                header.ringBytesPerSession(),
                header.ringBytesTotal(),
                header.maxInstruments(),
                header.maxParticipants(),
                header.maxAccounts(),
                header.maxSessions(),
                header.maxConnections());
    }

    public static Genesis decode(GenesisDecoder message) {
        return new Genesis(
                message.clusterId(),
                message.shard(),
                message.rulesVersion(),
                message.clockMode(),
                message.operator(),
                message.maxOpenOrders(),
                message.maxFillsPerCommand(),
                message.maxAuctionOrders(),
                message.maxWorkPerStep(),
                message.ringBytesPerSession(),
                message.ringBytesTotal(),
                message.maxInstruments(),
                message.maxParticipants(),
                message.maxAccounts(),
                message.maxSessions(),
                message.maxConnections());
    }
}
