package org.tallystick.client.market;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.client.EventStreamException;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.events.AccountDefinedDecoder;
import org.tallystick.codecs.events.ExchangeRestoredDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.FrameHeaderEncoder;
import org.tallystick.codecs.events.GenesisAppliedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.ParticipantDefinedDecoder;
import org.tallystick.codecs.events.SiteStateChangedDecoder;
import org.tallystick.codecs.feed.BookChecksumDecoder;
import org.tallystick.codecs.feed.BookStateDecoder;
import org.tallystick.codecs.feed.DayRankDecoder;
import org.tallystick.codecs.feed.DayStateDecoder;
import org.tallystick.codecs.feed.EntryChangedDecoder;
import org.tallystick.codecs.feed.EventTimeDecoder;
import org.tallystick.codecs.feed.NewerEventDecoder;
import org.tallystick.codecs.feed.OwnRecordDecoder;
import org.tallystick.codecs.feed.OwnTransactionDecoder;
import org.tallystick.codecs.feed.PublicBustDecoder;
import org.tallystick.codecs.feed.PublicTradeDecoder;
import org.tallystick.codecs.feed.RecentTradeDecoder;
import org.tallystick.codecs.keys.StatedSite;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.SiteState;

/**
 * Applies what a feed process sends to a replica that has only a view of the market: the public one, or a
 * participant's.
 */
final class ViewUpdates {
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int RECORD = OwnRecordDecoder.BLOCK_LENGTH;

    private final FeedState state;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FrameHeaderEncoder frame = new FrameHeaderEncoder();
    private final OwnTransactionDecoder own = new OwnTransactionDecoder();
    private final OwnRecordDecoder record = new OwnRecordDecoder();
    private final EntryChangedDecoder entry = new EntryChangedDecoder();
    private final PublicTradeDecoder trade = new PublicTradeDecoder();
    private final BookChecksumDecoder checksum = new BookChecksumDecoder();
    private final NewerEventDecoder newer = new NewerEventDecoder();
    private final PublicItems.Checksum checksums = new PublicItems.Checksum();

    // Of the snapshot that was loaded last. The feed reaches them when it has replayed the past.
    private long loadedSeq;
    private long loadedTimeNs;
    private long loadedLogPosition;
    private long loadedReportSeq;

    ViewUpdates(FeedState state) {
        this.state = state;
        frame.wrap(state.firstFrame, 0);
    }

    /** Takes the state of a participant's view, unless it is older. The feed's number stays behind until {@link #endPast}. */
    boolean load(byte[] saved) {
        SavedFeed.ViewHead head = SavedFeed.ViewHead.of(saved);
        if (!continues(head.seq(), head.definitions())) {
            return false;
        }
        long seq = state.seq;
        long timeNs = state.timeNs;
        long logPosition = state.logPosition;
        Long2LongHashMap counts = new Long2LongHashMap(0);
        counts.putAll(state.dropCopy.lastReportSeqs);
        state.isPastDue = true;
        state.load(saved);
        loadedSeq = state.seq;
        loadedTimeNs = state.timeNs;
        loadedLogPosition = state.logPosition;
        loadedReportSeq = state.dropCopy.lastReportSeq(state.viewer);
        if (loadedReportSeq < counts.get(state.viewer) && !isViewerClosed()) {
            throw new ContradictingNodesException(
                    "the drop copy ends with report " + loadedReportSeq + ", and had " + counts.get(state.viewer));
        }
        state.seq = seq;
        state.timeNs = timeNs;
        state.logPosition = logPosition;
        state.dropCopy.count(state.viewer, counts.get(state.viewer));
        return true;
    }

    /** Delivers reports and events from before the snapshot. They change nothing in it. */
    void tellPast(DirectBuffer records) {
        state.names.forgetEnded();
        state.isApplying = true;
        for (int at = 0; at < records.capacity(); at += record.length()) {
            record.wrap(records, at, RECORD, 0);
            boolean isEvent = header.wrap(records, at + RECORD).schemaId() == FrameHeaderDecoder.SCHEMA_ID;
            if (isEvent && Names.isDefinition(header.templateId())) {
                learnEnded(header.templateId(), records, at + RECORD);
                continue;
            }
            state.seq = record.eventSeq();
            state.timeNs = record.engineTime();
            if (isEvent) {
                describe(state.seq, 0, FrameHeaderEncoder.causeSessionIdNullValue());
                state.tellBegin();
                state.tellEvent(record.topic(), header.templateId(), records, at + RECORD, record.length() - RECORD);
                state.tellCommit(state.transaction);
            } else {
                state.dropCopy.tellPast(state.viewer, records, at + RECORD);
            }
        }
        commit();
    }

