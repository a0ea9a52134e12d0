package org.tallystick.gateway.fix.message;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Cuts the bytes of a connection into messages. Unlike the decoder of QuickFIX/J, it bounds their length. */
public final class FixFrames {
    /** Most bytes that BodyLength(9) may state. */
    public static final int MAX_BODY_LENGTH = 16_384;

    static final int TRAILER_LENGTH = "10=000|".length();

    private static final byte SOH = 1;
    private static final byte[] BEGIN = "8=FIX".getBytes(StandardCharsets.US_ASCII);

    /** BeginString(8) and BodyLength(9) end within so many bytes. */
    private static final int MAX_PREFIX = 32;

    private static final int FIRST_CAPACITY = 1024;

    private byte[] bytes = new byte[FIRST_CAPACITY];
    private int start;
    private int end;

    /** Whether it is skipping the rest of something that was reported as garbled. */
    private boolean isSeeking;

    /**
     * Bytes skipped since it last reported garbled bytes. It reports again after a while, so that an endless run is
     * noticed.
     */
    private int passedOver;

    /** Bytes that are no message. Reading may continue after them, unless they are too long. */
    public static final class GarbledException extends Exception {
        private static final long serialVersionUID = 1;

        private final boolean isTooLong;

        GarbledException(String why, boolean isTooLong) {
            super(why, null, false, false);
            this.isTooLong = isTooLong;
        }

        public boolean isTooLong() {
            return isTooLong;
        }
    }

    /** Adds bytes, once {@link #next} has returned null. */
    public void add(byte[] more) {
        int left = end - start;
        byte[] to = left + more.length > bytes.length ? new byte[left + more.length] : bytes;
        System.arraycopy(bytes, start, to, 0, left);
        System.arraycopy(more, 0, to, left, more.length);
        bytes = to;
        start = 0;
        end = left + more.length;
    }

    /** The next whole message, whose length and checksum are right; null where more bytes are needed. */
    public String next() throws GarbledException {
        while (end - start >= BEGIN.length) {
            if (Arrays.equals(bytes, start, start + BEGIN.length, BEGIN, 0, BEGIN.length)) {
                isSeeking = false;
                return message();
            }
            if (!isSeeking) {
                throw garbled("a message begins with 8=FIX.4.4");
            }
            start++;
            passedOver++;
            if (passedOver > MAX_BODY_LENGTH) {
                throw garbled("a message begins with 8=FIX.4.4");
            }
        }
        return null;
    }

    private String message() throws GarbledException {
        int limit = Math.min(end, start + MAX_PREFIX);
        int lengthAt = behindSoh(start, limit);
        int body = behindSoh(lengthAt, limit);
        if (body > limit) {
            if (limit - start == MAX_PREFIX) {
                throw garbled("BodyLength(9) must be the second field");
            }
            return null;
        }
        long length = bytes[lengthAt] == '9' && bytes[lengthAt + 1] == '=' ? number(lengthAt + 2, body - 1) : -1;
        if (length < 0) {
            throw garbled("BodyLength(9) must be the second field, and a number");
        }
        if (length > MAX_BODY_LENGTH) {
            throw new GarbledException("BodyLength(9) may be " + MAX_BODY_LENGTH + " at most", true);
        }
        int trailer = body + (int) length;
        return trailer + TRAILER_LENGTH > end ? null : checked(trailer, length);
    }

    private String checked(int trailer, long length) throws GarbledException {
        int behind = trailer + TRAILER_LENGTH;
        boolean isTrailer = bytes[trailer - 1] == SOH
                && number(trailer, trailer + 2) == 10
                && bytes[trailer + 2] == '='
                && bytes[behind - 1] == SOH;
        if (!isTrailer) {
            throw garbled("CheckSum(10) does not follow the " + length + " bytes of BodyLength(9)");
        }
        int sum = checksum(bytes, start, trailer);
        if (number(trailer + 3, behind - 1) != sum) {
            start = behind;
            throw new GarbledException("CheckSum(10) must be " + sum, false);
        }
        String message = new String(bytes, start, behind - start, StandardCharsets.ISO_8859_1);
        start = behind;
        return message;
    }

    /** Beyond the limit where there is none. */
    private int behindSoh(int from, int limit) {
        int at = from;
        while (at < limit && bytes[at] != SOH) {
            at++;
        }
        return at + 1;
    }

    /** Negative for other than digits. It saturates. */
    private long number(int from, int to) {
        long number = to > from ? 0 : -1;
        for (int at = from; at < to; at++) {
            if (bytes[at] < '0' || bytes[at] > '9') {
                return -1;
            }
            number = Math.min(Integer.MAX_VALUE, number * 10 + bytes[at] - '0');
        }
        return number;
    }

    private GarbledException garbled(String why) {
        start++;
        isSeeking = true;
        passedOver = 0;
        return new GarbledException(why, false);
    }

    static int checksum(byte[] bytes, int from, int to) {
        int sum = 0;
        for (int at = from; at < to; at++) {
            sum += bytes[at];
        }
        return sum & 0xFF;
    }
}
