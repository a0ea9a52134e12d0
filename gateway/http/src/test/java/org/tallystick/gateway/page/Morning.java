package org.tallystick.gateway.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.codecs.entry.BusinessMessageRejectDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.MessageRejectDecoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.node.Durability;
import org.tallystick.testing.Polling;

/** An exchange on a flow's clock that has traded from 09:00 to 11:00 on 2 March 2026, the same every time. */
final class Morning implements SessionListener, AutoCloseable {
    static final int MINUTES = 120;

    private static final long START_S = Instant.parse("2026-03-02T09:00:00Z").getEpochSecond();
    private static final List<String> NAMES =
            List.of("ABC Alphabet Soup", "BRIK Brickworks", "CORN Corn Mills", "DOCK Dockyards", "ELM Elm Timber");

    final EmbeddedExchange exchange;
    /** The last price of ABC in each minute. */
    final List<String> closes = new ArrayList<>();

    private final Random random = new Random(11);
    private final long[] prices = {100_00, 42_50, 18_20, 251_00, 67_40};
    private final List<String> refusals = new ArrayList<>();
    private long orders;
    private long accepted;

    Morning(Path folder) {
        exchange =
                EmbeddedExchange.launch(EmbeddedConfig.defaults().folder(folder).durability(Durability.MEMORY));
        try (MarketSetup setup = MarketSetup.on(exchange, GenesisParameters.of(7, ClockMode.FLOW, "OPERATOR"));
                ExchangeConnection connection =
                        exchange.withKey(exchange.developmentKey()).connect("OPERATOR", new ConnectionListener() {})) {
            setup.participant("CROWD", "").participant("OPERATOR", "main").participant("ALICE");
            ExchangeSession operator = connection.openSession(SessionConfig.of("OPERATOR", "desk"), this);
            connection.awaitEstablished(operator);
            open(operator);
            ExchangeSession session = connection.openSession(SessionConfig.of("CROWD", "crowd"), this);
            connection.awaitEstablished(session);

            for (int minute = 0; minute < MINUTES; minute++) {
                trade(session, minute);
                awaitAccepted(connection);
            }
            for (int i = 0; i < 60; i++) {
                session.order(1)
                        .id(++orders)
                        .buy(quantity())
                        .limit(prices[0] - 1 - random.nextInt(16))
                        .send();
                session.order(1)
                        .id(++orders)
                        .sell(quantity())
                        .limit(prices[0] + 1 + random.nextInt(16))
                        .send();
            }
            awaitAccepted(connection);
        }
    }

    private static void open(ExchangeSession session) {
        session.transactTimeNs(TimeUnit.SECONDS.toNanos(START_S));
        for (int id = 1; id <= NAMES.size(); id++) {
            String[] name = NAMES.get(id - 1).split(" ", 2);
            session.defineInstrument(id, name[0], name[1], InstrumentKind.SPOT, 2, 1, 0, 10, 10, 1_000_000);
            session.tradingPhase(id, TradingPhase.CONTINUOUS);
        }
    }

    private void trade(ExchangeSession session, int minute) {
        for (int i = 0; i < 7; i++) {
            // Closer together than the pauses that the player skips.
            session.transactTimeNs(TimeUnit.SECONDS.toNanos(START_S + minute * 60 + i * 4 + 1));
            int index = i == 0 ? minute % prices.length : 0;
            prices[index] += random.nextInt(7) - 3;
            long quantity = quantity();
            boolean first = random.nextBoolean();
            for (boolean buys : List.of(first, !first)) {
                OrderBuilder order = session.order(index + 1).id(++orders).limit(prices[index]);
                (buys ? order.buy(quantity) : order.sell(quantity)).send();
            }
        }
        closes.add(price(0));
    }

    @Override
    public void onExecutionReport(ExecutionReportDecoder report) {
        if (report.execType() == ExecType.NEW) {
            accepted++;
        } else if (report.execType() == ExecType.REJECTED) {
            refusals.add(report.toString());
        }
    }

    @Override
    public void onBusinessMessageReject(BusinessMessageRejectDecoder reject) {
        refusals.add(reject.toString());
    }

    @Override
    public void onMessageReject(MessageRejectDecoder reject) {
        refusals.add(reject.toString());
    }

    @Override
    public void onRefused(RejectReason reason) {
        refusals.add(reason.name());
    }

    private long quantity() {
        return 10L * (1 + random.nextInt(8) * random.nextInt(8));
    }

    private void awaitAccepted(ExchangeConnection connection) {
        IdleStrategy idle = exchange.idleStrategy();
        Polling.await(() -> accepted + " of " + orders + " orders were accepted", () -> accepted >= orders, () -> {
            assertEquals(List.of(), refusals);
            idle.idle(connection.poll());
        });
    }

    /** {@return a price so many ticks from the last one of ABC} */
    String price(int ticks) {
        return BigDecimal.valueOf(prices[0] + ticks, 2).toString();
    }

    @Override
    public void close() {
        exchange.close();
    }
}
