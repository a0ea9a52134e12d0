package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.clearing.LedgerListener;
import org.tallystick.client.clearing.LedgerReplica;
import org.tallystick.client.clearing.LedgerView;
import org.tallystick.client.clearing.Liquidation;
import org.tallystick.client.clearing.ListedLedger;
import org.tallystick.client.clearing.MoneyRefusedException;
import org.tallystick.client.clearing.Position;
import org.tallystick.client.clearing.Statement;
import org.tallystick.client.clearing.Treasury;
import org.tallystick.client.market.AccountPosition;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.client.trading.TradingException;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.entry.HashReportDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderRestatedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.schema.Name;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.testing.Seeded;

/** What the events say of money, against what the engine lists and reports. */
class LedgerReplicaTest {
    private static final int SEEDS = Integer.getInteger("tallystick.seeds", 6);
    private static final int STEPS = 1200;
    private static final int STEPS_A_CHECK = 20;
    private static final String FUTURE = ClearedVenue.symbol(ClearedVenue.FUTURE);
    private static final String WIDE = ClearedVenue.symbol(ClearedVenue.WIDE);

    private final Set<String> seen = new HashSet<>();

    /** Knows only what it was told to read again, and the statement of one account. */
    private static final class Watcher implements LedgerListener {
        private final LedgerReplica ledger;
        private final Map<Integer, List<Object>> rows = new HashMap<>();
        private final Map<Asset, BigDecimal> cash = new HashMap<>();
        private final List<Liquidation> liquidations = new ArrayList<>();

        Watcher(MarketFeed feed) {
            ledger = feed.ledger();
            ledger.subscribe(this);
            feed.tap(new Statement(
                    1,
                    ledger.assets(),
                    entry -> assertEquals(entry.cash(), cash.merge(entry.asset(), entry.amount(), BigDecimal::add))));
        }

        @Override
        public void onLiquidation(Liquidation liquidation) {
            liquidations.add(liquidation);
        }

        @Override
        public void onAccount(int accountId) {
            rows.put(accountId, rows(ledger, accountId));
        }

        private static List<Object> rows(LedgerView view, int accountId) {
            return List.of(view.balances(accountId), view.positions(accountId));
        }

        void assertKnows(ListedLedger listed, String when) {
            for (int id = Contract.HOUSE; id <= ClearedVenue.ACCOUNTS; id++) {
                assertEquals(rows(listed, id), rows.getOrDefault(id, List.of(List.of(), List.of())), when);
            }
            listed.balances(1).forEach(each -> assertEquals(each.cash(), cash.get(each.asset()), when));
        }
    }

    @Test
    @Tag("slow")
    @Tag("smoke")
    void shouldEqualTheListsAndTheReportsThroughRandomTrading() {
        for (long seed : Seeded.seeds(SEEDS)) {
            trade(seed);
        }
        assertEquals(
                Set.of(),
                Stream.of(
                                "ClosedOut",
                                "MarginCalled",
                                "TradeBusted",
                                "LossUnpaid",
                                "house trade",
                                "Deleveraged",
                                "PriceHeld",
                                "MarginTermsSet",
                                "RulesUpgraded",
                                "POSITION_REDUCED",
                                "PRICE_BAND",
                                "AMENDED",
                                "REFUND",
                                "DEBT",
                                "FundingForecast",
                                "PositionExpired",
                                "too old",
                                "partial liquidation")
                        .filter(kind -> !seen.contains(kind))
                        .collect(Collectors.toSet()),
                "what never happened");
    }

