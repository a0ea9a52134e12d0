package org.tallystick.archive.scenario;

import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.BlockHashEncoder;
import org.tallystick.codecs.entry.CommandHeaderEncoder;
import org.tallystick.codecs.entry.EstablishEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.NegotiateEncoder;
import org.tallystick.codecs.entry.RequestKeyEncoder;
import org.tallystick.codecs.entry.RetransmitRequestEncoder;
import org.tallystick.codecs.entry.SequenceEncoder;
import org.tallystick.codecs.entry.SequenceFillEncoder;
import org.tallystick.codecs.entry.TerminateEncoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TerminationReason;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.session.Session;

/** A client in a {@link Scenario}: writes messages into the log as a client library would, or as none would. */
public final class ScenarioClient extends ExchangeCommands {
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    private final Scenario scenario;
    private final String participant;
    private final String session;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private CancelOnDisconnect cancelOnDisconnect = CancelOnDisconnect.NEVER;
    private long cancelWindowNs;
    private long connection;
    private int sessionId;
    private long token = 4711;
    private long attachId;
    private long clientSeq = 1;
    private Long timeNs;
    private long[] nextKey;

    ScenarioClient(Scenario scenario, long connection, String participant, String session) {
        this.scenario = scenario;
        this.connection = connection;
        this.participant = participant;
        this.session = session;
    }

    /** Negotiates and establishes the session. */
    public ScenarioClient attach() {
        negotiate(participant, session, ++attachId);
        sessionId = scenario.engine().venue().sessions().count();
        for (Session each : scenario.engine().venue().sessions().all()) {
            sessionId = each.name().equals(session) ? each.id() : sessionId;
        }
        return establish(attachId, 1);
    }

    /** Attaches the session again on another connection. */
    public ScenarioClient attachOn(long otherConnection) {
        connection = otherConnection;
        return attach();
    }

    /** Terms of cancel-on-disconnect from the next attachment on. */
    public ScenarioClient terms(CancelOnDisconnect mode, long windowNs) {
        cancelOnDisconnect = mode;
        cancelWindowNs = windowNs;
        return this;
    }

    /** Changes what the messages from now on carry. */
    public ScenarioClient token(long other) {
        token = other;
        return this;
    }

    /** Changes the number of the next message. */
    public ScenarioClient nextClientSeq(long other) {
        clientSeq = other;
        return this;
    }

    /** Changes the session that the messages from now on name. */
    public ScenarioClient sessionId(int other) {
        sessionId = other;
        return this;
    }

    /** Changes the connection that the messages from now on come from. */
    public ScenarioClient connection(long other) {
        connection = other;
        return this;
    }

    /** In clock mode FLOW: the time that messages carry, null for the log's. */
    public ScenarioClient time(Long ns) {
        timeNs = ns;
        return this;
    }

    /** Gives the next message a request key. */
    public ScenarioClient keyed(long key, long bodyHash) {
        nextKey = new long[] {key, bodyHash, 0};
        return this;
    }

    /** The next message repeats a payment that a takeover has lost. */
    public ScenarioClient repeating(long key) {
        nextKey = new long[] {key, 0, MessageLimits.REPEATED_PAYMENT_KEY};
        return this;
    }

    public long connection() {
        return connection;
    }

    public int sessionId() {
        return sessionId;
    }

    public ScenarioClient negotiate(String participantName, String sessionName, long id) {
        NegotiateEncoder message = new NegotiateEncoder().wrapAndApplyHeader(buffer, 0, header);
        message.attachId(id).token(token).participant(participantName).session(sessionName);
        return submit(message.encodedLength());
    }

    public ScenarioClient establish(long id, long nextReportSeq) {
        EstablishEncoder message = new EstablishEncoder().wrapAndApplyHeader(buffer, 0, header);
        message.attachId(id)
                .token(token)
                .nextReportSeq(nextReportSeq)
                .cancelWindowNs(cancelWindowNs)
                .sessionId(sessionId)
                .cancelOnDisconnect(cancelOnDisconnect);
        return submit(message.encodedLength());
    }

    public ScenarioClient sequence(long nextSeq) {
        SequenceEncoder message = new SequenceEncoder().wrapAndApplyHeader(buffer, 0, header);
        message.token(token).nextSeq(nextSeq).sessionId(sessionId);
        return submit(message.encodedLength());
    }

