package org.tallystick.engine.seededbugs;

import java.util.List;

/** Mistakes in what version 3 of the rules has added. */
final class ControlBugs {
    private ControlBugs() {}

    static void addTo(List<SeededBug> bugs) {
        addQuotas(bugs);
        addLimits(bugs);
        addKills(bugs);
        addBands(bugs);
        addSchedules(bugs);
        addLinksAndQuotes(bugs);
    }

    private static SeededBug bug(List<SeededBug> bugs, String name) {
        SeededBug bug = SeededBug.bug(bugs, name);
        bug.needs = SeededBug.Needs.CONTROLS;
        return bug;
    }

    private static void addQuotas(List<SeededBug> bugs) {
        bug(bugs, "the reserve is open to everybody")
                .fromSeed(15)
                .in("risk/Quotas.java", "&& own + more <= guaranteed(bound)", "");
        bug(bugs, "earlier ids do not count for a share")
                .fromSeed(51)
                .in("market/LiveOrders.java", "shares.countIds(participantId, oldIds() - oldIds);", "");
        bug(bugs, "a full book in a call refuses the guaranteed share")
                .fromSeed(17)
                .in("market/OrderQuotas.java", "return more <= guaranteed &&", "return used + more <= bound &&");
    }

    private static void addLimits(List<SeededBug> bugs) {
        bug(bugs, "a limit refuses what just reaches it")
                .in("risk/LimitSet.java", "asked > most &&", "asked >= most &&");
        bug(bugs, "trades take nothing from the headroom")
                .fromSeed(72)
                .in("risk/OrderLimits.java", "set.takeHeadroom(tradedQuantity, moreValue, 0);", "");
        bug(bugs, "the general limit beats the instrument's")
                .fromSeed(5)
                .in(
                        "risk/Limits.java",
                        "own != null && own.get(kind) != null ? own : general",
                        "general != null && general.get(kind) != null ? general : own");
        bug(bugs, "a replace counts on top of its order")
                .fromSeed(3)
                .in("risk/Limits.java", "if (order.order != Orders.NONE) {", "if (false) {");
        bug(bugs, "values are rounded down")
                .fromSeed(3)
                .in("risk/Amounts.java", "(number - 1) / surplus + 1", "number / surplus");
        bug(bugs, "a new day keeps the traded value").fromSeed(29).in("risk/LimitSet.java", "dayValue = 0;", "");
        bug(bugs, "each side of a mass quote takes a token")
                .fromSeed(12)
                .in("risk/LimitSet.java", " && message != paidMessage", "");
        bug(bugs, "a bust leaves the holding")
                .fromSeed(95)
                .in("market/Controls.java", "live.limits().busted(trade);", "");
        bug(bugs, "used tokens lost in the snapshot")
                .fromSeed(12)
                .in("risk/LimitSet.java", "spentTokens = history.spentTokens;", "");
    }

    private static void addKills(List<SeededBug> bugs) {
        bug(bugs, "a block lifts a kill")
                .fromSeed(6)
                .in(
                        "market/Controls.java",
                        "blocks.statusOf(owner.scope(), owner.id()) != TraderStatus.KILLED",
                        "true");
        bug(bugs, "a blocked session replaces the orders of another")
                .fromSeed(14)
                .in("risk/TraderBlocks.java", "|| refuses(Scope.SESSION, order.senderId, order)", "");
        bug(bugs, "the stops of a killed owner run")
                .fromSeed(4)
                .in("market/PreTradeChecks.java", "checks.length == 0 && blocks.isEmpty()", "checks.length == 0");
        bug(bugs, "an unfinished mass cancel keeps its turn")
                .fromSeed(4)
                .in("market/CancelJobs.java", "} else { turns.add(job);", "} else { turns.addFirst(job);");
        bug(bugs, "orders that ended before their turn count as cancelled")
                .fromSeed(4)
                .in(
                        "market/CancelJobs.java",
                        "job.filter.cancelled += job.equals(running) ? 1 : 0;",
                        "job.filter.cancelled++;");
    }

    private static void addBands(List<SeededBug> bugs) {
        bug(bugs, "the collar skips orders that await their auction")
                .fromSeed(7)
                .in("market/PreTradeChecks.java", "&& candidate.standing != Standing.AWAITING_AUCTION", "");
        bug(bugs, "a buy trades below the lower band")
                .fromSeed(6)
                .in("market/PriceBands.java", "buy ? best < lower :", "!buy &&");
        bug(bugs, "an auction does not move the static band")
                .fromSeed(5)
                .in(
                        "market/PostTradeEffects.java",
                        "instrument.traded(price, aggressor == AggressorSide.NONE);",
                        "instrument.traded(price, false);");
        bug(bugs, "fill-or-kill counts orders beyond the bands")
                .fromSeed(9)
                .in(
                        "market/Executions.java",
                        "whyNotFillable(instrument.book(), taker, furthest, limit,",
                        "whyNotFillable(instrument.book(), taker, limit, limit,");
        bug(bugs, "a volatility auction is prolonged again and again")
                .fromSeed(29)
                .in("market/ScheduledSteps.java", "&& !schedule.isProlonged", "");
    }

    private static void addSchedules(List<SeededBug> bugs) {
        bug(bugs, "a step ends an operator's halt")
                .fromSeed(9)
                .in("market/ScheduledSteps.java", "if (schedule.isHeld) {", "if (false) {");
        bug(bugs, "an operator's phase keeps the end of the auction")
                .fromSeed(6)
                .in(
                        "market/TradingPhases.java",
                        "if (instrument.schedule() != null) {",
                        "if (instrument.schedule() != null && !org.tallystick.codecs.CallPhases.include(phase)) {");
        bug(bugs, "an instrument trades while its step waits")
                .fromSeed(11)
                .in("market/ScheduledSteps.java", "expiries.postpone(instrument);", "");
        bug(bugs, "a moved step keeps its time")
                .fromSeed(6)
                .in("market/Schedule.java", "step.timeNs() == movedStepNs ? movedToNs :", "");
        bug(bugs, "a trade is busted twice")
                .fromSeed(3)
                .in("market/Controls.java", "effects.recent().bust(tradeId);", "");
    }

    private static void addLinksAndQuotes(List<SeededBug> bugs) {
        bug(bugs, "a fill cancels the leg that it should reduce")
                .fromSeed(2)
                .in("market/LinkedOrders.java", "!reduces(leg) ||", "true ||");
        bug(bugs, "the entry outlives a leg that was filled")
                .in(
                        "market/LinkedOrders.java",
                        "RestateReason.OTHER_FILLED); } cancel(entry);",
                        "RestateReason.OTHER_FILLED); }");
        bug(bugs, "a trailing leg ignores its stated stop price")
                .fromSeed(6)
                .in("market/TrailingStops.java", "tighter(buy, terms.get(leg, Term.STOP_PRICE), behind)", "behind");
        bug(bugs, "a quote that grows keeps its place")
                .fromSeed(8)
                .in("market/Quotes.java", "&& quantity <= orders.leavesQty(old)", "");
        bug(bugs, "a locked quote is accepted")
                .in(
                        "market/Quotes.java",
                        "quote.prices[bid] >= quote.prices[ask]",
                        "quote.prices[bid] > quote.prices[ask]");
    }
}
