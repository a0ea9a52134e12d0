package org.tallystick.engine.market;

import static org.tallystick.engine.book.SpecialTerms.ABSENT;

import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.book.OrderTerms;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.risk.OrderCandidate;

/** Pairs of which one cancels the other, and brackets. A leg has a partner; an entry has only its take-profit. */
final class LinkedOrders {
    private final LiveOrders live;
    private final Orders orders;
    private final OrderTerms terms;
    private final Cancellations cancellations;
    private final PreTradeChecks checks;
    private final MarketEvents events;

    /** The order that stays although its partner ends. */
    private int spared = Orders.NONE;

    LinkedOrders(LiveOrders live, Cancellations cancellations, PreTradeChecks checks, MarketEvents events) {
        this.checks = checks;
        this.live = live;
        this.orders = live.orders();
        this.terms = orders.terms();
        this.cancellations = cancellations;
        this.events = events;
    }

    void pair(int first, int second) {
        terms.set(first, Term.OCO_ORDER_ID, orders.orderId(second));
        terms.set(second, Term.OCO_ORDER_ID, orders.orderId(first));
    }

    void bracket(int entry, int takeProfit, int stopLoss) {
        pair(takeProfit, stopLoss);
        terms.set(entry, Term.BRACKET_ORDER_ID, orders.orderId(takeProfit));
        terms.set(takeProfit, Term.BRACKET_ORDER_ID, orders.orderId(entry));
        terms.set(stopLoss, Term.BRACKET_ORDER_ID, orders.orderId(entry));
    }

    /** The other order of a pair, or {@link Orders#NONE}. */
    int partner(int order) {
        return linked(order, Term.OCO_ORDER_ID);
    }

    private int linked(int order, Term link) {
        long orderId = terms.get(order, link);
        return orderId == ABSENT ? Orders.NONE : live.find(orderId);
    }

    /** Where two orders that meet are linked, cancels the first, and says so. */
    boolean keepApart(int cancelled, int other) {
        long otherId = orders.orderId(other);
        if (terms.get(cancelled, Term.OCO_ORDER_ID) != otherId
                && terms.get(cancelled, Term.BRACKET_ORDER_ID) != otherId) {
            return false;
        }
        spared = other;
        cancellations.withdraw(cancelled, CancelReason.OCO);
        spared = Orders.NONE;
        return true;
    }

    void traded(int order, long quantity) {
        if (isLeg(order)) {
            cancel(dissolve(order));
        } else if (terms.has(order, Term.BRACKET_ORDER_ID)) {
            int takeProfit = linked(order, Term.BRACKET_ORDER_ID);
            if (grow(takeProfit, quantity, Standing.ELECTED)) {
                grow(partner(takeProfit), quantity, Standing.SLEEPING);
            }
            if (orders.leavesQty(order) == 0) {
                ended(order);
            }
        }
    }

    void elected(int order) {
        if (isLeg(order)) {
            cancel(dissolve(order));
        }
    }

    void ended(int order) {
        if (isLeg(order)) {
            dissolve(order);
        } else if (terms.has(order, Term.BRACKET_ORDER_ID)) {
            int takeProfit = linked(order, Term.BRACKET_ORDER_ID);
            int stopLoss = partner(takeProfit);
            unlink(Term.BRACKET_ORDER_ID, takeProfit, stopLoss);
            if (terms.standing(takeProfit) == Standing.HELD) {
                unlink(Term.OCO_ORDER_ID, takeProfit, stopLoss);
                cancel(takeProfit);
                cancel(stopLoss);
            }
        }
    }

    private boolean isLeg(int order) {
        return terms.has(order, Term.OCO_ORDER_ID);
    }

    /** Drops all links of a leg and cancels its partner; answers the entry that it had, or {@link Orders#NONE}. */
    private int dissolve(int leg) {
        int partner = partner(leg);
        int entry = linked(leg, Term.BRACKET_ORDER_ID);
        unlink(Term.OCO_ORDER_ID, leg, partner);
        if (entry != Orders.NONE) {
            unlink(Term.BRACKET_ORDER_ID, leg, partner);
            terms.set(entry, Term.BRACKET_ORDER_ID, ABSENT);
        }
        cancel(partner);
        return entry;
    }

    private void unlink(Term link, int first, int second) {
        terms.set(first, link, ABSENT);
        terms.set(second, link, ABSENT);
    }

    private void cancel(int order) {
        if (order != Orders.NONE && order != spared) {
            cancellations.withdraw(order, CancelReason.OCO);
        }
    }

    /** False where a check refuses the leg: it is cancelled then, and its partner with it. */
    private boolean grow(int leg, long quantity, Standing standing) {
        Instrument instrument = live.instruments().of(leg);
        long open = terms.standing(leg) == Standing.HELD ? 0 : orders.leavesQty(leg);
        long before = orders.leavesQty(leg);
        long grown = open + Math.min(quantity, instrument.definition().maxQty() - open);
        CancelReason refused = checks.move(OrderCandidate.Way.GROWN, leg, standing, grown);
        if (refused != null) {
            cancellations.withdraw(leg, refused);
            return false;
        }
        live.leave(instrument, leg);
        orders.reprice(leg, orders.price(leg), grown);
        terms.standing(leg, standing);
        live.rest(instrument, leg);
        events.orderRestated(leg, before, RestateReason.ENTRY_FILLED);
        return true;
    }

    /** Whether the links of an order of a snapshot lead to orders of its instrument that lead back. */
    boolean areWhole(int order) {
        int partner = partner(order);
        int other = linked(order, Term.BRACKET_ORDER_ID);
        if (isLeg(order)
                && !(isBeside(order, partner)
                        && partner(partner) == order
                        && linked(partner, Term.BRACKET_ORDER_ID) == other)) {
            return false;
        }
        if (!terms.has(order, Term.BRACKET_ORDER_ID)) {
            return terms.standing(order) != Standing.HELD;
        }
        if (!isBeside(order, other) || isLeg(other) == isLeg(order)) {
            return false;
        }
        int back = linked(other, Term.BRACKET_ORDER_ID);
        return back == order || isLeg(order) && back == partner && terms.has(order, Term.STOP_PRICE);
    }

    private boolean isBeside(int order, int other) {
        return other != Orders.NONE && other != order && orders.instrumentId(other) == orders.instrumentId(order);
    }
}
