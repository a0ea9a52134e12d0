package org.tallystick.gateway.fix.message;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Arrays;
import org.agrona.AsciiEncoding;
import org.tallystick.codecs.DecimalText;
import quickfix.field.BeginString;
import quickfix.field.BodyLength;
import quickfix.field.CheckSum;
import quickfix.field.Headline;
import quickfix.field.MsgType;
import quickfix.field.NoLinesOfText;
import quickfix.field.Text;

/** An outgoing message without its header and trailer. Fields stand in the order in which they are added. */
public final class FixBody implements Outgoing {
    /** Ends every field. */
    public static final char SOH = '\u0001';

    private static final int USUAL_LENGTH = 256;
    private static final int DAY_MS = 86_400_000;
    private static final String BEGIN_STRING = "FIX.4.4";
    private static final int LAST_CHARACTER = 0xFF;
    private static final int OVERHEAD_BYTES = 64;

    private final String type;

    /** In ISO 8859-1, as they are sent. */
    private byte[] bytes;

    private int length;

    public FixBody(String type) {
        this(type, USUAL_LENGTH);
    }

    private FixBody(String type, int capacity) {
        this.type = type;
        bytes = new byte[capacity];
    }

    /** Reads what {@link #toNote} wrote, with zero bytes behind it; null for other bytes. */
    public static FixBody ofNote(String note) {
        int typeEnd = note.indexOf(SOH);
        if (typeEnd < 1) {
            return null;
        }
        FixBody body = new FixBody(note.substring(0, typeEnd));
        byte[] fields = note.substring(typeEnd + 1, note.lastIndexOf(SOH) + 1).getBytes(StandardCharsets.ISO_8859_1);
        body.put(fields, fields.length);
        return body;
    }

    public byte[] toNote() {
        FixBody note = new FixBody(type).text(type).put(SOH).add(this);
        return Arrays.copyOf(note.bytes, note.length);
    }

    /** A notice for the people behind a session. */
    public static FixBody news(String headline, String text) {
        return new FixBody(MsgType.NEWS)
                .add(Headline.FIELD, headline)
                .add(NoLinesOfText.FIELD, 1)
                .add(Text.FIELD, text);
    }

    /** FIX has no empty values, so null and the empty text add nothing. */
    public FixBody add(int tag, String value) {
        if (value != null && !value.isEmpty()) {
            tag(tag).text(value).put(SOH);
        }
        return this;
    }

    public FixBody add(int tag, long value) {
        return tag(tag).number(value).put(SOH);
    }

    public FixBody add(int tag, char value) {
        return tag(tag).put(value).put(SOH);
    }

    public FixBody add(int tag, boolean value) {
        return add(tag, value ? 'Y' : 'N');
    }

    /** Adds the fields of another, such as the entries of a group. */
    public FixBody add(FixBody other) {
        return put(other.bytes, other.length);
    }

    /** Adds a number of the smallest unit, unless it is absent. */
    public FixBody decimal(int tag, long units, int decimals) {
        if (units == Long.MIN_VALUE) {
            return this;
        }
        return decimals == 0 ? add(tag, units) : add(tag, DecimalText.toString(units, decimals));
    }

    /** Adds a UTCTimestamp, which has milliseconds in FIX 4.4. */
    public FixBody time(int tag, long epochMs) {
        return tag(tag).date(epochMs).put('-').timeOfDay(epochMs).put(SOH);
    }

    /** Adds a time as a UTCDateOnly and a UTCTimeOnly. */
    public FixBody dateAndTime(int dateTag, int timeTag, long epochMs) {
        return tag(dateTag)
                .date(epochMs)
                .put(SOH)
                .tag(timeTag)
                .timeOfDay(epochMs)
                .put(SOH);
    }

    private FixBody date(long epochMs) {
        LocalDate date = LocalDate.ofEpochDay(Math.floorDiv(epochMs, DAY_MS));
        return number(date.getYear() * 10_000L + date.getMonthValue() * 100 + date.getDayOfMonth());
    }

    private FixBody timeOfDay(long epochMs) {
        int ms = Math.floorMod(epochMs, DAY_MS);
        digits(ms / 3_600_000, 2).put(':').digits(ms / 60_000 % 60, 2).put(':');
        return digits(ms / 1000 % 60, 2).put('.').digits(ms % 1000, 3);
    }

    private FixBody tag(int tag) {
        return number(tag).put('=');
    }

    private FixBody number(long value) {
        return value < 0 ? text(Long.toString(value)) : digits(value, AsciiEncoding.digitCount(value));
    }

    private FixBody digits(long value, int count) {
        reserve(count);
        long rest = value;
        for (int at = length + count - 1; at >= length; at--) {
            bytes[at] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
        length += count;
        return this;
    }

    /** A text cannot end its field. */
    private FixBody text(String text) {
        reserve(text.length());
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            bytes[length + i] = (byte) (next == SOH ? '|' : next > LAST_CHARACTER ? '?' : next);
        }
        length += text.length();
        return this;
    }

    private FixBody put(char character) {
        reserve(1);
        bytes[length++] = (byte) character;
        return this;
    }

    private FixBody put(byte[] more, int count) {
        reserve(count);
        System.arraycopy(more, 0, bytes, length, count);
        length += count;
        return this;
    }

    private void reserve(int count) {
        if (length + count > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(length + count, 2 * bytes.length));
        }
    }

    boolean has(int tag) {
        return (SOH + new String(bytes, 0, length, StandardCharsets.ISO_8859_1))
                .contains(SOH + Integer.toString(tag) + '=');
    }

    public String type() {
        return type;
    }

    public int length() {
        return length;
    }

    @Override
    public int memoryBytes() {
        return bytes.length + OVERHEAD_BYTES;
    }

    /** The whole message, whose header has these fields behind its type. */
    public byte[] frame(FixBody header) {
        int bodyLength = "35=|".length() + type.length() + header.length + length;
        int prefixLength = "8=|9=|".length() + BEGIN_STRING.length() + AsciiEncoding.digitCount(bodyLength);
        FixBody whole = new FixBody(type, prefixLength + bodyLength + FixFrames.TRAILER_LENGTH)
                .add(BeginString.FIELD, BEGIN_STRING)
                .add(BodyLength.FIELD, bodyLength)
                .tag(MsgType.FIELD)
                .text(type)
                .put(SOH)
                .add(header)
                .add(this);
        int sum = FixFrames.checksum(whole.bytes, 0, whole.length);
        return whole.tag(CheckSum.FIELD).digits(sum, 3).put(SOH).bytes;
    }
}
