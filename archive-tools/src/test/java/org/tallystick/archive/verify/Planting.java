package org.tallystick.archive.verify;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.RecordingDescriptorDecoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderDecoder;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.codecs.entry.BlockHashDecoder;
import org.tallystick.codecs.entry.NewOrderSingleDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.StoredRecording;
import org.tallystick.testing.StoredRecording.Frame;
import org.tallystick.testing.TestFiles;

/** What several damages of the catalogue have in common. */
final class Planting {
    static final int HEADER = StoredRecording.HEADER_LENGTH;

    /** Where the description of a recording states its end. */
    static final int STOP_POSITION =
            RecordingDescriptorHeaderDecoder.BLOCK_LENGTH + RecordingDescriptorDecoder.stopPositionEncodingOffset();

    /** Where a frame of events states its place in its transaction. */
    static final int FLAGS = 8 + FrameHeaderDecoder.flagsEncodingOffset();

    /** Where the message of a client begins in an entry of the log. */
    static final int MESSAGE = 32;

    private Planting() {}

    /** As an archive does that starts after a crash: the checksum stays that of the description without an end. */
    static void noteEndAfterCrash(StoredNode node, Recording recording, long end) {
        int description = recording.descriptorOffset() + RecordingDescriptorHeaderDecoder.BLOCK_LENGTH;
        ByteBuffer field = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        int stopTimestamp = description + RecordingDescriptorDecoder.stopTimestampEncodingOffset();
        TestFiles.writeFile(
                node.catalogFile(),
                stopTimestamp,
                field.putLong(0, AeronArchive.NULL_TIMESTAMP).array());
        node.catalog().writeStopPosition(recording, AeronArchive.NULL_POSITION);
        TestFiles.writeFile(
                node.catalogFile(),
                stopTimestamp,
                field.putLong(0, 1_700_000_000_000L).array());
        TestFiles.writeFile(
                node.catalogFile(),
                recording.descriptorOffset() + STOP_POSITION,
                field.putLong(0, end).array());
    }

    static Frame middle(Recording recording) {
        return StoredRecording.frame(
                recording, recording.streamId() == Parts.LOG_STREAM ? 2_000_000 : 3_000_000, frame -> true);
    }

    static long flipHeader(Recording recording, int field, int bit) {
        Frame frame = middle(recording);
        StoredRecording.flip(recording, frame.position() + field, bit);
        return frame.position();
    }

    static long cut(Recording recording) {
        long end = recording.isStopped() ? recording.stopPosition() : 4_000_000;
        long position = StoredRecording.frame(recording, end - 20_000).position();
        StoredRecording.cut(recording, position);
        return position;
    }

    static int template(Frame entry) {
        return ByteBuffer.wrap(entry.data()).order(ByteOrder.LITTLE_ENDIAN).getShort(2);
    }

    static Frame newOrder(Recording log, long from) {
        return StoredRecording.frame(log, from, entry -> isCommand(entry, NewOrderSingleDecoder.TEMPLATE_ID));
    }

    static boolean isCommand(Frame entry, int templateId) {
        return entry.data().length > MESSAGE + 8
                && template(entry) == SessionMessageHeaderDecoder.TEMPLATE_ID
                && ByteBuffer.wrap(entry.data()).order(ByteOrder.LITTLE_ENDIAN).getShort(MESSAGE + 2) == templateId;
    }

    /** What members reported of each block of which all did, up to a position of the log. */
    static List<List<Frame>> wholeReports(StoredNode node, long before) {
        Map<Long, List<Frame>> reports = new TreeMap<>();
        for (Frame entry : StoredRecording.frames(node.log(), 0)) {
            if (entry.position() < before && isCommand(entry, BlockHashDecoder.TEMPLATE_ID)) {
                long block = ByteBuffer.wrap(entry.data())
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .getLong(MESSAGE + 8 + BlockHashDecoder.blockEncodingOffset());
                reports.computeIfAbsent(block, number -> new ArrayList<>()).add(entry);
            }
        }
        return reports.values().stream()
                .filter(each -> each.size() == RecordedCluster.NODES)
                .toList();
    }

    /** With all of them alike, no member differs from the majority, and no event says so. */
    static void alterReports(StoredNode node, List<Frame> ofBlock) {
        ofBlock.forEach(entry -> StoredRecording.forge(
                node.log(), entry.position(), MESSAGE + 8 + BlockHashDecoder.hashEncodingOffset()));
    }

    static void writeMark(StoredNode node, long clusterId, long logPosition, long candidateTermId, long runningHash) {
        HighWaterMark mark = node.mark();
        node.writeMark(new HighWaterMark(
                clusterId,
                mark.memberId(),
                mark.isSynced(),
                logPosition,
                mark.leadershipTermId(),
                candidateTermId,
                mark.eventPosition(),
                mark.eventSeq(),
                runningHash,
                mark.notedAtNs()));
    }

    /** Takes an entry of recording.log, which is written back. */
    @FunctionalInterface
    interface EntryEditor {
        void edit(ByteBuffer file, int offset);
    }

    static void forEachEntry(StoredNode node, EntryEditor editor) {
        TestFiles.io(() -> {
            byte[] bytes = Files.readAllBytes(node.recordingLog());
            ByteBuffer buffer = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
            for (int offset = 0; offset < bytes.length; offset += 64) {
                editor.edit(buffer, offset);
            }
            Files.write(node.recordingLog(), bytes);
        });
    }

    static void rename(StoredNode node, long recordingId, long other) {
        forEachEntry(node, (buffer, offset) -> {
            if (buffer.getLong(offset + RecordingLog.RECORDING_ID_OFFSET) == recordingId) {
                buffer.putLong(offset + RecordingLog.RECORDING_ID_OFFSET, other);
            }
        });
    }

    static void editEntry(StoredNode node, int term, boolean isTerm, int field, long more) {
        LogEntries.Entry entry = node.terms().get(term);
        forEachEntry(node, (buffer, offset) -> {
            if (isTerm && offset == entry.number() * 64) {
                buffer.putLong(offset + field, buffer.getLong(offset + field) + more);
            }
        });
    }
}
