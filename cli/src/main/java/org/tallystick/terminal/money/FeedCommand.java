package org.tallystick.terminal.money;

import java.io.CharConversionException;
import java.io.FileInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.base.Phrases;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.order.Listing;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.entry.ListedClearingDecoder;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.flow.NumberForm;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ShardScope;
import org.tallystick.terminal.desk.ShardSearch;
import org.tallystick.terminal.desk.Wording;
import org.tallystick.terminal.reference.OperatorRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tally money feed}. */
@Command(
        name = "feed",
        description = {
            "Sends index or mark prices from a file or a pipe, as the lines arrive.",
            "A line is SYMBOL,PRICE, or a price alone with --symbol. A line that is bad, ambiguous or held by the price guard"
                    + " is reported and skipped, and makes the exit code 1. A key needs the role money.",
            "Of the lines that are waiting, only each instrument's newest is sent. With a time column, none is sent that is older"
                    + " than the exchange's last."
        },
        footer = {
            "  tally money feed prices.csv",
            "  tally money feed - --symbol BTC-PERP --round",
            "  tally money feed history.csv --replay",
            "  tally money feed prices.csv --set mark,index"
        })
final class FeedCommand extends DeskCommand {
    private static final String STANDARD_INPUT = "-";
    private static final String MARK = "mark";
    private static final String INDEX = "index";

    /** About the square root of 1,000: a price that is this many times below the mark is nearer to it as thousands. */
    private static final BigDecimal HALF_WAY_TO_THOUSANDS = BigDecimal.valueOf(32);

    /** After a slower answer from the exchange, the input is read again before a price is sent. */
    private static final Duration PROMPT_ANSWER = Duration.ofMillis(500);

    /** A price that is lost for longer is not resent, but judged again. */
    private static final Duration MAX_DELAY = Duration.ofSeconds(1);

    /** Decimals that make an older Unix time are only decimals, as in 101,1234567890. */
    private static final Duration OLDEST_AFTER_COMMA = Duration.ofDays(3650);

    /** After these, no later line can succeed. */
    private static final List<RejectReason> FINAL_REFUSALS = List.of(
            RejectReason.NOT_AUTHORIZED,
            RejectReason.MISSING_ROLE,
            RejectReason.KEY_REVOKED,
            RejectReason.SITE_RETIRED);

    private final DeferredPrices deferred = new DeferredPrices(this::warn);
    private final LatePriceTimes lateTimes = LatePriceTimes.ofUser();

    @Parameters(paramLabel = "FILE", arity = "0..1", description = "Default: standard input, which is also -.")
    private String file = STANDARD_INPUT;

    @Option(names = "--symbol", paramLabel = "SYMBOL", description = "The instrument of lines that name none.")
    private String symbol;

    @Option(
            names = "--set",
            paramLabel = "WHAT",
            split = ",",
            description = "index, mark, or both with a comma; default: index.")
    private List<String> targets = List.of(INDEX);

    @Option(names = "--round", description = "Take the nearest tick for a price that is off the tick.")
    private boolean rounds;

    @Option(names = "--decimal-point", description = "A point is always the decimal mark, so 64.000 is 64.")
    private boolean hasDecimalPoint;

    @Option(names = "--decimal-comma", description = "A comma is always the decimal mark, so 64.000 is 64000.")
    private boolean hasDecimalComma;

    @Option(
            names = "--funding-every",
            paramLabel = "INTERVAL",
            description =
                    "Start computed funding of the perpetuals that were fed, at each multiple of this time since 1970 in UTC."
                            + " Prefer the exchange's own schedule: 'tally money funding-terms'.")
    private Duration fundingInterval;

    @Option(
            names = "--max-age",
            paramLabel = "INTERVAL",
            description = "Skip a price whose time is older; default: the instrument's maximum price age, or none.")
    private Duration maxAge;

