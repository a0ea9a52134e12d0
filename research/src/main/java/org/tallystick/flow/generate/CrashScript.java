package org.tallystick.flow.generate;

import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.client.market.ReplicaOrder;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.FlowAction;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.FlowRules;
import org.tallystick.flow.NameTable;

/**
 * Makes the rows of {@link FlowProfile#LIQUIDATION}, minute by minute. Each minute has an index price, new quotes of
 * the market makers, the traders' rows and a mark. Traders open their positions in the first quarter. Then the index
 * falls by a third while the bids thin out, and recovers. What a settlement cycle liquidates lowers the next quotes, so
 * liquidations cascade.
 */
final class CrashScript {
    static final int MOST_TRADERS = 100_000;

    private static final int ROWS_TO_OPEN = 3;

    /** The denominator of all fractions. */
    private static final int WHOLE = 10_000;

    private static final long FIRST_TICKS = 10_000;
    private static final long MINUTE_US = TimeUnit.MINUTES.toMicros(1);
    private static final int LEAST_MINUTES = 40;
    private static final int MOST_MINUTES = 120;
    private static final int FUNDING_EVERY = 10;

    /** How far each market maker quotes from the fair price. */
    private static final int[] DISTANCES = {2, 10, 30, 80, 150};

    /** Beyond the liquidation range, so only a budget or savings reach this bid. It does not thin out. */
    private static final int DEEP_DISTANCE = 300;

    private static final int MAKERS = DISTANCES.length;
    private static final int FIRST_ROWS = 4 + MAKERS;

    /** The most rows of a minute beside the traders': index, quotes, funding and mark. */
    private static final int ROWS_A_MINUTE = 3 + 3 * MAKERS;

    /** The share of the time, the index to the first price, and the makers' bids to their calm size. */
    private static final int[][] COURSE = {
        {0, 10_000, 10_000},
        {2500, 10_150, 10_000},
        {3200, 10_000, 6000},
        {4000, 9500, 1500},
        {4700, 8900, 300},
        {4900, 7900, 50},
        {5700, 6900, 50},
        {6200, 6700, 200},
        {7000, 7400, 1500},
        {8300, 8400, 6000},
        {WHOLE, 8900, 10_000}
    };

    private static final int OPEN_UNTIL = 2500;
    private static final int FALL_UNTIL = 6200;

    final NameTable accounts;
    final CrashMarket market;

    private final SplitMix64 random;
    private final long count;
    private final long startNs;
    private final int traders;
    private final int minutes;
    private final boolean hasDeepBid;
    private final long[] deposits;

    /** The position that each trader opens. */
    private final long[] wanted;

    private long allLots;
    private long greatestLots;
    private int minute = -1;
    private int opened;
    private long firstRowOfMinute;
    private long endRowOfMinute;
    private boolean isMarked = true;
    private long fairTicks = FIRST_TICKS;

    /** How far liquidations have pushed the fair price below the index. */
    private long discount;

    CrashScript(long count, CrashOptions options, long startNs, SplitMix64 random) {
        traders = options.accounts();
        if (traders < 2 || traders > MOST_TRADERS) {
            throw new IllegalArgumentException("accounts must be 2 to " + MOST_TRADERS + " but were " + traders);
        }
        long spare = count - FIRST_ROWS - (long) ROWS_TO_OPEN * traders;
        if (spare < LEAST_MINUTES * ROWS_A_MINUTE) {
            throw new IllegalArgumentException(traders + " accounts need at least "
                    + (count - spare + LEAST_MINUTES * ROWS_A_MINUTE) + " rows, not " + count);
        }
        this.count = count;
        this.startNs = startNs;
        this.random = random;
        hasDeepBid = options.rulesVersion() >= FlowRules.SOLVENT;
        minutes = (int) Math.max(LEAST_MINUTES, Math.min(MOST_MINUTES, spare / (2 * ROWS_A_MINUTE)));
        accounts = NameTable.ofAccounts(Stream.concat(
                        IntStream.rangeClosed(1, MAKERS).mapToObj(i -> "MAKER-" + i),
                        IntStream.rangeClosed(1, traders).mapToObj(i -> "TRADER-" + i))
                .toArray(String[]::new));
        market = new CrashMarket(accounts, options.rulesVersion());
        deposits = new long[traders];
        wanted = new long[traders];
        drawTraders();
        planStart();
        // The first minute has no funding, which leaves room for this row.
        if (options.budget().signum() > 0) {
            market.command("LiquidationBudgetRequest")
                    .set(
                            "amount",
                            options.budget()
                                    .movePointRight(CrashOptions.USD_DECIMALS)
                                    .longValueExact());
        }
    }

