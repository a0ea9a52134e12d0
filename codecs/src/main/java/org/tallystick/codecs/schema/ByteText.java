package org.tallystick.codecs.schema;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Arrays;
import org.agrona.AsciiSequenceView;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.DecimalText;

/** Text as bytes of UTF-8 while it is put together, for rows of which there are millions: nothing is made but the bytes. */
public final class ByteText {
    private static final int MAX_NUMBER_LENGTH = 20;
    private static final int DATE_LENGTH = 10;
    private static final int TIME_LENGTH = 30;
    private static final int DAYS = 8;
    private static final long NS_PER_SECOND = 1_000_000_000L;
    private static final long SECONDS_PER_DAY = 86_400;
    private static final int HUNDRED = 100;
    private static final byte[] HEX = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] TENS = new byte[HUNDRED];
    private static final byte[] ONES = new byte[HUNDRED];

    static {
        for (int i = 0; i < HUNDRED; i++) {
            TENS[i] = (byte) ('0' + i / 10);
            ONES[i] = (byte) ('0' + i % 10);
        }
    }

    private final byte[][] days = new byte[DAYS][DATE_LENGTH];
    private final int[] daysShown = new int[DAYS];
    private final AsciiSequenceView characters = new AsciiSequenceView();
    private final UnsafeBuffer view;
    private byte[] bytes;
    private int length;

    /** An empty text. Its capacity in bytes grows as needed. */
    public ByteText(int capacity) {
        bytes = new byte[capacity];
        view = new UnsafeBuffer(bytes);
        Arrays.fill(daysShown, Integer.MIN_VALUE);
    }

    public byte[] array() {
        return bytes;
    }

    public int length() {
        return length;
    }

    public void length(int shorter) {
        length = shorter;
    }

    public void clear() {
        length = 0;
    }

    public ByteText put(char character) {
        ensure(1);
        bytes[length++] = (byte) character;
        return this;
    }

    public ByteText put(byte[] text) {
        ensure(text.length);
        System.arraycopy(text, 0, bytes, length, text.length);
        length += text.length;
        return this;
    }

    public ByteText put(ByteText text) {
        ensure(text.length);
        System.arraycopy(text.bytes, 0, bytes, length, text.length);
        length += text.length;
        return this;
    }

    /** Appends text of any characters. */
    public ByteText put(String text) {
        int count = text.length();
        ensure(count);
        for (int i = 0; i < count; i++) {
            char character = text.charAt(i);
            if (character >= 0x80) {
                return put(text.substring(i).getBytes(StandardCharsets.UTF_8));
            }
            bytes[length++] = (byte) character;
        }
        return this;
    }

    public ByteText number(long value) {
        ensure(MAX_NUMBER_LENGTH);
        length += view.putLongAscii(length, value);
        return this;
    }

    /** Appends a fixed-point number as {@link DecimalText} has it. */
    public ByteText decimal(long value, int decimals) {
        if (decimals == 0) {
            return number(value);
        }
        ensure(DecimalText.MAX_LENGTH);
        length += DecimalText.format(value, decimals, bytes, length);
        return this;
    }

    /** Appends 64 bits as 16 hexadecimal digits. */
    public ByteText hex(long value) {
        ensure(Long.BYTES * 2);
        for (int shift = Long.SIZE - 4; shift >= 0; shift -= 4) {
            bytes[length++] = HEX[(int) (value >>> shift) & 0xF];
        }
        return this;
    }

    /** Appends bytes as two hexadecimal digits each. */
    public ByteText hex(DirectBuffer buffer, int offset, int count) {
        for (int i = 0; i < count; i++) {
            hexByte(buffer.getByte(offset + i) & 0xFF);
        }
        return this;
    }

    private ByteText hexByte(int value) {
        ensure(2);
        bytes[length++] = HEX[value >>> 4 & 0xF];
        bytes[length++] = HEX[value & 0xF];
        return this;
    }

    /** Appends a time as ISO-8601 in UTC with nine decimals, for example {@code 2023-02-07T01:15:00.000000000Z}. */
    public ByteText time(long epochNs) {
        ensure(TIME_LENGTH);
        long epochSecond = Math.floorDiv(epochNs, NS_PER_SECOND);
        int secondOfDay = (int) Math.floorMod(epochSecond, SECONDS_PER_DAY);
        date((int) Math.floorDiv(epochSecond, SECONDS_PER_DAY));
        bytes[length++] = 'T';
        pair(secondOfDay / 3600);
        bytes[length++] = ':';
        pair(secondOfDay / 60 % 60);
        bytes[length++] = ':';
        pair(secondOfDay % 60);
        bytes[length++] = '.';
        int rest = (int) (epochNs - epochSecond * NS_PER_SECOND);
        bytes[length++] = (byte) ('0' + rest / 100_000_000);
        pair(rest / 1_000_000 % HUNDRED);
        pair(rest / 10_000 % HUNDRED);
        pair(rest / HUNDRED % HUNDRED);
        pair(rest % HUNDRED);
        bytes[length++] = 'Z';
        return this;
    }

    /** The date of a day since the epoch; the last few are remembered. */
    private void date(int epochDay) {
        int slot = epochDay & DAYS - 1;
        if (epochDay != daysShown[slot]) {
            LocalDate date = LocalDate.ofEpochDay(epochDay);
            int at = length;
            pair(date.getYear() / HUNDRED);
            pair(date.getYear() % HUNDRED);
            bytes[length++] = '-';
            pair(date.getMonthValue());
            bytes[length++] = '-';
            pair(date.getDayOfMonth());
            System.arraycopy(bytes, at, days[slot], 0, DATE_LENGTH);
            daysShown[slot] = epochDay;
            return;
        }
        System.arraycopy(days[slot], 0, bytes, length, DATE_LENGTH);
        length += DATE_LENGTH;
    }

    private void pair(int value) {
        bytes[length++] = TENS[value];
        bytes[length++] = ONES[value];
    }

    /** Appends text in double quotes as JSON has it; bytes that are no ASCII stand for the characters of Latin-1. */
    public ByteText json(DirectBuffer buffer, int offset, int count) {
        put('"');
        for (int i = 0; i < count; i++) {
            jsonCharacter(buffer.getByte(offset + i) & 0xFF);
        }
        return put('"');
    }

    public ByteText json(String text) {
        put('"');
        for (int i = 0; i < text.length(); i++) {
            jsonCharacter(text.charAt(i));
        }
        return put('"');
    }

    private void jsonCharacter(int character) {
        if (character == '"' || character == '\\') {
            put('\\').put((char) character);
        } else if (character >= ' ' && character < 0x7F) {
            put((char) character);
        } else {
            put("\\u").hexByte(character >>> 8).hexByte(character & 0xFF);
        }
    }

    /** Appends text as a field of CSV: in double quotes where it needs them; what is no printable ASCII becomes a {@code ?}. */
    public ByteText csv(DirectBuffer buffer, int offset, int count) {
        return csv(buffer, offset, count, false);
    }

    public ByteText csv(String text) {
        boolean isQuoted = text.chars().anyMatch(ByteText::needsQuotes);
        quote(isQuoted);
        text.chars().forEach(this::csvCharacter);
        return quote(isQuoted);
    }

    /** Appends a user's text as {@link CsvText} has it; what is no printable ASCII becomes a {@code ?}. */
    public ByteText csvText(DirectBuffer buffer, int offset, int count) {
        return csv(buffer, offset, count, CsvText.needsMark(characters.wrap(buffer, offset, count)));
    }

    private ByteText csv(DirectBuffer buffer, int offset, int count, boolean isMarked) {
        boolean isQuoted = false;
        for (int i = 0; i < count; i++) {
            isQuoted |= needsQuotes(buffer.getByte(offset + i) & 0xFF);
        }
        quote(isQuoted);
        if (isMarked) {
            put(CsvText.MARK);
        }
        for (int i = 0; i < count; i++) {
            csvCharacter(buffer.getByte(offset + i) & 0xFF);
        }
        return quote(isQuoted);
    }

    private ByteText quote(boolean isQuoted) {
        return isQuoted ? put('"') : this;
    }

    private static boolean needsQuotes(int character) {
        return character == ',' || character == '"';
    }

    private void csvCharacter(int character) {
        if (character == '"') {
            put('"');
        }
        put(character >= ' ' && character < 0x7F ? (char) character : '?');
    }

    private void ensure(int more) {
        if (length + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(length + more, 2 * bytes.length));
            view.wrap(bytes);
        }
    }

    @Override
    public String toString() {
        return new String(bytes, 0, length, StandardCharsets.UTF_8);
    }
}