    @Option(
            names = "--time-column",
            paramLabel = "COLUMN",
            description = "The heading or number of the column with the time of a price, or none;"
                    + " default: a heading like time or date, else a column with Unix time or a time of day.")
    private String timeColumn;

    @Option(
            names = "--time-zone",
            paramLabel = "ZONE",
            description = "Of times that state none, like Asia/Tokyo; default: UTC or this machine's.")
    private ZoneId zone;

    @Option(
            names = "--replay",
            description = "Ignore times, and send every line in order. Old prices can liquidate positions.")
    private boolean isReplay;

    private LatestPrices latest;
    private final Set<String> remarks = new HashSet<>();
    private boolean hasWarnedOfLateTimes;
    private final Map<String, Tradable> instruments = new HashMap<>();
    private final Set<Tradable> perpetuals = new LinkedHashSet<>();
    private long sent;
    private long rounded;
    private long badLines;
    private long heldPrices;
    private long fundings;
    private long refusedFundings;
    private long lastLine;

    /** Bad lines without a price or an instrument. Only a header that follows shows that they were titles. */
    private long possibleTitles;

    private boolean hasHeader;
    private boolean hasUnsplitLines;

    /** Null until two numbers were read as a price and a time. Asking about each line would slow a backlog down. */
    private List<String> listedSymbols;

    /** An exchange that is always slow must still get prices. */
    private long lastAnswerNs;

    @Override
    protected ShardScope scope() {
        return ShardScope.ofSymbolOr(symbol, ShardScope.one(ShardSearch::any));
    }

    @Override
    protected int run() throws IOException {
        targets.forEach(each -> Wording.valueName(List.of(INDEX, MARK), "price to set", each));
        check(!STANDARD_INPUT.equals(file) || !isInShell(), "A shell reads standard input itself: name a file");
        check(fundingInterval == null || fundingInterval.toSeconds() > 0, "--funding-every: expected 1s or more");
        check(!hasDecimalPoint || !hasDecimalComma, "Give --decimal-point or --decimal-comma, not both");
        check(!isReplay || maxAge == null, "Give --replay or --max-age, not both");
        check(
                !TimeColumns.NONE.equalsIgnoreCase(timeColumn) || maxAge == null,
                "Give --time-column none or --max-age, not both");
        List<ZoneId> zones = zone == null ? List.of(ZoneOffset.UTC, ZoneId.systemDefault()) : List.of(zone);
        TimeColumns times = new TimeColumns(timeColumn, new PriceTimes(InstantSource.system(), zones), isReplay);
        latest = new LatestPrices(InstantSource.system(), maxAge, this::warn);
        NumberForm form = hasDecimalPoint ? NumberForm.POINT : hasDecimalComma ? NumberForm.COMMA : NumberForm.UNKNOWN;
        Path path = STANDARD_INPUT.equals(file) ? null : Path.of(file);
        if (path != null && (!Files.isReadable(path) || Files.isDirectory(path))) {
            throw new IOException(file + ": no file that can be read");
        }
        if (symbol != null) {
            instrument(symbol);
        }
        try (PriceLines lines = path == null
                ? new PriceLines(() -> System.in, true, form, times)
                : new PriceLines(() -> new FileInputStream(file), !Files.isRegularFile(path), form, times)) {
            feed(lines);
        } catch (CharConversionException e) {
            return end(new CommandFailure(RejectReason.BAD_VALUE, file + " " + e.getMessage() + "."));
        } catch (CommandFailure e) {
            if (lastLine > 0) {
                warn("the price feed ends; the last line that it " + (latest.isEmpty() ? "finished" : "read") + " is "
                        + lastLine);
            }
            return end(e);
        }
        if (badLines == 0 && !latest.unserved().isEmpty()) {
            return end(
                    new CommandFailure(
                            RejectReason.STALE_PRICE,
                            "The input has no current price of " + String.join(", ", latest.unserved())
                                    + ". Check the source and --time-zone. --max-age accepts older prices, and --replay sends them all."));
        }
        if (sent + badLines == 0) {
            return end(new CommandFailure(RejectReason.BAD_VALUE, "The input has no price."));
        }
        if (heldPrices > 0) {
            return end(new CommandFailure(
                    RejectReason.PRICE_JUMP,
                    "The price guard rejected " + Phrases.count(heldPrices, "price")
                            + ": see the lines above. 'tally instrument list' shows what is still held."));
        }
        return end(
                badLines + refusedFundings == 0
                        ? null
                        : new CommandFailure(
                                RejectReason.BAD_VALUE, "Not all lines were accepted: see the lines above."));
    }

