package org.tallystick.archive.export;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.tallystick.archive.source.DeletedOnExit;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.entry.GenesisAckDecoder;
import org.tallystick.codecs.events.BlockEndedDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedConfig.Threading;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.node.Durability;
import org.tallystick.testing.Polling;

/**
 * The folder of a node that recorded two days of a small market: two instruments of different decimals, two participants,
 * an auction each morning, random orders with everything that can happen to them, refusals of most kinds. The same seed and
 * number of commands give the same market, whatever the time it takes.
 */
public final class RecordedMarket implements ConnectionListener, SessionListener {
    /** Engine time of the first command, ns since the epoch. */
    public static final long BEGIN_NS =
            TimeUnit.SECONDS.toNanos(Instant.parse("2026-01-05T08:00:00Z").getEpochSecond());

    private static final String OPERATOR = "operator";
    private static final String TRADER = "alice";
    private static final int TRADER_ROLE = 1;
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);
    private static final long GREATEST = 1_000_000_000L;

    private static final Map<List<Object>, FutureTask<Path>> SHARED = new ConcurrentHashMap<>();

    private final EmbeddedExchange exchange;
    private final Random random;
    private long timeNs = BEGIN_NS;
    private long lastClOrdId;
    private ExchangeConnection lastConnection;
    private ExchangeSession lastSession;
    private boolean hasGenesis;

    private RecordedMarket(EmbeddedExchange exchange, long seed) {
        this.exchange = exchange;
        this.random = new Random(seed);
    }

    /**
     * Records.
     *
     * @param folder    of the node, which is stopped when this returns
     * @param clusterId of the cluster
     * @param seed      of what is random
     * @param commands  about so many
     */
    public static void record(Path folder, long clusterId, long seed, int commands) {
        record(folder, clusterId, seed, commands, false);
    }

    /** The same; with money, it ends with some rows for each table of clearing and of changes. */
    public static void record(Path folder, long clusterId, long seed, int commands, boolean withMoney) {
        // Each change of the session waits for an answer, and so would for another thread.
        try (EmbeddedExchange exchange = EmbeddedExchange.launch(EmbeddedConfig.defaults()
                .folder(folder)
                .durability(Durability.MEMORY)
                .threading(Threading.CALLER))) {
            new RecordedMarket(exchange, seed).run(clusterId, commands, withMoney);
        }
    }

    /** A recording of cluster 711 with 4,000 commands for all tests of the process, which must not change it. */
    static Path shared() {
        return shared(711, 1, 4_000, false);
    }

    /** Any other recording, made once for all tests of the process. */
    public static Path shared(long clusterId, long seed, int commands, boolean withMoney) {
        FutureTask<Path> recording = SHARED.computeIfAbsent(
                List.of(clusterId, seed, commands, withMoney),
                key -> new FutureTask<>(() -> {
                    Path folder = Files.createTempDirectory("tallystick-market-");
                    new DeletedOnExit(folder.toFile());
                    record(folder.resolve("node"), clusterId, seed, commands, withMoney);
                    return folder.resolve("node");
                }));
        recording.run();
        return assertDoesNotThrow(() -> recording.get());
    }

    private void run(long clusterId, int commands, boolean withMoney) {
        try (ExchangeConnection connection = exchange.connect(OPERATOR, this)) {
            GenesisParameters genesis = GenesisParameters.of(clusterId, ClockMode.FLOW, OPERATOR);
            await(connection, () -> connection.sendGenesis(genesis) > 0);
            await(connection, () -> hasGenesis);
            ExchangeSession operator = open(connection, OPERATOR, "orders");
            define(connection, operator);
            try (ExchangeConnection other = exchange.connect(TRADER, this)) {
                ExchangeSession trader = open(other, TRADER, "a1");
                trade(connection, operator, other, trader, commands / 2);
                trader.terminate();
                await(other, trader::isEnded);
            }
            // Another day, and the trader is there again.
            timeNs += DAY_NS;
            try (ExchangeConnection other = exchange.connect(TRADER, this)) {
                ExchangeSession trader = open(other, TRADER, "a1");
                trade(connection, operator, other, trader, commands / 2);
            }
            for (int i = 0; i < 8; i++) {
                send(
                        connection,
                        operator,
                        () -> operator.alert()
                                .on(1)
                                .whenAtOrAbove(5)
                                .note("a, \"b\"")
                                .send());
            }
            protect(connection, operator);
            for (int i = 1; withMoney && i <= 4; i++) {
                crash(connection, operator, 100 + i, 200 + i);
                safeguard(connection, operator, 100 + i);
                change(connection, operator, 50 + i);
            }
            send(connection, operator, operator::hash);
            await(connection, () -> operator.unacknowledged() == 0);
            awaitBlock(connection);
        }
    }

    /** An instrument and a participant come, change and go. Another stays frozen. */
    private void change(ExchangeConnection connection, ExchangeSession operator, int id) {
        send(
                connection,
                operator,
                () -> operator.defineInstrument(id, "GONE", "", InstrumentKind.SPOT, 0, 1, 0, 1, 1, GREATEST));
        send(connection, operator, () -> operator.defineParticipant(id, "gone", TRADER_ROLE));
        for (OperatorCommand command : List.of(
                OperatorCommand.of("AmendRequest").set("tickSize", 5),
                OperatorCommand.of("DelistRequest"),
                OperatorCommand.of("RolesRequest").set("roles", "consumer"),
                OperatorCommand.of("FreezeRequest"),
                OperatorCommand.of("ParticipantClosureRequest"))) {
            send(
                    connection,
                    operator,
                    () -> operator.command(
                            command.set(command.definition().parameters().get(0), id)));
        }
        send(
                connection,
                operator,
                () -> operator.command(OperatorCommand.of("FreezeRequest").set("participantId", 3)));
    }

    /** New terms, a budget, funding, and a guard that holds a price. Every other one expires. */
    private void safeguard(ExchangeConnection connection, ExchangeSession operator, int id) {
        MarginTerms terms = new MarginTerms(List.of(new ClearingTerms.Tier(0, 200_000, 100_000)), 10_000, 5_000);
        send(connection, operator, () -> operator.marginTerms(id, terms));
        for (OperatorCommand command : List.of(
                OperatorCommand.of("LiquidationBudgetRequest").set("amount", 50),
                OperatorCommand.of("FundingTermsRequest").set("fundingIntervalMs", 86_400_000),
                OperatorCommand.of("FundingTermsRequest").set("fundingIntervalMs", 0),
                OperatorCommand.of("FundingRequest").set("rate", "0.01"),
                OperatorCommand.of("PriceGuardRequest").set("maxJump", "10"),
                OperatorCommand.of("IndexRequest").set("price", 1_000))) {
            send(connection, operator, () -> operator.command(command.set("instrumentId", id)));
        }
        if (id % 2 == 0) {
            OperatorCommand expiry = OperatorCommand.of("FinalPriceRequest")
                    .set("instrumentId", id)
                    .set("price", 80);
            send(connection, operator, () -> operator.command(expiry));
        }
    }

    /** A long cannot pay its loss and is closed out, the short gets a haircut, and a bidder a margin call. */
    private void crash(ExchangeConnection connection, ExchangeSession operator, int id, int assetId) {
        ClearingTerms terms = ClearingTerms.derivative(
                ClearingKind.PERPETUAL, assetId, 0, 0, List.of(new ClearingTerms.Tier(0, 100_000, 50_000)));
        send(connection, operator, () -> operator.defineAsset(assetId, "A" + id, 0));
        send(connection, operator, () -> operator.defineClearedInstrument(id, "P" + id, "", 0, 1, 0, 1, 1, 100, terms));
        send(connection, operator, () -> operator.tradingPhase(id, TradingPhase.CONTINUOUS));
        for (String name : List.of("MarkRequest", "IndexRequest")) {
            send(
                    connection,
                    operator,
                    () -> operator.command(
                            OperatorCommand.of(name).set("instrumentId", id).set("price", 100)));
        }
        for (int i = 0; i < 3; i++) {
            int account = 3 * id + i;
            Side side = i == 0 ? Side.SELL : Side.BUY;
            send(connection, operator, () -> operator.defineAccount(account, 1, "a" + account));
            send(
                    connection,
                    operator,
                    () -> operator.command(OperatorCommand.of("DepositRequest")
                            .set("assetId", assetId)
                            .set("accountId", account)
                            .set("amount", 101)));
            send(
                    connection,
                    operator,
                    () -> operator.newOrder(account, 1, id, side, OrdType.LIMIT, TimeInForce.DAY, 100, 10, 0));
        }
        // An order in another derivative keeps the long's debt from being written off.
        int other = id + 20;
        send(
                connection,
                operator,
                () -> operator.defineClearedInstrument(other, "P" + other, "", 0, 1, 0, 1, 1, 100, terms));
        send(connection, operator, () -> operator.tradingPhase(other, TradingPhase.CONTINUOUS));
        OperatorCommand mark =
                OperatorCommand.of("MarkRequest").set("instrumentId", other).set("price", 10);
        send(connection, operator, () -> operator.command(mark));
        send(
                connection,
                operator,
                () -> operator.newOrder(3 * id + 1, 3, other, Side.BUY, OrdType.LIMIT, TimeInForce.DAY, 1, 1, 0));
        send(
                connection,
                operator,
                () -> operator.command(OperatorCommand.of("MarkRequest")
                        .set("instrumentId", id)
                        .set("price", 80)));
        // Deleveraging has left no position.
        for (Side side : List.of(Side.SELL, Side.BUY)) {
            int account = 3 * id + (side == Side.SELL ? 0 : 2);
            send(
                    connection,
                    operator,
                    () -> operator.newOrder(account, 2, id, side, OrdType.LIMIT, TimeInForce.DAY, 80, 1, 0));
        }
    }

    /** Gives each table of protection some rows. */
    private void protect(ExchangeConnection connection, ExchangeSession operator) {
        for (int i = 1; i <= 4; i++) {
            List<ScheduledStep> steps = List.of(new ScheduledStep(timeNs + i * DAY_NS, TradingPhase.PRE_OPEN, 0));
            send(
                    connection,
                    operator,
                    () -> operator.calendar("days", steps.get(0).timeNs(), steps));
            for (OperatorCommand command : List.of(
                    OperatorCommand.of("TradeBustRequest")
                            .set("instrumentId", 1)
                            .set("tradeId", i),
                    OperatorCommand.of("TradeBustRequest")
                            .set("instrumentId", 2)
                            .set("tradeId", i),
                    OperatorCommand.of("ProtectionRequest")
                            .set("instrumentId", 1)
                            .set("collar", i + ".5"),
                    OperatorCommand.of("LimitRequest")
                            .set("participantId", 2)
                            .set("limitKind", "open-value")
                            .set("limitValue", i),
                    OperatorCommand.of("KillRequest").set("participantId", 3))) {
                send(connection, operator, () -> operator.command(command));
            }
        }
    }

    /** Blocks end with the clock, so that a recording of less than a second might have none. */
    private void awaitBlock(ExchangeConnection connection) {
        boolean[] hasBlock = new boolean[1];
        try (EventStreamReader reader = exchange.events((seq, topic, templateId, buffer, offset, length) ->
                hasBlock[0] |= templateId == BlockEndedDecoder.TEMPLATE_ID)) {
            await(connection, () -> {
                reader.poll();
                return hasBlock[0];
            });
        }
    }

    private ExchangeSession open(ExchangeConnection connection, String participant, String name) {
        ExchangeSession session = connection.openSession(SessionConfig.of(participant, name), this);
        await(connection, session::isEstablished);
        return session;
    }

    private void define(ExchangeConnection connection, ExchangeSession operator) {
        send(connection, operator, () -> operator.defineParticipant(2, TRADER, TRADER_ROLE));
        send(connection, operator, () -> operator.defineParticipant(3, "gate", 2, 1, 2));
        send(connection, operator, () -> operator.defineAccount(1, 1, "house"));
        send(connection, operator, () -> operator.defineAccount(2, 1, ""));
        send(connection, operator, () -> operator.defineAccount(3, 2, "A"));
        send(
                connection,
                operator,
                () -> operator.defineInstrument(1, "ABC", "", InstrumentKind.SPOT, 2, 5, 0, 10, 10, GREATEST));
        send(
                connection,
                operator,
                () -> operator.defineInstrument(2, "XYZ", "a \"b\", c", InstrumentKind.SPOT, 1, 1, 3, 1, 1, GREATEST));
        // The number is taken.
        send(connection, operator, () -> operator.defineAccount(3, 2, "B"));
    }

    private void trade(
            ExchangeConnection connection,
            ExchangeSession operator,
            ExchangeConnection other,
            ExchangeSession trader,
            int commands) {
        phase(connection, operator, TradingPhase.OPENING_AUCTION);
        for (int i = 0; i < commands; i++) {
            if (i == commands / 10) {
                send(connection, operator, () -> operator.uncross(1, ExchangeCommands.ABSENT));
                send(connection, operator, () -> operator.uncross(2, ExchangeCommands.ABSENT));
                phase(connection, operator, TradingPhase.CONTINUOUS);
            }
            timeNs += random.nextInt(10) == 0 ? 0 : random.nextInt(2_000_000_000);
            boolean isTrader = random.nextBoolean();
            if (isTrader) {
                command(other, trader, 3);
            } else {
                command(connection, operator, 1 + random.nextInt(2));
            }
        }
        await(other, () -> trader.unacknowledged() == 0);
        // Takes all offers, and stays over night with the rest.
        long id = ++lastClOrdId;
        send(
                connection,
                operator,
                () -> operator.order(2)
                        .account(2)
                        .id(id)
                        .buy(commands)
                        .limit(940)
                        .goodTillCancel()
                        .send());
        phase(connection, operator, TradingPhase.CLOSED);
    }

    private void phase(ExchangeConnection connection, ExchangeSession operator, TradingPhase phase) {
        send(connection, operator, () -> operator.tradingPhase(1, phase));
        send(connection, operator, () -> operator.tradingPhase(2, phase));
        await(connection, () -> operator.unacknowledged() == 0);
    }

    private void command(ExchangeConnection connection, ExchangeSession session, int account) {
        int instrument = 1 + random.nextInt(2);
        long recent = 1 + Math.max(0, lastClOrdId - random.nextInt(40));
        long price = (900 + random.nextInt(40)) * (instrument == 1 ? 5L : 1L);
        long quantity = (1 + random.nextInt(20)) * (instrument == 1 ? 10L : 1L);
        int what = random.nextInt(100);
        if (what < 60) {
            long id = ++lastClOrdId;
            send(
                    connection,
                    session,
                    () -> session.newOrder(
                            account,
                            id,
                            instrument,
                            id % 2 == 0 ? Side.BUY : Side.SELL,
                            id % 29 == 0 ? OrdType.MARKET : OrdType.LIMIT,
                            tif(id),
                            id % 29 == 0 ? ExchangeCommands.ABSENT : price + (id % 31 == 0 ? 1 : 0),
                            quantity,
                            id % 97 == 0 ? ExchangeCommands.POST_ONLY : 0));
        } else if (what < 78) {
            send(connection, session, () -> session.cancel(account, recent, ExchangeCommands.ABSENT, instrument));
        } else if (what < 90) {
            long id = what % 2 == 0 ? ExchangeCommands.ABSENT : ++lastClOrdId;
            send(
                    connection,
                    session,
                    () -> session.replace(
                            account,
                            recent,
                            ExchangeCommands.ABSENT,
                            id,
                            instrument,
                            what % 3 == 0 ? ExchangeCommands.ABSENT : price,
                            quantity,
                            QuantityMeaning.OPEN,
                            ExchangeCommands.ABSENT));
        } else if (what < 97) {
            send(
                    connection,
                    session,
                    () -> session.reduce(account, recent, ExchangeCommands.ABSENT, instrument, quantity));
        } else if (what < 98) {
            send(connection, session, () -> session.massCancel(account, recent, ExchangeCommands.NO_ID, Side.BUY));
        } else if (what < 99) {
            send(connection, session, () -> session.massCancel(3 - account % 2 * 2, recent, instrument, Side.SELL));
        } else {
            send(connection, session, () -> session.status(account, recent, ExchangeCommands.ABSENT, instrument));
        }
    }

    private static TimeInForce tif(long id) {
        return switch ((int) (id % 11)) {
            case 0 -> TimeInForce.IOC;
            case 1 -> TimeInForce.FOK;
            case 2, 3 -> TimeInForce.GTC;
            default -> TimeInForce.DAY;
        };
    }

    /** In this order, also where the one before was another session's, on another connection. */
    private void send(ExchangeConnection connection, ExchangeSession session, LongSupplier command) {
        if (session != lastSession) {
            if (lastSession != null) {
                await(lastConnection, () -> lastSession.unacknowledged() == 0);
            }
            lastConnection = connection;
            lastSession = session;
        }
        session.transactTimeNs(timeNs);
        await(connection, () -> command.getAsLong() > 0);
    }

    private void await(ExchangeConnection connection, BooleanSupplier condition) {
        Polling.await(condition, () -> {
            exchange.poll();
            connection.poll();
        });
    }

    @Override
    public void onGenesisAck(GenesisAckDecoder ack) {
        hasGenesis = true;
    }
}
