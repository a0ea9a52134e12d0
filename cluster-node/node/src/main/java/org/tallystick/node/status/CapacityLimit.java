package org.tallystick.node.status;

import java.util.function.ToLongFunction;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.engine.Genesis;
import org.tallystick.engine.session.RingBudget;

/** The capacity limits that a genesis sets, in the order of its fields. */
public enum CapacityLimit {
    OPEN_ORDERS("maxOpenOrders", Genesis::maxOpenOrders, MessageLimits.MAX_OPEN_ORDERS, "Live orders"),
    FILLS(
            "maxFillsPerCommand",
            Genesis::maxFillsPerCommand,
            MessageLimits.MAX_FILLS_PER_COMMAND,
            "Fills of one aggressor"),
    AUCTION_ORDERS(
            "maxAuctionOrders",
            Genesis::maxAuctionOrders,
            MessageLimits.MAX_OPEN_ORDERS,
            "Orders in one auction, and in one derivative"),
    WORK(
            "maxWorkPerStep",
            Genesis::maxWorkPerStep,
            MessageLimits.MAX_WORK_PER_STEP,
            "Orders in one step of a mass cancel or other long task"),
    RING(
            "ringBytesPerSession",
            Genesis::ringBytesPerSession,
            MessageLimits.MAX_RING_BYTES_PER_SESSION,
            "Bytes of reports kept for one session"),
    ALL_RINGS(
            "ringBytesTotal",
            Genesis::ringBytesTotal,
            MessageLimits.MAX_RING_BYTES_TOTAL,
            "Bytes of reports kept for all sessions"),
    INSTRUMENTS("maxInstruments", Genesis::maxInstruments, MessageLimits.MAX_INSTRUMENTS, "Instruments and assets"),
    PARTICIPANTS("maxParticipants", Genesis::maxParticipants, MessageLimits.MAX_PARTICIPANTS, "Participants"),
    ACCOUNTS("maxAccounts", Genesis::maxAccounts, MessageLimits.MAX_ACCOUNTS, "Accounts"),
    SESSIONS("maxSessions", Genesis::maxSessions, MessageLimits.MAX_SESSIONS, "Sessions"),
    CONNECTIONS("maxConnections", Genesis::maxConnections, MessageLimits.MAX_CONNECTIONS, "Connections");

    /** Its name in the schema, and in a member's status. */
    public final String field;

    public final long max;
    public final String description;
    private final ToLongFunction<Genesis> value;

    CapacityLimit(String field, ToLongFunction<Genesis> value, long max, String description) {
        this.field = field;
        this.value = value;
        this.max = max;
        this.description = description;
    }

    public long min() {
        return this == RING || this == ALL_RINGS ? RingBudget.MIN_CAPACITY : 1;
    }

    public long of(Genesis genesis) {
        return value.applyAsLong(genesis);
    }
}
