package org.tallystick.node.consensus;

import io.aeron.Aeron;
import java.util.Random;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Aeron's source of the delay before a member nominates itself, as a fraction of the maximum. Randomness keeps members
 * from doing so simultaneously. After a leader's graceful stop, the others all begin together and have the same log.
 * Their ids can then order them, and the highest need not wait. A rolling update replaces the highest first, and does
 * not stop it again.
 */
public final class NominationDelay extends Random {
    private static final long serialVersionUID = 1L;

    private final int memberId;
    private final int members;
    private final transient IntSupplier stoppedLeaderId;
    private final transient LongSupplier elections;
    private long lastElection = -1;

    /** {@code stoppedLeaderId} is -1 unless a leader's orderly stop began the election; {@code elections} counts them. */
    public NominationDelay(int memberId, int members, IntSupplier stoppedLeaderId, LongSupplier elections) {
        this.memberId = memberId;
        this.members = members;
        this.stoppedLeaderId = stoppedLeaderId;
        this.elections = elections;
    }

    @Override
    public double nextDouble() {
        int stopped = stoppedLeaderId.getAsInt();
        boolean isFirstBallot = elections.getAsLong() != lastElection;
        lastElection = elections.getAsLong();
        if (stopped == Aeron.NULL_VALUE || !isFirstBallot) {
            return super.nextDouble();
        }
        int ahead = members - 1 - memberId - (stopped > memberId ? 1 : 0);
        return (double) ahead / (members - 1);
    }
}
