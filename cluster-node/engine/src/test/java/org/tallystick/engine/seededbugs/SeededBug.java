package org.tallystick.engine.seededbugs;

import java.util.ArrayList;
import java.util.List;

/**
 * A mistake that somebody could make in the engine, as changes to the text of its classes. It exists in copies that tests
 * compile, and nowhere else.
 */
final class SeededBug {
    /** One change to a file below {@code org/tallystick/engine}; any white space matches any other. */
    record Change(String file, String from, String to) {}

    /** What a flow must have to show a bug. */
    enum Needs {
        ORDERS,
        CONTROLS,
        MONEY,
        COVER,
        CHANGES,
        FAIRNESS,
        MAKERS,
        FIRMNESS,
        VERSION_7
    }

    final String name;
    final List<Change> changes = new ArrayList<>();

    int firstSeed = 1;

    Needs needs = Needs.ORDERS;

    SeededBug(String name) {
        this.name = name;
    }

    SeededBug in(String file, String from, String to) {
        changes.add(new Change(file, from, to));
        return this;
    }

    /** Begins the search at a flow that is known to show it. If the flows change, the search only takes longer. */
    SeededBug fromSeed(int seed) {
        firstSeed = seed;
        return this;
    }

    /** All of them. */
    static List<SeededBug> all() {
        List<SeededBug> bugs = new ArrayList<>();
        addTrading(bugs);
        addChanges(bugs);
        addAuctions(bugs);
        addLongWork(bugs);
        addSessions(bugs);
        addCancelOnDisconnect(bugs);
        OrderTypeBugs.addTo(bugs);
        ControlBugs.addTo(bugs);
        MoneyBugs.addTo(bugs);
        SolvencyBugs.addTo(bugs);
        ChangeBugs.addTo(bugs);
        FairnessBugs.addTo(bugs);
        MakerBugs.addTo(bugs);
        FirmnessBugs.addTo(bugs);
        Version7Bugs.addTo(bugs);
        return bugs;
    }

    /** A change that changes nothing. */
    static SeededBug none() {
        return new SeededBug("none").in("book/OrderBook.java", "final class OrderBook {", "final class OrderBook { ");
    }

    /** A difference that every market shows before long. */
    static SeededBug priority() {
        return new SeededBug("priority swapped: the youngest of a level trades first")
                .in("market/Executions.java", ".head(opposite.best())", ".tail(opposite.best())");
    }

    /** An engine that fails at one order, and only there. */
    static SeededBug failure(long clOrdId) {
        return new SeededBug("fails at order " + clOrdId)
                .in(
                        "market/LiveOrders.java",
                        "int order = orders.allocate();",
                        "int order = orders.allocate(); if (request.clOrdId == " + clOrdId
                                + "L) throw new IllegalStateException(\"planted\");");
    }

    /** A change to what is not there. */
    static SeededBug gone() {
        return new SeededBug("gone").in("book/OrderBook.java", "what is not there", "");
    }

    static SeededBug bug(List<SeededBug> bugs, String name) {
        SeededBug bug = new SeededBug(name);
        bugs.add(bug);
        return bug;
    }

    private static void addTrading(List<SeededBug> bugs) {
        bugs.add(priority());
        bug(bugs, "fill off by one")
                .in(
                        "market/Executions.java",
                        ": terms.displayedQty(maker);",
                        ": Math.max(1, terms.displayedQty(maker) - 1);");
        bug(bugs, "a partial fill of an ordinary order does not lower its level")
                .in(
                        "market/Executions.java",
                        "subtract(orders.level(maker), quantity);",
                        "count(orders.level(maker));");
        bug(bugs, "an ordinary immediate-or-cancel order rests where it meets nobody")
                .in("market/FrequentRequests.java", "request.timeInForce == TimeInForce.IOC ||", "");
        bug(bugs, "trade at the aggressor's price")
                .in("market/Executions.java", "long price = opposite.bestPrice();", "long price = limit;");
        bug(bugs, "stale best price after a level was emptied")
                .in(
                        "book/BookSide.java",
                        "if (level == best) {\n            best(trie.last());",
                        "if (level == best && orders.liveCount() == 0) {\n            best(trie.last());");
        bug(bugs, "prices below zero are better bids than those above")
                .fromSeed(3)
                .in("book/BookSide.java", "return Long.MIN_VALUE ^ -sideIndex;", "return (long) -sideIndex >>> 1;");
        bug(bugs, "ids not taken out of the indexes on a fill")
                .in(
                        "market/LiveOrders.java",
                        "names.remove(order);",
                        "if (orders.cumQty(order) == 0) names.remove(order);");
        bug(bugs, "fill-or-kill looks at one level")
                .in("market/FillForecast.java", "meetSlices(taker); }", "meetSlices(taker); break; }");
        bug(bugs, "fill-or-kill ignores its limit")
                .in(
                        "market/FillForecast.java",
                        "search++;",
                        "search++; limit = orders.isBuy(taker) ? Long.MAX_VALUE : Long.MIN_VALUE;");
        bug(bugs, "bound of fills ignored").in("market/Executions.java", "fills == mostFills", "fills == 1000");
        bug(bugs, "immediate-or-cancel rests where it traded")
                .in(
                        "market/Executions.java",
                        "ended == null && orders.isImmediate(taker)",
                        "ended == null && orders.isImmediate(taker) && (price != limit || orders.cumQty(taker) == 0)");
        bug(bugs, "quantity of a level overflows")
                .fromSeed(29)
                .in("book/Levels.java", "levels[at + COUNT] += QUANTITY_HIGH_ONE;", "levels[at + COUNT] += 0;")
                .in("book/Levels.java", "levels[at + COUNT] -= QUANTITY_HIGH_ONE;", "levels[at + COUNT] -= 0;");
        bug(bugs, "duplicate client order id accepted on another instrument")
                .in(
                        "market/NewOrderRules.java",
                        "!live.names().isFree(request.accountId, request.clOrdId)",
                        "!live.names().isFree(request.accountId, request.clOrdId) && instruments.of(live.names().find(request.accountId, request.clOrdId)) == instrument");
        bug(bugs, "bound of live orders forgets old names")
                .fromSeed(10)
                .in("market/LiveOrders.java", "names.aliasCount() +", "");
    }

