package org.tallystick.flow.imports;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;

/** A random market in which levels, trades, mark prices and fundings agree, as the rows of each vendor's files. */
final class RecordedPerpetual {
    static final String SYMBOL = "ABCUSDT";

    /** Five minutes before a funding. */
    static final long START_MS = 1_767_599_700_000L;

    private static final long FUNDING_INTERVAL_MS = 28_800_000;
    private static final long FUNDING_MS = START_MS + 300_000;
    private static final long STEP_MS = 500;
    private static final int DEPTH = 6;

    final List<String> levels = new ArrayList<>(List.of("exchange,symbol,timestamp,is_snapshot,side,price,amount"));
    final List<String> updates =
            new ArrayList<>(List.of("symbol,timestamp,side,update_type,price,qty,last_update_id,pu"));
    final Map<Table, List<String[]>> tables = new EnumMap<>(Table.class);

    private final Random random;

    /** By price in cents, which is negative for asks, so that the last key of either side is its best. */
    private final NavigableMap<Long, Long> bids = new TreeMap<>();

    private final NavigableMap<Long, Long> asks = new TreeMap<>();
    private long nowMs = START_MS;
    private long updateId = 1000;
    private long tradeId = 5000;

    /** A side file, with the positions of its times, prices, sizes and rates. */
    enum Table {
        TARDIS_TRADES("trades.csv", "exchange,symbol,timestamp,id,side,price,amount", "..t..ps"),
        ANONYMOUS_TRADES("trades.csv", "timestamp,side,price,amount", "t.ps"),
        AGGREGATES(
                SYMBOL + "-aggTrades-2026-01.csv",
                "agg_trade_id,price,quantity,first_trade_id,last_trade_id,transact_time,is_buyer_maker",
                ".ps..t."),
        SNAPSHOTS("snap.csv", "symbol,timestamp,side,update_type,price,qty,last_update_id", ".t..p.n"),
        TICKER(
                "ticker.csv",
                "exchange,symbol,timestamp,funding_timestamp,funding_rate,index_price,mark_price",
                "..ttrpp"),
        MARKS(SYMBOL + "-1m-2026-01.csv", "open_time,open,close,close_time", "tppt"),
        INDEX("index.csv", "open_time,open,close,close_time", "tppt"),
        RATES(SYMBOL + "-fundingRate-2026-01.csv", "calc_time,funding_interval_hours,last_funding_rate", "t.r");

        final String name;
        final String header;

        /** A letter for each column: time, price, size, rate, number of an update, or a point. */
        final String columns;

        Table(String name, String header, String columns) {
            this.name = name;
            this.header = header;
            this.columns = columns;
        }
    }

    RecordedPerpetual(Random random, int minutes) {
        this.random = random;
        for (Table table : Table.values()) {
            tables.put(table, new ArrayList<>());
        }
        long bid = 5000 + random.nextInt(500_000);
        for (int i = 0; i < DEPTH; i++) {
            bids.put(bid - i, size());
            asks.put(-bid - 1 - i, size());
        }
        for (NavigableMap<Long, Long> side : List.of(bids, asks)) {
            side.forEach((key, qty) -> levels.add(level(key, qty, true)));
        }
        snapshot();
        for (int minute = 0; minute < minutes; minute++) {
            playMinute();
        }
        for (int i = -2; i < 3; i++) {
            add(Table.RATES, FUNDING_MS + i * FUNDING_INTERVAL_MS, 8, BigDecimal.valueOf(60 + random.nextInt(99), 6));
        }
    }

    private void playMinute() {
        long openMs = nowMs;
        String open = mark();
        for (long step = 1; step <= 60_000 / STEP_MS; step++) {
            if (step == 60_000 / STEP_MS) {
                add(Table.MARKS, openMs, open, mark(), openMs + 59_999);
                add(Table.INDEX, openMs, open, mark(), openMs + 59_999);
            }
            nowMs += STEP_MS;
            updateId++;
            change(random.nextBoolean() ? bids : asks);
            if (step % 2 == 0) {
                long dueMs = FUNDING_MS + (nowMs > FUNDING_MS ? FUNDING_INTERVAL_MS : 0);
                add(Table.TICKER, "venue", SYMBOL, nowMs, dueMs, "0.0001", mark(), mark());
            }
        }
        if (openMs == START_MS + 120_000) {
            snapshot();
        }
    }

    private void change(NavigableMap<Long, Long> side) {
        long best = side.lastKey();
        switch (random.nextInt(6)) {
            case 0 -> {
                trade(best, side.get(best));
                long part = Math.min(side.get(best - 1) - 1, size() / 10);
                trade(best - 1, part);
                set(side, best, 0);
                set(side, best - 1, side.get(best - 1) - part);
                set(side, side.firstKey() - 1, size());
                set(best > 0 ? asks : bids, -best, size());
            }
            case 1, 2 -> {
                long part = Math.min(side.get(best) - 1, size() / 20);
                trade(best, part);
                set(side, best, side.get(best) - part + (random.nextBoolean() ? 0 : random.nextInt(50)));
            }
            default -> set(side, best - random.nextInt(DEPTH), size());
        }
    }

    private long size() {
        return 100 + random.nextInt(900);
    }

    private void trade(long key, long qty) {
        if (qty > 0) {
            tradeId++;
            long timeMs = nowMs - 100;
            String side = key > 0 ? "sell" : "buy";
            add(Table.TARDIS_TRADES, "venue", SYMBOL, timeMs, tradeId, side, price(key), qty);
            add(Table.ANONYMOUS_TRADES, timeMs, side, price(key), qty);
            add(Table.AGGREGATES, tradeId, price(key), qty, tradeId, tradeId, timeMs, key > 0);
        }
    }

    private void set(NavigableMap<Long, Long> side, long key, long qty) {
        side.compute(key, (same, old) -> qty == 0 ? null : qty);
        levels.add(level(key, qty, false));
        updates.add(row(SYMBOL, nowMs, key > 0 ? "b" : "a", "set", price(key), qty, updateId, updateId - 1));
    }

    private String level(long key, long qty, boolean isSnapshot) {
        return row("venue", SYMBOL, nowMs, isSnapshot, key > 0 ? "bid" : "ask", price(key), qty);
    }

    private void snapshot() {
        for (NavigableMap<Long, Long> side : List.of(bids, asks)) {
            side.forEach((key, qty) ->
                    add(Table.SNAPSHOTS, SYMBOL, nowMs, key > 0 ? "b" : "a", "snap", price(key), qty, updateId));
        }
    }

    private String mark() {
        return BigDecimal.valueOf(bids.lastKey() * 10 + 13, 3).toPlainString();
    }

    private static String price(long key) {
        return BigDecimal.valueOf(Math.abs(key), 2).toPlainString();
    }

    private void add(Table table, Object... fields) {
        tables.get(table).add(row(fields).split(","));
    }

    private static String row(Object... fields) {
        List<String> texts = new ArrayList<>();
        for (Object field : fields) {
            texts.add(String.valueOf(field));
        }
        return String.join(",", texts);
    }
}
