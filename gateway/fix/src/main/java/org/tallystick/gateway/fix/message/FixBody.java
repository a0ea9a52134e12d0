package org.tallystick.gateway.fix.message;

import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import org.tallystick.codecs.DecimalText;
import quickfix.field.Headline;
import quickfix.field.MsgType;
import quickfix.field.NoLinesOfText;
import quickfix.field.Text;

/** An outgoing message without its header and trailer. Fields stand in the order in which they are added. */
public final class FixBody implements Outgoing {
    /** Ends every field. */
    public static final char SOH = '\u0001';

    private static final int USUAL_LENGTH = 256;
    private static final int OVERHEAD_BYTES = 64;

    private final String type;
    private final StringBuilder fields = new StringBuilder(USUAL_LENGTH);

    public FixBody(String type) {
        this.type = type;
    }

    /** Reads what {@link #toNote} wrote, with zero bytes behind it; null for other bytes. */
    public static FixBody ofNote(String note) {
        int typeEnd = note.indexOf(SOH);
        if (typeEnd < 1) {
            return null;
        }
        FixBody body = new FixBody(note.substring(0, typeEnd));
        body.fields.append(note, typeEnd + 1, note.lastIndexOf(SOH) + 1);
        return body;
    }

    public byte[] toNote() {
        return (type + SOH + fields).getBytes(StandardCharsets.ISO_8859_1);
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
            fields.append(tag).append('=').append(value.replace(SOH, '|')).append(SOH);
        }
        return this;
    }

    public FixBody add(int tag, long value) {
        fields.append(tag).append('=').append(value).append(SOH);
        return this;
    }

    public FixBody add(int tag, char value) {
        fields.append(tag).append('=').append(value).append(SOH);
        return this;
    }

    public FixBody add(int tag, boolean value) {
        return add(tag, value ? 'Y' : 'N');
    }

    /** Adds the fields of another, such as the entries of a group. */
    public FixBody add(FixBody other) {
        fields.append(other.fields);
        return this;
    }

    /** Adds a number of the smallest unit, unless it is absent. */
    public FixBody decimal(int tag, long units, int decimals) {
        return units == Long.MIN_VALUE ? this : add(tag, DecimalText.toString(units, decimals));
    }

    /** Adds a UTCTimestamp, which has milliseconds in FIX 4.4. */
    public FixBody time(int tag, long epochMs) {
        LocalDateTime time = LocalDateTime.ofEpochSecond(Math.floorDiv(epochMs, 1000), 0, ZoneOffset.UTC);
        fields.append(tag)
                .append('=')
                .append(time.getYear() * 10_000 + time.getMonthValue() * 100 + time.getDayOfMonth());
        twoDigits('-', time.getHour());
        twoDigits(':', time.getMinute());
        twoDigits(':', time.getSecond());
        int millis = Math.floorMod(epochMs, 1000);
        twoDigits('.', millis / 10);
        fields.append(millis % 10).append(SOH);
        return this;
    }

    /** Adds a time as a UTCDateOnly and a UTCTimeOnly. */
    public FixBody dateAndTime(int dateTag, int timeTag, long epochMs) {
        int start = fields.length();
        time(dateTag, epochMs);
        int dash = fields.indexOf("-", start);
        fields.replace(dash, dash + 1, SOH + Integer.toString(timeTag) + '=');
        return this;
    }

    private void twoDigits(char before, int value) {
        fields.append(before).append((char) ('0' + value / 10)).append((char) ('0' + value % 10));
    }

    public String type() {
        return type;
    }

    public int length() {
        return fields.length();
    }

    @Override
    public int memoryBytes() {
        return fields.capacity() + OVERHEAD_BYTES;
    }

    /** The whole message, whose header has these fields behind its type. */
    public byte[] frame(FixBody header) {
        String start = "35=" + type + SOH;
        int length = start.length() + header.length() + length();
        byte[] bytes = ("8=FIX.4.4" + SOH + "9=" + length + SOH + start + header.fields + fields + "10=000" + SOH)
                .getBytes(StandardCharsets.ISO_8859_1);
        int sum = FixFrames.checksum(bytes, 0, bytes.length - FixFrames.TRAILER_LENGTH);
        bytes[bytes.length - 4] += (byte) (sum / 100);
        bytes[bytes.length - 3] += (byte) (sum / 10 % 10);
        bytes[bytes.length - 2] += (byte) (sum % 10);
        return bytes;
    }
}
