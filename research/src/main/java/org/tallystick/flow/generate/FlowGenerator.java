package org.tallystick.flow.generate;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.tallystick.client.market.MarketReplica;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.FlowColumn;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.FlowWriter;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.InstrumentsFile;
import org.tallystick.flow.NameTable;

/**
 * Makes a flow row by row: the same rows for the same profile, count and seed everywhere. It needs memory for the live
 * orders only.
 *
 * <p>A flow sets the phase of every instrument first. About one row in a hundred is refused by the exchange: a price
 * off its tick, a quantity of nothing or off its lot, an id that is taken, an order that has ended or never was. All
 * other cancels, replaces and reduces mean an order that is live. {@link FlowProfile#ALL_TYPES} and the profiles
 * with money have no such mistakes.
 */
public final class FlowGenerator {
    /** 2026-01-05 08:00 UTC. */
    private static final long OPEN_NS = 1_767_600_000_000_000_000L;

    private static final long DAY_NS = 8 * 3_600_000_000_000L + 1_800_000_000_000L;
    /** Times are whole microseconds where there is room for that. */
    private static final long MICROSECOND = 1000;

    /** One row in so many comes at the same time as the row before. */
    private static final int BURST = 8;

    private final long count;
    private final Instruments instruments;
    private final SimulatedTrader[] traders;

    /** Makes the rows of {@link FlowProfile#ALL_TYPES} in place of the traders; else null. */
    private final AllTypesDay allTypes;

    /** Makes all rows of {@link FlowProfile#LIQUIDATION}; else null. */
    private final CrashScript crash;

    /** Makes all rows of {@link FlowProfile#ORDINARY_FALL}; else null. */
    private final FallScript fall;

    private final SplitMix64 random;
    private final DaySchedule schedule;
    private final long clockNs;
    private final long greatestGap;
    private long number;
    private long timeNs = OPEN_NS;

    public FlowGenerator(FlowProfile profile, long count, long seed) {
        this(
                profile,
                profile.shapes,
                count,
                seed,
                new CrashOptions(CrashOptions.usualAccounts(count), MessageLimits.MAX_RULES_VERSION, BigDecimal.ZERO),
                FallOptions.DEFAULT);
    }

    private FlowGenerator(
            FlowProfile profile,
            MarketShape[] shapes,
            long count,
            long seed,
            CrashOptions options,
            FallOptions ofFall) {
        if (count < profile.minCount()) {
            throw new IllegalArgumentException(
                    "profile " + profile.label() + " needs at least " + profile.minCount() + " rows, not " + count);
        }
        this.count = count;
        this.random = new SplitMix64(seed);
        SimulatedTrader.IdSource ids = new SimulatedTrader.IdSource(random, profile == FlowProfile.RANDOM_IDS);
        this.crash = profile == FlowProfile.LIQUIDATION ? new CrashScript(count, options, OPEN_NS, random) : null;
        this.fall = profile == FlowProfile.ORDINARY_FALL ? new FallScript(ofFall, OPEN_NS, random) : null;
        this.instruments = crash != null
                ? crash.market.instruments
                : fall != null
                        ? fall.rows.instruments
                        : new Instruments(Arrays.stream(shapes)
                                .map(MarketShape::instrument)
                                .toList());
        this.traders = new SimulatedTrader[profile == FlowProfile.ALL_TYPES ? 0 : shapes.length];
        for (int i = 0; i < traders.length; i++) {
            traders[i] = new SimulatedTrader(shapes[i], i, count, random, ids);
        }
        this.schedule = profile.isWholeDay()
                ? DaySchedule.auctionDay(shapes.length, count)
                : DaySchedule.continuous(traders.length);
        long meanGapNs = DAY_NS / count;
        this.allTypes =
                profile == FlowProfile.ALL_TYPES ? new AllTypesDay(shapes, instruments, random, meanGapNs) : null;
        this.clockNs = meanGapNs < 2 * MICROSECOND ? 1 : MICROSECOND;
        this.greatestGap = Math.max(1, meanGapNs / clockNs * 2 * BURST / (BURST - 1));
    }

