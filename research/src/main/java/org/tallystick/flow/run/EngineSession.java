package org.tallystick.flow.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.order.Listing;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.CommandHeaderEncoder;
import org.tallystick.codecs.entry.EstablishEncoder;
import org.tallystick.codecs.entry.EstablishmentAckDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.NegotiateEncoder;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.engine.EgressSink;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.FrameSink;

/**
 * A session straight into an engine in this thread: the same bytes as over a connection, without a log, a network or a
 * clock. Log positions count messages; log time is the command's own.
 */
public class EngineSession extends ExchangeCommands implements EgressSink {
    public static final long CONNECTION = 1;
    public static final long TOKEN = 1;

    private final ExchangeEngine engine;
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[MessageLimits.MAX_CLIENT_MESSAGE_LENGTH]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final MessageHeaderDecoder replyHeader = new MessageHeaderDecoder();
    private final EstablishmentAckDecoder ack = new EstablishmentAckDecoder();
    private int sessionId;
    private long clientSeq = 1;
    private long position;

    public EngineSession(FrameSink frames) {
        engine = new ExchangeEngine(frames, this, 0);
    }

    public final ExchangeEngine engine() {
        return engine;
    }

    @Override
    public long nextClientSeq() {
        return clientSeq;
    }

    public final int sessionId() {
        return sessionId;
    }

    /** Opens the connection, gives the genesis, and establishes the session. */
    public final void open(GenesisParameters genesis) {
        byte[] principal = genesis.operator().getBytes(StandardCharsets.US_ASCII);
        engine.onConnectionOpen(CONNECTION, 0, nextPosition(), new UnsafeBuffer(principal), 0, principal.length);
        submit(genesis.encode(message, 0));
        NegotiateEncoder negotiate = new NegotiateEncoder().wrapAndApplyHeader(message, 0, header);
        negotiate.attachId(1).token(TOKEN).participant(genesis.operator()).session("flow");
        submit(MessageHeaderEncoder.ENCODED_LENGTH + negotiate.encodedLength());
        EstablishEncoder establish = new EstablishEncoder().wrapAndApplyHeader(message, 0, header);
        establish
                .attachId(1)
                .token(TOKEN)
                .nextReportSeq(1)
                .cancelWindowNs(0)
                .sessionId(1)
                .cancelOnDisconnect(CancelOnDisconnect.NEVER);
        submit(MessageHeaderEncoder.ENCODED_LENGTH + establish.encodedLength());
        if (sessionId == 0) {
            throw new IllegalStateException("the engine did not establish the session");
        }
    }

    /** All entries of a list, as {@link org.tallystick.client.BlockingClient#list} gives them. */
    final <D extends MessageDecoderFlyweight> List<D> list(Listing listing, Supplier<D> entry) throws IOException {
        List<D> entries = new ArrayList<>();
        UnsafeBuffer report = new UnsafeBuffer();
        MessageHeaderDecoder kind = new MessageHeaderDecoder();
        while (!listing.isComplete()) {
            long seq = engine.nextReportSeq(sessionId);
            listing.requestPage();
            boolean hasEnd = false;
            for (; engine.pollReport(sessionId, seq, report); seq++) {
                D decoder = entry.get();
                if (kind.wrap(report, 0).templateId() == ListEndDecoder.TEMPLATE_ID) {
                    hasEnd = listing.advance(new ListEndDecoder().wrapAndApplyHeader(report, 0, kind));
                } else if (kind.templateId() == decoder.sbeTemplateId()) {
                    byte[] copy = new byte[report.capacity()];
                    report.getBytes(0, copy);
                    decoder.wrap(
                            new UnsafeBuffer(copy),
                            MessageHeaderDecoder.ENCODED_LENGTH,
                            kind.blockLength(),
                            kind.version());
                    entries.add(decoder);
                }
            }
            if (!hasEnd) {
                throw new IOException("the engine rejected a list");
            }
        }
        return entries;
    }

    /** Sends a closure or a rename, and returns whether it was applied. */
    final boolean applies(LongSupplier change) {
        long before = revision();
        change.getAsLong();
        return revision() != before;
    }

    private long revision() {
        return engine.venue().ownerRevision()
                + engine.venue().exchange().instruments().ids().revision();
    }

    private void submit(int length) {
        engine.onCommand(CONNECTION, 0, nextPosition(), message, 0, length);
    }

    private long nextPosition() {
        return ++position;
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
        command.token(TOKEN).clientSeq(clientSeq).sessionId(sessionId);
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

    @Override
    public void onReply(long connectionId, DirectBuffer buffer, int offset, int length) {
        replyHeader.wrap(buffer, offset);
        if (replyHeader.templateId() == EstablishmentAckDecoder.TEMPLATE_ID) {
            sessionId = ack.wrapAndApplyHeader(buffer, offset, replyHeader).sessionId();
        } else if (sessionId != 0) {
            throw new IllegalStateException("the engine answered with template " + replyHeader.templateId());
        }
    }

    @Override
    public void onReportsReady(int sessionId) {}

    @Override
    public void onSendFrom(int sessionId, long connectionId, long fromReportSeq) {}

    @Override
    public void onDetached(int sessionId) {}
}
