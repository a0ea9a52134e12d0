package org.tallystick.gateway.binary.foreign;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.tallystick.client.FrameReader;
import org.tallystick.client.market.ReaderState;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.AccountDefinitionEncoder;
import org.tallystick.codecs.entry.CommandHeaderEncoder;
import org.tallystick.codecs.entry.EstablishEncoder;
import org.tallystick.codecs.entry.GenesisEncoder;
import org.tallystick.codecs.entry.InstrumentDefinitionEncoder;
import org.tallystick.codecs.entry.KeyRegistrationEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.NegotiateEncoder;
import org.tallystick.codecs.entry.NewOrderSingleEncoder;
import org.tallystick.codecs.entry.ParticipantDefinitionEncoder;
import org.tallystick.codecs.entry.TerminateEncoder;
import org.tallystick.codecs.entry.TradingPhaseRequestEncoder;
import org.tallystick.codecs.keys.KeyPrincipal;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TerminationReason;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.EgressSink;
import org.tallystick.engine.ExchangeEngine;

/** An engine with a fixed clock, in which BOB offers 100 ABC at 10.05, and ALICE has a key and account 1. */
final class ExampleExchange implements EgressSink {
    static final long CLUSTER_ID = 42;
    static final long ABSENT = Long.MIN_VALUE;
    private static final long TIME_NS = 1_800_000_000_000_000_000L;
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    /** Of the public feed. */
    final List<byte[]> packets = new ArrayList<>();

    private final ReaderState market = new ReaderState();
    private final ExchangeEngine engine =
            new ExchangeEngine(new FrameReader(market.feed().input())::onFrame, this, 0);
    private final List<byte[]> answers = new ArrayList<>();
    private final int schemaVersion;
    private long connectionId;
    private long position;
    private long token;
    private long clientSeq;
    private long reportSeq;
    private int sessionId;

    ExampleExchange(int rulesVersion, VerifyingKey alice) {
        schemaVersion = new Rules(rulesVersion).schemaVersion();
        market.onPacket(packet -> {
            packets.add(new byte[packet.capacity()]);
            packet.getBytes(0, packets.get(packets.size() - 1));
        });
        connect(new KeyPrincipal("OPERATOR", SigningKey.generate().publicKey().hex(), true, 0).encode(), 0);
        send(request(new GenesisEncoder(), genesis -> {
            genesis.clusterId(CLUSTER_ID).transactTime(TIME_NS).rulesVersion(rulesVersion);
            genesis.maxOpenOrders(100)
                    .maxFillsPerCommand(100)
                    .maxAuctionOrders(100)
                    .maxWorkPerStep(100);
            genesis.maxInstruments(10)
                    .maxParticipants(10)
                    .maxAccounts(10)
                    .maxSessions(10)
                    .maxConnections(10);
            genesis.ringBytesPerSession(4096)
                    .ringBytesTotal(1 << 20)
                    .clockMode(ClockMode.LOG)
                    .operator("OPERATOR");
        }));
        attach("OPERATOR");
        send(request(new InstrumentDefinitionEncoder(), abc -> {
            number(abc.instrumentId(1).symbol("ABC").kind(InstrumentKind.SPOT).header());
            abc.priceDecimals((short) 2).tickSize(1).lotSize(1).minQty(1).maxQty(1000);
        }));
        send(request(
                new TradingPhaseRequestEncoder(),
                open -> number(
                        open.instrumentId(1).phase(TradingPhase.CONTINUOUS).header())));
        define("ALICE", 1);
        define("BOB", 2);
        send(request(new KeyRegistrationEncoder(), key -> {
            number(key.header());
            key.participant("ALICE")
                    .client("main")
                    .publicKey(alice.hex())
                    .roles()
                    .trade(true);
        }));
        connect("BOB".getBytes(StandardCharsets.US_ASCII), 0);
        attach("BOB");
        send(order(2, Side.SELL));
    }

    private void define(String name, int accountId) {
        send(request(new ParticipantDefinitionEncoder(), firm -> {
            number(firm.participantId(accountId + 1).name(name).header());
            firm.roles().trader(true);
            firm.representsCount(0);
        }));
        send(request(
                new AccountDefinitionEncoder(),
                account -> number(account.accountId(accountId)
                        .participantId(accountId + 1)
                        .name(name)
                        .header())));
    }

