package org.tallystick.engine.market;

import static org.tallystick.codecs.types.RejectReason.NONE;

import java.util.List;
import org.agrona.collections.IntArrayList;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.PhaseReason;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.book.EntryList;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.request.NewOrder;

/** Changes trading phases, halts and resumes, uncrosses books, and tells what an uncross would do. */
public final class TradingPhases {
    /** Uncrosses of one call that search for the best price. Each search may cost as much as the book has levels. */
    private static final int MOST_SEARCHES = 8;

    private static final int REOPENING_SECONDS = 60;

    private final ListedInstruments instruments;
    private final LiveOrders live;
    private final Orders orders;
    private final Executions executions;
    private final Cancellations cancellations;
    private final Pegs pegs;
    private final TrailingStops trailingStops;
    private final PendingWork work;
    private final Timetable timetable;
    private final MarketEvents events;
    private final WorkBudget budget;
    private final Uncrosses uncrosses;
    private final Allocation allocation;
    private final EquilibriumPrice auction;
    private final IntArrayList auctionOrders = new IntArrayList();
    private long indicativeBudget;

    TradingPhases(
            LiveOrders live,
            Executions executions,
            Allocation allocation,
            EquilibriumPrice auction,
            Cancellations cancellations,
            Pegs pegs,
            PendingWork work,
            Timetable timetable,
            WorkBudget budget,
            MarketEvents events) {
        this.budget = budget;
        this.allocation = allocation;
        this.auction = auction;
        uncrosses = live.uncrosses();
        this.timetable = timetable;
        this.instruments = live.instruments();
        this.live = live;
        this.orders = live.orders();
        this.cancellations = cancellations;
        this.pegs = pegs;
        this.executions = executions;
        this.work = work;
        trailingStops = new TrailingStops(live, executions, budget);
        this.events = events;
    }

    /** Bounds the limit prices that the indicatives of one timer firing may look at. */
    void begin(long indicativeBudget) {
        this.indicativeBudget = indicativeBudget;
    }

    RejectReason change(int instrumentId, TradingPhase phase) {
        Instrument instrument = instruments.get(instrumentId);
        if (instruments.refusalOf(instrumentId) != NONE) {
            return instruments.refusalOf(instrumentId);
        }
        if (instrument.isExpiring() || instrument.unfinishedUncross() != null) {
            return RejectReason.WORK_PENDING;
        }
        if (phase == TradingPhase.CONTINUOUS && instrument.book().isCrossedOrLocked()) {
            return RejectReason.BOOK_CROSSED;
        }
        override(instrument, phase);
        return NONE;
    }

    boolean isBehind(Instrument instrument) {
        return live.isBehind(instrument);
    }

    boolean isMoneyHeld(Instrument instrument) {
        return live.isMoneyHeld(instrument);
    }

    /** An operator sets a phase. */
    void override(Instrument instrument, TradingPhase phase) {
        hold(instrument, phase == TradingPhase.HALTED);
        enter(instrument, phase, PhaseReason.NULL_VAL);
        timetable.update(instrument);
    }

    private static void hold(Instrument instrument, boolean isHeld) {
        if (instrument.calendar() != null) {
            instrument.schedule().isHeld = isHeld;
        }
    }

    /** The caller updates the timetable. */
    void enter(Instrument instrument, TradingPhase phase, PhaseReason reason) {
        Uncrosses.Unfinished abandoned = uncrosses.remove(instrument);
        if (abandoned != null) {
            allocation.unfund(instrument, true);
            allocation.unfund(instrument, false);
        }
        TradingPhase previous = instrument.phase();
        if (instrument.schedule() != null) {
            instrument.schedule().cancelAuctionEnd();
        }
        instrument.phase(phase);
        instrument.touched();
        events.phaseChanged(instrument, previous, reason, Instrument.NO_PRICE);
        followPhase(instrument);
        if (phase == TradingPhase.CLOSED || abandoned != null && abandoned.next() == TradingPhase.CLOSED) {
            work.expire(instrument);
        }
    }