    private void feed(PriceLines lines) throws IOException {
        long period = fundingPeriod();
        while (!lines.isOver() || !latest.isEmpty() || !deferred.isEmpty()) {
            deferred.takeDue().forEach(this::take);
            // A replay skips nothing, so it stops reading.
            PriceLine line = isReplay && !deferred.isEmpty() ? null : lines.poll();
            boolean isBusy = line != null;
            if (line != null) {
                take(line);
                lastLine = line.number();
            } else if (lines.isDrained() || lines.isOver()) {
                isBusy = sendLatest(lines.isOver());
                latest.reportIfDue();
            }
            if (fundingPeriod() > period) {
                period = fundingPeriod();
                perpetuals.forEach(this::fund);
            }
            desk().idle(isBusy ? 1 : 0);
        }
    }

    /** The age is judged after the exchange has answered, because that may take a whole outage. */
    private boolean sendLatest(boolean isInputOver) {
        LatestPrices.Waiting price = latest.next(isInputOver);
        if (price == null) {
            return false;
        }
        long askedNs = System.nanoTime();
        Tradable instrument = instrument(price.line());
        Optional<ListedClearingDecoder> state = clearing(instrument);
        long promptNs = PROMPT_ANSWER.toNanos() + 2 * lastAnswerNs;
        lastAnswerNs = System.nanoTime() - askedNs;
        Duration maxPriceAge = state.map(ListedClearingDecoder::maxPriceAgeMs)
                .filter(ms -> ms > 0)
                .map(Duration::ofMillis)
                .orElse(null);
        long anchorNs = anchorNs(state);
        boolean isLateWithoutLimit = maxPriceAge == null && latest.isLate(price.line());
        Instant acceptedAt = isLateWithoutLimit
                ? state.map(it -> timeOfLastPrice(instrument, it)).orElse(null)
                : Instant.EPOCH.plusNanos(anchorNs);
        if (lastAnswerNs <= promptNs && latest.release(price, maxPriceAge, acceptedAt)) {
            long sentBefore = sent;
            String problem = refusalOf(() -> send(instrument, price.line()));
            if (problem != null) {
                badLines++;
                warn("line " + price.line().number() + ": " + problem);
            } else if (isLateWithoutLimit && sent > sentBefore) {
                keepTime(instrument, anchorNs, price.line().time().instant());
            }
        }
        return true;
    }

    private static long anchorNs(Optional<ListedClearingDecoder> state) {
        return state.map(ListedClearingDecoder::anchorTime).orElse(ListedClearingDecoder.anchorTimeNullValue());
    }

    /** Null before the first index price: the mark price that has to precede an index does not supersede the index. */
    private Instant timeOfLastPrice(Tradable instrument, ListedClearingDecoder state) {
        return !isSet(MARK) && state.indexPrice() == ListedClearingDecoder.indexPriceNullValue()
                ? null
                : lateTimes
                        .find(instrument.id(), state.anchorTime())
                        .orElse(Instant.EPOCH.plusNanos(state.anchorTime()));
    }

