package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceContract.big;
import static org.tallystick.engine.reference.ReferenceInstrument.those;

import java.math.BigInteger;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Standing;

/** Reduce-only orders follow their positions: section 5 of {@code docs/reference/clearing.md}. */
record ReferenceReduceOnly(ReferenceMarket market) {
    private static final int MOST_OF_AN_ACCOUNT = 128;

    /** Whether all orders of an order's message fit the limit of its account. */
    boolean hasRoom(ReferenceOrder order, int count) {
        if (!market.keepsCover()
                || !order.isReduceOnly()
                || order.standing == Standing.ACTIVE && !order.request.canRest()) {
            return true;
        }
        int present = those(
                        market.instrumentOf(order).live,
                        other -> other.isReduceOnly() && other.request.accountId() == order.request.accountId())
                .size();
        return !market.noteIf(present + count > MOST_OF_AN_ACCOUNT, RareCase.REDUCE_ONLY_BOUND_REACHED);
    }

    /** The position that an order opposes; 0 or less where it opposes none. */
    BigInteger opposed(ReferenceOrder order) {
        BigInteger position = market.instrumentOf(order)
                .contract
                .position(order.request.accountId())
                .quantity();
        return order.isBuy() ? position.negate() : position;
    }

    /** Returns whether the order shrank or ended. */
    boolean follow(ReferenceOrder order, RareCase where) {
        if (!market.keepsCover()
                || !order.isReduceOnly()
                || order.open == 0
                || order.standing == Standing.HELD
                || opposed(order).compareTo(big(order.open)) >= 0) {
            return false;
        }
        market.note(where);
        if (opposed(order).signum() > 0) {
            order.open = opposed(order).longValueExact();
            market.instrumentOf(order).touch();
            market.tell(order, new Event.Restated(order.state(), RestateReason.POSITION_REDUCED));
        } else {
            ReferenceOrder entry = market.links.entryOf(order);
            market.cancel(order, CancelReason.NOT_REDUCING);
            if (market.noteIf(entry != null && entry.open > 0, RareCase.FOLLOWING_LEG_ENDS_ENTRY)) {
                market.cancel(entry, CancelReason.OCO);
            }
        }
        return true;
    }

    /** Lets an order follow, and returns whether that ended it. */
    boolean ends(ReferenceOrder order, RareCase where) {
        return follow(order, where) && order.open == 0;
    }

    /** Returns how many orders changed. */
    int followAll(RareCase where) {
        int changed = 0;
        for (ReferenceInstrument instrument : market.instruments.values()) {
            if (instrument.isDerivative()) {
                for (ReferenceOrder order :
                        ReferenceMarket.byAccount(those(instrument.live, ReferenceOrder::isReduceOnly))) {
                    changed += follow(order, where) ? 1 : 0;
                }
            }
        }
        return changed;
    }
}
