package org.tallystick.engine.ledger;

import static org.tallystick.codecs.clearing.ClearingTerms.ABSENT;
import static org.tallystick.codecs.clearing.Contract.MILLION;

import java.util.Arrays;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.request.Problem;

/** The participants' own fee rates. Each applies where it is below the instrument's, so every hold covers its fee. */
public final class FeeRates {
    /** A rate may be absent. */
    public record Own(int makerFeePpm, int takerFeePpm) {}

    private static final Own NONE = new Own(ABSENT, ABSENT);

    private Own[] byParticipant = {};

    /** Returns the problem, or null. Without either rate, the participant has none of its own. */
    public Problem set(int participantId, int makerFeePpm, int takerFeePpm) {
        if (takerFeePpm != ABSENT && (takerFeePpm < 0 || takerFeePpm > MILLION)) {
            return new Problem(RejectReason.BAD_VALUE, "takerFeePpm", MILLION);
        }
        if (makerFeePpm != ABSENT && Math.abs(makerFeePpm) > MILLION) {
            return new Problem(RejectReason.BAD_VALUE, "makerFeePpm", MILLION);
        }
        byParticipant = Arrays.copyOf(byParticipant, Math.max(byParticipant.length, participantId + 1));
        Own own = new Own(makerFeePpm, takerFeePpm);
        byParticipant[participantId] = own.equals(NONE) ? null : own;
        return null;
    }

    public void forget(int participantId) {
        if (of(participantId) != null) {
            byParticipant[participantId] = null;
        }
    }

    /** Whether no participant ever had rates of its own. */
    boolean isEmpty() {
        return byParticipant.length == 0;
    }

    /** Null where it has none. */
    public Own of(int participantId) {
        return participantId < byParticipant.length ? byParticipant[participantId] : null;
    }

    /** The rate that a participant pays in an instrument. */
    public int rate(int participantId, ClearingTerms terms, boolean isTaker) {
        int usual = isTaker ? terms.takerFeePpm() : terms.makerFeePpm();
        Own own = of(participantId);
        if (own == null) {
            return usual;
        }
        int rate = isTaker ? own.takerFeePpm() : own.makerFeePpm();
        return rate == ABSENT ? usual : Math.min(rate, usual);
    }
}
