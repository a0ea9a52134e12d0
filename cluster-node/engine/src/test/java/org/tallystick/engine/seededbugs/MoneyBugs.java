package org.tallystick.engine.seededbugs;

import java.util.List;

/** Mistakes about money. */
final class MoneyBugs {
    private MoneyBugs() {}

    static void addTo(List<SeededBug> bugs) {
        addHolds(bugs);
        addChecks(bugs);
        addTrades(bugs);
        addCycles(bugs);
    }

    private static SeededBug bug(List<SeededBug> bugs, String name) {
        SeededBug bug = SeededBug.bug(bugs, name);
        bug.needs = SeededBug.Needs.MONEY;
        return bug;
    }

    private static void addHolds(List<SeededBug> bugs) {
        bug(bugs, "an order that expires keeps its hold")
                .fromSeed(2)
                .in(
                        "market/Cancellations.java",
                        "live.uncount(live.instruments().of(order), order); links.ended(order);",
                        "links.ended(order);");
        bug(bugs, "a peg holds at its price, not at its limit")
                .in(
                        "ledger/CountedOrders.java",
                        "orders.ordType(order) == OrdType.PEGGED",
                        "orders.ordType(order) == OrdType.PEGGED && orders.price(order) == Orders.NO_PRICE");
        bug(bugs, "a withdrawal takes the margin").in("ledger/Payments.java", ".free(balance);", ".cash(balance);");
        bug(bugs, "a refused payment uses up its reference")
                .fromSeed(2)
                .in("ClearingCommands.java", "if (problem == null && !hasKey) {", "if (!hasKey) {");
    }

    private static void addChecks(List<SeededBug> bugs) {
        bug(bugs, "each order of a pair is checked alone")
                .in("ledger/FundsCheck.java", "if (order.leg == 0) { earlier[0]", "if (true) { earlier[0]");
        bug(bugs, "a reduce-only order may turn the position")
                .fromSeed(9)
                .in("ledger/FundsCheck.java", "order.quantity = Math.min(", "Math.min(");
        bug(bugs, "several orders together reduce more than the position")
                .in(
                        "ledger/FundsCheck.java",
                        "findSide(position, order.side).add(earlier[order.side]);",
                        "findSide(position, order.side).set(instrument.lots(order.quantity));");
        bug(bugs, "the limit of a market buy forgets the fee")
                .fromSeed(3)
                .in("ledger/FundsCheck.java", "MILLION + contract.terms().takerFeePpm()", "MILLION");
        bug(bugs, "unsettled gains are available").in("ledger/ClearedInstrument.java", "other.atLeastZero()", "other");
    }

    private static void addTrades(List<SeededBug> bugs) {
        bug(bugs, "a rebate is more than the taker paid")
                .fromSeed(3)
                .in(
                        "ledger/TradeBookings.java",
                        "return -Math.min( paidBefore,",
                        "return -Math.min(2 * paidBefore + 1,");
        bug(bugs, "a fee takes the cash that a loss needs")
                .fromSeed(14)
                .in(
                        "ledger/TradeBookings.java",
                        "balances.operand( balance,",
                        "balances.operand(instrument.keepsCover() ? balance : 0,");
        bug(bugs, "an own fee rate applies where it is higher")
                .fromSeed(6)
                .in("ledger/FeeRates.java", "Math.min(rate, usual)", "isTaker ? Math.min(rate, usual) : rate");
        bug(bugs, "a position that turns keeps its cost")
                .in("ledger/ClearedInstrument.java", "positions.direction(position) == change.signum()", "false");
        bug(bugs, "a bust takes more than is available")
                .fromSeed(11)
                .in("ledger/TradeBookings.java", "available.subtract(scratch.atLeastZero());", "");
        bug(bugs, "the fees of a trade are lost in the snapshot")
                .in("snapshot/TradeRecords.java", "trade.fees[1] = each.sellFee();", "");
    }

    private static void addCycles(List<SeededBug> bugs) {
        bug(bugs, "the common pool pays first")
                .in(
                        "ledger/Settlement.java",
                        "sums.fromPool = cover(instrument.pool(), asset); sums.fromCommonPool = cover(asset.commonPool(), asset);",
                        "sums.fromCommonPool = cover(asset.commonPool(), asset); sums.fromPool = cover(instrument.pool(), asset);");
        bug(bugs, "a haircut is rounded before it is multiplied")
                .fromSeed(15)
                .in(
                        "ledger/Settlement.java",
                        ".multiply(money).divide(sums.gains)",
                        ".divide(sums.gains).multiply(money)");
        bug(bugs, "a backing that just meets the maintenance is closed out")
                .fromSeed(6)
                .in(
                        "ledger/Liquidations.java",
                        ".isBelow(positions.operand(each, MAINTENANCE))",
                        ".isBelow(other.set(positions.operand(each, MAINTENANCE)).add(1))");
        bug(bugs, "the backing forgets the other positions")
                .fromSeed(8)
                .in(
                        "ledger/Positions.java",
                        "cashLessOthers(position, MAINTENANCE, Balances.MAINTENANCES, into)",
                        "into.set(balances.cash(balance(position)))");
        bug(bugs, "a margin call cancels the orders that reduce")
                .fromSeed(9)
                .in(
                        "market/DistressedOrders.java",
                        "&& !funds.reduces(live.instruments().of(order).cleared(), order)",
                        "");
        bug(bugs, "a run forgets the order loss of pegs")
                .fromSeed(10)
                .in("market/DistressedOrders.java", "int order = special.pegs.first();", "int order = Orders.NONE;");
        bug(bugs, "the house's trades move the computed mark")
                .fromSeed(19)
                .in("ledger/TradeBookings.java", "accountIds[0] != HOUSE && accountIds[1] != HOUSE", "true");
        bug(bugs, "funding accrues outside continuous trading")
                .fromSeed(16)
                .in("ledger/Funding.java", "instrument.isTrading() &&", "");
    }
}
