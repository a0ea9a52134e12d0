package org.tallystick.engine.seededbugs;

import static org.tallystick.engine.seededbugs.SeededBug.bug;

import java.util.List;

/** Mistakes in what version 2 of the rules has added. */
final class OrderTypeBugs {
    private OrderTypeBugs() {}

    static void addTo(List<SeededBug> bugs) {
        addSelfTrades(bugs);
        addIcebergs(bugs);
        addStops(bugs);
        addDarkOrders(bugs);
        addPegs(bugs);
        addLinks(bugs);
        addTimesAndNames(bugs);
    }

    private static void addSelfTrades(List<SeededBug> bugs) {
        bug(bugs, "self-trade check after the fill")
                .in(
                        "market/Executions.java",
                        "if (isSelfTrade && selfTrades.modeOf(taker)",
                        "if (false && selfTrades.modeOf(taker)")
                .in(
                        "market/Executions.java",
                        "afterFill(book, maker);",
                        "afterFill(book, maker); if (isSelfTrade && selfTrades.modeOf(taker) != SelfTradePrevention.NONE) return CancelReason.SELF_TRADE;");
        bug(bugs, "fill-or-kill counts own orders")
                .in("market/FillForecast.java", "selfTrades.haveOneOwner(taker, maker)", "false");
        bug(bugs, "an anonymous account is an owner")
                .in("market/SelfTrades.java", "&& !owners.isAnonymous(account)", "");
        bug(bugs, "groups of two participants are one owner")
                .in("market/SelfTrades.java", "== owners.participantOf(orders.accountId(other))", "> 0");
        bug(bugs, "self-trade default lost in the snapshot")
                .in("snapshot/SelfTradeRecords.java", "mode != SelfTrades.AT_FIRST", "false");
    }

    private static void addIcebergs(List<SeededBug> bugs) {
        bug(bugs, "iceberg refreshed in front")
                .in("market/Executions.java", "book.remove(order); book.rest(order);", "");
        bug(bugs, "iceberg keeps its used slice at a new place")
                .in(
                        "book/OrderTerms.java",
                        "set(order, Term.DISPLAYED_QTY, get(",
                        "if (get(order, Term.DISPLAYED_QTY) <= 0) set(order, Term.DISPLAYED_QTY, get(");
        bug(bugs, "fill-or-kill overlooks hidden quantity").in("market/FillForecast.java", "meetSlices(taker);", "");
    }

    private static void addStops(List<SeededBug> bugs) {
        bug(bugs, "stop cascade run once").in("market/Cascades.java", "endTurn(); elect(instrument);", "endTurn();");
        bug(bugs, "stops elected in a call phase")
                .in(
                        "market/Cascades.java",
                        "trailingStops.trail(instrument);",
                        "elect(instrument); trailingStops.trail(instrument);")
                .in("market/Cascades.java", "electionsLeft > 0 && isTrading(instrument)", "electionsLeft > 0");
        bug(bugs, "elections without a bound").fromSeed(11).in("market/Cascades.java", "electionsLeft--;", "");
        bug(bugs, "sell stops elected before buy stops")
                .fromSeed(11)
                .in("book/TriggerBook.java", "among.asks().isReachedBy(price)", "!among.bids().isReachedBy(price)");
        bug(bugs, "trailing stop that loosens")
                .in("market/TrailingStops.java", "buy ? Math.min(stop, other) : Math.max(stop, other)", "other");
        bug(bugs, "trailing stop follows the last price, not the best")
                .fromSeed(65)
                .in("market/TrailingStops.java", "buy ? low : high", "instrument.lastPrice()");
        bug(bugs, "basis points rounded down").in("market/TrailingStops.java", "+ BASIS_POINTS - 1", "");
    }

    private static void addDarkOrders(List<SeededBug> bugs) {
        bug(bugs, "dark order takes its direction from its side")
                .in("book/TriggerBook.java", "return awaitsRise(order) ?", "return orders.isBuy(order) ?");
        bug(bugs, "dark order at the last price awaits a fall")
                .in("market/DarkOrders.java", "< instrument.currentPrice()", "<= instrument.currentPrice()");
        bug(bugs, "dark order leaves its limit behind")
                .in("market/DarkOrders.java", "request.stopPrice != NewOrder.ABSENT", "false");
        bug(bugs, "dark order cancelled on disconnect")
                .in("market/DisconnectCancel.java", "DarkOrders.isDark(orders.ordType(order))", "false");
    }

    private static void addPegs(List<SeededBug> bugs) {
        bug(bugs, "peg chasing a peg").in("book/OrderBook.java", "orders.ordType(order) == OrdType.PEGGED", "false");
        bug(bugs, "middle rounded to the aggressive side")
                .in("market/PegPrices.java", "return buy ? low + half", "return !buy ? low + half");
        bug(bugs, "peg ignores its limit").in("market/PegPrices.java", "limit == ABSENT", "true");
        bug(bugs, "pegs stay in the book in a call phase")
                .fromSeed(5)
                .in("market/TradingPhases.java", "pegs.parkAll(instrument); } }", "} }")
                .in("market/Cascades.java", "pegs.follow(instrument, false);", "");
    }

    private static void addLinks(List<SeededBug> bugs) {
        bug(bugs, "OCO leg left after a partial fill")
                .in(
                        "market/LinkedOrders.java",
                        "void traded(int order, long quantity) {",
                        "void traded(int order, long quantity) { if (isLeg(order) && orders.leavesQty(order) > 0) return;");
        bug(bugs, "OCO leg left after an election").in("market/Cascades.java", "links.elected(order);", "");
        bug(bugs, "OCO leg left after an expiry")
                .in("market/Cancellations.java", "order); links.ended(order); }", "order); }");
        bug(bugs, "legs of a bracket forget earlier fills")
                .in("market/LinkedOrders.java", "? 0 : orders.leavesQty(leg)", "? 0 : 0");
    }

    private static void addTimesAndNames(List<SeededBug> bugs) {
        bug(bugs, "expiry after the uncross")
                .fromSeed(42)
                .in(
                        "ExchangeEngine.java",
                        "RejectReason reason = advanceTime(validator.transactTime());",
                        "boolean late = templateId == org.tallystick.codecs.entry.UncrossRequestDecoder.TEMPLATE_ID; RejectReason reason = late ? RejectReason.NONE : advanceTime(validator.transactTime());");
        bug(bugs, "orders expire a nanosecond late")
                .in("market/Expiries.java", "return next.isDue(nowNs);", "return next.isDue(nowNs - 1);");
        bug(bugs, "orders for one auction outlive the uncross")
                .in("market/TradingPhases.java", "reviewAuctionOrders(instrument, true);", "");
        bug(bugs, "auction price ignores market orders")
                .fromSeed(3)
                .in("market/EquilibriumPrice.java", "instrument.marketOrders(buy), sum);", "Levels.NONE, sum);");
        bug(bugs, "old text ids lost in the snapshot")
                .fromSeed(22)
                .in("snapshot/OrderChunks.java", "texts.oldCount() > 0", "false");
    }
}