    /** Most have little money and a leverage below 8, and three in four are long. */
    private void drawTraders() {
        for (int i = 0; i < traders; i++) {
            deposits[i] = 100_000L * (1 + Math.min(random.decaying(4), 30));
            long leverageInTenths = Math.min(200, 10 + random.decaying(36));
            long lots = deposits[i] * leverageInTenths / 10 / FIRST_TICKS;
            wanted[i] = random.oneIn(4) ? -lots : lots;
            allLots += lots;
            greatestLots = Math.max(greatestLots, lots);
        }
    }

    private void planStart() {
        long value = allLots * FIRST_TICKS;
        market.plan(FlowAction.PHASE, FlowRow.ANONYMOUS).phase = TradingPhase.CONTINUOUS;
        market.price("MarkRequest", FIRST_TICKS);
        market.command("InsuranceRequest").set("amount", value / 100);
        market.command("InsuranceRequest")
                .set("instrumentId", CrashMarket.ASSET_ID)
                .set("amount", value / 200);
        for (int maker = 1; maker <= MAKERS; maker++) {
            market.deposit(maker, value);
        }
    }

    /** Fills the row that has so many before it. */
    void next(FlowRow row, long before) {
        if (!market.hasPlannedRows()) {
            plan(before);
        }
        long passedUs = minute < 0
                ? 0
                : minute * MINUTE_US + share(before - firstRowOfMinute, endRowOfMinute - firstRowOfMinute);
        market.next(row, startNs + TimeUnit.MICROSECONDS.toNanos(passedUs));
    }

    private static long share(long row, long rows) {
        return rows > MINUTE_US ? row / (rows / MINUTE_US + 1) : row * MINUTE_US / rows;
    }

    private void plan(long before) {
        boolean hasFunding = minute % FUNDING_EVERY == FUNDING_EVERY - 1;
        if (isMarked) {
            beginMinute(before);
        } else if (opened < openedBy(minute + 1)) {
            open(opened++);
        } else if (before < endRowOfMinute - (hasFunding ? 2 : 1)) {
            trade(random.below(traders));
        } else {
            // A book without bids would hold a computed mark up.
            if (isFalling()) {
                market.price("MarkRequest", fairTicks);
            } else {
                market.command("MarkRequest");
            }
            if (hasFunding) {
                market.command("FundingRequest");
            }
            isMarked = true;
        }
    }

    private int progress() {
        return minute * WHOLE / (minutes - 1);
    }

    private boolean isFalling() {
        return progress() > OPEN_UNTIL && progress() <= FALL_UNTIL;
    }

    /** Traders that have a position before a minute begins. */
    private int openedBy(int nextMinute) {
        return Math.min(traders, traders * nextMinute / (minutes * OPEN_UNTIL / WHOLE));
    }

    private long course(int column) {
        int next = 1;
        while (COURSE[next][0] < progress()) {
            next++;
        }
        int[] from = COURSE[next - 1];
        int[] to = COURSE[next];
        return from[column] + (long) (to[column] - from[column]) * (progress() - from[0]) / (to[0] - from[0]);
    }

