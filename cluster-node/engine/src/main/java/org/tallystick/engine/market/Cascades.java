package org.tallystick.engine.market;

import org.agrona.collections.IntArrayList;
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
    private final WorkBudget budget;

    /** Triggered orders whose participants have no budget. They have no place until the instrument is settled. */
    private final IntArrayList skipped = new IntArrayList();

    private long stepBudget;
    private long skipsLeft;
    private long workBefore;
    private long triggersBefore;
    private long electionsLeft;

    Cascades(
            LiveOrders live,
            Executions executions,
            LinkedOrders links,
            Pegs pegs,
            TradingPhases phases,
            WorkBudget budget,
            MarketEvents events) {
        this.budget = budget;
        this.phases = phases;
        this.live = live;
        this.instruments = live.instruments();
        this.unsettled = instruments.unsettled();
        this.executions = executions;
        this.links = links;
        this.pegs = pegs;
        this.events = events;
        trailingStops = new TrailingStops(live, executions, budget);
    }

    void bound(long visits) {
        stepBudget = visits;
    }

    void afterCommand() {
        if (!unsettled.isEmpty()) {
            long before = events.eventSeq();
            begin();
            budget.chargeCommand(WorkBudget.units(events.eventSeq() - before, 0));
            settle(0, Integer.MAX_VALUE, false, false);
            followMakerCancels();
            unsettled.clear();
        }
    }

    /** With a budget, the instruments take turns at being first, and in each its pegs and its stops do. */
    void onTimer(long firing) {
        for (int id = instruments.next(0); id != 0; id = instruments.next(id)) {
            if (instruments.get(id).special() != null) {
                unsettled.add(id);
            }
        }
        begin();
        boolean areStopsFirst = budget.isInForce() && firing % 2 == 1;
        int last = Math.max(0, budget.shared().firstInstrumentId - 1);
        int busy = settle(last, Integer.MAX_VALUE, true, areStopsFirst);
        int busyBelow = settle(0, last, true, areStopsFirst);
        if (budget.isInForce() && !areStopsFirst) {
            int firstBusy = busy == 0 ? busyBelow : busy;
            budget.shared().firstInstrumentId = firstBusy == 0 ? 0 : firstBusy + 1;
        }
        followMakerCancels();
        unsettled.clear();
    }

    /** Cancelled quotes may have led pegs in an instrument that has had its turn. */
    private void followMakerCancels() {
        if (live.makers().triggers() != triggersBefore) {
            settle(0, Integer.MAX_VALUE, false, false);
        }
    }

    private void begin() {
        triggersBefore = live.makers().triggers();
        executions.followPositions();
        workBefore = executions.work();
        electionsLeft = budget.dueLimit(stepBudget);
        skipsLeft = budget.skipLimit();
    }

    /** Settles the instruments above one id, up to another. Answers the first that had events, or 0. */
    private int settle(int aboveId, int lastId, boolean isTimer, boolean areStopsFirst) {
        long before = events.eventSeq();
        int firstBusy = 0;
        for (int id = unsettled.next(aboveId); id != 0 && id <= lastId; id = unsettled.next(id)) {
            Instrument instrument = instruments.get(id);
            if (instrument != null && !instrument.hasDueOrders() && !live.isMoneyHeld(instrument)) {
                settle(instrument, isTimer || !instrument.hasCascade(), !(areStopsFirst && instrument.hasCascade()));
            }
            if (firstBusy == 0 && events.eventSeq() > before) {
                firstBusy = id;
            }
        }
        return firstBusy;
    }

    private void settle(Instrument instrument, boolean mayRun, boolean mayPegsTrade) {
        SpecialOrders special = instrument.special();
        if (isTrading(instrument)) {
            runCascade(instrument, mayRun, mayPegsTrade);
        }
        // An order of the cascade may have been interrupted. Those that are elected then wait for continuous trading.
        if (!isTrading(instrument)) {
            trailingStops.trail(instrument);
            special.hasCascade = false;
        }
        if (special.isInterrupted) {
            special.isInterrupted = false;
            phases.followInterruption(instrument);
        }
        if (instrument.isCall()) {
            pegs.follow(instrument, false);
        }
    }

    private static boolean isTrading(Instrument instrument) {
        return instrument.phase() == TradingPhase.CONTINUOUS;
    }

    private void runCascade(Instrument instrument, boolean mayRun, boolean mayPegsTrade) {
        SpecialOrders special = instrument.special();
        if (isWithinStep()) {
            pegs.follow(instrument, mayPegsTrade);
            executions.followPositions();
        }
        do {
            elect(instrument);
            int order;
            while (mayRun
                    && isTrading(instrument)
                    && isWithinStep()
                    && budget.mayTradeAny()
                    && skipsLeft > 0
                    && (order = nextToExecute(instrument)) != Orders.NONE) {
                execute(instrument, order);
            }
        } while (trailingStops.trail(instrument));
        for (int i = 0; i < skipped.size(); i++) {
            if (live.orders().isLive(skipped.getInt(i)) && !live.orders().isResting(skipped.getInt(i))) {
                live.rest(instrument, skipped.getInt(i));
            }
        }
        skipped.clear();
        special.hasCascade = nextToExecute(instrument) != Orders.NONE;
    }

    /** Stops that waited at a band were triggered first. */
    private int nextToExecute(Instrument instrument) {
        int released = executions.bands().firstReleased(instrument);
        return released == Orders.NONE ? instrument.special().waiting.firstElected() : released;
    }

    private void execute(Instrument instrument, int order) {
        live.leave(instrument, order);
        int participantId = live.participantOf(order);
        if (!budget.mayTrade(participantId, executions.isAllOrNothing(order))) {
            skipped.addInt(order);
            skipsLeft--;
            return;
        }
        budget.beginTurn(participantId);
        executions.activate(instrument, order);
        executions.followPositions();
        budget.endTurn();
        elect(instrument);
    }

    /** The limit of the rules that have no work budget. */
    private boolean isWithinStep() {
        return budget.isInForce() || executions.work() - workBefore < stepBudget;
    }

    private void elect(Instrument instrument) {
        long mark = instrument.isDerivative()
                ? instrument.cleared().price(instrument.cleared().prices().mark)
                : Instrument.NO_PRICE;
        int order;
        while (electionsLeft > 0
                && isTrading(instrument)
                && (order = instrument.special().waiting.firstReachedBy(instrument.triggerPrice(), mark))
                        != Orders.NONE) {
            electionsLeft--;
            long before = events.eventSeq();
            if (!executions.expireIfOverdue(order)) {
                live.leave(instrument, order);
                live.orders().terms().standing(order, Standing.ELECTED);
                live.rest(instrument, order);
                events.orderRestated(order, live.orders().leavesQty(order), RestateReason.TRIGGERED);
                budget.onTriggered(live.participantOf(order));
                links.elected(order);
            }
            budget.onDue(before);
            instrument.touched();
        }
    }
}