    private void attach(String participant) {
        send(negotiate(participant));
        send(establish());
    }

    /** Later messages are of this connection, and of a new session with the attach id 1. */
    long connect(byte[] principal, long connectionToken) {
        connectionId++;
        sessionId++;
        clientSeq = 0;
        reportSeq = 0;
        token = connectionToken ^ 1;
        position += 128;
        engine.onConnectionOpen(connectionId, TIME_NS, position, new UnsafeBuffer(principal), 0, principal.length);
        return connectionId;
    }

    byte[] negotiate(String participant) {
        return request(
                new NegotiateEncoder(),
                it -> it.attachId(1).token(token).participant(participant).session("desk"));
    }

    byte[] establish() {
        return request(
                new EstablishEncoder(),
                it -> it.attachId(1)
                        .token(token)
                        .sessionId(sessionId)
                        .nextReportSeq(1)
                        .cancelOnDisconnect(CancelOnDisconnect.NEVER));
    }

    byte[] order(int accountId, Side side) {
        return request(new NewOrderSingleEncoder(), order -> {
            number(order.accountId(accountId).instrumentId(1).clOrdId(7).header());
            order.side(side).orderQty(100).price(10_05).ordType(OrdType.LIMIT).timeInForce(TimeInForce.DAY);
            order.stopPx(ABSENT).displayQty(ABSENT).expireTime(ABSENT);
        });
    }

    /** ALICE bids 10.00 for 10. */
    byte[] bid(long clOrdId) {
        byte[] order = order(1, Side.BUY);
        new NewOrderSingleEncoder()
                .wrap(new UnsafeBuffer(order), HEADER)
                .clOrdId(clOrdId)
                .price(10_00)
                .orderQty(10);
        // Only an order that states version 0 is plain.
        new MessageHeaderEncoder().wrap(new UnsafeBuffer(order), 0).version(0);
        return order;
    }

    /** How many commands the present session has numbered. */
    long commands() {
        return clientSeq;
    }

    byte[] terminate() {
        return request(
                new TerminateEncoder(),
                it -> it.token(token).sessionId(sessionId).reason(TerminationReason.FINISHED));
    }

    void number(CommandHeaderEncoder header) {
        clientSeq++;
        header.token(token).clientSeq(clientSeq).sessionId(sessionId).transactTime(ABSENT);
    }

    <E extends MessageEncoderFlyweight> byte[] request(E encoder, Consumer<E> fields) {
        return encode(schemaVersion, encoder, fields);
    }

    static <E extends MessageEncoderFlyweight> byte[] encode(int version, E encoder, Consumer<E> fields) {
        UnsafeBuffer buffer = new UnsafeBuffer(new byte[MessageLimits.MAX_CLIENT_MESSAGE_LENGTH]);
        new MessageHeaderEncoder()
                .wrap(buffer, 0)
                .blockLength(encoder.sbeBlockLength())
                .templateId(encoder.sbeTemplateId())
                .schemaId(encoder.sbeSchemaId())
                .version(version);
        encoder.wrap(buffer, HEADER);
        fields.accept(encoder);
        return Arrays.copyOf(buffer.byteArray(), HEADER + encoder.encodedLength());
    }

    /** Returns what the sender gets. */
    List<byte[]> send(byte[] message) {
        answers.clear();
        position += 128;
        engine.onCommand(connectionId, TIME_NS, position, new UnsafeBuffer(message), 0, message.length);
        UnsafeBuffer report = new UnsafeBuffer(0, 0);
        while (clientSeq > 0 && engine.pollReport(sessionId, reportSeq + 1, report)) {
            onReply(connectionId, report, 0, report.capacity());
            reportSeq++;
        }
        return List.copyOf(answers);
    }

    @Override
    public void onReply(long connection, DirectBuffer buffer, int offset, int length) {
        byte[] answer = new byte[length];
        buffer.getBytes(offset, answer);
        answers.add(answer);
    }
}