    /** Uncrosses, and begins a phase, which may be {@code NULL_VAL}; answers why not, or {@code NONE}. */
    public RejectReason endCall(Instrument instrument, TradingPhase phase) {
        if (!instrument.isCall()) {
            return RejectReason.NOT_ALLOWED_IN_PHASE;
        }
        if (isBehind(instrument) || instrument.isExpiring()) {
            return RejectReason.WORK_PENDING;
        }
        if (isMoneyHeld(instrument)) {
            return RejectReason.MONEY_HELD;
        }
        boolean isClosing = instrument.phase() == TradingPhase.CLOSING_AUCTION;
        TradingPhase usual = isClosing ? TradingPhase.CLOSED : TradingPhase.CONTINUOUS;
        TradingPhase next = phase == TradingPhase.NULL_VAL ? usual : phase;
        leaveCall(instrument, next, PhaseReason.NULL_VAL);
        return NONE;
    }

    /** Uncrosses, then begins a phase; beyond the budget, timer events do. Unless an operator asks, the caller updates the timetable. */
    void leaveCall(Instrument instrument, TradingPhase next, PhaseReason reason) {
        uncrossBefore(instrument, NewOrder.ABSENT, null, next, reason);
    }

    /** Continues the unfinished uncrosses, as far as the step reaches. Answers whether there were any. */
    boolean continueUncrosses() {
        boolean hasAny = false;
        long before = events.eventSeq();
        for (Instrument each = uncrosses.above(0); each != null; each = uncrosses.above(each.id())) {
            Uncrosses.Unfinished rest = uncrosses.remove(each);
            if (rest == null && !uncrosses.hasWaiting(each)) {
                continue;
            }
            hasAny = true;
            if (!uncrosses.areFirm() && isBehind(each) || isMoneyHeld(each) || !budget.isWithinStep(before)) {
                uncrosses.suspend(each, rest);
            } else if (rest == null) {
                finishAbandoned(each);
            } else {
                uncrossBefore(each, rest.price(), rest, rest.next(), rest.reason());
                timetable.update(each);
            }
        }
        return hasAny;
    }

    /** A halt leaves the waiting changes to the timer, because the reports of its own transaction would also go to the operator. */
    private void finishAbandoned(Instrument instrument) {
        budget.beginUncross();
        if (!allocation.applyWaiting(instrument)) {
            uncrosses.suspend(instrument, null);
        }
    }

    Uncrosses uncrosses() {
        return uncrosses;
    }

    /**
     * Where a phase follows, it uncrosses until the book is not crossed: orders that drop out may leave it so.
     *
     * @param rest the uncross that this continues, or null
     */
    private void uncrossBefore(
            Instrument instrument, long firstPrice, Uncrosses.Unfinished rest, TradingPhase next, PhaseReason reason) {
        budget.beginUncross();
        if (instrument.isCall()) {
            pegs.parkAll(instrument);
        }
        int uncrossed = 0;
        do {
            boolean isSearched = uncrossed < MOST_SEARCHES;
            boolean isContinued = rest != null && (uncrossed == 0 || !uncrosses.areFirm());
            long price = firstPrice;
            boolean isCrossed = true;
            if (!isSearched) {
                price = instrument.book().asks().bestPrice();
            } else if (!isContinued || !uncrosses.areFirm()) {
                price = prepare(instrument, uncrossed == 0 ? firstPrice : NewOrder.ABSENT);
                isCrossed = price != Instrument.NO_PRICE || uncrosses.areFirm() && auction.isCrossed;
            }
            if (!isCrossed) {
                events.auctionUncrossed(instrument, Instrument.NO_PRICE, 0, 0);
            } else if (!allocation.uncross(instrument, price, isContinued ? rest.slices() : budget.uncrossSlices())) {
                uncrosses.suspend(instrument, new Uncrosses.Unfinished(price, allocation.slicesLeft(), next, reason));
                executions.makerCancels().run();
                // It runs no cascade now, and the range of its trades is no part of the state.
                trailingStops.trail(instrument);
                return;
            }
            executions.makerCancels().run();
            if (isSearched) {
                reviewAuctionOrders(instrument, true);
            }
            uncrossed++;
        } while (next != TradingPhase.NULL_VAL && instrument.book().isCrossedOrLocked());
        // A trailing stop that moved later could pass the expiry of day orders.
        if (next == TradingPhase.CLOSED && instrument.special() != null) {
            trailingStops.trail(instrument);
        }
        if (reason != PhaseReason.NULL_VAL) {
            enter(instrument, next, reason);
        } else if (next != TradingPhase.NULL_VAL) {
            override(instrument, next);
        }
    }

