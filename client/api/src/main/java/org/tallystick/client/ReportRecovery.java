package org.tallystick.client;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.LongFunction;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.transport.GapReader;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;

/**
 * Keeps a session's reports in order while older ones come from the history. It holds the newer ones that the exchange sends
 * meanwhile, and ends when the listener has all that the exchange has sent.
 */
final class ReportRecovery implements AutoCloseable {
    /** Reports beyond this are asked for again later. */
    static final int MAX_HELD_BYTES = 8 << 20;

    private static final int STEPS_A_POLL = 256;

    private final ReportDelivery session;
    private final LongFunction<GapReader> gaps;
    private final Queue<byte[]> held = new ArrayDeque<>();
    private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
    private final ReportHeaderDecoder header = new ReportHeaderDecoder();
    private int heldBytes;
    private boolean isFull;
    private GapReader gap;
    private long nextSeq;
    private boolean isPaused;
    private boolean isClosed;

    /** The function opens the gap before a number, or returns null if it cannot. */
    ReportRecovery(ReportDelivery session, long fromReportSeq, LongFunction<GapReader> gaps) {
        this.session = session;
        this.gaps = gaps;
        nextSeq = fromReportSeq;
    }

    /** The number of the listener's next report. */
    long nextSeq() {
        return nextSeq;
    }

    /** Delivers nothing until {@link #resume}, and holds any number of reports meanwhile. */
    ReportRecovery pause() {
        isPaused = true;
        return this;
    }

    void resume() {
        isPaused = false;
    }

    boolean isPaused() {
        return isPaused;
    }

    /** Once it is, it stays so. */
    boolean isFull() {
        return isFull;
    }

    /** Takes a report that is alone in its buffer. */
    void hold(DirectBuffer report) {
        byte[] bytes = new byte[report.capacity()];
        report.getBytes(0, bytes);
        held.add(bytes);
        heldBytes += bytes.length;
        isFull = !isPaused && heldBytes >= MAX_HELD_BYTES;
    }

    /** Returns how much was done. After a listener has thrown, it continues with the next report. */
    int poll() {
        int work = 0;
        while (work < STEPS_A_POLL && !isClosed && !isPaused && step()) {
            work++;
        }
        return work;
    }

    private boolean step() {
        if (gap != null) {
            return readGap();
        }
        long firstHeld = session.expectedSeq();
        if (!held.isEmpty()) {
            view.wrap(held.peek());
            firstHeld = header.wrap(view, MessageHeaderDecoder.ENCODED_LENGTH).reportSeq();
        }
        if (nextSeq < firstHeld) {
            gap = gaps.apply(firstHeld);
            if (gap == null) {
                loseBelow(firstHeld, firstHeld);
            }
        } else if (held.isEmpty()) {
            close();
            session.onRecovered();
        } else {
            heldBytes -= held.remove().length;
            nextSeq++;
            session.deliver(view);
        }
        return true;
    }

    private boolean readGap() {
        long found = nextSeq == gap.end() ? nextSeq : gap.poll(nextSeq);
        if (isClosed) {
            return false;
        }
        if (found > nextSeq) {
            loseBelow(found, gap.uncoveredBelow());
        } else if (found == gap.end()) {
            gap.close();
            gap = null;
        } else if (found == nextSeq) {
            nextSeq++;
            session.deliver(gap.take());
        }
        return found != GapReader.NOT_YET;
    }

    private void loseBelow(long seq, long uncoveredBelow) {
        long from = nextSeq;
        nextSeq = seq;
        session.onLost(from, seq, uncoveredBelow);
    }

    /** As {@link GapReader#failure}. */
    String failure() {
        return gap == null ? null : gap.failure();
    }

    boolean isClosed() {
        return isClosed;
    }

    @Override
    public void close() {
        isClosed = true;
        held.clear();
        CloseHelper.close(gap);
    }
}
