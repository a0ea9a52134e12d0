package org.tallystick.gateway.streams;

import java.nio.charset.StandardCharsets;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.CommandHeaderEncoder;
import org.tallystick.codecs.entry.EstablishEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.NegotiateEncoder;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.engine.session.Participant;

/** Another participant of an {@link EngineDay}, with one session. The engine numbers sessions consecutively. */
final class Firm extends ExchangeCommands {
    final int id;
    private final EngineDay day;
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[MessageLimits.MAX_CLIENT_MESSAGE_LENGTH]);
    private final int sessionId;
    private long clientSeq = 1;

    Firm(EngineDay day, int id, int sessionId, String sessionName) {
        this.day = day;
        this.id = id;
        this.sessionId = sessionId;
        day.session.defineParticipant(id, name(), Participant.TRADER);
        byte[] principal = name().getBytes(StandardCharsets.US_ASCII);
        day.session.engine().onConnectionOpen(id, 0, day.seq(), new UnsafeBuffer(principal), 0, principal.length);
        NegotiateEncoder negotiate = new NegotiateEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder());
        negotiate.attachId(1).token(id).participant(name()).session(sessionName);
        submit(MessageHeaderEncoder.ENCODED_LENGTH + negotiate.encodedLength());
        EstablishEncoder establish = new EstablishEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder());
        establish
                .attachId(1)
                .token(id)
                .nextReportSeq(1)
                .cancelWindowNs(0)
                .sessionId(sessionId)
                .cancelOnDisconnect(CancelOnDisconnect.NEVER);
        submit(MessageHeaderEncoder.ENCODED_LENGTH + establish.encodedLength());
        transactTimeNs(0);
    }

    String name() {
        return "FIRM" + id;
    }

    private void submit(int length) {
        day.session.engine().onCommand(id, 0, day.seq(), message, 0, length);
    }

    @Override
    public long nextClientSeq() {
        return clientSeq;
    }

    @Override
    protected int claim() {
        return 0;
    }

    @Override
    protected MutableDirectBuffer buffer() {
        return message;
    }

    @Override
    protected void begin(CommandHeaderEncoder command) {
        command.token(id).clientSeq(clientSeq).sessionId(sessionId);
    }

    @Override
    protected long send(int offset, int length) {
        submit(length);
        return clientSeq++;
    }

    @Override
    protected long refusal() {
        throw new IllegalStateException("there is always space");
    }
}
