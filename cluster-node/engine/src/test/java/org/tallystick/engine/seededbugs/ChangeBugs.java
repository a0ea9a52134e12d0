package org.tallystick.engine.seededbugs;

import java.util.List;

/** Mistakes about {@code docs/operating/changes.md}. */
final class ChangeBugs {
    private ChangeBugs() {}

    private static SeededBug bug(List<SeededBug> bugs, String name) {
        SeededBug bug = SeededBug.bug(bugs, name);
        bug.needs = SeededBug.Needs.CHANGES;
        return bug;
    }

    static void addTo(List<SeededBug> bugs) {
        bug(bugs, "version 4 keeps a stop whose price is off the new tick")
                .fromSeed(5)
                .in("market/TickChange.java", "|| live.ledger().keepsStops()", "|| true");
        bug(bugs, "holds keep the old fee")
                .fromSeed(9)
                .in("market/Listings.java", "forEachLive(byAge, order -> live.recount(instrument, order));", "");
        bug(bugs, "a cancelled linked order still needs the new fee")
                .fromSeed(35)
                .in("ledger/Holds.java", "int i = Math.max(0, place - 2)", "int i = place");
        bug(bugs, "the anchor stays in old ticks")
                .in("ledger/ClearedInstrument.java", "guard.anchor = convert.applyAsLong(guard.anchor);", "");
        bug(bugs, "limits outlive their instrument")
                .in("market/Listings.java", "live.limits().forgetInstrument(instrument.id());", "");
        bug(bugs, "alerts outlive their instrument")
                .in("market/Listings.java", "beforeDelisting.accept(instrument.id());", "");
        bug(bugs, "the fund of a derivative without a mark is lost")
                .in("ledger/Ledger.java", "mergePool(instrument);", "");
        bug(bugs, "a retired id can return").in("index/IdRegistry.java", "if (retired.get(id))", "if (id < 0)");
        bug(bugs, "a frozen participant's account can pay")
                .in("TradingVenue.java", "isFrozen(accounts.ownerOf(accountId), accountId)", "isFrozen(0, accountId)");
        bug(bugs, "a freeze leaves orders to the timer")
                .in("market/Controls.java", "jobs.hurryKill(owner, MessageLimits.MAX_AMENDED_ORDERS);", "");
        bug(bugs, "an account with money can be closed")
                .in("CustomerChanges.java", "ledger().hasFunds(accountId)", "accountId < 0");
        bug(bugs, "a freeze outlives its account")
                .fromSeed(9)
                .in("CustomerChanges.java", "venue.exchange().blocks().freeze(owner, false);", "");
        bug(bugs, "a new limit of auction orders waits for a restart")
                .fromSeed(14)
                .in("TradingVenue.java", "exchange.boundAuctions(next.maxAuctionOrders());", "");
    }
}
