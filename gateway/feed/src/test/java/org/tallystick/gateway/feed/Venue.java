package org.tallystick.gateway.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.clearing.Treasury;
import org.tallystick.client.order.ChangeBuilder;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.node.local.TestPorts;

/** An exchange with a spot market and a future, three firms with keys, and random orders of all kinds. */
final class Venue implements AutoCloseable {
    static final List<String> FIRMS = List.of("ALICE", "BOB", "CAROL");

    /** The operator is participant 1. */
    static final int FIRST_FIRM = 2;

    static final int SPOT = 1;
    static final int FUTURE = 2;
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    final ExchangeEndpoint exchange;
    final MarketSetup market;
    final List<ClientKey> keys = new ArrayList<>();
    final List<BlockingClient<IllegalStateException>> firms = new ArrayList<>();
    final BlockingClient<IllegalStateException> operator;

    private final Random random;
    private final List<List<Long>> sent = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    private final long[] lastTradeIds = {0, 1, 1};
    private int steps;

    /** The endpoint has a bootstrap key. */
    Venue(ExchangeEndpoint exchange, long seed) {
        this.exchange = exchange;
        random = new Random(seed);
        market = MarketSetup.on(exchange).instrument("ABC");
        int usd = market.asset("USD", 2).id();
        market.instrument(
                "FUT",
                ClearingTerms.derivative(
                        ClearingKind.FUTURE, usd, 100, 500, List.of(new ClearingTerms.Tier(0, 100_000, 50_000))));
        market.treasury().mark("FUT", BigDecimal.TEN);
        operator = connect(exchange, "OPERATOR");
        for (String name : FIRMS) {
            market.participant(name);
            keys.add(register(name, "main", KeyRole.TRADE));
            firms.add(connect(exchange, name));
            market.treasury().deposit("USD", firms.size(), new BigDecimal(300), Treasury.NO_REFERENCE);
        }
    }

    private static BlockingClient<IllegalStateException> connect(ExchangeEndpoint exchange, String name) {
        BlockingClient<IllegalStateException> client = new BlockingClient<>(
                exchange.connect(name, new ConnectionListener() {}),
                exchange.idleStrategy()::idle,
                TIMEOUT,
                IllegalStateException::new);
        client.attach(SessionConfig.of(name, "desk"), new SessionListener() {});
        return client;
    }

    static String freeAddress() {
        return "127.0.0.1:" + TestPorts.next();
    }

    ClientKey register(String firm, String client, KeyRole role) {
        ClientKey key = ClientKey.generate(firm);
        assertEquals(
                RejectReason.NONE,
                operator.request(() -> operator.session().registerKey(firm, client, key.publicKey(), Set.of(role)))
                        .reason());
        return key;
    }

    /** The number of the newest event. */
    long eventSeq() {
        return operator.request(operator.session().listing()::requestPage)
                .first(ListEndDecoder::new)
                .eventSeq();
    }

    /** Keeps the connections alive. */
    void poll() {
        firms.forEach(BlockingClient::poll);
        operator.poll();
    }

    void trade(int count) {
        for (int i = 0; i < count; i++) {
            int firm = random.nextInt(FIRMS.size());
            int instrument = 1 + random.nextInt(2);
            steps++;
            if (steps % 40 == 0) {
                operate(instrument);
            } else {
                BlockingClient<IllegalStateException> client = firms.get(firm);
                client.request(request(firm, instrument, client.session()))
                        .all(ExecutionReportDecoder::new)
                        .forEach(report -> note(firm, report));
            }
        }
    }

    private void note(int firm, ExecutionReportDecoder report) {
        if (report.execType() == ExecType.NEW) {
            sent.get(firm).add(report.orderId());
        } else if (report.execType() == ExecType.TRADE) {
            lastTradeIds[report.instrumentId()] = report.tradeId();
        }
    }

    private void operate(int instrument) {
        if (steps % 80 == 0) {
            OperatorCommand bust = OperatorCommand.of("TradeBustRequest")
                    .set("instrumentId", instrument)
                    .set("tradeId", lastTradeIds[instrument]);
            operator.request(() -> operator.session().command(bust));
        } else {
            market.treasury().mark("FUT", BigDecimal.valueOf(7_00 + random.nextInt(6_00), 2));
            market.treasury()
                    .deposit("USD", 1 + random.nextInt(FIRMS.size()), new BigDecimal(100), Treasury.NO_REFERENCE);
        }
    }

    private LongSupplier request(int firm, int instrument, ExchangeSession session) {
        List<Long> own = sent.get(firm);
        int kind = random.nextInt(14);
        long price = 9_90 + random.nextInt(21);
        if (kind < 4 && !own.isEmpty()) {
            ChangeBuilder change = session.change(instrument)
                    .account(firm + 1)
                    .orderId(own.get(Math.max(0, own.size() - 1 - random.nextInt(8))));
            return kind == 0 ? () -> change.reduce(2) : kind == 1 ? change.limit(price)::replace : change::cancel;
        }
        if (kind == 4) {
            return session.alert()
                    .account(firm + 1)
                    .on(instrument)
                    .whenAtOrAbove(price)
                    .note("secret of " + FIRMS.get(firm))::send;
        }
        long quantity = 1 + random.nextInt(30);
        OrderBuilder order = session.order(instrument).account(firm + 1);
        if (random.nextBoolean()) {
            order.buy(quantity);
        } else {
            order.sell(quantity);
        }
        var described = switch (kind) {
            case 5 -> order.limit(price).display(3);
            case 6 -> order.stop(price).limit(price);
            case 7 -> order.when(price);
            case 8 -> order.pegged(PegType.MID).limit(price);
            case 9 -> order.limit(price).text(FIRMS.get(firm) + "-" + random.nextInt(20));
            case 10 -> order.limit(price).term(OrderField.ALGO_ID, 7).takeProfit(price);
            case 11 -> order.market();
            case 12 -> instrument == FUTURE ? order.limit(price).reduceOnly() : order.limit(price);
            default -> order.limit(price);
        };
        return described::send;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(firms);
        CloseHelper.closeAll(operator, market);
    }
}