    private static void addChanges(List<SeededBug> bugs) {
        bug(bugs, "replace keeps priority when the quantity grows")
                .in("market/ReplaceRules.java", "&& newOpen <= orders.leavesQty(order)", "");
        bug(bugs, "a post-only order trades with an equal price")
                .in(
                        "market/OrderRules.java",
                        "side == Side.BUY, price)",
                        "side == Side.BUY, price + (side == Side.BUY ? -1 : 1))");
        bug(bugs, "replace forgets that an order is post-only")
                .fromSeed(10)
                .in("market/ReplaceRules.java", "OrderRules.isPostOnly(orders.flags(order))", "false");
        bug(bugs, "replace to a crossing price does not trade")
                .in(
                        "market/OrderChanges.java",
                        "executions.place(instrument, order);",
                        "live.rest(instrument, order);");
        bug(bugs, "replace ignores the assumed filled quantity")
                .in("market/ReplaceRules.java", "request.assumedCumQty != filled", "false");
        bug(bugs, "reduce does not lower its level")
                .in(
                        "book/OrderBook.java",
                        "void reduce(int order, long quantity) {\n        orders.lowerLeaves(order, quantity);",
                        "void reduce(int order, long quantity) {\n        orders.lowerLeaves(order, quantity);\n"
                                + "        quantity = 0;");
    }

    private static void addAuctions(List<SeededBug> bugs) {
        bug(bugs, "uncross: lowest price of a buy surplus")
                .fromSeed(3)
                .in(
                        "market/EquilibriumPrice.java",
                        "!areLastResort) {\n            price = highest;",
                        "!areLastResort) {\n            price = lowest;");
        bug(bugs, "uncross: lower of two equally near prices")
                .fromSeed(33)
                .in(
                        "market/EquilibriumPrice.java",
                        "gap(candidate), gap(nearest)) <= 0",
                        "gap(candidate), gap(nearest)) < 0");
        bug(bugs, "uncross: sells are allocated from the back")
                .fromSeed(4)
                .in(
                        "market/AuctionRanks.java",
                        "Orders.NONE : levels.head(side.best());",
                        "Orders.NONE : isBuy ? levels.head(side.best()) : levels.tail(side.best());");
        bug(bugs, "uncross: prices of trades before are forgotten")
                .in(
                        "market/PostTradeEffects.java",
                        "instrument.traded(price, aggressor == AggressorSide.NONE);",
                        "if (aggressor != AggressorSide.NONE) instrument.traded(price, false);");
        bug(bugs, "uncross: volume overflows")
                .fromSeed(11)
                .in(
                        "book/Sum128.java",
                        "if (Long.compareUnsigned(sum, addedLow) < 0) {",
                        "if (Long.compareUnsigned(sum, addedLow) < 0 && sum == 0) {");
        bug(bugs, "bound of orders in a call phase ignored")
                .fromSeed(13)
                .in(
                        "market/NewOrderRules.java",
                        "!live.quotas().allowsInCall(instrument, request.accountId, maxAuctionOrders, count)",
                        "false");
        bug(bugs, "continuous trading on a locked book")
                .fromSeed(5)
                .in(
                        "book/OrderBook.java",
                        "bids.bestPrice() >= asks.bestPrice()",
                        "bids.bestPrice() > asks.bestPrice()");
    }

