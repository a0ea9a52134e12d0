package org.tallystick.flow.imports;

import java.nio.charset.StandardCharsets;

/**
 * What a file is that should be NASDAQ TotalView-ITCH 5.0, by its first message. The lengths of the messages tell: from
 * version 4 to version 5 their headers grew by six bytes.
 */
enum ItchVersion {
    ITCH_5_0(""),
    ITCH_4_1("NASDAQ TotalView-ITCH 4.1", Remedy.LATER),
    ITCH_4_0("NASDAQ TotalView-ITCH 4.0", Remedy.LATER),
    /** One of the two, which only a message with a stock can tell. */
    ITCH_4("NASDAQ TotalView-ITCH 4.0 or 4.1", Remedy.LATER),
    ITCH_3("NASDAQ TotalView-ITCH 3, which is text", Remedy.LATER),
    ITCH_2("NASDAQ ITCH 2, which is text", Remedy.LATER),
    SOUP_BIN_TCP("a capture of SoupBinTCP packets", Remedy.EXTRACT),
    MOLD_UDP_64("a capture of MoldUDP64 packets", Remedy.EXTRACT),
    PCAP("a network capture (pcap)", Remedy.EXTRACT),
    TEXT("text", "use the --format that it has");

    /** Bytes at the beginning of a file that {@link #of} looks at. */
    static final int HEAD_LENGTH = 64;

    /** Header of version 5 without that of version 4: locate, tracking number and two bytes of the time. */
    private static final int HEADER_GROWTH = 6;

    /** A stock had 6 letters up to version 4.0, and has 8 since. */
    private static final int STOCK_GROWTH = 2;

    private static final int SESSION_LENGTH = 10;

    private final String refusal;

    private static final class Remedy {
        static final String LATER = "use the file of a later day, or convert it to 5.0";
        static final String EXTRACT = "write its ITCH messages to a file, each after its length in two bytes";
    }

    ItchVersion(String what, String advice) {
        this("is " + what + ", but only files of NASDAQ TotalView-ITCH 5.0 are read; " + advice);
    }

    ItchVersion(String refusal) {
        this.refusal = refusal;
    }

    /** Says what the file is, what is read, and what to do. */
    String refusal() {
        return refusal;
    }

    /** Recognises a file by its first bytes; whatever it does not know can be 5.0. */
    static ItchVersion of(byte[] head, int count) {
        if (isPcap(head, count)) {
            return PCAP;
        }
        // The length of a binary message is below 256 and begins with a zero, where text has none.
        if (count > 2 && head[0] == 0) {
            return ofMessage((char) head[2], head[1] & 0xFF, count > 3 ? (char) head[3] : 0);
        }
        int letters = 0;
        while (letters < count && (head[letters] >= ' ' && head[letters] <= '~' || isLineEnd(head[letters]))) {
            letters++;
        }
        if (letters == SESSION_LENGTH && count > SESSION_LENGTH && head[SESSION_LENGTH] == 0) {
            return MOLD_UDP_64;
        }
        return letters < count ? ITCH_5_0 : ofText(head, count);
    }

    private static boolean isPcap(byte[] head, int count) {
        if (count < Integer.BYTES) {
            return false;
        }
        int magic = 0;
        for (int i = 0; i < Integer.BYTES; i++) {
            magic = magic << Byte.SIZE | head[i] & 0xFF;
        }
        return switch (magic) {
            // In either byte order, with micro- or nanoseconds; the last one is pcapng.
            case 0xA1B2C3D4, 0xD4C3B2A1, 0xA1B23C4D, 0x4D3CB2A1, 0x0A0D0D0A -> true;
            default -> false;
        };
    }

    private static ItchVersion ofMessage(char type, int length, char next) {
        if (isSoupBinTcp(type, length, next)) {
            return SOUP_BIN_TCP;
        }
        return type == 'T' && length == 5 ? ITCH_4 : older(type, length);
    }

    /** The packets of SoupBinTCP have a length and a type, too. One with data has the message behind them. */
    private static boolean isSoupBinTcp(char type, int length, char next) {
        return switch (type) {
            case 'A' -> length == 31;
            case 'L' -> length == 47;
            case 'J' -> length == 2;
            case '+' -> true;
            // In ITCH, an event has a number there that is no letter.
            case 'S' -> next >= 'A' && next <= 'Z' || length == 1;
            default -> length == 1;
        };
    }

    /** The version before 5.0 that has a message of this length, or else 5.0. */
    static ItchVersion older(char type, int length) {
        int length41 = type == 'R' ? 20 : ItchImporter.expectedLength(type) - HEADER_GROWTH;
        boolean hasStock = "RHAFPQ".indexOf(type) >= 0;
        if (length == length41) {
            return hasStock ? ITCH_4_1 : ITCH_4;
        }
        return hasStock && length == length41 - STOCK_GROWTH ? ITCH_4_0 : ITCH_5_0;
    }

    /** Version 3 begins with the second, version 2 has the millisecond in front of every type. */
    private static ItchVersion ofText(byte[] head, int count) {
        String text = new String(head, 0, count, StandardCharsets.US_ASCII);
        return text.matches("(?s)T[ 0-9]{5}[\r\n].*") ? ITCH_3 : text.matches("(?s)[ 0-9]{8}[A-Z].*") ? ITCH_2 : TEXT;
    }

    private static boolean isLineEnd(byte letter) {
        return letter == '\r' || letter == '\n';
    }
}
