package org.tallystick.codecs.clearing;

import static org.tallystick.codecs.clearing.ClearingTerms.ABSENT;

import org.tallystick.codecs.events.SettlementTermsSetDecoder;

/**
 * A derivative's liquidation fee, funding terms and basis. Each may be {@link ClearingTerms#ABSENT}.
 *
 * @param liquidationFeePpm on the liquidated value; absent where the insurance fund keeps the whole charge
 * @param fundingPeriodMs   the time in which the whole premium is paid; absent where each funding pays it
 * @param fundingIntervalMs between scheduled fundings
 * @param basisPpm          what a future's anchor adds to its index
 */
public record SettlementTerms(int liquidationFeePpm, int fundingPeriodMs, int fundingIntervalMs, int basisPpm) {
    /** Those of a derivative that was defined before version 5 of the rules, and not amended since. */
    public static final SettlementTerms NONE = new SettlementTerms(ABSENT, ABSENT, ABSENT, ABSENT);

    /** 0.5 %. */
    public static final int DEFAULT_FEE_PPM = 5_000;

    /** Eight hours. */
    public static final int DEFAULT_PERIOD_MS = 28_800_000;

    /** The shortest funding period or interval. */
    public static final int MIN_FUNDING_MS = 1_000;

    /** The largest basis, unless its command states another maximum. */
    public static final int DEFAULT_MAX_BASIS_PPM = 100_000;

    /** The largest maximum that it may state. */
    public static final int MAX_BASIS_PPM = 500_000;

    /** Those of a new derivative. */
    public static SettlementTerms defaults(boolean isPerpetual) {
        return new SettlementTerms(DEFAULT_FEE_PPM, isPerpetual ? DEFAULT_PERIOD_MS : ABSENT, ABSENT, ABSENT);
    }

    /** What an event states. */
    public static SettlementTerms read(SettlementTermsSetDecoder event) {
        return new SettlementTerms(
                event.liquidationFeePpm(), event.fundingPeriodMs(), event.fundingIntervalMs(), event.basisPpm());
    }

    /** Whether a perpetual, or else a future, can have them. */
    public boolean isValid(boolean isPerpetual) {
        int mostBasis = isPerpetual ? 0 : MAX_BASIS_PPM;
        return isWithin(liquidationFeePpm, 0, Contract.MILLION)
                && isWithin(basisPpm, -mostBasis, mostBasis)
                && isWithin(fundingPeriodMs, MIN_FUNDING_MS, isPerpetual ? Integer.MAX_VALUE : 0)
                && isWithin(fundingIntervalMs, MIN_FUNDING_MS, fundingPeriodMs == ABSENT ? 0 : Integer.MAX_VALUE);
    }

    private static boolean isWithin(int value, int least, int most) {
        return value == ABSENT || value >= least && value <= most;
    }

    /** With another fee; an absent one is the default. */
    public SettlementTerms withFee(int feePpm) {
        return new SettlementTerms(
                feePpm == ABSENT ? DEFAULT_FEE_PPM : feePpm, fundingPeriodMs, fundingIntervalMs, basisPpm);
    }

    /** With other funding terms. An absent value stays as it is, and an interval of 0 ends the schedule. */
    public SettlementTerms withFunding(int periodMs, int intervalMs) {
        int keptPeriodMs = fundingPeriodMs == ABSENT ? DEFAULT_PERIOD_MS : fundingPeriodMs;
        int nextIntervalMs = intervalMs == ABSENT ? fundingIntervalMs : intervalMs;
        return new SettlementTerms(
                liquidationFeePpm,
                periodMs == ABSENT ? keptPeriodMs : periodMs,
                nextIntervalMs == 0 ? ABSENT : nextIntervalMs,
                basisPpm);
    }

    /** With another basis; 0 removes it. */
    public SettlementTerms withBasis(int ppm) {
        return new SettlementTerms(liquidationFeePpm, fundingPeriodMs, fundingIntervalMs, ppm == 0 ? ABSENT : ppm);
    }
}
