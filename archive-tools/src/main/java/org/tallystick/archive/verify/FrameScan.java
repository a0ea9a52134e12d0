package org.tallystick.archive.verify;

import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.function.Consumer;
import org.tallystick.archive.verify.Finding.Place;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.RecordingBytes;
import org.tallystick.node.storage.RecordingFrames;

/**
 * Reads all frames of a recording that can be read. Where one is damaged it finds out what is wrong, and goes on with the
 * next whole frame, in later files, too. Afterwards it knows what was lost.
 */
final class FrameScan {
    private static final int HEADER_LENGTH = RecordingBytes.HEADER_LENGTH;

    final Recording recording;
    /** Stretches that could not be read. */
    final DamagedRanges damaged = new DamagedRanges();
    /** Position behind the last whole frame. */
    long end;
    /** Frames with data that were read. */
    long frames;
    /** Whether frames are missing between this one and the one before. */
    boolean isBehindGap;

    private final NodeView node;
    private final DamagedRanges broken;
    private final long limit;
    private final long filesEnd;
    private long at;
    private RecordingBytes bytes;
    private CheckRun run;
    private Finding damage;

    /** Prepares to read; {@code broken} are stretches in files that are missing or hold something else. */
    FrameScan(NodeView node, Recording recording, DamagedRanges broken) {
        this.node = node;
        this.recording = recording;
        this.broken = broken;
        this.limit = node.limit(recording);
        this.at = recording.startPosition();
        this.end = at;
        this.filesEnd = recording.layout() == null ? segmentsEnd() : recording.stopPosition();
    }

    private long segmentsEnd() {
        NavigableMap<Long, Path> files = recording.files();
        return files.isEmpty() ? at : files.lastKey() + recording.segmentLength();
    }

    /** Bytes that are to be read. */
    long length() {
        return Math.max(0, Math.min(limit, filesEnd) - recording.startPosition());
    }

    void read(CheckRun findings, Work work, Consumer<Frames> handler) {
        run = findings;
        try (RecordingFrames reader = new RecordingFrames(recording, at, limit);
                RecordingBytes content = new RecordingBytes(recording)) {
            bytes = content;
            boolean goesOn = at < limit;
            while (goesOn) {
                boolean hasFrame = reader.next();
                passPadding(hasFrame ? reader.position() : reader.end());
                if (hasFrame) {
                    checkOtherFields();
                    at = reader.end();
                    end = at;
                    frames++;
                    handler.accept(reader);
                    isBehindGap = false;
                    work.read(at - reader.position());
                } else if (at < limit) {
                    goesOn = skipDamage();
                    reader.seek(at);
                }
                goesOn &= at < limit;
            }
            tellDamage();
            checkRemains();
        }
    }

    /** Padding stands at the end of a term only, and has no checksum. */
    private void passPadding(long to) {
        boolean isPadding =
                recording.termOffset(to) == 0 && !(to - at > HEADER_LENGTH && bytes.isChecksumRight(at, to - at));
        if (to > at && !isPadding) {
            onDamage(Problem.HEADER_CHANGED, to, "padding in place of a frame", "padding at the end of a term only");
            skipTo(to);
        } else if (to > at) {
            at = to;
            end = at;
        }
    }

    /** Whether what ends at a position could be read. */
    boolean hasRead(long to) {
        return to > recording.startPosition() && to <= end && !damaged.covers(to - 1);
    }

    /** Goes to the next frame, past what was damaged. */
    boolean next(RecordingFrames reader) {
        while (!reader.next()) {
            long behind = damaged.endOf(reader.end());
            if (behind < 0) {
                return false;
            }
            reader.seek(behind);
        }
        return true;
    }

    private long behind(long frame) {
        return frame + RecordingBytes.aligned(bytes.length(frame));
    }

    private void skipTo(long to) {
        long next = Math.min(to, limit);
        damaged.add(at, next);
        isBehindGap = true;
        at = next;
    }

