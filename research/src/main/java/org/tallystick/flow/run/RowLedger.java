package org.tallystick.flow.run;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/** Finds the row that a message was made from. One thread may send while another one asks. */
final class RowLedger {
    /** No row: the message defines an instrument or an account. */
    static final long NONE = 0;

    /** Messages from a number on whose rows rise with them; those without a row have {@link #NONE}. */
    private record Stretch(long firstSeq, long firstRow) {}

    /**
     * The rows of a mass quote or a calendar, which its rejections do not tell.
     *
     * @param quoteId the id of the first bid
     * @param rejectedRows a bit for each row that was counted as rejected before the message was sent
     */
    record Together(long clientSeq, int rows, long quoteId, int rejectedRows) {}

    private record Note(long clientSeq, AskedRow row) {}

    private final Queue<Note> notes = new ConcurrentLinkedQueue<>();
    private final Queue<Stretch> sent = new ConcurrentLinkedQueue<>();
    private final Queue<Together> together = new ConcurrentLinkedQueue<>();
    private long nextSeq;
    private long nextRow;
    private Stretch current = new Stretch(0, NONE);

    /** Notes that a message is made from a row, or from none. */
    void sent(long clientSeq, long row) {
        if (clientSeq != nextSeq || row != nextRow) {
            sent.add(new Stretch(clientSeq, row));
        }
        nextSeq = clientSeq + 1;
        nextRow = row == NONE ? NONE : row + 1;
    }

    void sentTogether(Together message) {
        together.add(message);
    }

    /** What was noted, or null for another message; the numbers that are asked for rise. */
    Together together(long clientSeq) {
        while (!together.isEmpty() && together.peek().clientSeq < clientSeq) {
            together.remove();
        }
        Together next = together.peek();
        return next != null && next.clientSeq == clientSeq ? next : null;
    }

    /** Notes what a row asks for, unless that is null. */
    void note(long clientSeq, AskedRow row) {
        if (row != null) {
            notes.add(new Note(clientSeq, row));
        }
    }

    /**
     * What was noted for a message that was sent as its row says, or null; the numbers that are asked for rise. The rows up to
     * it that were not sent go to the consumer, since the messages in their place may have no events.
     */
    AskedRow noted(long clientSeq, Consumer<AskedRow> unsent) {
        AskedRow found = null;
        while (!notes.isEmpty() && notes.peek().clientSeq <= clientSeq) {
            Note note = notes.remove();
            if (note.row.refusal() != null) {
                unsent.accept(note.row);
            } else if (note.clientSeq == clientSeq) {
                found = note.row;
            }
        }
        return found;
    }

    /** Row of a message; the numbers that are asked for rise. */
    long row(long clientSeq) {
        while (!sent.isEmpty() && sent.peek().firstSeq <= clientSeq) {
            current = sent.remove();
        }
        return current.firstRow == NONE ? NONE : current.firstRow + clientSeq - current.firstSeq;
    }
}
