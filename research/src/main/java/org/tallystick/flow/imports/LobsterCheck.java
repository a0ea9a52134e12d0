package org.tallystick.flow.imports;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.imports.LobsterLevels.ShownSide;
import org.tallystick.flow.imports.internal.SideFile;
import org.tallystick.flow.imports.internal.SideFile.Repair;

/** Reads a LOBSTER orderbook file beside the messages, and checks that each row shows the effect of its message. */
final class LobsterCheck {
    private static final int FEWEST_TO_REJECT = 20;
    private static final long NOT_COUNTED = Long.MIN_VALUE;

    private final SideFile file;
    private final Path messages;
    private final long messageRows;
    private final LobsterLevels levels;
    private final SideFile.Rows contradicting = new SideFile.Rows();
    private long agreeing;
    private boolean hasEnded;

    /** The rows that the orderbook file has more than the message file. Only a suspected repetition needs the count. */
    private long surplus = NOT_COUNTED;

    LobsterCheck(SideFile file, LobsterLevels levels, Path messages, long messageRows) {
        this.file = file;
        this.levels = levels;
        this.messages = messages;
        this.messageRows = messageRows;
    }

    /** Reads the levels after a message; false at the end of the file. */
    boolean next(LobsterMessages message) throws IOException {
        if (hasEnded) {
            return false;
        }
        hasEnded = !(message.isOfOrder() && message.count() > 1 ? nextChecked(message) : levels.next(message));
        if (hasEnded) {
            file.doubt(
                    levels.row(),
                    "the file ends here, so the messages from row " + message.row() + " on have no levels");
        }
        return !hasEnded;
    }

    private boolean nextChecked(LobsterMessages message) throws IOException {
        ShownSide shown = levels.asRecorded(message.side);
        long before = shown.sizeAt(message.price);
        long bestPrice = shown.prices[0];
        long bestSize = shown.sizeAt(bestPrice);
        long change = message.type == LobsterMessages.NEW ? message.size : -message.size;
        shown = levels.side(message.side);
        while (levels.next(message)) {
            long after = shown.sizeAt(message.price);
            if (before == ShownSide.UNSEEN || after == ShownSide.UNSEEN) {
                return true;
            }
            // An execution in a cross may have another price than its order.
            if (after - before == change
                    || message.type == LobsterMessages.EXECUTION && shown.sizeAt(bestPrice) == bestSize + change) {
                agreeing++;
                return true;
            }
            // After a contradiction, an unchanged row may as well be an overwritten one.
            if (!levels.repeatsRow() || contradicting.count() > 0 || !hasSurplus()) {
                contradicting.add(levels.row(), () -> describe(message, change, after - before));
                return true;
            }
            surplus--;
            file.repair(Repair.REPEATED, levels.dropRow());
        }
        return false;
    }

    private boolean hasSurplus() throws IOException {
        if (surplus == NOT_COUNTED) {
            surplus = 0;
            if (!file.isTrusted && Files.isRegularFile(file.path)) {
                try (LobsterLevels all = new LobsterLevels(file.path)) {
                    all.skipRest(row -> {});
                    surplus = all.row() - messageRows;
                }
            }
        }
        return surplus > 0;
    }

    private static String describe(LobsterMessages message, long change, long shown) {
        return "the " + (message.side == Side.BUY ? "bids" : "asks") + " at "
                + DecimalText.toString(message.price, LobsterImporter.PRICE_DECIMALS) + " change by " + shown
                + ", but by " + change + " in row " + message.row() + " of the messages";
    }

    /** Reports the findings after the last message. */
    void finish() throws FlowFormatException {
        if (contradicting.count() == 0 && !file.isTrusted) {
            levels.skipRest(row -> {
                if (row > messageRows) {
                    file.repair(Repair.OUTSIDE, row);
                }
            });
        }
        String name = symbolAndDay(file.path);
        String expected = symbolAndDay(messages);
        // A name alone proves nothing, since files get renamed.
        String cause = name.isEmpty() || expected.isEmpty() || name.equals(expected)
                ? ": are rows lost, repeated or out of order, or is the file of another symbol, day or unit?"
                : ": the file's name says " + name + ", not " + expected;
        if (agreeing == 0 && contradicting.count() >= FEWEST_TO_REJECT) {
            file.reject(contradicting.first(), contradicting.detail() + ", and no row fits its message" + cause);
        }
        file.doubt(contradicting, cause);
    }

    private static String symbolAndDay(Path path) {
        return Importer.symbolOf(path)
                .flatMap(symbol -> Importer.dateOf(path).map(day -> symbol + " " + day))
                .orElse("");
    }
}
