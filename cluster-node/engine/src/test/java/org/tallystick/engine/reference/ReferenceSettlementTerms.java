package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceChecks.blameIf;
import static org.tallystick.engine.reference.ReferenceContract.MILLION;

import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.RejectReason;

/** The liquidation fee, the funding terms and the basis: section 2 of {@code docs/reference/clearing.md}. */
record ReferenceSettlementTerms(ReferenceMarket market) {
    static final String FEE = "liquidationFeePpm";
    static final String PERIOD = "fundingPeriodMs";
    static final String INTERVAL = "fundingIntervalMs";
    static final String BASIS = "basisPpm";

    private static final long USUAL_FEE_PPM = 5_000;
    private static final long SECOND_MS = 1_000;
    private static final long USUAL_PERIOD_MS = 8 * 3_600 * SECOND_MS;

    void begin(ReferenceInstrument derivative) {
        ReferenceContract contract = derivative.contract;
        set(
                derivative,
                contract.settlementTerms
                        .with(FEE, USUAL_FEE_PPM)
                        .with(PERIOD, contract.kind == ClearingKind.PERPETUAL ? USUAL_PERIOD_MS : null));
    }

    void setFee(Fields command) {
        ReferenceInstrument derivative = market.marks.derivative(command, false);
        Fields old = derivative.contract.settlementTerms;
        checkRange(command, FEE, 0, derivative.contract.safeguards.rangePpm());
        market.noteIf(!old.has(FEE), RareCase.FIRST_FEE_AFTER_UPGRADE);
        set(derivative, old.with(FEE, command.number(FEE, USUAL_FEE_PPM)));
    }

    void setFunding(Fields command) {
        ReferenceInstrument perpetual = market.marks.derivative(command, true);
        Fields old = perpetual.contract.settlementTerms;
        long intervalMs = command.number(INTERVAL, old.number(INTERVAL, 0));
        checkRange(command, PERIOD, SECOND_MS, Long.MAX_VALUE);
        if (intervalMs != 0) {
            checkRange(command, INTERVAL, SECOND_MS, Long.MAX_VALUE);
        }
        market.noteIf(!old.has(PERIOD), RareCase.FIRST_PERIOD_AFTER_UPGRADE);
        set(
                perpetual,
                old.with(PERIOD, command.number(PERIOD, old.number(PERIOD, USUAL_PERIOD_MS)))
                        .with(INTERVAL, intervalMs == 0 ? null : intervalMs));
        if (intervalMs != old.number(INTERVAL, 0)) {
            market.funding.schedule(perpetual.contract);
        }
    }

    void setBasis(Fields command) {
        ReferenceInstrument future = market.marks.derivative(command, false);
        blameIf(future.contract.kind == ClearingKind.PERPETUAL, RejectReason.UNSUPPORTED, "instrumentId");
        checkRange(command, "maxBasisPpm", 0, MILLION / 2);
        long most = command.number("maxBasisPpm", MILLION / 10);
        checkRange(command, BASIS, -most, most);
        set(
                future,
                future.contract.settlementTerms.with(BASIS, command.number(BASIS) == 0 ? null : command.number(BASIS)));
    }

    private static void checkRange(Fields command, String field, long least, long most) {
        long value = command.number(field, least);
        blameIf(value < least || value > most, RejectReason.BAD_VALUE, field, value < least ? least : most);
    }

    private void set(ReferenceInstrument derivative, Fields terms) {
        derivative.contract.settlementTerms = terms;
        market.tell(terms.with("instrumentId", derivative.id));
    }
}
