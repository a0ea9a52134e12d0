package org.tallystick.engine.market;

import java.util.Arrays;
import java.util.function.IntConsumer;
import org.agrona.collections.IntArrayList;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OutsidePrice;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.book.OrderTerms;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.index.RadixOrder;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.ledger.ContractRules;
import org.tallystick.engine.request.Amendment;
import org.tallystick.engine.request.InstrumentDefinition;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.Problem;

/** Amends and delists instruments, as {@code docs/operating/changes.md} specifies. A method that rejects returns the problem, otherwise null. */
public final class Listings {
    private static final String PRICE = "price";

    private final LiveOrders live;
    private final Orders orders;
    private final ListedInstruments instruments;
    private final Cancellations cancellations;
    private final SettlementCycles cycles;
    private final PendingWork work;
    private final Timetable timetable;
    private final MarketEvents events;
    private IntConsumer beforeDelisting = instrumentId -> {};

    Listings(
            LiveOrders live,
            Cancellations cancellations,
            SettlementCycles cycles,
            PendingWork work,
            Timetable timetable,
            MarketEvents events) {
        this.live = live;
        this.cancellations = cancellations;
        this.cycles = cycles;
        this.work = work;
        this.timetable = timetable;
        this.events = events;
        orders = live.orders();
        instruments = live.instruments();
    }

    /** For state outside the market that names an instrument. */
    public void beforeDelisting(IntConsumer listener) {
        beforeDelisting = listener;
    }

    /** The instrument has not expired. */
    public Problem amend(Instrument instrument, Amendment amendment) {
        if (live.isMoneyHeld(instrument)) {
            return Problem.of(RejectReason.MONEY_HELD);
        }
        if (instrument.unfinishedUncross() != null || live.uncrosses().hasWaiting(instrument)) {
            return Problem.of(RejectReason.WORK_PENDING);
        }
        InstrumentDefinition old = instrument.definition();
        InstrumentDefinition next = amendment.applyTo(old);
        Problem problem = check(instrument, amendment, next);
        if (problem != null) {
            return problem;
        }
        if (!next.symbol().equals(old.symbol())) {
            freeSymbol(next.symbol());
        }
        ClearedInstrument cleared = instrument.cleared();
        Contract contract = cleared == null ? null : ContractRules.amended(cleared, next, amendment);
        boolean changesUnits = next.tickSize() != old.tickSize() || next.lotSize() != old.lotSize();
        boolean changesHolds = cleared != null && !cleared.isDerivative() && !contract.equals(cleared.contract());
        int[] byAge = changesUnits || changesHolds || next.maxQty() < old.maxQty() ? byAge(instrument) : new int[0];
        TickChange tickChange = new TickChange(live, instrument, next.tickSize());
        forEachLive(byAge, order -> {
            if (!tickChange.keeps(order) || !fitsSizes(order, old, next)) {
                cancellations.links().withdrawKeepingStop(order, CancelReason.AMENDED);
            }
        });
        if (changesHolds) {
            live.holds()
                    .cancelUnfunded(
                            cleared,
                            contract,
                            byAge,
                            order -> cancellations.withdraw(order, CancelReason.INSUFFICIENT_FUNDS));
        }
        instruments.redefine(instrument, next);
        if (cleared != null) {
            cleared.amend(next, contract);
        }
        events.instrumentAmended(instrument, old.symbol());
        if (next.tickSize() != old.tickSize()) {
            rebuildBook(instrument, () -> forEachLive(byAge, order -> round(order, tickChange)));
            rebuildProtection(instrument);
        }
        if (changesHolds) {
            forEachLive(byAge, order -> live.recount(instrument, order));
        } else if (changesUnits && instrument.isDerivative()) {
            forEachLive(byAge, order -> live.counted().convert(cleared, order));
            cycles.applyTerms(instrument);
        }
        return null;
    }

    private Problem check(Instrument instrument, Amendment amendment, InstrumentDefinition next) {
        if (amendment.equals(Amendment.ofSymbol(""))) {
            return Problem.of(RejectReason.MISSING_FIELD);
        }
        if (!next.symbol().equals(instrument.symbol()) && instruments.isTaken(next.symbol())) {
            return new Problem(RejectReason.DUPLICATE_ID, "newSymbol");
        }
        Problem problem = ListedInstruments.checkSizes(next);
        if (problem == null && instrument.cleared() != null) {
            problem = ContractRules.checkAmendment(
                    instrument.cleared(), next, amendment, live.ledger().assets());
        } else if (problem == null && amendment.statedFee() != null) {
            problem = new Problem(RejectReason.FIELD_NOT_ALLOWED, amendment.statedFee());
        }
        return problem == null ? checkOrderCount(instrument) : problem;
    }

    private static Problem checkOrderCount(Instrument instrument) {
        int waiting =
                instrument.special() == null ? 0 : instrument.special().waiting.orderCount();
        return instrument.book().orderCount() + waiting > MessageLimits.MAX_AMENDED_ORDERS
                ? Problem.of(RejectReason.BOUND_REACHED)
                : null;
    }

    private boolean fitsSizes(int order, InstrumentDefinition old, InstrumentDefinition next) {
        OrderTerms terms = orders.terms();
        long lot = next.lotSize();
        return divides(lot, orders.leavesQty(order))
                && divides(lot, orders.cumQty(order))
                && divides(lot, terms.get(order, Term.DISPLAY_QTY))
                && divides(lot, terms.get(order, Term.DISPLAYED_QTY))
                && divides(lot, terms.get(order, Term.MIN_QTY))
                && (next.maxQty() >= old.maxQty() || orders.leavesQty(order) + orders.cumQty(order) <= next.maxQty());
    }

