package org.tallystick.engine.market;

import org.agrona.collections.Long2LongCounterMap;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.engine.index.IdSet;

/**
 * Limits the work of a transaction, and of all transactions between two timer events: section 23 of the matching rules.
 * Work is counted in {@linkplain #units units}, and is charged to the participant whose order causes it.
 *
 * <p>A limit for each transaction is not enough: a trader can have hundreds of commands in the log before the first is
 * applied. But the log never holds two timer events that have not been applied, so what only they refill bounds that backlog.
 *
 * <p>Where the rules or the clock mode have no budget, it permits everything, keeps no state, and only reports the charges.
 */
public final class WorkBudget {
    /** Orders that a transaction may always visit. A command's trades get twice as many units for nothing. */
    private static final long FREE_ORDERS = 32;

    /** An order that must trade whole cannot stop halfway, so each of its fills is reserved at the most that it can cost. */
    private static final long UNITS_OF_A_FILL = 32;

    private static final long MOST_SLICES = 256;
    private static final long STEPS_OF_A_BURST = 10;
    private static final long TURNS_TOGETHER = 5;
    private static final long UNLIMITED = Long.MAX_VALUE / 2;
    private static final int NOBODY = -1;

    private final LiveOrders live;
    private final MarketEvents events;
    private Charges charges = (participantId, units) -> {};

    private boolean isInForce;
    private boolean boundsSlices;
    private boolean chargesTriggers;
    private long maxFills;
    private long step;
    private long refills;

    // The state. The maps are by participant id; they are looked up, and never walked through.
    private final Long2LongCounterMap debts = new Long2LongCounterMap(0);
    private final Long2LongCounterMap turns = new Long2LongCounterMap(0);
    private final IdSet users = new IdSet();
    private final Shared shared = new Shared();

    // Of the present transaction.
    private final Long2LongCounterMap timerFills = new Long2LongCounterMap(0);
    private boolean isTimer;
    private long fills;
    private long freeUsed;
    private long triggers;
    private long uncrossBegin;
    private long fillsBeforeUncross;
    private int payingAccount = NOBODY;

    // Of the liquidation orders of the present settlement cycle.
    private long liquidationFills;
    private long liquidationUnits;

    // Of the peg or stop that the exchange is moving.
    private int turnOwner = NOBODY;
    private long turnBegin;
    private long turnExtra;

    /** Receives the work that participants cause. It must not touch the engine. */
    @FunctionalInterface
    public interface Charges {
        void onCharge(int participantId, long units);
    }

    /** Visits what a participant has used of its allowance and of its turn. */
    @FunctionalInterface
    public interface UsageVisitor {
        void visit(int participantId, long debt, long turn);
    }

    /** The state that belongs to no participant. */
    public static final class Shared {
        /** Units of all turns since the last timer event. */
        public long turnUnits;

        /** Events of the expiries, triggers, scheduled steps and timed mark prices that commands have brought since then. */
        public long dueEvents;

        /** Where the cascades of the next timer event begin; 0 for the lowest id. */
        public int firstInstrumentId;
    }

    WorkBudget(LiveOrders live, MarketEvents events) {
        this.live = live;
        this.events = events;
    }

    /**
     * The work of trades. The first event of each order that is met counts 1, and every other event 2: an order with a slice,
     * legs or money costs that much more to write and to report than a plain trade.
     */
    static long units(long events, long met) {
        return 2 * events - met;
    }

    public void reportTo(Charges listener) {
        charges = listener;
    }

    public boolean isInForce() {
        return isInForce;
    }

    void follow(Rules rules, boolean isTimerClock) {
        isInForce = isTimerClock && rules.has(Rules.Feature.WORK_BUDGET);
        boundsSlices = isTimerClock && rules.has(Rules.Feature.OPEN_BOOKS);
        chargesTriggers = boundsSlices;
        refills++;
    }

    void bound(long maxFillsPerCommand, long maxWorkPerStep) {
        maxFills = maxFillsPerCommand;
        step = maxWorkPerStep;
        refills++;
    }

    /** Rises whenever a participant may have got a turn back. It is not part of the state. */
    long refills() {
        return refills;
    }

    private long allowance() {
        return Math.max(maxFills, STEPS_OF_A_BURST * step) + step;
    }

    /** The slices that an uncross refreshes before it takes icebergs whole. Older rules count its trades instead. */
    long uncrossSlices() {
        return boundsSlices ? step : maxFills;
    }

    /**
     * The slices that an aggressor refreshes before it takes icebergs whole. Slices get only one step of the budget, so that
     * they never end an order, and a stop that waits always gets past an iceberg.
     */
    long sliceLimit(int accountId, long mostFills) {
        if (!boundsSlices) {
            return UNLIMITED;
        }
        long used = Math.max(0, (isInTurn() ? turn() : allowance()) - unitLimit(accountId));
        return Math.min(Math.min(MOST_SLICES, mostFills / 2), (step - used) / UNITS_OF_A_FILL);
    }