    /**
     * Returns the stated price, or else the computed one, and funds the market orders at that price. Returns
     * {@link Instrument#NO_PRICE} if nothing can trade.
     */
    private long prepare(Instrument instrument, long stated) {
        auction.find(instrument);
        boolean isStated = stated != NewOrder.ABSENT && auction.isCrossed;
        long price = isStated ? stated : auction.price;
        allocation.rank(instrument, auction.marketOrders(), price);
        List<MarketOrders.Entry> unfunded = auction.marketOrders().all();
        for (int i = 0; price != Instrument.NO_PRICE && i < unfunded.size(); i++) {
            MarketOrders.Entry entry = unfunded.get(i);
            allocation.fund(
                    instrument,
                    entry,
                    isStated || uncrosses.haveOnePrice() ? entry.canPay(price) : !entry.isLeftOut,
                    price);
        }
        return price;
    }

    public void halt(Instrument instrument) {
        override(instrument, TradingPhase.HALTED);
    }

    public void haltAll() {
        instruments.forEach(instrument -> {
            boolean staysShut = instrument.phase() == TradingPhase.HALTED || instrument.phase() == TradingPhase.CLOSED;
            if (instrument.calendar() == null ? !staysShut : !instrument.schedule().isHeld) {
                halt(instrument);
            }
        });
    }

    /** Ends a halt; answers why not, or {@code NONE}. The seconds may be absent. */
    public RejectReason resume(Instrument instrument, int seconds) {
        if (instrument.phase() != TradingPhase.HALTED) {
            return RejectReason.NOT_ALLOWED_IN_PHASE;
        }
        if (instrument.isExpiring()) {
            return RejectReason.WORK_PENDING;
        }
        hold(instrument, false);
        TradingPhase scheduled =
                instrument.calendar() == null ? TradingPhase.NULL_VAL : instrument.schedule().takenPhase;
        if (scheduled == TradingPhase.NULL_VAL || scheduled == TradingPhase.CONTINUOUS) {
            int usual =
                    instrument.hasVolatilityAuctions() ? instrument.settings().auctionSeconds() : REOPENING_SECONDS;
            enter(instrument, TradingPhase.REOPENING_AUCTION, PhaseReason.NULL_VAL);
            timetable.timeAuction(instrument, seconds == PriceProtection.ABSENT_INT ? usual : seconds);
        } else {
            enter(instrument, scheduled, PhaseReason.NULL_VAL);
        }
        timetable.update(instrument);
        return NONE;
    }

    /** What an uncross would give now, or {@link Instrument#NO_PRICE}. */
    long auctionPrice(Instrument instrument) {
        auction.find(instrument);
        return auction.price;
    }

    /** Lets the orders for one auction and the pegs follow a new phase. */
    private void followPhase(Instrument instrument) {
        followInterruption(instrument);
        if (instrument.isCall()) {
            pegs.parkAll(instrument);
        }
    }

