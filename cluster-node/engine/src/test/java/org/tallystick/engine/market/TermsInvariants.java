package org.tallystick.engine.market;

import static org.tallystick.engine.market.MarketInvariants.require;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.book.EntryList;
import org.tallystick.engine.book.OrderTerms;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Term;

/** What holds between any two commands for the orders with terms of one instrument: standings, slices, links, lists. */
final class TermsInvariants {
    private final LiveOrders live;
    private final Orders orders;
    private final OrderTerms terms;
    private final Instrument instrument;
    /** By order id. */
    private final boolean mayPegsStay;

    private final List<Integer> special = new ArrayList<>();

    TermsInvariants(Exchange exchange, Instrument instrument) {
        this.instrument = instrument;
        live = exchange.live();
        mayPegsStay = exchange.budget().isInForce();
        orders = live.orders();
        terms = orders.terms();
        exchange.forEachOrder(instrument, order -> {
            if (orders.hasTerms(order)) {
                special.add(order);
            }
        });
        special.sort(Comparator.comparingLong(orders::orderId));
    }

    void check() {
        int firstDue = Orders.NONE;
        for (int order : special) {
            require(mayStand(order), "the standing goes with type and phase");
            checkSlice(order);
            checkLinks(order);
            if (terms.has(order, Term.EXPIRE_TIME)
                    && (firstDue == Orders.NONE
                            || terms.get(order, Term.EXPIRE_TIME) < terms.get(firstDue, Term.EXPIRE_TIME))) {
                firstDue = order;
            }
        }
        SpecialOrders lists = instrument.special();
        require(
                firstDue == (lists.expiries.isDue(Long.MAX_VALUE) ? lists.expiries.first() : Orders.NONE),
                "next expiry");
        checkList(lists.pegs, order -> orders.ordType(order) == OrdType.PEGGED);
        checkList(
                lists.trailingStops,
                order -> orders.ordType(order) == OrdType.TRAILING_STOP && !isForOneAuction(order));
        checkList(lists.auctionOrders, this::isForOneAuction);
        require(lists.high < lists.low, "trailing stops have seen all trades");
    }

    private boolean isForOneAuction(int order) {
        return terms.standing(order) == Standing.IN_AUCTION || OrderRules.isForOneAuction(orders.timeInForce(order));
    }

    private boolean mayStand(int order) {
        boolean pegged = orders.ordType(order) == OrdType.PEGGED;
        boolean auction = instrument.isCall() || instrument.phase() == TradingPhase.HALTED;
        return switch (terms.standing(order)) {
            case ACTIVE ->
                !orders.isImmediate(order)
                        && !(pegged && instrument.isCall() && !mayPegsStay)
                        && (auction || !isForOneAuction(order));
            case SLEEPING -> terms.has(order, Term.STOP_PRICE);
            case ELECTED ->
                instrument.phase() != TradingPhase.CONTINUOUS || instrument.hasCascade() || instrument.hasDueOrders();
            case AT_BAND ->
                live.isExit(order)
                        && OrderRules.isStop(orders.ordType(order))
                        && !OrderRules.isImmediate(orders.timeInForce(order))
                        && OrderRules.hasLimit(orders.ordType(order)) == (orders.price(order) != Orders.NO_PRICE);
            case PARKED -> pegged && orders.price(order) == Orders.NO_PRICE;
            case HELD -> terms.has(order, Term.BRACKET_ORDER_ID);
            case IN_AUCTION -> auction && !OrderRules.hasLimit(orders.ordType(order));
            default -> isForOneAuction(order);
        };
    }

    private void checkSlice(int order) {
        long displayed = terms.displayedQty(order);
        require(displayed > 0 && displayed <= orders.leavesQty(order), "something of what is open is displayed");
        require(
                terms.has(order, Term.DISPLAY_QTY)
                        ? displayed <= terms.get(order, Term.DISPLAY_QTY)
                        : displayed == orders.leavesQty(order),
                "icebergs display one slice at most, other orders all");
    }

    private void checkLinks(int order) {
        int other = linked(order, Term.OCO_ORDER_ID);
        int bracket = linked(order, Term.BRACKET_ORDER_ID);
        if (other == Orders.NONE) {
            require(bracket == Orders.NONE || linked(bracket, Term.BRACKET_ORDER_ID) == order, "legs know their entry");
            return;
        }
        require(linked(other, Term.OCO_ORDER_ID) == order, "a pair is linked both ways");
        require(
                orders.cumQty(order) == 0 || TermRules.reduces(terms.get(order, OrderField.CONTINGENCY_TYPE)),
                "no order of a pair has traded, unless that reduces the other");
        require(linked(other, Term.BRACKET_ORDER_ID) == bracket, "both legs have one entry");
        if (bracket != Orders.NONE) {
            require(
                    linked(bracket, Term.BRACKET_ORDER_ID) == (orders.ordType(order) == OrdType.LIMIT ? order : other),
                    "an entry knows its take-profit");
            require(
                    (terms.standing(order) == Standing.HELD) == (orders.cumQty(bracket) == 0),
                    "legs are held until the entry trades");
        }
    }

    private int linked(int order, Term link) {
        if (!terms.has(order, link)) {
            return Orders.NONE;
        }
        int other = live.find(terms.get(order, link));
        require(
                other != Orders.NONE
                        && other != order
                        && orders.accountId(other) == orders.accountId(order)
                        && orders.instrumentId(other) == instrument.id(),
                "a link leads to a live order of the same account and instrument");
        return other;
    }

    private void checkList(EntryList list, IntPredicate belongs) {
        int listed = list.first();
        int count = 0;
        for (int order : special) {
            if (belongs.test(order)) {
                require(listed == order, "lists are in order of entry");
                listed = list.next(order);
                count++;
            }
        }
        require(listed == Orders.NONE && count == list.size(), "lists have no other orders");
    }
}
