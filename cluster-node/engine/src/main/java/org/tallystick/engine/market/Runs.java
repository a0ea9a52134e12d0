package org.tallystick.engine.market;

import java.util.BitSet;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.book.OrderBook;
import org.tallystick.engine.index.DueHeap;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.ledger.Settlement;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.Problem;

/** Marks, funding and expiry of derivatives. A method that refuses answers the problem, otherwise null. */
public final class Runs {
    private static final String PRICE = "price";
    private static final Problem NO_PRICE = Problem.of(RejectReason.NO_REFERENCE_PRICE);
    private static final Problem WRONG_PHASE = Problem.of(RejectReason.NOT_ALLOWED_IN_PHASE);
    private static final Problem NO_PERPETUAL = new Problem(RejectReason.UNSUPPORTED, "instrumentId");

    private final LiveOrders live;
    private final DueHeap timedMarks;
    private final Settlement settlement;
    private final DistressedOrders distressed;
    private final FrequentRequests frequent;
    private final TradingPhases phases;
    private final Calendars calendars;
    private final Cascades cascades;
    private final MarketEvents events;
    private final NewOrder[] houseOrders = NewOrder.bySide();
    private final BitSet due = new BitSet();
    private final ExactNumber scratch = new ExactNumber();
    private long count;
    private long closeOuts;

    Runs(
            LiveOrders live,
            DistressedOrders distressed,
            FrequentRequests frequent,
            TradingPhases phases,
            Calendars calendars,
            Cascades cascades,
            MarketEvents events) {
        this.live = live;
        this.distressed = distressed;
        this.frequent = frequent;
        this.phases = phases;
        this.calendars = calendars;
        this.cascades = cascades;
        this.events = events;
        timedMarks = live.ledger().timedMarks();
        settlement = new Settlement(live.ledger(), events);
    }

    /** Runs since the engine was made. Like {@link #closeOuts}, it is no part of the state. */
    public long count() {
        return count;
    }

    public long closeOuts() {
        return closeOuts;
    }

    /** Marks a derivative at a price, or at a computed one where that is absent. */
    public Problem mark(Instrument instrument, long price) {
        ClearedInstrument cleared = instrument.cleared();
        if (price == NewOrder.ABSENT) {
            return computeMark(instrument);
        }
        Problem problem = cleared.hasMark() && instrument.isCall() ? WRONG_PHASE : checkPrice(instrument, price);
        if (problem == null) {
            run(instrument, cleared.ticks(price), MarkKind.GIVEN, NewOrder.ABSENT);
        }
        return problem;
    }

    private Problem computeMark(Instrument instrument) {
        if (instrument.phase() != TradingPhase.CONTINUOUS) {
            return WRONG_PHASE;
        }
        if (!instrument.cleared().hasMark()) {
            return NO_PRICE;
        }
        if (instrument.hasDueOrders()) {
            return Problem.of(RejectReason.WORK_PENDING);
        }
        run(instrument, median(instrument), MarkKind.COMPUTED, NewOrder.ABSENT);
        return null;
    }

    private static Problem checkPrice(Instrument instrument, long price) {
        RejectReason reason = instrument.checkPrice(price);
        if (reason == RejectReason.PRICE_OFF_TICK) {
            return new Problem(reason, PRICE, instrument.definition().tickSize());
        }
        return reason == RejectReason.NONE ? null : new Problem(reason, PRICE);
    }

    private static long median(Instrument instrument) {
        ClearedInstrument cleared = instrument.cleared();
        ClearedInstrument.Prices prices = cleared.prices();
        OrderBook book = instrument.book();
        long bid =
                book.bids().isEmpty() ? prices.mark : cleared.ticks(book.bids().bestPrice());
        long ask =
                book.asks().isEmpty() ? prices.mark : cleared.ticks(book.asks().bestPrice());
        long last = prices.lastTrade == ClearedInstrument.NO_TICKS ? prices.mark : prices.lastTrade;
        return Math.max(Math.min(bid, ask), Math.min(Math.max(bid, ask), last));
    }