    private void beginMinute(long before) {
        minute++;
        isMarked = false;
        long spare = count - FIRST_ROWS - (long) ROWS_TO_OPEN * traders;
        firstRowOfMinute = before;
        endRowOfMinute = FIRST_ROWS
                + (long) ROWS_TO_OPEN * openedBy(minute + 1)
                + spare / minutes * (minute + 1)
                + Math.min(spare % minutes, minute + 1);
        long indexTicks = FIRST_TICKS * (course(1) + random.below(41) - 20) / WHOLE;
        discount = Math.min(WHOLE / 20, discount * 2 / 3 + market.takeClosedOutLots() * WHOLE / allLots / 5);
        fairTicks = indexTicks * (WHOLE - discount + random.below(11) - 3) / WHOLE;
        market.price("IndexRequest", indexTicks);
        for (int maker = 1; maker <= MAKERS; maker++) {
            market.plan(FlowAction.MASS_CANCEL, maker);
        }
        long calmLots = allLots / 30 + greatestLots;
        for (int maker = 1; maker <= MAKERS; maker++) {
            long distance = Math.max(1, fairTicks * DISTANCES[maker - 1] / WHOLE);
            if (maker == MAKERS && hasDeepBid) {
                market.limit(maker, 1 + calmLots / 2, fairTicks - fairTicks * DEEP_DISTANCE / WHOLE, TimeInForce.DAY);
            } else {
                market.limit(
                        maker,
                        1 + calmLots * course(2) / WHOLE / (progress() > OPEN_UNTIL ? 4 : 1),
                        fairTicks - distance,
                        TimeInForce.DAY);
            }
            market.limit(maker, -calmLots, fairTicks + distance, TimeInForce.DAY);
        }
    }

    private static int account(int trader) {
        return 1 + MAKERS + trader;
    }

    /** One in five sets a stop, somewhere before its money is gone. */
    private void open(int trader) {
        long lots = wanted[trader];
        market.deposit(account(trader), deposits[trader]);
        take(trader, lots);
        if (random.oneIn(5)) {
            long roomTicks = Math.min(deposits[trader] / Math.abs(lots), FIRST_TICKS / 2);
            market.stopLoss(
                    account(trader), -lots, fairTicks - Long.signum(lots) * roomTicks * (4 + random.below(3)) / 10);
        }
    }

    private FlowRow take(int trader, long lots) {
        long ticks = fairTicks + Long.signum(lots) * fairTicks * 35 / WHOLE;
        return market.limit(account(trader), lots, ticks, TimeInForce.IOC);
    }

    /** Plans exactly one row: traders keep near the position that they want, and come back after the fall. */
    private void trade(int drawn) {
        int trader = opened == 0 ? 0 : drawn % opened;
        int account = account(trader);
        long position = market.position(account);
        long lots = Long.signum(wanted[trader]) * (1 + random.below(1 + Math.abs(wanted[trader]) / 50));
        boolean hasRoom = market.cash(account) > (Math.abs(position) + Math.abs(lots)) * fairTicks / 15;
        ReplicaOrder resting = market.restingOrder(account);
        if (resting != null) {
            market.plan(FlowAction.CANCEL, account).clOrdId = resting.clOrdId();
        } else if (hasRoom && random.coin()) {
            long side = random.coin() ? 1 : -1;
            market.limit(
                    account,
                    side * lots,
                    fairTicks - Long.signum(side * lots) * (3L + random.decaying(20)),
                    TimeInForce.DAY);
        } else if (hasRoom && Math.abs(position) < Math.abs(wanted[trader])) {
            take(trader, lots);
        } else if (position != 0 && hasRoom) {
            take(trader, -Long.signum(position) * Math.abs(lots)).flags = FlowRow.REDUCE_ONLY;
        } else if (position == 0 && opened > 0 && progress() > FALL_UNTIL) {
            market.deposit(account, deposits[trader] / 4);
        } else {
            // Who has no money to spare leaves the row to a market maker.
            market.limit(
                    1 + random.below(MAKERS), -Math.abs(lots), fairTicks + 3 + random.decaying(20), TimeInForce.DAY);
        }
    }
}