    /** Of six seeds, one has each of the versions 3 to 7, and one is upgraded from 3 to 5, and then to the newest. */
    private void trade(long seed) {
        Random random = new Random(seed);
        try (ClearedVenue venue = new ClearedVenue(
                random, ClearedVenue.RING_BYTES, List.of(5, 4, 3, 3, 6, 7).get(Math.floorMod(seed, 6)))) {
            Watcher watcher = new Watcher(venue.feed);
            venue.feed.tap((seq, topic, templateId, buffer, offset, length) -> note(templateId, buffer, offset));
            RandomClearing trading = new RandomClearing(random, venue);
            for (int step = 0; step < STEPS / 2; step++) {
                step(venue, trading, watcher, "seed " + seed + ", step " + step, step % STEPS_A_CHECK == 0);
            }
            MarketFeed resumed = MarketFeed.restore(venue.feed.save());
            venue.feed.tap(resumed.input());
            venue.assertListsEqual(resumed.ledger(), "restored, seed " + seed);
            for (int step = STEPS / 2; step < STEPS; step++) {
                if (Math.floorMod(seed, 6) == 2 && step == STEPS / 2 + STEPS_A_CHECK) {
                    watcher.liquidations.clear();
                    venue.upgrade(5);
                } else if (Math.floorMod(seed, 6) == 2 && step == STEPS - 2 * STEPS_A_CHECK) {
                    venue.upgrade();
                }
                step(venue, trading, watcher, "seed " + seed + ", step " + step, step % STEPS_A_CHECK == 0);
            }
            if (venue.isFair) {
                venue.treasury.priceGuard(FUTURE, null);
            }
            venue.treasury.finalPrice(ClearedVenue.symbol(ClearedVenue.FUTURE), BigDecimal.TEN);

            watcher.assertKnows(
                    venue.assertListsEqual(resumed.ledger(), "expired, seed " + seed), "expired, seed " + seed);
            assertQuantitiesAgree(venue.feed);
            assertEquals(
                    venue.feed.market().marketHash(),
                    venue.client
                            .request(venue.session::hash)
                            .first(HashReportDecoder::new)
                            .marketHash());
            assertArrayEquals(venue.feed.save(), resumed.save(), "seed " + seed);
            assertEquals(
                    venue.feed.ledger().hasSafeguards() ? watcher.liquidations : List.of(),
                    venue.liquidations,
                    "seed " + seed);
            if (venue.liquidations.stream()
                    .anyMatch(each -> !each.isDeleveraging() && each.position().signum() != 0)) {
                seen.add("partial liquidation");
            }
            assertIterableEquals(venue.reports, venue.copies, "seed " + seed);
            assertEquals(0, venue.feed.dropCopy().lastReportSeq(Name.NO_PARTICIPANT), "the house has no reports");
        }
    }

    private void step(ClearedVenue venue, RandomClearing trading, Watcher watcher, String when, boolean isChecked) {
        assertDoesNotThrow(trading::step, when);
        if (isChecked) {
            watcher.assertKnows(venue.assertListsEqual(venue.feed.ledger(), when), when);
            venue.assertBandsEqual(venue.feed, when);
            assertEquals(
                    venue.client
                            .request(venue.session::hash)
                            .first(HashReportDecoder::new)
                            .marketHash(),
                    venue.feed.market().marketHash(),
                    when);
            if (venue.feed.ledger().instruments().stream()
                    .map(ClearedInstrument::safeguards)
                    .anyMatch(each -> each.isStale() && each.heldPrice() == null)) {
                seen.add("too old");
            }
            assertQuantitiesAgree(venue.feed);
        }
    }