    void takeTimedMarks(long nowNs) {
        while (timedMarks.isDue(nowNs)) {
            due.set(timedMarks.first());
            timedMarks.remove(timedMarks.first());
        }
        for (int id = due.nextSetBit(0); id >= 0; id = due.nextSetBit(id + 1)) {
            Instrument instrument = live.instruments().get(id);
            if (instrument.hasDueOrders() || instrument.phase() != TradingPhase.CONTINUOUS) {
                instrument.cleared().scheduleMark();
                continue;
            }
            run(instrument, median(instrument), MarkKind.TIMED, NewOrder.ABSENT);
            // Where the house has met a band, the orders must follow the new phase before a command sees them.
            if (instrument.isCall()) {
                cascades.afterCommand();
            }
        }
        due.clear();
    }

    public Problem index(Instrument instrument, long price) {
        ClearedInstrument cleared = instrument.cleared();
        if (!isPerpetual(cleared)) {
            return NO_PERPETUAL;
        }
        Problem problem = cleared.hasMark() ? checkPrice(instrument, price) : NO_PRICE;
        if (problem == null) {
            cleared.index(cleared.ticks(price));
            events.indexSet(cleared);
        }
        return problem;
    }

    private static boolean isPerpetual(ClearedInstrument cleared) {
        return cleared.contract().terms().kind() == ClearingKind.PERPETUAL;
    }

    /** Funding at a rate, or by mark and index where that is absent. */
    public Problem fund(Instrument instrument, long rate) {
        ClearedInstrument cleared = instrument.cleared();
        if (!isPerpetual(cleared)) {
            return NO_PERPETUAL;
        }
        if (instrument.isCall()) {
            return WRONG_PHASE;
        }
        if (!cleared.hasMark() || rate == NewOrder.ABSENT && cleared.prices().index == ClearedInstrument.NO_TICKS) {
            return NO_PRICE;
        }
        run(instrument, cleared.prices().mark, MarkKind.FUNDING, rate);
        return null;
    }

    private void run(Instrument instrument, long ticks, MarkKind kind, long rate) {
        ClearedInstrument cleared = instrument.cleared();
        settlement.begin(cleared, ticks, kind, rate);
        settlement.settle(cleared);
        distressed.countLosses(instrument);
        settlement.closeOut(cleared, distressed.closed, distressed.called);
        count++;
        closeOuts += distressed.closed.cardinality();
        distressed.cancel(instrument);
        if (cleared.house().lots().signum() != 0
                && instrument.phase() == TradingPhase.CONTINUOUS
                && !instrument.hasDueOrders()) {
            tradeForHouse(instrument);
        }
    }

    private void tradeForHouse(Instrument instrument) {
        ClearedInstrument cleared = instrument.cleared();
        Contract contract = cleared.contract();
        ClearingTerms terms = contract.terms();
        boolean isBuy = cleared.house().lots().signum() < 0;
        long mark = cleared.prices().mark;
        long lotSize = contract.units().lotSize();
        int rangePpm = terms.houseRangePpm() == ClearingTerms.ABSENT
                ? terms.tiers().get(0).maintenancePpm()
                : terms.houseRangePpm();
        long range =
                scratch.set(mark).multiply(rangePpm).divide(Contract.MILLION).saturated();
        NewOrder order = houseOrders[isBuy ? 0 : 1];
        order.accountId = Contract.HOUSE;
        order.instrumentId = instrument.id();
        order.clOrdId = live.ids().next();
        order.kind(OrdType.LIMIT, TimeInForce.IOC);
        order.price = cleared.price(isBuy ? mark + Math.min(range, contract.mostTicks() - mark) : mark - range);
        order.quantity =
                Math.min(scratch.set(cleared.house().lots()).abs().saturated(), Long.MAX_VALUE / lotSize) * lotSize;
        frequent.enter(order, instrument);
    }

    /** Settles a derivative at its final price, and closes it for ever. */
    public Problem expire(Instrument instrument, long price) {
        Problem problem = checkPrice(instrument, price);
        if (problem != null) {
            return problem;
        }
        ClearedInstrument cleared = instrument.cleared();
        distressed.cancelAll(instrument);
        settlement.begin(cleared, cleared.ticks(price), MarkKind.FINAL, NewOrder.ABSENT);
        settlement.settle(cleared);
        settlement.expire(cleared);
        count++;
        if (instrument.calendar() != null) {
            calendars.follow(instrument, "");
        }
        if (instrument.phase() != TradingPhase.CLOSED) {
            phases.override(instrument, TradingPhase.CLOSED);
        }
        return null;
    }
}
