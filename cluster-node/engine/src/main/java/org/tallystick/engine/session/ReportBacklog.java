package org.tallystick.engine.session;

import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.engine.session.ReportBacklogs.Chunk;

/**
 * The reports of one session that its ring has evicted and its client may still need. They end where the ring begins,
 * so backlog and ring are read as one sequence. It is not part of the replicated state: it changes replies, and never
 * an event.
 */
public final class ReportBacklog {
    /** How long the reports of a detached session are kept, in firings of the timer. */
    public static final int DETACHED_FIRINGS = 600;

    /** Sent reports may be lost with their connection, so they stay for one to two such periods. */
    static final int SENT_FIRINGS = 300;

    /** A client that takes no report for so long is not reading. */
    private static final int STALLED_FIRINGS = 10;

    /** How many reports a session may get a second time between two firings. */
    private static final int RESENT_PER_FIRING = 8192;

    final int participantId;
    int chunks;
    boolean isListed;

    private final ReportBacklogs all;
    private final ReportRing ring;
    private Chunk first;
    private Chunk last;

    // Where the last poll has left off.
    private Chunk readChunk;
    private int readOffset;
    private long readSeq;

    private boolean isAttached;
    private long unsentSeq;
    private long keepsAllUntil;

    private long begunFiring;
    private long agedFiring;
    private long agedSeq;
    private long movedFiring;
    private long movedSeq;

    private long neverSentSeq;
    private long resentFiring;
    private int resent;

    ReportBacklog(ReportBacklogs all, ReportRing ring, int participantId) {
        this.all = all;
        this.ring = ring;
        this.participantId = participantId;
    }

    /** The oldest report of backlog and ring; {@link #nextSeq} if there is none. */
    public long oldestSeq() {
        return first == null ? ring.oldestSeq() : first.firstSeq;
    }

    /** The number that the session's next report will have. */
    public long nextSeq() {
        return ring.nextSeq();
    }

    public int ringCapacity() {
        return ring.capacity();
    }

    /** The client has named the report that it needs next. */
    public void sendFrom(long seq) {
        neverSentSeq = Math.max(neverSentSeq, unsentSeq);
        isAttached = true;
        keepsAllUntil = 0;
        movedFiring = all.firings;
        sentBelow(seq);
    }

    /** The reports before this one have left. */
    public void sentBelow(long seq) {
        unsentSeq = seq;
        tellRing();
    }

    /** Nobody knows which reports the client has read: keeps all for so many firings, or until {@link #sendFrom}. */
    void keepAll(int firings) {
        keepsAllUntil = all.firings + firings;
        tellRing();
    }

    /** The session has lost its connection, and its client may come back. */
    public void onDetached() {
        isAttached = false;
        keepAll(DETACHED_FIRINGS);
    }

    /** Counts a report that is about to be sent. False if the session has had too many a second time since the last firing. */
    public boolean maySend(long seq) {
        if (seq >= neverSentSeq) {
            return true;
        }
        if (resentFiring != all.firings) {
            resentFiring = all.firings;
            resent = 0;
        }
        if (resent == RESENT_PER_FIRING) {
            return false;
        }
        resent++;
        return true;
    }

    /** Wraps a report until the next call of the engine; false, and the view untouched, where it is not held. */
    public boolean poll(long seq, UnsafeBuffer view) {
        if (first == null || seq >= ring.oldestSeq()) {
            return ring.poll(seq, view);
        }
        if (seq < first.firstSeq) {
            return false;
        }
        seek(seq);
        view.wrap(readChunk.bytes, readOffset + Integer.BYTES, readChunk.bytes.getInt(readOffset));
        return true;
    }

    private void seek(long seq) {
        Chunk chunk = readChunk == null ? first : readChunk;
        while (seq < chunk.firstSeq) {
            chunk = chunk.previous;
        }
        while (seq >= chunk.endSeq) {
            chunk = chunk.next;
        }
        if (!chunk.equals(readChunk) || seq < readSeq) {
            readChunk = chunk;
            readOffset = 0;
            readSeq = chunk.firstSeq;
        }
        for (; readSeq < seq; readSeq++) {
            readOffset += RingBudget.sizeOf(chunk.bytes.getInt(readOffset));
        }
    }

    /** The ring is about to evict its oldest report. */
    void onEvicting(long seq) {
        if (!keepsAll() && !(isAttached && seq >= unsentSeq)) {
            dropBelow(Long.MAX_VALUE);
            return;
        }
        UnsafeBuffer report = all.evicted;
        ring.poll(seq, report);
        int size = RingBudget.sizeOf(report.capacity());
        if ((last == null || last.length + size > ReportBacklogs.CHUNK_BYTES) && !addChunk(seq)) {
            all.dropped += isAttached && seq >= unsentSeq ? 1 : 0;
            return;
        }
        last.bytes.putInt(last.length, report.capacity());
        last.bytes.putBytes(last.length + Integer.BYTES, report, 0, report.capacity());
        last.length += size;
        last.endSeq++;
    }

    private boolean addChunk(long seq) {
        // This may take chunks from this very backlog.
        Chunk chunk = all.take();
        if (chunk == null) {
            return false;
        }
        chunk.begin(seq, last);
        if (last == null) {
            first = chunk;
            begunFiring = all.firings;
            agedFiring = all.firings;
            agedSeq = 0;
            all.add(this);
        } else {
            last.next = chunk;
        }
        last = chunk;
        chunks++;
        tellRing();
        return true;
    }

    void onTimer() {
        if (movedSeq != unsentSeq) {
            movedSeq = unsentSeq;
            movedFiring = all.firings;
        }
        if (keepsAll()) {
            return;
        }
        if (!isAttached) {
            dropBelow(Long.MAX_VALUE);
        } else if (all.firings - agedFiring >= SENT_FIRINGS) {
            dropBelow(Math.min(agedSeq, unsentSeq));
            agedFiring = all.firings;
            agedSeq = unsentSeq;
        }
    }

    /** Whether its client has taken a report lately, or has not had the time. */
    boolean isRead() {
        return isAttached
                && (movedSeq != unsentSeq || all.firings - Math.max(movedFiring, begunFiring) < STALLED_FIRINGS);
    }

    boolean hasEnded() {
        return !equals(ring.backlog);
    }

    void dropSent() {
        dropBelow(unsentSeq);
    }

    /** Gives up its oldest chunks, whether or not they were sent. */
    void dropOldest(int count) {
        for (int i = 0; i < count; i++) {
            all.dropped += isAttached ? Math.max(0, first.endSeq - Math.max(first.firstSeq, unsentSeq)) : 0;
            dropBelow(first.endSeq);
        }
    }

    /** Discards reports until it is enabled again. */
    void clear() {
        isAttached = false;
        keepsAllUntil = 0;
        dropBelow(Long.MAX_VALUE);
    }

    private void dropBelow(long seq) {
        while (first != null && first.endSeq <= seq) {
            Chunk chunk = first;
            first = chunk.next;
            chunks--;
            readChunk = null;
            all.giveBack(chunk);
        }
        if (first == null) {
            last = null;
        } else {
            first.previous = null;
        }
        tellRing();
    }

    private boolean keepsAll() {
        return all.firings < keepsAllUntil;
    }

    /** A backlog that holds anything must see every eviction, or a gap would open between it and the ring. */
    private void tellRing() {
        if (first != null || keepsAll()) {
            ring.watchedFromSeq = 0;
        } else {
            ring.watchedFromSeq = isAttached ? unsentSeq : Long.MAX_VALUE;
        }
    }
}
