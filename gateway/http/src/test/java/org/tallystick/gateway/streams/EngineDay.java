package org.tallystick.gateway.streams;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.FrameReader;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.entry.AlreadyAppliedDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.market.Exchange;
import org.tallystick.engine.session.Participant;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.generate.FlowGenerator;
import org.tallystick.flow.generate.FlowProfile;
import org.tallystick.flow.run.EngineSession;
import org.tallystick.flow.run.FlowGenesis;
import org.tallystick.flow.run.RowSender;
import org.tallystick.gateway.history.EventSource;

/** An engine alone that runs a generated day of all order types, and the frames of its events. */
final class EngineDay {
    static final List<String> TICKERS = List.of("ELM", "FIR");
    static final int FIRST_LONG = 100_001;

    static final int SUCCESSOR = 9;
    static final int FUTURE = 3;
    private static final int USD = 4;

    final List<byte[]> frames = Collections.synchronizedList(new ArrayList<>());
    final EngineSession session =
            new EngineSession((buffer, offset, length) -> {
                byte[] frame = new byte[length];
                buffer.getBytes(offset, frame);
                frames.add(frame);
            }) {
                @Override
                public void onReply(long connectionId, DirectBuffer buffer, int offset, int length) {
                    if (connectionId == CONNECTION
                            && new MessageHeaderDecoder().wrap(buffer, offset).templateId()
                                    != AlreadyAppliedDecoder.TEMPLATE_ID) {
                        super.onReply(connectionId, buffer, offset, length);
                    }
                }
            };
    private final FlowGenerator generator;
    private final RowSender sender = new RowSender(session);
    private final FlowRow row = new FlowRow();
    private long lastId = 1L << 40;

    EngineDay(int rows, long seed) {
        this(rows, seed, ClockMode.FLOW);
    }

    EngineDay(int rows, long seed, ClockMode clock) {
        generator = new FlowGenerator(FlowProfile.ALL_TYPES, rows, seed);
        session.open(
                clock == ClockMode.FLOW
                        ? FlowGenesis.parameters(0)
                        : GenesisParameters.of(1, clock, FlowGenesis.OPERATOR).rulesVersion(4));
        session.transactTimeNs(0);
        session.defineParticipant(2, "OTHER", Participant.TRADER);
        for (int i = 0; i < TICKERS.size(); i++) {
            sender.define(generator.instruments(), i);
        }
        for (int i = 0; i < generator.accounts().count(); i++) {
            sender.defineAccount(i + 1, generator.accounts().name(i));
        }
    }

    /** ELM trades, with an empty book, for orders that a test makes. */
    static EngineDay empty() {
        EngineDay day = new EngineDay(100, 0);
        day.at("2026-01-30T10:00:00Z").session.tradingPhase(1, TradingPhase.CONTINUOUS);
        return day;
    }

    EngineDay at(String time) {
        session.transactTimeNs(EngineTime.parse(time));
        return this;
    }

    OrderBuilder buy(long quantity) {
        return session.order(1).account(2).id(++lastId).buy(quantity);
    }

    OrderBuilder sell(long quantity) {
        return session.order(1).account(3).id(++lastId).sell(quantity);
    }

    void trade(long quantity, long price) {
        sell(quantity).limit(price).send();
        buy(quantity).limit(price).send();
    }

    /** Defines the future FUT. Each of so many new accounts of FLOW pays in 10, and buys 1 at 100 from one seller. */
    void openPositions(int count) {
        int seller = FIRST_LONG - 1;
        session.defineAsset(USD, "USD", 0);
        session.defineClearedInstrument(
                FUTURE,
                "FUT",
                "",
                0,
                1,
                0,
                1,
                1,
                count,
                ClearingTerms.derivative(
                        ClearingKind.FUTURE, USD, 0, 0, List.of(new ClearingTerms.Tier(0, 100_000, 50_000))));
        session.tradingPhase(FUTURE, TradingPhase.CONTINUOUS);
        mark(100);
        session.defineAccount(seller, 1, "short");
        deposit(seller, 10L * count);
        session.order(FUTURE)
                .account(seller)
                .id(++lastId)
                .sell(count)
                .limit(100)
                .send();
        for (int account = FIRST_LONG; account < FIRST_LONG + count; account++) {
            session.defineAccount(account, 1, "long" + account);
            deposit(account, 10);
            session.order(FUTURE)
                    .account(account)
                    .id(++lastId)
                    .buy(1)
                    .limit(100)
                    .send();
        }
    }

