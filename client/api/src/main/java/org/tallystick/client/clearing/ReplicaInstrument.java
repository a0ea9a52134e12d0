package org.tallystick.client.clearing;

import java.math.BigDecimal;
import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.clearing.MarginTerms;

/** A cleared instrument as the events tell it, with its positions. */
final class ReplicaInstrument {
    static final long ABSENT = Long.MIN_VALUE;

    final int id;
    final String symbol;
    final ReplicaSafeguards safeguards = new ReplicaSafeguards();
    final Asset quote;
    final Int2ObjectHashMap<ReplicaPosition> positions = new Int2ObjectHashMap<>();

    Contract contract;

    // As messages have them.
    long mark = ABSENT;
    long index = ABSENT;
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
                        : Safeguards.NONE);
    }

    private static int lower(int ownPpm, int usualPpm) {
        return ownPpm == ClearingTerms.ABSENT ? usualPpm : Math.min(ownPpm, usualPpm);
    }
}
