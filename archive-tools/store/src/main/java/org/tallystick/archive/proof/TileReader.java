package org.tallystick.archive.proof;

import org.agrona.DirectBuffer;
import org.tallystick.archive.proof.NoProofException.Reason;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.client.seal.Leaves;
import org.tallystick.client.seal.TreeHasher;

/** Hashes events of one tile again, and keeps what a proof shows of one of them. */
final class TileReader implements EventHandler {
    private final HistoryLeaves leaves;
    private final long firstSeq;
    private final long lastSeq;
    private final long provedSeq;
    private final Leaves.Part part;
    private final byte[] hashes = new byte[GrowingTree.TILE * TreeHasher.LENGTH];
    private long nextSeq;
    private byte[] extra;

    TileReader(HistoryLeaves leaves, long firstSeq, long lastSeq, long provedSeq, Leaves.Part part) {
        this.leaves = leaves;
        this.firstSeq = firstSeq;
        this.lastSeq = lastSeq;
        this.provedSeq = provedSeq;
        this.part = part;
        this.nextSeq = firstSeq;
    }

    /** Returns the leaf hashes, each at its place in the tile. */
    byte[] read(EventRange events) {
        try {
            events.read(firstSeq, lastSeq, this);
        } catch (EventsPurgedException e) {
            throw new NoProofException(
                    Reason.EVENTS_PURGED,
                    "the proof needs the events from " + firstSeq + " on, and those before " + e.oldestSeq()
                            + " were purged. The operator can make it from a backup, with 'tally seal prove --dir'",
                    e);
        }
        if (nextSeq <= lastSeq) {
            throw new NoProofException(
                    Reason.UNAVAILABLE,
                    "the record does not have the sealed event " + nextSeq + ", which the proof needs");
        }
        return hashes;
    }

    byte[] extra() {
        if (extra == null) {
            throw new NoProofException(Reason.NO_TRADE, "event " + provedSeq + " is not a trade, so it has no sides");
        }
        return extra;
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        if (seq == nextSeq && seq <= lastSeq) {
            nextSeq++;
            Leaves.Leaf leaf = leaves.of(seq, topic, templateId, buffer, offset, length);
            leaf.hash(hashes, (int) ((seq - 1) % GrowingTree.TILE) * TreeHasher.LENGTH);
            if (seq == provedSeq && (part == Leaves.Part.WHOLE || leaf.isTrade())) {
                extra = leaf.extra(part);
            }
        }
    }
}
