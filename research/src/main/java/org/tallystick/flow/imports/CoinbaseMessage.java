package org.tallystick.flow.imports;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.imports.internal.PassedOver;

/**
 * One message of Coinbase's {@code full} channel, or of its compact form, the {@code level3} channel. The fields are text
 * until they are asked for: a message may say its product last, and only that tells the decimals.
 */
final class CoinbaseMessage {
    /** Types of messages; the first letter of each is another one. */
    enum Type {
        RECEIVED,
        OPEN,
        MATCH,
        CHANGE,
        DONE,
        ACTIVATE,
        /** Takes the place of a message that is not in the compact form, for its sequence number. */
        NOOP,
        /** An order book as the REST interface gives it, which recorders add to a log. */
        FULL_SNAPSHOT,
        /** A message of another channel, or of none. */
        OTHER;

        private static final Map<String, Type> BY_NAME = new HashMap<>();

        static {
            for (Type type : values()) {
                BY_NAME.put(type.name().toLowerCase(Locale.ROOT), type);
            }
            BY_NAME.remove("other");
        }

        char letter() {
            return this == OTHER ? '-' : Character.toLowerCase(name().charAt(0));
        }

        static Type of(String text) {
            return text == null ? OTHER : BY_NAME.getOrDefault(text, OTHER);
        }
    }

    /** Fields that an import needs. */
    enum Field {
        TYPE,
        PRODUCT_ID,
        SEQUENCE,
        TIME,
        ORDER_ID,
        MAKER_ORDER_ID,
        SIDE,
        REASON,
        PRICE,
        NEW_PRICE,
        SIZE,
        REMAINING_SIZE,
        OLD_SIZE,
        NEW_SIZE;

        private static final Map<String, Field> BY_NAME = new HashMap<>();

        static {
            for (Field field : values()) {
                BY_NAME.put(field.text, field);
            }
        }

        final String text = name().toLowerCase(Locale.ROOT);
    }

    /** An order of an order book, as text. */
    record Resting(Side side, String price, String size, String id) {}

    private record Key(String name, int depth) {}

    static final long NO_SEQUENCE = -1;

    /** Fields in which a recorder keeps a message as text. */
    private static final Set<String> WRAPPERS = Set.of("data", "message", "msg", "payload", "raw");

    /** The keys of the channel and of an order book, used or not. */
    private static final Set<String> KEYS =
            PassedOver.names("type product_id sequence time order_id maker_order_id side reason price new_price size"
                    + " remaining_size old_size new_size bids asks taker_order_id trade_id order_type client_oid client-oid"
                    + " funds old_funds new_funds old_price cancel_reason user_id profile_id taker_user_id maker_user_id"
                    + " taker_profile_id maker_profile_id taker_fee_rate maker_fee_rate timestamp stop_type stop_price"
                    + " limit_price private auction_mode auction");

    private static final int MAX_UNKNOWN_KEYS = 100;
    private static final int UUID_LENGTH = 36;
    /** Length of a time up to its minute, {@code 2023-03-28T23:24:}. */
    private static final int MINUTE_LENGTH = 17;

    private final String file;
    /** The line of the message, or {@link FlowFormatException#NO_ROW}. */
    long row = FlowFormatException.NO_ROW;

    private final String[] values = new String[Field.values().length];
    /** How deep in the JSON each value stands. */
    private final int[] depths = new int[values.length];
    /** Orders of a {@link Type#FULL_SNAPSHOT}. */
    final List<Resting> book = new ArrayList<>();
    /** Fields of the compact messages in their order. */
    private final Map<Type, List<String>> schema = new EnumMap<>(Type.class);

    private final List<Key> unknownKeys = new ArrayList<>();

    private Type type = Type.OTHER;
    private boolean hasSides;
    private String minute = "";
    private long minuteNs;

    CoinbaseMessage(String file) {
        this.file = file;
        schema.put(Type.OPEN, List.of("type", "product_id", "sequence", "order_id", "side", "price", "size", "time"));
        schema.put(Type.CHANGE, List.of("type", "product_id", "sequence", "order_id", "price", "size", "time"));
        schema.put(
                Type.MATCH,
                List.of("type", "product_id", "sequence", "maker_order_id", "taker_order_id", "price", "size", "time"));
        schema.put(Type.DONE, List.of("type", "product_id", "sequence", "order_id", "time"));
        schema.put(Type.NOOP, List.of("type", "product_id", "sequence", "time"));
    }

    /**
     * Reads the message that begins with the parser's current token: an object, or the first element of a compact
     * message. Where objects stand in each other, the inner one is the message and the outer ones are its wrapper.
     */
    void read(JsonParser json) throws IOException {
        Arrays.fill(values, null);
        Arrays.fill(depths, 0);
        book.clear();
        unknownKeys.clear();
        hasSides = false;
        readFrom(json, 1);
        Type stated = Type.of(text(Field.TYPE));
        type = stated == Type.OTHER && hasSides && has(Field.SEQUENCE) ? Type.FULL_SNAPSHOT : stated;
    }

