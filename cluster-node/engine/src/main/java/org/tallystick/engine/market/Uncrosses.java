package org.tallystick.engine.market;

import java.util.BitSet;
import org.tallystick.codecs.types.PhaseReason;
import org.tallystick.codecs.types.TradingPhase;

/** The uncrosses that exceeded the budget of their transaction. Their instruments take no orders until they have ended. */
public final class Uncrosses {
    private final LiveOrders live;
    private final BitSet instrumentIds = new BitSet();

    /**
     * What is left to do: the trades at the auction's price, then a change of phase.
     *
     * @param next   {@code NULL_VAL} where the phase stays
     * @param reason {@code NULL_VAL} where an operator has asked for it
     */
    public record Unfinished(long price, TradingPhase next, PhaseReason reason) {}

    Uncrosses(LiveOrders live) {
        this.live = live;
    }

    /** Also as a snapshot says. */
    public void suspend(Instrument instrument, Unfinished uncross) {
        live.instruments().special(instrument).uncross = uncross;
        instrumentIds.set(instrument.id());
        if (!instrument.hasDueOrders()) {
            live.expiries().postpone(instrument);
        }
    }

    /** Returns the instrument's unfinished uncross, which it no longer has, or null. */
    Unfinished remove(Instrument instrument) {
        Unfinished uncross = instrument.unfinishedUncross();
        if (uncross != null) {
            instrument.special().uncross = null;
            instrumentIds.clear(instrument.id());
        }
        return uncross;
    }

    /** The first instrument above an id that has one, or null. */
    Instrument above(int instrumentId) {
        int id = instrumentIds.nextSetBit(instrumentId + 1);
        return id < 0 ? null : live.instruments().get(id);
    }
}
