package org.tallystick.engine.market;

import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.index.IdSet;

/** The end of a transaction: pegs follow, stops are elected and run, trailing stops move; all within the step's budgets. */
final class Cascades {
    private final LiveOrders live;
    private final ListedInstruments instruments;
    private final IdSet unsettled;
    private final Executions executions;
    private final LinkedOrders links;
    private final Pegs pegs;
    private final TradingPhases phases;
    private final TrailingStops trailingStops;
    private final MarketEvents events;
    private long budget;
    private long workBefore;
    private long electionsLeft;

    Cascades(
            LiveOrders live,
            Executions executions,
            LinkedOrders links,
            Pegs pegs,
            TradingPhases phases,
            MarketEvents events) {
        this.phases = phases;
        this.live = live;
        this.instruments = live.instruments();
        this.unsettled = instruments.unsettled();
        this.executions = executions;
        this.links = links;
        this.pegs = pegs;
        this.events = events;
        trailingStops = new TrailingStops(live, executions);
    }

    void bound(long stepBudget) {
        budget = stepBudget;
    }

    void afterCommand() {
        if (!unsettled.isEmpty()) {
            settle(false);
        }
    }

    void onTimer() {
        for (int id = instruments.next(0); id != 0; id = instruments.next(id)) {
            if (instruments.get(id).special() != null) {
                unsettled.add(id);
            }
        }
        settle(true);
    }

    private void settle(boolean isTimer) {
        executions.followPositions();
        workBefore = executions.work();
        electionsLeft = budget;
        for (int id = unsettled.next(0); id != 0; id = unsettled.next(id)) {
            Instrument instrument = instruments.get(id);
            if (instrument != null && !instrument.hasDueOrders() && !live.isMoneyHeld(instrument)) {
                settle(instrument, isTimer || !instrument.hasCascade());
            }
        }
        unsettled.clear();
    }

    private void settle(Instrument instrument, boolean mayRun) {
        SpecialOrders special = instrument.special();
        if (isTrading(instrument)) {
            runCascade(instrument, mayRun);
        }
        // An order of the cascade may have been interrupted. Those that are elected then wait for continuous trading.
        if (!isTrading(instrument)) {
            trailingStops.trail(instrument);
            special.hasCascade = false;
        }
        if (special.isInterrupted) {
            special.isInterrupted = false;
            phases.followPhase(instrument);
        }
    }

    private static boolean isTrading(Instrument instrument) {
        return instrument.phase() == TradingPhase.CONTINUOUS;
    }

    private void runCascade(Instrument instrument, boolean mayRun) {
        SpecialOrders special = instrument.special();
        if (hasBudget()) {
            pegs.follow(instrument);
            executions.followPositions();
        }
        do {
            elect(instrument);
            int order;
            while (mayRun
                    && isTrading(instrument)
                    && hasBudget()
                    && (order = special.waiting.firstElected()) != Orders.NONE) {
                live.leave(instrument, order);
                executions.move(instrument, order, Standing.ACTIVE, RestateReason.ACTIVATED);
                executions.followPositions();
                elect(instrument);
            }
        } while (trailingStops.trail(instrument));
        special.hasCascade = special.waiting.firstElected() != Orders.NONE;
    }

    private boolean hasBudget() {
        return executions.work() - workBefore < budget;
    }

    private void elect(Instrument instrument) {
        long mark = instrument.isDerivative()
                ? instrument.cleared().price(instrument.cleared().prices().mark)
                : Instrument.NO_PRICE;
        int order;
        while (electionsLeft > 0
                && isTrading(instrument)
                && (order = instrument.special().waiting.firstReachedBy(instrument.lastPrice(), mark)) != Orders.NONE) {
            electionsLeft--;
            live.leave(instrument, order);
            live.orders().terms().standing(order, Standing.ELECTED);
            live.rest(instrument, order);
            events.orderRestated(order, live.orders().leavesQty(order), RestateReason.TRIGGERED);
            links.elected(order);
            instrument.touched();
        }
    }
}