    private static boolean divides(long unit, long value) {
        return value == NewOrder.ABSENT || value % unit == 0;
    }

    private void round(int order, TickChange tickChange) {
        if (tickChange.round(order)) {
            live.limits().changed(order, orders.leavesQty(order));
            events.orderRestated(order, orders.leavesQty(order), RestateReason.AMENDED);
        }
    }

    /** Levels are ranked in ticks. The orders return in their old sequence, so pending work need not know. */
    private void rebuildBook(Instrument instrument, Runnable whileEmpty) {
        int[] all = byPriority(instrument);
        for (int order : all) {
            if (orders.terms().standing(order) == Standing.ACTIVE) {
                instrument.book().remove(order);
            } else {
                instrument.special().waiting.remove(order);
            }
        }
        instrument.book().reset(instrument.definition().tickSize());
        if (instrument.special() != null) {
            instrument.special().waiting.reset(instrument.definition().tickSize());
            instrument.special().trailAnew();
        }
        whileEmpty.run();
        forEachLive(all, order -> live.rest(instrument, order));
        instrument.touched();
    }

    private void rebuildProtection(Instrument instrument) {
        PriceProtection old = instrument.protection();
        if (old != null) {
            InstrumentDefinition next = instrument.definition();
            instrument.unprotect();
            instrument.openProtection().set(old.settings());
            instrument
                    .protection()
                    .references(next.nearestPrice(old.reference()), next.nearestPrice(old.staticReference()));
            instrument.protection().anchored(old.isAnchored());
            events.protectionSet(instrument, instrument.protection());
            cycles.references().onProtection(instrument);
        }
    }

    /** The final price may be absent. */
    public Problem delist(Instrument instrument, long finalPrice) {
        if (live.isMoneyHeld(instrument)) {
            return Problem.of(RejectReason.MONEY_HELD);
        }
        ClearedInstrument cleared = instrument.cleared();
        boolean settles = instrument.isDerivative() && !cleared.prices().isExpired;
        Problem problem = checkOrderCount(instrument);
        if (problem == null && finalPrice != NewOrder.ABSENT) {
            problem = settles
                    ? cycles.guard(instrument, OutsidePrice.FINAL, finalPrice)
                    : new Problem(RejectReason.FIELD_NOT_ALLOWED, PRICE);
        } else if (problem == null
                && settles
                && ContractRules.hasPosition(cleared, quantity -> quantity.signum() != 0)) {
            problem = new Problem(RejectReason.OPEN_POSITIONS, PRICE);
        }
        if (problem != null) {
            return problem;
        }
        forEachLive(byAge(instrument), order -> cancellations.withdraw(order, CancelReason.DELISTED));
        if (settles && (finalPrice != NewOrder.ABSENT || cleared.hasMark())) {
            // Flat accounts may have unsettled amounts, which are the same at any price.
            cycles.expireAt(
                    instrument, finalPrice == NewOrder.ABSENT ? cleared.price(cleared.prices().mark) : finalPrice);
        }
        remove(instrument);
        return null;
    }

    private void remove(Instrument instrument) {
        cycles.close(instrument);
        beforeDelisting.accept(instrument.id());
        if (instrument.cleared() != null) {
            live.ledger().remove(instrument.cleared());
        }
        rebuildBook(instrument, () -> {});
        work.forget(instrument);
        timetable.forget(instrument);
        live.expiries().forget(instrument);
        live.quotas().forget(instrument);
        live.limits().forgetInstrument(instrument.id());
        live.makers().forgetInstrument(instrument.id());
        instruments.remove(instrument);
        events.instrumentDelisted(instrument);
    }

    /** Delists expired derivatives for a definition that has passed its checks. */
    void makeRoom(String symbol) {
        freeSymbol(symbol);
        shrinkTo(instruments.ids().capacity() - 1);
        // Older tools choose the lowest id that is not listed, so no id is retired until one has to be.
        while (!instruments.ids().retired().isEmpty()
                && instruments.expired().size() > MessageLimits.MAX_EXPIRED_LISTED) {
            remove(instruments.expired().first());
        }
    }

    void bound(int maxInstruments) {
        shrinkTo(maxInstruments);
        instruments.ids().capacity(maxInstruments);
    }

    private void shrinkTo(int count) {
        while (instruments.ids().count() > count) {
            remove(instruments.expired().first());
        }
    }

    private void freeSymbol(String symbol) {
        if (instruments.find(symbol) != null) {
            remove(instruments.find(symbol));
        }
    }

    private static int[] byPriority(Instrument instrument) {
        IntArrayList all = new IntArrayList();
        instrument.sides().forEach(side -> side.forEachOrder(all::addInt));
        return all.toIntArray();
    }

    private int[] byAge(Instrument instrument) {
        int[] all = byPriority(instrument);
        long[] ids = new long[all.length];
        Arrays.setAll(ids, i -> orders.orderId(all[i]));
        int[] sorted = RadixOrder.sort(ids);
        Arrays.setAll(sorted, i -> all[sorted[i]]);
        return sorted;
    }

    /** The end of one order may end another. */
    private void forEachLive(int[] handles, IntConsumer visitor) {
        for (int order : handles) {
            if (orders.isLive(order)) {
                visitor.accept(order);
            }
        }
    }
}
