package org.tallystick.node.status;

import org.tallystick.codecs.types.CapacityKind;
import org.tallystick.engine.Genesis;
import org.tallystick.engine.session.RingBudget;

/** The capacity limits that a genesis sets, in the order of its fields. */
public enum CapacityLimit {
    OPEN_ORDERS("maxOpenOrders", "Live orders"),
    FILLS("maxFillsPerCommand", "Fills of one aggressor"),
    AUCTION_ORDERS("maxAuctionOrders", "Orders in one auction, and in one derivative"),
    WORK("maxWorkPerStep", "Orders in one step of a mass cancel or other long task"),
    RING("ringBytesPerSession", "Bytes of reports kept for one session"),
    ALL_RINGS("ringBytesTotal", "Bytes of reports kept for all sessions"),
    INSTRUMENTS("maxInstruments", "Instruments and assets"),
    PARTICIPANTS("maxParticipants", "Participants"),
    ACCOUNTS("maxAccounts", "Accounts"),
    SESSIONS("maxSessions", "Sessions"),
    CONNECTIONS("maxConnections", "Connections");

    /** Its name in the schema, and in a member's status. */
    public final String field;

    public final long max;
    public final String description;
    public final CapacityKind kind = Genesis.CAPACITIES.get(ordinal());

    CapacityLimit(String field, String description) {
        this.field = field;
        max = Genesis.ceiling(kind);
        this.description = description;
    }

    public long min() {
        return this == RING || this == ALL_RINGS ? RingBudget.MIN_CAPACITY : 1;
    }

    public long of(Genesis genesis) {
        return genesis.capacity(kind);
    }
}
