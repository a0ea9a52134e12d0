package org.tallystick.flow.paper;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.imports.internal.ContractKind;

/** Rejects the instruments of a flow if the money of paper accounts would be wrong. */
final class MoneyCheck {
    private static final int MAX_SHOWN = 10;

    /** A pair such as {@code ETHBTC} or {@code BTC-EUR}. All kinds of dollars count as one. A stock's symbol is shorter. */
    private static final Pattern PAIR = Pattern.compile(
            "(?i)(?:\\w{3,}?|\\w+[-_/])(USD|EUR|GBP|JPY|CHF|CAD|AUD|TRY|BRL|KRW|BTC|ETH|BNB)(?:(?<=USD)[TC])?([-_:@].*)?");

    private MoneyCheck() {}

    /** Throws with each cause and its remedy. Without cash, only a backtest adds up profits and pays funding. */
    static void check(Instruments instruments, boolean hasCash, boolean isBacktest) throws IOException {
        List<String> doubts = new ArrayList<>(ContractKind.doubts(instruments));
        if (hasCash || isBacktest) {
            findMixedCurrencies(instruments, doubts);
        } else {
            IntStream.range(0, instruments.count())
                    .filter(instruments::isRecordedPerpetual)
                    .findFirst()
                    .ifPresent(
                            index -> doubts.add(
                                    instruments.get(index).symbol()
                                            + " is a recorded perpetual, and paper accounts pay its funding only with money: give --cash"));
        }
        if (!doubts.isEmpty()) {
            throw new IOException(String.join(". Also: ", doubts.subList(0, Math.min(doubts.size(), MAX_SHOWN))));
        }
    }

    /** Finds two pairs whose profits would be added up, although their symbols name different currencies. */
    private static void findMixedCurrencies(Instruments instruments, List<String> doubts) {
        // The first pair of each counted currency stands for the others.
        List<Pair> seen = new ArrayList<>();
        for (InstrumentSpec spec : instruments.hasAssets() ? List.<InstrumentSpec>of() : instruments.all()) {
            Matcher name = PAIR.matcher(spec.symbol());
            if (name.matches()) {
                Pair pair = new Pair(spec.symbol(), name.group(1), spec.currency());
                Pair other = seen.stream()
                        .filter(pair::isAddedTo)
                        .filter(each -> !pair.hasQuoteOf(each))
                        .findFirst()
                        .orElse(null);
                if (other != null) {
                    doubts.add(other.symbol + " and " + pair.symbol + " are priced in different currencies, so their"
                            + " profits cannot be added: import them with --currency SYMBOL=CODE for each, or fill in"
                            + " the column currency of the instruments file");
                    return;
                }
                if (seen.stream().noneMatch(each -> each.counted.equals(pair.counted))) {
                    seen.add(pair);
                }
            }
        }
    }

    /** The currency that a symbol names, and the one that its profit is counted in; an empty one counts in any. */
    private record Pair(String symbol, String quote, String counted) {
        boolean isAddedTo(Pair other) {
            return counted.isEmpty() || other.counted.isEmpty() || counted.equals(other.counted);
        }

        boolean hasQuoteOf(Pair other) {
            return quote.equalsIgnoreCase(other.quote);
        }
    }
}
