package org.tallystick.node.internal;

import io.aeron.ExclusivePublication;
import io.aeron.cluster.ConsensusModule;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import org.agrona.concurrent.Agent;

/** Holds a leader's intake, and moves the deadlines of an election. It changes no term, vote or position. */
public final class HandoverInternals {
    private static final String MODULE = "io.aeron.cluster.ConsensusModuleAgent";
    private static final String ELECTION = "io.aeron.cluster.Election";

    private static final Lookups LOOKUPS = new Lookups();
    private static final Method SET_STATE = LOOKUPS.method(MODULE, "state", ConsensusModule.State.class, String.class);
    private static final Field LOG_PUBLISHER = LOOKUPS.field(MODULE, "logPublisher", Object.class);
    private static final Field LOG =
            LOOKUPS.field("io.aeron.cluster.LogPublisher", "publication", ExclusivePublication.class);
    private static final Field LEADER_HEARD = LOOKUPS.field(MODULE, "timeOfLastLeaderUpdateNs", long.class);
    private static final Field CURRENT_ELECTION = LOOKUPS.field(MODULE, "election", Object.class);
    private static final Field NOMINATION = LOOKUPS.field(ELECTION, "nominationDeadlineNs", long.class);
    private static final Field STATE_BEGAN = LOOKUPS.field(ELECTION, "timeOfLastStateChangeNs", long.class);

    private static final long LONG_AGO = 0;

    private final Agent agent;

    public HandoverInternals(Agent agent) {
        LOOKUPS.require();
        this.agent = agent;
    }

    /** On this member only, without a log entry. A suspended leader commits and sends heartbeats, but appends nothing. */
    public void setState(ConsensusModule.State state) {
        Lookups.call(SET_STATE, agent, state, "handover");
    }

    /** The end of what the leader has appended, recorded or not. */
    public long appended() {
        return Lookups.<ExclusivePublication>get(LOG, Lookups.get(LOG_PUBLISHER, agent))
                .position();
    }

    /** Lets a canvass end with a majority. Aeron otherwise waits for all members, or for the heartbeat timeout. */
    public void expireLeader() {
        Lookups.set(LEADER_HEARD, agent, LONG_AGO);
    }

    public void nominateNow() {
        Lookups.set(NOMINATION, election(), LONG_AGO);
    }

    public void postponeNomination(long byNs) {
        Lookups.set(NOMINATION, election(), Lookups.getLong(NOMINATION, election()) + byNs);
    }

    /** Lets Aeron count the votes now. It otherwise waits for all of them, or for the election timeout. */
    public void closeBallot() {
        Lookups.set(STATE_BEGAN, election(), LONG_AGO);
    }

    private Object election() {
        return Lookups.get(CURRENT_ELECTION, agent);
    }
}
