package org.tallystick.terminal.money;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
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
        Parts parts = new ViewParts(owner);
        if (readsAll) {
            parts.readAll();
        } else {
            areAllCounted &= desk.past().readBack(owner, keptSeq, parts) == keptSeq;
        }
    }

    private void readStream(long oldestSeq) throws IOException {
        keptSeq = oldestSeq;
        try (MarketFeed present = new MarketFeed()) {
            desk.read(present, err);
            Parts parts = new StreamParts(present);
            if (readsAll) {
                parts.readAll();
                return;
            }
            // Where the movements are rare, the views skip what the stream would have to read.
            long mostEvents = EVENTS_A_VIEW * byOwner.size();
            long fromSeq = events.readBack(
                    oldestSeq, seq -> parts.test(seq) || desk.eventSeq() - seq >= mostEvents && hasWholeViews());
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

    /** One source of events. As a predicate, it reads back to an event, and returns whether that is far enough. */
    private abstract class Parts implements LongPredicate {
        boolean isDone;

        /** The last event of the next part. */
        private long toSeq = Long.MAX_VALUE;

        /** The sink is null where the rows are kept; {@link Long#MAX_VALUE} stands for the present. */
        abstract StatementRows.Part read(long fromSeq, long lastSeq, Consumer<StatementRow> rowSink);

        /** The feed whose ledger is as at the end of the first part that was read. */
        abstract MarketFeed present();

        @Override
        public boolean test(long fromSeq) {
            StatementRows.Part part = read(fromSeq, toSeq, null);
            part.end(present().ledger());
            toSeq = fromSeq - 1;
            // Assets are never removed, so an exchange without any has moved no money.
            isDone = part.isEarlyEnough()
                    || keptSeq == 1 && present().ledger().assets().isEmpty();
            return isDone;
        }

        void readAll() {
            if (sink == null) {
                test(keptSeq);
                return;
            }
            if (keptSeq > 1) {
                // A balance includes the hold, so the holds at the begin must be known before the first row is written.
                read(keptSeq, Long.MAX_VALUE, row -> {}).end(present().ledger());
            }
            read(keptSeq, Long.MAX_VALUE, sink);
        }
    }

    private final class ViewParts extends Parts {
        private final int owner;
        private MarketFeed first;

        ViewParts(int owner) {
            this.owner = owner;
        }

        @Override
        StatementRows.Part read(long fromSeq, long lastSeq, Consumer<StatementRow> rowSink) {
            try (MarketFeed feed = new MarketFeed().startAt(fromSeq).viewOf(owner)) {
                StatementRows.Part part = rows.part(feed, byOwner.get(owner), fromSeq, lastSeq, rowSink);
                feed.tap(part);
                if (!readsAll) {
                    feed.dropCopy().subscribe(owner, part);
                }
                if (lastSeq == Long.MAX_VALUE) {
                    desk.read(feed, err);
                    desk.read(feed, feed::isCaughtUp);
                    checkSeen(feed, byOwner.get(owner));
                } else {
                    desk.past().connect(feed);
                    desk.read(feed, () -> feed.seq() > lastSeq);
                }
                first = first == null ? feed : first;
                return part;
            }
        }

        @Override
        MarketFeed present() {
            return first;
        }
    }

    private final class StreamParts extends Parts {
        private final MarketFeed feed;

        StreamParts(MarketFeed feed) {
            this.feed = feed;
        }

        @Override
        StatementRows.Part read(long fromSeq, long lastSeq, Consumer<StatementRow> rowSink) {
            long endSeq = Math.min(lastSeq, feed.seq());
            StatementRows.Part part = rows.part(feed, accounts, fromSeq, endSeq, rowSink);
            events.read(fromSeq, endSeq, part);
            return part;
        }

        @Override
        MarketFeed present() {
            return feed;
        }
    }
}
