package org.tallystick.node.storage;

import io.aeron.Aeron;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The consensus module's list of the log's leadership terms and snapshots ({@code recording.log}). Snapshots may be read
 * and marked as invalid while a consensus module runs on it: it appends, and reads the newest two at most.
 */
public final class LogEntries {
    /** Length of an entry in the file; those that are longer name another archive, which this product does not use. */
    public static final int ENTRY_LENGTH = 64;

    private final Path file;

    /** Names the recording of a snapshot that is listed, but not yet written to its end. */
    private final Path unfinished;

    public LogEntries(Path clusterFolder) {
        file = clusterFolder.resolve(RecordingLog.RECORDING_LOG_FILE_NAME);
        unfinished = clusterFolder.resolve("unfinished-snapshot.txt");
    }

    /** A snapshot: two recordings of the same place in the log. */
    public record Snapshot(long logPosition, long consensusRecordingId, long serviceRecordingId) {}

    /**
     * An entry as the file has it: a term of the log, or one part of a snapshot (service 0 for the exchange's, -1 for
     * the consensus module's). The position of a term is where it ends, {@link Aeron#NULL_VALUE} while that is not
     * known; its time is that of its begin.
     */
    public record Entry(
            int number,
            boolean isTerm,
            boolean isValid,
            long recordingId,
            long termId,
            long termBase,
            long logPosition,
            long timeNs,
            int serviceId) {
        private static Entry read(ByteBuffer bytes, int at) {
            int type = bytes.getInt(at + RecordingLog.ENTRY_TYPE_OFFSET);
            return new Entry(
                    at / ENTRY_LENGTH,
                    (type & ~RecordingLog.ENTRY_TYPE_INVALID_FLAG) == RecordingLog.ENTRY_TYPE_TERM,
                    (type & RecordingLog.ENTRY_TYPE_INVALID_FLAG) == 0,
                    bytes.getLong(at + RecordingLog.RECORDING_ID_OFFSET),
                    bytes.getLong(at + RecordingLog.LEADERSHIP_TERM_ID_OFFSET),
                    bytes.getLong(at + RecordingLog.TERM_BASE_LOG_POSITION_OFFSET),
                    bytes.getLong(at + RecordingLog.LOG_POSITION_OFFSET),
                    bytes.getLong(at + RecordingLog.TIMESTAMP_OFFSET),
                    bytes.getInt(at + RecordingLog.SERVICE_ID_OFFSET));
        }

        private Entry invalid() {
            return new Entry(number, isTerm, false, recordingId, termId, termBase, logPosition, timeNs, serviceId);
        }

        private boolean isPartOf(int service) {
            return isValid && !isTerm && serviceId == service;
        }
    }

    public Path file() {
        return file;
    }

    public boolean exist() {
        return Files.exists(file);
    }

    /** The recording of the log, {@link Aeron#NULL_VALUE} where there is none yet. */
    public long logRecordingId() {
        return logRecordingId(entries());
    }

    /** The recording that the newest term names. */
    public static long logRecordingId(List<Entry> entries) {
        List<Entry> terms = terms(entries);
        return terms.isEmpty() ? Aeron.NULL_VALUE : terms.get(terms.size() - 1).recordingId;
    }

    /** The terms of leadership that are noted, the oldest first. */
    public List<Entry> terms() {
        return terms(entries());
    }

    /** The valid entries of terms, the oldest first. */
    public static List<Entry> terms(List<Entry> entries) {
        return entries.stream()
                .filter(entry -> entry.isValid && entry.isTerm)
                .sorted(Comparator.comparingLong(Entry::termId))
                .toList();
    }

    /** The valid snapshots, the newest first. */
    public List<Snapshot> snapshots() {
        return snapshots(entries());
    }

    /** The valid snapshots in a list, the newest first; one without the exchange's part has no recording of that. */
    public static List<Snapshot> snapshots(List<Entry> entries) {
        List<Snapshot> snapshots = new ArrayList<>();
        for (Entry entry : entries) {
            if (entry.isPartOf(ConsensusModule.Configuration.SERVICE_ID)) {
                long service = entries.stream()
                        .filter(other -> other.isPartOf(0) && other.logPosition == entry.logPosition)
                        .mapToLong(Entry::recordingId)
                        .reduce(Aeron.NULL_VALUE, (older, newer) -> newer);
                snapshots.add(new Snapshot(entry.logPosition, entry.recordingId, service));
            }
        }
        snapshots.sort(Comparator.comparingLong(Snapshot::logPosition).reversed());
        return snapshots;
    }

    /** Recordings of snapshots that were marked as invalid, and of no valid one. */
    public List<Long> invalidSnapshotRecordings() {
        List<Long> invalid = new ArrayList<>();
        List<Long> valid = new ArrayList<>();
        for (Entry entry : entries()) {
            (entry.isTerm || entry.isValid ? valid : invalid).add(entry.recordingId);
        }
        invalid.removeAll(valid);
        return invalid;
    }

    /** Marks a snapshot as invalid, so that it is not loaded. */
    public void invalidate(Snapshot snapshot) {
        invalidate(snapshot, true);
    }

    /** The same. Without {@code isForced}, the caller forces the {@link #file} before it relies on that. */
    public void invalidate(Snapshot snapshot, boolean isForced) {
        edit(isForced, (entry, channel) -> {
            if (!entry.isTerm
                    && (entry.recordingId == snapshot.consensusRecordingId
                            || entry.recordingId == snapshot.serviceRecordingId)) {
                invalidate(entry, channel);
            }
        });
    }

