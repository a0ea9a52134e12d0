package org.tallystick.codecs.schema;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.EngineTime;

/**
 * A parameter of an operator command. It reads and writes what needs no exchange: words, times, texts and whole numbers.
 * Each interface looks up names and decimals itself.
 *
 * @param wire        its field in the message
 * @param isOptional  whether it may be left out
 * @param flow        its column in flow files
 * @param terminal    its word in the terminal
 * @param http        its key in JSON
 * @param description what it means, without a full stop
 */
public record CommandParameter(
        WireField wire, boolean isOptional, String flow, String terminal, String http, String description) {
    /** What its value means. */
    public FieldKind kind() {
        return wire.kind();
    }

    /** Whether it is a price, a quantity or money, which has the decimals of the command's instrument or asset. */
    public boolean isAmount() {
        return kind() == FieldKind.PRICE || kind() == FieldKind.QUANTITY || kind() == FieldKind.AMOUNT;
    }

    /** The words of an enumeration or a set, in capitals; empty for other kinds. */
    public List<String> words() {
        return IntStream.range(0, wire.names().size())
                .mapToObj(this::word)
                .filter(Objects::nonNull)
                .toList();
    }

    private String word(int value) {
        String name = wire.nameOf(value);
        return name == null ? null : WireSchema.snake(name).toUpperCase(Locale.ROOT);
    }

    /** What a valid text is, to follow "expected". */
    public String expected() {
        return switch (kind()) {
            case ENUM -> "one of " + String.join(", ", words());
            case SET -> "one of " + String.join(", ", words()) + ", or several joined by +";
            case TIME -> "a time like 2030-01-31T17:00:00Z";
            case TEXT -> "a text of at most " + wire.length() + " printable ASCII characters";
            case DECIMAL ->
                "a number from " + format(least()) + " to " + format(greatest()) + " with at most four decimals";
            case RATE -> "a fraction like 0.0001, with at most nine decimals";
            default -> "a whole number from " + least() + " to " + greatest();
        };
    }

    private long greatest() {
        return Math.min(widest(), ValueRange.of(wire).max());
    }

    private long least() {
        return Math.max(wire.isUnsigned() ? 0 : -widest(), ValueRange.of(wire).min());
    }

    /** The greatest unsigned number and the least signed one stand for an absent value. */
    private long widest() {
        long signed = Long.MAX_VALUE >> Long.SIZE - wire.length() * Byte.SIZE;
        return wire.isUnsigned() ? 2 * signed : signed;
    }

    /** What the wire has for a value that is left out. */
    long absent() {
        if (kind() == FieldKind.SET) {
            return 0;
        }
        return kind() != FieldKind.ENUM && wire.isUnsigned() ? widest() + 1 : wire.absent();
    }

    boolean allows(long number) {
        return switch (kind()) {
            case ENUM -> wire.nameOf(number) != null;
            case SET -> number >>> wire.names().size() == 0;
            case TEXT -> false;
            default -> number >= least() && number <= greatest();
        };
    }

    long parse(String text) {
        try {
            return switch (kind()) {
                case ENUM -> valueOf(text);
                case SET ->
                    Stream.of(text.split("[+,]", -1))
                            .mapToLong(each -> 1L << valueOf(each))
                            .reduce(0, (a, b) -> a | b);
                case TIME -> EngineTime.parse(text);
                case DECIMAL, RATE -> decimal(text);
                default -> Long.parseLong(text);
            };
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(problem(text), e);
        }
    }

    private long decimal(String text) {
        long number = DecimalText.parse(text, fixedDecimals());
        if (!DecimalText.isNumber(number)) {
            throw new IllegalArgumentException(text);
        }
        return number;
    }

    private int fixedDecimals() {
        return kind() == FieldKind.RATE ? FieldKind.RATE_DECIMALS : FieldKind.DECIMALS;
    }

    private int valueOf(String text) {
        String wanted = text.replace('-', '_');
        return IntStream.range(0, wire.names().size())
                .filter(value -> wanted.equalsIgnoreCase(word(value)))
                .findFirst()
                .orElseThrow(IllegalArgumentException::new);
    }

    /** A number is in the unit of the wire. */
    String problem(long number) {
        return problem(
                kind() == FieldKind.DECIMAL || kind() == FieldKind.RATE ? format(number) : Long.toString(number));
    }

    String problem(String value) {
        return "'" + value + "' is not a valid " + terminal + ": expected " + expected();
    }

    String format(long number) {
        return switch (kind()) {
            case ENUM -> word((int) number);
            case SET ->
                IntStream.range(0, wire.names().size())
                        .filter(bit -> (number >> bit & 1) != 0)
                        .mapToObj(this::word)
                        .collect(Collectors.joining("+"));
            case TIME -> EngineTime.text(number);
            case DECIMAL, RATE -> DecimalText.toShortString(number, fixedDecimals());
            default -> Long.toString(number);
        };
    }
}
