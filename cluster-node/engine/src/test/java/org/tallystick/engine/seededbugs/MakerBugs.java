package org.tallystick.engine.seededbugs;

import java.util.List;

/** Mistakes about market maker protection, kept orders and the current price. */
final class MakerBugs {
    private static final String PROTECTION = "risk/MakerProtection.java";
    private static final String CORRECTIONS = "market/PriceCorrections.java";

    private MakerBugs() {}

    static void addTo(List<SeededBug> bugs) {
        bug(bugs, "a window includes its end")
                .fromSeed(11)
                .in(PROTECTION, "nowNs < windowEndNs", "nowNs <= windowEndNs");
        bug(bugs, "a protection ignores dust")
                .fromSeed(44)
                .in("risk/MakerProtections.java", "amounts.restOfQuantity(quantity)", "0");
        bug(bugs, "a clock reset prolongs a freeze")
                .fromSeed(43)
                .in(PROTECTION, "frozenUntilNs - fromNs + toNs", "frozenUntilNs");
        bug(bugs, "a trigger takes the stop-loss")
                .fromSeed(20)
                .in("market/MakerCancels.java", "links().withdrawKeepingStop(", "withdraw(");
        bug(bugs, "pegs follow quotes that a cascade has pulled")
                .fromSeed(18)
                .in("market/Cascades.java", "live.makers().triggers() != triggersBefore", "false");
        bug(bugs, "a kept order ends with its partner")
                .fromSeed(4)
                .in("market/DisconnectCancel.java", "isMarked(partner)", "false");
        bug(bugs, "an operator's price triggers stops")
                .in(CORRECTIONS, "set(instrument, price, false)", "set(instrument, price, true)");
        bug(bugs, "the bands stay around a busted price")
                .in(CORRECTIONS, "recentre(instrument, instrument.definition().nearestPrice(busted), isVoid);", "");
        bug(bugs, "an IOC trailing stop restarts during the close")
                .fromSeed(144)
                .in(
                        "market/TrailingStops.java",
                        "DayOrderExpiry.ends(orders.timeInForce(order))",
                        "\"DAY\".equals(orders.timeInForce(order).name())");
    }

    private static SeededBug bug(List<SeededBug> bugs, String name) {
        SeededBug bug = SeededBug.bug(bugs, name);
        bug.needs = SeededBug.Needs.MAKERS;
        return bug;
    }
}
