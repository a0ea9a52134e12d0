package org.tallystick.flow.imports.crypto;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.codecs.DecimalText;
import org.tallystick.flow.CsvRows;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.RowDetail.Recorded;
import org.tallystick.flow.imports.ImportCounts;
import org.tallystick.flow.imports.JsonLines;
import org.tallystick.flow.imports.internal.SideFile;
import org.tallystick.flow.imports.internal.TableReader;

/** Tardis's {@code derivative_ticker}, a history of funding rates, or Binance's candles of mark or index prices. */
final class TickerTable extends TableReader implements Ticker.Source {
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);

    /** These pay on the hour, and their tickers do not say so. */
    private static final Set<String> HOURLY = Set.of("hyperliquid", "dydx", "dydx-v4");

    /** Tardis has Kraken's absolute rates until this time, and its relative ones since. */
    private static final long KRAKEN_RELATIVE_NS =
            TimeUnit.SECONDS.toNanos(Instant.parse("2022-09-29T00:00:00Z").getEpochSecond());

    /** The number that spreadsheets have for 1970-01-01. */
    private static final long FIRST_SPREADSHEET_DAY = 25_569;

    private static final int PERCENT_DECIMALS = 16;
    private static final Pattern LOCAL_TIME = Pattern.compile("[^:]*\\d:\\d\\d(:\\d\\d([.,]\\d*)?)?");

    /** Deribit's {@code interest_1h} within its raw row, as Python or JSON prints it. */
    private static final Pattern HOURLY_RATE =
            Pattern.compile("interest_1h['\"]+:\\h*['\"]*(-?\\d{1,9}(\\.\\d{1,30})?([eE]-?\\d\\d?)?)");

    /** The time comes first. Binance's older files have no header, and their columns in this order. */
    private enum Layout {
        HISTORY(
                "funding_time funding_rate",
                "funding_time funding_interval_hours funding_rate mark_price symbol funding_timestamp info"),
        CANDLES(
                "open_time open close close_time",
                "open_time open high low close volume close_time quote_volume count taker_buy_volume"
                        + " taker_buy_quote_volume ignore symbol"),
        TICKER(
                "timestamp",
                "timestamp exchange local_timestamp funding_timestamp funding_rate predicted_funding_rate"
                        + " open_interest last_price index_price mark_price symbol");

        final List<String> required;
        final List<String> columns;

        Layout(String required, String columns) {
            this.required = List.of(required.split(" "));
            this.columns = List.of(columns.split(" "));
        }
    }

    private final Set<Recorded.Kind> kinds;
    private final TickerFile.Options options;
    private final boolean hasHeader;
    private final boolean hasSymbol;

    /** Null unless the table is a history with a header. */
    private final FundingHeader history;

    private final SideFile file;
    private final SideFile.Rows offSchedule = new SideFile.Rows();
    private final SideFile.Rows absolute = new SideFile.Rows();
    private Layout layout;
    private long receivedNs;

    /** The second ticker of the current candle. */
    private Ticker closing;

    /** Opens a table; {@code kinds} says what the prices of candles are, and {@code history} may be null. */
    TickerTable(SideFile file, Set<Recorded.Kind> kinds, FundingHeader history, TickerFile.Options options)
            throws IOException {
        super(file.path);
        this.file = file;
        this.kinds = kinds;
        this.history = history;
        this.options = options;
        List<String> header = history != null
                ? history.columns()
                : CsvRows.headerOf(
                        file.path,
                        Stream.of(Layout.values())
                                .flatMap(each -> each.columns.stream())
                                .toList());
        layout = history != null
                ? Layout.HISTORY
                : Stream.of(Layout.values())
                        .filter(each -> header.stream().anyMatch(name -> CsvRows.isSameName(each.columns.get(0), name)))
                        .findFirst()
                        .orElse(Layout.TICKER);
        if (header.isEmpty()) {
            withoutHeader(this::bareColumns);
        } else {
            readHeader(names(), history == null ? layout.required : List.of());
        }

        rows.expectThreeDecimals();
        hasSymbol = !header.isEmpty() && rows.has(column("symbol"));
        hasHeader = !header.isEmpty();
    }

    private List<String> names() {
        return history == null ? layout.columns : history.columns();
    }

    private List<String> bareColumns(int fields) {
        layout = fields < column(Layout.HISTORY, "symbol") ? Layout.HISTORY : Layout.CANDLES;
        return layout.columns.subList(0, column(layout == Layout.HISTORY ? "mark_price" : "symbol"));
    }

    private static int column(Layout layout, String name) {
        return layout.columns.indexOf(name);
    }

    private int column(String name) {
        return column(layout, name);
    }

    @Override
    public Ticker next() throws FlowFormatException {
        Ticker ticker = closing;
        closing = null;
        if (ticker != null || !rows.next()) {
            return ticker;
        }
        if (layout == Layout.CANDLES) {
            closing = candle(Ticker.Edge.CLOSE, "close_time", "close");
            return candle(Ticker.Edge.OPEN, "open_time", "open");
        }
        return layout == Layout.TICKER ? forecast() : payment();
    }

    private Ticker at(int column) throws FlowFormatException {
        Ticker ticker = new Ticker();
        ticker.symbol = hasSymbol ? rows.text(column("symbol")) : null;
        ticker.timeNs = rows.time(column);
        if (ticker.timeNs <= 0) {
            throw rows.unexpected(column, "a time");
        }
        return ticker;
    }

    private Ticker candle(Ticker.Edge edge, String time, String price) throws FlowFormatException {
        Ticker ticker = at(column(time));
        ticker.edge = edge;
        ticker.mark = kinds.contains(Recorded.Kind.MARK) ? price(price) : null;
        ticker.index = kinds.contains(Recorded.Kind.INDEX) ? price(price) : null;
        return ticker;
    }

    private Ticker payment() throws FlowFormatException {
        Ticker ticker = at(0);
        if (ticker.timeNs < FIRST_SPREADSHEET_DAY * 3 && ticker.timeNs > FIRST_SPREADSHEET_DAY) {
            throw rows.unexpected(0, "a time, but a spreadsheet's number of a day: save the column as dates");
        }
        ticker.isCertain = history == null || history.isCertain();
        readRate(
                ticker, history != null && names().get(column("funding_rate")).contains("%") ? RateUnit.PERCENT : null);
        ticker.mark = hasHeader ? price("mark_price") : null;
        ticker.setFunding(
                ticker.isCertain ? 0 : rows.time(column("funding_timestamp")),
                rows.text(column("funding_interval_hours")));
        if (history != null) {
            readHourlyRate(ticker);
        }
        if (LOCAL_TIME.matcher(rows.text(0)).matches()) {
            placeInZone(ticker);
        }
        return ticker;
    }

    private void readHourlyRate(Ticker ticker) throws FlowFormatException {
        int column = column("info");
        Matcher inRow = HOURLY_RATE.matcher(rows.text(column));
        BigDecimal paid = inRow.find() ? new BigDecimal(inRow.group(1)) : null;
        if (names().get(column).endsWith("1h")) {
            paid = rows.number(column);
        }
        if (paid != null && !ticker.setHourlyRate(paid)) {
            throw rows.unexpected(column, Recorded.RATE_EXPECTED);
        }
    }

    /** A venue's page exports the time of the browser, so only the schedule can show that it is not UTC. */
    private void placeInZone(Ticker ticker) {
        ZoneId zone = history == null || history.zone() == null ? options.zone() : history.zone();
        if (zone != null) {
            LocalDateTime local = LocalDateTime.ofInstant(TimeSpan.time(ticker.timeNs), ZoneOffset.UTC);
            ticker.timeNs -=
                    TimeUnit.SECONDS.toNanos(zone.getRules().getOffset(local).getTotalSeconds());
        } else if (ticker.isPaid
                && ticker.intervalNs > HOUR_NS
                && options.rateHours() == 0
                && (ticker.timeNs + TickerFile.MAX_SLACK_NS) % ticker.intervalNs > 2 * TickerFile.MAX_SLACK_NS) {
            offSchedule.add(rows.row(), () -> "the time " + JsonLines.shown(rows.text(0)));
        }
    }

    private Ticker forecast() throws FlowFormatException {
        Ticker ticker = at(0);
        String exchange = rows.text(column("exchange"));
        if (hasSymbol && !exchange.isEmpty()) {
            ticker.symbol += options.books().suffix.of(exchange);
        }
        ticker.mark = price("mark_price");
        ticker.index = price("index_price");
        readRate(
                ticker, unitOfVenue(exchange.isEmpty() ? options.books().suffix.firstOr("") : exchange, ticker.timeNs));
        if (ticker.rate != null
                && ticker.unit == RateUnit.ABSOLUTE
                && options.rateUnit() == null
                && options.rateHours() == 0) {
            absolute.add(rows.row());
        }
        ticker.dueNs = rows.time(column("funding_timestamp"));
        if (ticker.dueNs <= 0 && HOURLY.contains(exchange.toLowerCase(Locale.ROOT))) {
            ticker.dueNs = (ticker.timeNs / HOUR_NS + 1) * HOUR_NS;
        }
        long beforeNs = receivedNs;
        receivedNs = rows.time(column("local_timestamp"));
        // Tardis writes rows as they arrive.
        ticker.slackNs = receivedNs > 0 && receivedNs >= beforeNs ? TickerFile.MAX_SLACK_NS : 0;
        return ticker;
    }

    private BigDecimal price(String name) throws FlowFormatException {
        BigDecimal price = rows.number(column(name));
        if (rows.isEmpty(column(name)) || price != null && price.signum() == 0) {
            return null;
        }
        if (!Recorded.isPrice(price)) {
            throw rows.unexpected(column(name), Recorded.PRICE_EXPECTED);
        }
        return price;
    }

    /** Tardis passes on each venue's own number. */
    private static RateUnit unitOfVenue(String venue, long timeNs) {
        if ("delta".equalsIgnoreCase(venue)) {
            return RateUnit.PERCENT;
        }
        return "cryptofacilities".equalsIgnoreCase(venue) && timeNs < KRAKEN_RELATIVE_NS ? RateUnit.ABSOLUTE : null;
    }

    /** A percent sign decides, else the user, else what is known of the file, which may be null. */
    private void readRate(Ticker ticker, RateUnit known) throws FlowFormatException {
        int column = column("funding_rate");
        boolean hasSign = !rows.isEmpty(column) && rows.buffer()[rows.end(column) - 1] == '%';
        BigDecimal stated = hasSign ? percentage(column) : rows.number(column);
        RateUnit unit = hasSign ? RateUnit.PERCENT : options.rateUnit() == null ? known : options.rateUnit();
        if (!ticker.setRate(stated, unit) && !(layout == Layout.TICKER && rows.isEmpty(column))) {
            throw rows.unexpected(column, Ticker.RATE_EXPECTED);
        }
    }

    private BigDecimal percentage(int column) {
        long number = rows.percentage(column, PERCENT_DECIMALS);
        return DecimalText.isNumber(number) ? BigDecimal.valueOf(number, PERCENT_DECIMALS) : null;
    }

    @Override
    public void addPassedOver(ImportCounts counts) {
        passed.columns(rows, names(), history == null ? List.of() : history.unused());
        passed.addTo(counts);
        file.doubt(
                offSchedule,
                " has no zone and is read as UTC, where fundings of that interval fall at other hours",
                "Give the zone of the file as --zone");
        file.doubt(
                absolute,
                "Kraken's rates of this time are amounts for one contract and hour, not for one funding",
                "Pay them for each hour with --rate-hours 1, or once at each funding time with --rate-unit absolute");
        String remark = "between the open and the close of a candle, the mark price follows the book";
        if (layout == Layout.CANDLES && kinds.contains(Recorded.Kind.MARK) && !counts.remarks.contains(remark)) {
            counts.remarks.add(remark);
        }
    }
}
