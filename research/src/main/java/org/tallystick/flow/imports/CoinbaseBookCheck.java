package org.tallystick.flow.imports;

import org.tallystick.codecs.DecimalText;
import org.tallystick.flow.imports.CoinbaseMessage.Field;
import org.tallystick.flow.imports.CoinbaseMessage.Type;
import org.tallystick.flow.imports.internal.SideFile;

/** Compares one book of Coinbase's orderbook file with the messages that follow without a gap. */
final class CoinbaseBookCheck {
    private final SideFile file;
    private final long row;
    private final int priceDecimals;
    private final int sizeDecimals;
    private final SideFile.Rows contradicting = new SideFile.Rows();
    private long agreeing;

    CoinbaseBookCheck(SideFile file, long row, int priceDecimals, int sizeDecimals) {
        this.file = file;
        this.row = row;
        this.priceDecimals = priceDecimals;
        this.sizeDecimals = sizeDecimals;
    }

    /** Takes a match or the end of a listed order, which has this price and open size. A size of 0 means no such order. */
    void compare(CoinbaseMessage message, long price, long size) {
        boolean isMatch = message.type() == Type.MATCH;
        long statedPrice = number(message, Field.PRICE, priceDecimals);
        long statedSize = number(message, isMatch ? Field.SIZE : Field.REMAINING_SIZE, sizeDecimals);
        if (size == 0) {
            contradicting.add(message.row, () -> "is missing");
        } else if (statedPrice > 0 && statedPrice != price) {
            contradicting.add(message.row, () -> differs("price", price, statedPrice, priceDecimals));
        } else if (statedSize > size || !isMatch && statedSize >= 0 && statedSize < size) {
            contradicting.add(message.row, () -> differs("size", size, statedSize, sizeDecimals));
        } else if (statedSize == size) {
            agreeing++;
        }
    }

    private static long number(CoinbaseMessage message, Field field, int decimals) {
        return message.has(field) ? DecimalText.parse(message.text(field), decimals) : DecimalText.NOT_A_NUMBER;
    }

    private static String differs(String what, long listed, long stated, int decimals) {
        return "has the " + what + " " + DecimalText.toString(listed, decimals) + " here, but "
                + DecimalText.toString(stated, decimals) + " there";
    }

    /** Reports the findings to the file. */
    void finish() {
        if (contradicting.count() > agreeing) {
            file.doubt(
                    row,
                    "the order in row " + contradicting.first() + " of the log " + contradicting.detail()
                            + ". Messages that contradict the book: " + contradicting.count()
                            + ". Is the book of another product, time or unit?");
        }
    }
}
