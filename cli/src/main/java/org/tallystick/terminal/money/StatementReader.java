package org.tallystick.terminal.money;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.flow.SortedRows;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.OwnPast;
import org.tallystick.terminal.desk.PastEvents;
import org.tallystick.terminal.desk.TerminalSession;

/**
 * Reads the events of a statement, from the participants' histories at a feed process or from the event stream. For the newest rows
 * it reads from the present back, in growing parts, and each event once.
 */
final class StatementReader {
    /** Asking a feed process for one participant costs about as much as reading so many events of the stream. */
    private static final long EVENTS_A_VIEW = 50_000;

    StatementRows rows;

    /** The first event that could be read. */
    long keptSeq = 1;

    /** Whether the count of earlier rows is complete. */
    boolean areAllCounted = true;

    private final TerminalSession desk;
    private final PastEvents events;
    private final List<NameDirectory.Account> accounts;
    private final Map<Integer, List<NameDirectory.Account>> byOwner;
    private final Supplier<StatementRows> newRows;
    private final PrintWriter err;
    private boolean readsAll;

    /** Null where the rows are kept. */
    private Function<StatementRow, String> format;

    private Consumer<String> lines;
    private Consumer<StatementRow> sink;

    StatementReader(
            TerminalSession desk,
            PastEvents events,
            List<NameDirectory.Account> accounts,
            Supplier<StatementRows> newRows,
            PrintWriter err) {
        this.desk = desk;
        this.events = events;
        this.accounts = accounts;
        this.newRows = newRows;
        this.err = err;
        byOwner = accounts.stream()
                .collect(Collectors.groupingBy(
                        NameDirectory.Account::participantId, LinkedHashMap::new, Collectors.toList()));
        rows = newRows.get();
    }

    /** Reads the whole past, and so counts all earlier rows. */
    void countAll() {
        readsAll = true;
    }

    /** Writes all rows as lines, the oldest first, and keeps none. */
    void writeAll(Function<StatementRow, String> asLine, Consumer<String> out) {
        readsAll = true;
        format = asLine;
        lines = out;
        sink = row -> out.accept(asLine.apply(row));
    }

    /** From one participant's history at a feed process, unless the event stream reaches further back. */
    void read() throws IOException {
        List<Integer> owners = List.copyOf(byOwner.keySet());
        long kept = owners.size() == 1 ? desk.past().firstKept(owners.get(0)) : 0;
        long oldest = kept == 1 ? 0 : events.oldest();
        if (kept > 0 && (oldest == 0 || kept <= oldest)) {
            keptSeq = kept;
            readView(owners.get(0));
        } else if (desk.isThroughGateway() && owners.size() > 1) {
            desk.past().requireWhole(owners);
            readViews();
        } else if (oldest == 0) {
            try (MarketFeed feed = new MarketFeed()) {
                desk.read(feed.tap(whole(feed)), err);
                checkSeen(feed, accounts);
            }
        } else if (oldest == 1 && readsAll) {
            readAll();
        } else if (oldest > 1 && hasWholeViews()) {
            readViews();
        } else {
            readStream(oldest);
        }
    }

    private boolean hasWholeViews() {
        return byOwner.keySet().stream().allMatch(owner -> desk.past().firstKept(owner) == 1);
    }

    private StatementRows.Part whole(MarketFeed feed) {
        return rows.part(feed, accounts, 1, Long.MAX_VALUE, sink);
    }

    private void readAll() {
        try (MarketFeed feed = new MarketFeed()) {
            events.readAll(feed.tap(whole(feed)), err);
        }
    }

    private void startOver() {
        rows = newRows.get();
        areAllCounted = true;
    }

    private void readViews() throws IOException {
        try (SortedRows<RankedLine> sorted = RankedLine.sorter()) {
            if (sink != null) {
                sink = row -> new RankedLine(row.rank(), format.apply(row)).addTo(sorted);
            }
            byOwner.keySet().forEach(this::readView);
            for (RankedLine line = sorted.next(); line != null; line = sorted.next()) {
                lines.accept(line.text());
            }
        }
    }

    private void readView(int owner) {
        MarketFeed view = new MarketFeed().viewOf(owner);
        try (view) {
            desk.read(view, err);
        }
        checkSeen(view, byOwner.get(owner));
        Parts parts = new Parts(
                view, byOwner.get(owner), (from, to, part) -> desk.past().read(view, owner, from, to, part, err));
        if (readsAll) {
            parts.readAll();
        } else {
            areAllCounted &= desk.past().readBack(view, owner, keptSeq, parts::readBackTo) == keptSeq;
        }
    }

    private void readStream(long oldestSeq) throws IOException {
        keptSeq = oldestSeq;
        try (MarketFeed present = new MarketFeed()) {
            desk.read(present, err);
            Parts parts = new Parts(present, accounts, events::read);
            if (readsAll) {
                parts.readAll();
                return;
            }
            // Where the movements are rare, the views skip what the stream would have to read.
            long mostEvents = EVENTS_A_VIEW * byOwner.size();
            long fromSeq = events.readBack(
                    oldestSeq, seq -> parts.readBackTo(seq) || desk.eventSeq() - seq >= mostEvents && hasWholeViews());
            areAllCounted = fromSeq == oldestSeq;
            if (!areAllCounted && !parts.isDone) {
                startOver();
                readViews();
            }
        }
        if (rows.lacksClosings && oldestSeq == 1) {
            // Only the first events have the parameters of a derivative that is no longer listed.
            startOver();
            readAll();
        }
    }

    private static void checkSeen(MarketFeed feed, List<NameDirectory.Account> wanted) {
        if (!wanted.stream().allMatch(account -> OwnPast.has(feed, account))) {
            throw new CommandFailure(
                    RejectReason.MISSING_ROLE,
                    "The statement of another participant needs a key with the role view. Name your own with --participant.");
        }
    }

    /** Delivers the events from one number up to another. */
    @FunctionalInterface
    private interface Source {
        void read(long fromSeq, long toSeq, StatementRows.Part part);
    }

    /** The parts of one source, which end where a feed stands. */
    private final class Parts {
        private final MarketFeed present;
        private final List<NameDirectory.Account> wanted;
        private final Source source;
        private boolean isDone;

        /** The last event of the next part. */
        private long toSeq;

        Parts(MarketFeed present, List<NameDirectory.Account> wanted, Source source) {
            this.present = present;
            this.wanted = wanted;
            this.source = source;
            toSeq = present.seq();
        }

        private StatementRows.Part read(long fromSeq, Consumer<StatementRow> rowSink) {
            StatementRows.Part part = rows.part(present, wanted, fromSeq, toSeq, rowSink);
            source.read(fromSeq, toSeq, part);
            return part;
        }

        /** Returns whether that is far enough. */
        boolean readBackTo(long fromSeq) {
            StatementRows.Part part = read(fromSeq, null);
            part.end();
            toSeq = fromSeq - 1;
            // Assets are never removed, so an exchange without any has moved no money.
            isDone = part.isEarlyEnough()
                    || keptSeq == 1 && present.ledger().assets().isEmpty();
            return isDone;
        }

        void readAll() {
            if (sink == null) {
                readBackTo(keptSeq);
                return;
            }
            if (keptSeq > 1) {
                // A balance includes the hold, so the holds at the begin must be known before the first row is written.
                read(keptSeq, row -> {}).end();
            }
            read(keptSeq, sink);
        }
    }
}