    void beginTimer() {
        isTimer = true;
        refills++;
        shared.turnUnits = 0;
        shared.dueEvents = 0;
        if (users.isEmpty()) {
            return;
        }
        turns.clear();
        for (int user = users.next(0); user != 0; user = users.next(user)) {
            debts.addAndGet(user - 1, -Math.min(step, debts.get(user - 1)));
        }
        if (debts.isEmpty()) {
            users.clear();
        }
    }

    void endTimer() {
        isTimer = false;
        refills += shared.turnUnits < TURNS_TOGETHER * turn() ? 0 : 1;
        shared.turnUnits = 0;
        if (!timerFills.isEmpty()) {
            timerFills.clear();
        }
        endTransaction();
    }

    void endTransaction() {
        fills = 0;
        freeUsed = 0;
        triggers = 0;
        payingAccount = NOBODY;
    }

    /** The resting orders that an aggressor may meet. */
    long fillLimit(int accountId) {
        if (accountId == Contract.HOUSE) {
            return maxFills - liquidationFills;
        }
        if (!isInForce) {
            return maxFills;
        }
        return turnOwner == NOBODY ? fillsLeft() : fillsOfTurn(turnOwner);
    }

    /** It meets no further order once it has used so many units. */
    long unitLimit(int accountId) {
        if (!isInForce) {
            return UNLIMITED;
        }
        if (turnOwner != NOBODY) {
            return unitsOfTurn(turnOwner);
        }
        if (accountId == Contract.HOUSE) {
            return exchangeUnits() - liquidationUnits;
        }
        return allowanceLeft(debts.isEmpty() ? NOBODY : live.participantOfAccount(accountId)) + freeUnits() - freeUsed;
    }

    /** The only limit of an aggressor that is fill-or-kill, or has a minimum quantity. */
    long wholeFillLimit(int accountId) {
        if (!isInForce) {
            return maxFills;
        }
        return turnOwner == NOBODY
                ? Math.min(fillsLeft(), Math.max(2, unitLimit(accountId) / UNITS_OF_A_FILL))
                : fillsOfWholeStop();
    }

    /** An aggressor has met so many orders, with so many events, and its forecast has searched so many without a match. */
    void onMatched(int accountId, long met, long caused, long searched) {
        if (accountId == Contract.HOUSE) {
            liquidationFills += met;
            // The order itself has up to two events.
            liquidationUnits += units(caused + 2, met);
            return;
        }
        fills += met;
        if (turnOwner == NOBODY) {
            payingAccount = accountId;
            chargeCommand(units(caused, met) + searched);
        } else {
            turnExtra += searched - met;
            if (isTimer && isInForce) {
                timerFills.addAndGet(turnOwner, met);
            }
        }
    }

    /** Charges the participant whose command has traded, if any. */
    void chargeCommand(long units) {
        freeUsed += units;
        if (freeUsed > freeUnits()) {
            long excess = freeUsed - freeUnits();
            freeUsed = freeUnits();
            if (payingAccount != NOBODY) {
                charge(live.participantOfAccount(payingAccount), excess);
            }
        }
    }

    /** The orders that the first step of a participant's mass cancel may visit, of so many. */
    long visitLimit(int participantId, long visits) {
        return isInForce ? Math.min(visits, allowanceLeft(participantId) + free()) : visits;
    }

    /** Such a step has caused the events after this number. One visit may cancel a whole bracket, and release its hold. */
    void chargeVisits(int participantId, long visits, long sinceEventSeq) {
        long units = Math.max(visits, units(events.eventSeq() - sinceEventSeq, 0));
        if (units > freeUnits()) {
            charge(participantId, units - freeUnits());
        }
    }

    /** Work without events that no rule limits. It only counts in the leader's fair queuing. */
    public void report(int participantId, long units) {
        charges.onCharge(participantId, units);
    }

    private void charge(int participantId, long units) {
        charges.onCharge(participantId, units);
        if (isInForce) {
            users.add(participantId + 1);
            debts.addAndGet(participantId, Math.max(0, Math.min(units, 2 * allowance() - debts.get(participantId))));
        }
    }

    private long free() {
        return Math.min(FREE_ORDERS, step);
    }

    private long freeUnits() {
        return 2 * free();
    }

    private long allowanceLeft(int participantId) {
        return participantId == NOBODY ? allowance() : Math.max(0, allowance() - debts.get(participantId));
    }

    /** The trades that this transaction may still make. */
    private long fillsLeft() {
        return isInForce ? Math.max(0, maxFills - fills) : UNLIMITED;
    }

    /** The units of a liquidation order, and of the part of an uncross that one transaction makes. */
    private long exchangeUnits() {
        return isInForce ? allowance() : UNLIMITED;
    }

