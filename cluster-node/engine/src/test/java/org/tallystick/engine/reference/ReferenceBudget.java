package org.tallystick.engine.reference;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/** The work budget: section 23 of the matching rules. */
final class ReferenceBudget {
    private static final long UNLIMITED = Long.MAX_VALUE / 2;
    private static final long MOST_SLICES = 256;

    private final ReferenceMarket market;
    private final Map<Integer, Long> debts = new HashMap<>();
    private final Map<Integer, Long> turns = new HashMap<>();
    private final Map<Integer, Long> fillsOfTurns = new HashMap<>();
    private long allTurns;
    private long due;

    int firstInstrumentId;
    long fills;
    boolean byTimer;

    /** Whose peg or stop is moving, or null. */
    Integer inTurn;

    /** Whose command has traded in this transaction, or null. */
    private Integer payer;

    private long free;
    private long triggered;
    private long metInTurn;

    // Of the liquidation orders of the present settlement cycle.
    private long houseFills;
    private long houseUnits;

    ReferenceBudget(ReferenceMarket market) {
        this.market = market;
    }

    boolean applies() {
        return market.rulesVersion >= 5 && !market.terms.flowClock();
    }

    private long step() {
        return market.terms.maxWorkPerStep();
    }

    private long maxFills() {
        return market.terms.maxFillsPerCommand();
    }

    private long allowance() {
        return Math.max(maxFills(), 10 * step()) + step();
    }

    private long freeOfCommand() {
        return Math.min(32, step());
    }

    private long allowanceOf(int participantId) {
        return Math.max(0, allowance() - debts.getOrDefault(participantId, 0L));
    }

    /** The events of the stream that this transaction has caused so far. */
    long events() {
        return market.events.stream().filter(ReferenceBudget::isOfTheStream).count();
    }

    private static boolean isOfTheStream(Event event) {
        return !(event instanceof Event.Told told
                && List.of("cause", "fees").contains(told.fields().message()));
    }

    long eventsOf(Runnable work) {
        long before = events();
        work.run();
        return events() - before;
    }

    void begin(boolean isTimer) {
        byTimer = isTimer;
        fills = 0;
        free = 0;
        triggered = 0;
        payer = null;
        fillsOfTurns.clear();
        if (isTimer) {
            debts.replaceAll((participantId, debt) -> Math.max(0, debt - step()));
            turns.clear();
            allTurns = 0;
            due = 0;
        }
    }

    void endTimer() {
        allTurns = 0;
    }

    long fillsLeft() {
        return applies() ? Math.max(0, maxFills() - fills) : UNLIMITED;
    }

    long exchangeUnits() {
        return applies() ? allowance() : UNLIMITED;
    }

    /** The work since so many events, in which so many orders were met. */
    long unitsSince(long events, long met) {
        return met + 2 * (events() - events - met);
    }

    static boolean isHouse(ReferenceOrder order) {
        return order.request.accountId() == VenueAccess.HOUSE;
    }

    void beginLiquidation() {
        houseFills = 0;
        houseUnits = 0;
    }

    boolean mayLiquidate() {
        return houseFills < maxFills() && houseUnits < exchangeUnits();
    }

    long fillLimit(ReferenceOrder aggressor) {
        if (isHouse(aggressor)) {
            return maxFills() - houseFills;
        }
        if (!applies()) {
            return maxFills();
        }
        if (!aggressor.isAllOrNothing()) {
            return inTurn == null ? fillsLeft() : fillsOfTurn(inTurn);
        }
        return inTurn == null ? Math.min(fillsLeft(), Math.max(2, commandUnits(aggressor) / 32)) : fillsOfWholeStop();
    }

    long unitLimit(ReferenceOrder aggressor) {
        return !applies() || aggressor.isAllOrNothing() ? UNLIMITED : unitsLeft(aggressor);
    }

    private long unitsLeft(ReferenceOrder aggressor) {
        if (isHouse(aggressor)) {
            return exchangeUnits() - houseUnits;
        }
        return inTurn == null ? commandUnits(aggressor) : unitsOfTurn(inTurn);
    }

    /** How many slices an aggressor refreshes before it takes icebergs whole. */
    long slicesOf(ReferenceOrder aggressor) {
        if (!applies() || !market.isFirm()) {
            return UNLIMITED;
        }
        long full = inTurn == null ? allowance() : 2 * step();
        long used = Math.max(0, full - unitsLeft(aggressor));
        return Math.min(MOST_SLICES, Math.min(fillLimit(aggressor) / 2, (step() - used) / 32));
    }

