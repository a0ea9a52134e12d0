package org.tallystick.flow.imports;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.InternalApi;

/**
 * What is known of the instruments beyond their recording. Each map goes from a symbol, as recorded or as in the flow, to
 * its value. The value of {@link #ALL} holds for the instruments without one of their own.
 *
 * @param ticks steps of prices; inferred where there is none
 * @param lots steps of quantities; inferred where there is none
 * @param multipliers what a quantity of 1 gains if the price rises by 1; 1 where there is none
 * @param currencies of the prices
 */
@SuppressWarnings("PMD.DanglingJavadoc") // It misses compact constructors.
public record ImportTerms(
        Map<String, BigDecimal> ticks,
        Map<String, BigDecimal> lots,
        Map<String, BigDecimal> multipliers,
        Map<String, String> currencies) {
    /** In place of a symbol, for every instrument. */
    public static final String ALL = "";

    /** Nothing is known. */
    public static final ImportTerms NONE = new ImportTerms(Map.of(), Map.of(), Map.of(), Map.of());

    /** Rejects numbers that are not above 0 or have more than 18 digits, and currencies that cannot name an asset. */
    public ImportTerms {
        ticks = checked("--tick", ticks);
        lots = checked("--lot", lots);
        multipliers = checked("--multiplier", multipliers);
        currencies = Map.copyOf(currencies);
        for (String currency : currencies.values()) {
            if (!currency.matches("\\p{Alnum}[\\w.-]{0,23}")) {
                throw new IllegalArgumentException(
                        "--currency \"" + JsonLines.shown(currency) + "\" is not a code like USD");
            }
        }
    }

    /**
     * Reads values like {@code 0.25} and {@code ESH4=0.25}.
     *
     * @throws IllegalArgumentException if a value is malformed, or a symbol has two
     */
    public static ImportTerms parse(
            List<String> ticks, List<String> lots, List<String> multipliers, List<String> currencies) {
        return new ImportTerms(
                bySymbol("--tick", ticks, BigDecimal::new),
                bySymbol("--lot", lots, BigDecimal::new),
                bySymbol("--multiplier", multipliers, BigDecimal::new),
                bySymbol("--currency", currencies, Function.identity()));
    }

    /** Reads the values of an option, by symbol. */
    @InternalApi
    public static <T> Map<String, T> bySymbol(String option, List<String> texts, Function<String, T> parser) {
        Map<String, T> values = new HashMap<>();
        for (String text : texts) {
            int sign = text.lastIndexOf('=');
            String symbol = sign < 0 ? ALL : text.substring(0, sign);
            if (values.containsKey(symbol)) {
                throw new IllegalArgumentException(
                        option + " is given twice for " + (symbol.isEmpty() ? "all symbols" : symbol));
            }
            try {
                values.put(symbol, parser.apply(text.substring(sign + 1)));
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException(
                        option + " \"" + JsonLines.shown(text) + "\" is neither a number like 0.25 nor SYMBOL=NUMBER",
                        e);
            }
        }
        return values;
    }

    private static Map<String, BigDecimal> checked(String option, Map<String, BigDecimal> numbers) {
        for (BigDecimal number : numbers.values()) {
            long wholeDigits = Math.max(0, (long) number.precision() - number.scale());
            if (number.signum() <= 0 || wholeDigits + Math.max(0, number.scale()) > DecimalText.MAX_DECIMALS) {
                throw new IllegalArgumentException(
                        option + " must be above 0 and have at most 18 digits, but was " + number);
            }
        }
        return Map.copyOf(numbers);
    }

    /** The decimals that the tick of a recorded symbol needs; 0 if it has none. */
    public int priceDecimals(String symbol) {
        return Math.max(
                0, of(ticks, symbol, BigDecimal.ONE).stripTrailingZeros().scale());
    }

    /** The decimals that the lot of a recorded symbol needs; 0 if it has none. */
    public int qtyDecimals(String symbol) {
        return Math.max(0, of(lots, symbol, BigDecimal.ONE).stripTrailingZeros().scale());
    }

    static <T> T of(Map<String, T> values, String symbol, T otherwise) {
        return values.isEmpty()
                ? otherwise
                : keysOf(symbol)
                        .filter(values::containsKey)
                        .findFirst()
                        .map(values::get)
                        .orElse(otherwise);
    }

    /** The most specific first. A symbol also stands for its books at further venues. */
    static Stream<String> keysOf(String symbol) {
        return Stream.of(symbol, FlowSymbols.of(symbol, taken -> false), symbol.split("@", -1)[0], ALL);
    }

    Set<String> symbols() {
        return Stream.of(ticks, lots, multipliers, currencies)
                .flatMap(values -> values.keySet().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