    /** The same for the orders alone, after a price band has begun an auction. */
    void followInterruption(Instrument instrument) {
        if (instrument.phase() != TradingPhase.HALTED) {
            reviewAuctionOrders(instrument, false);
        }
    }

    /** Uncrosses at a price, or at {@link NewOrder#ABSENT} to compute it. */
    RejectReason uncross(int instrumentId, long price, Rules rules) {
        Instrument instrument = instruments.get(instrumentId);
        if (instruments.refusalOf(instrumentId) != NONE) {
            return instruments.refusalOf(instrumentId);
        }
        if (isMoneyHeld(instrument)) {
            return RejectReason.MONEY_HELD;
        }
        // New slices and trailing stops would move orders past the walk of an expiry.
        if (isBehind(instrument) || instrument.isExpiring() && rules.has(Rules.Feature.UNCROSS_WAITS_FOR_EXPIRY)) {
            return RejectReason.WORK_PENDING;
        }
        if (price != NewOrder.ABSENT) {
            RejectReason reason = OrderRules.checkLimit(price, instrument);
            if (reason != NONE) {
                return reason;
            }
        }
        uncrossBefore(instrument, price, null, TradingPhase.NULL_VAL, PhaseReason.NULL_VAL);
        return NONE;
    }

    /** Orders for one auction join it when it begins, and are cancelled when it is over. */
    private void reviewAuctionOrders(Instrument instrument, boolean isUncrossed) {
        if (instrument.special() == null) {
            return;
        }
        // A copy, because the end of one order may end another.
        EntryList list = instrument.special().auctionOrders;
        auctionOrders.clear();
        for (int order = list.first(); order != Orders.NONE; order = list.next(order)) {
            auctionOrders.addInt(order);
        }
        for (int i = 0; i < auctionOrders.size(); i++) {
            int order = auctionOrders.getInt(i);
            if (!orders.isLive(order)) {
                continue;
            }
            boolean hasJoined = orders.terms().standing(order) != Standing.AWAITING_AUCTION;
            boolean belongs = !isUncrossed && OrderRules.isItsAuction(orders.timeInForce(order), instrument);
            if (hasJoined && !belongs && executions.bands().keep(instrument, order)) {
                live.rest(instrument, order);
            } else if (hasJoined && !belongs) {
                cancellations.withdraw(order, CancelReason.AUCTION_REMAINDER);
            } else if (belongs && !hasJoined) {
                live.leave(instrument, order);
                Standing standing = orders.ordType(order) == OrdType.MARKET ? Standing.IN_AUCTION : Standing.ACTIVE;
                executions.move(instrument, order, standing, RestateReason.ACTIVATED);
            }
        }
    }

    RejectReason indicative(int instrumentId) {
        Instrument instrument = instruments.get(instrumentId);
        if (instruments.refusalOf(instrumentId) != NONE) {
            return instruments.refusalOf(instrumentId);
        }
        auction.find(instrument);
        events.auctionIndicative(instrument, auction.price, auction.volume, auction.surplus);
        return NONE;
    }

    /** The prices that the last search for an auction's price has compared. */
    public long searchCost() {
        return auction.cost();
    }

    /** Publishes what changed in auctions in their call, a bounded amount of work a firing, all in turn. */
    void publishIndicatives(long firing) {
        int highest = instruments.highestId();
        if (highest == 0) {
            return;
        }
        long budget = indicativeBudget;
        int id = instruments.turnOf(firing);
        for (int left = instruments.count(); left > 0 && budget > 0; left--) {
            id = instruments.next(id == highest ? 0 : id);
            Instrument instrument = instruments.get(id);
            if (instrument.auctionChanged() && instrument.isCall()) {
                auction.find(instrument);
                budget -= auction.cost();
                if (instrument.indicative(auction.price, auction.volume, auction.surplus)) {
                    events.auctionIndicativeChanged(instrument, auction.price, auction.volume, auction.surplus);
                }
            }
        }
    }
}