    /** Past records follow the definitions of what they name and has ended. It may have ended after the snapshot. */
    private void learnEnded(int templateId, DirectBuffer buffer, int offset) {
        EventKey key = EventKey.of(templateId, buffer, offset);
        if (state.definitions.get(key) == null) {
            state.names.learn(templateId, buffer, offset);
            FieldKind kind = switch (templateId) {
                case AccountDefinedDecoder.TEMPLATE_ID -> FieldKind.ACCOUNT;
                case ParticipantDefinedDecoder.TEMPLATE_ID -> FieldKind.PARTICIPANT;
                default -> FieldKind.INSTRUMENT;
            };
            state.names.end(kind, (int) key.id());
        }
    }

    private boolean isViewerClosed() {
        return state.names.hasEnded(FieldKind.PARTICIPANT, state.viewer);
    }

    void endPast() {
        state.seq = loadedSeq;
        state.timeNs = loadedTimeNs;
        state.logPosition = loadedLogPosition;
        state.dropCopy.count(state.viewer, loadedReportSeq);
        state.isPastDue = false;
        if (isViewerClosed()) {
            state.dropCopy.onClosed(state.viewer);
        }
        commit();
    }

    private void describe(long lastSeq, long logPosition, int sessionId) {
        frame.firstSeq(lastSeq).count(1).logPosition(logPosition).causeSessionId(sessionId);
        frame.engineTime(state.timeNs)
                .logTime(state.timeNs)
                .causeClientSeq(FrameHeaderEncoder.causeClientSeqNullValue());
    }

    /** A transaction of a participant's view: its events, then the net changes of the books. */
    void applyOwn(DirectBuffer bytes) {
        own.wrap(bytes, 0, OwnTransactionDecoder.BLOCK_LENGTH, 0);
        begin(own.engineTime());
        state.logPosition = own.logPosition();
        describe(own.lastSeq(), own.logPosition(), own.causeSessionId());
        frame.causeClientSeq(own.causeClientSeq());
        state.tellBegin();
        int entries = OwnTransactionDecoder.BLOCK_LENGTH + own.recordsLength();
        for (int at = OwnTransactionDecoder.BLOCK_LENGTH; at < entries; at += record.length()) {
            int length = record.wrap(bytes, at, RECORD, 0).length() - RECORD;
            state.seq = record.eventSeq();
            state.tellEvent(record.topic(), state.apply(bytes, at + RECORD, length), bytes, at + RECORD, length);
        }
        state.seq = own.lastSeq();
        state.market.settle();
        applyItems(bytes, entries, bytes.capacity());
        state.publish();
        state.isApplying = false;
        state.tellCommit(state.transaction);
        commit();
    }

    /** A transaction of the public feed. Returns false if a book is not as its checksum says. */
    boolean applyPublic(long packetSeq, long timeNs, DirectBuffer items, int offset, int end) {
        begin(timeNs);
        state.seq = packetSeq;
        boolean isRight = applyItems(items, offset, end);
        state.publish();
        commit();
        return isRight;
    }

    /** The same for a snapshot, which replaces what the books have. */
    boolean applySnapshot(long packetSeq, long timeNs, DirectBuffer items, int end) {
        state.checkBetweenTransactions();
        state.isApplying = true;
        state.beginLoad(FeedState.PUBLIC, eventsIn(items, end));
        state.market.ledger().beforePublicSnapshot();
        state.isApplying = false;
        try {
            return applyPublic(packetSeq, timeNs, items, 0, end);
        } finally {
            state.endLoad();
        }
    }

    /** Whether a public snapshot can be applied; see {@link #continues(long, List)}. */
    boolean continues(long packetSeq, DirectBuffer items, int end) {
        return continues(packetSeq, eventsIn(items, end));
    }

