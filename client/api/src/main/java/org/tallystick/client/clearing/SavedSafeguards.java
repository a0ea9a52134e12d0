package org.tallystick.client.clearing;

import java.util.ArrayList;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.MarginTerms;

/**
 * What version 4 of the rules adds to a saved ledger: the time, each derivative's parameters and safeguards, and
 * reduce-only orders.
 */
final class SavedSafeguards {
    /** Ends each list. A released reader that saves the state again keeps only the last number, which is this one. */
    private static final long END = 0;

    private static final long FORMAT = 1;

    /** Stands for {@link Long#MIN_VALUE}, which released readers reject. */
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
        return out.add(END).build().map(number -> Math.max(ABSENT, number)).toArray();
    }

    static void read(LedgerState state, LongStream numbers) {
        PrimitiveIterator.OfLong in = numbers.map(number -> number == ABSENT ? Long.MIN_VALUE : number)
                .iterator();
        state.hasSafeguards |= in.hasNext();
        if (!in.hasNext() || in.nextLong() != FORMAT) {
            // A release that does not know version 4 has saved it.
            state.isComplete &= !state.hasSafeguards
                    || state.instruments.values().stream()
                            .noneMatch(each -> each.contract.terms().isDerivative());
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
    }
}
