package org.tallystick.client.clearing;

import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;

/** What a position and its counted orders would lose if the mark moved by one step. */
final class Stress {
    private final Contract contract;
    private final long markTicks;
    private final ExactNumber below;
    private final ExactNumber above;

    Stress(Contract contract, long markTicks, ExactNumber lots, ExactNumber unsettled) {
        this.contract = contract;
        this.markTicks = markTicks;
        long step = contract.step(markTicks);
        below = contract.value(new ExactNumber().set(lots), step).subtract(unsettled);
        above = contract.value(new ExactNumber().set(lots), -step).subtract(unsettled);
    }

    Stress withLosses(ExactNumber lossBelow, ExactNumber lossAbove) {
        below.add(lossBelow);
        above.add(lossAbove);
        return this;
    }

    Stress withOrder(long lots, boolean isBuy, long limitTicks) {
        long step = contract.step(markTicks);
        return withLosses(
                contract.orderLossAfter(new ExactNumber().set(-step), lots, isBuy, limitTicks, markTicks),
                contract.orderLossAfter(new ExactNumber().set(step), lots, isBuy, limitTicks, markTicks));
    }

    ExactNumber amount() {
        return new ExactNumber().set(below.isBelow(above) ? above : below).atLeastZero();
    }
}
