package org.tallystick.terminal.money;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.client.EventHandler;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.clearing.StatementEntry;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.schema.CsvText;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Topic;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.terminal.console.EngineTimeConverter;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.desk.AboutAccounts;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.LiquidationNews;
import org.tallystick.terminal.desk.OwnPast;
import org.tallystick.terminal.desk.PastEvents;
import org.tallystick.terminal.desk.ReportFormatter;
import org.tallystick.terminal.desk.ShardScope;
import org.tallystick.terminal.desk.TerminalSession;
import org.tallystick.terminal.desk.Wording;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally account statement}. */
@Command(
        name = "statement",
        description = {
            "Lists the movements of money in accounts, oldest first.",
            "Liquidations and deleveraging follow, except in CSV.",
            "A key needs the role trade or read, and view for the accounts of other participants."
        },
        footer = {
            "  tally account statement --as ALICE",
            "  tally account statement --asset USD --kind fee,rebate --last 10",
            "  tally account statement --from 2030-01-01T00:00:00Z --csv"
        })
public final class StatementCommand extends AboutAccounts {
    private static final int USUAL_ROWS = 100;
    private static final int MOST_ROWS = 100_000;
    private static final String CSV_HEADER =
            "seq,time,participant,account,asset,kind,amount,balance,cash,symbol,cause_id,other_account";

    @Option(names = "--asset", paramLabel = "ASSET", description = "Only this asset.")
    private String assetSymbol;

    @Option(
            names = "--symbol",
            paramLabel = "SYMBOL",
            description =
                    "Only what this instrument caused. Name a delisted one as instrument:ID; --json shows the ids.")
    private String symbol;

    @Option(
            names = "--kind",
            paramLabel = "KIND",
            split = ",",
            description =
                    "Only these: deposit, withdrawal, transfer, trade, fee, rebate, bust, settlement, funding, close-out,"
                            + " hold or release. Default: all but the last two, which leave the balance as it is.")
    private List<String> kindWords = new ArrayList<>();

    @Option(
            names = "--from",
            paramLabel = "TIME",
            converter = EngineTimeConverter.class,
            description = "Only from this time on.")
    private long fromNs = Long.MIN_VALUE;

    @Option(
            names = "--to",
            paramLabel = "TIME",
            converter = EngineTimeConverter.class,
            description = "Only before this time.")
    private long toNs = Long.MAX_VALUE;

    @Option(names = "--last", paramLabel = "N", description = "Only the newest rows; default: 100, and all with --csv.")
    private Integer last;

    @Option(names = "--csv", description = "Write CSV.")
    private boolean isCsv;

    private final Map<Integer, NameDirectory.Account> accounts = new HashMap<>();
    private final Map<List<Integer>, BigDecimal> holds = new HashMap<>();
    private final Deque<Row> newest = new ArrayDeque<>();
    private final Map<Integer, String> delisted = new HashMap<>();
    /** By their events, which may be read twice. */
    private final NavigableMap<Long, Closing> closings = new TreeMap<>();

    private Predicate<StatementEntry> isWanted;
    private Predicate<Closing> isClosingWanted;
    private long earlierRows;
    private boolean hasHeader;
    private boolean lacksClosings;
    private boolean areAllCounted = true;

    /** A liquidation or deleveraging, which need not move money. */
    private record Closing(long seq, long timeNs, LiquidationNews news, ClearedInstrument instrument) {}

    /** An entry with the account's balance after it. The names are null where it has no instrument or other account. */
    private record Row(
            StatementEntry entry,
            NameDirectory.Account account,
            BigDecimal balance,
            String symbol,
            String otherAccount) {
        String causeId() {
            return switch (entry.kind()) {
                case HOLD, RELEASE, TRADE, FEE, REBATE, BUST -> ReportFormatter.number(entry.causeId());
                default -> entry.causeId() == Long.MIN_VALUE ? null : Long.toString(entry.causeId());
            };
        }

        String cause() {
            String cause = switch (entry.kind()) {
                case HOLD, RELEASE -> "order ";
                case TRADE, FEE, REBATE, BUST -> "trade ";
                default -> "reference ";
            };
            return Stream.of(
                            symbol,
                            otherAccount == null
                                    ? null
                                    : (entry.amount().signum() < 0 ? "to " : "from ") + otherAccount,
                            causeId() == null ? null : cause + causeId())
                    .filter(Objects::nonNull)
                    .collect(Collectors.joining(", "));
        }
    }