    public ScenarioClient sequenceFill(long newNextClientSeq) {
        SequenceFillEncoder message = new SequenceFillEncoder().wrapAndApplyHeader(buffer, 0, header);
        message.token(token).newNextClientSeq(newNextClientSeq).sessionId(sessionId);
        clientSeq = newNextClientSeq;
        return submit(message.encodedLength());
    }

    public ScenarioClient retransmit(long fromReportSeq) {
        RetransmitRequestEncoder message = new RetransmitRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
        message.token(token).fromReportSeq(fromReportSeq).sessionId(sessionId);
        return submit(message.encodedLength());
    }

    public ScenarioClient terminate() {
        TerminateEncoder message = new TerminateEncoder().wrapAndApplyHeader(buffer, 0, header);
        message.token(token).sessionId(sessionId).reason(TerminationReason.FINISHED);
        return submit(message.encodedLength());
    }

    public ScenarioClient blockHash(int memberId, int members, long block, long hash) {
        BlockHashEncoder message = new BlockHashEncoder().wrapAndApplyHeader(buffer, 0, header);
        message.block(block).hash(hash).memberId(memberId).memberCount(members);
        return submit(message.encodedLength());
    }

    /** An instrument with two decimals of the price, whole quantities, a tick of 0.01 and a lot of 1. */
    public ScenarioClient removeSession(int participantId, int targetSessionId) {
        command(OperatorCommand.of("SessionRemovalRequest")
                .set("participantId", participantId)
                .set("targetSessionId", targetSessionId));
        return this;
    }

    public ScenarioClient instrument(int id, String symbol) {
        return instrument(id, symbol, 1, 1, 1, 1_000_000);
    }

    public ScenarioClient instrument(int id, String symbol, long tick, long lot, long minQty, long maxQty) {
        defineInstrument(id, symbol, "", InstrumentKind.SPOT, 2, tick, 0, lot, minQty, maxQty);
        return this;
    }

    /** A limit order for the day. */
    public ScenarioClient limit(int account, long clOrdId, int instrument, Side side, long price, long quantity) {
        return order(account, clOrdId, instrument, side, price, quantity, TimeInForce.DAY);
    }

    public ScenarioClient order(
            int account, long clOrdId, int instrument, Side side, long price, long quantity, TimeInForce timeInForce) {
        OrdType type = price == ABSENT ? OrdType.MARKET : OrdType.LIMIT;
        newOrder(account, clOrdId, instrument, side, type, timeInForce, price, quantity, 0);
        return this;
    }

    /** An operator command: the name of its message, and its fields as {@code name=value}. Prices and amounts are in units. */
    public ScenarioClient command(String text) {
        String[] words = text.split("[ =]");
        OperatorCommand command = OperatorCommand.of(words[0]);
        for (int i = 1; i < words.length; i += 2) {
            FieldKind kind = command.definition().parameter(words[i]).kind();
            if (kind == FieldKind.PRICE || kind == FieldKind.AMOUNT) {
                command.set(words[i], Long.parseLong(words[i + 1]));
            } else {
                command.set(words[i], words[i + 1]);
            }
        }
        command(command);
        return this;
    }

    private ScenarioClient submit(int bodyLength) {
        scenario.message(connection, buffer, 0, HEADER + bodyLength);
        return this;
    }

    @Override
    public long nextClientSeq() {
        return clientSeq;
    }

    @Override
    protected int claim() {
        transactTimeNs(timeNs == null ? scenario.timeNs() : timeNs);
        return 0;
    }

    @Override
    protected MutableDirectBuffer buffer() {
        return buffer;
    }

    @Override
    protected void begin(CommandHeaderEncoder command) {
        command.token(token).clientSeq(clientSeq).sessionId(sessionId);
    }

    @Override
    protected long send(int offset, int length) {
        int end = offset + length;
        if (nextKey != null) {
            end = new RequestKeyEncoder()
                    .wrapAndApplyHeader(buffer, end, header)
                    .keyHigh(nextKey[2])
                    .keyLow(nextKey[0])
                    .bodyHash(nextKey[1])
                    .limit();
            nextKey = null;
        }
        scenario.message(connection, buffer, offset, end - offset);
        return clientSeq++;
    }

    @Override
    protected long refusal() {
        throw new IllegalStateException("there is always room");
    }
}
