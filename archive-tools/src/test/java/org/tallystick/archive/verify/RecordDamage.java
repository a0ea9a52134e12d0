package org.tallystick.archive.verify;

import static org.tallystick.archive.verify.Planting.FLAGS;
import static org.tallystick.archive.verify.Planting.MESSAGE;
import static org.tallystick.archive.verify.Planting.alterReports;
import static org.tallystick.archive.verify.Planting.isCommand;
import static org.tallystick.archive.verify.Planting.middle;
import static org.tallystick.archive.verify.Planting.newOrder;
import static org.tallystick.archive.verify.Planting.template;
import static org.tallystick.archive.verify.Planting.wholeReports;
import static org.tallystick.testing.StoredRecording.frame;

import io.aeron.cluster.codecs.SessionCloseEventDecoder;
import io.aeron.cluster.codecs.SessionOpenEventDecoder;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.codecs.entry.HashRequestDecoder;
import org.tallystick.codecs.entry.NewOrderSingleDecoder;
import org.tallystick.codecs.events.BlockEndedDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.node.storage.Recording;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.StoredRecording;
import org.tallystick.testing.StoredRecording.Frame;

/** Damages of what is recorded, with frames and checksums that are right: forgeries. Places are in the middle of what was recorded, between the two snapshots, unless the damage says otherwise. */
enum RecordDamage implements Damage {
    ENTRY_OF_NO_KIND(Problem.ENTRY_UNREADABLE, Parts.LOG) {
        @Override
        public long plant(StoredNode node) {
            Frame frame = middle(node.log());
            StoredRecording.forge(node.log(), frame.position(), 2);
            return frame.position();
        }
    },
    CONNECTION_OPENED_TWICE(Problem.REPLAY_FAILED, Parts.LOG) {
        @Override
        public long plant(StoredNode node) {
            int opened = 8 + SessionOpenEventDecoder.clusterSessionIdEncodingOffset();
            int closed = 8 + SessionCloseEventDecoder.clusterSessionIdEncodingOffset();
            // The id of a connection that has closed could be used again.
            List<Long> open = new ArrayList<>();
            for (Frame entry : StoredRecording.frames(node.log(), 0)) {
                ByteBuffer data = ByteBuffer.wrap(entry.data()).order(ByteOrder.LITTLE_ENDIAN);
                if (template(entry) == SessionCloseEventDecoder.TEMPLATE_ID) {
                    open.remove(Long.valueOf(data.getLong(closed)));
                } else if (template(entry) == SessionOpenEventDecoder.TEMPLATE_ID && open.isEmpty()) {
                    open.add(data.getLong(opened));
                } else if (template(entry) == SessionOpenEventDecoder.TEMPLATE_ID) {
                    data.putLong(opened, open.get(0));
                    StoredRecording.writeFrame(node.log(), entry);
                    return NO_PLACE;
                }
            }
            throw new AssertionError("the log never has two connections at once");
        }
    },
    ENTRY_ALTERED(Problem.REPLAY_DIFFERS, Parts.EVENTS) {
        @Override
        public long plant(StoredNode node) {
            Frame order = newOrder(node.log(), 2_000_000);
            StoredRecording.forge(
                    node.log(), order.position(), MESSAGE + 8 + NewOrderSingleDecoder.orderQtyEncodingOffset());
            return NO_PLACE;
        }
    },
    ENTRY_REPLACED_BY_ITS_NEIGHBOUR(Problem.REPLAY_DIFFERS, Parts.EVENTS) {
        @Override
        public long plant(StoredNode node) {
            Frame order = newOrder(node.log(), 2_000_000);
            Frame next = newOrder(node.log(), order.end());
            StoredRecording.writeFrame(node.log(), new Frame(order.position(), next.data()));
            return NO_PLACE;
        }
    },
    ALL_REPORTED_ANOTHER_HASH(Problem.BLOCK_REPORT_DIFFERS, Parts.LOG) {
        @Override
        public long plant(StoredNode node) {
            alterReports(node, wholeReports(node, Long.MAX_VALUE).get(0));
            return NO_PLACE;
        }
    },
    /** Reports are part of the state, so a hash of that differs before the next block ends. */
    ALL_REPORTED_ANOTHER_HASH_BEFORE_THAT_OF_THE_STATE(Problem.BLOCK_REPORT_DIFFERS, Parts.LOG) {
        @Override
        public long plant(StoredNode node) {
            long asked = StoredRecording.frames(node.log(), 0).stream()
                    .filter(entry -> isCommand(entry, HashRequestDecoder.TEMPLATE_ID))
                    .mapToLong(Frame::position)
                    .max()
                    .orElseThrow();
            List<List<Frame>> reports = wholeReports(node, asked);
            alterReports(node, reports.get(reports.size() - 1));
            return NO_PLACE;
        }
    },
    EVENT_ALTERED(Problem.EVENT_EDITED, Parts.EVENTS) {
        @Override
        public long plant(StoredNode node) {
            Frame frame = middle(node.events());
            StoredRecording.forge(node.events(), frame.position(), frame.data().length - 12);
            return frame.position();
        }
    },
    HASH_ALTERED(Problem.EVENT_EDITED, Parts.EVENTS) {
        @Override
        public long plant(StoredNode node) {
            Frame frame = middle(node.events());
            StoredRecording.forge(node.events(), frame.position(), 8 + FrameHeaderDecoder.runningHashEncodingOffset());
            return frame.position();
        }
    },
    EVENT_TIME_ALTERED(Problem.REPLAY_DIFFERS, Parts.EVENTS) {
        @Override
        public long plant(StoredNode node) {
            Frame frame = middle(node.events());
            StoredRecording.forge(node.events(), frame.position(), 8 + FrameHeaderDecoder.logTimeEncodingOffset());
            return frame.position();
        }
    },
    EVENT_ALTERED_AND_HASHED_AGAIN(Problem.EVENT_EDITED, Parts.EVENTS) {
        @Override
        public long plant(StoredNode node) {
            Recording events = node.events();
            long place = middle(events).position();
            List<Frame> frames = StoredRecording.frames(events, place);
            long[] before = Frames.before(events, place);
            frames.get(0).data()[frames.get(0).data().length - 12] ^= 1;
            StoredRecording.rechain(events, frames, place, before[0], before[1]);
            return place;
        }
    },
    BLOCK_HASH_ALTERED(Problem.EVENT_EDITED, Parts.EVENTS) {
        @Override
        public long plant(StoredNode node) {
            Recording events = node.events();
            Frame block =
                    frame(events, 1_000_000, frame -> Frames.firstTemplate(frame) == BlockEndedDecoder.TEMPLATE_ID);
            List<Frame> frames = StoredRecording.frames(events, block.position());
            long[] before = Frames.before(events, block.position());
            frames.get(0).data()[Frames.FIRST_EVENT + 12 + BlockEndedDecoder.runningHashEncodingOffset()] ^= 1;
            StoredRecording.rechain(events, frames, block.position(), before[0], before[1]);
            return block.position();
        }
    },
    TRANSACTION_CUT_OUT(Problem.EVENTS_MISSING, Parts.EVENTS) {
        @Override
        public long plant(StoredNode node) {
            Recording events = node.events();
            Frame gone = middle(events);
            List<Frame> rest = StoredRecording.frames(events, gone.end());
            long end = StoredRecording.append(events, rest, gone.position());
            StoredRecording.zero(events, end, events.stopPosition());
            node.catalog().writeStopPosition(events, end);
            return gone.position();
        }
    },
    TRANSACTION_CUT_OUT_AND_HASHED_AGAIN(Problem.EVENT_EDITED, Parts.EVENTS) {
        @Override
        public long plant(StoredNode node) {
            Recording events = node.events();
            Frame gone = middle(events);
            List<Frame> rest = StoredRecording.frames(events, gone.end());
            long[] before = Frames.before(events, gone.position());
            long end = StoredRecording.rechain(events, rest, gone.position(), before[0], before[1]);
            StoredRecording.zero(events, end, events.stopPosition());
            node.catalog().writeStopPosition(events, end);
            return gone.position();
        }
    },
    TRANSACTION_FLAGS(Problem.EVENT_FRAME_BROKEN, Parts.EVENTS) {
        @Override
        public long plant(StoredNode node) {
            Frame frame = frame(node.events(), 3_000_000, each -> each.data()[FLAGS] == 3);
            frame.data()[FLAGS] = 2;
            StoredRecording.writeFrame(node.events(), frame);
            return frame.position();
        }
    };

    private final Problem problem;
    private final String part;

    RecordDamage(Problem problem, String part) {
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