    void deposit(int account, long amount) {
        session.command(OperatorCommand.of("DepositRequest")
                .set("assetId", USD)
                .set("accountId", account)
                .set("amount", amount));
    }

    void mark(long price) {
        session.command(
                OperatorCommand.of("MarkRequest").set("instrumentId", FUTURE).set("price", price));
    }

    /** After {@link #openPositions}: one change of each kind. FIR is delisted, and another instrument is renamed to it. */
    void changeVenue() {
        session.defineInstrument(SUCCESSOR, "NEXT", "", InstrumentKind.SPOT, 0, 1, 0, 1, 1, 1);
        session.defineParticipant(SUCCESSOR, "BRIEF", Participant.TRADER);
        session.defineAccount(FIRST_LONG - 2, SUCCESSOR, "main");
        Stream.of(
                        OperatorCommand.of("AmendRequest")
                                .set("instrumentId", 1)
                                .set("tickSize", 2),
                        OperatorCommand.of("AmendRequest")
                                .set("instrumentId", FUTURE)
                                .set("takerFeePpm", 10),
                        OperatorCommand.of("DelistRequest").set("instrumentId", 2),
                        OperatorCommand.of("RenameRequest")
                                .set("instrumentId", SUCCESSOR)
                                .set("newSymbol", "FIR"),
                        OperatorCommand.of("RolesRequest")
                                .set("participantId", 2)
                                .set("roles", "trader,operator"),
                        OperatorCommand.of("FreezeRequest").set("participantId", 2),
                        OperatorCommand.of("ParticipantClosureRequest").set("participantId", SUCCESSOR),
                        OperatorCommand.of("CapacityRequest")
                                .set("capacityKind", "instruments")
                                .set("capacity", 77))
                .forEach(session::command);
    }

    /** Runs rows; false at the end of the day. */
    boolean run(int rows) {
        for (int i = 0; i < rows; i++) {
            if (!generator.next(row)) {
                return false;
            }
            session.transactTimeNs(row.timeNs);
            if (RowSender.isSent(row)) {
                sender.sendTimed(row);
            }
        }
        return true;
    }

    long seq() {
        return session.engine().eventSeq();
    }

    /** What the engine's book displays, by priority: {@code bids PRICE QUANTITY} in units. */
    List<String> displayed(String ticker) {
        Orders orders = session.engine().orders();
        return live(ticker)
                .filter(order -> orders.terms().standing(order) == Standing.ACTIVE)
                .mapToObj(order -> (orders.isBuy(order) ? "bids " : "asks ") + orders.price(order) + " "
                        + orders.terms().displayedQty(order))
                .toList();
    }

    /** All live orders of the engine by id: {@code OPEN FILLED STANDING}. */
    Map<Long, String> openOrders() {
        Orders orders = session.engine().orders();
        return TICKERS.stream()
                .flatMap(ticker -> live(ticker).boxed())
                .collect(Collectors.toMap(
                        orders::orderId,
                        order -> orders.leavesQty(order) + " " + orders.cumQty(order) + " "
                                + orders.terms().standing(order)));
    }

    private IntStream live(String ticker) {
        Exchange exchange = session.engine().venue().exchange();
        IntStream.Builder orders = IntStream.builder();
        exchange.forEachOrder(exchange.instruments().get(TICKERS.indexOf(ticker) + 1), orders::add);
        return orders.build();
    }

    EventSource source(EventHandler handler) {
        return source(Checkpoint.START, handler);
    }

    /** A position is the number of frames before it. */
    EventSource source(Checkpoint place, EventHandler handler) {
        FrameReader reader = new FrameReader(handler);
        AtomicInteger read = new AtomicInteger((int) place.position());
        reader.continueAt(place.nextSeq(), place.runningHash());
        return new EventSource(
                () -> {
                    if (read.get() == frames.size()) {
                        return 0;
                    }
                    byte[] frame = frames.get(read.getAndIncrement());
                    reader.onFrame(new UnsafeBuffer(frame), 0, frame.length);
                    handler.onCheckpoint(new Checkpoint(read.get(), reader.nextSeq(), reader.runningHash()));
                    return 1;
                },
                () -> true,
                () -> {});
    }
}