    private void readFrom(JsonParser json, int outerDepth) throws IOException {
        int depth = outerDepth;
        if (json.currentToken() != JsonToken.START_OBJECT) {
            readList(json, "", depth);
            return;
        }
        while (depth >= outerDepth) {
            switch (json.nextToken()) {
                case START_OBJECT -> note(json.currentName(), depth++);
                case END_OBJECT -> depth--;
                case START_ARRAY -> {
                    String name = json.currentName();
                    note(name, depth);
                    json.nextToken();
                    readList(json, name, depth + 1);
                }
                case FIELD_NAME -> {}
                default -> {
                    if (outerDepth == 1 && WRAPPERS.contains(json.currentName())) {
                        readQuoted(json.getText(), depth + 1);
                    }
                    put(json.currentName(), json, depth);
                }
            }
        }
    }

    private void readQuoted(String text, int depth) throws IOException {
        if (text.startsWith("{") && text.endsWith("}")) {
            try (JsonParser json = JsonLines.JSON.createParser(text)) {
                json.nextToken();
                readFrom(json, depth);
            }
        }
    }

    /** This message with its place, for when the next messages have been read. */
    CoinbaseMessage copy() {
        CoinbaseMessage copy = new CoinbaseMessage(file);
        copy.row = row;
        copy.type = type;
        copy.schema.clear();
        System.arraycopy(values, 0, copy.values, 0, values.length);
        copy.book.addAll(book);
        return copy;
    }

    private void note(String name, int depth) {
        if (!KEYS.contains(name) && unknownKeys.size() < MAX_UNKNOWN_KEYS) {
            unknownKeys.add(new Key(name, depth));
        }
    }

    /** Reports the unknown keys of the message itself. Those of a wrapper are the recorder's own. */
    void addUnknownKeys(PassedOver passed) {
        int depth = depths[(has(Field.SEQUENCE) ? Field.SEQUENCE : Field.TYPE).ordinal()];
        for (int i = 0; i < unknownKeys.size() && type != Type.OTHER; i++) {
            if (unknownKeys.get(i).depth == depth) {
                passed.key(unknownKeys.get(i).name, KEYS);
            }
        }
    }

    private void put(String name, JsonParser json, int depth) throws IOException {
        Field field = Field.BY_NAME.get(name);
        if (field == null) {
            note(name, depth);
        } else if (depth >= depths[field.ordinal()]
                && json.currentToken() != JsonToken.VALUE_NULL
                && json.getTextLength() > 0) {
            values[field.ordinal()] = json.getText();
            depths[field.ordinal()] = depth;
        }
    }

    /** Reads a list from its first element to its end: a compact message, their schema, or a side of a book. */
    private void readList(JsonParser json, String name, int depth) throws IOException {
        if (json.currentToken() == JsonToken.VALUE_STRING) {
            List<String> columns = schema.get(Type.of(json.getText()));
            if (columns != null) {
                for (int i = 0; i < columns.size() && json.currentToken().isScalarValue(); i++) {
                    put(columns.get(i), json, depth);
                    json.nextToken();
                }
            } else if (Type.of(name) != Type.OTHER && json.getText().equals(Field.TYPE.text)) {
                List<String> names = new ArrayList<>();
                for (; json.currentToken().isScalarValue(); json.nextToken()) {
                    names.add(json.getText());
                }
                schema.put(Type.of(name), names);
            }
        } else if (name.equals("bids") || name.equals("asks")) {
            hasSides = true;
            readSide(json, name.equals("bids") ? Side.BUY : Side.SELL);
        }
        for (; json.currentToken() != JsonToken.END_ARRAY; json.nextToken()) {
            json.skipChildren();
        }
    }

    private void readSide(JsonParser json, Side side) throws IOException {
        for (; json.currentToken() == JsonToken.START_ARRAY; json.nextToken()) {
            String[] order = new String[3];
            int count = 0;
            while (json.nextToken() != JsonToken.END_ARRAY) {
                json.skipChildren();
                if (count < order.length) {
                    order[count++] = json.getText();
                }
            }
            book.add(new Resting(side, order[0], order[1], order[2]));
        }
    }

    boolean isFrom(Path path) {
        return file.equals(path.toString());
    }

    Type type() {
        return type;
    }

    /** Whether the book has orders, and not the price levels that the REST interface gives by default. */
    boolean isBookOfOrders() {
        return book.isEmpty() || book.get(0).id() != null && book.get(0).id().length() == UUID_LENGTH;
    }

