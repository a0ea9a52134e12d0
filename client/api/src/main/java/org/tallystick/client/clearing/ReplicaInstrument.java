package org.tallystick.client.clearing;

import java.math.BigDecimal;
import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.events.InstrumentAmendedDecoder;

/** A cleared instrument as the events describe it, with its positions. */
final class ReplicaInstrument {
    static final long ABSENT = Long.MIN_VALUE;

    final int id;

    final ReplicaSafeguards safeguards = new ReplicaSafeguards();
    final Asset quote;
    final Int2ObjectHashMap<ReplicaPosition> positions = new Int2ObjectHashMap<>();
    final ExactNumber longLots = new ExactNumber();

    String symbol;
    Contract contract;
    SettlementTerms settlementTerms = SettlementTerms.NONE;

    // As messages have them.
    long mark = ABSENT;
    long index = ABSENT;
    long nextFundingNs = ABSENT;
    long nextFundingRate = ABSENT;
    long pool;
    boolean isExpired;

    private final Asset base;

    ReplicaInstrument(int id, String symbol, Contract contract, Asset quote, Asset base) {
        this.id = id;
        this.symbol = symbol;
        this.contract = contract;
        this.quote = quote;
        this.base = base;
    }

    void replace(MarginTerms terms) {
        contract = new Contract(terms.applyTo(contract.terms()), contract.units());
        safeguards.maxPriceAgeMs = terms.maxPriceAgeMs();
    }

    /** Its positions and orders fit the new units. Absent fees stay. */
    void amend(InstrumentAmendedDecoder event) {
        Contract.Units old = contract.units();
        symbol = event.symbol();
        contract = new Contract(
                contract.terms(),
                new Contract.Units(
                        event.tickSize(),
                        event.lotSize(),
                        old.priceDecimals(),
                        old.qtyDecimals(),
                        old.quoteDecimals(),
                        old.baseDecimals()));
        if (event.takerFeePpm() != ClearingTerms.ABSENT) {
            setFees(event.makerFeePpm(), event.takerFeePpm());
        }
        mark = event.markPrice();
        index = event.indexPrice();
        safeguards.onRounded(event.anchorPrice(), event.heldPrice());
        longLots.multiply(old.lotSize()).divide(lotSize());
        positions.values().forEach(position -> position.convertFrom(old));
    }

    void setFees(int makerFeePpm, int takerFeePpm) {
        contract = new Contract(contract.terms().withFees(makerFeePpm, takerFeePpm), contract.units());
    }

    void forecast(long timeNs, long rate) {
        nextFundingNs = timeNs;
        nextFundingRate = rate;
    }

    long indexWithBasis() {
        return contract.anchor(index / tickSize(), settlementTerms.basisPpm()) * tickSize();
    }

    long tickSize() {
        return contract.units().tickSize();
    }

    long lotSize() {
        return contract.units().lotSize();
    }

    long markTicks() {
        return mark / tickSize();
    }

    BigDecimal quantity(ExactNumber lots) {
        return new BigDecimal(
                new ExactNumber().set(lots).multiply(lotSize()).toBigInteger(),
                contract.units().qtyDecimals());
    }

    /** A rate that is {@link ClearingTerms#ABSENT} is the instrument's. */
    ClearedInstrument figures(int ownMakerFeePpm, int ownTakerFeePpm, boolean hasSafeguards, long timeNs) {
        return new ClearedInstrument(
                id,
                symbol,
                contract,
                quote,
                base,
                ClearedInstrument.price(contract, mark),
                ClearedInstrument.price(contract, index),
                quote.amount(pool),
                lower(ownMakerFeePpm, contract.terms().makerFeePpm()),
                lower(ownTakerFeePpm, contract.terms().takerFeePpm()),
                isExpired,
                hasSafeguards && contract.terms().isDerivative()
                        ? safeguards.figures(contract, quote, isExpired, timeNs)
                        : Safeguards.NONE,
                settlementTerms,
                NextFunding.of(nextFundingNs, nextFundingRate));
    }

    private static int lower(int ownPpm, int usualPpm) {
        return ownPpm == ClearingTerms.ABSENT ? usualPpm : Math.min(ownPpm, usualPpm);
    }
}