    /**
     * Makes a flow without an end for equal markets, each traded as in {@link FlowProfile#EQUITY}. Every book grows to so
     * many resting orders, about twelve on a level, and keeps that size.
     */
    public static FlowGenerator ofMarkets(int markets, int restingInEach, long seed) {
        MarketShape[] shapes = IntStream.range(0, markets)
                .mapToObj(i -> MarketShape.equity("MARKET" + i, restingInEach))
                .toArray(MarketShape[]::new);
        return new FlowGenerator(FlowProfile.EQUITY, shapes, Long.MAX_VALUE, seed, null, null);
    }

    /** The same for a version of the rules, or with a budget. */
    public static FlowGenerator ofLiquidation(CrashOptions options, long count, long seed) {
        return new FlowGenerator(FlowProfile.LIQUIDATION, FlowProfile.LIQUIDATION.shapes, count, seed, options, null);
    }

    /** Makes a whole flow of {@link FlowProfile#ORDINARY_FALL}. */
    public static FlowGenerator ofFall(FallOptions options, long seed) {
        FlowProfile profile = FlowProfile.ORDINARY_FALL;
        return new FlowGenerator(profile, profile.shapes, Long.MAX_VALUE, seed, null, options);
    }

    public Instruments instruments() {
        return instruments;
    }

    public NameTable accounts() {
        if (fall != null) {
            return fall.accounts;
        }
        if (crash != null) {
            return crash.accounts;
        }
        return allTypes == null ? NameTable.ofAccounts() : allTypes.accounts;
    }

    public FlowColumn[] columns() {
        if (fall != null) {
            return new FlowColumn[] {FlowColumn.ACCOUNT};
        }
        if (crash != null) {
            return new FlowColumn[] {FlowColumn.ACCOUNT, FlowColumn.TIF, FlowColumn.STOP_PRICE, FlowColumn.FLAGS};
        }
        return allTypes == null
                ? new FlowColumn[] {FlowColumn.TIF}
                : Stream.of(FlowColumn.values())
                        .filter(column ->
                                column.term() == null || !column.term().isTagged())
                        .toArray(FlowColumn[]::new);
    }

    /** Makes the next row. */
    public boolean next(FlowRow row) {
        if (number == count) {
            return false;
        }
        row.clear();
        if (fall != null) {
            row.number = ++number;
            return fall.next(row);
        }
        if (crash != null) {
            crash.next(row, number);
            row.number = ++number;
            return true;
        }
        DaySchedule.Entry scripted = schedule.next(number);
        if (scripted == null && (allTypes == null || !allTypes.isInMessage())) {
            timeNs += random.oneIn(BURST) ? 0 : random.below(greatestGap) * clockNs;
        }
        row.timeNs = timeNs;
        if (allTypes != null) {
            allTypes.next(row, scripted, schedule.freeRows(number));
        } else if (scripted == null) {
            trader().trade(row);
        } else {
            SimulatedTrader trader = traders[scripted.instrument()];
            if (scripted.phase() == null) {
                trader.uncross(row);
            } else {
                trader.setPhase(row, scripted.phase());
            }
        }
        row.number = ++number;
        return true;
    }

    /** Writes the flow to a file and its instruments beside it, and returns the file of the instruments. */
    public Path write(Path flow) throws IOException {
        return write(flow, row -> {});
    }

    /** Does the same, and shows each row that is written. */
    public Path write(Path flow, Consumer<FlowRow> listener) throws IOException {
        Path beside = InstrumentsFile.beside(flow);
        InstrumentsFile.write(beside, instruments);
        FlowRow row = new FlowRow();
        try (FlowWriter writer = FlowWriter.create(
                flow, instruments, accounts(), fall == null ? List.of() : FallScript.COLUMNS, columns())) {
            while (next(row)) {
                writer.write(row);
                listener.accept(row);
            }
        }
        return beside;
    }