    /**
     * False for the snapshot of a feed process that lags. A view has no running hash, and numbers repeat after a restore. So it
     * cannot tell whether it has read lost events, and never continues into another generation. That may be a lower one, if
     * a backup was first restored with a clock ahead.
     */
    private boolean continues(long seq, List<DirectBuffer> definitions) {
        long generation = generationOf(definitions);
        if (generation != state.generation && generation != 0 && state.seq > 0) {
            throw new ContradictingNodesException("the exchange was restored from a backup (generation " + generation
                    + "), and may have lost what this feed has read");
        }
        return state.seq == 0 || generation == state.generation && seq >= state.seq;
    }

    /** Whether the state of a participant's view is of a site that the client may use. */
    boolean admitsSite(byte[] saved) {
        return admitsSite(clusterIdOf(saved), SavedFeed.ViewHead.of(saved).definitions());
    }

    /** The same for a public snapshot. */
    boolean admitsSite(long clusterId, DirectBuffer items, int end) {
        // The public feed has no genesis, so its events alone do not name their cluster.
        state.site.seen().add(clusterId, state.takeoverId);
        return admitsSite(clusterId, eventsIn(items, end));
    }

    private boolean admitsSite(long clusterId, List<DirectBuffer> definitions) {
        SiteStateChangedDecoder site = new SiteStateChangedDecoder();
        long takeoverId = 0;
        for (DirectBuffer event : definitions) {
            if (find(site, List.of(event)) && site.siteState() != SiteState.RETIRED) {
                takeoverId = site.takeoverId();
            }
        }
        return state.site.admits(new StatedSite(clusterId, takeoverId, false));
    }

    private long generationOf(List<DirectBuffer> definitions) {
        ExchangeRestoredDecoder restored = new ExchangeRestoredDecoder();
        return find(restored, definitions) ? restored.generation() : 0;
    }

    /** Of the state of a participant's view. */
    long clusterIdOf(byte[] saved) {
        GenesisAppliedDecoder genesis = new GenesisAppliedDecoder();
        return find(genesis, SavedFeed.ViewHead.of(saved).definitions()) ? genesis.clusterId() : 0;
    }

    /** Wraps the decoder around the first event of its kind, if there is one. */
    private boolean find(MessageDecoderFlyweight decoder, List<DirectBuffer> definitions) {
        for (DirectBuffer event : definitions) {
            if (event.capacity() >= HEADER && header.wrap(event, 0).templateId() == decoder.sbeTemplateId()) {
                decoder.wrap(event, HEADER, header.blockLength(), header.version());
                return true;
            }
        }
        return false;
    }

    /** The events among the items. One for newer readers comes before its substitute. */
    private List<DirectBuffer> eventsIn(DirectBuffer items, int end) {
        List<DirectBuffer> events = new ArrayList<>();
        int next = 0;
        while (next < end) {
            int at = next + Short.BYTES;
            next = at + lengthAt(items, next, end);
            if (header.wrap(items, at).schemaId() == FrameHeaderDecoder.SCHEMA_ID) {
                events.add(new UnsafeBuffer(items, at, next - at));
            } else if (header.templateId() == NewerEventDecoder.TEMPLATE_ID && isKnown(items, at + HEADER)) {
                events.add(new UnsafeBuffer(items, newer.limit(), next - newer.limit()));
            }
        }
        return events;
    }

    private static int lengthAt(DirectBuffer items, int at, int end) {
        int length = items.getChar(at, ByteOrder.LITTLE_ENDIAN);
        if (length < HEADER || at + Short.BYTES + length > end) {
            throw new EventStreamException("the feed has sent an item of " + length + " bytes");
        }
        return length;
    }

    private boolean isKnown(DirectBuffer items, int body) {
        return newer.wrap(items, body, header.blockLength(), 0).sinceVersion() <= Rules.NEWEST.schemaVersion();
    }

    private void begin(long timeNs) {
        state.checkBetweenTransactions();
        state.names.forgetEnded();
        state.isApplying = true;
        state.timeNs = timeNs;
    }

    private void commit() {
        state.isApplying = false;
        state.subscribers.onCommit(state.seq, state.timeNs);
    }

