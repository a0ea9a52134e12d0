package org.tallystick.terminal.money;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.base.Phrases;
import org.tallystick.client.EventHandler;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.clearing.StatementEntry;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.events.DebtChangedDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Topic;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.flow.SortedRows;
import org.tallystick.terminal.console.EngineTimeConverter;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.desk.AboutAccounts;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.LiquidationNotice;
import org.tallystick.terminal.desk.OwnPast;
import org.tallystick.terminal.desk.PastEvents;
import org.tallystick.terminal.desk.ShardScope;
import org.tallystick.terminal.desk.Wording;
import org.tallystick.terminal.log.PurgedEventsOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally account statement}. */
@Command(
        name = "statement",
        description = {
            "Lists the movements of money in accounts, oldest first.",
            "Liquidations, deleveraging, expiries and debts follow, except in CSV.",
            "Purged movements come from a backup or a feed process. If any may be missing, it exits with 1.",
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
                            + " refund, debt, hold or release. Default: all but the last two, which leave the balance as it is.")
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

    @Option(names = "--allow-incomplete", description = "Exit with 0 even if purged movements may be missing.")
    private boolean allowsIncomplete;

    @Mixin
    private PurgedEventsOption backup;

    private final Map<Integer, NameDirectory.Account> accounts = new HashMap<>();
    private final Map<List<Integer>, BigDecimal> holds = new HashMap<>();
    private final Queue<StatementRow> newest = new PriorityQueue<>(Comparator.comparingLong(StatementRow::rank));
    private final Map<Integer, String> delisted = new HashMap<>();
    /** By their events, which may be read twice. */
    private final NavigableMap<Long, Closing> closings = new TreeMap<>();

    private final NavigableMap<Long, DebtRow> debts = new TreeMap<>();

    private Predicate<StatementEntry> isWanted;
    private Predicate<DebtRow> isDebtWanted;
    private Predicate<Closing> isClosingWanted;
    private long earlierRows;
    private boolean hasHeader;
    private boolean lacksClosings;
    private boolean areAllCounted = true;
    private PastEvents events;
    private Consumer<StatementRow> csvRows;

    /** The first event that could be read, and the time of the first that was. */
    private long keptSeq;

    private long keptNs;

    /** A liquidation, deleveraging or expiry, which need not move money. */
    private record Closing(long seq, long timeNs, LiquidationNotice notice, ClearedInstrument instrument) {}

    @Override
    protected ShardScope scope() {
        return ShardScope.ofSymbolOr(statedId() == 0 ? symbol : null, ShardScope.LIST);
    }

    private int statedId() {
        return symbol == null ? 0 : FieldKind.INSTRUMENT.idIn(symbol);
    }

    @Override
    protected int run() throws IOException {
        check(!isCsv || !isJson(), "--csv and --json cannot be combined");
        check(
                last == null || last > 0 && last <= MOST_ROWS,
                "--last " + last + ": expected 1 to " + MOST_ROWS + "; --csv writes all rows");
        List<TransferKind> kinds = kindWords.stream()
                .map(word -> Wording.value(TransferKind.class, "kind", word))
                .toList();
        accounts.clear();
        closings.clear();
        debts.clear();
        delisted.clear();
        lacksClosings = false;
        clearRows();
        accounts().forEach(account -> accounts.put(account.id(), account));
        select(kinds);
        events = desk().pastEvents().with(backup.verified(connection().folder(), desk().exchange(), this::warn));
        csvRows = row -> out().println(csv(row));
        keptSeq = 1;
        keptNs = Long.MAX_VALUE;
        if (isCsv && !hasHeader) {
            hasHeader = true;
            out().println(CSV_HEADER + (shards() == null ? "" : ",shard"));
        }
        readEvents();
        return answer(newest.stream()
                .sorted(Comparator.comparingLong(StatementRow::rank))
                .toList());
    }

    private int answer(List<StatementRow> rows) {
        JsonFields json = new JsonFields();
        if (isCsv) {
            sayAll(rows.stream().map(this::csv).toList());
        } else if (isJson()) {
            json.put(
                            "entries",
                            rows.stream()
                                    .map(row -> row.json(owner(row.account())))
                                    .toList())
                    .put("earlierEntries", earlierRows)
                    .put("liquidations", closingsJson(false))
                    .put("expiries", closingsJson(true))
                    .put(
                            "debts",
                            shownDebts()
                                    .map(it -> it.addTo(json(accounts.get(it.accountId()))))
                                    .toList());
        } else {
            printTable(rows);
        }
        if (keptSeq > 1 && fromNs <= keptNs && (needsAllRows() || earlierRows == 0)) {
            json.put("keptFromSeq", keptSeq);
            String gap = "The statement is incomplete: it has no movements from before event " + keptSeq + ", because "
                    + Objects.requireNonNullElse(events.whyShort(), "the feed process keeps none") + ".";
            if (!allowsIncomplete) {
                return fail(
                        json,
                        new CommandFailure(
                                "HISTORY_NOT_KEPT",
                                ExitCodes.FAILED,
                                gap
                                        + " Name a backup with --backup DIR, give a later --from, or add --allow-incomplete."));
            }
            warn(gap);
        }
        return isJson() ? print(json) : ExitCodes.DONE;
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
        isClosingWanted = it -> (kinds.isEmpty()
                        || kinds.contains(
                                it.notice.closed().isExpiry() ? TransferKind.SETTLEMENT : TransferKind.CLOSE_OUT))
                && isAbout.test(it.instrument.quote(), it.instrument.id())
                && isInTime.test(it.timeNs);
        isDebtWanted = it -> accounts.containsKey(it.accountId())
                && (kinds.isEmpty() || kinds.contains(TransferKind.DEBT))
                && isAbout.test(it.asset(), it.instrumentId())
                && isInTime.test(it.timeNs());
    }

    /** From one participant's history at a feed process, unless the event stream reaches further back. */
    private void readEvents() throws IOException {
        List<Integer> owners = accounts.values().stream()
                .map(NameDirectory.Account::participantId)
                .distinct()
                .toList();
        long kept = owners.size() == 1 ? desk().past().firstKept(owners.get(0)) : 0;
        long oldest = kept == 1 ? 0 : events.oldest();
        if (kept > 0 && (oldest == 0 || kept <= oldest)) {
            readFeed(() -> new MarketFeed().startAt(kept).viewOf(owners.get(0)), kept);
        } else if (desk().isThroughGateway() && owners.size() > 1) {
            desk().past().requireWhole(owners);
            readViews(owners);
        } else if (oldest == 0) {
            readFeed(MarketFeed::new, 1);
        } else if (oldest == 1 && needsAllRows()) {
            readAll();
        } else if (oldest > 1 && owners.stream().allMatch(owner -> desk().past().firstKept(owner) == 1)) {
            readViews(owners);
        } else {
            readStream(oldest);
            if (lacksClosings && oldest == 1) {
                // Only the first events have the parameters of a derivative that is no longer listed.
                lacksClosings = false;
                clearRows();
                areAllCounted = true;
                readAll();
            }
        }
        if (lacksClosings) {
            warn("liquidations and expiries in delisted instruments are left out; their payments are listed");
        }
    }

    /** The JSON states how many earlier rows there are. */
    private boolean needsAllRows() {
        return isJson() || isCsv && last == null;
    }

    private void readAll() {
        try (MarketFeed feed = new MarketFeed()) {
            events.readAll(feed.tap(new Movements(feed, entry -> take(entry, feed.names()))), err());
        }
    }

    /** A feed process has a history for each participant. All must end with the same event. */
    private void readViews(List<Integer> owners) throws IOException {
        try (SortedRows<RankedLine> lines = RankedLine.sorter()) {
            csvRows = row -> new RankedLine(row.rank(), csv(row)).addTo(lines);
            for (int owner : owners) {
                try (MarketFeed feed = new MarketFeed().viewOf(owner)) {
                    feed.tap(new Movements(feed, entry -> {
                        if (entry.seq() <= desk().eventSeq()
                                && accounts.get(entry.accountId()).participantId() == owner) {
                            take(entry, feed.names());
                        }
                    }));
                    desk().read(feed, err());
                }
            }
            for (RankedLine line = lines.next(); line != null; line = lines.next()) {
                out().println(line.text());
            }
        }
    }

    private void readFeed(Supplier<MarketFeed> feeds, long firstSeq) {
        if (firstSeq > 1) {
            keptSeq = firstSeq;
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
                fromSeq = events.readBack(oldestSeq, first -> {
                    readStream(present, first);
                    return earlierRows > 0;
                });
            }
            areAllCounted = fromSeq == oldestSeq;
            keptSeq = oldestSeq;
        }
    }

    private void readStream(MarketFeed present, long fromSeq) {
        clearRows();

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
            // The names in a view's past have no time.
            keptNs = timeNs == 0 ? keptNs : Math.min(keptNs, timeNs);
        }

        @Override
        public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
            if (templateId == TransferBookedDecoder.TEMPLATE_ID) {
                transfer.wrapAndApplyHeader(buffer, offset, header);
                StatementEntry.of(transfer, feed.ledger().asset(transfer.assetId()), seq, timeNs).stream()
                        .filter(entry -> accounts.containsKey(entry.accountId()))
                        .forEach(entries);
            } else if (templateId == DebtChangedDecoder.TEMPLATE_ID) {
                DebtChangedDecoder event = new DebtChangedDecoder().wrapAndApplyHeader(buffer, offset, header);
                DebtRow row = DebtRow.of(seq, timeNs, event, feed.ledger().asset(event.assetId()));
                if (isDebtWanted.test(row)) {
                    keepNewest(debts, seq, row);
                }
            }
            LiquidationNotice notice = LiquidationNotice.of(templateId, buffer, offset);
            if (notice != null && accounts.containsKey(notice.closed().accountId())) {
                take(new Closing(
                        seq,
                        timeNs,
                        notice,
                        feed.ledger().instrument(notice.closed().instrumentId())));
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
        StatementRow row = new StatementRow(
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
            csvRows.accept(row);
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
            keepNewest(closings, closing.seq, closing);
        }
    }

    private <T> void keepNewest(NavigableMap<Long, T> bySeq, long seq, T value) {
        bySeq.put(seq, value);
        if (bySeq.size() > Objects.requireNonNullElse(last, USUAL_ROWS)) {
            bySeq.pollFirstEntry();
        }
    }

    private boolean isCoveredByRows(long timeNs) {
        return earlierRows == 0 || timeNs >= newest.element().entry().timeNs();
    }

    private Stream<Closing> shownClosings() {
        return closings.values().stream().filter(it -> isCoveredByRows(it.timeNs));
    }

    private Stream<DebtRow> shownDebts() {
        return debts.values().stream().filter(it -> isCoveredByRows(it.timeNs()));
    }

    private List<JsonFields> closingsJson(boolean ofExpiry) {
        return shownClosings()
                .filter(it -> it.notice.closed().isExpiry() == ofExpiry)
                .map(this::json)
                .toList();
    }

    private NameDirectory.Account accountOf(Closing closing) {
        return accounts.get(closing.notice.closed().accountId());
    }

    private static Instant second(long timeNs) {
        return Instant.ofEpochSecond(Math.floorDiv(timeNs, TimeUnit.SECONDS.toNanos(1)));
    }

    private void printTable(List<StatementRow> rows) {
        TextTable table = new TextTable("time", "account", "asset", "kind", "amount", "balance", "cause");
        for (StatementRow row : rows) {
            StatementEntry entry = row.entry();
            table.row(
                    second(entry.timeNs()),
                    label(row.account()),
                    entry.asset().symbol(),
                    Phrases.word(entry.kind()),
                    entry.amount(),
                    row.balance(),
                    row.cause());
        }
        if (earlierRows > 0 && last == null) {
            warn((areAllCounted ? Phrases.count(earlierRows, "earlier row") : "earlier rows")
                    + " left out; see --last and --csv");
        }
        print(table, "no movements", "time", "account", "asset", "kind", "cause");
        Map<Long, String> notes = new TreeMap<>();
        shownClosings()
                .forEach(it -> notes.put(
                        it.seq, second(it.timeNs) + " " + it.notice.line(label(accountOf(it)), it.instrument)));
        shownDebts()
                .forEach(it ->
                        notes.put(it.seq(), second(it.timeNs()) + " " + it.line(label(accounts.get(it.accountId())))));
        notes.values().forEach(this::print);
    }

    private JsonFields json(Closing it) {
        return it.notice.addTo(
                json(accountOf(it))
                        .put("seq", it.seq)
                        .put("time", EngineTime.text(it.timeNs))
                        .put("kind", it.notice.closed().cause()),
                it.instrument);
    }

    private String csv(StatementRow row) {
        return row.csv(owner(row.account())) + (shards() == null ? "" : "," + desk().shard());
    }
}
