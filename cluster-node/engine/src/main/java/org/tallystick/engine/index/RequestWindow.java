package org.tallystick.engine.index;

import java.util.function.Consumer;
import java.util.function.Function;
import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.book.HandleTable;
import org.tallystick.engine.book.Rows;
import org.tallystick.engine.book.SideTable;
import org.tallystick.engine.request.KeyedRequest;

/**
 * The last requests that had a key, bounded by age, by participant and in all. When all room is taken, the participant
 * with the most keys loses its oldest: nobody can push out the keys of one that holds no more than an equal share.
 */
public final class RequestWindow {
    private static final int NONE = SideTable.NONE;
    private static final int KEY_HIGH = 0;
    private static final int KEY_LOW = 1;
    private static final int BODY_HASH = 2;
    private static final int TIME = 3;
    private static final int EVENT_SEQ = 4;
    private static final int CREATED_ID = 5;

    /** Participant in the high half, then template and reason in 16 bits each. */
    private static final int WHO_AND_WHAT = 6;

    private static final int OLDER = 7;
    private static final int NEWER = 8;
    private static final int NEWER_OF_OWNER = 9;

    private final int maxPerParticipant;
    private final int maxTotal;
    private final long windowNs;
    private final long indexSeed;
    private final SideTable rows = new SideTable(NEWER_OF_OWNER + 1);

    /** By participant; looked up, and never walked through. */
    private final Int2ObjectHashMap<Share> shares = new Int2ObjectHashMap<>();

    /** Participants, the one with the most keys first, then by id. */
    private final DueHeap bySize = new DueHeap(new DueHeap.Places());

    /** Null before the first key. */
    private HandleTable byKey;

    private int oldest = NONE;
    private int newest = NONE;

    /** The keys of one participant. */
    private static final class Share {
        private int oldest;
        private int newest;
        private int size;
    }

    /** The seed scatters the index, and never changes a result. */
    public RequestWindow(int maxPerParticipant, int maxTotal, long windowNs, long indexSeed) {
        this.maxPerParticipant = maxPerParticipant;
        this.maxTotal = maxTotal;
        this.windowNs = windowNs;
        this.indexSeed = indexSeed;
    }

    /** Fills in the rest of a request whose participant and key are known here; else answers false. */
    public boolean find(KeyedRequest request) {
        if (byKey == null) {
            return false;
        }
        int hash = hash(request);
        for (int row = byKey.first(hash); row != HandleTable.NONE; row = byKey.next(row, hash)) {
            if (rows.get(row, KEY_HIGH) == request.keyHigh
                    && rows.get(row, KEY_LOW) == request.keyLow
                    && ownerOf(row) == request.participantId) {
                read(rows, row, request);
                return true;
            }
        }
        return false;
    }

    private int hash(KeyedRequest request) {
        return byKey.hash(request.keyLow, byKey.hash(request.keyHigh, request.participantId));
    }

    /** Remembers a request whose key is not known, and that is not older than any other. */
    public void add(KeyedRequest request) {
        if (byKey == null) {
            byKey = new HandleTable(indexSeed);
        }
        int row = rows.allocate();
        write(row, request);
        byKey.insert(hash(request), row);
        join(newest, row);
        join(row, NONE);
        Share share = shares.computeIfAbsent(request.participantId, id -> new Share());
        if (share.size == 0) {
            share.oldest = row;
        } else {
            rows.set(share.newest, NEWER_OF_OWNER, row);
        }
        share.newest = row;
        resize(request.participantId, share, 1);
        if (share.size > maxPerParticipant || byKey.size() > maxTotal) {
            forgetOldestOf(bySize.first());
        }
    }

    /** Forgets at most so many keys whose time is over. */
    public void expire(long nowNs, long most) {
        for (long i = 0; i < most && oldest != NONE && nowNs - rows.get(oldest, TIME) >= windowNs; i++) {
            forgetOldestOf(ownerOf(oldest));
        }
    }