    /** Finds out what stands here instead of a frame, and goes on behind it; false where the recording ends. */
    private boolean skipDamage() {
        long brokenEnd = broken.endOf(at);
        if (brokenEnd >= 0) {
            skipTo(brokenEnd);
            return true;
        }
        long strangersEnd = strangersEnd();
        if (strangersEnd > at) {
            onStrangers(strangersEnd);
            return true;
        }
        long next = nextFrame(at + RecordingBytes.ALIGNMENT);
        boolean isLast = next < 0;
        boolean isOnlyHeaderWrong = isWhole(at) && !bytes.isPadding(at);
        if ((isLast || !bytes.isChecksumRight(at, next - at)) && (isOnlyHeaderWrong || isOnlyDataWrong())) {
            next = behind(at);
        }
        // Nothing of a write that was cut off was ever noted as recorded.
        boolean isTorn = limit == Long.MAX_VALUE && at >= node.noted(recording) && !isOnlyHeaderWrong;
        if (isLast && (isTorn || bytes.length(at) == 0)) {
            onEnd();
            return false;
        }
        long to = next < 0 ? Math.min(limit, filesEnd) : next;
        onDamage(problem(to), to, found(to), "whole frames");
        skipTo(to);
        return true;
    }

    /** Whether a header is right, and frames go on behind the data that it states. */
    private boolean isOnlyDataWrong() {
        if (!bytes.isHeaderRight(at) || bytes.isPadding(at)) {
            return false;
        }
        long behind = behind(at);
        return behind >= limit || broken.covers(behind) || bytes.length(behind) == 0 || bytes.isHeaderRight(behind);
    }

    /** Whether the data at a position match their checksum, whatever the rest of the header says. */
    private boolean isWhole(long frame) {
        int length = bytes.length(frame);
        return length > HEADER_LENGTH && bytes.isChecksumRight(frame, RecordingBytes.aligned(length));
    }

    /** Position of the next whole frame, -1 where there is none. */
    private long nextFrame(long from) {
        long searchEnd = Math.min(limit, filesEnd);
        long next = from;
        while ((next = bytes.firstByte(next, searchEnd)) < searchEnd) {
            long brokenEnd = broken.endOf(next);
            next &= -RecordingBytes.ALIGNMENT;
            if (brokenEnd < 0 && bytes.isFrame(next)) {
                return next;
            }
            next = brokenEnd < 0 ? next + RecordingBytes.ALIGNMENT : brokenEnd;
        }
        return -1;
    }

    /** Position behind several whole frames that belong together elsewhere; the own one where there are none. */
    private long strangersEnd() {
        if (!isWhole(at) || bytes.isHeaderRight(at)) {
            return at;
        }
        int stream = bytes.streamId(at);
        boolean isOfOtherStream = stream != recording.streamId() && Parts.stream(stream) != null;
        long distance = stated(at) - at;
        long to = at;
        while (to < Math.min(limit, filesEnd)
                && !broken.covers(to)
                && !bytes.isHeaderRight(to)
                && (isWhole(to) || bytes.length(to) >= HEADER_LENGTH && bytes.isPadding(to))
                && bytes.streamId(to) == stream
                && (isOfOtherStream || stated(to) - to == distance)) {
            to = behind(to);
        }
        boolean areSeveral = stream == recording.streamId() && to > behind(at);
        return isOfOtherStream || areSeveral ? to : at;
    }

    private long stated(long frame) {
        return bytes.home(frame, recording);
    }

    private void onStrangers(long to) {
        boolean isOfThis = bytes.streamId(at) == recording.streamId()
                && stated(at) >= recording.startPosition()
                && stated(at) < Math.min(limit, filesEnd);
        onDamage(
                isOfThis ? Problem.FRAMES_MISPLACED : Problem.FRAMES_FOREIGN,
                to,
                isOfThis
                        ? "whole frames that belong at " + stated(at)
                        : "whole frames of the " + Parts.stream(bytes.streamId(at)) + ", term " + bytes.termId(at),
                "the frames of this place");
        skipTo(to);
    }

