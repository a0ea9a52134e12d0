package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.StatedTerm.BRACKET_ORDER_ID;
import static org.tallystick.engine.reference.StatedTerm.OCO_ORDER_ID;

import java.util.List;
import java.util.function.Predicate;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Standing;

/** Pairs and brackets: sections 15, 16 and 21 of the matching rules. */
final class ReferenceLinks {
    private final ReferenceMarket market;

    ReferenceLinks(ReferenceMarket market) {
        this.market = market;
    }

    /** Links a pair, or an entry and its legs. */
    static void link(List<ReferenceOrder> orders, boolean isBracket) {
        List<ReferenceOrder> legs = orders.subList(isBracket ? 1 : 0, orders.size());
        if (legs.size() == 2) {
            legs.get(0).set(OCO_ORDER_ID, legs.get(1).id);
            legs.get(1).set(OCO_ORDER_ID, legs.get(0).id);
        }
        if (isBracket) {
            orders.get(0).set(BRACKET_ORDER_ID, legs.get(0).id);
            legs.forEach(leg -> leg.set(BRACKET_ORDER_ID, orders.get(0).id));
        }
    }

    /** Whether the rules of section 21 hold for an order with these terms. */
    static boolean reduces(StatedTerms terms) {
        return terms.has(StatedTerm.CONTINGENCY_TYPE) && terms.contingency() != StatedLink.ONE_CANCELS_OTHER;
    }

    /** An entry comes before its legs. */
    private static boolean isLeg(ReferenceOrder order) {
        return order.terms.has(OCO_ORDER_ID)
                || order.terms.has(BRACKET_ORDER_ID) && order.terms.get(BRACKET_ORDER_ID) < order.id;
    }

    private ReferenceOrder linked(ReferenceOrder order, StatedTerm link) {
        return order.terms.has(link) ? market.live.get(order.terms.get(link)) : null;
    }

    /** The other order of a pair, or null. */
    ReferenceOrder partnerOf(ReferenceOrder order) {
        return linked(order, OCO_ORDER_ID);
    }

    /** The entry of a leg, or null. */
    ReferenceOrder entryOf(ReferenceOrder order) {
        return isLeg(order) ? linked(order, BRACKET_ORDER_ID) : null;
    }

    /** The legs of an entry; nothing for any other order. */
    List<ReferenceOrder> legsOf(ReferenceOrder order) {
        ReferenceOrder first = isLeg(order) ? null : linked(order, BRACKET_ORDER_ID);
        if (first == null) {
            return List.of();
        }
        return first.terms.has(OCO_ORDER_ID) ? List.of(first, linked(first, OCO_ORDER_ID)) : List.of(first);
    }

    private static void unlink(ReferenceOrder... orders) {
        for (ReferenceOrder order : orders) {
            if (order != null) {
                order.set(OCO_ORDER_ID, null);
                order.set(BRACKET_ORDER_ID, null);
            }
        }
    }

    /** If two orders that meet are linked, cancels the first and answers true. */
    boolean keepApart(ReferenceOrder goes, ReferenceOrder stays) {
        if (linked(goes, OCO_ORDER_ID) == stays) {
            unlink(stays);
        } else if (!legsOf(goes).contains(stays) && !legsOf(stays).contains(goes)) {
            return false;
        }
        market.cancel(goes, CancelReason.OCO);
        return true;
    }

    /** Before the exchange cancels an order: unlinks its partner, if that is untriggered and may stay. Returns whether it did. */
    boolean releaseStop(ReferenceOrder goes, Predicate<ReferenceOrder> mayStay) {
        return release(goes, partner -> partner.standing == Standing.SLEEPING && mayStay.test(partner));
    }

    /** The same for a partner in any working state. */
    boolean release(ReferenceOrder goes, Predicate<ReferenceOrder> mayStay) {
        ReferenceOrder partner = linked(goes, OCO_ORDER_ID);
        boolean stays = partner != null && mayStay.test(partner);
        if (stays) {
            unlink(partner);
        }
        return stays;
    }

