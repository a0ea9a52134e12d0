package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.clearing.Balance;
import org.tallystick.client.clearing.Liquidation;
import org.tallystick.client.clearing.MoneyRefusedException;
import org.tallystick.client.clearing.OrderCost;
import org.tallystick.client.clearing.Position;
import org.tallystick.client.clearing.StatementEntry;
import org.tallystick.client.clearing.Treasury;
import org.tallystick.client.trading.Bust;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.Funds;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.client.trading.TraderListener;
import org.tallystick.client.trading.TradingException;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.PayoutSource;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.node.Durability;

/** Money as a trader and an operator use it, with the two examples of docs/reference/clearing.md. Each test has assets of its own. */
class FundsTest {
    private static final long ONCE = Treasury.NO_REFERENCE;

    private static EmbeddedExchange exchange;

    private MarketSetup market;
    private Treasury<TradingException> treasury;

    @BeforeAll
    static void launch() {
        exchange = EmbeddedExchange.launch(
                EmbeddedConfig.defaults().durability(Durability.MEMORY).threading(EmbeddedConfig.Threading.CALLER));
    }

    @AfterAll
    static void stop() {
        exchange.close();
    }

    @BeforeEach
    void connect() {
        market = MarketSetup.on(exchange);
        treasury = market.treasury();
    }

    @AfterEach
    void disconnect() {
        market.close();
    }

    private Trader funded(String name, String asset, String amount) {
        Trader trader = market.trader(name);
        treasury.deposit(asset, trader.funds().accountId(), new BigDecimal(amount), ONCE);
        return trader;
    }

    @Test
    void shouldLetLegsLastAsLongAsThePositionUnlessTheyStateOtherwise() {
        String future = "LEGS";
        market.instrument(
                future,
                ClearingTerms.derivative(
                        ClearingKind.FUTURE,
                        market.asset("CHF", 2).id(),
                        0,
                        0,
                        List.of(new ClearingTerms.Tier(0, 100_000, 50_000))));
        treasury.mark(future, BigDecimal.TEN);
        Trader lea = funded("LEA", "CHF", "1000");

        long entry = lea.order(future)
                .buy(1)
                .limit(10_00)
                .takeProfit(11_00)
                .timeInForce(TimeInForce.DAY)
                .reduceOnly(false)
                .stopLoss(9_00)
                .send();
        lea.await(() -> lea.dialog(entry + 2).isPlaced());

        ExecutionReportDecoder profit = lea.dialog(entry + 1).report();
        assertEquals("DAY false", text(profit.timeInForce(), profit.flags().reduceOnly()));
        ExecutionReportDecoder stop = lea.dialog(entry + 2).report();
        assertEquals("GTC true", text(stop.timeInForce(), stop.flags().reduceOnly()));
        assertThrows(
                IllegalStateException.class,
                () -> lea.order(future)
                        .sell(1)
                        .market()
                        .reduceOnly()
                        .stopLoss(11_00)
                        .send());
    }

    @Test
    void shouldShowCostFeeBalanceAndStatementOfASpotTrade() {
        String usd = "USD";
        String spot = "ABC/USD";
        market.instrument(
                spot,
                ClearingTerms.spot(
                        market.asset("ABC", 0).id(), market.asset(usd, 2).id(), 1_000, 2_500));
        Trader ann = funded("ANN", usd, "1000");
        Trader bob = funded("BOB", "ABC", "4");
        bob.place(bob.order(spot).sell(4).limit(10_00)).join();

        OrderCost cost = ann.funds().cost(spot, Side.BUY, 10, 10_01).join();
        assertEquals("100.10 0.26 100.36 899.64", text(cost.value(), cost.takerFee(), cost.needed(), cost.available()));

        long id = ann.order(spot).buy(10).limit(10_01).send();
        Balance balance = ann.funds().balances().join().get(1);
        assertEquals("959.90 60.22 899.68", text(balance.balance(), balance.hold(), balance.available()));
        assertEquals("10 10", text(ann.dialog(id).lastFee(), ann.dialog(id).fees()));
        assertEquals(new BigDecimal("39.96"), bob.funds().available(usd).join());

        TradingException refused = assertThrows(
                TradingException.class,
                () -> ann.await(ann.place(ann.order(spot).buy(100).limit(9_00))));
        assertTrue(refused.getMessage().contains("the account lacks 2.57 USD"), refused::getMessage);

        List<String> entries = new ArrayList<>();
        long next = ann.funds()
                .statement(
                        1, entry -> entries.add(text(entry.kind(), entry.asset().text(entry.amount()))))
                .join();
        assertEquals(
                List.of(
                        "DEPOSIT 1000.00 USD",
                        "HOLD -100.36 USD",
                        "RELEASE 40.14 USD",
                        "TRADE 4 ABC",
                        "TRADE -40.00 USD",
                        "FEE -0.10 USD"),
                entries);
        entries.clear();
        ann.cancel(id);
        ann.funds()
                .statement(next, entry -> entries.add(text(entry.kind(), entry.cash())))
                .join();
        assertEquals(List.of("RELEASE 959.90"), entries);
        assertThrows(
                UnsupportedOperationException.class,
                () -> ann.await(ann.funds().statement(1, List.<StatementEntry>of()::add)));
    }

