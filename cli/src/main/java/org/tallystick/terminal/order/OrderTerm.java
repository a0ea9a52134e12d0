package org.tallystick.terminal.order;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.FieldDefinition;
import org.tallystick.terminal.desk.Wording;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/** What can be said of an order. Each term is a word of the phrase, and an option with two dashes. */
public final class OrderTerm {
    /** Terms that imply a type or a time in force, and plain fields that have a place among them in the help. */
    private static final List<OrderTerm> LISTED = List.of(
            special("at", "PRICE", "The limit; of a market order, its worst price.", "limit", "price"),
            special("market", null, "Trade at any price."),
            special("market-to-limit", null, "Trade at the best opposite price; rest there."),
            special("stop", "PRICE", "A stop order: untriggered until the market trades at this price."),
            special(
                    "on-mark",
                    null,
                    "The mark price of a derivative triggers the stop and the stop-loss, and no trade does."),
            special("trail", "DISTANCE", "A trailing stop: ticks (5), a price step (0.05) or basis points (50bp)."),
            special("peg", "TO", "Follow the bid, ask or mid."),
            special(
                    "when",
                    "PRICE",
                    "A limit-if-touched (dark) order: hidden until the market reaches this price from where it is."),
            special("when-above", "PRICE", "A limit-if-touched order for a trade at or above it."),
            special("when-below", "PRICE", "A limit-if-touched order for a trade at or below it."),
            special(
                    "offset",
                    "DISTANCE",
                    "Added to the price of a peg or limit-if-touched order: ticks (-2) or a price step (-0.02)."),
            plain(DataDictionary.field("displayQty")),
            special("post-only", null, "Rejected if it would trade at once."),
            special(
                    "reduce-only",
                    null,
                    "Never opens a position in a derivative: it shrinks and ends with the opposite one."),
            special("short", null, "Mark a sale as short."),
            special("mmp", null, "Market maker protection counts its fills, and cancels it. See 'tally mmp'."),
            special(
                    "keep-on-disconnect",
                    null,
                    "Cancel-on-disconnect leaves it in place, and its take-profit and stop-loss too."),
            special("day", null, "Until the instrument closes; the default."),
            special("gtc", null, "Good till cancelled."),
            special("ioc", null, "Immediate or cancel."),
            special("fok", null, "Fill or kill."),
            special("at-the-opening", null, "For the opening auction only."),
            special("at-the-close", null, "For the closing auction only."),
            special("until", "TIME", "Good for 90s, 5m or 1d, or till a time like 2030-01-05T16:00:00Z.", "gtd"),
            special("min-qty", "QUANTITY", "Immediate or cancel, if at least this much trades."),
            special("take-profit", "PRICE", "A bracket, also with one leg: close the position at this limit,"),
            special("stop-loss", "PRICE", "or at this stop,"),
            special("stop-loss-limit", "PRICE", "which may have a limit,"),
            special("stop-loss-trail", "DISTANCE", "or trail from the first fill on; then one leg reduces the other."),
            special("day-legs", null, "Take-profit and stop-loss expire at the close. Default: good till cancelled."),
            special(
                    "opening-legs",
                    null,
                    "Take-profit and stop-loss may open a position. Default: reduce-only in a derivative."),
            // Asks for the default, so the help leaves it out.
            special("reduce-only-legs", null, ""),
            plain(DataDictionary.field("contingencyType")),
            plain(DataDictionary.field("selfTradePrevention")),
            plain(DataDictionary.field("selfTradeGroup")),
            special("id", "TEXT", "A text id, to name the order by."));

    /** All other fields of the dictionary follow. */
    private static final List<OrderTerm> ALL = Stream.concat(
                    LISTED.stream(),
                    DataDictionary.fields().stream()
                            .filter(field -> field.terminal() != null && field.role() != FieldDefinition.Role.STATE)
                            .filter(field -> LISTED.stream().noneMatch(term -> term.word.equals(field.terminal())))
                            .map(OrderTerm::plain))
            .toList();

    private final String word;
    private final String label;
    private final String description;
    private final List<String> otherWords;
    private final FieldDefinition field;

    private OrderTerm(String word, String label, String description, List<String> otherWords, FieldDefinition field) {
        this.word = word;
        this.label = label;
        this.description = description;
        this.otherWords = otherWords;
        this.field = field;
    }

    private static OrderTerm special(String word, String label, String description, String... otherWords) {
        return new OrderTerm(word, label, description, List.of(otherWords), null);
    }

    private static OrderTerm plain(FieldDefinition field) {
        String label = switch (field.kind()) {
            case PRICE, QUANTITY, TIME -> field.kind().name();
            case ENUM ->
                field.noun().substring(field.noun().lastIndexOf(' ') + 1).toUpperCase(Locale.ROOT);
            default -> "N";
        };
        String choices = field.valueNames().isEmpty() ? "" : ": " + String.join(", ", Wording.words(field));
        return new OrderTerm(field.terminal(), label, field.description() + choices + ".", List.of(), field);
    }

    /** What its value is; null if it has none. */
    public String label() {
        return label;
    }

    /** The field that it sets without implying anything; null for other terms. */
    public FieldDefinition field() {
        return field;
    }

    /** The term that is written so, or null. */
    public static OrderTerm of(String word) {
        String lower = word.toLowerCase(Locale.ROOT);
        return ALL.stream()
                .filter(term -> term.word.equals(lower) || term.otherWords.contains(lower))
                .findFirst()
                .orElse(null);
    }

    /** The words of all terms. */
    public static List<String> words() {
        return ALL.stream().map(term -> term.word).toList();
    }

    /** An empty map from the words of terms to their values, which keeps them in the order of the help. */
    static Map<String, String> newMap() {
        return new TreeMap<>(Comparator.comparingInt(words()::indexOf));
    }

    @Override
    public String toString() {
        return word;
    }

    /** Gives a command an option for each term. */
    static final class AsOptions {
        @Spec
        void addTo(CommandSpec mixin) {
            for (OrderTerm term : ALL) {
                String[] names = Stream.concat(Stream.of(term.toString()), term.otherWords.stream())
                        .map(word -> "--" + word)
                        .toArray(String[]::new);
                OptionSpec.Builder option =
                        OptionSpec.builder(names).description(term.description).hidden(term.description.isEmpty());
                mixin.addOption((term.label == null
                                ? option.type(boolean.class)
                                : option.type(String.class).paramLabel(term.label))
                        .build());
            }
        }

        /** The terms that a command line has as options, by their words. */
        Map<String, String> of(CommandSpec command) {
            Map<String, String> terms = newMap();
            for (OrderTerm term : ALL) {
                OptionSpec option = command.commandLine().getParseResult().matchedOption("--" + term);
                Object value = option == null ? null : option.getValue();
                if (value != null && !value.equals(false)) {
                    terms.put(term.word, value.toString());
                }
            }
            return terms;
        }
    }
}
