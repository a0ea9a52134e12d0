package org.tallystick.flow.feed;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.FrameReader;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.CommandHeaderEncoder;
import org.tallystick.codecs.entry.EstablishEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.NegotiateEncoder;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.Side;
import org.tallystick.engine.EgressSink;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.session.Participant;
import org.tallystick.flow.FlowAction;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.generate.FlowGenerator;
import org.tallystick.flow.generate.FlowProfile;
import org.tallystick.flow.run.FlowGenesis;
import org.tallystick.flow.run.RowSender;

/** An engine in which two firms, with two sessions each, share a generated flow of all order types. */
final class TwoFirms implements EgressSink {
    static final List<String> NAMES = List.of("FLOW", "OTHER");

    final List<byte[]> frames = new ArrayList<>();
    final ExchangeEngine engine =
            new ExchangeEngine((buffer, at, length) -> frames.add(copy(buffer, at, length)), this, 0);
    final List<Desk> desks = new ArrayList<>();
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[MessageLimits.MAX_CLIENT_MESSAGE_LENGTH]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private long position;

    final Instruments instruments;

    TwoFirms(int rows, long seed) {
        this(rows, seed, (firms, row) -> {});
    }

    /** After each row, the test may send more. */
    TwoFirms(int rows, long seed, BiConsumer<TwoFirms, FlowRow> more) {
        FlowGenerator generator = new FlowGenerator(FlowProfile.ALL_TYPES, rows, seed);
        instruments = generator.instruments();
        for (int firm = 1; firm <= 2; firm++) {
            byte[] name = NAMES.get(firm - 1).getBytes(StandardCharsets.US_ASCII);
            engine.onConnectionOpen(firm, 0, ++position, new UnsafeBuffer(name), 0, name.length);
        }
        submit(1, FlowGenesis.parameters(0).encode(message, 0));
        Desk operator = new Desk(1);
        operator.defineParticipant(2, "OTHER", Participant.TRADER);
        IntStream.of(2, 1, 2).forEach(Desk::new);
        for (int i = 0; i < generator.instruments().count(); i++) {
            new RowSender(operator).define(generator.instruments(), i);
        }
        for (int i = 0; i < generator.accounts().count(); i++) {
            operator.defineAccount(i + 1, i % 2 + 1, generator.accounts().name(i));
        }
        FlowRow row = new FlowRow();
        while (generator.next(row)) {
            boolean isOperators = row.action == FlowAction.PHASE || row.action == FlowAction.UNCROSS;
            // Now and then a desk names an account of the other firm.
            Desk desk = isOperators ? operator : desks.get((row.account + (row.number % 29 == 0 ? 1 : 0)) % 4);
            desk.transactTimeNs(row.timeNs);
            if (RowSender.isSent(row)) {
                new RowSender(desk).sendTimed(row);
            }
            if (row.number % 20 == 0 && row.action == FlowAction.NEW && row.price > 0) {
                desk.alert()
                        .account(row.account + 1)
                        .on(row.instrument + 1)
                        .when(row.price)
                        .send();
                desk.order(row.instrument + 1)
                        .account(row.account + 1)
                        .id(Long.MAX_VALUE - row.number)
                        .buy(row.qty)
                        .when(row.price)
                        .term(OrderField.ALGO_ID, row.number)
                        .send();
                desk.order(row.instrument + 1)
                        .account(row.account + 1)
                        .term(OrderField.ALGO_ID, 1)
                        .sell(row.qty)
                        .limit(row.price)
                        .takeProfit(row.price)
                        .term(OrderField.ALGO_ID, 2)
                        .stopLoss(2 * row.price)
                        .send();
                engine.onTimer(0, ++position);
            }
            more.accept(this, row);
        }
        operator.massCancel(1, 7, 1, Side.BUY);
        operator.massCancel(2, 8, 1, null);
    }

    static byte[] copy(DirectBuffer buffer, int offset, int length) {
        byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }

    /** Gives a feed the first frames. */
    MarketFeed play(MarketFeed feed, int count) {
        FrameReader reader = new FrameReader(feed.input());
        frames.subList(0, count).forEach(frame -> reader.onFrame(new UnsafeBuffer(frame), 0, frame.length));
        return feed;
    }

    MarketFeed play(MarketFeed feed) {
        return play(feed, frames.size());
    }

    private void submit(int firm, int length) {
        engine.onCommand(firm, 0, ++position, message, 0, length);
    }

    @Override
    public void onReply(long connectionId, DirectBuffer buffer, int offset, int length) {}

    @Override
    public void onReportsReady(int sessionId) {}

    @Override
    public void onSendFrom(int sessionId, long connectionId, long fromReportSeq) {}

    @Override
    public void onDetached(int sessionId) {}

    final class Desk extends ExchangeCommands {
        final int firm;
        final int sessionId = desks.size() + 1;
        private long clientSeq = 1;

        Desk(int firm) {
            this.firm = firm;
            desks.add(this);
            transactTimeNs(0);
            new NegotiateEncoder()
                    .wrapAndApplyHeader(message, 0, header)
                    .attachId(1)
                    .token(1)
                    .participant(NAMES.get(firm - 1))
                    .session("desk" + sessionId);
            submit(firm, header.encodedLength() + NegotiateEncoder.BLOCK_LENGTH);
            new EstablishEncoder()
                    .wrapAndApplyHeader(message, 0, header)
                    .attachId(1)
                    .token(1)
                    .nextReportSeq(1)
                    .cancelWindowNs(0)
                    .sessionId(sessionId)
                    .cancelOnDisconnect(CancelOnDisconnect.NEVER);
            submit(firm, header.encodedLength() + EstablishEncoder.BLOCK_LENGTH);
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
            command.token(1).clientSeq(clientSeq).sessionId(sessionId);
        }

        @Override
        protected long send(int offset, int length) {
            submit(firm, length);
            return clientSeq++;
        }

        @Override
        protected long refusal() {
            throw new IllegalStateException("there is always room");
        }
    }
}