    @Test
    void shouldStateTheFeeAndTheRebateThatABustReverses() {
        String spot = "TIN/SEK";
        market.instrument(
                spot,
                ClearingTerms.spot(
                        market.asset("TIN", 0).id(), market.asset("SEK", 2).id(), -1_000, 2_500));
        List<Bust> busts = new ArrayList<>();
        TraderListener listener = new TraderListener() {
            @Override
            public void onBust(Bust bust) {
                busts.add(bust);
            }
        };
        Trader maker = market.trader("MIA", listener);
        Trader taker = market.trader("TOM", listener);
        treasury.deposit("TIN", maker.funds().accountId(), BigDecimal.TEN, ONCE);
        treasury.deposit("SEK", taker.funds().accountId(), new BigDecimal("200"), ONCE);
        maker.place(maker.order(spot).sell(10).limit(10_00)).join();
        Dialog bought = taker.execute(taker.order(spot).buy(10).limit(10_00)).join();

        try (BlockingClient<IllegalStateException> operator = new BlockingClient<>(
                exchange.connect("OPERATOR", new ConnectionListener() {}),
                exchange.idleStrategy()::idle,
                Duration.ofSeconds(30),
                IllegalStateException::new)) {
            ExchangeSession session = operator.attach(SessionConfig.of("OPERATOR", "busts"), new SessionListener() {});
            operator.request(() -> session.command(OperatorCommand.of("TradeBustRequest")
                    .set("instrumentId", taker.instrument(spot).id())
                    .set("tradeId", bought.report().tradeId())));
        }
        taker.await(() -> busts.size() == 1);
        maker.await(() -> busts.size() == 2);

        assertEquals(
                List.of("BUY 25", "SELL -10"),
                busts.stream().map(bust -> text(bust.side(), bust.fee())).toList());
        assertEquals(new BigDecimal("200.00"), taker.funds().available("SEK").join());
    }

    @Test
    void shouldShowAPositionAndCloseIt() {
        String eur = "EUR";
        String future = "FUT";
        market.instrument(
                future,
                0,
                1,
                0,
                1,
                ClearingTerms.derivative(
                        ClearingKind.FUTURE,
                        market.asset(eur, 0).id(),
                        0,
                        0,
                        List.of(new ClearingTerms.Tier(0, 100_000, 50_000))));
        treasury.mark(future, new BigDecimal("100"));
        Trader cy = funded("CY", eur, "100");
        Trader di = funded("DI", eur, "1000");
        di.place(di.order(future).sell(10).limit(100)).join();
        cy.execute(cy.order(future).buy(10).market()).join();

        Position position = cy.funds().positions().join().get(0);
        assertEquals(
                "10 100 50 94",
                text(position.quantity(), position.initial(), position.maintenance(), position.liquidationPrice()));

        di.place(di.order(future).buy(15).limit(100)).join();
        Dialog cut = cy.execute(cy.order(future).sell(3).market().reduceOnly()).join();
        assertEquals("3 7", text(cut.filled(), cy.funds().close(future).join().filled()));
        assertEquals(List.of(), cy.funds().positions().join());
        assertEquals(
                RejectReason.NOT_REDUCING,
                assertThrows(TradingException.class, () -> cy.await(cy.funds().close(future)))
                        .reason());
    }

    @Test
    void shouldTellOfAShrinkingOrderAndOfLiquidationAndDeleveraging() {
        String perpetual = "PERP";
        List<ClearingTerms.Tier> tiers = List.of(new ClearingTerms.Tier(0, 100_000, 50_000));
        Asset yen = market.asset("JPY", 0);
        market.instrument(
                perpetual, 0, 1, 0, 1, ClearingTerms.derivative(ClearingKind.PERPETUAL, yen.id(), 0, 0, tiers));
        treasury.marginTerms(perpetual, new MarginTerms(tiers, 20_000, ClearingTerms.ABSENT));
        treasury.mark(perpetual, new BigDecimal("100"));
        market.participant("FAY", "long", "short");
        List<String> told = new ArrayList<>();
        try (Trader fay = Trader.connect(exchange, TraderConfig.of("FAY", "desk"), new TraderListener() {
            @Override
            public void onChanged(Dialog order) {
                told.add(text(order.report().restateReason(), order.open()));
            }

            @Override
            public void onLiquidation(Liquidation it) {
                told.add(text(it.cause(), it.symbol(), it.change(), it.price(), it.position(), it.charge()));
            }
        })) {
            int seller = fay.funds("short").accountId();
            treasury.deposit(yen.symbol(), fay.funds().accountId(), new BigDecimal("120"), ONCE);
            treasury.deposit(yen.symbol(), seller, new BigDecimal("1000"), ONCE);
            fay.order(perpetual).account(seller).sell(12).limit(100).send();
            fay.order(perpetual).buy(12).limit(100).send();

            Dialog exit = fay.place(fay.order(perpetual).sell(20).limit(110).reduceOnly())
                    .join();
            assertEquals(12, exit.quantity());
            fay.order(perpetual).account(seller).buy(2).limit(100).send();
            fay.execute(fay.order(perpetual).sell(2).limit(100)).join();
            treasury.withdraw(yen.symbol(), fay.funds().accountId(), new BigDecimal("20"), ONCE);
            treasury.mark(perpetual, new BigDecimal("94"));

            assertTrue(fay.funds().ledger().join().instrument(perpetual).isUnprotected());
            assertEquals(
                    List.of("POSITION_REDUCED 10", "CLOSE_OUT PERP -7 94 3 7", "DELEVERAGING PERP 7 93 -3 0"), told);
            assertEquals(CancelReason.CLOSE_OUT, exit.cancelReason());
            treasury.index(perpetual, new BigDecimal("94"));
            assertFalse(treasury.ledger().instrument(perpetual).isUnprotected());

            told.clear();
            treasury.finalPrice(perpetual, new BigDecimal("95"));
            // A new instrument with the symbol delists the expired one before the trader has polled.
            market.instrument(
                    perpetual, 0, 5, 0, 1, ClearingTerms.derivative(ClearingKind.PERPETUAL, yen.id(), 0, 0, tiers));
            fay.refresh().join();
            assertEquals(List.of("EXPIRY PERP -3 95 0 0", "EXPIRY PERP 3 95 0 0"), told);
        }
    }

