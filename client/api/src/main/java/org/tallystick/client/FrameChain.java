package org.tallystick.client;

import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.transport.RecordedStream;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.internal.ClockResetRules;

/** Where a reader stands in the stream, and that the frames of one node go on where those of another ended. */
final class FrameChain {
    private final EventHandler handler;
    private final FrameReader frames;
    private final Checkpoint start;
    private final long wantedSeq;
    private long checkpointPosition;
    private long checkpointSeq;
    private long checkpointHash;
    private long position;
    private long lastFrameBegin;

    /** What the last frame takes of the stream, without the padding before it. */
    private int lastFrameBytes;

    /** A joined frame is read up to the transaction of this event. */
    long untilSeq = Long.MAX_VALUE;

    /** Where the first frame that was read ends. */
    private long firstPosition;

    /** No event before the chain's place is dated later. Until a frame is read, it is the time of the reader's start. */
    private long latestTimeNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());

    private boolean wasRefused;
    private boolean isPlaced;
    private boolean hasRead;
    private boolean isToAdopt;
    private boolean isMisplaced;
    private boolean isFirstOfReplay;

    /** A place that was wrong for its number: the hash of the checkpoint is compared where the number is found. */
    private boolean isHashToCheck;

    private String node = "";
    private String nodeBefore = "";

    FrameChain(EventStreamConfig config, EventHandler handler) {
        this.handler = handler;
        this.start = config.checkpoint();
        this.position = start.position();
        this.isPlaced = start.isHashKnown();
        this.wantedSeq = Math.max(start.nextSeq(), config.fromSeq());
        this.frames = new FrameReader(handler)
                .topics(config.topics())
                .from(wantedSeq)
                .continueAt(start.nextSeq(), start.runningHash());
    }

    boolean isPlaced() {
        return isPlaced;
    }

    /** Position behind the last frame; a hint, or -1, while the place is not known. */
    long position() {
        return position;
    }

    long nextSeq() {
        return frames.nextSeq();
    }

    /** The event to search for, where the place is not known. */
    long wantedSeq() {
        return hasRead ? frames.nextSeq() : isHashToCheck ? start.nextSeq() : wantedSeq;
    }

    Checkpoint checkpoint() {
        return checkpointSeq == 0 ? start : new Checkpoint(checkpointPosition, checkpointSeq, checkpointHash);
    }

    /** Takes over what a search has found. */
    void place(EventSearch.Outcome outcome, long at, long oldestSeq) {
        position = at;
        if (hasRead) {
            return;
        }
        isPlaced = false;
        isHashToCheck |= start.isHashKnown() && wantedSeq == start.nextSeq();
        isToAdopt = outcome == EventSearch.Outcome.AT_EARLIER_FRAME;
        if (outcome == EventSearch.Outcome.AT_BEGINNING) {
            frames.continueAt(1, 0);
        } else if (outcome == EventSearch.Outcome.AT_OLDEST_FRAME && isHashToCheck && oldestSeq == start.nextSeq()) {
            frames.continueAt(oldestSeq, start.runningHash());
        } else if (outcome == EventSearch.Outcome.AT_OLDEST_FRAME) {
            frames.continueUnchecked(oldestSeq);
        }
        checkHashOnceThere();
    }

    /** Another replay begins, at the chain's position. */
    void onReplay(String of) {
        nodeBefore = node;
        node = of;
        isFirstOfReplay = true;
        isMisplaced = false;
        wasRefused = false;
    }

    /** Whether the events before its place are known to be those of its checkpoint, as far as it has one. */
    boolean isChecked() {
        return !isHashToCheck;
    }

    /** Whether a replay from its position would not show if a recording has the chain's history. */
    boolean needsProbe(RecordedStream recording) {
        if (!hasRead && isHashToCheck) {
            return start.nextSeq() > 1;
        }
        return isPlaced && position > recording.startPosition() && (wasRefused || recording.endPosition() <= position);
    }

    /** The position whose frame is compared: its own where it is sure of that, or else the recording's end. */
    long probePosition(RecordedStream recording) {
        return hasRead ? Math.min(position, recording.endPosition()) : recording.endPosition();
    }

    /** A replay can begin only with a frame, and in another history only the start of a term is sure to be one. */
    long probeBegin(RecordedStream recording) {
        long termBegin = recording.place(recording.placeOf(probePosition(recording) - 1));
        boolean isSameEnd = hasRead && !wasRefused && recording.endPosition() == position;
        return isSameEnd ? Math.max(termBegin, lastFrameBegin) : termBegin;
    }

    /** What a node's frame says of its history, where it does not contradict the chain. */
    enum Comparison {
        /** The node has the chain's last frame. */
        SAME,
        /** It has the checkpoint's number, perhaps at another position. */
        TO_SEARCH,
        /** It has fewer events. */
        SHORTER,
        /** It has fewer events, and the last is dated after the chain's. */
        SHORTER_AND_LATER
    }

    /** Compares the frame that a probe has found; throws where it proves another history. */
    Comparison compare(String of, Checkpoint found, long logTimeNs) {
        Checkpoint own = hasRead ? new Checkpoint(position, frames.nextSeq(), frames.runningHash()) : start;
        boolean hasSameEvents = found.nextSeq() == own.nextSeq() && found.runningHash() == own.runningHash();
        if (hasSameEvents && (hasRead || isPlaced && found.position() == position)) {
            return Comparison.SAME;
        }
        boolean hasAsMany = found.nextSeq() >= own.nextSeq();
        if (!hasRead && hasAsMany) {
            searchInstead();
            return Comparison.TO_SEARCH;
        }
        if (hasRead && (hasAsMany || found.position() >= position)) {
            throw new ContradictingNodesException(of + " has " + text(found) + ", and " + node + " had " + text(own));
        }
        if (logTimeNs <= latestTimeNs) {
            return Comparison.SHORTER;
        }
        // A time in the future may be from before a clock reset, so it is only a suspicion.
        boolean isProof = ClockResetRules.isLater(logTimeNs, latestTimeNs, System.currentTimeMillis());
        if (isProof && hasRead && (found.position() >= firstPosition || start.nextSeq() == 1)) {
            // The chain has read this part of the stream, and no frame of it had such a time.
            throw shorterAndLater(of, found);
        }
        return Comparison.SHORTER_AND_LATER;
    }

    ContradictingNodesException shorterAndLater(String of, Checkpoint found) {
        return new ContradictingNodesException(of + " ends with event " + (found.nextSeq() - 1)
                + ", which is newer than event " + (wantedSeq() - 1) + " that was read before");
    }

    private static String text(Checkpoint place) {
        return String.format(
                "the running hash %016x after event %d at position %d",
                place.runningHash(), place.nextSeq() - 1, place.position());
    }

    /** The archive did not take the position, though it lies within the recording. */
    void onRefused() {
        wasRefused = true;
        if (!hasRead && isPlaced) {
            searchInstead();
        }
    }

    /** The archive did not take the start of a probe. */
    void onProbeRefused() {
        wasRefused = hasRead;
    }

    /** Whether the frame at the position is not the one of the checkpoint's number: it is to be searched for. */
    boolean isMisplaced() {
        return isMisplaced;
    }

    private void searchInstead() {
        isPlaced = false;
        isHashToCheck = true;
        isMisplaced = true;
    }

    /** Takes a frame; false where it is not the one of the checkpoint: then nothing was read. */
    boolean onFrame(DirectBuffer buffer, int offset, int length, long positionBehind) {
        if (isToAdopt) {
            frames.adopt(buffer, offset, length);
            isToAdopt = false;
        } else {
            if (!hasRead
                    && isPlaced
                    && frames.firstSeqOf(buffer, offset, length) != frames.nextSeq()
                    && !holdsStart()) {
                searchInstead();
                return false;
            }
            if (isHashToCheck
                    && frames.firstSeqOf(buffer, offset, length) + frames.count() > start.nextSeq()
                    && !holdsStart()) {
                // The checkpoint would lie within this frame, whose later events must not reach the handler.
                throw notOfCheckpoint();
            }
            open(buffer, offset, length);
            frames.readPart();
        }
        // A time far ahead of the next frame's came from a wrong clock.
        boolean isComparable = hasRead && latestTimeNs - frames.logTimeNs() <= ClockResetRules.MAX_DISAGREEMENT_NS;
        latestTimeNs = isComparable ? Math.max(latestTimeNs, frames.logTimeNs()) : frames.logTimeNs();
        firstPosition = hasRead ? firstPosition : positionBehind;
        lastFrameBegin = position;
        lastFrameBytes = EventStreamFormat.alignedLength(length);
        position = positionBehind;
        isPlaced = true;
        hasRead = true;
        isFirstOfReplay = false;
        onPartRead();
        readRest();
        return true;
    }

    private boolean holdsStart() {
        return frames.hasInside(start.nextSeq(), start.runningHash());
    }

    /** Whether it has stopped inside a joined frame. The rest is to be read before anything else is asked of it. */
    boolean isInFrame() {
        return frames.hasPart();
    }

    void readRest() {
        while (frames.hasPart() && frames.nextSeq() <= untilSeq) {
            frames.readPart();
            onPartRead();
        }
    }

    private void onPartRead() {
        checkHashOnceThere();
        if (frames.isAtCommit() && frames.nextSeq() > wantedSeq) {
            checkpointPosition = isInFrame() ? position - lastFrameBytes : position;
            checkpointSeq = frames.nextSeq();
            checkpointHash = frames.runningHash();
            handler.onCheckpointAt(checkpointPosition, checkpointSeq, checkpointHash);
        }
    }

    private void open(DirectBuffer buffer, int offset, int length) {
        boolean continuesEvents = hasRead || start.isHashKnown() && frames.nextSeq() > 1;
        if (!isFirstOfReplay || !continuesEvents) {
            frames.open(buffer, offset, length);
            return;
        }
        try {
            frames.check(buffer, offset, length);
        } catch (EventStreamException e) {
            throw new ContradictingNodesException("at position " + position + " " + node + " does not continue where "
                    + (hasRead ? nodeBefore : "the checkpoint") + " ended: " + e.getMessage());
        }
        frames.open(buffer, offset, length);
    }

    private void checkHashOnceThere() {
        if (!isHashToCheck || isToAdopt || frames.nextSeq() < start.nextSeq()) {
            return;
        }
        isHashToCheck = false;
        if (frames.nextSeq() != start.nextSeq() || frames.runningHash() != start.runningHash()) {
            throw notOfCheckpoint();
        }
    }

    private ContradictingNodesException notOfCheckpoint() {
        return new ContradictingNodesException("the events of " + node + " before event " + start.nextSeq()
                + " are not those of the checkpoint " + start);
    }
}
