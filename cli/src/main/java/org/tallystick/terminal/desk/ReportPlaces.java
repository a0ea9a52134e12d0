package org.tallystick.terminal.desk;

import java.io.IOException;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.access.Takeovers;
import org.tallystick.client.transport.FeedQuestion;
import org.tallystick.client.transport.FeedRoutes;
import org.tallystick.client.transport.ReaderLink;
import org.tallystick.client.transport.SiteCheck;
import org.tallystick.codecs.feed.DropCopyStateDecoder;
import org.tallystick.codecs.feed.OwnRecordDecoder;
import org.tallystick.codecs.feed.ReaderFrame;
import org.tallystick.codecs.feed.ReaderRequestEncoder;
import org.tallystick.codecs.feed.ReaderRequestKind;

/**
 * Asks a feed process where a participant's reports are in the event stream, which costs no snapshot of the market. The answers are
 * hints, and 0 where no feed process gives one. The calls block.
 */
record ReportPlaces(EventStreamConfig config, int participantId) {
    private ReaderRequestEncoder request() {
        return ReaderLink.request(ReaderRequestKind.DROP_COPY).participantId(participantId);
    }

    /** The drop copy number of the last report. */
    long lastReportSeq() {
        try (FeedQuestion question = new FeedQuestion(config, request())) {
            return question.await() == null
                    ? 0
                    : new DropCopyStateDecoder()
                            .wrap(new UnsafeBuffer(question.answer()), 0, DropCopyStateDecoder.BLOCK_LENGTH, 0)
                            .lastReportSeq();
        }
    }

    /** The event of a report, or of the oldest one that is kept. */
    long eventOf(long reportSeq, long keptSeq) {
        FeedRoutes routes = new FeedRoutes(config, new SiteCheck(new Takeovers()));
        for (int tried = 0; tried < routes.count(); tried++) {
            try (ReaderLink link = routes.open(request().fromSeq(keptSeq).fromReportSeq(reportSeq))) {
                return firstEvent(link);
            } catch (IOException e) {
                routes.onFailure(e);
            }
        }
        return 0;
    }

    private long firstEvent(ReaderLink link) throws IOException {
        long seq = 0;
        ReaderFrame kind = null;
        while (seq == 0 && kind != ReaderFrame.END) {
            kind = link.poll();
            if (kind == ReaderFrame.GONE) {
                throw new IOException("its history is shorter");
            }
            seq = kind == ReaderFrame.PAST ? firstEvent(link.payload()) : 0;
            config.idle().idle(kind != null || link.isReceiving() ? 1 : 0);
        }
        return seq;
    }

    /** The names that may precede the reports have no event. */
    private static long firstEvent(DirectBuffer records) {
        OwnRecordDecoder record = new OwnRecordDecoder();
        long seq = 0;
        for (int at = 0; at < records.capacity() && seq == 0; at += record.length()) {
            seq = record.wrap(records, at, OwnRecordDecoder.BLOCK_LENGTH, 0).eventSeq();
        }
        return seq;
    }
}