    @Test
    void shouldBookAReferenceOnceAndSayWhatWouldHavePassed() {
        String chf = "CHF";
        market.asset(chf, 2);
        Trader eve = market.participant("EVE", "main", "hedge").trader("EVE");
        Funds main = eve.funds();
        Funds hedge = eve.funds("hedge");

        assertTrue(treasury.deposit(chf, main.accountId(), BigDecimal.TEN, 7));
        assertFalse(treasury.deposit(chf, main.accountId(), BigDecimal.TEN, 7));
        assertEquals(
                RejectReason.REQUEST_KEY_REUSED,
                assertThrows(
                                MoneyRefusedException.class,
                                () -> treasury.deposit(chf, main.accountId(), BigDecimal.ONE, 7))
                        .reason());
        assertTrue(main.transfer(chf, hedge, BigDecimal.ONE, 7).join());
        assertFalse(main.transfer(chf, hedge, BigDecimal.ONE, 7).join());
        assertEquals(
                "9.00 1.00",
                text(main.available(chf).join(), hedge.available(chf).join()));

        MoneyRefusedException refused = assertThrows(
                MoneyRefusedException.class, () -> treasury.withdraw(chf, main.accountId(), BigDecimal.TEN, ONCE));
        assertEquals(
                "the exchange rejected the withdrawal of 10 CHF (INSUFFICIENT_FUNDS): the amount may be"
                        + " at most 9.00 CHF",
                refused.getMessage());
        assertTrue(treasury.withdraw(chf, main.accountId(), refused.most(), ONCE));
        assertEquals(
                RejectReason.INSUFFICIENT_FUNDS,
                assertThrows(TradingException.class, () -> eve.await(main.transfer(chf, hedge, BigDecimal.ONE, ONCE)))
                        .reason());
        assertThrows(
                IllegalArgumentException.class,
                () -> treasury.deposit(chf, main.accountId(), new BigDecimal("0.001"), ONCE));
        assertThrows(IllegalArgumentException.class, () -> eve.await(main.available("XXX")));

        treasury.insure(chf, BigDecimal.TEN, ONCE);
        treasury.payout(PayoutSource.POOL, chf, BigDecimal.ONE, ONCE);
        assertEquals(
                List.of("CASH 1.00", "COMMON_POOL 9.00"),
                treasury.ledger().balances().stream()
                        .filter(each -> chf.equals(each.asset().symbol()))
                        .map(each -> text(each.kind(), each.balance()))
                        .toList());
        assertEquals(1, eve.funds("hedge").ledger().join().balances().size());
    }

    @Test
    void shouldGiveNoInstrumentTheIdOfAnAsset() {
        try (BlockingClient<IllegalStateException> client = new BlockingClient<>(
                exchange.connect("OPERATOR", new ConnectionListener() {}),
                exchange.idleStrategy()::idle,
                Duration.ofSeconds(30),
                IllegalStateException::new)) {
            ExchangeSession session = client.attach(SessionConfig.of("OPERATOR", "assets"), new SessionListener() {});
            int free = treasury.ledger().instruments().size() + 1;
            assertEquals(
                    RejectReason.NONE,
                    client.request(() -> session.defineAsset(free, "LOW", 0)).reason());

            market.instrument(
                    "NEXT", ClearingTerms.spot(free, market.asset("GBP", 2).id(), 0, 0));

            assertEquals(free + 1, treasury.ledger().instrument("NEXT").id());
        }
    }

    private static String text(Object... figures) {
        return Stream.of(figures).map(String::valueOf).collect(Collectors.joining(" "));
    }
}
