package org.tallystick.engine.session;

import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.agrona.collections.Int2IntCounterMap;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.types.RejectReason;

/** The texts that sessions keep for their gateways. The exchange does not read them, and they end with their session. */
public final class SessionMemos {
    /** Of all memos outside slot 0. Half are reserved for participants that have few. */
    public static final int MAX_BYTES = 8 << 20;

    /** Slot 0 is outside the shared limits, so that no participant can deny it to another. */
    public static final int MAX_FIRST_LENGTH = 160;

    /** What a memo counts beside its text. */
    public static final int OVERHEAD_BYTES = 128;

    private static final int MAX_BYTES_OF_ONE = 1 << 20;
    private static final int FEW_BYTES = 4 << 10;
    private static final byte[] NO_TEXT = {};

    private final NavigableMap<Long, Memo> memos = new TreeMap<>();
    private final Int2IntCounterMap bytesByParticipant = new Int2IntCounterMap(0);
    private int bytes;

    /** Orders that were entered after it was stored have {@code firstOrderId} or a higher id. */
    public record Memo(int sessionId, int slot, byte[] text, long firstOrderId) {
        private int countedBytes() {
            return slot == 0 || text.length == 0 ? 0 : text.length + OVERHEAD_BYTES;
        }
    }

    private static long key(int sessionId, int slot) {
        return (long) sessionId * MessageLimits.MEMO_SLOTS + slot;
    }

    /** From its first memo on, a session with gateway numbers has slot 0. */
    public void open(Session session) {
        if (!session.gatewayNumbers().hasMemos) {
            put(session, get(session, 0));
        }
    }

    /** An unused slot has an empty text. */
    public Memo get(Session session, int slot) {
        Memo memo = memos.get(key(session.id(), slot));
        return memo == null ? new Memo(session.id(), slot, NO_TEXT, 0) : memo;
    }

    /** Replaces the text of a slot; returns why not, or {@code NONE}. */
    public RejectReason store(Session session, int slot, byte[] text, long nextOrderId) {
        if (slot > 0 && (session.roles() & KeyRole.TRADE.bit()) == 0) {
            return RejectReason.MISSING_ROLE;
        }
        Memo memo = new Memo(session.id(), slot, text, nextOrderId);
        int growth = memo.countedBytes() - get(session, slot).countedBytes();
        int own = bytesByParticipant.get(session.participantId()) + growth;
        boolean hasRoom = own <= MAX_BYTES_OF_ONE && bytes + growth <= (own <= FEW_BYTES ? MAX_BYTES : MAX_BYTES / 2);
        if (slot == 0 ? text.length > MAX_FIRST_LENGTH : growth > 0 && !hasRoom) {
            return RejectReason.BOUND_REACHED;
        }
        put(session, memo);
        return RejectReason.NONE;
    }

    /** Takes a memo without a check, as a snapshot has it. */
    public void put(Session session, Memo memo) {
        count(session, memo.countedBytes() - get(session, memo.slot()).countedBytes());
        memos.put(key(session.id(), memo.slot()), memo);
        session.gatewayNumbers().hasMemos = true;
    }

    void remove(Session session) {
        Collection<Memo> own = memos.subMap(key(session.id(), 0), true, key(session.id() + 1, 0), false)
                .values();
        own.forEach(memo -> count(session, -memo.countedBytes()));
        own.clear();
    }

    private void count(Session session, int growth) {
        bytes += growth;
        bytesByParticipant.addAndGet(session.participantId(), growth);
    }

    /** By session and slot. */
    public List<Memo> all() {
        return List.copyOf(memos.values());
    }
}