    /**
     * The snapshot with this recording counts as invalid until {@link #noteFinished}. The note is not forced to the disk:
     * without it, a start finds that the snapshot has no footer.
     */
    public void noteUnfinished(long serviceRecordingId) {
        try {
            WholeFile.write(unfinished, serviceRecordingId + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + unfinished + ": " + e.getMessage(), e);
        }
    }

    public void noteFinished() {
        try {
            Files.deleteIfExists(unfinished);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot remove " + unfinished + ": " + e.getMessage(), e);
        }
    }

    public boolean hasUnfinished() {
        return Files.exists(unfinished);
    }

    /** Marks the unfinished snapshot as invalid for good, since its node has ended; answers it, if it was listed. */
    public List<Snapshot> dropUnfinished() {
        List<Entry> listed = listed(this::refuse);
        long position = unfinishedPosition(listed);
        List<Snapshot> dropped = snapshots(listed).stream()
                .filter(snapshot -> snapshot.logPosition == position)
                .toList();
        dropped.forEach(this::invalidate);
        noteFinished();
        return dropped;
    }

    private long unfinishedPosition(List<Entry> listed) {
        try {
            long recordingId = Long.parseLong(Files.readString(unfinished).strip());
            return listed.stream()
                    .filter(entry -> !entry.isTerm && entry.recordingId == recordingId)
                    .mapToLong(Entry::logPosition)
                    .findAny()
                    .orElse(Aeron.NULL_VALUE);
        } catch (IOException | NumberFormatException e) {
            // There is none, or a power cut has emptied the note.
            return Aeron.NULL_VALUE;
        }
    }

    /** Forgets the snapshots and the terms that lie behind a position, where the log has come to end. */
    public void endAt(long logPosition) {
        edit(true, (entry, channel) -> {
            if ((entry.isTerm ? entry.termBase : entry.logPosition) > logPosition) {
                invalidate(entry, channel);
            } else if (entry.logPosition > logPosition) {
                write(channel, entry, RecordingLog.LOG_POSITION_OFFSET, Long.BYTES, Aeron.NULL_VALUE);
            }
        });
    }

    /** Lets terms begin at other positions, given by their ids; the term before each ends there. */
    void moveTerms(Map<Long, Long> bases) {
        edit(true, (entry, channel) -> {
            if (entry.isTerm && bases.containsKey(entry.termId)) {
                write(channel, entry, RecordingLog.TERM_BASE_LOG_POSITION_OFFSET, Long.BYTES, bases.get(entry.termId));
            }
            if (entry.isTerm && bases.containsKey(entry.termId + 1)) {
                write(channel, entry, RecordingLog.LOG_POSITION_OFFSET, Long.BYTES, bases.get(entry.termId + 1));
            }
        });
    }

    /** All entries in the order of the file, which {@link RecordingLog} would open for writing. */
    private List<Entry> entries() {
        return entries(this::refuse);
    }

    private void refuse(String damage) {
        throw new StorageException(file + " has " + damage);
    }

    /** The entries that can be read, in the order of the file; the others are told. */
    public List<Entry> entries(Consumer<String> damages) {
        // The note is read last, since it is written first.
        List<Entry> entries = listed(damages);
        long position = unfinishedPosition(entries);
        entries.replaceAll(entry -> !entry.isTerm && entry.logPosition == position ? entry.invalid() : entry);
        return entries;
    }

    private List<Entry> listed(Consumer<String> damages) {
        List<Entry> entries = new ArrayList<>();
        if (!exist()) {
            return entries;
        }
        ByteBuffer bytes;
        try {
            bytes = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
        } catch (IOException e) {
            damages.accept("content that cannot be read: " + e.getMessage());
            return entries;
        }
        for (int at = 0; at + RecordingLog.ENDPOINT_OFFSET < bytes.limit(); at += ENTRY_LENGTH) {
            int type = bytes.getInt(at + RecordingLog.ENTRY_TYPE_OFFSET);
            int kind = type & ~RecordingLog.ENTRY_TYPE_INVALID_FLAG;
            if (kind == RecordingLog.ENTRY_TYPE_TERM || kind == RecordingLog.ENTRY_TYPE_SNAPSHOT) {
                entries.add(Entry.read(bytes, at));
            } else if (type != Aeron.NULL_VALUE) {
                damages.accept("an entry of the unknown type " + kind + " at " + at + ", expected a term ("
                        + RecordingLog.ENTRY_TYPE_TERM + ") or a snapshot (" + RecordingLog.ENTRY_TYPE_SNAPSHOT + ")");
            }
        }
        return entries;
    }

    @FunctionalInterface
    private interface Editor {
        void edit(Entry entry, FileChannel channel) throws IOException;
    }

    /** Hands over the valid entries. */
    private void edit(boolean isForced, Editor editor) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            for (Entry entry : listed(this::refuse)) {
                if (entry.isValid) {
                    editor.edit(entry, channel);
                }
            }
            if (isForced) {
                channel.force(true);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    private static void invalidate(Entry entry, FileChannel channel) throws IOException {
        int type = entry.isTerm ? RecordingLog.ENTRY_TYPE_TERM : RecordingLog.ENTRY_TYPE_SNAPSHOT;
        int invalid = type | RecordingLog.ENTRY_TYPE_INVALID_FLAG;
        write(channel, entry, RecordingLog.ENTRY_TYPE_OFFSET, Integer.BYTES, invalid);
    }

    private static void write(FileChannel channel, Entry entry, int field, int length, long value) throws IOException {
        ByteBuffer bytes =
                ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(0, value);
        channel.write(bytes.limit(length), (long) entry.number * ENTRY_LENGTH + field);
    }
}
