package org.tallystick.flow.imports.crypto;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.imports.JsonLines;
import org.tallystick.flow.imports.internal.SideFile;

/** The symbols that have price levels in an import. It finds the one that a side file means. */
final class BookSymbols {
    private static final int SYMBOLS_SHOWN = 5;
    private static final String PAIR = "[A-Z\\d]{2,}(USD[TC]?|BTC|ETH|BNB|EUR|TRY|BRL|JPY)(_PERP|_\\d{6})?";

    /** Binance's public files have their symbol only in their name. */
    private static final Pattern BINANCE_NAME = Pattern.compile(
            "([A-Z\\d_]+(?=-(fundingRate|\\d+(m|h|d|w|mo))-\\d{4})|" + PAIR + "(?=-(aggT|t)rades-\\d{4}))");

    private static final Pattern PAIR_IN_NAME =
            Pattern.compile("(?<!\\p{Alnum})(" + PAIR + "|[a-z\\d]{2,}usd[tc])(?!\\p{Alnum})");

    /** What venues and ccxt add to base and quote: {@code BTC/USDT:USDT}, {@code BTC-USDT-SWAP}, {@code PF_XBTUSD}. */
    private static final Pattern DECORATION =
            Pattern.compile("^P[FI]_|:[A-Z]+$|[ _-]?(PERPETUAL|PERP|SWAP)$|(?<=USD|USDT|USDC)M$|[^A-Z\\d]");

    private static final Pattern DOLLARS = Pattern.compile("USD[TC]?$");

    final Set<String> symbols;

    /** Whether the user has chosen the symbols, so that a side file may have others. */
    final boolean areChosen;

    final ExchangeSuffix suffix;

    /** Empty for a pair that several books have. */
    private final Map<String, String> byPair = new HashMap<>();

    /** Whether nothing tells the venue's name of the only book, so that the name of a side file cannot contradict it. */
    private final boolean isAnonymous;

    /** {@code unnamedLevels} is the file of levels if its rows have no symbol, else null. */
    BookSymbols(Set<String> symbols, boolean areChosen, ExchangeSuffix suffix, Path unnamedLevels) {
        this.symbols = symbols;
        this.areChosen = areChosen;
        this.suffix = suffix;
        symbols.forEach(symbol -> byPair.merge(pairOf(symbol), symbol, (one, other) -> ""));
        String named = unnamedLevels == null ? null : find(PAIR_IN_NAME, unnamedLevels);
        isAnonymous = unnamedLevels != null && named == null;
        if (named != null && only() != null) {
            byPair.put(pairOf(named), only());
        }
    }

    private static String pairOf(String symbol) {
        return DECORATION
                .matcher(symbol.strip().toUpperCase(Locale.ROOT))
                .replaceAll("")
                .replaceFirst("^XBT", "BTC");
    }

    private static String find(Pattern pattern, Path file) {
        Matcher name = pattern.matcher(String.valueOf(file.getFileName()));
        return (BINANCE_NAME.equals(pattern) ? name.lookingAt() : name.find()) ? name.group(1) : null;
    }

    /** The symbol of the only book; null if there are several. */
    String only() {
        return symbols.size() == 1 ? symbols.iterator().next() : null;
    }

    /** The symbol of the book that a venue's page or ccxt spells like this; the text itself if there is none. */
    String spelled(String text) {
        if (symbols.contains(text)) {
            return text;
        }
        String pair = pairOf(text);
        String symbol = byPair.getOrDefault(
                pair, byPair.getOrDefault(DOLLARS.matcher(pair).replaceFirst(""), ""));
        return symbol.isEmpty() ? text : symbol;
    }

    /**
     * The symbol of a file whose rows have none. That is the one in its name, which may have no book, or else the default.
     * A name that is not Binance's own may be careless, so another symbol in it is only a doubt.
     */
    String ofFile(SideFile file, String byDefault) {
        String certain = find(BINANCE_NAME, file.path);
        String named = certain == null ? find(PAIR_IN_NAME, file.path) : certain;
        if (named == null || isAnonymous || file.isTrusted && only() != null) {
            return byDefault;
        }
        String symbol = spelled(named);
        if (symbols.contains(symbol) || certain != null) {
            return symbol;
        }
        file.doubt(FlowFormatException.NO_ROW, contradiction(named));
        return byDefault;
    }

    String contradiction(String named) {
        return "its name says " + JsonLines.shown(named) + ", but the price levels are of " + this;
    }

    @Override
    public String toString() {
        return JsonLines.shown(symbols.stream().sorted().limit(SYMBOLS_SHOWN).collect(Collectors.joining(", ")));
    }
}
