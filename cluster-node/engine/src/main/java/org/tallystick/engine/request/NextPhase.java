package org.tallystick.engine.request;

import org.tallystick.codecs.types.PhaseReason;
import org.tallystick.codecs.types.TradingPhase;

/** What the exchange will do next with the phase of an instrument; {@code NextPhaseSet} has the same fields. */
public record NextPhase(long timeNs, long latestNs, TradingPhase phase, PhaseReason reason) {
    public static final NextPhase NONE =
            new NextPhase(NewOrder.ABSENT, NewOrder.ABSENT, TradingPhase.NULL_VAL, PhaseReason.NULL_VAL);

    public boolean isNone() {
        return timeNs == NewOrder.ABSENT;
    }
}