    boolean applyItems(DirectBuffer items, int offset, int end) {
        boolean isRight = true;
        boolean isSubstitute = false;
        int at = offset;
        while (at < end) {
            int length = lengthAt(items, at, end);
            at += Short.BYTES;
            if (isSubstitute) {
                isSubstitute = false;
            } else if (header.wrap(items, at).schemaId() == FrameHeaderDecoder.SCHEMA_ID) {
                state.apply(items, at, length);
            } else if (header.templateId() == NewerEventDecoder.TEMPLATE_ID) {
                isSubstitute = applyNewer(items, at + HEADER, at + length);
            } else {
                isRight &= applyItem(items, at + HEADER);
            }
            at += length;
        }
        return isRight;
    }

    /** Returns false if the event is too new for this release, which then takes its substitute. */
    private boolean applyNewer(DirectBuffer items, int body, int end) {
        boolean isKnown = isKnown(items, body);
        if (isKnown && newer.limit() < end) {
            state.apply(items, newer.limit(), end - newer.limit());
        }
        return isKnown;
    }

    private boolean applyItem(DirectBuffer items, int body) {
        int length = header.blockLength();
        switch (header.templateId()) {
            case EntryChangedDecoder.TEMPLATE_ID -> state.market.onEntry(entry.wrap(items, body, length, 0));
            case PublicTradeDecoder.TEMPLATE_ID -> onTrade(trade.wrap(items, body, length, 0));
            case PublicBustDecoder.TEMPLATE_ID -> onBust(new PublicBustDecoder().wrap(items, body, length, 0));
            case BookStateDecoder.TEMPLATE_ID -> onBook(new BookStateDecoder().wrap(items, body, length, 0));
            case RecentTradeDecoder.TEMPLATE_ID -> onRecent(new RecentTradeDecoder().wrap(items, body, length, 0));
            case DayStateDecoder.TEMPLATE_ID -> {
                DayStateDecoder day = new DayStateDecoder().wrap(items, body, length, 0);
                state.market.book(day.instrumentId()).day().read(day);
            }
            case DayRankDecoder.TEMPLATE_ID -> {
                DayRankDecoder rank = new DayRankDecoder().wrap(items, body, length, 0);
                state.market
                        .book(rank.instrumentId())
                        .day()
                        .rankings
                        .get(rank.ranking())
                        .add(rank.rank(), rank.price(), rank.trades());
            }
            case EventTimeDecoder.TEMPLATE_ID -> {
                state.timeNs =
                        new EventTimeDecoder().wrap(items, body, length, 0).engineTime();
            }
            case BookChecksumDecoder.TEMPLATE_ID -> {
                checksum.wrap(items, body, length, 0);
                return checksums.of(state.market.book(checksum.instrumentId())) == checksum.checksum();
            }
            default -> {
                // A book works its bands out by itself, and a later release may send more.
            }
        }
        return true;
    }

    private void onTrade(PublicTradeDecoder item) {
        ReplicaBook book = state.market.book(item.instrumentId());
        book.traded(item.price(), item.quantity(), item.aggressor() == AggressorSide.NONE);
        book.keep(item.tradeId(), state.timeNs, item.price(), item.quantity(), item.aggressor());
        state.subscribers.onTrade(book, item.tradeId(), item.price(), item.quantity(), item.aggressor());
    }

    private void onBust(PublicBustDecoder item) {
        ReplicaBook book = state.market.book(item.instrumentId());
        book.busted(item.tradeId(), item.price(), item.quantity());
        state.subscribers.onBust(book, item.tradeId(), item.price(), item.quantity());
    }

    private void onBook(BookStateDecoder item) {
        ReplicaBook book = state.market.book(item.instrumentId());
        book.lastPrice = item.lastPrice();
        book.trades = item.trades();
        book.indicate(item.indicativePrice(), item.indicativeVolume(), item.indicativeSurplus());
        book.protection.references(item.referencePrice(), item.staticReferencePrice());
        book.tradedQty.read(item.buffer(), item.offset() + BookStateDecoder.tradedQtyEncodingOffset());
        book.tradedNotional.read(item.buffer(), item.offset() + BookStateDecoder.tradedNotionalEncodingOffset());
        state.loadPhase(book, item.phase());
    }

    private void onRecent(RecentTradeDecoder item) {
        ReplicaBook book = state.market.book(item.instrumentId());
        book.load(item.tradeId(), item.engineTime(), item.price(), item.quantity(), item.aggressor());
        if (item.busted() != 0) {
            book.recent.bust(item.tradeId());
        }
    }
}
