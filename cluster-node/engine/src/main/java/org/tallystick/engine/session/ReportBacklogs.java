package org.tallystick.engine.session;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.agrona.BufferUtil;
import org.agrona.collections.ArrayListUtil;
import org.agrona.collections.Long2LongCounterMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The memory that the {@link ReportBacklog}s of all sessions share. Whoever sends an engine's reports has one. At its limit,
 * reports that were sent go first, then those of clients that are not reading, then those of the participant that holds most.
 */
public final class ReportBacklogs {
    static final int CHUNK_BYTES = 16 * 1024;

    /** Spare chunks are freed, so many with each firing, once none was needed for a while. */
    private static final int FREED_PER_FIRING = 256;

    private static final int SPARE_FIRINGS = 100;

    /** Firings within which an attached client asks a new leader for the reports that it has missed. */
    private static final int FAILOVER_FIRINGS = 100;

    /** The part of its chunks that a backlog loses at once. */
    private static final int LOST_PART = 8;

    final UnsafeBuffer evicted = new UnsafeBuffer(0, 0);
    long firings;
    long dropped;

    private final long maxChunks;
    private final boolean isOffHeap;

    /** All that hold chunks, and some that did since the last firing. */
    private final ArrayList<ReportBacklog> holders = new ArrayList<>();

    private final Long2LongCounterMap chunksByParticipant = new Long2LongCounterMap(0);
    private Chunk spare;
    private long allocatedChunks;
    private long usedChunks;
    private long takenFiring;

    /** Consecutive reports, each a 32-bit length and its bytes, padded as in a ring. */
    static final class Chunk {
        final UnsafeBuffer bytes;
        long firstSeq;
        long endSeq;
        int length;
        Chunk previous;
        Chunk next;

        private Chunk(ByteBuffer memory) {
            bytes = new UnsafeBuffer(memory);
        }

        void begin(long seq, Chunk after) {
            firstSeq = seq;
            endSeq = seq;
            length = 0;
            previous = after;
            next = null;
        }
    }

    private ReportBacklogs(long limitBytes, boolean isOffHeap) {
        this.maxChunks = limitBytes / CHUNK_BYTES;
        this.isOffHeap = isOffHeap;
    }

    /** For a node: a burst leaves no garbage that would take a full collection. */
    public static ReportBacklogs offHeap(long limitBytes) {
        return new ReportBacklogs(limitBytes, true);
    }

    /** For an engine whose reports are all read after each command. */
    public static ReportBacklogs unlimited() {
        return new ReportBacklogs(Long.MAX_VALUE, false);
    }

    /** The backlog of a session. It keeps nothing until it is given the report at which sending continues. */
    public ReportBacklog of(Session session) {
        ReportRing ring = session.reports;
        if (ring.backlog == null) {
            ring.backlog = new ReportBacklog(this, ring, session.participantId());
        }
        return ring.backlog;
    }

    /** A new leader cannot know what the clients of these sessions have read, so it keeps all until they have had time to ask. */
    public void takeOver(List<Session> sessions) {
        clear(sessions);
        for (Session session : sessions) {
            ReportBacklog backlog = of(session);
            if (session.isAttached()) {
                backlog.sendFrom(session.nextReportSeq());
                backlog.keepAll(FAILOVER_FIRINGS);
            } else {
                backlog.onDetached();
            }
        }
    }

    /** Ends the backlogs of these sessions, and frees the memory that is then unused. */
    public void clear(List<Session> sessions) {
        for (Session session : sessions) {
            session.reports.endBacklog();
        }
        // At the next firing, an ended backlog would stop its ring from showing evictions to the new one.
        holders.removeIf(ReportBacklog::hasEnded);
        freeSpare(Integer.MAX_VALUE);
    }

    /** Call it with each firing of the timer. It is the only clock here. */
    public void onTimer() {
        firings++;
        for (int i = holders.size() - 1; i >= 0; i--) {
            ReportBacklog backlog = holders.get(i);
            backlog.onTimer();
            if (backlog.chunks == 0) {
                backlog.isListed = false;
                ArrayListUtil.fastUnorderedRemove(holders, i);
            }
        }
        if (firings - takenFiring > SPARE_FIRINGS) {
            freeSpare(FREED_PER_FIRING);
        }
    }

    /** The memory that is allocated now. */
    public long bytes() {
        return allocatedChunks * CHUNK_BYTES;
    }

    public long limitBytes() {
        return maxChunks * CHUNK_BYTES;
    }

    /** Unsent reports of attached sessions that were given up at the limit. */
    public long dropped() {
        return dropped;
    }

    void add(ReportBacklog backlog) {
        if (!backlog.isListed) {
            backlog.isListed = true;
            holders.add(backlog);
        }
    }

    /** Null only if the limit is below one chunk. */
    Chunk take() {
        if (maxChunks == 0) {
            return null;
        }
        if (usedChunks == maxChunks) {
            reclaim();
        }
        usedChunks++;
        takenFiring = firings;
        if (spare == null) {
            allocatedChunks++;
            return new Chunk(isOffHeap ? ByteBuffer.allocateDirect(CHUNK_BYTES) : ByteBuffer.allocate(CHUNK_BYTES));
        }
        Chunk chunk = spare;
        spare = chunk.next;
        return chunk;
    }

    void giveBack(Chunk chunk) {
        usedChunks--;
        chunk.previous = null;
        chunk.next = spare;
        spare = chunk;
    }

    private void freeSpare(int most) {
        for (int i = 0; i < most && spare != null; i++) {
            BufferUtil.free(spare.bytes);
            spare = spare.next;
            allocatedChunks--;
        }
    }

    private void reclaim() {
        holders.forEach(ReportBacklog::dropSent);
        if (usedChunks == maxChunks) {
            shrinkHeaviest(false);
        }
        if (usedChunks == maxChunks) {
            shrinkHeaviest(true);
        }
    }

    /** By participant, so that many sessions with small backlogs cannot push out another's large one. */
    private void shrinkHeaviest(boolean areRead) {
        int heaviest = heaviestParticipant(areRead);
        int largest = 0;
        for (ReportBacklog backlog : holders) {
            if (backlog.participantId == heaviest && backlog.isRead() == areRead) {
                largest = Math.max(largest, backlog.chunks);
            }
        }
        for (ReportBacklog backlog : holders) {
            if (backlog.participantId == heaviest && backlog.isRead() == areRead && backlog.chunks > largest / 2) {
                backlog.dropOldest(Math.max(1, backlog.chunks / LOST_PART));
            }
        }
    }

    private int heaviestParticipant(boolean areRead) {
        chunksByParticipant.clear();
        int heaviest = 0;
        long most = 0;
        for (ReportBacklog backlog : holders) {
            if (backlog.chunks > 0 && backlog.isRead() == areRead) {
                long held = chunksByParticipant.addAndGet(backlog.participantId, backlog.chunks);
                if (held > most) {
                    most = held;
                    heaviest = backlog.participantId;
                }
            }
        }
        return heaviest;
    }
}
