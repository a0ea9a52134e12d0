package org.tallystick.archive.verify;

import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.tallystick.archive.replay.EventFrame;
import org.tallystick.archive.replay.LogReplay;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.source.Text;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MoneyHoldChangedDecoder;
import org.tallystick.codecs.events.RunSettledDecoder;
import org.tallystick.codecs.events.SiteStateChangedDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.Topic;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.node.storage.LogEntries;

/**
 * Balances the {@link Books} from the recorded events. Where earlier events are missing, or one has unbalanced the
 * ledger, it continues from the next snapshot.
 */
final class BooksCheck {
    static final String NAME = "books";

    final CheckRun run;

    private final NodeSource node;

    /** The snapshots that no frame has passed yet, the oldest first. */
    private final Deque<LogEntries.Snapshot> snapshots = new ArrayDeque<>();

    /** Null while the state is not known. */
    private Books books = new Books();

    private long nextSeq = 1;
    private long transfers;
    private long runs;
    private long uncheckedEvents;
    private long firstUncheckedSeq;

    BooksCheck(NodeSource node) {
        this.node = node;
        this.run = new CheckRun(node.name(), NAME);
        node.snapshots().forEach(snapshots::addFirst);
    }

    /** Takes a frame that is positioned before its first event. The place is asked for only if something is found. */
    void onFrame(EventFrame frame, Supplier<Finding.Place> place) {
        FrameHeaderDecoder header = frame.header();
        if (header.firstSeq() != nextSeq) {
            books = null;
        }
        nextSeq = header.firstSeq() + header.count();
        try {
            passSnapshots(header);
        } catch (Imbalance e) {
            fail("the snapshot before event %,d", header.firstSeq(), e, place);
        }
        if (books != null) {
            books.market.onFrame(frame);
        }
        while (frame.next()) {
            try {
                onEvent(frame);
            } catch (Imbalance e) {
                fail("event %,d, " + WireSchema.events().nameOf(frame.templateId()), frame.seq(), e, place);
            }
        }
        try {
            if (books != null && header.flags().lastOfTransaction()) {
                books.checkAtEndOfTransaction();
            }
        } catch (Imbalance e) {
            fail("the transaction that ends with event %,d", nextSeq - 1, e, place);
        }
    }

    private void fail(String where, long seq, Imbalance imbalance, Supplier<Finding.Place> place) {
        run.find(
                imbalance.problem,
                place.get(),
                Text.of(where, seq) + ": " + imbalance.getMessage(),
                imbalance.expected);
        books = null;
    }

    private void passSnapshots(FrameHeaderDecoder header) {
        while (!snapshots.isEmpty() && snapshots.peek().logPosition() < header.logPosition()) {
            LogEntries.Snapshot snapshot = snapshots.poll();
            if (books == null) {
                books = restore(snapshot, header.firstSeq() - 1);
            }
        }
    }

    /** Null unless the snapshot is whole, and of the state behind this event. The snapshot check reports any damage. */
    private Books restore(LogEntries.Snapshot snapshot, long lastSeq) {
        try {
            ExchangeEngine engine = LogReplay.engineOf(node, snapshot);
            return engine.eventSeq() == lastSeq ? Books.of(engine) : null;
        } catch (UncheckedIOException
                | IllegalStateException
                | IllegalArgumentException
                | IndexOutOfBoundsException e) {
            return null;
        }
    }

    private void onEvent(EventFrame event) {
        if (books == null) {
            if (event.topic() == Topic.MONEY.value()) {
                firstUncheckedSeq = uncheckedEvents == 0 ? event.seq() : firstUncheckedSeq;
                uncheckedEvents++;
            }
            return;
        }
        WireMessage message = WireSchema.events().message(event.templateId());
        if (message == null) {
            return;
        }
        if (books.assets.isEmpty() && !isNeededWithoutAssets(event)) {
            if (message.fits(event.buffer(), event.offset(), event.length())) {
                if (TicksAndLots.isAbout(event.templateId())) {
                    books.checkTerms(event);
                }
                books.market.onEvent(message, event);
            }
            return;
        }
        if (!message.fits(event.buffer(), event.offset(), event.length())) {
            throw new Imbalance("it is too short", "all its fields");
        }
        if (message.hasUnknownValue(event.buffer(), event.offset())) {
            throw new Imbalance("it has an invalid value: one that no enumeration has", "values that an engine gives");
        }
        try {
            books.onEvent(message, event);
            books.market.onEvent(message, event);
        } catch (IllegalArgumentException | ArithmeticException | IndexOutOfBoundsException e) {
            throw new Imbalance("it has an invalid value: " + e.getMessage(), "values that an engine gives", e);
        }
        transfers += event.templateId() == TransferBookedDecoder.TEMPLATE_ID ? 1 : 0;
        runs += event.templateId() == RunSettledDecoder.TEMPLATE_ID ? 1 : 0;
    }

    private static boolean isNeededWithoutAssets(EventFrame event) {
        return event.templateId() == MoneyHoldChangedDecoder.TEMPLATE_ID
                || event.templateId() == SiteStateChangedDecoder.TEMPLATE_ID
                || Names.isDefinition(event.templateId())
                || Names.isChange(event.templateId())
                || Solvency.isAlwaysNeeded(event.templateId())
                || event.topic() == Topic.ACCOUNTS.value()
                || event.topic() == Topic.MONEY.value();
    }

    void finish() {
        if (uncheckedEvents > 0) {
            run.partly(
                    "%,d events about money, the first of them event %,d, follow events that are missing or wrong",
                    uncheckedEvents, firstUncheckedSeq);
        }
        run.detail("%,d transfers, %,d runs", transfers, runs);
    }

    /** For the symbol of each asset, the sums of its ledger accounts behind the last event; empty if they are not known. */
    Map<String, Map<LedgerAccount, BigDecimal>> trialBalance() {
        Map<String, Map<LedgerAccount, BigDecimal>> sums = new TreeMap<>();
        if (books != null) {
            books.assets.values().forEach(asset -> sums.put(asset.name.text(), asset.trialBalance()));
        }
        return sums;
    }
}