    private void keepTime(Tradable instrument, long previousNs, Instant time) {
        long acceptedNs = anchorNs(clearing(instrument));
        try {
            if (acceptedNs != ListedClearingDecoder.anchorTimeNullValue()) {
                lateTimes.replace(instrument.id(), previousNs, acceptedNs, time);
            }
        } catch (IOException e) {
            if (!hasWarnedOfLateTimes && maxAge == null) {
                hasWarnedOfLateTimes = true;
                warn("cannot write to " + lateTimes.folder() + ", so the next run skips prices from before now."
                        + " Set XDG_STATE_HOME, or give --max-age.");
            }
        }
    }

    /** Empty where it is not cleared, or was delisted. The rejection of its price then says so. */
    private Optional<ListedClearingDecoder> clearing(Tradable instrument) {
        Listing listing = desk().session().listing().begin(ListKind.CLEARING).instrument(instrument.id());
        return desk().ask(listing::requestPage).all(ListedClearingDecoder::new).stream()
                .findFirst();
    }

    /** Periods follow the clock and not the start, so that a feed that is started again keeps the times. */
    private long fundingPeriod() {
        return fundingInterval == null ? 0 : System.currentTimeMillis() / fundingInterval.toMillis();
    }

    private void take(PriceLine line) {
        String problem = line.problem();
        PriceLine asRow = line.kind() == PriceLine.Kind.TITLE && line.otherReading() != null
                ? settledByMark(line.otherReading())
                : null;
        if (line.kind() == PriceLine.Kind.ROW) {
            problem = takeRow(settledByMark(isTimeAndPrice(line) ? line.timedReading() : line));
            badLines += problem == null ? 0 : 1;
        } else if (asRow != null && whyUnusable(asRow) == null) {
            problem = isNearMark(asRow)
                    ? takeRow(asRow)
                    : "It is above the header, so it may be a title or a price: begin it with #, or move it down.";
            badLines += problem == null ? 0 : 1;
        } else if (line.kind() == PriceLine.Kind.HEADER && !hasHeader) {
            hasHeader = true;
            if (sent == 0 && possibleTitles > 0) {
                badLines -= possibleTitles;
                warn("line " + line.number()
                        + " is the header, so what is above it counts as titles, not as bad lines");
            }
        }
        if (problem != null) {
            warn("line " + line.number() + ": " + problem);
        }
    }

    /** Whether two numbers are a price and Unix time, rather than a symbol and a price, or one price with a comma. */
    private boolean isTimeAndPrice(PriceLine line) {
        PriceLine timed = line.timedReading();
        if (timed == null || symbol == null) {
            return false;
        }
        boolean isSettled = listedSymbols != null;
        boolean isListed = (!isSettled || listedSymbols.contains(line.symbol())) && whyNoInstrument(line) == null;
        if (isListed && !isFarAboveMark(line) || !isSettled && isOnePrice(line.otherReading(), timed)) {
            return false;
        }
        if (!isSettled) {
            turnTo(symbol);
            listedSymbols =
                    directory().instruments().stream().map(Tradable::symbol).toList();
        }
        return true;
    }

    /** Whether the comma of a line like 1700000000,5 or 101,1798886016 is a decimal mark. */
    private boolean isOnePrice(PriceLine unsplit, PriceLine timed) {
        if (unsplit == null || unsplit.price() == null) {
            return false;
        }
        if (hasUnsplitLines
                || timed.price() == null
                || isFarBelowMark(instrument(timed), timed.price()) && !isFarAboveMark(unsplit)) {
            return true;
        }
        Instant now = Instant.now();
        boolean isTimeOdd = timed.time() != null
                && (timed.time().instant().isBefore(now.minus(OLDEST_AFTER_COMMA))
                        || timed.time().instant().isAfter(now.plus(Duration.ofDays(1))));
        return isNearMark(unsplit) && (isTimeOdd || !isNearMark(timed));
    }