    /** All liquidation orders of a settlement cycle share one budget. */
    void beginLiquidation() {
        liquidationFills = 0;
        liquidationUnits = 0;
    }

    long liquidationFills() {
        return liquidationFills;
    }

    boolean mayLiquidateMore() {
        return liquidationFills < maxFills && liquidationUnits < exchangeUnits();
    }

    /** An instrument's part of an uncross begins. */
    void beginUncross() {
        uncrossBegin = events.eventSeq();
        fillsBeforeUncross = fills;
    }

    boolean mayUncross() {
        return fillsLeft() > 0 && units(events.eventSeq() - uncrossBegin, fills - fillsBeforeUncross) < exchangeUnits();
    }

    /** Two orders have met in it. */
    void onUncrossed() {
        fills++;
    }

    /** Whether the exchange may move a peg or a trailing stop of this participant. */
    boolean mayMove(int participantId) {
        return !isInForce || unitsOfTurn(participantId) > 0;
    }

    /** Whether it may let a peg or a stop trade. */
    boolean mayTrade(int participantId, boolean isWhole) {
        return !isInForce
                || mayMove(participantId)
                        && fillsOfTurn(participantId) > 0
                        && (!isWhole || fillsLeft() >= fillsOfWholeStop());
    }

    /** Whether it may for anybody. */
    boolean mayTradeAny() {
        return !isInForce || fills < maxFills && shared.turnUnits < TURNS_TOGETHER * turn();
    }

    /** Whether it may at least take a peg out of the book. */
    boolean mayPark(int participantId) {
        return !isInForce || turns.get(participantId) < 2 * turn();
    }

    private long unitsOfTurn(int participantId) {
        return Math.min(turn() - turns.get(participantId), TURNS_TOGETHER * turn() - shared.turnUnits);
    }

    /** Enough to move all pegs of an instrument once. */
    private long turn() {
        return units(step, 0);
    }

    private long fillsOfTurn(int participantId) {
        return isTimer ? Math.min(fillsLeft(), (maxFills + 1) / 2 - timerFills.get(participantId)) : fillsLeft();
    }

    private long fillsOfWholeStop() {
        return Math.max(1, Math.min(maxFills / 2, Math.max(FREE_ORDERS, turn() / UNITS_OF_A_FILL)));
    }

    /** What follows, up to {@link #endTurn}, is the work of a participant's peg or stop. */
    void beginTurn(int participantId) {
        turnOwner = participantId;
        turnBegin = events.eventSeq();
        turnExtra = 0;
    }

    void endTurn() {
        long units = units(events.eventSeq() - turnBegin, 0) + turnExtra;
        charges.onCharge(turnOwner, units);
        if (isInForce) {
            users.add(turnOwner + 1);
            turns.addAndGet(turnOwner, units);
            shared.turnUnits += units;
        }
        turnOwner = NOBODY;
    }

    /** Charges a triggered order to its participant's turn, so that no command both triggers and executes thousands of them. */
    void onTriggered(int participantId) {
        if (chargesTriggers && !isTimer && ++triggers > FREE_ORDERS) {
            users.add(participantId + 1);
            turns.addAndGet(participantId, units(1, 0));
        }
    }

    /** Whether the aggressor is a peg or a stop whose remainder can wait. */
    boolean isInTurn() {
        return turnOwner != NOBODY;
    }

    /** Whether this transaction may begin more work that is due by time or by price. */
    boolean mayTakeDue() {
        return !isInForce || isTimer || shared.dueEvents < step;
    }

    /** The orders that this transaction may expire, or trigger, of so many. A few always may, or anybody could hold up the rest. */
    long dueLimit(long orders) {
        return mayTakeDue() ? orders : free();
    }

    /** Such work has caused the events after this number. */
    void onDue(long sinceEventSeq) {
        if (isInForce && !isTimer) {
            shared.dueEvents += events.eventSeq() - sinceEventSeq;
        }
    }

    /** Whether work of one kind, begun after this event, has not used up the transaction's step. */
    boolean isWithinStep(long sinceEventSeq) {
        return !isInForce || events.eventSeq() - sinceEventSeq < step;
    }

    /** The orders that a transaction may skip in the queues of triggered orders. */
    long skipLimit() {
        return STEPS_OF_A_BURST * step;
    }

    public Shared shared() {
        return shared;
    }

    /** By participant id. */
    public void forEachUser(UsageVisitor visitor) {
        for (int user = users.next(0); user != 0; user = users.next(user)) {
            if (debts.get(user - 1) > 0 || turns.get(user - 1) > 0) {
                visitor.visit(user - 1, debts.get(user - 1), turns.get(user - 1));
            }
        }
    }

    /** As a snapshot says. */
    public void restore(int participantId, long debt, long turn) {
        users.add(participantId + 1);
        debts.addAndGet(participantId, debt);
        turns.addAndGet(participantId, turn);
    }
}
