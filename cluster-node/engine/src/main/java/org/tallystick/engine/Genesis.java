package org.tallystick.engine;

import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.GenesisDecoder;
import org.tallystick.codecs.snapshot.SnapshotHeaderDecoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.session.RingBudget;

/** What the first command of a log fixes, with the rules in force; {@code order-entry.xml} says what each value means. */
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
        return clusterId != 0
                && shard >= 0
                && shard <= MessageLimits.MAX_SHARD
                && isKnownRulesVersion(rulesVersion)
                && clockMode != ClockMode.NULL_VAL
                && !operator.isEmpty()
                && !NodePrincipal.isReserved(operator)
                && isWithin(maxOpenOrders, MessageLimits.MAX_OPEN_ORDERS)
                && isWithin(maxFillsPerCommand, MessageLimits.MAX_FILLS_PER_COMMAND)
                && isWithin(maxAuctionOrders, MessageLimits.MAX_OPEN_ORDERS)
                && isWithin(maxWorkPerStep, MessageLimits.MAX_WORK_PER_STEP)
                && isWithin(ringBytesPerSession, MessageLimits.MAX_RING_BYTES_PER_SESSION)
                && isWithin(ringBytesTotal, MessageLimits.MAX_RING_BYTES_TOTAL)
                && isWithin(maxInstruments, MessageLimits.MAX_INSTRUMENTS)
                && isWithin(maxParticipants, MessageLimits.MAX_PARTICIPANTS)
                && isWithin(maxAccounts, MessageLimits.MAX_ACCOUNTS)
                && isWithin(maxSessions, MessageLimits.MAX_SESSIONS)
                && isWithin(maxConnections, MessageLimits.MAX_CONNECTIONS)
                && RingBudget.isSufficient(ringBytesPerSession, ringBytesTotal, maxSessions);
    }

    /** The same after an upgrade of the rules. */
    Genesis withRules(int version) {
        return new Genesis(
                clusterId,
                shard,
                version,
                clockMode,
                operator,
                maxOpenOrders,
                maxFillsPerCommand,
                maxAuctionOrders,
                maxWorkPerStep,
                ringBytesPerSession,
                ringBytesTotal,
                maxInstruments,
                maxParticipants,
                maxAccounts,
                maxSessions,
                maxConnections);
    }

    private static boolean isWithin(long bound, long limit) {
        return bound >= 1 && bound <= limit;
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