    boolean has(Field field) {
        return values[field.ordinal()] != null;
    }

    /** Text of a field, null where the message does not have it. */
    String text(Field field) {
        return values[field.ordinal()];
    }

    /** Number of the message among those of its product, {@link #NO_SEQUENCE} where it has none. */
    long sequence() throws FlowFormatException {
        if (!has(Field.SEQUENCE)) {
            return NO_SEQUENCE;
        }
        long sequence = DecimalText.parse(text(Field.SEQUENCE), 0);
        if (sequence < 0) {
            throw unexpected(Field.SEQUENCE, "a whole number");
        }
        return sequence;
    }

    Side side() throws FlowFormatException {
        String side = text(Field.SIDE);
        if (!"buy".equals(side) && !"sell".equals(side)) {
            throw unexpected(Field.SIDE, "buy or sell");
        }
        return side.equals("buy") ? Side.BUY : Side.SELL;
    }

    /** A price or size in units of 10^-decimals. */
    long number(Field field, int decimals) throws FlowFormatException {
        return number(field.text, text(field), decimals);
    }

    long number(String name, String text, int decimals) throws FlowFormatException {
        long number = text == null ? DecimalText.NOT_A_NUMBER : DecimalText.parse(text, decimals);
        if (number < 0) {
            throw unexpected(
                    name, text, "a decimal number from 0 to " + DecimalText.toString(Long.MAX_VALUE, decimals));
        }
        return number;
    }

    /** Decimals that a price or size needs, 0 where it is missing. */
    int decimals(Field field) throws FlowFormatException {
        return decimals(field.text, text(field));
    }

    int decimals(String name, String text) throws FlowFormatException {
        int point = text == null ? -1 : text.indexOf('.');
        if (point < 0) {
            return 0;
        }
        int end = text.length();
        while (text.charAt(end - 1) == '0') {
            end--;
        }
        if (end - point - 1 > DecimalText.MAX_DECIMALS) {
            throw unexpected(name, text, "a number of at most " + DecimalText.MAX_DECIMALS + " decimals");
        }
        return end - point - 1;
    }

    UUID id(Field field) throws FlowFormatException {
        return id(field.text, text(field));
    }

    /** The parser of {@link UUID} also takes shorter forms, of which several are one id. */
    UUID id(String name, String text) throws FlowFormatException {
        boolean isId = text != null && text.length() == UUID_LENGTH;
        long high = 0;
        long low = 0;
        for (int i = 0; isId && i < UUID_LENGTH; i++) {
            char character = text.charAt(i);
            if (i == 8 || i == 13 || i == 18 || i == 23) {
                isId = character == '-';
            } else {
                int digit = character < 128 ? Character.digit(character, 16) : -1;
                isId = digit >= 0;
                high = high << 4 | low >>> 60;
                low = low << 4 | digit;
            }
        }
        if (!isId) {
            throw unexpected(name, text, "an order id like 12aca6e0-7400-418a-9e59-c0020a3bf8cc");
        }
        return new UUID(high, low);
    }

    /** Time of the exchange, in nanoseconds since the epoch. Many messages have the same minute, which is read once. */
    long timeNs() throws FlowFormatException {
        String text = text(Field.TIME);
        if (text != null && text.endsWith("Z") && text.startsWith(minute) && !minute.isEmpty()) {
            long ns = DecimalText.parse(text.substring(MINUTE_LENGTH, text.length() - 1), 9);
            if (ns >= 0 && ns < TimeUnit.MINUTES.toNanos(1)) {
                return minuteNs + ns;
            }
        }
        try {
            Instant instant = Instant.parse(text == null ? "" : text.replace(' ', 'T'));
            long seconds = Math.multiplyExact(instant.getEpochSecond(), TimeUnit.SECONDS.toNanos(1));
            long time = Math.addExact(seconds, instant.getNano());
            if (time >= 0) {
                minute = text.endsWith("Z") ? text.substring(0, MINUTE_LENGTH) : "";
                minuteNs = time - time % TimeUnit.MINUTES.toNanos(1);
                return time;
            }
        } catch (DateTimeException | ArithmeticException e) {
            // The fault below has the text.
        }
        throw unexpected(Field.TIME, "a time like 2023-03-28T23:24:03.185394Z");
    }

    /** The fault that a field is missing, or not what was expected. */
    FlowFormatException unexpected(Field field, String expected) {
        return unexpected(field.text, text(field), expected);
    }

    private FlowFormatException unexpected(String name, String text, String expected) {
        return fault(
                text == null
                        ? name + " is missing, must be " + expected
                        : name + " \"" + JsonLines.shown(text) + "\" is not " + expected);
    }

    FlowFormatException fault(String problem) {
        return new FlowFormatException(file, row, problem);
    }
}
