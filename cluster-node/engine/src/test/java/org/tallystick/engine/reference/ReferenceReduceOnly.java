package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceContract.big;
import static org.tallystick.engine.reference.ReferenceInstrument.those;

import java.math.BigInteger;
import java.util.HashSet;
import java.util.Set;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Standing;

/** Reduce-only orders follow their positions: section 5 of {@code docs/reference/clearing.md}. */
final class ReferenceReduceOnly {
    private static final int MOST_OF_AN_ACCOUNT = 128;

    private record Holder(int instrumentId, int accountId) {}

    private final ReferenceMarket market;

    /** Whose orders have yet to follow a trade or a change of the position. */
    private final Set<Holder> noted = new HashSet<>();

    ReferenceReduceOnly(ReferenceMarket market) {
        this.market = market;
    }

    void note(int instrumentId, int accountId) {
        noted.add(new Holder(instrumentId, accountId));
    }

    void noteAccountOf(ReferenceOrder order) {
        note(order.request.instrumentId(), order.request.accountId());
    }

    void noteAccountsOf(Event.Trade trade) {
        note(trade.instrumentId(), trade.buy().accountId());
        note(trade.instrumentId(), trade.sell().accountId());
    }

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

    boolean mayPrecedePosition(ReferenceOrder order) {
        return market.isFair() && order.standing == Standing.SLEEPING;
    }

    /** The position that an order would oppose if its account's counted orders of the other side filled. */
    BigInteger opposedAfterEntries(ReferenceOrder order) {
        BigInteger entries = ReferenceMargins.of(market, order.request.accountId(), market.funds.assetOf(order))
                .open(market.instrumentOf(order), !order.isBuy());
        market.noteIf(
                entries.signum() > 0 && opposed(order).compareTo(big(order.open)) < 0, RareCase.STOP_COVERS_ENTRIES);
        return opposed(order).add(entries);
    }

    private BigInteger cap(ReferenceOrder order) {
        return mayPrecedePosition(order) && market.links.entryOf(order) == null
                ? opposedAfterEntries(order)
                : opposed(order);
    }

    private boolean exceeds(ReferenceOrder order) {
        return market.keepsCover()
                && order.isReduceOnly()
                && order.open > 0
                && order.standing != Standing.HELD
                && cap(order).compareTo(big(order.open)) < 0;
    }

    /** Returns whether the order shrank or ended. */
    boolean follow(ReferenceOrder order, RareCase where) {
        if (!exceeds(order) || market.waits.defersFollowing(order)) {
            return false;
        }
        market.note(where);
        if (cap(order).signum() > 0) {
            order.open = cap(order).longValueExact();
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
                    if (noted.contains(new Holder(instrument.id, order.request.accountId())) && follow(order, where)) {
                        changed++;
                    }
                }
            }
        }
        noted.clear();
        return changed;
    }
}
