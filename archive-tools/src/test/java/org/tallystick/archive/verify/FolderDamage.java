package org.tallystick.archive.verify;

import static org.tallystick.archive.verify.Planting.HEADER;
import static org.tallystick.archive.verify.Planting.STOP_POSITION;
import static org.tallystick.archive.verify.Planting.editEntry;
import static org.tallystick.archive.verify.Planting.forEachEntry;
import static org.tallystick.archive.verify.Planting.rename;
import static org.tallystick.archive.verify.Planting.writeMark;
import static org.tallystick.testing.StoredRecording.frame;

import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.codecs.HighWaterMarkFormat;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.StoredRecording;
import org.tallystick.testing.StoredRecording.Frame;
import org.tallystick.testing.TestFiles;

/** Damages of a folder's small files and of snapshots. Places are in the middle of what was recorded, between the two snapshots, unless the damage says otherwise. */
enum FolderDamage implements Damage {
    CATALOG_LOST(Problem.CATALOG_MISSING, "catalog") {
        @Override
        public long plant(StoredNode node) {
            TestFiles.delete(node.catalogFile());
            return NO_PLACE;
        }
    },
    CATALOG_BIT(Problem.CATALOG_DAMAGED, "catalog") {
        @Override
        public long plant(StoredNode node) {
            // The stop position of the log.
            TestFiles.flipFile(node.catalogFile(), node.log().descriptorOffset() + STOP_POSITION + 1, 3);
            return NO_PLACE;
        }
    },
    CATALOG_END_TOO_SMALL(Problem.STOP_POSITION_WRONG, Parts.LOG) {
        @Override
        public long plant(StoredNode node) {
            long end = frame(node.log(), node.log().stopPosition() - 5_000).position();
            node.catalog().writeStopPosition(node.log(), end);
            return end;
        }
    },
    CATALOG_END_TOO_GREAT(Problem.TAIL_LOST, Parts.EVENTS) {
        @Override
        public long plant(StoredNode node) {
            long end = node.events().stopPosition();
            node.catalog().writeStopPosition(node.events(), end + 4_096);
            return end;
        }
    },
    CATALOG_END_AFTER_CRASH(Problem.STOP_POSITION_WRONG, Parts.LOG) {
        @Override
        public long plant(StoredNode node) {
            long end = frame(node.log(), node.log().stopPosition() - 5_000).position();
            Planting.noteEndAfterCrash(node, node.log(), end);
            return end;
        }
    },
    RECORDING_LOG_LOST(Problem.RECORDING_LOG_MISSING, "recording.log") {
        @Override
        public long plant(StoredNode node) {
            TestFiles.delete(node.recordingLog());
            return NO_PLACE;
        }
    },
    RECORDING_LOG_TYPE(Problem.RECORDING_LOG_DAMAGED, "recording.log") {
        @Override
        public long plant(StoredNode node) {
            TestFiles.writeFile(node.recordingLog(), RecordingLog.ENTRY_TYPE_OFFSET, new byte[] {9});
            return NO_PLACE;
        }
    },
    RECORDING_LOG_CUT_OFF(Problem.RECORDING_LOG_DAMAGED, "recording.log") {
        @Override
        public long plant(StoredNode node) {
            TestFiles.io(() -> {
                byte[] bytes = Files.readAllBytes(node.recordingLog());
                Files.write(node.recordingLog(), Arrays.copyOf(bytes, bytes.length - 20));
            });
            return NO_PLACE;
        }
    },
    RECORDING_LOG_TERM_EDITED(Problem.TERMS_DIFFER, "recording.log") {
        @Override
        public long plant(StoredNode node) {
            editEntry(node, node.terms().size() - 1, true, RecordingLog.TERM_BASE_LOG_POSITION_OFFSET, 96);
            return NO_PLACE;
        }
    },
    RECORDING_LOG_TERM_REMOVED(Problem.RECORDING_LOG_DAMAGED, "recording.log") {
        @Override
        public long plant(StoredNode node) {
            List<LogEntries.Entry> terms = node.terms();
            LogEntries.Entry newest = terms.get(terms.size() - 1);
            long offset = newest.number() * 64L + RecordingLog.ENTRY_TYPE_OFFSET;
            TestFiles.writeFile(node.recordingLog(), offset + 3, new byte[] {(byte) 0x80});
            return NO_PLACE;
        }
    },
    SNAPSHOT_STALE(Problem.SNAPSHOT_STALE, "snapshot") {
        @Override
        public long plant(StoredNode node) {
            // The newer entry names the older snapshot's recordings.
            var older = node.snapshots().get(1);
            var newer = node.snapshots().get(0);
            rename(node, newer.serviceRecordingId(), older.serviceRecordingId());
            rename(node, newer.consensusRecordingId(), older.consensusRecordingId());
            return 0;
        }
    },
    SNAPSHOT_OF_NO_RECORDING(Problem.SNAPSHOT_MISSING, "snapshot") {
        @Override
        public long plant(StoredNode node) {
            rename(node, node.snapshots().get(0).serviceRecordingId(), 77);
            return NO_PLACE;
        }
    },
    SNAPSHOT_AT_ANOTHER_POSITION(Problem.SNAPSHOT_STALE, "snapshot") {
        @Override
        public long plant(StoredNode node) {
            long position = node.snapshots().get(0).logPosition();
            long other = frame(node.log(), position).end();
            forEachEntry(node, (buffer, offset) -> {
                if (buffer.getInt(offset + RecordingLog.ENTRY_TYPE_OFFSET) == RecordingLog.ENTRY_TYPE_SNAPSHOT
                        && buffer.getLong(offset + RecordingLog.LOG_POSITION_OFFSET) == position) {
                    buffer.putLong(offset + RecordingLog.LOG_POSITION_OFFSET, other);
                }
            });
            return NO_PLACE;
        }
    },
    SNAPSHOT_BIT(Problem.PAYLOAD_CHANGED, "snapshot") {
        @Override
        public long plant(StoredNode node) {
            Recording recording = node.recording(node.snapshots().get(0).serviceRecordingId());
            Frame frame = frame(recording, recording.stopPosition() / 2);
            StoredRecording.flip(recording, frame.position() + HEADER + 9, 1);
            return frame.position();
        }
    },
    SNAPSHOT_ALTERED(Problem.SNAPSHOT_DAMAGED, "snapshot") {
        @Override
        public long plant(StoredNode node) {
            Recording recording = node.recording(node.snapshots().get(1).serviceRecordingId());
            Frame frame = frame(recording, recording.stopPosition() / 2);
            StoredRecording.forge(recording, frame.position(), frame.data().length - 4);
            return 0;
        }
    },
    SNAPSHOT_ALTERED_AND_HASHED_AGAIN(Problem.SNAPSHOT_DIFFERS, "snapshot") {
        @Override
        public long plant(StoredNode node) {
            Frames.forgeSnapshot(node.recording(node.snapshots().get(1).serviceRecordingId()));
            return NO_PLACE;
        }
    },
    SNAPSHOT_CONNECTIONS_ALTERED(Problem.SNAPSHOT_DAMAGED, "snapshot") {
        @Override
        public long plant(StoredNode node) {
            Recording recording = node.recording(node.snapshots().get(0).consensusRecordingId());
            Frame session = frame(
                    recording,
                    0,
                    frame -> ByteBuffer.wrap(frame.data())
                                    .order(ByteOrder.LITTLE_ENDIAN)
                                    .getShort(2)
                            == 103);
            StoredRecording.forge(recording, session.position(), 8 + 1);
            return 0;
        }
    },
    SNAPSHOT_ENTRY_REMOVED(Problem.SNAPSHOT_UNLISTED, "recording") {
        @Override
        public long plant(StoredNode node) {
            var newest = node.snapshots().get(0);
            forEachEntry(node, (buffer, offset) -> {
                long id = buffer.getLong(offset + RecordingLog.RECORDING_ID_OFFSET);
                if (id == newest.serviceRecordingId() || id == newest.consensusRecordingId()) {
                    buffer.putInt(offset + RecordingLog.ENTRY_TYPE_OFFSET, -1);
                }
            });
            return 0;
        }
    },
    SNAPSHOT_HALF_LISTED(Problem.SNAPSHOT_UNLISTED, "recording.log") {
        @Override
        public long plant(StoredNode node) {
            long id = node.snapshots().get(0).consensusRecordingId();
            forEachEntry(node, (buffer, offset) -> {
                if (buffer.getLong(offset + RecordingLog.RECORDING_ID_OFFSET) == id) {
                    buffer.putInt(offset + RecordingLog.ENTRY_TYPE_OFFSET, -1);
                }
            });
            return NO_PLACE;
        }
    },
    FILE_OF_NO_RECORDING(Problem.FILE_UNKNOWN, "archive") {
        @Override
        public long plant(StoredNode node) {
            TestFiles.io(() -> Files.write(node.archive().resolve("99-0.rec"), new byte[1_000]));
            return NO_PLACE;
        }
    },
    MARK_BOTH_SLOTS(Problem.MARK_DAMAGED, Parts.MARK) {
        @Override
        public long plant(StoredNode node) {
            node.writeMark(node.mark());
            TestFiles.writeFile(node.markFile(), 40, new byte[] {77});
            TestFiles.writeFile(node.markFile(), HighWaterMarkFormat.SLOT_LENGTH + 40, new byte[] {77});
            return NO_PLACE;
        }
    },
    MARK_ONE_SLOT(Problem.MARK_SLOT_DAMAGED, Parts.MARK) {
        @Override
        public long plant(StoredNode node) {
            node.writeMark(node.mark());
            node.writeMark(node.mark());
            TestFiles.writeFile(node.markFile(), 40, new byte[] {77});
            return NO_PLACE;
        }
    },
    MARK_LOST(Problem.MARK_MISSING, Parts.MARK) {
        @Override
        public long plant(StoredNode node) {
            TestFiles.delete(node.markFile());
            return NO_PLACE;
        }
    },
    MARK_OF_ANOTHER_MEMBER(Problem.MARK_FOREIGN, Parts.MARK) {
        @Override
        public long plant(StoredNode node) {
            TestFiles.replace(
                    node.markFile(), new StoredNode(RecordedCluster.get().node(2)).markFile());
            return NO_PLACE;
        }
    },
    MARK_OF_ANOTHER_CLUSTER(Problem.MARK_FOREIGN, Parts.MARK) {
        @Override
        public long plant(StoredNode node) {
            HighWaterMark mark = node.mark();
            writeMark(node, mark.clusterId() + 1, mark.logPosition(), mark.candidateTermId(), mark.runningHash());
            return NO_PLACE;
        }
    },
    MARK_HASH(Problem.MARK_DISAGREES, Parts.MARK) {
        @Override
        public long plant(StoredNode node) {
            HighWaterMark mark = node.mark();
            writeMark(node, mark.clusterId(), mark.logPosition(), mark.candidateTermId(), mark.runningHash() ^ 1);
            return NO_PLACE;
        }
    },
    MARK_BETWEEN_ENTRIES(Problem.MARK_DISAGREES, Parts.MARK) {
        @Override
        public long plant(StoredNode node) {
            HighWaterMark mark = node.mark();
            writeMark(node, mark.clusterId(), mark.logPosition() - 32, mark.candidateTermId(), mark.runningHash());
            return NO_PLACE;
        }
    },
    MARK_BEYOND_THE_LOG(Problem.LOG_SHORT, Parts.LOG) {
        @Override
        public long plant(StoredNode node) {
            HighWaterMark mark = node.mark();
            writeMark(node, mark.clusterId(), mark.logPosition() + 960, mark.candidateTermId(), mark.runningHash());
            return node.log().stopPosition();
        }
    },
    VOTE_OLD(Problem.VOTE_OLD, Parts.VOTE) {
        @Override
        public long plant(StoredNode node) {
            TestFiles.io(() -> {
                try (NodeStateFile state = new NodeStateFile(node.cluster().toFile(), false, 0)) {
                    state.updateCandidateTermId(node.mark().candidateTermId() - 1, 0, 0);
                }
            });
            return NO_PLACE;
        }
    },
    VOTE_LOST(Problem.VOTE_MISSING, Parts.VOTE) {
        @Override
        public long plant(StoredNode node) {
            TestFiles.delete(node.cluster().resolve(NodeStateFile.FILENAME));
            return NO_PLACE;
        }
    },
    VOTE_OVERWRITTEN(Problem.VOTE_DAMAGED, Parts.VOTE) {
        @Override
        public long plant(StoredNode node) {
            TestFiles.writeFile(node.cluster().resolve(NodeStateFile.FILENAME), 8, new byte[] {1, 2, 3, 4, 5, 6, 7, 8});
            return NO_PLACE;
        }
    };

    private final Problem problem;
    private final String part;

    FolderDamage(Problem problem, String part) {
        this.problem = problem;
        this.part = part;
    }

    @Override
    public Problem problem() {
        return problem;
    }

    @Override
    public String part() {
        return part;
    }
}
