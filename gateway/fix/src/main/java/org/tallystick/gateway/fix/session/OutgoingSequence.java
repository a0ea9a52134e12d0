package org.tallystick.gateway.fix.session;

import java.util.List;
import org.tallystick.codecs.entry.NoteReportDecoder;
import org.tallystick.gateway.fix.message.ExchangeReport;
import org.tallystick.gateway.fix.message.FixBody;
import org.tallystick.gateway.fix.message.NoteParts;
import org.tallystick.gateway.fix.message.Outgoing;
import quickfix.FieldException;
import quickfix.field.BeginSeqNo;
import quickfix.field.EndSeqNo;
import quickfix.field.MsgType;
import quickfix.field.SessionRejectReason;

/** Follows the numbers that the exchange gives to a session's reports and notes. It keeps their messages, and has them written. */
final class OutgoingSequence {
    private final KeptMessages kept;
    private final FixOutbox outbox;
    private final boolean isDropCopy;

    private final NoteParts longReply = new NoteParts(RequestLine.LONG_REPLY);
    private long mark;

    /** The first message of this connection; 0 before it has its number. Earlier ones wait for a ResendRequest. */
    private long firstNumber;

    private boolean isLoggedOut;

    /** Whether the ring has dropped reports since the last that is kept. */
    private boolean hasLoss;

    OutgoingSequence(KeptMessages kept, FixOutbox outbox, boolean isDropCopy) {
        this.kept = kept;
        this.outbox = outbox;
        this.isDropCopy = isDropCopy;
    }

    long firstNumber() {
        return firstNumber;
    }

    void onReport(ExchangeReport report) {
        long from = isDropCopy ? mark : report.position();
        long to = from + (!isDropCopy && report.hasPosition() ? 1 : 0);
        // A liquidation may go to any session of its participant. A drop copy also gets its copy, which is enough.
        List<ExchangeReport> messages = isDropCopy && report.liquidation() != null ? List.of() : List.of(report);
        MessageRun run = new MessageRun(report.number(), 1, messages, from, to, true, 0);
        keep(run);
        write(run);
    }

    /** {@code own} are the messages that wait for the note; null for a note of an earlier connection. */
    void onNote(ExchangeReport report, List<? extends Outgoing> own) {
        NoteReportDecoder note = report.as(new NoteReportDecoder());

        kept.firstPosition(isDropCopy ? 0 : ExchangeReport.positionAfter(note.restartEventSeq()));
        mark = note.mark();
        longReply.onNote(report.text());
        // A drop copy's mark moves with each batch of reports, so the history shows what the batch was.
        boolean isBatch = note.numbers() > 0 && mark != note.previousMark();
        MessageRun run = new MessageRun(
                report.number(),
                note.numbers(),
                isBatch ? own : textOf(report, note),
                isDropCopy ? note.previousMark() : report.position(),
                isDropCopy ? mark : report.position(),
                true,
                report.timeMs());
        if (note.restart() == 1) {
            restart(run, own);
            return;
        }
        keep(run);
        if (own == null) {
            write(run);
        } else if (!own.isEmpty()) {
            writeOwn(run.with(own));
        }
    }

    private void writeOwn(MessageRun run) {
        firstNumber = firstNumber == 0 ? run.first() : firstNumber;
        write(run);
        isLoggedOut |= run.at(run.end() - 1) instanceof FixBody body && MsgType.LOGOUT.equals(body.type());
    }

    private void restart(MessageRun run, List<? extends Outgoing> own) {
        if (hasLoss) {
            // The last runs that are kept are not those that it carries.
            kept.restart();
        }
        hasLoss = false;
        kept.restart(run);
        outbox.cancelResends();
        if (own != null) {
            writeOwn(new MessageRun(1, 1, own, run.fromPosition(), run.toPosition(), true, run.timeMs()));
            kept.between(2, run.end()).forEach(this::write);
        }
    }

    void onReportsLost() {
        hasLoss = true;
        longReply.clear();
    }

    private List<FixBody> textOf(ExchangeReport report, NoteReportDecoder note) {
        if (note.numbers() == 0) {
            return List.of();
        }
        String text = report.text();
        FixBody body = FixBody.ofNote(RequestLine.LONG_REPLY.equals(text) ? longReply.text() : text);
        return body == null ? List.of() : List.of(body);
    }

    private void keep(MessageRun run) {
        hasLoss = false;
        if (run.first() < kept.next()) {
            // The ring has dropped the note of a reset while it was read.
            kept.restart();
        }
        MessageRun lost = kept.lostBefore(run);
        if (lost != null) {
            kept.add(lost);
            write(lost);
        }
        kept.add(run);
    }

    private void write(MessageRun run) {
        if (firstNumber > 0 && !isLoggedOut) {
            outbox.add(run);
        }
    }

    /** Takes a ResendRequest, whose end is 0 for all. */
    void resend(long begin, long end) {
        long last = outbox.lastNumber();
        if (begin < 1 || begin > last) {
            throw new FieldException(
                    SessionRejectReason.VALUE_IS_INCORRECT,
                    "BeginSeqNo(7) must be 1 to " + last + ", the last number sent",
                    BeginSeqNo.FIELD);
        }
        if (end != 0 && end < begin) {
            throw new FieldException(
                    SessionRejectReason.VALUE_IS_INCORRECT,
                    "EndSeqNo(16) must be 0, or at least BeginSeqNo(7)",
                    EndSeqNo.FIELD);
        }
        outbox.resend(kept, begin, end == 0 ? last : Math.min(end, last));
    }
}
