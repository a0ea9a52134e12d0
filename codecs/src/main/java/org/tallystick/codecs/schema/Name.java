package org.tallystick.codecs.schema;

import java.nio.charset.StandardCharsets;
import org.tallystick.codecs.DecimalText;

/** A name as the formats write it, and its participant or decimals; the text is null where it was not heard of. */
public record Name(String text, byte[] json, byte[] csv, int participantId, int priceDecimals, int qtyDecimals) {
    public static final int NO_DECIMALS = -1;

    /** Owner of what has none. */
    public static final int NO_PARTICIPANT = Integer.MIN_VALUE;

    public static final Name UNKNOWN = new Name(
            null, "null".getBytes(StandardCharsets.US_ASCII), new byte[0], NO_PARTICIPANT, NO_DECIMALS, NO_DECIMALS);

    static Name instrument(String symbol, int priceDecimals, int qtyDecimals) {
        return new Name(symbol, json(symbol), csv(symbol), NO_PARTICIPANT, priceDecimals, qtyDecimals);
    }

    /** Name of what belongs to a participant, or is one. */
    static Name owned(String name, int participantId) {
        return new Name(name, json(name), csv(name), participantId, NO_DECIMALS, NO_DECIMALS);
    }

    private static byte[] json(String text) {
        return new ByteText(text.length() + 2).json(text).toString().getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] csv(String text) {
        String marked = CsvText.marked(text);
        return new ByteText(text.length() + 2).csv(marked).toString().getBytes(StandardCharsets.UTF_8);
    }

    /** A price of the instrument as exact decimal text; the number itself if the decimals are not known. */
    public String price(long value) {
        return DecimalText.toString(value, Math.max(0, priceDecimals));
    }

    /** A quantity of the instrument as exact decimal text; the number itself if the decimals are not known. */
    public String quantity(long value) {
        return DecimalText.toString(value, Math.max(0, qtyDecimals));
    }
}
