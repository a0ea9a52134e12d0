package org.tallystick.perf;

import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.Instruments;

/** Makes the books of a contender. It is public because it is called across class loaders. */
public final class BookFactory {
    private BookFactory() {}

    /** Returns what makes an empty book for these operations, each time that it is asked. */
    public static Supplier<BenchedBook> of(Contender contender, BookOperations operations, BookTerms terms) {
        BenchFunding funding = funding(contender, operations, terms.accounts());
        return switch (contender) {
            case MARKET, CLEARED_MARKET, MARKET_3, PERPETUAL_MARKET ->
                () -> new MarketBook(terms.instruments(), terms.tickSize(), terms.lotSize(), funding);
            case ENGINE, CLEARED_ENGINE, ENGINE_3, PERPETUAL_ENGINE, MMP_ENGINE, PLAIN_ENGINE -> {
                WholeEngine.CommandTape tape = new WholeEngine.CommandTape(
                        instruments(terms),
                        operations,
                        terms.isProtected() && contender != Contender.PLAIN_ENGINE,
                        contender == Contender.MMP_ENGINE,
                        funding,
                        terms.bundleSize());
                yield () -> new WholeEngine(tape);
            }
            case PEER -> () -> new ExchangeCoreBook(terms.instruments());
        };
    }

    private static Instruments instruments(BookTerms terms) {
        return new Instruments(IntStream.rangeClosed(1, terms.instruments())
                .mapToObj(id -> InstrumentSpec.of(
                        "BENCH" + id, terms.priceDecimals(), terms.tickSize(), terms.qtyDecimals(), terms.lotSize()))
                .toList());
    }

    private static BenchFunding funding(Contender contender, BookOperations operations, int accounts) {
        if (Contender.PERPETUAL.contains(contender)) {
            int lastBid = operations.buildCount() - 1;
            while (operations.kind(lastBid) != BookOperations.BUY) {
                lastBid--;
            }
            int version = contender.base() == Contender.PEER ? 3 : MessageLimits.MAX_RULES_VERSION;
            return new BenchFunding(accounts, ClearingKind.PERPETUAL, version, operations.price(lastBid));
        }
        return new BenchFunding(
                accounts, contender == Contender.CLEARED_MARKET || contender == Contender.CLEARED_ENGINE);
    }
}
