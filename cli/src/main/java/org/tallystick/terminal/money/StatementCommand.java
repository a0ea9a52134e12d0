package org.tallystick.terminal.money;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.base.Phrases;
import org.tallystick.client.clearing.StatementEntry;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.terminal.console.EngineTimeConverter;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.desk.AboutAccounts;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.PastEvents;
import org.tallystick.terminal.desk.ShardScope;
import org.tallystick.terminal.desk.Wording;
import org.tallystick.terminal.log.PurgedEventsOption;
import org.tallystick.terminal.money.StatementRows.Closing;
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
    private boolean hasHeader;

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
        Set<TransferKind> kinds = EnumSet.noneOf(TransferKind.class);
        kindWords.forEach(word -> kinds.add(Wording.value(TransferKind.class, "kind", word)));
        List<NameDirectory.Account> selected = accounts();
        accounts.clear();
        selected.forEach(account -> accounts.put(account.id(), account));
        StatementFilter filter = filter(kinds);
        PastEvents events =
                desk().pastEvents().with(backup.verified(connection().folder(), desk().exchange(), this::warn));
        if (isCsv && !hasHeader) {
            hasHeader = true;
            out().println(CSV_HEADER + (shards() == null ? "" : ",shard"));
        }
        int most = Objects.requireNonNullElse(last, USUAL_ROWS);
        StatementReader reader = new StatementReader(
                desk(), events, selected, () -> new StatementRows(filter, most, desk().eventSeq()), err());
        if (isJson()) {
            reader.countAll();
        } else if (needsAllRows()) {
            reader.writeAll(this::csv, out()::println);
        }
        reader.read();
        if (reader.rows.lacksClosings && !isCsv) {
            warn("liquidations and expiries in delisted instruments are left out; their payments are listed");
        }
        return answer(reader, events);
    }

    private int answer(StatementReader reader, PastEvents events) {
        StatementRows found = reader.rows;
        JsonFields json = new JsonFields();
        if (isCsv) {
            sayAll(found.rows().stream().map(this::csv).toList());
        } else if (isJson()) {
            json.put(
                            "entries",
                            found.rows().stream()
                                    .map(row -> row.json(owner(row.account())))
                                    .toList())
                    .put("earlierEntries", found.earlierRows)
                    .put("liquidations", closingsJson(found, false))
                    .put("expiries", closingsJson(found, true))
                    .put(
                            "debts",
                            found.debts().stream()
                                    .map(it -> it.addTo(json(accounts.get(it.accountId()))))
                                    .toList());
        } else {
            printTable(found, reader.areAllCounted);
        }
        if (reader.keptSeq > 1 && fromNs <= found.firstTimeNs && (needsAllRows() || found.earlierRows == 0)) {
            json.put("keptFromSeq", reader.keptSeq);
            String gap = "The statement is incomplete: it has no movements from before event " + reader.keptSeq
                    + ", because " + Objects.requireNonNullElse(events.whyShort(), "the feed process keeps none") + ".";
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

    private StatementFilter filter(Set<TransferKind> kinds) {
        int assetId = assetSymbol == null ? 0 : directory().asset(assetSymbol).id();
        int instrumentId = symbol == null || statedId() != 0
                ? statedId()
                : directory().instrument(symbol).id();
        return new StatementFilter(kinds, assetId, instrumentId, fromNs, toNs);
    }

    /** The JSON states how many earlier rows there are. */
    private boolean needsAllRows() {
        return isJson() || isCsv && last == null;
    }

    private List<JsonFields> closingsJson(StatementRows found, boolean ofExpiry) {
        return found.closings().stream()
                .filter(it -> it.notice().closed().isExpiry() == ofExpiry)
                .map(this::json)
                .toList();
    }

    private NameDirectory.Account accountOf(Closing closing) {
        return accounts.get(closing.notice().closed().accountId());
    }

    private static Instant second(long timeNs) {
        return Instant.ofEpochSecond(Math.floorDiv(timeNs, TimeUnit.SECONDS.toNanos(1)));
    }

    private void printTable(StatementRows found, boolean areAllCounted) {
        TextTable table = new TextTable("time", "account", "asset", "kind", "amount", "balance", "cause");
        for (StatementRow row : found.rows()) {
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
        if (found.earlierRows > 0 && last == null) {
            warn((areAllCounted ? Phrases.count(found.earlierRows, "earlier row") : "earlier rows")
                    + " left out; see --last and --csv");
        }
        print(table, "no movements", "time", "account", "asset", "kind", "cause");
        Map<Long, String> notes = new TreeMap<>();
        found.closings()
                .forEach(it -> notes.put(
                        it.seq(), second(it.timeNs()) + " " + it.notice().line(label(accountOf(it)), it.instrument())));
        found.debts()
                .forEach(it ->
                        notes.put(it.seq(), second(it.timeNs()) + " " + it.line(label(accounts.get(it.accountId())))));
        notes.values().forEach(this::print);
    }

    private JsonFields json(Closing it) {
        return it.notice()
                .addTo(
                        json(accountOf(it))
                                .put("seq", it.seq())
                                .put("time", EngineTime.text(it.timeNs()))
                                .put("kind", it.notice().closed().cause()),
                        it.instrument());
    }

    private String csv(StatementRow row) {
        return row.csv(owner(row.account())) + (shards() == null ? "" : "," + desk().shard());
    }
}
