package org.tallystick.engine;

import org.agrona.DirectBuffer;
import org.tallystick.codecs.CommandValidator;
import org.tallystick.codecs.entry.MemoReportEncoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.NewOrderExtendedDecoder;
import org.tallystick.codecs.entry.NoteReportEncoder;
import org.tallystick.codecs.entry.RequestNumberDecoder;
import org.tallystick.codecs.entry.SessionMemoDecoder;
import org.tallystick.codecs.entry.SessionNoteDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.event.EventSink;
import org.tallystick.engine.event.FrameEncoder;
import org.tallystick.engine.session.GatewayNumbers;
import org.tallystick.engine.session.Session;
import org.tallystick.engine.session.SessionMemos;

/** Applies what a gateway sends about its own sequence numbers: {@code SessionNote}, {@code SessionMemo} and {@code RequestNumber}. */
final class SessionNotes {
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;

    private final TradingVenue venue;
    private final FrameEncoder events;
    private final SessionNoteDecoder note = new SessionNoteDecoder();
    private final SessionMemoDecoder memo = new SessionMemoDecoder();
    private final MemoReportEncoder memoReport = new MemoReportEncoder();
    private final RequestNumberDecoder request = new RequestNumberDecoder();
    private final NoteReportEncoder report = new NoteReportEncoder();
    private final byte[] part = new byte[SessionNoteDecoder.PartsDecoder.partLength()];

    SessionNotes(TradingVenue venue, FrameEncoder events) {
        this.venue = venue;
        this.events = events;
    }

    /** Takes the number of a command that has used up its {@code clientSeq}, whatever becomes of the command. */
    void onRequest(Session session, CommandValidator message, DirectBuffer buffer) {
        if (session.gatewayNumbers() != null) {
            int templateId = message.templateId();
            session.gatewayNumbers()
                    .onRequest(
                            message.clientSeq(),
                            templateId == NewOrderExtendedDecoder.TEMPLATE_ID,
                            request.wrap(
                                    buffer,
                                    message.requestNumberOffset() + HEADER,
                                    RequestNumberDecoder.BLOCK_LENGTH,
                                    0));
        }
    }

    void dispatch(Session session, int templateId, DirectBuffer buffer, int body) {
        switch (templateId) {
            case SessionNoteDecoder.TEMPLATE_ID -> {
                note.wrap(buffer, body, SessionNoteDecoder.BLOCK_LENGTH, 0);
                applyNote(session);
            }
            case SessionMemoDecoder.TEMPLATE_ID -> {
                if (session.gatewayNumbers() == null) {
                    events.commandRejected(session.id(), templateId, EventSink.NO_ENTITY, RejectReason.UNSUPPORTED);
                } else {
                    memo.wrap(buffer, body, SessionMemoDecoder.BLOCK_LENGTH, 0);
                    applyMemo(session);
                }
            }
            default ->
                events.commandRejected(session.id(), templateId, EventSink.NO_ENTITY, RejectReason.UNKNOWN_TEMPLATE);
        }
    }

    private void applyNote(Session session) {
        boolean isFirst = session.gatewayNumbers() == null;
        GatewayNumbers numbers = isFirst ? session.beginGatewayNumbers() : session.gatewayNumbers();
        beginReport(numbers, isFirst || note.restart() == 1, note.mark())
                .numbers(note.numbers())
                .restart(note.restart());
        SessionNoteDecoder.PartsDecoder from = note.parts();
        NoteReportEncoder.PartsEncoder to = report.partsCount(from.count());
        while (from.hasNext()) {
            from.next().getPart(part, 0);
            to.next().putPart(part, 0);
        }
        events.reports().append(session.id(), report);
        // Like any report, it has taken one.
        numbers.nextNumber += note.numbers() - 1;
    }

    private NoteReportEncoder beginReport(GatewayNumbers numbers, boolean restarts, long mark) {
        if (restarts) {
            numbers.nextNumber = 1;
            numbers.restartEventSeq = events.eventSeq();
        }
        events.reports().wrap(report).previousMark(numbers.mark);
        if (mark != SessionNoteDecoder.markNullValue()) {
            numbers.mark = mark;
        }
        return report.requestNumber(numbers.requestNumber)
                .restartEventSeq(numbers.restartEventSeq)
                .mark(numbers.mark);
    }

    private void applyMemo(Session session) {
        SessionMemos memos = venue.sessions().memos();
        byte[] text = new byte[memo.parts().count() * part.length];
        memo.buffer().getBytes(memo.limit(), text);
        memos.open(session);
        RejectReason reason = text.length == 0
                ? RejectReason.NONE
                : memos.store(session, memo.memoSlot(), text, venue.exchange().nextOrderId());
        if (reason == RejectReason.NONE && memo.carryFrom() != SessionMemoDecoder.carryFromNullValue()) {
            restartAndCarry(session);
            return;
        }
        SessionMemos.Memo stored = memos.get(session, memo.memoSlot());
        int parts = text.length == 0 ? stored.text().length / part.length : 0;
        MemoReportEncoder.PartsEncoder to = events.reports()
                .wrap(memoReport)
                .firstOrderId(stored.firstOrderId())
                .memoSlot(stored.slot())
                .reason(reason)
                .partsCount(parts);
        for (int i = 0; i < parts; i++) {
            to.next().putPart(stored.text(), i * part.length);
        }
        session.gatewayNumbers().isPaused = true;
        events.reports().append(session.id(), memoReport);
        session.gatewayNumbers().isPaused = false;
    }

    /** Only the exchange can count what is carried, because a fill may come just before. */
    private void restartAndCarry(Session session) {
        GatewayNumbers numbers = session.gatewayNumbers();
        int carried = (int) Math.max(0, Math.min(Integer.MAX_VALUE - 1, numbers.nextNumber - memo.carryFrom()));
        beginReport(numbers, true, SessionNoteDecoder.markNullValue())
                .numbers(1 + carried)
                .restart((short) 1)
                .partsCount(0);
        events.reports().append(session.id(), report);
        numbers.nextNumber += carried;
    }
}
