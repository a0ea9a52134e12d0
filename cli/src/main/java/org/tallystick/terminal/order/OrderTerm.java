package org.tallystick.terminal.order;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.tallystick.terminal.desk.Wording;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/** What can be said of an order. Each term is a word of the phrase, and an option with two dashes. */
public enum OrderTerm {
    AT("PRICE", "The limit; of a market order, its worst price.", "limit", "price"),
    MARKET(null, "Trade at any price."),
    MARKET_TO_LIMIT(null, "Trade at the best opposite price; rest there."),
    STOP("PRICE", "Sleep until the market trades at this price."),
    TRAIL("DISTANCE", "A trailing stop: ticks (5), a price step (0.05) or basis points (50bp)."),
    PEG("TO", "Follow the bid, ask or mid."),
    WHEN("PRICE", "A dark order: hidden until the market reaches this price from where it is."),
    WHEN_ABOVE("PRICE", "A dark order for a trade at or above it."),
    WHEN_BELOW("PRICE", "A dark order for a trade at or below it."),
    OFFSET("DISTANCE", "Added to the price of a peg or dark order: ticks (-2) or a price step (-0.02)."),
    DISPLAY("QUANTITY", "An iceberg that shows so much at a time."),
    POST_ONLY(null, "Refused if it would trade at once."),
    SHORT(null, "Mark a sale as short."),
    DAY(null, "Until the instrument closes; the default."),
    GTC(null, "Good till cancelled."),
    IOC(null, "Immediate or cancel."),
    FOK(null, "Fill or kill."),
    AT_THE_OPENING(null, "For the opening auction only."),
    AT_THE_CLOSE(null, "For the closing auction only."),
    UNTIL("TIME", "Good for 90s, 5m or 1d, or till a time like 2030-01-05T16:00:00Z.", "gtd"),
    MIN_QTY("QUANTITY", "Immediate or cancel, if at least so much trades."),
    TAKE_PROFIT("PRICE", "A bracket: close the position at this limit,"),
    STOP_LOSS("PRICE", "or at this stop,"),
    STOP_LOSS_LIMIT("PRICE", "which may have a limit."),
    SELF_TRADE("MODE", "none, cancel-aggressor, cancel-resting, cancel-both or decrement."),
    SELF_TRADE_GROUP("N", "Prevent self-trades within this group instead of the account."),
    ID("TEXT", "A text id, to name the order by."),
    CL_ORD_ID("N", "The client order id; default: a new one.");

    private final String label;
    private final String description;
    private final List<String> otherWords;

    OrderTerm(String label, String description, String... otherWords) {
        this.label = label;
        this.description = description;
        this.otherWords = List.of(otherWords);
    }

    /** What its value is; null if it has none. */
    public String label() {
        return label;
    }

    /** The term that is written so, or null. */
    public static OrderTerm of(String word) {
        String lower = word.toLowerCase(Locale.ROOT);
        return Arrays.stream(values())
                .filter(term -> term.toString().equals(lower) || term.otherWords.contains(lower))
                .findFirst()
                .orElse(null);
    }

    @Override
    public String toString() {
        return Wording.word(this);
    }

    /** Gives a command an option for each term. */
    static final class AsOptions {
        @Spec
        void addTo(CommandSpec mixin) {
            for (OrderTerm term : values()) {
                String[] names = Stream.concat(Stream.of(term.toString()), term.otherWords.stream())
                        .map(word -> "--" + word)
                        .toArray(String[]::new);
                OptionSpec.Builder option = OptionSpec.builder(names).description(term.description);
                mixin.addOption((term.label == null
                                ? option.type(boolean.class)
                                : option.type(String.class).paramLabel(term.label))
                        .build());
            }
        }

        /** The terms that a command line has as options. */
        Map<OrderTerm, String> of(CommandSpec command) {
            Map<OrderTerm, String> terms = new EnumMap<>(OrderTerm.class);
            for (OrderTerm term : values()) {
                OptionSpec option = command.commandLine().getParseResult().matchedOption("--" + term);
                Object value = option == null ? null : option.getValue();
                if (value != null && !value.equals(false)) {
                    terms.put(term, value.toString());
                }
            }
            return terms;
        }
    }
}
