package org.tallystick.gateway.fix.message;

import static org.tallystick.testing.MarkdownTables.row;
import static org.tallystick.testing.MarkdownTables.withRows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.FieldDefinition;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.gateway.fix.reader.Subscriptions;
import org.tallystick.testing.Golden;

/** The tables of docs/reference/fix-messages.md are those of the code. {@code -Dtallystick.golden.update=true} rewrites them. */
class FixMessagesPageTest {
    private static final Path PAGE = Path.of(System.getProperty("tallystick.root"), "docs/reference/fix-messages.md");

    private final quickfix.DataDictionary dictionary = FixDictionary.load();

    @Test
    void hasTheTablesOfTheCode() throws IOException {
        String page = Files.readString(PAGE);
        page = withRows(
                page,
                "| tag | field |",
                DataDictionary.fields().stream()
                        .filter(field -> field.fix() != null)
                        // The page has the stock tags of an order's state with the reports.
                        .filter(field -> plain(field).isStated() || plain(field).isExtra())
                        .map(this::field));
        page = withRows(
                page,
                "| OrdType(40) |",
                Stream.of(FixOrderType.values())
                        .map(type -> row(
                                type.code,
                                Objects.requireNonNullElse(type.instruction, ""),
                                words(type),
                                order(type, Side.BUY),
                                order(type, Side.SELL))));
        page = withRows(
                page,
                "| accepted | tags |",
                Stream.of(TagRule.values())
                        .filter(rule -> rule != TagRule.USED)
                        .map(rule -> row(condition(rule), tags(rule))));
        page = withRows(
                page,
                "| phase |",
                known(TradingPhase.values()).map(phase -> row(code(phase), Subscriptions.tradingStatus(phase))));
        page = withRows(
                page,
                "| Text(58) of a restatement |",
                known(RestateReason.values())
                        .map(reason -> row(code(reason), ReportWriter.restatement(reason), meaning(reason))));

        Golden.check(PAGE, page);
    }

    private static FixFields.PlainField plain(FieldDefinition field) {
        return new FixFields.PlainField(field, Integer.parseInt(field.fix()));
    }

    private String field(FieldDefinition field) {
        int tag = Integer.parseInt(field.fix());
        boolean isExtra = plain(field).isExtra();
        List<String> names = field.wire().names();
        String values = IntStream.range(0, isExtra ? names.size() : 0)
                .filter(value -> names.get(value) != null)
                .mapToObj(value -> value + " `" + names.get(value) + "`")
                .collect(Collectors.joining(", "));
        String role = switch (field.role()) {
            case STATE -> "no";
            case INHERITED -> "optional; a list's later orders take it from the first";
            default ->
                List.of(FixFields.CL_ORD_ID, FixFields.SYMBOL, FixFields.SIDE, FixFields.ORD_TYPE, FixFields.ORDER_QTY)
                                .contains(tag)
                        ? "required"
                        : "optional";
        };
        return row(
                tag,
                dictionary.getFieldName(tag),
                field.description() + (values.isEmpty() ? "" : ": " + values),
                role,
                isExtra ? "on request" : "yes");
    }

    private String tags(TagRule rule) {
        return rule.entries.stream()
                .map(entry -> {
                    String[] parts = entry.split(":");
                    String tag = parts[parts.length - 1];
                    return (rule.entries.size() > 20
                                    ? tag
                                    : dictionary.getFieldName(Integer.parseInt(tag)) + "(" + tag + ")")
                            + (parts.length > 1 ? " in `" + parts[0] + "`" : "");
                })
                .collect(Collectors.joining(", "));
    }

    private static String condition(TagRule rule) {
        return switch (rule) {
            case DESCRIPTION -> "beside a symbol: descriptions of the instrument and its underlying";
            case VENUE -> "the declared market code; any if none is declared";
            case SECURITY_ID ->
                "the symbol or the instrument's id. An id of another source, such as an ISIN, is not checked, unless it is another instrument's symbol";
            case SECURITY_TYPE ->
                "`FUT` for a derivative, `FOR` for a pair, `MLEG` for a spread, `OPT` or `WAR` for a symbol like `ABC-50-C`; `NONE`. Other than for derivatives and two currencies: shares, funds and debt, and without clearing also `FUT` and `FOR`";
            case CFI_CODE, PRODUCT -> "if it fits such a type";
            case MATURITY ->
                "the one that the symbol shows, as `H7`, `H27`, `MAR27` or `2703`; a full date may lie in the month before. If it shows none: any for a future, option or debt, unless a longer symbol shows it. None for a perpetual";
            case MULTIPLIER -> "the instrument's multiplier, or 0; any without clearing, except for two currencies";
            case QUANTITY_TYPE -> "0 if the multiplier is 1; 1 for a derivative, or likewise without clearing";
            case UNDERLYING -> "the symbol or base asset; any for a future, option or debt";
            case CURRENCY -> "the quote or base asset; any if the instrument has none";
            case DEALT_CURRENCY -> "likewise, but only the first of two currencies: `EUR` for `EUR/USD`";
            case SETTLEMENT_CURRENCY -> "the quote asset, or either of a pair; without one, the value of Currency(15)";
            case OTHER_INSTRUMENT ->
                "if declared; a suffix or option that the symbol shows; any subtype; the others beside a type of debt";
            case OTHER_INSTRUMENT_UNLESS_ZERO -> "likewise, or 0";
            case SETTLEMENT_TYPE ->
                "regular, cash, or T+1 to T+5; 6 for a future. A cleared trade still settles at once";
            case SETTLEMENT_DATE ->
                "from today to 10 days ahead, or 6 for two currencies; the maturity that a future's symbol shows";
            case PRICE_TYPE -> "as 2; as 1 for debt without clearing";
            case EXPIRY_DATE -> "not with 59=1; in a day order, only today; beside ExpireTime(126), only its date";
            case UNSUPPORTED ->
                "never: discretion, strategies, yields, financing, trading sessions, start and quote expiry times";
            default -> rule.isAlwaysAccepted() ? "always, and ignored" : "as " + String.join(" or ", rule.neutral);
        };
    }

    private static String order(FixOrderType type, Side side) {
        return code(type.ordType(side)) + (type.peg(side) == null ? "" : " to " + code(type.peg(side)));
    }

    private static <E extends Enum<E>> Stream<E> known(E[] values) {
        return Stream.of(values).filter(value -> !"NULL_VAL".equals(value.name()));
    }

    private static String meaning(Enum<?> reason) {
        return WireSchema.orderEntry().meaningOf(reason.getDeclaringClass().getSimpleName(), reason.name());
    }

    private static String words(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static String code(Enum<?> value) {
        return "`" + value + "`";
    }
}
