package org.tallystick.engine.reference;

import static java.math.BigInteger.ZERO;
import static org.tallystick.engine.reference.ReferenceChecks.blameIf;
import static org.tallystick.engine.reference.ReferenceChecks.refuseIf;
import static org.tallystick.engine.reference.ReferenceContract.big;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.Objects;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;

/** Marks, index prices, funding and final prices: what starts a run, by sections 7 and 8 of {@code docs/clearing.md}. */
record ReferenceMarks(ReferenceMarket market) {
    private static final long WHOLE_RATE = 1_000_000_000;
    private static final long MILLISECOND_NS = 1_000_000;

    /** So many nanoseconds have passed since the last transaction. */
    void pass(long timeNs) {
        for (ReferenceInstrument instrument : market.instruments.values()) {
            ReferenceContract contract = instrument.contract;
            if (contract != null && contract.index != null && instrument.phase == TradingPhase.CONTINUOUS) {
                contract.difference = contract.difference.add(
                        big(contract.mark - contract.index).multiply(big(timeNs)));
            }
        }
    }

    void takeTimedMarks() {
        for (ReferenceInstrument instrument : market.instruments.values()) {
            ReferenceContract contract = instrument.contract;
            if (contract != null
                    && contract.terms.has("markIntervalMs")
                    && contract.mark != null
                    && instrument.phase == TradingPhase.CONTINUOUS
                    && !instrument.dueOrdersLeft
                    && market.nowNs - contract.lastRunNs >= contract.terms.number("markIntervalMs") * MILLISECOND_NS) {
                new ReferenceRun(market, instrument, MarkKind.TIMED).run(median(instrument), null, ZERO);
                if (instrument.isCall()) {
                    new ReferenceSettling(market, false).settle();
                }
            }
        }
    }

    private static long median(ReferenceInstrument instrument) {
        long mark = instrument.contract.mark;
        long[] prices = {
            instrument.buys.isEmpty() ? mark : instrument.buys.firstKey(),
            instrument.sells.isEmpty() ? mark : instrument.sells.firstKey(),
            Objects.requireNonNullElse(instrument.contract.lastPrice, mark)
        };
        Arrays.sort(prices);
        return prices[1];
    }

    private ReferenceInstrument derivative(Fields command, boolean mustBePerpetual) {
        ReferenceInstrument instrument = ReferenceChecks.instrument(market, command);
        blameIf(
                !instrument.isDerivative() || mustBePerpetual && instrument.contract.kind != ClearingKind.PERPETUAL,
                RejectReason.UNSUPPORTED,
                "instrumentId");
        return instrument;
    }

    private static long price(ReferenceInstrument instrument, Fields command) {
        long price = command.number("price");
        blameIf(price <= 0, RejectReason.PRICE_NOT_POSITIVE, "price");
        blameIf(price % instrument.tick != 0, RejectReason.PRICE_OFF_TICK, "price", instrument.tick);
        return price;
    }

    void mark(Fields command) {
        ReferenceInstrument instrument = derivative(command, false);
        if (command.has("price")) {
            refuseIf(instrument.contract.mark != null && instrument.isCall(), RejectReason.NOT_ALLOWED_IN_PHASE);
            new ReferenceRun(market, instrument, MarkKind.GIVEN).run(price(instrument, command), null, ZERO);
        } else {
            refuseIf(instrument.phase != TradingPhase.CONTINUOUS, RejectReason.NOT_ALLOWED_IN_PHASE);
            refuseIf(instrument.contract.mark == null, RejectReason.NO_REFERENCE_PRICE);
            refuseIf(instrument.dueOrdersLeft, RejectReason.WORK_PENDING);
            new ReferenceRun(market, instrument, MarkKind.COMPUTED).run(median(instrument), null, ZERO);
        }
    }

    void index(Fields command) {
        ReferenceInstrument instrument = derivative(command, true);
        ReferenceContract contract = instrument.contract;
        refuseIf(contract.mark == null, RejectReason.NO_REFERENCE_PRICE);
        long price = price(instrument, command);
        if (contract.index == null) {
            contract.periodStartNs = market.nowNs;
        }
        contract.index = price;
        market.tell(command.renamed("IndexSet"));
    }

    void fund(Fields command) {
        ReferenceInstrument instrument = derivative(command, true);
        ReferenceContract contract = instrument.contract;
        Long rate = command.number("rate");
        refuseIf(instrument.isCall(), RejectReason.NOT_ALLOWED_IN_PHASE);
        refuseIf(contract.mark == null || rate == null && contract.index == null, RejectReason.NO_REFERENCE_PRICE);
        BigInteger lot = big(instrument.lot);
        BigInteger perLot = rate == null
                ? contract.value(lot.multiply(contract.difference), 1)
                        .divide(big(Math.max(1, market.nowNs - contract.periodStartNs)))
                : contract.value(lot, contract.mark).multiply(big(rate)).divide(big(WHOLE_RATE));
        if (rate == null && perLot.signum() != 0) {
            market.note(RareCase.FUNDING_COMPUTED);
        }
        contract.periodStartNs = market.nowNs;
        contract.difference = ZERO;
        new ReferenceRun(market, instrument, MarkKind.FUNDING).run(contract.mark, rate, perLot);
    }

    void expire(Fields command) {
        ReferenceInstrument instrument = derivative(command, false);
        new ReferenceRun(market, instrument, MarkKind.FINAL).expire(price(instrument, command));
    }
}
