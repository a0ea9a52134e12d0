package org.tallystick.flow.generate;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.FlowAction;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.NameTable;

/**
 * Makes the rows of {@link FlowProfile#ORDINARY_FALL}, second by second. Nobody reacts to the exchange, so one flow
 * compares all versions of the rules.
 */
final class FallScript {
    /** Those of the {@code PROTECT} row. */
    static final List<String> COLUMNS =
            List.of("collar", "dynamic_band", "static_band", "min_ticks", "auction_seconds", "random_end_seconds");

    /** The orders of a full book, each on a level of its own. */
    static final int QUOTES = 20;

    private static final int PAIRS = 1000;
    private static final int MAKER = 1;
    private static final long FIRST_TICKS = 10_000;
    private static final int SECONDS = 1200;
    private static final int FAST_SECONDS = 30;
    private static final int FAST_FROM = (SECONDS - FAST_SECONDS) / 2;
    private static final int FUND_PERCENT = 2;
    private static final int DEPTH_PERCENT = 3;

    /** On each side, evenly spaced within 1% of the price. */
    private static final int LEVELS = QUOTES / 2;

    // Position sizes are log-normal, so that a few are as large as the whole book.
    private static final int MEDIAN_LOTS = 100;
    private static final double SIGMA = 1.5;

    final NameTable accounts = NameTable.ofAccounts(Stream.concat(
                    Stream.of("MAKER"),
                    IntStream.rangeClosed(1, PAIRS).boxed().flatMap(i -> Stream.of("LONG-" + i, "SHORT-" + i)))
            .toArray(String[]::new));
    final PerpetualRows rows;

    private final FallOptions options;
    private final SplitMix64 random;
    private final long startNs;
    private long openInterest;
    private int second;

    FallScript(FallOptions options, long startNs, SplitMix64 random) {
        this.options = options;
        this.startNs = startNs;
        this.random = random;
        int initialPpm = Contract.MILLION / options.maxLeverage();
        rows = new PerpetualRows(0, 0, List.of(new ClearingTerms.Tier(0, initialPpm, initialPpm / 2)));
        rows.plan(FlowAction.PHASE, FlowRow.ANONYMOUS).phase = TradingPhase.CONTINUOUS;
        rows.price("MarkRequest", FIRST_TICKS);
        rows.price("IndexRequest", FIRST_TICKS);
        if (options.isProtected()) {
            protect(PriceProtection.Settings.DEFAULTS);
        }
        for (int pair = 1; pair <= PAIRS; pair++) {
            long lots = drawLots();
            open(2 * pair, lots);
            open(2 * pair + 1, -lots);
            openInterest += lots;
        }
        rows.deposit(MAKER, 2 * openInterest * FIRST_TICKS);
        rows.command("InsuranceRequest").set("amount", openInterest * FIRST_TICKS * FUND_PERCENT / 100);
    }

    private void protect(PriceProtection.Settings settings) {
        rows.command("ProtectionRequest")
                .set("collar", settings.collar())
                .set("dynamicBand", settings.dynamicBand())
                .set("staticBand", settings.staticBand())
                .set("minTicks", settings.minTicks())
                .set("auctionSeconds", settings.auctionSeconds())
                .set("randomEndSeconds", settings.randomEndSeconds());
    }

    /** Box and Muller's method. {@link StrictMath} gives the same bits on every machine. */
    private long drawLots() {
        double normal = StrictMath.sqrt(-2 * StrictMath.log(fraction())) * StrictMath.cos(2 * Math.PI * fraction());
        return (long) Math.ceil(MEDIAN_LOTS * StrictMath.exp(SIGMA * normal));
    }

    /** Above 0, and at most 1. */
    private double fraction() {
        return (random.below(Integer.MAX_VALUE) + 1.0) / Integer.MAX_VALUE;
    }

    private void open(int account, long lots) {
        double leverage = FallOptions.MIN_LEVERAGE + fraction() * (options.maxLeverage() - FallOptions.MIN_LEVERAGE);
        rows.deposit(account, (long) Math.ceil(Math.abs(lots) * FIRST_TICKS / leverage));
        rows.limit(account, lots, FIRST_TICKS, TimeInForce.DAY);
    }

    /** Fills the next row; false after the last. */
    boolean next(FlowRow row) {
        if (!rows.hasPlannedRows()) {
            if (second == SECONDS) {
                return false;
            }
            second++;
            planSecond();
        }
        rows.next(row, startNs + TimeUnit.SECONDS.toNanos(second));
        return true;
    }

    private void planSecond() {
        double fast = Math.max(0, Math.min(FAST_SECONDS, second - FAST_FROM));
        double progress = (fast / FAST_SECONDS + 2 * (second - fast) / (SECONDS - FAST_SECONDS)) / 3;
        long ticks = Math.round(FIRST_TICKS * (1 - progress * options.percent() / 100));
        long lots = openInterest * DEPTH_PERCENT / 100 / LEVELS;
        rows.plan(FlowAction.MASS_CANCEL, MAKER);
        for (int level = 1; level <= LEVELS; level++) {
            long distance = ticks * level / LEVELS / 100;
            rows.limit(MAKER, lots, ticks - distance, TimeInForce.DAY);
            rows.limit(MAKER, -lots, ticks + distance, TimeInForce.DAY);
        }
        rows.price("IndexRequest", ticks);
        rows.price("MarkRequest", ticks);
    }
}
