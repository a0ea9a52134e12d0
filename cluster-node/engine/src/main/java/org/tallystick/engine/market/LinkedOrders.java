package org.tallystick.engine.market;

import static org.tallystick.engine.book.SpecialTerms.ABSENT;

import org.agrona.collections.IntArrayList;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.book.OrderTerms;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.risk.OrderCandidate;

/**
 * Orders that depend on something else: pairs and brackets on each other, reduce-only orders on their position. A leg knows
 * its partner and its entry, if it has them; an entry knows only its first leg.
 */
final class LinkedOrders {
    private final LiveOrders live;
    private final Orders orders;
    private final OrderTerms terms;
    private final Cancellations cancellations;
    private final PreTradeChecks checks;
    private final MarketEvents events;
    private final IntArrayList following = new IntArrayList();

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

    /** The second leg is {@link Orders#NONE} where there is only one. */
    void bracket(int entry, int leg, int secondLeg) {
        terms.set(entry, Term.BRACKET_ORDER_ID, orders.orderId(leg));
        terms.set(leg, Term.BRACKET_ORDER_ID, orders.orderId(entry));
        if (secondLeg != Orders.NONE) {
            pair(leg, secondLeg);
            terms.set(secondLeg, Term.BRACKET_ORDER_ID, orders.orderId(entry));
        }
    }

    /** Whether a fill of this leg only reduces its partner. */
    boolean reduces(int leg) {
        return TermRules.reduces(terms.get(leg, OrderField.CONTINGENCY_TYPE));
    }

    /** The other order of a pair, or {@link Orders#NONE}. */
    int partner(int order) {
        return linked(order, Term.OCO_ORDER_ID);
    }

    /** The live entry of the bracket whose leg an order is, or {@link Orders#NONE}. */
    int entryOf(int order) {
        return isLeg(order) ? linked(order, Term.BRACKET_ORDER_ID) : Orders.NONE;
    }

    /** The first leg of the bracket whose entry an order is, or {@link Orders#NONE}. */
    int legOf(int order) {
        return isLeg(order) ? Orders.NONE : linked(order, Term.BRACKET_ORDER_ID);
    }

    /** Whether an unfinished uncross still has to fill an order, or one that would end with the order. */
    boolean isInUncross(int order) {
        Uncrosses uncrosses = live.uncrosses();
        if (!uncrosses.hasAny()) {
            return false;
        }
        long price = uncrosses.firmPrice(live.instruments().of(order));
        return uncrosses.canTrade(order, price)
                || uncrosses.canTrade(partner(order), price)
                || uncrosses.canTrade(entryOf(order), price);
    }

    private int linked(int order, Term link) {
        long orderId = terms.get(order, link);
        return orderId == ABSENT ? Orders.NONE : live.find(orderId);
    }

    boolean areLinked(int order, int other) {
        long otherId = orders.orderId(other);
        return terms.get(order, Term.OCO_ORDER_ID) == otherId || terms.get(order, Term.BRACKET_ORDER_ID) == otherId;
    }

    /** Where two orders that meet are linked, cancels the first, and says so. */
    boolean keepApart(int cancelled, int other) {
        if (!areLinked(cancelled, other)) {
            return false;
        }
        withdrawSparing(cancelled, CancelReason.OCO, other);
        return true;
    }

    /** The exchange cancels an order. An untriggered partner stays, where the rules keep stops. */
    void withdrawKeepingStop(int order, CancelReason reason) {
        int partner = partner(order);
        boolean stays =
                live.ledger().keepsStops() && partner != Orders.NONE && terms.standing(partner) == Standing.SLEEPING;
        withdrawSparing(order, reason, stays ? partner : Orders.NONE);
    }

    /** Cancels an order, but not the other one that is linked to it, if any. */
    void withdrawSparing(int order, CancelReason reason, int other) {
        spared = other;
        cancellations.withdraw(order, reason);
        spared = Orders.NONE;
    }

    void traded(int order, long quantity) {
        if (isLeg(order)) {
            legTraded(order, quantity);
        } else if (terms.has(order, Term.BRACKET_ORDER_ID)) {
            int leg = linked(order, Term.BRACKET_ORDER_ID);
            if (grow(leg, quantity) && partner(leg) != Orders.NONE) {
                grow(partner(leg), quantity);
            }
            if (orders.leavesQty(order) == 0) {
                ended(order);
            }
        }
    }

    private void legTraded(int leg, long quantity) {
        int partner = partner(leg);
        if (!reduces(leg) || partner != Orders.NONE && orders.leavesQty(partner) <= quantity) {
            cancel(dissolve(leg));
            return;
        }
        int entry = orders.leavesQty(leg) == 0 ? unlink(leg) : Orders.NONE;
        if (partner != Orders.NONE) {
            reduce(partner, quantity, RestateReason.OTHER_FILLED);
        }
        cancel(entry);
    }

    /** The second order of a new pair, and a peg that moves, have no place. */
    private void reduce(int leg, long quantity, RestateReason reason) {
        long before = orders.leavesQty(leg);
        if (orders.isResting(leg)) {
            live.instruments().of(leg).book().reduce(leg, quantity);
        } else {
            orders.lowerLeaves(leg, quantity);
        }
        live.limits().changed(leg, before);
        events.orderRestated(leg, before, reason);
        live.recount(live.instruments().of(leg), leg);
    }