    /** Takes the candidate between half and twice the mark price. They differ by a factor of 1,000, so at most one is. */
    private PriceLine settledByMark(PriceLine line) {
        if (line.candidates().isEmpty() || whyNoInstrument(line) != null) {
            return line;
        }
        return mark(instrument(line))
                .flatMap(mark -> line.candidates().stream()
                        .filter(price -> price.subtract(mark).abs().compareTo(price.min(mark)) <= 0)
                        .findFirst())
                .map(line::withPrice)
                .orElse(line);
    }

    /** Why the row was not sent, or null. */
    private String takeRow(PriceLine line) {
        String problem = whyUnusable(line);
        if (problem == null) {
            remarkOnce(line, line.remark());
            return isReplay ? refusalOf(() -> send(instrument(line), line)) : offer(line);
        }
        PriceLine unsplit = line.otherReading();
        if (unsplit != null
                && refusalOf(() -> instrument(line)) != null
                && whyUnusable(unsplit) == null
                && isNearMark(unsplit)) {
            hasUnsplitLines = true;
            if (line.timedReading() != null) {
                remarkOnce(
                        line,
                        "Its comma is taken as a decimal mark. If a field is Unix time, give its number with --time-column.");
            }
            return takeRow(unsplit);
        }
        possibleTitles++;
        if (line.timedReading() != null && symbol == null) {
            return problem + " If it has Unix time and a price, give --symbol.";
        }
        return unsplit == null ? problem : problem + " If the comma is a decimal mark, give --decimal-comma.";
    }

    private void remarkOnce(PriceLine line, String remark) {
        if (remark != null && remarks.add(remark)) {
            warn("line " + line.number() + ": " + remark);
        }
    }

    private String offer(PriceLine line) {
        if (line.time() == null) {
            if (maxAge != null) {
                remarkOnce(
                        line,
                        "It has no time, so --max-age does not apply. --time-column names the column of the time.");
            }
        } else if (line.time().instant() == null) {
            remarkOnce(line, "Its time is blank or a counter, so the last line counts as the present.");
        }
        return latest.offer(instrument(line).symbol(), line);
    }

    private String whyUnusable(PriceLine line) {
        return line.price() == null ? line.problem() : whyNoInstrument(line);
    }

    private String whyNoInstrument(PriceLine line) {
        return line.symbol() == null && symbol == null
                ? "It names no instrument: write SYMBOL,PRICE, or give --symbol."
                : refusalOf(() -> instrument(line));
    }

    private Tradable instrument(PriceLine line) {
        return instrument(line.symbol() == null ? symbol : line.symbol());
    }

    private Tradable instrument(String name) {
        turnTo(name);
        return instruments.computeIfAbsent(name, directory()::instrument);
    }

    private void send(Tradable instrument, PriceLine line) {
        if (deferred.replace(instrument.symbol(), line)) {
            return;
        }
        try {
            sendNow(instrument, line);
        } catch (CommandFailure e) {
            if (!e.is(RejectReason.SITE_CLOSED)) {
                throw e;
            }
            deferred.add(instrument.symbol(), line);
        }
    }

    /** The mark comes first, because an index needs one. */
    private void sendNow(Tradable instrument, PriceLine line) {
        BigDecimal price = line.price();
        if (line.problem() != null && isFarBelowMark(instrument, price)) {
            throw new CommandFailure(RejectReason.BAD_VALUE, line.problem());
        }
        BigDecimal tick = BigDecimal.valueOf(instrument.tickSize(), instrument.priceDecimals());
        BigDecimal onTick =
                rounds ? price.divide(tick, 0, RoundingMode.HALF_EVEN).multiply(tick) : price;
        boolean setsIndex = isSet(INDEX) && (!isSet(MARK) || desk().hasSolvency() || isPerpetual(instrument));
        Duration delay = isReplay ? null : MAX_DELAY;
        if (isSet(MARK)
                        && !request("MarkRequest", instrument, onTick)
                                .sendWithin(delay, desk(), "The mark is unchanged.")
                || setsIndex
                        && !request("IndexRequest", instrument, onTick)
                                .sendWithin(
                                        delay,
                                        desk(),
                                        isSet(MARK) ? "Only the mark was set." : "The index is unchanged.")) {
            latest.offer(instrument.symbol(), line);
            return;
        }
        if (isPerpetual(instrument)) {
            perpetuals.add(instrument);
        }
        latest.sent(instrument.symbol(), Instant.EPOCH.plusNanos(desk().timeNs()));
        sent++;
        rounded += onTick.compareTo(price) == 0 ? 0 : 1;
    }

