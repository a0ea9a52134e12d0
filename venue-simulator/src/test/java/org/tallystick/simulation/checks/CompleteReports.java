package org.tallystick.simulation.checks;

import java.util.Map;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.simulation.venue.Entry;
import org.tallystick.simulation.venue.Part;
import org.tallystick.simulation.venue.SavedShard;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.ShardListener;
import org.tallystick.simulation.venue.Venue;
import org.tallystick.simulation.venue.Violation;

/** An attached session is sent every report, in order, however many one entry of the log causes. */
public final class CompleteReports implements Part {
    public static final String COMPLETE = "a reading session's reports are complete";

    public CompleteReports(Venue venue) {
        venue.shards().forEach(shard -> shard.listen(new Watcher(venue, shard)));
    }

    private static final class Watcher implements ShardListener {
        private final Venue venue;
        private final Shard shard;

        /** The next report of each attached session. */
        private final Map<Integer, Long> due = new TreeMap<>();

        Watcher(Venue venue, Shard shard) {
            this.venue = venue;
            this.shard = shard;
        }

        @Override
        public void onSendFrom(int sessionId, long reportSeq) {
            due.put(sessionId, reportSeq);
        }

        @Override
        public void onReport(int sessionId, byte[] report) {
            long seq = new ReportHeaderDecoder()
                    .wrap(new UnsafeBuffer(report), MessageHeaderDecoder.ENCODED_LENGTH)
                    .reportSeq();
            require(sessionId, seq);
            due.put(sessionId, seq + 1);
            if (seq < shard.engine().oldestReportSeq(sessionId)) {
                venue.counts().outcome("report sent from the backlog");
            }
        }

        @Override
        public void onDetached(int sessionId) {
            require(sessionId, shard.engine().nextReportSeq(sessionId));
            due.remove(sessionId);
        }

        @Override
        public void onApplied(Entry entry) {
            due.keySet().forEach(sessionId -> require(sessionId, shard.engine().nextReportSeq(sessionId)));
        }

        @Override
        public void onRestore(SavedShard backup) {
            due.keySet().removeIf(sessionId -> {
                var session = shard.engine().venue().sessions().get(sessionId);
                return session == null || !session.isAttached();
            });
        }

        private void require(int sessionId, long reachedSeq) {
            long dueSeq = due.get(sessionId);
            Violation.require(
                    dueSeq == reachedSeq,
                    COMPLETE,
                    () -> "session " + sessionId + " on " + shard + " is at report " + reachedSeq + ", and lacks "
                            + dueSeq);
        }
    }
}