    /** The position of an account may have changed. Its orders follow later, so that many fills shrink each only once. */
    void positionChanged(ClearedInstrument instrument, int accountId) {
        if (instrument.keepsCover()) {
            live.reduceOnly().onChange(instrument.id(), accountId);
        }
    }

    /** Lets the reduce-only orders follow the positions that have changed, and answers how many orders that changed. */
    int followPositions() {
        int changes = 0;
        while (live.reduceOnly().nextChanged(following)) {
            for (int i = 0; i < following.size(); i++) {
                int order = following.getInt(i);
                if (orders.isLive(order)
                        && terms.standing(order) != Standing.HELD
                        && reducible(order, 0) < orders.leavesQty(order)) {
                    if (isInUncross(order)) {
                        live.uncrosses().waitingOf(order).followsPosition = true;
                    } else {
                        shrinkOrCancel(order);
                        changes++;
                    }
                }
            }
        }
        return changes;
    }

    /** The same for any one order that is about to trade; false where that has ended it. */
    boolean followPosition(int order) {
        return !live.reduceOnly().includes(order)
                || reducible(order, 0) >= orders.leavesQty(order)
                || shrinkOrCancel(order);
    }

    /** The most that a reduce-only order may have open, once its account has traded so much more on its side. */
    long reducible(int order, long traded) {
        ClearedInstrument instrument = live.instruments().of(order).cleared();
        return coversEntries(order)
                ? instrument.protectable(orders.accountId(order), orders.isBuy(order))
                : instrument.reducible(orders.accountId(order), orders.isBuy(order), traded);
    }

    /** Whether it also protects what resting orders will add. The leg of a bracket grows with its entry instead. */
    private boolean coversEntries(int order) {
        return terms.standing(order) == Standing.SLEEPING
                && live.ledger().keepsStops()
                && !(isLeg(order) && terms.has(order, Term.BRACKET_ORDER_ID));
    }

    private boolean shrinkOrCancel(int order) {
        long most = reducible(order, 0);
        if (most > 0) {
            reduce(order, orders.leavesQty(order) - most, RestateReason.POSITION_REDUCED);
            live.instruments().of(order).touched();
            return true;
        }
        int entry = entryOf(order);
        cancellations.withdraw(order, CancelReason.NOT_REDUCING);
        cancel(entry);
        return false;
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

    /** The legs of a bracket are younger than its entry. */
    boolean isLeg(int order) {
        long bracket = terms.get(order, Term.BRACKET_ORDER_ID);
        return terms.has(order, Term.OCO_ORDER_ID) || bracket != ABSENT && bracket < orders.orderId(order);
    }

    /** Drops all links of a leg and cancels its partner; answers the entry that it had, or {@link Orders#NONE}. */
    private int dissolve(int leg) {
        int partner = partner(leg);
        int entry = unlink(leg);
        cancel(partner);
        return entry;
    }

    /** The same, but the partner stays. */
    private int unlink(int leg) {
        int partner = partner(leg);
        int entry = linked(leg, Term.BRACKET_ORDER_ID);
        unlink(Term.OCO_ORDER_ID, leg, partner);
        if (entry != Orders.NONE) {
            unlink(Term.BRACKET_ORDER_ID, leg, partner);
            terms.set(entry, Term.BRACKET_ORDER_ID, ABSENT);
        }
        return entry;
    }

    private void unlink(Term link, int first, int second) {
        terms.set(first, link, ABSENT);
        if (second != Orders.NONE) {
            terms.set(second, link, ABSENT);
        }
    }

    private void cancel(int order) {
        if (order != Orders.NONE && order != spared) {
            cancellations.withdraw(order, CancelReason.OCO);
        }
    }

    /** False where a check refuses the leg: it is cancelled then, and its partner with it. */
    private boolean grow(int leg, long quantity) {
        Standing standing = orders.ordType(leg) == OrdType.LIMIT ? Standing.ELECTED : Standing.SLEEPING;
        Instrument instrument = live.instruments().of(leg);
        long open = terms.standing(leg) == Standing.HELD ? 0 : orders.leavesQty(leg);
        long before = orders.leavesQty(leg);
        long grown = open + Math.min(quantity, instrument.definition().maxQty() - open - orders.cumQty(leg));
        CancelReason refused = checks.move(OrderCandidate.Way.GROWN, leg, standing, orders.price(leg), grown);
        if (refused != null) {
            cancellations.withdraw(leg, refused);
            return false;
        }
        live.leave(instrument, leg);
        if (open == 0 && orders.ordType(leg) == OrdType.TRAILING_STOP) {
            TrailingStops.start(instrument, orders, leg);
        }
        orders.reprice(leg, orders.price(leg), grown);
        terms.standing(leg, standing);
        live.rest(instrument, leg);
        live.limits().changed(leg, before);
        events.orderRestated(leg, before, RestateReason.ENTRY_FILLED);
        live.recount(instrument, leg);
        return true;
    }

    /** Whether the links of an order of a snapshot lead to orders of its instrument that lead back. */
    boolean areWhole(int order) {
        int partner = partner(order);
        int other = linked(order, Term.BRACKET_ORDER_ID);
        if (terms.has(order, Term.OCO_ORDER_ID)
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
        return back == order || isLeg(order) && back == partner && orders.ordType(order) != OrdType.LIMIT;
    }

    private boolean isBeside(int order, int other) {
        return other != Orders.NONE && other != order && orders.instrumentId(other) == orders.instrumentId(order);
    }
}
