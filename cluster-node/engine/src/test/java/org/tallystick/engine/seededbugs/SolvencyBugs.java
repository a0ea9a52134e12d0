package org.tallystick.engine.seededbugs;

import java.util.List;

/** Mistakes about what version 4 of the rules has added. */
final class SolvencyBugs {
    private SolvencyBugs() {}

    static void addTo(List<SeededBug> bugs) {
        addChecks(bugs);
        addPrices(bugs);
        addCycles(bugs);
    }

    private static SeededBug bug(List<SeededBug> bugs, String name) {
        SeededBug bug = SeededBug.bug(bugs, name);
        bug.needs = SeededBug.Needs.COVER;
        return bug;
    }

    private static void addChecks(List<SeededBug> bugs) {
        bug(bugs, "a reducing order needs no cover")
                .fromSeed(25)
                .in("ledger/FundsCheck.java", "&& distance <= coveredDistance(order, instrument, position)", "");
        bug(bugs, "a more aggressive replace of a sell is not checked")
                .fromSeed(33)
                .in("ledger/FundsCheck.java", "rise <= 0 : rise >= 0", "rise <= 0 : true");
        bug(bugs, "a fee takes the cash that the stress needs")
                .fromSeed(65)
                .in("ledger/TradeBookings.java", "? Balances.STRESSES", "? Balances.UNSETTLED_LOSSES");
        bug(bugs, "a participant's position limit is not checked")
                .fromSeed(27)
                .in("ledger/FundsCheck.java", "exceeds(Scope.PARTICIPANT, order, instrument)", "false");
        bug(bugs, "positions have no quota")
                .fromSeed(56)
                .in("ledger/Ledger.java", "if (!keepsCover) { return hasRoom(", "if (true) { return hasRoom(");
        bug(bugs, "a payout takes what the house has lost")
                .in("ledger/Payments.java", "from.cash() - owed", "from.cash()");
        bug(bugs, "a resting reduce-only order trades beyond its position")
                .fromSeed(3)
                .in("market/Executions.java", "|| !links.followPosition(maker)", "");
        bug(bugs, "fill-or-kill forgets that a position shrinks")
                .fromSeed(27)
                .in("market/FillForecast.java", "reduceOnly.foresee(maker, search, quantity);", "");
        bug(bugs, "an entry outlives its reduce-only legs")
                .in(
                        "market/LinkedOrders.java",
                        "CancelReason.NOT_REDUCING); cancel(entry);",
                        "CancelReason.NOT_REDUCING);");
    }

    private static void addPrices(List<SeededBug> bugs) {
        bug(bugs, "a computed mark leaves the band")
                .in("market/SettlementCycles.java", "cleared.withinBand(Math.max(", "(Math.max(");
        bug(bugs, "a price of just the greatest age is stale")
                .fromSeed(3)
                .in("ledger/PriceGuard.java", "nowNs > freshUntilNs()", "nowNs >= freshUntilNs()");
        bug(bugs, "a confirmed mark becomes an index")
                .fromSeed(5)
                .in("market/SettlementCycles.java", "guard.heldKind, price", "OutsidePrice.INDEX, price");
        bug(bugs, "a trade triggers a stop on the mark")
                .in("book/TriggerBook.java", "firstReached(markStops, mark)", "firstReached(markStops, lastPrice)");
        bug(bugs, "funding counts all of a mark in a wider band")
                .fromSeed(26)
                .in("ledger/Funding.java", ".atMost(scratch).atLeast(scratch.negate())", "");
    }

    private static void addCycles(List<SeededBug> bugs) {
        bug(bugs, "a loser pays with the cover of another derivative")
                .fromSeed(27)
                .in(
                        "ledger/Settlement.java",
                        ".spare(each, scratch)",
                        ".spare(each, scratch).set(ledger.balances().cash(positions.balance(each)))");
        bug(bugs, "a partial liquidation forgets its charge")
                .in(
                        "ledger/Liquidations.java",
                        "findFewestLots(instrument, position, range);",
                        "findFewestLots(instrument, position, 0);");
        bug(bugs, "an uncovered account keeps its reducing orders")
                .fromSeed(23)
                .in("market/DistressedOrders.java", "call(instrument, ofCalled);", "");
        bug(bugs, "the richest short is deleveraged first")
                .fromSeed(6)
                .in(
                        "ledger/DeleveragingQueue.java",
                        "order == 0 ? first - second : order",
                        "(order == 0 ? first - second : order) * positions.direction(positionOf(first))");
        bug(bugs, "the budget does not renew")
                .fromSeed(45)
                .in("ledger/LiquidationBudget.java", "nowNs / DAY_NS == day ? spent : 0", "spent");
        bug(bugs, "what was spent of the budget is lost in the snapshot")
                .fromSeed(8)
                .in("snapshot/LedgerRecords.java", "budget.spent = record.spent();", "");
        bug(bugs, "the upgrade forgets the stress of later derivatives")
                .fromSeed(98)
                .in(
                        "market/SettlementCycles.java",
                        "Settlement.recount(instrument.cleared()); distressed.countLosses(instrument);",
                        "");
    }
}
