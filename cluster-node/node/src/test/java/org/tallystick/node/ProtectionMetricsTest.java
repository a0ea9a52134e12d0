package org.tallystick.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.testing.TestNode;

/** What a node counts of blocks, bands, busts, runs, calendars and the common bounds. */
@Timeout(120)
class ProtectionMetricsTest {
    private static final long DAY_SECONDS = 86_400;

    @TempDir
    Path folder;

    private NodeWithClients exchange;
    private ExchangeSession session;

    @BeforeEach
    void open() {
        exchange = new NodeWithClients(TestNode.start(folder).open());
        session = exchange.attach(SessionConfig.of(NodeWithClients.OPERATOR, "controls"));
    }

    @AfterEach
    void close() {
        exchange.close();
    }

    private void send(OperatorCommand command) {
        exchange.send(() -> session.command(command));
    }

    private static OperatorCommand ofInstrument(String message) {
        return OperatorCommand.of(message).set("instrumentId", 1);
    }

    private static OperatorCommand ofAccount(String message) {
        return OperatorCommand.of(message).set("participantId", 1).set("accountId", 1);
    }

    private OrderBuilder order() {
        return session.order(1).account(1);
    }

    private void await(NodeCounter counter, long value) {
        exchange.await(() -> exchange.count(counter) == value);
    }

