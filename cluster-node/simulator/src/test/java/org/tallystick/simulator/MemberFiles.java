package org.tallystick.simulator;

import io.aeron.Aeron;
import io.aeron.archive.Archive;
import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersManager;
import org.agrona.concurrent.status.CountersReader;
import org.tallystick.node.storage.LogEntries;

/** The real files and buffers of one member. Making them takes longer than a run, so one run after the other uses them. */
final class MemberFiles implements AutoCloseable {
    private static final int COUNTERS = 128;
    private static final long COUNTER_REUSE_MS = 1000;

    final NodeStateFile votes;
    final LogEntries terms;
    final Archive.Context archiveSettings = new Archive.Context();

    private final Path folder;
    private final UnsafeBuffer counterValues = direct(COUNTERS * CountersReader.COUNTER_LENGTH);
    private final UnsafeBuffer counterKeys = direct(COUNTERS * CountersReader.METADATA_LENGTH);
    private RecordingLog recordingLog;

    MemberFiles(Path folder) {
        try {
            this.folder = Files.createDirectories(folder);
            votes = new NodeStateFile(folder.toFile(), true, 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        recordingLog = new RecordingLog(folder.toFile(), true);
        terms = new LogEntries(folder);
    }

    /** Makes them those of a member that has never run. */
    void empty() {
        votes.updateCandidateTermId(Aeron.NULL_VALUE, Aeron.NULL_VALUE, Aeron.NULL_VALUE);
        try {
            Files.write(terms.file(), new byte[0]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        openRecordingLog();
    }

    /** Reads the list of terms from its file, as a process does that starts. */
    RecordingLog openRecordingLog() {
        recordingLog.close();
        recordingLog = new RecordingLog(folder.toFile(), false);
        return recordingLog;
    }

    long listedTerm() {
        RecordingLog.Entry last = recordingLog.findLastTerm();
        return last == null ? Aeron.NULL_VALUE : last.leadershipTermId;
    }

    CountersManager newCounters(EpochClock clock) {
        counterValues.setMemory(0, counterValues.capacity(), (byte) 0);
        counterKeys.setMemory(0, counterKeys.capacity(), (byte) 0);
        return new CountersManager(counterKeys, counterValues, StandardCharsets.US_ASCII, clock, COUNTER_REUSE_MS);
    }

    private static UnsafeBuffer direct(int length) {
        return new UnsafeBuffer(ByteBuffer.allocateDirect(length));
    }

    @Override
    public void close() {
        votes.close();
        recordingLog.close();
    }
}