    /** The market of a profile that runs in an engine while it is made; else null. */
    private MarketReplica replica() {
        if (crash != null) {
            return crash.market.replica();
        }
        return allTypes == null ? null : allTypes.replica();
    }

    public long liveOrders() {
        if (fall != null) {
            return FallScript.QUOTES;
        }
        return replica() != null
                ? replica().openOrders()
                : Arrays.stream(traders).mapToLong(trader -> trader.book.live()).sum();
    }

    public long levels() {
        if (fall != null) {
            return FallScript.QUOTES;
        }
        return replica() != null
                ? replica().books().stream()
                        .flatMap(book -> Stream.of(book.bidsFromBest(), book.asksFromBest()))
                        .mapToLong(side ->
                                StreamSupport.stream(side.spliterator(), false).count())
                        .sum()
                : Arrays.stream(traders)
                        .mapToLong(trader -> trader.book.levels())
                        .sum();
    }

    /** Whose row is next; little happens in an instrument that is halted. */
    private SimulatedTrader trader() {
        if (traders.length == 1) {
            return traders[0];
        }
        SimulatedTrader drawn = traders[random.below(traders.length)];
        while (drawn.phase() == TradingPhase.HALTED && !random.oneIn(8)) {
            drawn = traders[random.below(traders.length)];
        }
        return drawn;
    }

    /** When phases begin and auctions are uncrossed: rows of the flow that stand fixed before any order is drawn. */
    static final class DaySchedule {
        /** A row that sets a phase, or uncrosses the book where that is null. */
        record Entry(long row, int instrument, TradingPhase phase) {}

        private final List<Entry> entries = new ArrayList<>();
        private int next;

        private DaySchedule() {}

        /** Continuous trading from the first row on, without an end. */
        static DaySchedule continuous(int instruments) {
            DaySchedule schedule = new DaySchedule();
            for (int i = 0; i < instruments; i++) {
                schedule.entries.add(new Entry(i, i, TradingPhase.CONTINUOUS));
            }
            return schedule;
        }

        /** A day that fills exactly {@code count} rows, with a halt in the first instrument. */
        static DaySchedule auctionDay(int instruments, long count) {
            DaySchedule schedule = new DaySchedule();
            long afterPreOpen = Math.max(instruments, count / 20);
            long afterAuction = afterPreOpen + instruments + count / 10;
            long close = count - 2L * instruments;
            for (int i = 0; i < instruments; i++) {
                schedule.entries.add(new Entry(i, i, TradingPhase.PRE_OPEN));
                schedule.entries.add(new Entry(afterPreOpen + i, i, TradingPhase.OPENING_AUCTION));
                schedule.entries.add(new Entry(afterAuction + 2L * i, i, null));
                schedule.entries.add(new Entry(afterAuction + 2L * i + 1, i, TradingPhase.CONTINUOUS));
                schedule.entries.add(new Entry(count / 20 * 17 + i, i, TradingPhase.CLOSING_AUCTION));
                schedule.entries.add(new Entry(close + 2L * i, i, null));
                schedule.entries.add(new Entry(close + 2L * i + 1, i, TradingPhase.CLOSED));
            }
            schedule.entries.add(new Entry(count / 20 * 9, 0, TradingPhase.HALTED));
            schedule.entries.add(new Entry(count / 20 * 10, 0, TradingPhase.CONTINUOUS));
            schedule.entries.sort(Comparator.comparingLong(Entry::row));
            return schedule;
        }

        /** Rows from this one to the next entry; 0 behind the last. */
        long freeRows(long row) {
            return next < entries.size() ? entries.get(next).row() - row : 0;
        }

        /** The entry of a row, or null; rows are asked for in order, from 0. */
        Entry next(long row) {
            return next < entries.size() && entries.get(next).row() == row ? entries.get(next++) : null;
        }
    }
}
