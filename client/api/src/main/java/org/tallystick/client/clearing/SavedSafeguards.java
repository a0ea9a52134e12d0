package org.tallystick.client.clearing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.clearing.SettlementTerms;

/**
 * What version 4 of the rules adds to a saved ledger: the time, each derivative's parameters and safeguards, and
 * reduce-only orders. The settlement terms and debts of version 5 follow.
 */
final class SavedSafeguards {
    /** Ends each list. */
    private static final long END = 0;

    private static final long FORMAT = 1;

    /** Follows the debts under version 6 of the rules. */
    private static final long MEASURED_LOCKS = 1;

    /** The version of the rules that {@link #MEASURED_LOCKS} stands for. Any later version follows that number. */
    private static final int MEASURED_SINCE = 6;

    /** Stands for {@link Long#MIN_VALUE} in the saved form. */
    private static final long ABSENT = Long.MIN_VALUE + 1;

    private SavedSafeguards() {}

    static long[] write(LedgerState state, boolean isWhole, Predicate<Integer> isOwn) {
        if (!state.hasSafeguards) {
            return new long[0];
        }
        LongStream.Builder out = LongStream.builder().add(FORMAT).add(state.timeNs);
        for (int instrumentId : new TreeSet<>(state.instruments.keySet())) {
            ReplicaInstrument instrument = state.instruments.get(instrumentId);
            ClearingTerms terms = instrument.contract.terms();
            if (terms.isDerivative()) {
                out.add(instrumentId).add(terms.tiers().size());
                terms.tiers()
                        .forEach(tier ->
                                out.add(tier.fromValue()).add(tier.initialPpm()).add(tier.maintenancePpm()));
                out.add(terms.houseRangePpm()).add(instrument.safeguards.maxPriceAgeMs);
                instrument.safeguards.write(out, isWhole);
            }
        }
        out.add(END);
        state.orders.values().stream()
                .filter(order -> order.isReduceOnly && isOwn.test(order.position.account.id))
                .mapToLong(order -> order.orderId)
                .sorted()
                .forEach(out);
        out.add(END);
        if (state.isFair) {
            writeSettlement(state, out, isOwn);
        }
        return out.build().map(number -> Math.max(ABSENT, number)).toArray();
    }

    private static void writeSettlement(LedgerState state, LongStream.Builder out, Predicate<Integer> isOwn) {
        for (int instrumentId : new TreeSet<>(state.instruments.keySet())) {
            ReplicaInstrument instrument = state.instruments.get(instrumentId);
            if (instrument.contract.terms().isDerivative()) {
                SettlementTerms terms = instrument.settlementTerms;
                out.add(instrumentId).add(terms.liquidationFeePpm());
                out.add(terms.fundingPeriodMs()).add(terms.fundingIntervalMs()).add(terms.basisPpm());
                out.add(instrument.nextFundingNs).add(instrument.nextFundingRate);
                out.add(instrument.safeguards.holdsFinalPrice() ? 1 : 0);
            }
        }
        out.add(END);
        state.accounts.values().stream()
                .filter(account -> !account.debts.isEmpty() && isOwn.test(account.id))
                .sorted(Comparator.comparingInt(account -> account.id))
                .forEach(account -> account.debts.forEach(
                        (assetId, debt) -> out.add(account.id).add(assetId).add(debt)));
        out.add(END);
        if (state.rules.has(Rules.Feature.MEASURED_GUARDS)) {
            out.add(MEASURED_LOCKS);
            if (state.rules.has(Rules.Feature.ORDER_FEES)) {
                out.add(state.rules.version());
            }
            out.add(END);
        }
    }

    static void read(LedgerState state, LongStream numbers) {
        PrimitiveIterator.OfLong in = numbers.map(number -> number == ABSENT ? Long.MIN_VALUE : number)
                .iterator();
        state.hasSafeguards |= in.hasNext();
        if (!in.hasNext() || in.nextLong() != FORMAT) {
            // A release that does not know version 4 has saved it.
            state.isComplete &= !state.hasSafeguards || !hasDerivatives(state);
            return;
        }
        state.timeNs = in.nextLong();
        for (long instrumentId = in.nextLong(); instrumentId != END; instrumentId = in.nextLong()) {
            List<ClearingTerms.Tier> tiers = new ArrayList<>();
            for (long left = in.nextLong(); left > 0; left--) {
                tiers.add(new ClearingTerms.Tier(in.nextLong(), (int) in.nextLong(), (int) in.nextLong()));
            }
            ReplicaInstrument instrument = state.instruments.get((int) instrumentId);
            instrument.replace(new MarginTerms(tiers, (int) in.nextLong(), (int) in.nextLong()));
            instrument.safeguards.read(in);
        }
        for (long orderId = in.nextLong(); orderId != END; orderId = in.nextLong()) {
            state.orders.get(orderId).isReduceOnly = true;
        }
        if (in.hasNext()) {
            readSettlement(state, in);
        } else {
            // Under version 5, a release that does not know it has saved this.
            state.isComplete &= !state.isFair || !hasDerivatives(state);
        }
    }

    private static void readSettlement(LedgerState state, PrimitiveIterator.OfLong in) {
        state.isFair = true;
        for (long instrumentId = in.nextLong(); instrumentId != END; instrumentId = in.nextLong()) {
            ReplicaInstrument instrument = state.instruments.get((int) instrumentId);
            instrument.settlementTerms = new SettlementTerms(
                    (int) in.nextLong(), (int) in.nextLong(), (int) in.nextLong(), (int) in.nextLong());
            instrument.forecast(in.nextLong(), in.nextLong());
            if (in.nextLong() == 1) {
                instrument.safeguards.holdAsFinalPrice();
            }
        }
        for (long accountId = in.nextLong(); accountId != END; accountId = in.nextLong()) {
            state.account((int) accountId).setDebt((int) in.nextLong(), in.nextLong());
        }
        if (in.hasNext() && in.nextLong() == MEASURED_LOCKS) {
            state.follow(Math.max(MEASURED_SINCE, (int) in.nextLong()));
        }
    }

    private static boolean hasDerivatives(LedgerState state) {
        return state.instruments.values().stream()
                .anyMatch(each -> each.contract.terms().isDerivative());
    }
}
