package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.LongSupplier;
import org.tallystick.client.clearing.LedgerReplica;
import org.tallystick.client.clearing.Liquidation;
import org.tallystick.client.clearing.ListedLedger;
import org.tallystick.client.clearing.Treasury;
import org.tallystick.client.market.DropCopyListener;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.LiquidationReportDecoder;
import org.tallystick.codecs.entry.ListedProtectionDecoder;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;

/** The engine without a network, with four cleared instruments, and one session that trades for all accounts. */
final class ClearedVenue implements AutoCloseable {
    static final int ACCOUNTS = 8;
    static final int SPOT = 2;
    static final int FUTURE = 3;
    static final int PERPETUAL = 4;

    /** Its margins are so low that positions and values exceed 63 bits. */
    static final int WIDE = 5;

    static final String USD = "USD";
    static final String COIN = "COIN";
    static final String POINTS = "POINTS";

    static final long RING_BYTES = 65_536;

    final MarketFeed feed;
    final BlockingClient<IllegalStateException> client;
    final ExchangeSession session;
    final Treasury<IllegalStateException> treasury;

    /** The session's execution and liquidation reports and their drop copies, without their numbers. */
    final List<String> reports = new ArrayList<>();

    final List<String> copies = new ArrayList<>();
    final List<Liquidation> liquidations = new ArrayList<>();

    /** Whether it has version 5 of the rules. */
    boolean isFair;

    private final LossyVenue venue;

    ClearedVenue(Random random) {
        this(random, RING_BYTES, Rules.NEWEST.version());
    }

    ClearedVenue(Random random, long ringBytes, int rulesVersion) {
        venue = new LossyVenue(random, ringBytes, rulesVersion);
        feed = venue.feed;
        isFair = new Rules(rulesVersion).has(Rules.Feature.FAIR_CLEARING);
        feed.dropCopy().subscribeAll(new DropCopyListener() {
            @Override
            public void onExecutionReport(int participantId, ExecutionReportDecoder report) {
                copies.add(fields(report));
            }

            @Override
            public void onLiquidationReport(int participantId, LiquidationReportDecoder report) {
                copies.add(fields(report));
            }
        });
        client = new BlockingClient<>(
                venue.open("operator", new ConnectionListener() {}),
                venue::idle,
                Duration.ofSeconds(30),
                IllegalStateException::new);
        session = client.attach(SessionConfig.of("operator", "desk"), new SessionListener() {
            @Override
            public void onExecutionReport(ExecutionReportDecoder report) {
                reports.add(fields(report));
            }

            @Override
            public void onLiquidationReport(LiquidationReportDecoder report) {
                reports.add(fields(report));
                liquidations.add(Liquidation.of(report, symbol(report.instrumentId())));
            }
        });
        treasury = new Treasury<>(client);
        for (int id = 3; id <= ACCOUNTS; id++) {
            int accountId = id;
            apply(() -> session.defineAccount(accountId, 1, "account" + accountId));
        }
        defineInstruments();
    }

    private void defineInstruments() {
        int usd = treasury.defineAsset(USD, 2).id();
        List<ClearingTerms.Tier> tiers =
                List.of(new ClearingTerms.Tier(0, 100_000, 50_000), new ClearingTerms.Tier(2_000_00, 200_000, 120_000));
        define(SPOT, 1, 1, ClearingTerms.spot(treasury.defineAsset(COIN, 3).id(), usd, 1_000, 2_500));
        define(FUTURE, 1, 1, ClearingTerms.derivative(ClearingKind.FUTURE, usd, 0, 0, tiers));
        define(
                PERPETUAL,
                5,
                10,
                new ClearingTerms(
                        ClearingKind.PERPETUAL,
                        usd,
                        ClearingTerms.ABSENT,
                        new BigDecimal("0.2"),
                        -200,
                        700,
                        tiers,
                        ClearingTerms.ABSENT,
                        20_000,
                        ClearingTerms.ABSENT));
        define(
                WIDE,
                1,
                1,
                ClearingTerms.derivative(
                        ClearingKind.FUTURE,
                        treasury.defineAsset(POINTS, 2).id(),
                        0,
                        0,
                        List.of(new ClearingTerms.Tier(0, 2, 1))));
    }

    static String symbol(int instrumentId) {
        return "I" + instrumentId;
    }

    private void define(int id, long tick, long lot, ClearingTerms terms) {
        apply(() -> session.defineClearedInstrument(
                id, symbol(id), "", 2, tick, 0, lot, lot, Long.MAX_VALUE / lot * lot, terms));
        apply(() -> session.tradingPhase(id, TradingPhase.CONTINUOUS));
    }

    void upgrade() {
        upgrade(Rules.NEWEST.version());
    }

    /** To version 5, or to the newest. */
    void upgrade(int version) {
        if (!isFair) {
            venue.exchange.stateRules();
        }
        client.connection().sendRulesUpgrade(version);
        client.await(
                "the upgrade",
                version == 5
                        ? feed.ledger()::hasSafeguards
                        : () -> feed.ledger().follows(Rules.Feature.ORDER_FEES));
        isFair = true;
    }

    /** Lets time pass, and then publishes it with a transaction. */
    void skip(Duration time) {
        venue.skip(time);
        apply(session::hash);
    }

    void apply(LongSupplier request) {
        assertEquals(RejectReason.NONE, client.request(request).reason());
    }

    private static String fields(Object report) {
        String text = report.toString();
        return text.replaceFirst("reportSeq=\\d+", "");
    }

    /** The lists, after it has checked that a ledger says the same. */
    ListedLedger assertListsEqual(LedgerReplica replica, String when) {
        ListedLedger listed = treasury.ledger();
        assertEquals(listed.assets(), replica.assets(), when);
        assertIterableEquals(listed.balances(), replica.balances(), when);
        assertIterableEquals(listed.positions(), replica.positions(), when);
        listed.instruments().forEach(each -> assertEquals(each, replica.instrumentFor(1, each.id()), when));
        assertTrue(replica.isComplete(), when);
        return listed;
    }

    void assertBandsEqual(MarketFeed replica, String when) {
        for (ListedProtectionDecoder listed : client.request(session.listing().begin(ListKind.PROTECTIONS)::requestPage)
                .all(ListedProtectionDecoder::new)) {
            ReplicaBook book = replica.market().book(listed.instrumentId());
            assertEquals(
                    List.of(listed.referencePrice(), listed.staticReferencePrice(), listed.lowerBand()),
                    List.of(book.referencePrice(), book.staticReferencePrice(), book.lowerBand()),
                    when);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
