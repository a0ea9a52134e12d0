package org.tallystick.flow.report;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.schema.Name;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.LedgerAccount;

/** Lays out the page of a {@link ClearingReport}. Tables are exact, and charts are rounded. */
final class ClearingPage {
    private static final int MOST_DERIVATIVES = 8;
    private static final int MOST_ASSETS = 16;
    private static final int MOST_ACCOUNTS = 10;
    private static final int TICKS = 8;
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);
    private static final long[] ROUND_SECONDS = {1, 2, 5, 15, 30, 60, 120, 300, 900, 1800, 3600, 10_800, 21_600, 43_200
    };
    private static final List<LedgerAccount> INSIDE = List.of(
            LedgerAccount.CASH,
            LedgerAccount.HOLD,
            LedgerAccount.FEES,
            LedgerAccount.POOL,
            LedgerAccount.COMMON_POOL,
            LedgerAccount.SETTLEMENT);

    private final StringBuilder body = new StringBuilder();
    private final Names names;
    private final long endNs;

    ClearingPage(Names names, long endNs) {
        this.names = names;
        this.endNs = endNs;
    }

    String html(List<DerivativeHistory> derivatives, List<AssetBooks> assets) {
        List<DerivativeHistory> shown = derivatives.stream()
                .sorted(Comparator.comparingLong((DerivativeHistory each) -> -each.closeOuts)
                        .thenComparingInt(each -> each.instrumentId))
                .limit(MOST_DERIVATIVES)
                .toList();
        long unbalanced =
                assets.stream().filter(books -> difference(books).signum() != 0).count()
                        + derivatives.stream()
                                .filter(each -> !each.openInterest(1).equals(each.openInterest(-1)))
                                .count();
        paragraph(
                unbalanced == 0
                        ? "The ledger balances to the last unit, and each derivative's long positions equal"
                                + " its short ones."
                        : "THE LEDGER DOES NOT BALANCE in " + unbalanced + " of the assets and derivatives.");
        if (shown.size() < derivatives.size()) {
            paragraph("Of " + derivatives.size() + " derivatives, the page shows the " + shown.size()
                    + " with the most liquidations.");
        }
        shown.forEach(this::derivative);
        shown.stream().map(each -> each.books).distinct().forEach(this::accounts);
        books(assets);
        return Block.page("Clearing report", body.toString());
    }

    private void derivative(DerivativeHistory history) {
        Name instrument = names.instrument(history.instrumentId);
        int prices = instrument.priceDecimals();
        int quantities = instrument.qtyDecimals();
        heading(instrument.text());
        add(new Block.Table(List.of(
                List.of(
                        "runs",
                        "highest mark",
                        "lowest mark",
                        "last mark",
                        "liquidations",
                        "liquidation trades",
                        "liquidation account's position",
                        "all longs",
                        "all shorts"),
                List.of(
                        exact(history.runs, 0),
                        exact(history.highestMark, prices),
                        exact(history.lowestMark, prices),
                        exact(history.lastMark, prices),
                        exact(history.closeOuts, 0),
                        exact(history.houseTrades, 0),
                        exact(history.housePosition.toBigInteger(), quantities),
                        exact(history.openInterest(1), quantities),
                        exact(history.openInterest(-1), quantities)))));
        String asset = names.symbol(history.books.assetId);
        int amounts = decimals(history.books);
        add(new Block.Table(List.of(
                List.of(
                        "liquidated lots",
                        "traded by the liquidation account",
                        "deleveraged lots",
                        "haircuts",
                        "budget spent"),
                List.of(
                        exact(history.liquidatedLots.sum.toBigInteger(), 0),
                        exact(history.tradedLots.sum.toBigInteger(), 0),
                        exact(history.deleveragedLots.sum.toBigInteger(), 0),
                        exact(history.haircuts.sum.toBigInteger(), amounts),
                        exact(history.spent.sum.toBigInteger(), amounts)))));
        plots(history, instrument, asset, amounts);
        whoPaid(history, asset, amounts);
    }

    private void plots(DerivativeHistory history, Name instrument, String asset, int amounts) {
        long fromNs = history.firstRunNs;
        new Plot("Mark", instrument.priceDecimals(), fromNs)
                .steps("mark", history.mark)
                .steps("index", history.index)
                .withoutZero()
                .draw();
        new Plot("Liquidations in each settlement cycle", 0, fromNs)
                .spikes("positions liquidated", history.closeOutsOfRun)
                .draw();
        new Plot("Lots so far", 0, fromNs)
                .steps("liquidated", history.liquidatedLots.series)
                .steps("traded by the liquidation account", history.tradedLots.series)
                .steps("deleveraged", history.deleveragedLots.series)
                .draw();
        new Plot("Position of the liquidation account", instrument.qtyDecimals(), fromNs)
                .steps("liquidation account", history.house)
                .draw();
        new Plot("Insurance funds, in " + asset, amounts, fromNs)
                .steps("fund of " + instrument.text(), history.pool)
                .steps("common fund", history.books.commonPool)
                .draw();
        new Plot("Paid so far beside the losers, in " + asset, amounts, fromNs)
                .steps("by the insurance fund", history.fromPool.series)
                .steps("by the common fund", history.fromCommonPool.series)
                .steps("by haircuts of winners", history.haircuts.series)
                .steps("collateral forfeited to the insurance fund", history.forfeited.series)
                .draw();
    }

    private void whoPaid(DerivativeHistory history, String asset, int decimals) {
        add(new Block.Heading("Who paid"));
        BiFunction<String, ExactNumber, List<String>> row =
                (what, sum) -> List.of(what, exact(sum.toBigInteger(), decimals));
        add(new Block.Table(List.of(
                List.of("in all runs", asset),
                row.apply("losers paid", history.collected),
                row.apply("+ the insurance fund paid", history.fromPool.sum),
                row.apply("+ the common fund paid", history.fromCommonPool.sum),
                row.apply("+ winners gave up (haircuts)", history.haircuts.sum),
                row.apply("− left over, to the insurance fund", history.surplus),
                row.apply("= winners were due", history.due),
                row.apply(
                        "collateral that liquidated accounts forfeited to the insurance fund, after refunds",
                        history.forfeited.sum),
                row.apply("losses that losers could not pay", history.unpaid))));
        if (history.repaid.signum() > 0) {
            paragraph("Losers later repaid " + exact(history.repaid.toBigInteger(), decimals)
                    + " to the insurance fund.");
        }
    }

    private void accounts(AssetBooks books) {
        heading("Accounts, in " + names.symbol(books.assetId));
        most("Paid most: losses less gains, and forfeited collateral", books, AssetBooks.Payments::paid);
        most("Lost most to haircuts", books, payments -> payments.haircuts.toBigInteger());
    }

    private void most(String title, AssetBooks books, Function<AssetBooks.Payments, BigInteger> figure) {
        int decimals = decimals(books);
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("account", "settlement losses", "forfeited", "paid in all", "haircuts", "liquidations"));
        Comparator<Integer> byFigure = Comparator.comparing(id -> figure.apply(books.paymentsOf(id)));
        books.payments.keySet().stream()
                .filter(id -> figure.apply(books.paymentsOf(id)).signum() > 0)
                .sorted(byFigure.reversed().thenComparing(Comparator.naturalOrder()))
                .limit(MOST_ACCOUNTS)
                .forEach(id -> {
                    AssetBooks.Payments payments = books.paymentsOf(id);
                    rows.add(List.of(
                            names.ownedAccount(id),
                            exact(payments.lost.toBigInteger(), decimals),
                            exact(payments.forfeited.toBigInteger(), decimals),
                            exact(payments.paid(), decimals),
                            exact(payments.haircuts.toBigInteger(), decimals),
                            exact(payments.closeOuts, 0)));
                });
        add(new Block.Heading(title));
        if (rows.size() > 1) {
            add(new Block.Table(rows));
        } else {
            paragraph("No account.");
        }
    }

    private void books(List<AssetBooks> assets) {
        heading("The ledger");
        paragraph(
                "What came in and went out is added up from the amounts of all transfers. The balances are the last that the"
                        + " exchange stated. The difference is what came in, less all other columns.");
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of(
                "asset",
                "came in",
                "went out",
                "cash",
                "holds",
                "fees",
                "funds",
                "common fund",
                "settlement",
                "difference"));
        assets.stream()
                .sorted(Comparator.comparing(
                                (AssetBooks books) -> difference(books).signum() == 0)
                        .thenComparing(books -> names.symbol(books.assetId)))
                .limit(MOST_ASSETS)
                .forEach(books -> {
                    List<String> row = new ArrayList<>(List.of(names.symbol(books.assetId)));
                    row.add(exact(books.cameIn.toBigInteger(), decimals(books)));
                    row.add(exact(books.wentOut.toBigInteger(), decimals(books)));
                    INSIDE.forEach(ledger -> row.add(exact(books.total(ledger), decimals(books))));
                    row.add(exact(difference(books), decimals(books)));
                    rows.add(row);
                });
        add(new Block.Table(rows));
        if (assets.size() > MOST_ASSETS) {
            paragraph("Assets that were checked and are not shown: " + (assets.size() - MOST_ASSETS) + ".");
        }
    }

    private static BigInteger difference(AssetBooks books) {
        BigInteger net = books.cameIn.toBigInteger().subtract(books.wentOut.toBigInteger());
        return INSIDE.stream().map(books::total).reduce(net, BigInteger::subtract);
    }

    private int decimals(AssetBooks books) {
        return names.instrument(books.assetId).qtyDecimals();
    }

    private static String exact(long units, int decimals) {
        return exact(BigInteger.valueOf(units), decimals);
    }

    private static String exact(BigInteger units, int decimals) {
        return String.format(Locale.ROOT, "%,." + decimals + "f", new BigDecimal(units, decimals));
    }

    private void heading(String text) {
        body.append("<h2>").append(Block.escaped(text)).append("</h2>\n");
    }

    private void paragraph(String text) {
        body.append("<p>").append(Block.escaped(text)).append("</p>\n");
    }

    private void add(Block block) {
        body.append(block.html());
    }

    /** A chart over the time from a derivative's first run to the last event. */
    private final class Plot {
        private static final int LABEL_DIGITS = 9;
        private static final int LONGEST_LABEL = 11;

        private final Chart chart;
        private final long fromNs;

        Plot(String title, int decimals, long fromNs) {
            this.fromNs = fromNs;
            chart = new Chart(title, units -> label(units, decimals), false).over(0, endNs - fromNs);
            long spanNs = endNs - fromNs;
            long stepNs = tickStepNs(spanNs / TICKS);
            String pattern = stepNs >= DAY_NS
                    ? "yyyy-MM-dd"
                    : spanNs >= DAY_NS ? "MM-dd HH:mm" : stepNs >= SECOND_NS ? "HH:mm:ss" : "ss.SSSSSSSSS";
            DateTimeFormatter format =
                    DateTimeFormatter.ofPattern(pattern, Locale.ROOT).withZone(ZoneOffset.UTC);
            long firstNs = Math.floorMod(-fromNs, stepNs);
            // A label at the very end would be cut off.
            for (long offsetNs = firstNs; offsetNs >= 0 && offsetNs <= spanNs - spanNs / 30; offsetNs += stepNs) {
                chart.tick(
                        offsetNs,
                        format.format(Instant.ofEpochSecond(0, fromNs + offsetNs))
                                + (offsetNs == firstNs ? " UTC" : ""));
            }
        }

        /** The first round length of time that is at least so long. */
        private static long tickStepNs(long leastNs) {
            if (leastNs > DAY_NS) {
                return (leastNs / DAY_NS + 1) * DAY_NS;
            }
            LongStream belowASecond = LongStream.iterate(1, ns -> ns < SECOND_NS, ns -> ns * 10)
                    .flatMap(ns -> LongStream.of(ns, 2 * ns, 5 * ns));
            return LongStream.concat(belowASecond, LongStream.of(ROUND_SECONDS).map(seconds -> seconds * SECOND_NS))
                    .filter(ns -> ns >= leastNs)
                    .findFirst()
                    .orElse(DAY_NS);
        }

        /** Short enough for the space beside the axis. */
        private static String label(double units, int decimals) {
            BigDecimal value = BigDecimal.valueOf(units)
                    .round(new MathContext(LABEL_DIGITS))
                    .movePointLeft(decimals)
                    .stripTrailingZeros();
            String plain = String.format(Locale.ROOT, "%,." + Math.max(0, value.scale()) + "f", value);
            return plain.length() <= LONGEST_LABEL ? plain : value.toString();
        }

        Plot withoutZero() {
            chart.withoutZero();
            return this;
        }

        /** Each figure holds until the next. */
        Plot steps(String name, Series series) {
            List<Series.Point> points = series.points();
            for (int i = 0; i < points.size(); i++) {
                long untilNs = i + 1 < points.size() ? points.get(i + 1).timeNs() : endNs;
                chart.point(
                        name,
                        Math.max(0, points.get(i).timeNs() - fromNs),
                        points.get(i).value());
                chart.point(name, Math.max(0, untilNs - fromNs), points.get(i).value());
            }
            return this;
        }

        /** Each figure belongs to its instant alone. */
        Plot spikes(String name, Series series) {
            for (Series.Point point : series.points()) {
                for (double value : new double[] {0, point.value(), 0}) {
                    chart.point(name, point.timeNs() - fromNs, value);
                }
            }
            return this;
        }

        void draw() {
            if (!chart.isEmpty()) {
                body.append(chart.svg());
            }
        }
    }
}