    /** Keys from the future count as used now. */
    public void setTimeBack(long nowNs) {
        for (int row = newest; row != NONE && rows.get(row, TIME) > nowNs; row = (int) rows.get(row, OLDER)) {
            rows.set(row, TIME, nowNs);
        }
    }

    /** A participant was closed. */
    public void forget(int participantId) {
        Share share = shares.get(participantId);
        while (share != null && share.size > 0) {
            forgetOldestOf(participantId);
        }
        shares.remove(participantId);
        bySize.remove(participantId);
    }

    private void forgetOldestOf(int participantId) {
        Share share = shares.get(participantId);
        int row = share.oldest;
        share.oldest = (int) rows.get(row, NEWER_OF_OWNER);
        resize(participantId, share, -1);
        join((int) rows.get(row, OLDER), (int) rows.get(row, NEWER));
        byKey.remove(row);
        rows.free(row);
    }

    public int count() {
        return byKey == null ? 0 : byKey.size();
    }

    private void resize(int participantId, Share share, int by) {
        share.size += by;
        bySize.remove(participantId);
        bySize.add(participantId, -share.size, participantId);
    }

    private void join(int older, int newer) {
        if (older == NONE) {
            oldest = newer;
        } else {
            rows.set(older, NEWER, newer);
        }
        if (newer == NONE) {
            newest = older;
        } else {
            rows.set(newer, OLDER, older);
        }
    }

    /** Visits all requests, the oldest first, in one object. */
    public void forEach(Consumer<KeyedRequest> visitor) {
        KeyedRequest request = new KeyedRequest();
        Cursor cursor = cursor(table -> table);
        while (cursor.next(request)) {
            visitor.accept(request);
        }
    }

    /** Reads the requests as they are now, from the copy that a function makes of their table. */
    public Cursor cursor(Function<SideTable, Rows> copier) {
        return new Cursor(oldest == NONE ? rows : copier.apply(rows), oldest);
    }

    /** Bytes that such a copy takes. */
    public long copyLength() {
        return oldest == NONE ? 0 : rows.memoryBytes();
    }

    /** Walks through requests, the oldest first. */
    public static final class Cursor {
        private final Rows rows;
        private int row;

        private Cursor(Rows rows, int first) {
            this.rows = rows;
            this.row = first;
        }

        /** Fills in the next request; false where none is left. */
        public boolean next(KeyedRequest into) {
            if (row == NONE) {
                return false;
            }
            read(rows, row, into);
            row = (int) rows.get(row, NEWER);
            return true;
        }
    }

    private int ownerOf(int row) {
        return (int) (rows.get(row, WHO_AND_WHAT) >>> Integer.SIZE);
    }

    private void write(int row, KeyedRequest from) {
        rows.set(row, KEY_HIGH, from.keyHigh);
        rows.set(row, KEY_LOW, from.keyLow);
        rows.set(row, BODY_HASH, from.bodyHash);
        rows.set(row, TIME, from.timeNs);
        rows.set(row, EVENT_SEQ, from.eventSeq);
        rows.set(row, CREATED_ID, from.createdId);
        rows.set(
                row,
                WHO_AND_WHAT,
                (long) from.participantId << Integer.SIZE
                        | (from.templateId & 0xFFFFL) << Short.SIZE
                        | from.reason.value());
    }

    private static void read(Rows rows, int row, KeyedRequest into) {
        into.keyHigh = rows.get(row, KEY_HIGH);
        into.keyLow = rows.get(row, KEY_LOW);
        into.bodyHash = rows.get(row, BODY_HASH);
        into.timeNs = rows.get(row, TIME);
        into.eventSeq = rows.get(row, EVENT_SEQ);
        into.createdId = rows.get(row, CREATED_ID);
        into.participantId = (int) (rows.get(row, WHO_AND_WHAT) >>> Integer.SIZE);
        into.templateId = (int) rows.get(row, WHO_AND_WHAT) >>> Short.SIZE;
        into.reason = RejectReason.get((short) rows.get(row, WHO_AND_WHAT));
    }
}
