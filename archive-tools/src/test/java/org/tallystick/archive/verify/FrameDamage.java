package org.tallystick.archive.verify;

import static org.tallystick.archive.verify.Planting.HEADER;
import static org.tallystick.archive.verify.Planting.cut;
import static org.tallystick.archive.verify.Planting.flipHeader;
import static org.tallystick.archive.verify.Planting.middle;
import static org.tallystick.testing.StoredRecording.frame;

import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import java.util.Arrays;
import java.util.List;
import org.tallystick.node.storage.Recording;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.StoredRecording;
import org.tallystick.testing.StoredRecording.Frame;
import org.tallystick.testing.TestFiles;

/** Damages of files and of the frames in them, as disks and hands make them. Places are in the middle of what was recorded, between the two snapshots, unless the damage says otherwise. */
enum FrameDamage implements Damage {
    LOG_PAYLOAD_BIT(Problem.PAYLOAD_CHANGED, Parts.LOG) {
        @Override
        public long plant(StoredNode node) {
            Frame frame = middle(node.log());
            StoredRecording.flip(node.log(), frame.position() + HEADER + 40, 3);
            return frame.position();
        }
    },
    EVENTS_PAYLOAD_BIT(Problem.PAYLOAD_CHANGED, Parts.EVENTS) {
        @Override
        public long plant(StoredNode node) {
            Frame frame = middle(node.events());
            StoredRecording.flip(node.events(), frame.position() + HEADER + 77, 7);
            return frame.position();
        }
    },
    FIRST_FRAME_BIT(Problem.PAYLOAD_CHANGED, Parts.EVENTS) {
        @Override
        public long plant(StoredNode node) {
            StoredRecording.flip(node.events(), HEADER + 60, 0);
            return 0;
        }
    },
    LAST_FRAME_BIT(Problem.PAYLOAD_CHANGED, Parts.LOG) {
        @Override
        public long plant(StoredNode node) {
            List<Frame> frames = StoredRecording.frames(node.log(), node.log().stopPosition() - 1_000);
            Frame last = frames.get(frames.size() - 1);
            StoredRecording.flip(node.log(), last.position() + HEADER + 1, 0);
            return last.position();
        }
    },
    MANY_BYTES_OF_A_FRAME(Problem.PAYLOAD_CHANGED, Parts.LOG) {
        @Override
        public long plant(StoredNode node) {
            Frame frame = middle(node.log());
            StoredRecording.write(node.log(), frame.position() + HEADER + 4, new byte[] {1, 2, 3, 4, 5, 6, 7});
            return frame.position();
        }
    },
    HEADER_TERM_OFFSET(Problem.HEADER_CHANGED, Parts.LOG) {
        @Override
        public long plant(StoredNode node) {
            return flipHeader(node.log(), DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET, 6);
        }
    },
    HEADER_TERM_ID(Problem.HEADER_CHANGED, Parts.EVENTS) {
        @Override
        public long plant(StoredNode node) {
            return flipHeader(node.events(), DataHeaderFlyweight.TERM_ID_FIELD_OFFSET, 0);
        }
    },
    HEADER_STREAM_ID(Problem.HEADER_CHANGED, Parts.LOG) {
        @Override
        public long plant(StoredNode node) {
            return flipHeader(node.log(), DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET, 4);
        }
    },
    HEADER_CHECKSUM(Problem.HEADER_CHANGED, Parts.EVENTS) {
        @Override
        public long plant(StoredNode node) {
            return flipHeader(node.events(), DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET + 2, 5);
        }
    },
    HEADER_LENGTH_LONGER(Problem.HEADER_CHANGED, Parts.LOG) {
        @Override
        public long plant(StoredNode node) {
            return flipHeader(node.log(), HeaderFlyweight.FRAME_LENGTH_FIELD_OFFSET + 1, 1);
        }
    },
    HEADER_LENGTH_ABSURD(Problem.HEADER_CHANGED, Parts.EVENTS) {
        @Override
        public long plant(StoredNode node) {
            return flipHeader(node.events(), HeaderFlyweight.FRAME_LENGTH_FIELD_OFFSET + 3, 6);
        }
    },
    HEADER_LENGTH_ZERO(Problem.HEADER_CHANGED, Parts.LOG) {
        @Override
        public long plant(StoredNode node) {
            Frame frame = middle(node.log());
            StoredRecording.write(node.log(), frame.position(), new byte[Integer.BYTES]);
            return frame.position();
        }
    },
    HEADER_TYPE_PADDING(Problem.HEADER_CHANGED, Parts.LOG) {
        @Override
        public long plant(StoredNode node) {
            return flipHeader(node.log(), HeaderFlyweight.TYPE_FIELD_OFFSET, 0);
        }
    },
    HEADER_FLAGS(Problem.HEADER_CHANGED, Parts.EVENTS) {
        @Override
        public long plant(StoredNode node) {
            return flipHeader(node.events(), HeaderFlyweight.FLAGS_FIELD_OFFSET, 6);
        }
    },
    LOG_HEADER_FLAGS(Problem.HEADER_CHANGED, Parts.LOG) {
        @Override
        public long plant(StoredNode node) {
            return flipHeader(node.log(), HeaderFlyweight.FLAGS_FIELD_OFFSET, 6);
        }
    },
    HEADER_VERSION(Problem.HEADER_CHANGED, Parts.LOG) {
        @Override
        public long plant(StoredNode node) {
            return flipHeader(node.log(), HeaderFlyweight.VERSION_FIELD_OFFSET, 2);
        }
    },
    HEADER_RESERVED_VALUE(Problem.HEADER_CHANGED, Parts.EVENTS) {
        @Override
        public long plant(StoredNode node) {
            return flipHeader(node.events(), DataHeaderFlyweight.RESERVED_VALUE_OFFSET + 5, 5);
        }
    },
    ZEROED_FRAME(Problem.FRAMES_ZEROED, Parts.LOG) {
        @Override
        public long plant(StoredNode node) {
            Frame frame = middle(node.log());
            StoredRecording.zero(node.log(), frame.position(), frame.end());
            return frame.position();
        }
    },
    ZEROED_BLOCK_OF_THE_DISK(Problem.FRAMES_OVERWRITTEN, Parts.EVENTS) {
        @Override
        public long plant(StoredNode node) {
            long block = middle(node.events()).position() / 4096 * 4096;
            Frame cut = frame(node.events(), 0, frame -> frame.end() > block);
            StoredRecording.zero(node.events(), block, block + 4096);
            return cut.position();
        }
    },
    ZEROED_UP_TO_THE_NEXT_FILE(Problem.FRAMES_ZEROED, Parts.LOG) {
        @Override
        public long plant(StoredNode node) {
            Recording log = node.log();
            Frame frame = frame(log, log.segmentLength() - 20_000);
            StoredRecording.zero(log, frame.position(), log.segmentLength());
            return frame.position();
        }
    },
    NOISE(Problem.FRAMES_OVERWRITTEN, Parts.LOG) {
        @Override
        public long plant(StoredNode node) {
            Frame frame = middle(node.log());
            byte[] noise = new byte[1_000];
            Arrays.fill(noise, (byte) 0xA7);
            StoredRecording.write(node.log(), frame.position(), noise);
            return frame.position();
        }
    },
    LOG_TAIL(Problem.TAIL_LOST, Parts.LOG) {
        @Override
        public long plant(StoredNode node) {
            return cut(node.log());
        }
    },
    EVENTS_TAIL(Problem.TAIL_LOST, Parts.EVENTS) {
        @Override
        public long plant(StoredNode node) {
            return cut(node.events());
        }
    },
    LOG_TAIL_OF_A_KILLED_NODE(Problem.LOG_SHORT, Parts.LOG) {
        @Override
        public long plant(StoredNode node) {
            return cut(node.killed().log());
        }
    },
    EVENTS_TAIL_OF_A_KILLED_NODE(Problem.EVENTS_SHORT, Parts.EVENTS) {
        @Override
        public long plant(StoredNode node) {
            return cut(node.killed().events());
        }
    },
    TORN_TAIL_OF_A_KILLED_NODE(Problem.TAIL_TORN, Parts.LOG) {
        @Override
        public long plant(StoredNode node) {
            long end = node.log().stopPosition();
            StoredRecording.write(node.log(), end, new byte[] {96, 0, 0, 0, 0, (byte) 0xC0, 1, 0, 5, 5, 5});
            node.killed();
            return end;
        }
    },
    REMAINS(Problem.REMAINS_BEHIND_END, Parts.EVENTS) {
        @Override
        public long plant(StoredNode node) {
            long end = node.events().stopPosition();
            StoredRecording.write(node.events(), end + 500, new byte[] {7});
            return end;
        }
    },
    LOG_SEGMENT_LOST(Problem.SEGMENT_MISSING, Parts.LOG) {
        @Override
        public long plant(StoredNode node) {
            TestFiles.delete(node.log().segment(0));
            return 0;
        }
    },
    LAST_EVENTS_SEGMENT_LOST(Problem.SEGMENT_MISSING, Parts.EVENTS) {
        @Override
        public long plant(StoredNode node) {
            Recording events = node.events();
            long begin = events.segmentBegin(events.stopPosition() - 1);
            TestFiles.delete(events.segment(begin));
            return begin;
        }
    },
    SEGMENT_CUT_OFF(Problem.SEGMENT_LENGTH, Parts.EVENTS) {
        @Override
        public long plant(StoredNode node) {
            Recording events = node.events();
            Frame frame = middle(events);
            TestFiles.setLength(events.segment(0), frame.position());
            return frame.position();
        }
    },
    LOG_SEGMENTS_SWAPPED(Problem.SEGMENTS_SWAPPED, Parts.LOG) {
        @Override
        public long plant(StoredNode node) {
            TestFiles.swap(node.log().segment(0), node.log().segment(node.log().segmentLength()));
            return 0;
        }
    },
    LOG_AND_EVENTS_SWAPPED(Problem.SEGMENTS_SWAPPED, null) {
        @Override
        public long plant(StoredNode node) {
            TestFiles.swap(node.log().segment(0), node.events().segment(0));
            return 0;
        }
    },
    SEGMENT_REPLACED_BY_ANOTHER(Problem.FRAMES_MISPLACED, Parts.EVENTS) {
        @Override
        public long plant(StoredNode node) {
            Recording events = node.events();
            TestFiles.replace(events.segment(events.segmentLength()), events.segment(0));
            return events.segmentLength();
        }
    },
    SNAPSHOT_FILE_OF_ANOTHER_SNAPSHOT(Problem.FRAMES_FOREIGN, "snapshot") {
        @Override
        public long plant(StoredNode node) {
            Recording newer = node.recording(node.snapshots().get(0).serviceRecordingId());
            Recording older = node.recording(node.snapshots().get(1).serviceRecordingId());
            TestFiles.replace(newer.segment(0), older.segment(0));
            return 0;
        }
    },
    FRAMES_OF_THE_EVENTS_IN_THE_LOG(Problem.FRAMES_FOREIGN, Parts.LOG) {
        @Override
        public long plant(StoredNode node) {
            Frame event = middle(node.events());
            Frame entry = frame(node.log(), 2_000_000);
            byte[] whole =
                    StoredRecording.read(node.events(), event.position(), (int) (event.end() - event.position()));
            StoredRecording.write(node.log(), entry.position(), whole);
            return entry.position();
        }
    },
    FRAMES_OF_ANOTHER_PLACE(Problem.FRAMES_MISPLACED, Parts.LOG) {
        @Override
        public long plant(StoredNode node) {
            Frame earlier = frame(node.log(), 1_000_000);
            Frame entry = middle(node.log());
            StoredRecording.write(
                    node.log(), entry.position(), StoredRecording.read(node.log(), earlier.position(), 8_192));
            return entry.position();
        }
    };

    private final Problem problem;
    private final String part;

    FrameDamage(Problem problem, String part) {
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