    void traded(ReferenceOrder order, long quantity) {
        for (ReferenceOrder leg : legsOf(order)) {
            if (leg.open > 0 && !market.massCancels.cancelIfKilled(leg, RareCase.KILLED_WHEN_GROWING)) {
                grow(leg, quantity);
            }
        }
        if (isLeg(order) && reduces(order.terms)) {
            reduceOther(order, quantity);
        } else {
            endWith(order);
        }
        if (order.open == 0) {
            ended(order);
        }
    }

    private void grow(ReferenceOrder leg, long quantity) {
        boolean wakes = leg.standing == Standing.HELD;
        long before = wakes ? 0 : leg.open;
        leg.open = before + Math.min(quantity, market.instrumentOf(leg).maxQty - before - leg.filled);
        if (!leg.terms.has(OCO_ORDER_ID)) {
            market.note(RareCase.SINGLE_LEG_GROWN);
        }
        if (wakes && leg.is(OrdType.TRAILING_STOP)) {
            beginTrailing(market.instrumentOf(leg), leg);
        }
        market.move(leg, leg.request.isStop() ? Standing.SLEEPING : Standing.ELECTED, RestateReason.ENTRY_FILLED);
    }

    private void beginTrailing(ReferenceInstrument instrument, ReferenceOrder leg) {
        market.note(RareCase.TRAILING_LEG_ACTIVATED);
        leg.bestTrade = instrument.currentPrice;
        leg.isJustWoken = true;
        ReferenceSettling.tighten(instrument, leg);
        if (leg.stopPrice() == null) {
            market.note(RareCase.TRAILING_LEG_AT_FURTHEST_PRICE);
            leg.set(StatedTerm.STOP_PRICE, instrument.furthestStopPrice(leg.isBuy()));
        }
    }

    private void reduceOther(ReferenceOrder leg, long quantity) {
        ReferenceOrder other = linked(leg, OCO_ORDER_ID);
        if (other == null ? leg.open == 0 : other.open <= quantity) {
            endWith(leg);
        } else if (other != null) {
            ReferenceOrder entry = linked(leg, BRACKET_ORDER_ID);
            if (leg.open == 0) {
                market.note(RareCase.LEG_OUTLIVES_LINK);
                unlink(leg, other, entry);
            }
            other.open -= quantity;
            market.tell(other, new Event.Restated(other.state(), RestateReason.OTHER_FILLED));
            if (leg.open == 0 && entry != null) {
                market.note(RareCase.FILLED_LEG_ENDS_ENTRY);
                market.cancel(entry, CancelReason.OCO);
            }
        }
    }

    /** If the order is a leg, cancels the other leg and the rest of the entry. */
    void endWith(ReferenceOrder order) {
        if (isLeg(order)) {
            ReferenceOrder entry = linked(order, BRACKET_ORDER_ID);
            cancelOther(order);
            if (entry != null) {
                market.cancel(entry, CancelReason.OCO);
            }
        }
    }

    void ended(ReferenceOrder order) {
        List<ReferenceOrder> legs = legsOf(order);
        legs.forEach(leg -> leg.set(BRACKET_ORDER_ID, null));
        if (isLeg(order)) {
            cancelOther(order);
        } else if (!legs.isEmpty() && legs.get(0).standing == Standing.HELD) {
            legs.forEach(ReferenceLinks::unlink);
            legs.forEach(leg -> market.cancel(leg, CancelReason.OCO));
        }
    }

    private void cancelOther(ReferenceOrder leg) {
        ReferenceOrder other = linked(leg, OCO_ORDER_ID);
        boolean goes = other != null && other.terms.has(OCO_ORDER_ID);
        unlink(leg, other, linked(leg, BRACKET_ORDER_ID));
        if (goes) {
            market.cancel(other, CancelReason.OCO);
        }
    }
}