    private static void addLongWork(List<SeededBug> bugs) {
        bug(bugs, "mass cancel in the order of a hash")
                .in(
                        "market/MassCancelWork.java",
                        "return withinReach(live.accounts().first(request.accountId));",
                        "return scattered(Long.MIN_VALUE);")
                .in(
                        "market/MassCancelWork.java",
                        "return withinReach(live.accounts().next(order));",
                        "return scattered(scatter(order));")
                .in("market/MassCancelWork.java", "    @Override\n    boolean reaches(int order) {", """
                            private long scatter(int order) {
                                return orders.orderId(order) * 0x9E37_79B9_7F4A_7C15L;
                            }

                            private int scattered(long above) {
                                int found = -1;
                                int order = live.accounts().first(request.accountId);
                                for (; order != -1; order = live.accounts().next(order)) {
                                    if (scatter(order) > above
                                            && withinReach(order) == order
                                            && (found == -1 || scatter(order) < scatter(found))) {
                                        found = order;
                                    }
                                }
                                return found;
                            }

                            @Override
                            boolean reaches(int order) {""");
        bug(bugs, "mass cancel reaches orders that came after it")
                .in(
                        "market/LongWork.java",
                        "orders.orderId(order) < endOrderId ? order",
                        "orders.orderId(order) > 0 ? order");
        bug(bugs, "a day order that traded survives the close")
                .in("market/DayOrderExpiry.java", "return ends(", "return orders.cumQty(order) == 0 && ends(");
        bug(bugs, "expiry passes over the order behind a GTC order")
                .in(
                        "market/PendingWork.java",
                        "            next = work.after(next);\n",
                        "            next = work.after(next);\n"
                                + "            if (next != Orders.NONE && work instanceof DayOrderExpiry) {\n"
                                + "                next = work.after(next);\n            }\n");
        bug(bugs, "expiry does not walk on when its next order is cancelled")
                .in(
                        "market/PendingWork.java",
                        "if (order == next && queue.peek() instanceof DayOrderExpiry expiry) {",
                        "if (order == next && stepBudget < 0 && queue.peek() instanceof DayOrderExpiry expiry) {");
    }

    private static void addSessions(List<SeededBug> bugs) {
        bug(bugs, "reports of a session lost in the snapshot")
                .in(
                        "session/SessionSnapshotWriter.java",
                        "if (limit > REPORTS_OFFSET) {",
                        "if (limit > REPORTS_OFFSET && limit < 0) {")
                .in(
                        "session/SessionSnapshotWriter.java",
                        ".oldestReportSeq(session.oldestReportSeq())",
                        ".oldestReportSeq(session.nextReportSeq())")
                .in(
                        "session/SessionSnapshotWriter.java",
                        "reports += session.nextReportSeq() - session.oldestReportSeq();",
                        "reports += 0;")
                .in("session/ReportRing.java", "savedNextSeq <= savedOldestSeq ||", "savedNextSeq < savedOldestSeq ||");
        bug(bugs, "old names lost in the snapshot")
                .in("snapshot/OrderChunks.java", "aliasCount() > 0", "aliasCount() < 0");
        bug(bugs, "a message that arrives twice is applied twice")
                .in(
                        "session/Sessions.java",
                        "if (clientSeq == expected) {",
                        "if (clientSeq == expected || clientSeq == expected - 1) {")
                .in(
                        "session/Sessions.java",
                        "session.nextClientSeq = expected + 1;",
                        "session.nextClientSeq = clientSeq + 1;");
        bug(bugs, "the seed of the indexes reaches the events")
                .fromSeed(12)
                .in(
                        "ExchangeEngine.java",
                        "venue.exchange().onTimer(transaction.timerFirings);",
                        "venue.exchange().onTimer(transaction.timerFirings + (parts.indexSeed() & 1));");
    }

    private static void addCancelOnDisconnect(List<SeededBug> bugs) {
        bug(bugs, "a window is not stopped when its session is attached again")
                .in("session/Attachments.java", "        windows.onAttached(session);\n", "");
        bug(bugs, "superseding is taken for a disconnect")
                .in(
                        "session/Attachments.java",
                        "detach(session, TerminationReason.SUPERSEDED);",
                        "detach(session, TerminationReason.SUPERSEDED);\n            windows.onConnectionLost(session);");
        bug(bugs, "a jump of the clock ends all windows")
                .in(
                        "session/PatienceClock.java",
                        "patienceNs + Math.min(timeNs - seenTimeNs, MAX_STEP_NS)",
                        "patienceNs + timeNs - seenTimeNs");
        bug(bugs, "a disconnect does not reach orders that came after the one before")
                .fromSeed(40)
                .in(
                        "market/PendingWork.java",
                        "            pending.endOrderId = live.ids().next();",
                        "            pending.endOrderId += 0;");
    }
}
