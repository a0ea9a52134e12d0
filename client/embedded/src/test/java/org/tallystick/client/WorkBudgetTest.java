package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.client.trading.Trader;
import org.tallystick.codecs.entry.HashReportDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.node.Durability;
import org.tallystick.testing.Polling;

/** The work budget as traders and a replica see it. A transaction has 1,000 trades, a turn 200 units, and an allowance 1,100. */
class WorkBudgetTest implements EventHandler {
    private static final int FILLS = 1_000;
    private static final int STEP = 100;
    private static final int ALLOWANCE = FILLS + STEP;
    private static final int FREE_UNITS = 64;
    private static final String ABC = "ABC";

    private final TradeDecoder trade = new TradeDecoder();
    private EmbeddedExchange exchange;
    private MarketSetup market;
    private MarketFeed feed;
    private Trader eve;
    private Trader carol;
    private long trades;
    private long allTrades;
    private long mostTrades;
    private long lastTradeBetweenTraders;

    @BeforeEach
    void open() {
        exchange = EmbeddedExchange.launch(EmbeddedConfig.defaults().durability(Durability.MEMORY));
        GenesisParameters usual = GenesisParameters.of(1, ClockMode.LOG, "OPERATOR");
        market = MarketSetup.on(
                        exchange,
                        new GenesisParameters(
                                1,
                                0,
                                usual.rulesVersion(),
                                ClockMode.LOG,
                                usual.transactTimeNs(),
                                usual.operator(),
                                usual.maxOpenOrders(),
                                FILLS,
                                usual.maxAuctionOrders(),
                                STEP,
                                usual.ringBytesPerSession(),
                                usual.ringBytesTotal(),
                                usual.maxInstruments(),
                                usual.maxParticipants(),
                                usual.maxAccounts(),
                                usual.maxSessions(),
                                usual.maxConnections()))
                .instrument(ABC);
        eve = market.trader("EVE");
        carol = market.trader("CAROL");
        feed = new MarketFeed().tap(this).connect(exchange.eventStreamConfig());
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(feed, market, exchange);
    }

    @Override
    public void onBegin(FrameHeaderDecoder header) {
        trades = 0;
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        if (templateId == TradeDecoder.TEMPLATE_ID) {
            trades++;
            allTrades++;
            mostTrades = Math.max(mostTrades, trades);
            trade.wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            if (trade.buy().accountId() != trade.sell().accountId()) {
                lastTradeBetweenTraders = allTrades;
            }
        }
    }

    @Test
    void shouldFillPegsOverSeveralTimerEvents() {
        offerSingleLots(eve, 900);
        List<Long> pegs = pegsAgainstTheOffers(3, 300);

        await(() ->
                allTrades == 900 && pegs.stream().allMatch(id -> eve.dialog(id).isEnded()));

        pegs.forEach(id -> assertEquals(300, eve.dialog(id).filled()));
        assertEquals(2 * STEP, mostTrades);
        assertReplicaIsRight();
    }

    @Test
    void shouldExecuteAStopWhileAnotherTradersPegsWait() {
        offerSingleLots(eve, 2_500);
        long stop =
                carol.await(carol.place(carol.order(ABC).buy(500).stop(1_000))).id();
        pegsAgainstTheOffers(4, 500);

        await(() -> carol.dialog(stop).isEnded() && allTrades == 2_500);

        assertEquals(500, carol.dialog(stop).filled(), "its remainder has waited, and was not cancelled");
        assertTrue(lastTradeBetweenTraders < 1_500, () -> "the stop ended with trade " + lastTradeBetweenTraders);
        assertReplicaIsRight();
    }

    @Test
    void shouldGiveABundleOneAllowance() {
        offerSingleLots(carol, 3 * FILLS);
        List<Long> ids = new ArrayList<>();

        eve.together(() -> {
            for (int i = 0; i < 8; i++) {
                ids.add(eve.order(ABC).buy(FILLS + 1).limit(1_000).send());
            }
        });
        await(() -> ids.stream().allMatch(id -> eve.dialog(id).isEnded()));

        assertEquals(FILLS, eve.dialog(ids.get(0)).filled());
        for (long id : ids.subList(1, ids.size())) {
            assertEquals(CancelReason.FILL_LIMIT, eve.dialog(id).cancelReason());
            assertTrue(eve.dialog(id).filled() >= FREE_UNITS, "the free units of a command");
            assertTrue(eve.dialog(id).filled() < ALLOWANCE / 2);
        }
    }

    @Test
    void shouldEndALargeUncrossInParts() {
        market.phase(ABC, TradingPhase.OPENING_AUCTION);
        offerSingleLots(eve, 5 * FILLS / 2);
        long buy = carol.await(carol.place(carol.order(ABC).buy(5 * FILLS / 2).limit(1_000)))
                .id();

        market.uncross(ABC);
        await(() -> carol.dialog(buy).isEnded() && allTrades == 5 * FILLS / 2);

        assertEquals(5 * FILLS / 2, carol.dialog(buy).filled());
        assertEquals(FILLS, mostTrades);
        assertReplicaIsRight();
    }

    private static void offerSingleLots(Trader trader, int count) {
        for (int i = 0; i < count; i++) {
            trader.order(ABC).sell(1).limit(1_000).send();
        }
        trader.catchUp();
    }

    private List<Long> pegsAgainstTheOffers(int count, long lots) {
        List<Long> pegs = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            OrderBuilder peg = eve.order(ABC).buy(lots).pegged(PegType.BID, 1).limit(1_000);
            pegs.add(peg.selfTrade(SelfTradePrevention.NONE).send());
        }
        eve.order(ABC).buy(1).limit(999).send();
        return pegs;
    }

    private void await(BooleanSupplier condition) {
        Polling.await(condition, () -> eve.idle(eve.poll() + carol.poll() + feed.poll()));
    }

    private void assertReplicaIsRight() {
        try (BlockingClient<IllegalStateException> operator = new BlockingClient<>(
                exchange.connect("OPERATOR", new ConnectionListener() {}),
                exchange.idleStrategy()::idle,
                Duration.ofSeconds(60),
                IllegalStateException::new)) {
            ExchangeSession session = operator.attach(SessionConfig.of("OPERATOR", "hash"), new SessionListener() {});
            HashReportDecoder report = operator.request(session::hash).first(HashReportDecoder::new);
            await(() -> feed.seq() >= report.eventSeq());
            assertEquals(report.marketHash(), feed.market().marketHash());
        }
    }
}