    private Problem problem(long to) {
        boolean isEndOfTerm = recording.termOffset(to) == 0;
        if (bytes.firstByte(at, to) >= to) {
            return Problem.FRAMES_ZEROED;
        }
        if (bytes.isChecksumRight(at, to - at) || isEndOfTerm && bytes.firstByte(at + HEADER_LENGTH, to) >= to) {
            return Problem.HEADER_CHANGED;
        }
        if (!bytes.isHeaderRight(at) || to != behind(at)) {
            return Problem.FRAMES_OVERWRITTEN;
        }
        int stated = bytes.statedChecksum(at);
        boolean isChecksumChanged = Integer.bitCount(stated ^ bytes.checksum(at, (int) (to - at))) == 1;
        return isChecksumChanged ? Problem.HEADER_CHANGED : Problem.PAYLOAD_CHANGED;
    }

    private String found(long to) {
        String wrong = bytes.length(at) == 0 ? "nothing is written at its start" : bytes.wrong(at);
        return to - at + " bytes that are not a frame: "
                + (wrong.isEmpty() ? "header, data and checksum do not match" : wrong);
    }

    /** Fields that no checksum covers, and that every frame has alike. */
    private void checkOtherFields() {
        String wrong = bytes.wrongUnusedFields(at);
        if (!wrong.isEmpty()) {
            onDamage(Problem.HEADER_CHANGED, behind(at), wrong, "zeros in these places");
        }
    }

    /** A lost block of a disk ends within a frame: damages that adjoin each other are one. */
    private void onDamage(Problem problem, long to, String found, String expected) {
        if (damage != null && damage.place().end() == at) {
            boolean isRest = problem == damage.problem()
                    || damage.problem() == Problem.FRAMES_FOREIGN
                    || damage.problem() == Problem.FRAMES_MISPLACED;
            damage = (isRest ? damage : damage.as(Problem.FRAMES_OVERWRITTEN)).upTo(to);
            return;
        }
        tellDamage();
        damage = run.finding(problem, place(at, to), found, expected);
    }

    private void tellDamage() {
        if (damage != null) {
            run.add(damage);
            damage = null;
        }
    }

    private Place place(long from, long to) {
        return Place.of(Parts.of(node, recording), recording, from, to);
    }

    /** No frame follows. */
    private void onEnd() {
        if (limit != Long.MAX_VALUE) {
            onDamage(Problem.TAIL_LOST, limit, "no frame after " + at, "frames up to " + limit);
            skipTo(limit);
        } else if (at >= node.noted(recording) && bytes.firstByte(at, filesEnd) < filesEnd) {
            onDamage(Problem.TAIL_TORN, filesEnd, "something that is not a frame", "zeros after the last frame");
        }
    }

    private void checkRemains() {
        if (node.hasUnforcedHole(recording)) {
            Place tail = place(limit, Math.max(limit, filesEnd));
            run.find(Problem.TAIL_TORN, tail, "a hole in events that were not forced yet", "whole frames");
            return;
        }
        boolean isTailLost = limit > recording.startPosition() && damaged.covers(limit - 1);
        if (node.isLive() || !recording.isStopped() || isTailLost || bytes.firstByte(limit, filesEnd) >= filesEnd) {
            return;
        }
        long behind = limit;
        while (behind < filesEnd && bytes.isFrame(behind)) {
            behind = behind(behind);
        }
        if (behind > limit) {
            run.find(
                    Problem.STOP_POSITION_WRONG,
                    place(limit, behind),
                    "the catalog notes the end at " + limit + ", whole frames continue up to " + behind,
                    "an end after the last frame");
        } else {
            run.find(Problem.REMAINS_BEHIND_END, place(limit, filesEnd), "data after the end", "zeros");
        }
    }
}
