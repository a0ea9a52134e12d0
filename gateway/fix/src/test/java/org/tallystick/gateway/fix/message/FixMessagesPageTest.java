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

/** The tables of docs/fix-messages.md are those of the code. {@code -Dtallystick.golden.update=true} rewrites them. */
class FixMessagesPageTest {
    private static final Path PAGE = Path.of(System.getProperty("tallystick.root"), "docs", "fix-messages.md");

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
        page = withRows(page, "| rejected tags |", Stream.of(row(refusedTags(false), refusedTags(true))));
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

    private String refusedTags(boolean isHarmlessAtZero) {
        return IntStream.of(NewOrders.UNSUPPORTED_TAGS)
                .filter(tag -> NewOrders.HARMLESS_AT_ZERO.contains(tag) == isHarmlessAtZero)
                .mapToObj(tag -> dictionary.getFieldName(tag) + "(" + tag + ")")
                .collect(Collectors.joining(", "));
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
