package org.tallystick.engine.risk;

import static org.tallystick.codecs.MessageLimits.DECIMAL_ONE;
import static org.tallystick.codecs.MessageLimits.HUNDRED_PERCENT;

import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.request.Problem;

/**
 * The reserve within each shared capacity limit, so that no participant can lock the others out. Percentages have four
 * decimals.
 */
public final class Quotas {
    public static final long FIRST_RESERVE = 10 * DECIMAL_ONE;
    public static final long FIRST_GUARANTEED = DECIMAL_ONE;
    public static final long MAX_RESERVE = HUNDRED_PERCENT / 2;
    private static final long LEAST_GUARANTEED = 4;

    private boolean isInForce;
    private long reservePercent = FIRST_RESERVE;
    private long guaranteedPercent = FIRST_GUARANTEED;

    /** Older rules keep no reserve. */
    public void follow(Rules rules) {
        isInForce = rules.has(Rules.Feature.SHARES);
    }

    /** Returns the problem if a percentage is invalid, otherwise null. */
    public Problem set(long reserve, long guaranteed) {
        if (reserve < 0 || reserve > MAX_RESERVE) {
            return new Problem(RejectReason.BAD_VALUE, "reservePercent");
        }
        if (guaranteed < 0 || guaranteed > HUNDRED_PERCENT) {
            return new Problem(RejectReason.BAD_VALUE, "guaranteedPercent");
        }
        reservePercent = reserve;
        guaranteedPercent = guaranteed;
        return null;
    }

    public boolean isInForce() {
        return isInForce;
    }

    public long reservePercent() {
        return reservePercent;
    }

    public long guaranteedPercent() {
        return guaranteedPercent;
    }

    /** The part of a capacity limit that anybody may use. Limits are below 2^43. */
    public long common(long bound) {
        return isInForce ? bound - bound * reservePercent / HUNDRED_PERCENT : bound;
    }

    /** A participant's quota: the most that it may use of a capacity limit once it draws on the reserve; 0 under older rules. */
    public long guaranteed(long bound) {
        return isInForce
                ? Math.max(LEAST_GUARANTEED, (bound - common(bound)) * guaranteedPercent / HUNDRED_PERCENT)
                : 0;
    }

    /** Whether a participant that has {@code own} of all that is {@code used} may take so many more. */
    public boolean allows(long bound, long used, long own, long more) {
        return used + more <= common(bound) || used + more <= bound && own + more <= guaranteed(bound);
    }
}
