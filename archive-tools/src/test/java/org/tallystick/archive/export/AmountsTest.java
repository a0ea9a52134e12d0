package org.tallystick.archive.export;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.reconcile.StoreCheck;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.scenario.ScenarioClient;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.store.FileFormat;
import org.tallystick.archive.store.RowStore;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;

/** Prices, quantities, their products and sums, for instruments at the limits of what the engine accepts. */
@Timeout(120)
@Tag("process")
final class AmountsTest {
    private static final long MAX = Long.MAX_VALUE;
    private static final BigDecimal GREATEST = BigDecimal.valueOf(MAX);

    @TempDir
    private Path folder;

    private final Scenario market = new Scenario(ClockMode.LOG).open(genesis -> genesis.rulesVersion = 2);
    private final ScenarioClient client = market.client(Scenario.OPERATOR, "main");
    private long lastClOrdId;

    AmountsTest() {
        client.defineAccount(1, 1, "");
    }

    private void instrument(int id, String symbol, int priceDecimals, int qtyDecimals) {
        instrument(id, symbol, InstrumentKind.SPOT, priceDecimals, qtyDecimals);
    }

    private void instrument(int id, String symbol, InstrumentKind kind, int priceDecimals, int qtyDecimals) {
        client.defineInstrument(id, symbol, "", kind, priceDecimals, 1, qtyDecimals, 1, 1, MAX);
        client.tradingPhase(id, TradingPhase.CONTINUOUS);
    }

    private void trade(int instrument, long price, long quantity) {
        client.limit(1, ++lastClOrdId, instrument, Side.SELL, price, quantity);
        client.limit(1, ++lastClOrdId, instrument, Side.BUY, price, quantity);
    }

    /** Feeds both kinds of stores, and asks each. */
    private void inStores(Consumer<Answers> check) throws SQLException {
        String duckDb = "duckdb:" + folder.resolve("amounts.duckdb");
        export(duckDb);
        try (Connection connection = DriverManager.getConnection("jdbc:" + duckDb)) {
            check.accept(new Answers(connection));
        }
        String postgres = TestPostgres.newAddress();
        export(postgres);
        try (Connection connection = TestPostgres.connect(postgres)) {
            check.accept(new Answers(connection));
        }
    }

    private void export(String address) {
        new StoreExport(RowStore.at(address), ExportOptions.ALL, JobProgress.NONE)
                .recorded(market, Long.MAX_VALUE, () -> false);
        assertEquals(
                List.of(),
                new StoreCheck(market, RowStore.at(address), false, JobProgress.NONE)
                        .run()
                        .differences());
    }

    /** Answers of one store. */
    private record Answers(Connection connection) {
        /** The one value of a query is the expected one, to the last decimal that the column has. */
        void expect(BigDecimal expected, String query) {
            try (Statement statement = connection.createStatement();
                    ResultSet row = statement.executeQuery(query)) {
                assertEquals(true, row.next(), query);
                BigDecimal found = row.getBigDecimal(1);
                assertEquals(expected.setScale(found.scale(), RoundingMode.HALF_UP), found, query);
                assertEquals(false, row.next(), query);
            } catch (SQLException e) {
                throw new AssertionError(query + ": " + e.getMessage(), e);
            }
        }

        void expectType(String type, String column, String view) {
            try (Statement statement = connection.createStatement();
                    ResultSet row = statement.executeQuery("SELECT " + column + " FROM " + view)) {
                String found = row.getMetaData().getColumnTypeName(1);
                assertEquals(found.equals("numeric") ? found : type, found, column + " of " + view);
            } catch (SQLException e) {
                throw new AssertionError(e);
            }
        }
    }

    @Test
    void shouldGiveTheAmountsOfTheMostDecimals() throws SQLException {
        instrument(1, "WEI", 18, 18);
        trade(1, MAX, MAX);
        trade(1, MAX, MAX);
        BigDecimal value = GREATEST.movePointLeft(18);
        BigDecimal notional = value.multiply(value);

        inStores(store -> {
            store.expect(value, "SELECT DISTINCT price FROM trade_tape");
            store.expect(notional, "SELECT DISTINCT notional FROM trade_tape");
            store.expectType("DECIMAL(38,35)", "notional", "trade_tape");
            store.expect(notional.add(notional), "SELECT notional FROM candles(86400)");
            store.expect(notional.add(notional), "SELECT sum(notional) FROM trade_tape");
            store.expect(value.add(value), "SELECT volume FROM candles_1m");
            store.expect(value.add(value), "SELECT volume FROM market_stats");
        });
    }

