package org.tallystick.terminal.order;

import static org.tallystick.terminal.desk.Wording.require;

import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.CommandFailure;

/** Reads the words of a mass quote. It rejects them all only if it cannot tell where a side ends. */
final class QuotePhrase {
    private static final String BID = "bid";
    private static final String ASK = "ask";
    private static final String EXAMPLE = "as in 'quote ABC bid 100 at 9.98 ask 100 at 10.02'";

    /** A number, or what a script prints in place of one. Any other word may be the next symbol. */
    private static final Pattern VALUE =
            Pattern.compile("[-+]?([\\d.,]+([eE][-+]?\\d+)?|nan|NaN|inf|Infinity|None|null)?");

    /** The sides by symbol, as they were typed. */
    final Map<String, List<Offer>> quotes = new LinkedHashMap<>();

    private final Set<String> repeated = new HashSet<>();
    private final Deque<String> left = new ArrayDeque<>();

    /** A side as it was typed. What is missing is empty. */
    record Offer(String symbol, Side side, String quantity, String price) {
        String phrase() {
            return symbol + " " + wordOf(side) + (quantity.isEmpty() ? "" : " " + quantity)
                    + (price.isEmpty() ? "" : " at " + price);
        }
    }

    QuotePhrase(Stream<String> words) {
        words.flatMap(word ->
                        Stream.of(word.strip().replaceFirst("^@(?=.)", "@ ").split("\\s+")))
                .forEach(left::add);
        while (!left.isEmpty()) {
            String symbol = left.remove();
            if (quotes.putIfAbsent(symbol, new ArrayList<>()) != null) {
                repeated.add(symbol);
            }
            require(
                    isSideNext() || "none".equalsIgnoreCase(left.peek()),
                    "After '" + symbol + "' say bid, ask or none, " + EXAMPLE);
            if (isSideNext()) {
                readOffers(symbol);
            } else {
                left.remove();
            }
        }
        require(
                quotes.size() <= MessageLimits.MAX_QUOTES,
                "A quote has " + MessageLimits.MAX_QUOTES + " instruments at most");
    }

    static String wordOf(Side side) {
        return side == Side.BUY ? BID : ASK;
    }

    private boolean isSideNext() {
        return BID.equalsIgnoreCase(left.peek()) || ASK.equalsIgnoreCase(left.peek());
    }

    private boolean isAtNext() {
        return "at".equalsIgnoreCase(left.peek()) || "@".equals(left.peek());
    }

    private void readOffers(String symbol) {
        while (isSideNext()) {
            Side side = BID.equalsIgnoreCase(left.remove()) ? Side.BUY : Side.SELL;
            String quantity = readValue();
            if (isAtNext()) {
                left.remove();
                quotes.get(symbol).add(new Offer(symbol, side, quantity, readValue()));
            } else {
                require(left.isEmpty() || !VALUE.matcher(left.peek()).matches(), incomplete(side));
                quotes.get(symbol).add(new Offer(symbol, side, quantity, ""));
            }
        }
        quotes.get(symbol).sort(Comparator.comparing(Offer::side));
    }

    /** A word that is no value stays, unless it cannot be a symbol: a side or 'none' follows every symbol. */
    private String readValue() {
        if (left.isEmpty() || isSideNext() || isAtNext()) {
            return "";
        }
        String word = left.remove();
        if (!VALUE.matcher(word).matches() && (isSideNext() || "none".equalsIgnoreCase(left.peek()))) {
            left.push(word);
            return "";
        }
        return word;
    }

    /** Throws for a symbol whose entries contradict each other. */
    void check(String symbol) {
        if (repeated.contains(symbol)) {
            throw misspelt(RejectReason.DUPLICATE_ID, symbol + " is quoted twice");
        }
    }

    /** Throws for a side that is wrong for any instrument. */
    void check(Offer offer) {
        if (quotes.get(offer.symbol).stream()
                        .filter(other -> other.side == offer.side)
                        .count()
                > 1) {
            throw misspelt(
                    RejectReason.DUPLICATE_ID, "'" + wordOf(offer.side) + "' is given twice for " + offer.symbol);
        }
        if (offer.quantity.isEmpty() || offer.price.isEmpty()) {
            throw misspelt(RejectReason.MISSING_FIELD, incomplete(offer.side));
        }
        try {
            Amounts.number("quantity", offer.quantity);
            Amounts.number("price", offer.price);
        } catch (IllegalArgumentException e) {
            CommandFailure failure = misspelt(RejectReason.BAD_VALUE, e.getMessage());
            failure.initCause(e);
            throw failure;
        }
        if (new BigDecimal(offer.quantity).signum() <= 0) {
            throw misspelt(
                    RejectReason.QUANTITY_NOT_POSITIVE,
                    "'" + offer.quantity + "' is not a quantity of a quote: leave the side out to cancel it");
        }
    }

    private static String incomplete(Side side) {
        return "'" + wordOf(side) + "' needs a quantity and a price, " + EXAMPLE;
    }

    private static CommandFailure misspelt(RejectReason reason, String message) {
        return new CommandFailure(reason.name(), ExitCodes.WRONG_USAGE, message);
    }
}
