package org.tallystick.gateway.fix.message;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;

/**
 * The sides of a mass quote that the gateway itself has rejected, as the acknowledgement states them outside its groups.
 *
 * @param code QuoteRejectReason(300) of the first
 * @param why the reason of the first, with its explanation
 * @param sides all of them, as Text(58) lists them
 */
record RejectedSides(int code, String why, String sides) {
    static final String SEPARATOR = "; ";

    /** Stands for the sides whose notes the ring has dropped. */
    static final RejectedSides LOST = new RejectedSides(
            FixRejects.ofQuote(RejectReason.HISTORY_LOST),
            RejectReason.HISTORY_LOST + ": the gateway rejected some entries, and no longer knows which",
            "");

    private static final Pattern TEXT = Pattern.compile("(?s)(\\d\\d?)\\x01(.*?)\\x01(.*)");

    /** The side is null for an entry that states none. */
    static String describe(String symbol, Side side, RejectReason reason) {
        return symbol + (side == null ? " " : side == Side.BUY ? " bid " : " offer ") + reason;
    }

    /** Reads the text that gateways of earlier releases have left in a ring; null for another text. */
    static RejectedSides parse(String note) {
        Matcher text = TEXT.matcher(note);
        return text.matches() ? new RejectedSides(Integer.parseInt(text.group(1)), text.group(2), text.group(3)) : null;
    }
}