    @Override
    protected ShardScope scope() {
        return ShardScope.ofSymbolOr(statedId() == 0 ? symbol : null, ShardScope.LIST);
    }

    private int statedId() {
        return symbol == null ? 0 : FieldKind.INSTRUMENT.idIn(symbol);
    }

    @Override
    protected int run() {
        check(!isCsv || !isJson(), "--csv and --json cannot be combined");
        check(
                last == null || last > 0 && last <= MOST_ROWS,
                "--last " + last + ": expected 1 to " + MOST_ROWS + "; --csv writes all rows");
        List<TransferKind> kinds = kindWords.stream()
                .map(word -> Wording.value(TransferKind.class, "kind", word))
                .toList();
        accounts.clear();
        closings.clear();
        delisted.clear();
        lacksClosings = false;
        clearRows();
        accounts().forEach(account -> accounts.put(account.id(), account));
        desk().requireRules(TerminalSession.CLEARING_RULES);
        select(kinds);
        if (isCsv && !hasHeader) {
            hasHeader = true;
            out().println(CSV_HEADER + (shards() == null ? "" : ",shard"));
        }
        readEvents();
        if (isCsv) {
            sayAll(newest.stream().map(this::csv).toList());
            return ExitCodes.DONE;
        }
        return isJson()
                ? print(new JsonFields()
                        .put("entries", newest.stream().map(this::json).toList())
                        .put("earlierEntries", earlierRows)
                        .put("liquidations", shownClosings().map(this::json).toList()))
                : printTable();
    }

    private void clearRows() {
        holds.clear();
        newest.clear();
        earlierRows = 0;
    }

    private void select(List<TransferKind> kinds) {
        int assetId = assetSymbol == null ? 0 : directory().asset(assetSymbol).id();
        int instrumentId = symbol == null || statedId() != 0
                ? statedId()
                : directory().instrument(symbol).id();
        BiPredicate<Asset, Integer> isAbout = (asset, instrument) ->
                (assetId == 0 || asset.id() == assetId) && (instrumentId == 0 || instrument == instrumentId);
        LongPredicate isInTime = timeNs -> timeNs >= fromNs && timeNs < toNs;
        isWanted = entry -> (kinds.isEmpty() ? !entry.isHold() : kinds.contains(entry.kind()))
                && isAbout.test(entry.asset(), entry.instrumentId())
                && isInTime.test(entry.timeNs());
        isClosingWanted = it -> (kinds.isEmpty() || kinds.contains(TransferKind.CLOSE_OUT))
                && isAbout.test(it.instrument.quote(), it.instrument.id())
                && isInTime.test(it.timeNs);
    }

    /** From one participant's history at a feed process, unless the event stream reaches further back. */
    private void readEvents() {
        List<Integer> owners = accounts.values().stream()
                .map(NameDirectory.Account::participantId)
                .distinct()
                .toList();
        long kept = owners.size() == 1 ? desk().past().firstKept(owners.get(0)) : 0;
        long oldest = kept == 1 ? 0 : desk().pastEvents().oldest();
        if (kept > 0 && (oldest == 0 || kept <= oldest)) {
            readFeed(() -> new MarketFeed().startAt(kept).viewOf(owners.get(0)), kept);
        } else if (oldest == 0 || oldest == 1 && needsAllRows()) {
            readFeed(MarketFeed::new, 1);
        } else {
            readStream(oldest);
            if (lacksClosings && oldest == 1) {
                // Only the first events have the terms of a derivative that is no longer listed.
                lacksClosings = false;
                clearRows();
                areAllCounted = true;
                readFeed(MarketFeed::new, 1);
            }
        }
        if (lacksClosings) {
            warn("liquidations in delisted instruments are left out; their payments are listed");
        }
    }