    @Test
    void shouldCountAuctionsHaltsBustsAndTheTimeThatACalendarHasLeft() {
        send(ofInstrument("ProtectionRequest")
                .set("collar", "50")
                .set("dynamicBand", "5")
                .set("auctionSeconds", 600));
        for (long price : new long[] {100, 120}) {
            exchange.send(() -> order().sell(1).limit(price).send());
            exchange.send(() -> order().buy(1).limit(price).send());
        }
        exchange.send(() -> order().buy(1).limit(200).send());
        await(NodeCounter.INSTRUMENTS_IN_VOLATILITY_AUCTION, 1);
        exchange.await(() -> exchange.rejects(RejectReason.PRICE_COLLAR) == 1);

        send(ofInstrument("TradeBustRequest").set("tradeId", 1));
        send(ofInstrument("HaltRequest"));
        await(NodeCounter.INSTRUMENTS_HALTED, 1);
        assertEquals(0, exchange.count(NodeCounter.INSTRUMENTS_IN_VOLATILITY_AUCTION));
        assertEquals(1, exchange.count(NodeCounter.VOLATILITY_AUCTIONS));
        assertEquals(1, exchange.count(NodeCounter.TRADE_BUSTS));
        assertEquals(NodeCounter.UNKNOWN, exchange.count(NodeCounter.CALENDAR_LEFT));

        long tomorrowNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) + TimeUnit.DAYS.toNanos(1);
        exchange.send(() -> session.calendar("day", 1, List.of(new ScheduledStep(tomorrowNs, TradingPhase.CLOSED, 0))));
        send(ofInstrument("ScheduleRequest").set("calendar", "day"));
        exchange.await(() -> exchange.count(NodeCounter.CALENDAR_LEFT) != NodeCounter.UNKNOWN);
        assertEquals(DAY_SECONDS, exchange.count(NodeCounter.CALENDAR_LEFT), 120.0);
    }

    @Test
    void shouldCountTheUseOfBoundsAndOwnersThatAreStopped() {
        exchange.node.bid(1, 200);
        for (int i = 0; i < 3; i++) {
            exchange.send(() -> order().buy(1).pegged(PegType.BID).send());
        }
        await(NodeCounter.BOUND_PEGS, 3);
        assertEquals(2, exchange.count(NodeCounter.BOUND_ORDERS), "203 of 1,000,000, with four decimals");
        assertEquals(2, exchange.count(NodeCounter.BOUND_SESSIONS));
        assertEquals(20, exchange.count(NodeCounter.BOUND_CONNECTIONS));

        exchange.send(() -> session.defineAsset(100, "USD", 0));
        for (int i = 1; i <= 105; i++) {
            send(OperatorCommand.of("InsuranceRequest")
                    .set("instrumentId", 100)
                    .set("amount", 1)
                    .set("reference", 2 * i));
        }
        await(NodeCounter.BOUND_OPERATOR_REFERENCES, 1);
        assertEquals(0, exchange.count(NodeCounter.BOUND_TRADER_REFERENCES));
        assertEquals(0, exchange.count(NodeCounter.REFERENCE_RANGES_FORGOTTEN));

        send(ofAccount("BlockRequest"));
        exchange.send(() -> order().buy(1).limit(1).send());
        await(NodeCounter.OWNERS_BLOCKED, 1);
        exchange.await(() -> exchange.rejects(RejectReason.BLOCKED) == 1);

        send(ofAccount("KillRequest"));
        await(NodeCounter.OWNERS_KILLED, 1);
        assertEquals(0, exchange.count(NodeCounter.OWNERS_BLOCKED));
        assertEquals(0, exchange.count(NodeCounter.KILLS_UNFINISHED));
        assertEquals(0, exchange.count(NodeCounter.BOUND_PEGS));

        send(ofAccount("ReleaseRequest"));
        await(NodeCounter.OWNERS_KILLED, 0);
    }

    @Test
    void shouldCountMarketMakerProtection() {
        send(OperatorCommand.of("MmpRequest")
                .set("accountId", 1)
                .set("quantityLimit", "1")
                .set("windowMs", 1000));
        for (int i = 0; i < 20; i++) {
            exchange.send(() -> order().sell(1).limit(100).mmp().send());
        }
        await(NodeCounter.MMP_ORDERS, 20);
        await(NodeCounter.BOUND_MMP_ORDERS, 2);
        assertEquals(1, exchange.count(NodeCounter.MMP_ENTRIES));
        assertEquals(0, exchange.count(NodeCounter.MMP_TRIGGERS));

        exchange.send(() -> order().buy(1).limit(100).send());
        await(NodeCounter.MMP_TRIGGERS, 1);
        await(NodeCounter.MMP_ORDERS, 0);
    }

    @Test
    void shouldCountRunsLiquidationsAndTheStateOfPrices() {
        ClearingTerms terms = ClearingTerms.derivative(
                ClearingKind.FUTURE, 100, 0, 0, List.of(new ClearingTerms.Tier(0, 100_000, 50_000)));
        exchange.send(() -> session.defineAsset(100, "USD", 0));
        exchange.send(() -> session.defineClearedInstrument(101, "FUT", "", 0, 1, 0, 1, 1, 10, terms));
        exchange.send(() -> session.tradingPhase(101, TradingPhase.CONTINUOUS));
        OperatorCommand mark = OperatorCommand.of("MarkRequest").set("instrumentId", 101);
        send(mark.set("price", 100));
        for (int account : new int[] {101, 102}) {
            exchange.send(() -> session.defineAccount(account, 1, "A" + account));
            send(OperatorCommand.of("DepositRequest")
                    .set("assetId", 100)
                    .set("accountId", account)
                    .set("amount", 100));
        }
        exchange.send(() -> session.order(101).account(101).buy(10).limit(100).send());
        exchange.send(() -> session.order(101).account(102).sell(10).limit(100).send());

        send(mark.set("price", 94));

        await(NodeCounter.CLOSE_OUTS, 1);
        assertEquals(2, exchange.count(NodeCounter.RUNS));
        await(NodeCounter.DELEVERAGINGS, 1);

        send(OperatorCommand.of("IndexRequest").set("instrumentId", 101).set("price", 94));
        assertEquals(0, exchange.count(NodeCounter.DERIVATIVES_STALE));
        send(OperatorCommand.of("PriceGuardRequest").set("instrumentId", 101).set("maxJump", "10"));
        send(mark.set("price", 9));
        await(NodeCounter.PRICES_HELD, 1);
        await(NodeCounter.DERIVATIVES_STALE, 1);
        send(OperatorCommand.of("FinalPriceRequest").set("instrumentId", 101).set("price", 94));
        await(NodeCounter.PRICES_HELD, 0);
        await(NodeCounter.DERIVATIVES_STALE, 0);
    }
}
