package org.tallystick.flow.imports;

import org.agrona.collections.LongHashSet;

/** The step of an instrument's prices or quantities, in smallest units: given, or inferred as the flow is written. */
final class Grid {
    /** Traders like round numbers, so fewer different ones show nothing. */
    static final int FEW = 6;

    /** So many different numbers prove any common divisor. */
    static final int MANY = 20;

    /** No evidence overrules the format. */
    static final int NEVER = Integer.MAX_VALUE;

    /** Against a common divisor by chance. */
    private static final double ODDS = 1e6;

    private final boolean isGiven;
    private final long usual;
    private final int evidence;
    private final LongHashSet different = new LongHashSet();

    /** The greatest common divisor; 0 before the first number. */
    private long divisor;

    /**
     * Begins without numbers.
     *
     * @param given the step; 0 to infer it
     * @param usual a power of ten, which holds unless the numbers show another step
     * @param evidence how many different numbers it takes at least to show that
     */
    Grid(long given, long usual, int evidence) {
        this.isGiven = given > 0;
        this.divisor = given;
        this.usual = usual;
        this.evidence = evidence;
    }

    /** Takes a number of the flow; false if it is off the given step. */
    boolean add(long number) {
        if (different.size() < MANY && number != 0) {
            different.add(number);
        }
        if (divisor == 1 || number == 0 || divisor > 0 && number % divisor == 0) {
            return true;
        }
        divisor = divisorWith(number);
        return !isGiven;
    }

    /** A multiple of the final step, once this number is in the flow. */
    long divisorWith(long number) {
        long common = divisor;
        long rest = isGiven ? 0 : Math.abs(number);
        while (rest != 0) {
            long next = common % rest;
            common = rest;
            rest = next;
        }
        return common == 0 ? usual : common;
    }

    /** Whether a number is off a step that is beyond doubt. */
    boolean excludes(long number) {
        return (isGiven || different.size() == MANY) && number % divisor != 0;
    }

    long step() {
        return isGiven || isShown() ? divisor : decimalStep();
    }

    private long decimalStep() {
        long step = usual;
        while (divisor % step != 0) {
            step /= 10;
        }
        return step;
    }

    private boolean isShown() {
        long ratio = divisor / decimalStep();
        return different.size() >= evidence && (ratio == 1 || Math.pow(ratio, different.size()) >= ODDS);
    }

    /** How the step was found, in a word. */
    String origin() {
        if (isGiven) {
            return "given";
        }
        if (evidence > FEW && step() == usual) {
            return "standard";
        }
        return isShown() ? "inferred" : "assumed";
    }
}
