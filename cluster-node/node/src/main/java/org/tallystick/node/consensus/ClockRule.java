package org.tallystick.node.consensus;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Decides whether a member's clock may stamp the log. Engine time follows the leader's clock forward, and what expires on the
 * way is gone. All times are nanoseconds since the epoch.
 *
 * @param maxOffsetNs two clocks agree if they are at most this far apart; 0 if all clocks agree
 * @param maxGapNs    a clock that is further beyond the log's last time needs the operator's consent; 0 if none does
 */
public record ClockRule(long maxOffsetNs, long maxGapNs) {
    public static final ClockRule DEFAULT = new ClockRule(TimeUnit.SECONDS.toNanos(5), TimeUnit.DAYS.toNanos(30));

    /** The time of an empty log, and of a consent that was not given. */
    public static final long NO_TIME = 0;

    /** An operator may take this long between reading a time and accepting it. */
    private static final long CONSENT_NS = TimeUnit.DAYS.toNanos(1);

    /** A log confirms a clock only this soon after its last entry. After a long shutdown, it would confirm any slow clock. */
    private static final long RECENT_NS = TimeUnit.HOURS.toNanos(1);

    /** A member's clock, and what {@link ClockRule#needsConsent} says of it. */
    public record Reading(long timeNs, boolean needsConsent) {}

    /** What is found of a clock. */
    public enum Finding {
        /** The member may lead. */
        PLAUSIBLE,
        /** A majority of all members agrees on another time. */
        OUTVOTED,
        /** No majority agrees, and another member's clock fits the log better. */
        DISPUTED,
        /** It is too far beyond the log's last time. */
        NEEDS_CONSENT
    }

    /** {@code referenceNs} is the majority's time or, without a majority, that of the clock that fits the log best. */
    public record Verdict(Finding finding, long referenceNs) {
        public boolean mayLead() {
            return finding == Finding.PLAUSIBLE;
        }
    }

    /** Whether a clock is too far beyond the log, and not covered by the time that the operator has accepted. */
    public boolean needsConsent(long clockNs, long logTimeNs, long acceptedNs) {
        return maxGapNs > 0
                && logTimeNs != NO_TIME
                && clockNs - logTimeNs > maxGapNs
                && !covers(acceptedNs, clockNs, logTimeNs);
    }

    /** A consent holds for clocks near the accepted time, until the log has reached that time. */
    public static boolean covers(long acceptedNs, long clockNs, long logTimeNs) {
        return logTimeNs < acceptedNs && Math.abs(clockNs - acceptedNs) <= CONSENT_NS;
    }

    public boolean agree(long oneNs, long otherNs) {
        return maxOffsetNs == 0 || Math.abs(oneNs - otherNs) <= maxOffsetNs;
    }

    public boolean isBehind(long clockNs, long timeNs) {
        return clockNs < timeNs && !agree(clockNs, timeNs);
    }

    /**
     * Judges one member's clock. Among members that reach each other, at least one may lead or asks for consent.
     *
     * @param members the size of the cluster
     * @param peers   the clocks of the other members that reply, at the same moment
     */
    public Verdict judge(int members, Reading own, List<Reading> peers, long logTimeNs) {
        // Even a majority cannot outvote a clock that fits the log with a time that nobody has accepted.
        boolean fitsLog = !own.needsConsent && !isBehind(own.timeNs, logTimeNs) && own.timeNs - logTimeNs <= RECENT_NS;
        long[] clocks = Stream.concat(Stream.of(own), peers.stream().filter(peer -> !fitsLog || !peer.needsConsent))
                .mapToLong(Reading::timeNs)
                .sorted()
                .toArray();
        long[] ofMajority = Arrays.stream(clocks)
                .filter(one ->
                        Arrays.stream(clocks).filter(other -> agree(one, other)).count() > members / 2)
                .toArray();
        boolean hasMajority = ofMajority.length > 0;
        long referenceNs = hasMajority ? ofMajority[(ofMajority.length - 1) / 2] : bestFit(clocks, logTimeNs);
        boolean agrees = agree(own.timeNs, referenceNs);
        if (hasMajority && !agrees) {
            return new Verdict(Finding.OUTVOTED, referenceNs);
        }
        return new Verdict(
                own.needsConsent ? Finding.NEEDS_CONSENT : agrees ? Finding.PLAUSIBLE : Finding.DISPUTED, referenceNs);
    }

    /** The earliest clock that the log does not contradict: if it is wrong, it does the least harm. */
    private long bestFit(long[] sorted, long logTimeNs) {
        return Arrays.stream(sorted)
                .filter(clock -> !isBehind(clock, logTimeNs))
                .findFirst()
                .orElse(sorted[sorted.length - 1]);
    }
}