    /** The same for an uncross, over all its parts. */
    long slicesOfUncross() {
        return applies() ? step() : maxFills();
    }

    private long commandUnits(ReferenceOrder aggressor) {
        return allowanceOf(aggressor.participantId()) + 2 * freeOfCommand() - free;
    }

    private long unitsOfTurn(int participantId) {
        return Math.min(2 * step() - turns.getOrDefault(participantId, 0L), 10 * step() - allTurns);
    }

    private long fillsOfTurn(int participantId) {
        long half = (maxFills() + 1) / 2 - fillsOfTurns.getOrDefault(participantId, 0L);
        return byTimer ? Math.min(half, fillsLeft()) : fillsLeft();
    }

    private long fillsOfWholeStop() {
        return Math.max(1, Math.min(maxFills() / 2, Math.max(32, step() / 16)));
    }

    void matched(ReferenceOrder aggressor, long met, long units, long searched) {
        if (isHouse(aggressor)) {
            houseFills += met;
            // Two more events, of two units each.
            houseUnits += units + 4;
            return;
        }
        fills += met;
        if (inTurn == null) {
            payer = aggressor.participantId();
            chargeCommand(units + searched);
        } else {
            fillsOfTurns.merge(inTurn, met, Long::sum);
            metInTurn = met;
            chargeTurn(inTurn, searched);
        }
    }

    void chargeCommand(long units) {
        long excess = Math.max(0, free + units - 2 * freeOfCommand());
        free += units - excess;
        if (payer != null) {
            charge(payer, excess);
        }
    }

    private void charge(int participantId, long units) {
        long debt = debts.getOrDefault(participantId, 0L);
        if (applies() && debt < 2 * allowance()) {
            debts.put(participantId, Math.min(2 * allowance(), debt + units));
        }
    }

    /** Takes the first step of a mass cancel, which is given its limit and returns its visits. */
    void firstStep(int participantId, LongUnaryOperator step) {
        long limit = market.stepBudget();
        if (applies()) {
            limit = Math.min(limit, allowanceOf(participantId) + freeOfCommand());
        }
        long before = events();
        long visits = step.applyAsLong(limit);
        charge(participantId, Math.max(0, Math.max(visits, unitsSince(before, 0)) - 2 * freeOfCommand()));
    }

    boolean mayMove(ReferenceOrder order) {
        return !applies() || unitsOfTurn(order.participantId()) > 0;
    }

    boolean mayTrade(ReferenceOrder order) {
        return !applies()
                || mayMove(order)
                        && fillsOfTurn(order.participantId()) > 0
                        && (!order.isAllOrNothing() || fillsLeft() >= fillsOfWholeStop());
    }

    boolean mayTradeAny() {
        return !applies() || fillsLeft() > 0 && allTurns < 10 * step();
    }

    boolean mayPark(ReferenceOrder peg) {
        return !applies() || turns.getOrDefault(peg.participantId(), 0L) < 4 * step();
    }

    /** Moves a peg or a stop at its participant's cost, and returns what the move does. */
    long inTurnOf(ReferenceOrder order, LongSupplier move) {
        long before = events();
        inTurn = order.participantId();
        long result = move.getAsLong();
        inTurn = null;
        chargeTurn(order.participantId(), unitsSince(before, metInTurn));
        metInTurn = 0;
        return result;
    }

    private void chargeTurn(int participantId, long units) {
        if (applies()) {
            turns.merge(participantId, units, Long::sum);
            allTurns += units;
        }
    }

    void onTriggered(ReferenceOrder stop) {
        triggered++;
        if (applies() && market.isFirm() && !byTimer && triggered > 32) {
            turns.merge(stop.participantId(), 2L, Long::sum);
        }
    }

    boolean mayTakeDue() {
        return !applies() || byTimer || due < step();
    }

    long dueLimit() {
        return mayTakeDue() ? market.stepBudget() : freeOfCommand();
    }

    void takeDue(Runnable work) {
        long events = eventsOf(work);
        due += applies() && !byTimer ? events : 0;
    }

    boolean isWithinStep(long sinceEvents) {
        return !applies() || events() - sinceEvents < step();
    }
}