    private boolean isFarBelowMark(Tradable instrument, BigDecimal price) {
        return mark(instrument)
                .filter(mark -> price.multiply(HALF_WAY_TO_THOUSANDS).compareTo(mark) < 0)
                .isPresent();
    }

    private boolean isFarAboveMark(PriceLine line) {
        return line.price() != null
                && mark(instrument(line))
                        .filter(mark -> mark.multiply(HALF_WAY_TO_THOUSANDS).compareTo(line.price()) < 0)
                        .isPresent();
    }

    /** Within a tenth. Else {@code 701,5} may as well be the price of a mistyped instrument. */
    private boolean isNearMark(PriceLine line) {
        return mark(instrument(line))
                .filter(mark -> line.price().subtract(mark).abs().compareTo(mark.movePointLeft(1)) <= 0)
                .isPresent();
    }

    private Optional<BigDecimal> mark(Tradable instrument) {
        return Optional.ofNullable(directory().cleared().get(instrument.id())).map(ClearedInstrument::mark);
    }

    private boolean isSet(String target) {
        return targets.stream().anyMatch(target::equalsIgnoreCase);
    }

    private boolean isPerpetual(Tradable instrument) {
        return directory().cleared(instrument.id()).terms().kind() == ClearingKind.PERPETUAL;
    }

    private static OperatorRequest request(String message, Tradable instrument, BigDecimal price) {
        return new OperatorRequest(message, instrument).set("price", price.toPlainString());
    }

    private void fund(Tradable perpetual) {
        String problem = refusalOf(() -> new OperatorRequest("FundingRequest", instrument(perpetual.symbol()))
                .send(desk(), "No funding of " + perpetual.symbol() + " this time."));
        if (problem == null) {
            fundings++;
        } else {
            refusedFundings++;
            warn(problem);
        }
    }

    /** Why a request was rejected, or null. What ends the feed is thrown. */
    private String refusalOf(Runnable request) {
        try {
            request.run();
            return null;
        } catch (CommandFailure e) {
            if (Stream.of(RejectReason.values()).noneMatch(e::is)
                    || FINAL_REFUSALS.stream().anyMatch(e::is)) {
                throw e;
            }
            heldPrices += e.is(RejectReason.PRICE_JUMP) ? 1 : 0;
            return messageOf(e).replaceAll("\n *", " ");
        }
    }

    private int end(CommandFailure failure) {
        latest.report();
        JsonFields summary = new JsonFields()
                .put("sent", sent)
                .put("rounded", rounded)
                .put("skipped", latest.skipped())
                .put("badLines", badLines)
                .put("heldPrices", heldPrices)
                .put("fundings", fundings)
                .put("refusedFundings", refusedFundings);
        if (!isJson()) {
            print(Phrases.count(sent, "price") + " sent" + (rounds ? ", " + rounded + " rounded" : "") + ", "
                    + (latest.skipped() == 0 ? "" : latest.skipped() + " skipped as old, ")
                    + Phrases.count(badLines, "bad line")
                    + (fundingInterval == null ? "" : ", " + Phrases.count(fundings, "funding")));
        }
        if (failure != null) {
            return fail(summary, failure);
        }
        return isJson() ? print(summary) : ExitCodes.DONE;
    }
}
