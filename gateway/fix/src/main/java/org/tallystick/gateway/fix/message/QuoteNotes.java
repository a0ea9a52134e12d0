package org.tallystick.gateway.fix.message;

import java.util.ArrayDeque;
import java.util.Deque;
import org.tallystick.client.ExchangeSession;
import org.tallystick.codecs.entry.MassQuoteReportDecoder;
import org.tallystick.codecs.entry.NoteReportDecoder;
import org.tallystick.codecs.entry.RequestEchoDecoder;
import quickfix.field.MsgType;

/**
 * Puts the {@link QuoteEntries} of a request into the session's ring before its command, and joins them to the command's report.
 * So every gateway writes the same acknowledgement, and finds the same ids.
 *
 * <p>Notes count towards the throttle, so requests that repeat the same entries share them.
 */
public final class QuoteNotes {
    private static final String ENTRIES = "entries";

    // The ring drops old notes, so they serve only so many of the client's messages, and so many reports.
    private static final int SHARED_REQUESTS = 16;
    private static final int SHARED_REPORTS = 64;

    private final NoteParts reported = new NoteParts(ENTRIES);

    /** Gateways of earlier releases note only the sides that they reject. */
    private final NoteParts reportedSides = new NoteParts("sides");

    // Of the last notes that this connection has sent.
    private String sent = "";
    private long sentNumber;
    private long sentReportSeq;

    /** The notes that must precede the command of this request. Call it just before they are sent. */
    Deque<byte[]> before(ExchangeSession session, long requestNumber, QuoteEntries entries) {
        String text = entries.text();
        if (text.equals(sent)
                && serves(sentNumber, requestNumber)
                && session.nextReportSeq() - sentReportSeq < SHARED_REPORTS) {
            return new ArrayDeque<>();
        }
        sent = text;
        sentNumber = requestNumber;
        sentReportSeq = session.nextReportSeq();
        return NoteParts.split(ENTRIES, requestNumber, text);
    }

    private static boolean serves(long notedNumber, long requestNumber) {
        return requestNumber >= notedNumber && requestNumber < notedNumber + SHARED_REQUESTS;
    }

    /** Takes each report of the session, in order. */
    public void follow(ExchangeReport report) {
        if (report.templateId() == NoteReportDecoder.TEMPLATE_ID) {
            String note = report.text();
            reported.onNote(note);
            reportedSides.onNote(note);
        } else if (report.templateId() == MassQuoteReportDecoder.TEMPLATE_ID && report.echo() != null) {
            join(report, report.echo());
        }
    }

    private void join(ExchangeReport report, RequestEchoDecoder echo) {
        long number = echo.requestNumber();
        boolean hasRejections = echo.requestKind() >= RequestKinds.AFTER_NOTES;
        if (hasRejections && number == reportedSides.requestNumber()) {
            report.rejectedSides = RejectedSides.parse(reportedSides.text());
        }
        reportedSides.clear();
        // A cancel has notes only for its rejections.
        boolean hasNotes = hasRejections || MsgType.MASS_QUOTE.equals(report.cause());
        if (hasNotes && report.rejectedSides == null && serves(reported.requestNumber(), number)) {
            report.quoteEntries(reported.text(), number != reported.requestNumber());
        }
        if (hasRejections && report.rejectedSides == null) {
            report.rejectedSides = report.quoteEntries().rejectedSides();
        }
    }

    public void onReportsLost() {
        reported.clear();
        reportedSides.clear();
        sent = "";
    }
}