    /** JSON tells how many earlier rows there are. */
    private boolean needsAllRows() {
        return isJson() || isCsv && last == null;
    }

    private void readFeed(Supplier<MarketFeed> feeds, long firstSeq) {
        if (firstSeq > 1) {
            warn("the feed process keeps no movements from before event " + firstSeq);
            try (MarketFeed feed = feeds.get()) {
                desk().read(feed.tap(new Movements(feed, this::undoHold)), err());
                desk().read(feed, feed::isCaughtUp);
                addPresentHolds(feed);
            }
        }
        try (MarketFeed feed = feeds.get()) {
            desk().read(feed.tap(new Movements(feed, entry -> take(entry, feed.names()))), err());
            checkSeen(feed);
        }
    }

    private void readStream(long oldestSeq) {
        try (MarketFeed present = new MarketFeed()) {
            desk().read(present, err());

            long fromSeq = oldestSeq;
            if (needsAllRows()) {
                readStream(present, fromSeq);
            } else {
                fromSeq = desk().pastEvents().readBack(oldestSeq, first -> {
                    readStream(present, first);
                    return earlierRows > 0;
                });
            }
            areAllCounted = fromSeq == oldestSeq;
            if (areAllCounted && oldestSeq > 1) {
                warn("the movements before event " + oldestSeq + " were purged");
            }
        }
    }

    private void readStream(MarketFeed present, long fromSeq) {
        clearRows();
        PastEvents events = desk().pastEvents();
        delisted.putAll(events.delisted(fromSeq, present.seq()));
        if (fromSeq > 1) {
            events.read(fromSeq, present.seq(), Topic.MONEY, new Movements(present, this::undoHold));
            addPresentHolds(present);
        }
        events.read(fromSeq, present.seq(), Topic.MONEY, new Movements(present, entry -> take(entry, present.names())));
    }

    /** A balance includes the hold. Without the first movements, that is the present hold less the later ones. */
    private void undoHold(StatementEntry entry) {
        holds.merge(holdOf(entry), entry.isHold() ? entry.amount() : BigDecimal.ZERO, BigDecimal::add);
    }

    private void addPresentHolds(MarketFeed feed) {
        holds.replaceAll((key, undone) ->
                undone.add(feed.ledger().balance(key.get(0), key.get(1)).hold()));
    }

    /** Makes the entries of the wanted accounts. The feed knows the assets. */
    private final class Movements implements EventHandler {
        private final TransferBookedDecoder transfer = new TransferBookedDecoder();
        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private final MarketFeed feed;
        private final Consumer<StatementEntry> entries;
        private long timeNs;

        Movements(MarketFeed feed, Consumer<StatementEntry> entries) {
            this.feed = feed;
            this.entries = entries;
        }

        @Override
        public void onBegin(FrameHeaderDecoder frame) {
            timeNs = frame.engineTime();
        }