    /** Their sum says nothing of the room that they need. */
    @Test
    void shouldGiveTheAmountsOfPricesAroundZero() throws SQLException {
        instrument(1, "JUN-SEP", InstrumentKind.SPREAD, 18, 18);
        trade(1, -MAX, MAX);
        trade(1, 0, MAX);
        trade(1, MAX, MAX);
        BigDecimal value = GREATEST.movePointLeft(18);
        BigDecimal notional = value.multiply(value);

        inStores(store -> {
            store.expect(value.negate(), "SELECT min(price) FROM trade_tape");
            store.expect(notional.negate(), "SELECT notional FROM trade_tape WHERE price < 0");
            store.expect(BigDecimal.ZERO, "SELECT notional FROM trade_tape WHERE price = 0");
            store.expect(notional, "SELECT notional FROM trade_tape WHERE price > 0");
            store.expectType("DECIMAL(38,35)", "notional", "trade_tape");
            store.expect(BigDecimal.ZERO, "SELECT notional FROM candles(86400)");
            store.expect(value.negate(), "SELECT low FROM market_stats");
        });
    }

    @Test
    void shouldGiveThemBesideInstrumentsOfFewDecimals() throws SQLException {
        instrument(1, "WEI", 18, 18);
        instrument(2, "ABC", 2, 0);
        trade(1, 1_000_000_000_000_000_001L, 2_000_000_000_000_000_003L);
        trade(2, 1_805_51, 1_000_000);

        inStores(store -> {
            store.expect(
                    new BigDecimal("2.000000000000000005000000000000000003"),
                    "SELECT notional FROM trade_tape WHERE symbol = 'WEI'");
            store.expect(new BigDecimal("1805510000"), "SELECT notional FROM trade_tape WHERE symbol = 'ABC'");
            store.expect(new BigDecimal("1805510000"), "SELECT notional FROM candles_1m WHERE symbol = 'ABC'");
            store.expect(new BigDecimal("1805.51"), "SELECT open FROM market_stats WHERE symbol = 'ABC'");
        });
    }

    @Test
    void shouldGiveTheGreatestAmounts() throws SQLException {
        instrument(1, "WEI", 18, 18);
        instrument(2, "BIG", 0, 0);
        for (int i = 0; i < 12; i++) {
            trade(2, MAX, MAX);
        }
        BigDecimal volume = GREATEST.multiply(BigDecimal.valueOf(12));

        inStores(store -> {
            store.expect(GREATEST.multiply(GREATEST), "SELECT DISTINCT notional FROM trade_tape");
            store.expect(volume, "SELECT volume FROM candles_1m");
            store.expect(volume, "SELECT volume FROM market_stats");
            store.expect(volume.add(volume), "SELECT traded_qty FROM participant_activity WHERE symbol = 'BIG'");
            // More than 38 digits are floating point.
            store.expect(
                    GREATEST.multiply(volume).movePointLeft(29),
                    "SELECT CAST(round(notional / 1e29) AS BIGINT) FROM candles_1m");
        });
    }

    @Test
    void shouldKeepTheTypesOfOrdinaryInstruments() throws SQLException {
        instrument(1, "ABC", 2, 0);
        instrument(2, "XYZ", 1, 3);
        trade(1, 1_805_51, 1_000_000);

        inStores(store -> {
            store.expectType("DECIMAL(38,2)", "price", "trade_tape");
            store.expectType("DECIMAL(38,3)", "qty", "trade_tape");
            store.expectType("DECIMAL(38,5)", "notional", "trade_tape");
            store.expectType("DECIMAL(38,3)", "volume", "candles_1m");
            store.expectType("DECIMAL(38,5)", "notional", "candles_1m");
            store.expectType("DECIMAL(38,3)", "traded_qty", "participant_activity");
            store.expectType("DECIMAL(38,3)", "volume", "market_stats");
        });
    }

    @Test
    void shouldWriteThemToFiles() throws Exception {
        instrument(1, "WEI", 18, 18);
        instrument(2, "ABC", 2, 0);
        trade(1, MAX, MAX);
        trade(2, 1_805_51, 1_000_000);

        new FileExport(
                        folder,
                        new FileExport.Request(
                                FileFormat.CSV, List.of("candles", "trade_tape"), 0, 1, 60, Long.MIN_VALUE, MAX),
                        JobProgress.NONE)
                .run(market, () -> false);

        assertEquals(3, Files.readAllLines(folder.resolve("candles_1m.csv")).size());
        assertEquals(3, Files.readAllLines(folder.resolve("trade_tape.csv")).size());
    }
}