    private void note(int templateId, DirectBuffer buffer, int offset) {
        seen.add(WireSchema.events().message(templateId).name());
        if (templateId == OrderRestatedDecoder.TEMPLATE_ID) {
            seen.add(new OrderRestatedDecoder()
                    .wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder())
                    .reason()
                    .name());
        } else if (templateId == TransferBookedDecoder.TEMPLATE_ID) {
            seen.add(new TransferBookedDecoder()
                    .wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder())
                    .transferKind()
                    .name());
        }
        if (templateId == TradeDecoder.TEMPLATE_ID
                && new TradeDecoder()
                                .wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder())
                                .sell()
                                .accountId()
                        == Contract.HOUSE) {
            seen.add("house trade");
        }
    }

    private static void assertQuantitiesAgree(MarketFeed feed) {
        for (AccountPosition each : feed.positions().all()) {
            if (each.book().instrumentId() != ClearedVenue.SPOT) {
                Position cleared =
                        feed.ledger().position(each.accountId(), each.book().instrumentId());
                assertEquals(cleared == null ? BigDecimal.ZERO : cleared.quantity(), each.quantity());
            }
        }
    }

    @Test
    void shouldFollowABudgetThatTheCommonPoolPaysUntilItsDayEnds() {
        try (ClearedVenue venue = new ClearedVenue(new Random(Seeded.seed(1)))) {
            venue.feed.tap((seq, topic, templateId, buffer, offset, length) -> note(templateId, buffer, offset));
            openLong(venue);
            venue.treasury.insure(ClearedVenue.USD, new BigDecimal("100"), Treasury.NO_REFERENCE);
            venue.treasury.budget(FUTURE, new BigDecimal("80"));
            venue.apply(
                    venue.session.order(ClearedVenue.FUTURE).account(2).buy(100).limit(8_50)::send);

            venue.treasury.mark(FUTURE, new BigDecimal("9.00"));

            assertTrue(seen.contains("BUDGET"));
            assertEquals(
                    new BigDecimal("50.00"),
                    listedAsRestored(venue).instrument(FUTURE).safeguards().spentToday());
            venue.skip(Duration.ofDays(1));
            assertEquals(
                    new BigDecimal("0.00"),
                    listedAsRestored(venue).instrument(FUTURE).safeguards().spentToday());
        }
    }

    @Test
    void shouldRaiseALiquidationPriceByTheStressOfAnOrderInAnotherDerivative() {
        try (ClearedVenue venue = new ClearedVenue(new Random(Seeded.seed(1)))) {
            openLong(venue);
            venue.treasury.deposit(ClearedVenue.USD, 1, new BigDecimal("20"), Treasury.NO_REFERENCE);
            venue.treasury.mark(ClearedVenue.symbol(ClearedVenue.PERPETUAL), BigDecimal.TEN);
            assertEquals(
                    new BigDecimal("9.26"),
                    listedAsRestored(venue).position(1, ClearedVenue.FUTURE).liquidationPrice());

            venue.apply(venue.session
                    .order(ClearedVenue.PERPETUAL)
                    .account(1)
                    .buy(100)
                    .limit(10_00)::send);

            assertEquals(
                    new BigDecimal("9.36"),
                    listedAsRestored(venue).position(1, ClearedVenue.FUTURE).liquidationPrice());
        }
    }

    /** Account 1 has 100 USD, and buys 100 at the mark of 10 from account 2. */
    static void openLong(ClearedVenue venue) {
        venue.treasury.mark(FUTURE, BigDecimal.TEN);
        for (int accountId = 1; accountId <= 2; accountId++) {
            venue.treasury.deposit(ClearedVenue.USD, accountId, new BigDecimal("100"), Treasury.NO_REFERENCE);
        }
        venue.apply(venue.session.order(ClearedVenue.FUTURE).account(1).buy(100).limit(10_00)::send);
        venue.apply(
                venue.session.order(ClearedVenue.FUTURE).account(2).sell(100).limit(10_00)::send);
    }

    static ListedLedger listedAsRestored(ClearedVenue venue) {
        return venue.assertListsEqual(MarketFeed.restore(venue.feed.save()).ledger(), "restored");
    }

    @Test
    void shouldKeepNumbersBeyond63BitsExact() {
        try (ClearedVenue venue = new ClearedVenue(new Random(Seeded.seed(1)), ClearedVenue.RING_BYTES, 3)) {
            venue.treasury.mark(WIDE, BigDecimal.TEN);
            for (int accountId = 1; accountId <= 2; accountId++) {
                venue.treasury.deposit(ClearedVenue.POINTS, accountId, new BigDecimal("1e16"), Treasury.NO_REFERENCE);
            }
            for (int i = 0; i < 3; i++) {
                venue.apply(() -> venue.session
                        .order(ClearedVenue.WIDE)
                        .account(1)
                        .buy(Long.MAX_VALUE)
                        .limit(10_00)
                        .send());
                venue.apply(() -> venue.session
                        .order(ClearedVenue.WIDE)
                        .account(2)
                        .sell(Long.MAX_VALUE)
                        .market()
                        .send());
            }
            BigDecimal whole = BigDecimal.valueOf(Long.MAX_VALUE).multiply(BigDecimal.valueOf(3));
            Position position = venue.assertListsEqual(
                            MarketFeed.restore(venue.feed.save()).ledger(), "open")
                    .position(1, ClearedVenue.WIDE);
            assertEquals(whole, position.quantity());
            assertEquals(whole.multiply(new BigDecimal("10.00")), position.cost());

            venue.treasury.mark(WIDE, new BigDecimal("9.00"));

            ListedLedger after = venue.assertListsEqual(venue.feed.ledger(), "closed out");
            assertEquals(
                    whole, after.position(Contract.HOUSE, ClearedVenue.WIDE).quantity());
            assertEquals(
                    whole,
                    after.position(2, ClearedVenue.WIDE)
                            .unrealised()
                            .stripTrailingZeros()
                            .setScale(0));
            assertQuantitiesAgree(venue.feed);

            venue.upgrade();
            assertEquals(
                    List.of(),
                    venue.assertListsEqual(venue.feed.ledger(), "deleveraged").positions());
            assertEquals(
                    List.of(whole.toBigInteger()),
                    venue.liquidations.stream().map(Liquidation::change).toList());
            assertIterableEquals(venue.reports, venue.copies);
            assertQuantitiesAgree(venue.feed);
        }
    }

    @Test
    void shouldReadAListOfSeveralPages() {
        try (ClearedVenue venue = new ClearedVenue(new Random(Seeded.seed(1)), 8_192, 4)) {
            List<String> assets = List.of(ClearedVenue.USD, ClearedVenue.COIN, ClearedVenue.POINTS);
            for (int accountId = 1; accountId <= ClearedVenue.ACCOUNTS; accountId++) {
                for (String asset : assets) {
                    venue.treasury.deposit(asset, accountId, BigDecimal.valueOf(accountId), Treasury.NO_REFERENCE);
                }
            }
            RequestOutcome first = venue.client.request(venue.session.listing().begin(ListKind.BALANCES)::requestPage);
            assertEquals(0, first.first(ListEndDecoder::new).lastPage());

            assertEquals(
                    assets.size() * ClearedVenue.ACCOUNTS,
                    venue.assertListsEqual(venue.feed.ledger(), "paged")
                            .balances()
                            .size());
        }
    }

    @Test
    void shouldSayThatItIsIncompleteWhereItHasMissedTheDefinitions() {
        try (ClearedVenue venue = new ClearedVenue(new Random(Seeded.seed(1)))) {
            LedgerReplica late = new LedgerReplica();
            venue.feed.tap(late);

            venue.treasury.deposit(ClearedVenue.USD, 1, BigDecimal.TEN, Treasury.NO_REFERENCE);

            assertFalse(late.isComplete());
            assertEquals(List.of(), late.balances());
        }
    }

    @Test
    void shouldListNothingAndAskForAnUpgradeUnderOlderRules() {
        LossyVenue venue = new LossyVenue(new Random(Seeded.seed(1)), 65_536, 2);
        try (BlockingClient<IllegalStateException> client = new BlockingClient<>(
                venue.open("operator", new ConnectionListener() {}),
                venue::idle,
                Duration.ofSeconds(30),
                IllegalStateException::new)) {
            client.attach(SessionConfig.of("operator", "desk"), new SessionListener() {});
            Treasury<IllegalStateException> treasury = new Treasury<>(client);

            assertFalse(treasury.ledger().isSupported());
            assertEquals(
                    RejectReason.UNSUPPORTED_RULES,
                    assertThrows(MoneyRefusedException.class, () -> treasury.defineAsset("USD", 2))
                            .reason());
        }
        try (Trader trader = Trader.connect(venue, TraderConfig.of("operator", "trader"))) {
            assertEquals(
                    RejectReason.UNSUPPORTED_RULES,
                    assertThrows(
                                    TradingException.class,
                                    () -> trader.await(trader.funds().balances()))
                            .reason());
            assertTrue(trader.isReady());
        }
    }
}