        @Override
        public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
            if (templateId == TransferBookedDecoder.TEMPLATE_ID) {
                transfer.wrapAndApplyHeader(buffer, offset, header);
                StatementEntry.of(transfer, feed.ledger().asset(transfer.assetId()), seq, timeNs).stream()
                        .filter(entry -> accounts.containsKey(entry.accountId()))
                        .forEach(entries);
            }
            LiquidationNews news = LiquidationNews.of(templateId, buffer, offset);
            if (news != null && accounts.containsKey(news.closed().accountId())) {
                take(new Closing(
                        seq,
                        timeNs,
                        news,
                        feed.ledger().instrument(news.closed().instrumentId())));
            }
        }
    }

    private void checkSeen(MarketFeed feed) {
        if (!accounts.values().stream().allMatch(account -> OwnPast.has(feed, account))) {
            throw new CommandFailure(
                    RejectReason.MISSING_ROLE,
                    "The statement of another participant needs a key with the role view. Name your own with --participant.");
        }
    }

    private static List<Integer> holdOf(StatementEntry entry) {
        return List.of(entry.accountId(), entry.asset().id());
    }

    private void take(StatementEntry entry, Names names) {
        BigDecimal hold =
                holds.merge(holdOf(entry), entry.isHold() ? entry.amount().negate() : BigDecimal.ZERO, BigDecimal::add);
        if (!isWanted.test(entry)) {
            return;
        }
        Row row = new Row(
                entry,
                accounts.get(entry.accountId()),
                entry.cash().add(hold),
                entry.instrumentId() == 0
                        ? null
                        : delisted.getOrDefault(entry.instrumentId(), names.symbol(entry.instrumentId())),
                entry.otherAccountId() == 0
                        ? null
                        : new NameDirectory.Account(
                                        entry.otherAccountId(), 0, names.accountName(entry.otherAccountId()))
                                .label());
        if (isCsv && last == null) {
            out().println(csv(row));
            return;
        }
        newest.add(row);
        if (newest.size() > Objects.requireNonNullElse(last, USUAL_ROWS)) {
            newest.remove();
            earlierRows++;
        }
    }

    private void take(Closing closing) {
        if (closing.instrument == null) {
            lacksClosings = !isCsv;
        } else if (isClosingWanted.test(closing)) {
            closings.put(closing.seq, closing);
            if (closings.size() > Objects.requireNonNullElse(last, USUAL_ROWS)) {
                closings.pollFirstEntry();
            }
        }
    }

    /** Those of the time that the rows cover. */
    private Stream<Closing> shownClosings() {
        return closings.values().stream()
                .filter(it ->
                        earlierRows == 0 || it.timeNs >= newest.element().entry.timeNs());
    }

    private NameDirectory.Account accountOf(Closing closing) {
        return accounts.get(closing.news.closed().accountId());
    }

    private static Instant second(long timeNs) {
        return Instant.ofEpochSecond(Math.floorDiv(timeNs, TimeUnit.SECONDS.toNanos(1)));
    }

    private int printTable() {
        TextTable table = new TextTable("time", "account", "asset", "kind", "amount", "balance", "cause");
        for (Row row : newest) {
            StatementEntry entry = row.entry;
            table.row(
                    second(entry.timeNs()),
                    label(row.account),
                    entry.asset().symbol(),
                    Wording.word(entry.kind()),
                    entry.amount(),
                    row.balance,
                    row.cause());
        }
        if (earlierRows > 0 && last == null) {
            warn((areAllCounted ? Wording.count(earlierRows, "earlier row") : "earlier rows")
                    + " left out; see --last and --csv");
        }
        print(table, "no movements", "time", "account", "asset", "kind", "cause");
        shownClosings()
                .forEach(it -> print(second(it.timeNs) + " " + it.news.line(label(accountOf(it)), it.instrument)));
        return ExitCodes.DONE;
    }

    private JsonFields json(Closing it) {
        return it.news.addTo(
                json(accountOf(it))
                        .put("seq", it.seq)
                        .put("time", EngineTime.text(it.timeNs))
                        .put("kind", it.news.closed().cause()),
                it.instrument);
    }

    private JsonFields json(Row row) {
        StatementEntry entry = row.entry;
        return json(row.account)
                .put("seq", entry.seq())
                .put("time", EngineTime.text(entry.timeNs()))
                .put("asset", entry.asset().symbol())
                .put("kind", entry.kind())
                .put("amount", entry.amount())
                .put("balance", row.balance)
                .put("cash", entry.cash())
                .put("symbol", row.symbol)
                .put("causeId", row.causeId())
                .put("otherAccount", row.otherAccount)
                .optional("instrumentId", entry.instrumentId() == 0 ? null : entry.instrumentId());
    }

    private String csv(Row row) {
        StatementEntry entry = row.entry;
        return String.join(
                        ",",
                        Long.toString(entry.seq()),
                        EngineTime.text(entry.timeNs()),
                        field(owner(row.account)),
                        field(row.account.name()),
                        field(entry.asset().symbol()),
                        entry.kind().name(),
                        entry.amount().toPlainString(),
                        row.balance.toPlainString(),
                        entry.cash().toPlainString(),
                        field(row.symbol),
                        Objects.requireNonNullElse(row.causeId(), ""),
                        field(row.otherAccount))
                + (shards() == null ? "" : "," + desk().shard());
    }

    private static String field(String text) {
        return text == null ? "" : CsvText.field(text);
    }
}
