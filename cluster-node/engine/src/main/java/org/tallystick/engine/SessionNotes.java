package org.tallystick.engine;

import org.agrona.DirectBuffer;
import org.tallystick.codecs.CommandValidator;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.NewOrderExtendedDecoder;
import org.tallystick.codecs.entry.NoteReportEncoder;
import org.tallystick.codecs.entry.RequestNumberDecoder;
import org.tallystick.codecs.entry.SessionNoteDecoder;
import org.tallystick.engine.event.FrameEncoder;
import org.tallystick.engine.session.GatewayNumbers;
import org.tallystick.engine.session.Session;

/** Applies what a gateway sends about its own sequence numbers: {@code SessionNote} and {@code RequestNumber}. */
final class SessionNotes {
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;

    private final FrameEncoder events;
    private final SessionNoteDecoder note = new SessionNoteDecoder();
    private final RequestNumberDecoder request = new RequestNumberDecoder();
    private final NoteReportEncoder report = new NoteReportEncoder();
    private final byte[] part = new byte[SessionNoteDecoder.PartsDecoder.partLength()];

    SessionNotes(FrameEncoder events) {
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

    void apply(Session session, DirectBuffer buffer, int offset) {
        note.wrap(buffer, offset + HEADER, SessionNoteDecoder.BLOCK_LENGTH, 0);
        boolean isFirst = session.gatewayNumbers() == null;
        GatewayNumbers numbers = isFirst ? session.beginGatewayNumbers() : session.gatewayNumbers();
        if (isFirst || note.restart() == 1) {
            numbers.nextNumber = 1;
            numbers.restartEventSeq = events.eventSeq();
        }
        events.reports().wrap(report).previousMark(numbers.mark);
        if (note.mark() != SessionNoteDecoder.markNullValue()) {
            numbers.mark = note.mark();
        }
        report.requestNumber(numbers.requestNumber)
                .restartEventSeq(numbers.restartEventSeq)
                .mark(numbers.mark)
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
}
