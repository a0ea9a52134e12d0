package org.tallystick.flow.imports.crypto;

import static org.tallystick.flow.imports.crypto.TimeSpan.time;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.RowDetail.Recorded;
import org.tallystick.flow.RowDetail.Recorded.Kind;
import org.tallystick.flow.imports.ImportedMarket;
import org.tallystick.flow.imports.Outcome;
import org.tallystick.flow.imports.RecordedBook;
import org.tallystick.flow.imports.internal.ContractKind;
import org.tallystick.flow.imports.internal.PriceCheck;
import org.tallystick.flow.imports.internal.SideFile;

/** Turns the tickers of one symbol into rows: each change of a price, and each funding once. */
final class Perpetual {
    static final int RATE_DECIMALS = 16;

    private static final List<Kind> PRICES = List.of(Kind.MARK, Kind.INDEX);
    private static final long STALE_NS = TimeUnit.HOURS.toNanos(1);

    /** Most venues pay at the multiples of this, and none pays less often. */
    private static final long USUAL_INTERVAL_NS = TimeUnit.HOURS.toNanos(8);

    private static final long LONGEST_INTERVAL_NS = USUAL_INTERVAL_NS + TickerFile.MAX_SLACK_NS;

    /** Files round the time of the same funding differently. */
    private static final long SAME_FUNDING_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** A mark price of a ticker is stale if it is older, and the mid price has since moved by {@link #STALE_MOVE}. */
    private static final long FRESH_NS = TimeUnit.MINUTES.toNanos(1);

    private static final double STALE_MOVE = 0.02;

    private final String symbol;
    private final ImportedMarket market;

    /** What comes from a file that was given for it, and so from no other. */
    private final Set<Kind> given = EnumSet.noneOf(Kind.class);

    private final Map<Kind, Ticker> prices = new EnumMap<>(Kind.class);

    /** By the time at which they are due: the whole history, or else the latest forecast. */
    private final NavigableMap<Long, Ticker> fundings = new TreeMap<>();

    /** Null unless the user has said that funding is continuous. */
    private final HourlyFunding hourly;

    /** The longest interval of fundings that a row states; 0 if none does. */
    private long statedIntervalNs;

    private boolean hasHistory;
    private boolean hasDueTimes;
    private Ticker forecast;
    private long announcedNs;
    private long paidNs;
    private Touch touch;
    private long openedNs;
    private long markedNs;
    private final Set<Kind> doubted = EnumSet.noneOf(Kind.class);

    private final Map<SideFile, TickerCheck> checks = new LinkedHashMap<>();

    /** The checks that have had a price since the last message of levels. */
    private final List<PriceCheck> waiting = new ArrayList<>();

    private final FollowingMark mark = new FollowingMark();

    /** True after a candle's price. */
    private boolean isFollowing;

    private boolean hasBook;
    private double markedMid = Double.NaN;

    /** The first row of each kind, and later the last one that was merged. */
    private final Map<Kind, Ticker> nearest = new EnumMap<>(Kind.class);

    Perpetual(String symbol, ImportedMarket market, int rateHours) {
        hourly = rateHours == 0 ? null : new HourlyFunding(rateHours);
        this.symbol = symbol;
        this.market = market;
    }

    /** Takes a file's ticker in the first pass. */
    void scan(TickerFile file) throws FlowFormatException {
        Ticker ticker = file.ticker;
        for (Kind kind : Kind.values()) {
            if (ticker.get(kind) != null) {
                nearest.putIfAbsent(kind, ticker);
                if (file.kinds.contains(kind)) {
                    given.add(kind);
                }
            }
        }
        if (ticker.rate != null && ticker.unit == RateUnit.PERCENT) {
            ticker.file.repair(SideFile.Repair.PERCENT, ticker.row);
        }
        boolean isContinuous =
                hourly != null && ticker.rate != null && !ticker.isHourly && file.kinds.contains(Kind.FUNDING);
        hasHistory |= ticker.isPaid || isContinuous;
        hasDueTimes |= hasHistory || ticker.dueNs >= ticker.timeNs;
        statedIntervalNs = Math.max(statedIntervalNs, isContinuous ? HourlyFunding.HOUR_NS : ticker.intervalNs);
        if (isContinuous) {
            Ticker payment = hourly.add(ticker);
            fundings.put(payment.timeNs, payment);
            check(ticker).sample(ticker);
        } else if (ticker.isPaid) {
            addPayment(ticker, file.source);
        }
    }

    private void addPayment(Ticker payment, Ticker.Source source) throws FlowFormatException {
        Map.Entry<Long, Ticker> same = fundings.ceilingEntry(payment.timeNs - SAME_FUNDING_NS);
        if (same == null || same.getKey() - payment.timeNs > SAME_FUNDING_NS) {
            PaymentSpacing.check(payment, fundings.lowerEntry(payment.timeNs), source);
            PaymentSpacing.check(payment, same, source);
            fundings.put(payment.timeNs, payment);
            check(payment).sample(payment);
        } else if (same.getValue().rate.compareTo(payment.rate) != 0) {
            throw source.fault("a second funding at " + time(payment.timeNs) + ", with another rate");
        } else if (same.getValue().file.equals(payment.file)) {
            payment.file.repair(SideFile.Repair.REPEATED, payment.row);
        }
    }

    private TickerCheck check(Ticker ticker) {
        return checks.computeIfAbsent(ticker.file, file -> new TickerCheck(file, symbol));
    }

    void define(Touch book) {
        touch = book;
    }

    /** Begins the book with the prices of that time, unless it has begun. */
    void open(long timeNs) {
        if (openedNs == 0) {
            openedNs = timeNs;
            markedNs = timeNs;
            prices.values().removeIf(ticker -> timeNs - ticker.timeNs > STALE_NS);
            prices.forEach((kind, ticker) -> write(timeNs, kind, ticker.get(kind), null));
            mark.price = prices.containsKey(Kind.MARK) ? mark.price : null;
        }
    }

    /** Takes the book after a message of levels, and returns when the mark price has to follow it. */
    long onMessage(boolean hasMoved) {
        if (openedNs == 0) {
            return Long.MAX_VALUE;
        }
        boolean isFirst = !hasBook && !Double.isNaN(touch.mid());
        if (isFirst) {
            hasBook = true;
            markedMid = touch.mid();
            prices.forEach(this::checkPrice);
        }
        if (!waiting.isEmpty()) {
            waiting.forEach(check -> check.onBook(touch.range));
            waiting.clear();
        }
        if (isFollowing && (hasMoved || isFirst)) {
            mark.onMove(touch);
        } else if (hasMoved && touch.timeNs - markedNs > FRESH_NS) {
            checkStale();
        }
        return mark.dueNs;
    }

    private void checkStale() {
        Ticker last = prices.get(Kind.MARK);
        double move = Math.abs(touch.mid() / markedMid - 1);
        if (last != null && move > STALE_MOVE && touch.range.ratio(last.mark.doubleValue()) > 1 + STALE_MOVE) {
            check(last)
                    .stale
                    .add(
                            last.row,
                            () -> "the book of " + symbol + " has moved by " + Math.round(100 * move)
                                    + " % from this mark price by " + time(touch.timeNs));
        }
    }

    private void checkPrice(Kind kind, Ticker ticker) {
        if (!hasBook) {
            return;
        }
        PriceCheck check = check(ticker).prices(kind);
        if (!waiting.contains(check)) {
            waiting.add(check);
        }
        BigDecimal price = kind == Kind.INDEX ? ticker.index : ticker.mark;
        check.accepts(ticker.row, price.doubleValue(), touch.range, false);
    }

    /** Takes a file's ticker at its time. */
    void take(TickerFile file) {
        Ticker ticker = file.ticker;
        for (Kind kind : PRICES) {
            if (ticker.get(kind) != null && supplies(file, kind)) {
                nearest.put(kind, ticker);
                checkPrice(kind, ticker);
                takePrice(kind, ticker);
            }
        }
        if (!hasHistory && supplies(file, Kind.FUNDING)) {
            announce(ticker);
        }
    }

    private void takePrice(Kind kind, Ticker ticker) {
        BigDecimal price = ticker.get(kind);
        Ticker before = prices.put(kind, ticker);
        BigDecimal current = kind == Kind.MARK ? mark.price : before == null ? null : before.index;
        if (ticker.edge != null && before != null && before.edge == ticker.edge && before.timeNs == ticker.timeNs) {
            if (price.compareTo(before.get(kind)) != 0) {
                check(ticker).conflicts.add(ticker.row);
            } else if (ticker.edge == Ticker.Edge.OPEN && before.file.equals(ticker.file)) {
                ticker.file.repair(SideFile.Repair.REPEATED, ticker.row);
            }
        }
        if (current == null || current.compareTo(price) != 0) {
            write(ticker.timeNs, kind, price, null);
        }
        if (kind == Kind.MARK) {
            checkGap(kind, markedNs, ticker.timeNs, before == null ? STALE_NS : LONGEST_INTERVAL_NS);
            markedNs = ticker.timeNs;
            isFollowing = ticker.edge != null;
            markedMid = hasBook ? touch.mid() : Double.NaN;
            mark.record(ticker.timeNs, price, hasBook && isFollowing ? touch : null);
        }
    }

    private boolean supplies(TickerFile file, Kind kind) {
        return file.kinds.contains(kind) || !given.contains(kind);
    }

    private void announce(Ticker ticker) {
        forecast = ticker.rate == null ? forecast : ticker;
        if (ticker.dueNs >= ticker.timeNs && ticker.dueNs != announcedNs) {
            // Just before a funding, a venue may announce the next one. Earlier, it has changed its schedule.
            if (announcedNs - ticker.timeNs > TickerFile.MAX_SLACK_NS) {
                fundings.remove(announcedNs);
            }
            announcedNs = ticker.dueNs;
        }
        boolean isStale = ticker.dueNs > 0 && ticker.dueNs < ticker.timeNs;
        if (forecast != null && !isStale && announcedNs >= ticker.timeNs && announcedNs > paidNs) {
            fundings.put(announcedNs, forecast);
        }
    }

    /** When the next funding or move of the mark price is due; {@link Long#MAX_VALUE} if none is known. */
    long dueNs() {
        return Math.min(mark.dueNs, fundingNs());
    }

    private long fundingNs() {
        return fundings.isEmpty() ? Long.MAX_VALUE : fundings.firstKey();
    }

    void writeDue() {
        if (mark.dueNs <= fundingNs()) {
            follow(mark.dueNs);
        } else {
            pay();
        }
    }

    private void follow(long timeNs) {
        if (mark.follow(touch)) {
            market.record(timeNs, touch.instrument, new Recorded(Kind.MARK, mark.price, null));
        }
    }

    private void pay() {
        long timeNs = fundingNs();
        Ticker funding = fundings.remove(timeNs);
        nearest.put(Kind.FUNDING, funding);
        checkGap(Kind.FUNDING, Math.max(openedNs, paidNs), timeNs, longestIntervalNs());
        paidNs = timeNs;
        if (openedNs == 0) {
            return;
        }
        boolean hasPrice = funding.isPaid && funding.mark != null;
        if (hasPrice) {
            checkPrice(Kind.FUNDING, funding);
        }
        BigDecimal price = hasPrice ? funding.mark : markOrMid();
        BigDecimal rate = funding.unit == RateUnit.ABSOLUTE ? fraction(funding.rate, price) : funding.rate;
        if (!Recorded.isRate(rate)) {
            funding.file.doubt(
                    funding.row, "the amount is no share of a price of " + symbol + ", so it cannot be paid");
            return;
        }
        if (!funding.isPaid) {
            check(funding).sample(funding);
        }
        check(funding).onPaid(funding.row, rate);
        write(paidNs, Kind.FUNDING, price, rate);
    }

    /** The share of a contract's value that an amount is; null without a price. An inverse contract is worth 1 / price. */
    private BigDecimal fraction(BigDecimal amount, BigDecimal price) {
        if (price == null) {
            return null;
        }
        return ContractKind.of("", symbol) == ContractKind.INVERSE
                ? amount.multiply(price).setScale(RATE_DECIMALS, RoundingMode.HALF_EVEN)
                : amount.divide(price, RATE_DECIMALS, RoundingMode.HALF_EVEN);
    }

    /** The flow's mark price, else the mid price, else null. */
    private BigDecimal markOrMid() {
        if (mark.price != null) {
            return mark.price;
        }
        long bid = market.book(touch.instrument).bestPrice(Side.BUY);
        long ask = market.book(touch.instrument).bestPrice(Side.SELL);
        if (bid == RecordedBook.NO_LEVEL || ask == RecordedBook.NO_LEVEL) {
            return null;
        }
        BigDecimal mid = BigDecimal.valueOf(bid, touch.priceDecimals)
                .add(BigDecimal.valueOf(ask, touch.priceDecimals))
                .divide(BigDecimal.valueOf(2));
        return Recorded.isPrice(mid) ? mid : null;
    }

    private void write(long timeNs, Kind kind, BigDecimal price, BigDecimal rate) {
        if (openedNs > 0) {
            market.record(timeNs, touch.instrument, new Recorded(kind, price, rate));
            market.counts.message(letter(kind), Outcome.MAPPED);
        }
    }

    private static char letter(Kind kind) {
        return Character.toLowerCase(kind.name().charAt(0));
    }

    /** Reports what the files lack, and what is doubtful in them. */
    void finish(long endNs) throws FlowFormatException {
        if (mark.dueNs < Long.MAX_VALUE) {
            follow(endNs);
        }
        for (TickerCheck check : checks.values()) {
            check.finish();
        }
        if (given.contains(Kind.INDEX) && !prices.containsKey(Kind.INDEX)) {
            checkGap(Kind.INDEX, openedNs, endNs, -1);
        }
        if (nearest.containsKey(Kind.MARK)) {
            checkGap(Kind.MARK, markedNs, endNs, prices.containsKey(Kind.MARK) ? STALE_NS : -1);
        } else {
            market.counts.remarks.add(symbol + " has no mark prices, so its book values positions; see --marks");
        }
        checkFunded(endNs);
    }

    private void checkFunded(long endNs) {
        if (openedNs == 0 || nearest.isEmpty()) {
            return;
        }
        Ticker rate = nearest.get(Kind.FUNDING);
        if (rate != null && hasDueTimes) {
            // A history that begins with the next funding lacks nothing.
            boolean isAhead = fundingNs() - openedNs <= longestIntervalNs();
            checkGap(Kind.FUNDING, isAhead ? openedNs : paidNs, endNs, longestIntervalNs());
        } else if (rate != null) {
            rate.file.doubt(
                    rate.row,
                    symbol + " has funding rates without a time of payment",
                    "If funding is continuous, give --funding this file, and the hours that a rate is for, as in"
                            + " --rate-hours 8; to pay no funding, --trust " + rate.file.path);
        } else if (endNs / USUAL_INTERVAL_NS > openedNs / USUAL_INTERVAL_NS) {
            SideFile file = nearest.values().iterator().next().file;
            file.doubt(
                    FlowFormatException.NO_ROW,
                    symbol + " has no funding rates, although the flow includes the usual funding time "
                            + time(endNs - endNs % USUAL_INTERVAL_NS),
                    "Give them as --funding; to pay no funding, --trust " + file.path);
        } else {
            market.counts.remarks.add(symbol + " has no funding rates, so no funding is paid; see --funding");
        }
    }

    private long longestIntervalNs() {
        return statedIntervalNs == 0 ? LONGEST_INTERVAL_NS : statedIntervalNs + TickerFile.MAX_SLACK_NS;
    }

    private void checkGap(Kind kind, long fromNs, long toNs, long longestNs) {
        if (openedNs > 0 && toNs - fromNs > longestNs && doubted.add(kind)) {
            Ticker row = nearest.get(kind);
            String interval = kind == Kind.FUNDING ? ", which is longer than its interval" : "";
            String what = kind == Kind.FUNDING ? "funding" : kind == Kind.MARK ? "mark price" : "index price";
            row.file.doubt(
                    row.row,
                    symbol + " has no " + what + " from " + time(Math.max(openedNs, fromNs)) + " to " + time(toNs)
                            + interval + ": do the files cover that time?");
        }
    }
}
