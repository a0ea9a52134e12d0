package org.tallystick.client.market;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.EventStreamException;
import org.tallystick.client.access.Takeovers;
import org.tallystick.client.transport.SiteCheck;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.events.AccountClosedDecoder;
import org.tallystick.codecs.events.AuctionIndicativeChangedDecoder;
import org.tallystick.codecs.events.AuctionUncrossedDecoder;
import org.tallystick.codecs.events.ExchangeRestoredDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.InstrumentAmendedDecoder;
import org.tallystick.codecs.events.InstrumentDefinedDecoder;
import org.tallystick.codecs.events.InstrumentDelistedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.NextPhaseSetDecoder;
import org.tallystick.codecs.events.PhaseChangedDecoder;
import org.tallystick.codecs.events.PositionChangedDecoder;
import org.tallystick.codecs.events.ProtectionSetDecoder;
import org.tallystick.codecs.events.ReferencePriceSetDecoder;
import org.tallystick.codecs.events.SiteStateChangedDecoder;
import org.tallystick.codecs.events.TradeBustedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.OrderView;
import org.tallystick.codecs.types.PositionCause;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.codecs.types.TradingPhase;

/** What a feed knows, and how a transaction changes it. Events wait for their commit, so nobody sees half of one. */
final class FeedState implements EventHandler {
    // Viewers that are no participant.
    static final int WHOLE_MARKET = 0;
    static final int PUBLIC = -1;

    /** Length and topic, before each waiting event. */
    private static final int PREFIX = 2 * Integer.BYTES;

    /** A larger buffer of waiting events is freed after its transaction. Only a sweep of a whole book needs one. */
    private static final int MOST_KEPT_BYTES = 16 << 20;

    final UnsafeBuffer firstFrame = new UnsafeBuffer(new byte[FrameHeaderDecoder.BLOCK_LENGTH]);
    final FrameHeaderDecoder transaction = new FrameHeaderDecoder()
            .wrap(firstFrame, 0, FrameHeaderDecoder.BLOCK_LENGTH, FrameHeaderDecoder.SCHEMA_VERSION);
    private final UnsafeBuffer waiting = new UnsafeBuffer(new byte[0]);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final InstrumentDefinedDecoder instrument = new InstrumentDefinedDecoder();
    private final PhaseChangedDecoder phase = new PhaseChangedDecoder();
    private final AuctionIndicativeChangedDecoder indicative = new AuctionIndicativeChangedDecoder();
    private final AuctionUncrossedDecoder uncross = new AuctionUncrossedDecoder();
    private final TradeDecoder trade = new TradeDecoder();
    private final TradeBustedDecoder bust = new TradeBustedDecoder();
    private final ProtectionSetDecoder protection = new ProtectionSetDecoder();
    private final ReferencePriceSetDecoder reference = new ReferencePriceSetDecoder();
    private final NextPhaseSetDecoder nextPhase = new NextPhaseSetDecoder();
    private final PositionChangedDecoder change = new PositionChangedDecoder();
    private final ExactNumber rest = new ExactNumber();
    private int waitingBytes;
    private int waitingEvents;

    final BookChanges changes = new BookChanges();
    final MarketReplica market = new MarketReplica(true, changes);
    final Map<String, ReplicaBook> bySymbol = new HashMap<>();
    String suffix = "";
    final Names names = new Names();
    final Positions positions = new Positions();
    final DropCopy dropCopy = new DropCopy(names, transaction);
    final MarketSubscribers subscribers = new MarketSubscribers();
    final List<EventHandler> taps = new ArrayList<>();

    final Definitions definitions = new Definitions(names);

    private boolean isLoading;

    /** A saved state that counts once the exchange has shown the same running hash; else null. */
    private byte[] offered;

    private long offeredSeq;

    /** The participant whose view it has, or one of the two constants. */
    int viewer;

    /** See {@link MarketFeed#preferViewOf}; 0 for none. */
    int preferredViewer;

    /** Its listeners need nothing before this event. */
    long startSeq = 1;

    SiteCheck site = new SiteCheck(new Takeovers());
    SiteState siteState = SiteState.OPEN;
    long takeoverId;
    long generation;
    long seq;
    long runningHash;
    long timeNs;
    long logPosition;

    /** Archive position at or before the next event. A reader searches on from an earlier one. */
    long position;

    /** A reader tells the position after the commit. Subscribers, who may save the state, hear of the commit then. */
    boolean hasReader;

    /** A view has loaded a snapshot, and its listeners have yet to get the reports before it. */
    boolean isPastDue;

    /** Stays true where a listener threw. */
    boolean isApplying;

    @Override
    public void onBegin(FrameHeaderDecoder frame) {
        checkBetweenTransactions();
        acceptOffer();
        firstFrame.putBytes(0, frame.buffer(), frame.offset(), firstFrame.capacity());
        waitingBytes = 0;
        waitingEvents = 0;
    }

    /** The first event that a listener needs; {@link Long#MAX_VALUE} where nobody would notice a jump to any state. */
    long firstWantedSeq() {
        boolean isHeard = !subscribers.isEmpty()
                || !taps.isEmpty()
                || market.ledger().hasListeners()
                || dropCopy.firstWantedReportSeq() < Long.MAX_VALUE;
        return !isHeard ? Long.MAX_VALUE : seq == 0 ? startSeq : seq + 1;
    }

    Checkpoint checkpoint() {
        checkBetweenTransactions();
        return new Checkpoint(position, seq + 1, runningHash);
    }

    void offer(byte[] saved, long lastSeq) {
        offered = saved;
        offeredSeq = lastSeq;
    }

    long offeredSeq() {
        return offeredSeq;
    }

    void acceptOffer() {
        if (offered != null) {
            byte[] saved = offered;
            offer(null, 0);
            load(saved);
            subscribers.onCommit(seq, timeNs);
        }
    }

    /** Becomes a saved state of the same exchange. What it has handed out goes on, and listeners hear the books change. */
    void load(byte[] saved) {
        checkBetweenTransactions();
        isApplying = true;
        SavedFeed.read(saved, this);
        endLoad();
        publish();
        isApplying = false;
    }

    /** Empties the books for a snapshot with these definitions. Returns whether an instrument was amended or delisted in between. */
    boolean beginLoad(int newViewer, List<DirectBuffer> defined) {
        List<DirectBuffer> missed = definitions.changesTo(defined, viewer == newViewer);
        viewer = newViewer;
        market.clear(viewer != WHOLE_MARKET);
        boolean hasOtherInstruments = false;
        for (DirectBuffer event : missed) {
            int templateId = apply(event, 0, event.capacity());
            hasOtherInstruments |= templateId == InstrumentAmendedDecoder.TEMPLATE_ID
                    || templateId == InstrumentDelistedDecoder.TEMPLATE_ID;
        }
        isLoading = true;
        return hasOtherInstruments;
    }

    void endLoad() {
        for (ReplicaBook book : market.books()) {
            book.protection.anchored(book.isProtected() && market.ledger().anchorsBands(book.instrumentId));
        }
        isLoading = false;
    }

    void loadPhase(ReplicaBook book, TradingPhase loaded) {
        TradingPhase previous = book.phase;
        book.phase = loaded;
        if (loaded != previous) {
            subscribers.onPhase(book, previous);
        }
    }

    void checkBetweenTransactions() {
        if (isApplying) {
            throw new IllegalStateException("the feed is inside the transaction of event " + seq
                    + ": wait for onCommit, or load a saved snapshot if a listener has thrown");
        }
    }

    @Override
    public void onEvent(long eventSeq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        if (eventSeq <= seq) {
            return;
        }
        long expected = seq + waitingEvents + 1;
        if (eventSeq != expected) {
            throw new EventStreamException("the feed got event " + eventSeq + " instead of " + expected
                    + "; it needs all events of all topics");
        }
        if (PREFIX + length > waiting.capacity() - waitingBytes) {
            waiting.wrap(Arrays.copyOf(waiting.byteArray(), waitingBytes + waitingBytes / 2 + PREFIX + length));
        }
        waiting.putInt(waitingBytes, length);
        waiting.putInt(waitingBytes + Integer.BYTES, topic);
        waiting.putBytes(waitingBytes + PREFIX, buffer, offset, length);
        waitingBytes += PREFIX + length;
        waitingEvents++;
    }

    @Override
    public void onCommit(FrameHeaderDecoder frame) {
        boolean isOfOtherStream = waitingEvents == 0
                ? frame.firstSeq() + frame.count() - 1 == seq && frame.runningHash() != runningHash
                : transaction.firstSeq() != seq + 1;
        if (isOfOtherStream) {
            throw new EventStreamException("the events up to " + seq + " are not those of the feed's snapshot");
        }
        if (waitingEvents == 0) {
            return;
        }
        isApplying = true;
        names.forgetEnded();
        timeNs = frame.engineTime();
        logPosition = frame.logPosition();
        runningHash = frame.runningHash();
        tellBegin();
        for (int at = 0; at < waitingBytes; at += PREFIX + waiting.getInt(at)) {
            seq++;
            int length = waiting.getInt(at);
            // A source that has no use for an event passes it without bytes.
            if (length > 0) {
                tellEvent(
                        waiting.getInt(at + Integer.BYTES),
                        apply(waiting, at + PREFIX, length),
                        waiting,
                        at + PREFIX,
                        length);
            }
        }
        if (waiting.capacity() > MOST_KEPT_BYTES) {
            waiting.wrap(new byte[0]);
        }
        publish();
        isApplying = false;
        tellCommit(frame);
        if (!hasReader) {
            subscribers.onCommit(seq, timeNs);
        }
    }

    /** Tells the net effect of a transaction. */
    void publish() {
        market.settle();
        changes.publish(subscribers);
        market.onTime(timeNs);
        market.onCommit();
    }

    void tellBegin() {
        for (int i = 0; i < taps.size(); i++) {
            taps.get(i).onBegin(transaction);
        }
    }

    void tellEvent(int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        for (int i = 0; i < taps.size(); i++) {
            taps.get(i).onEvent(seq, topic, templateId, buffer, offset, length);
        }
    }

    void tellCommit(FrameHeaderDecoder frame) {
        for (int i = 0; i < taps.size(); i++) {
            taps.get(i).onCommit(frame);
        }
    }

    @Override
    public void onCheckpoint(Checkpoint checkpoint) {
        onCheckpointAt(checkpoint.position(), checkpoint.nextSeq(), checkpoint.runningHash());
    }

    @Override
    public void onCheckpointAt(long at, long nextSeq, long hash) {
        if (nextSeq == seq + 1) {
            position = at;
            for (int i = 0; i < taps.size(); i++) {
                taps.get(i).onCheckpointAt(at, nextSeq, hash);
            }
            if (hasReader) {
                subscribers.onCommit(seq, timeNs);
            }
        }
    }

    /** Applies one event, and returns its template. */
    int apply(DirectBuffer buffer, int offset, int length) {
        int templateId = header.wrap(buffer, offset).templateId();
        market.seq = seq;
        market.onTime(timeNs);
        if (OrderView.isIn(templateId)) {
            market.onEvent(templateId, buffer, offset);
            dropCopy.onOrder(templateId, buffer, offset, market.lastEntryId);
            return templateId;
        }
        if (templateId == TradeDecoder.TEMPLATE_ID) {
            applyTrade(buffer, offset);
            return templateId;
        }
        return applyOther(templateId, buffer, offset, length);
    }

    private int applyOther(int templateId, DirectBuffer buffer, int offset, int length) {
        if (Names.isChange(templateId)) {
            applyChange(templateId, buffer, offset);
            return templateId;
        }
        EventKey key = EventKey.of(templateId, buffer, offset);
        if (key != null) {
            byte[] bytes = new byte[length];
            buffer.getBytes(offset, bytes);
            if (isLoading && Arrays.equals(bytes, definitions.get(key))) {
                return templateId;
            }
            definitions.put(key, bytes);
            names.learn(templateId, buffer, offset);
        }
        market.onEvent(templateId, buffer, offset);
        switch (templateId) {
            case InstrumentDefinedDecoder.TEMPLATE_ID -> {
                instrument.wrapAndApplyHeader(buffer, offset, header);
                ReplicaBook book = market.book(instrument.instrumentId());
                book.shownSymbol = book.symbol + suffix;
                bySymbol.put(book.symbol, book);
                subscribers.onInstrument(book);
            }
            case PhaseChangedDecoder.TEMPLATE_ID -> {
                phase.wrapAndApplyHeader(buffer, offset, header);
                subscribers.onPhase(market.book(phase.instrumentId()), phase.previousPhase());
            }
            case AuctionIndicativeChangedDecoder.TEMPLATE_ID -> {
                indicative.wrapAndApplyHeader(buffer, offset, header);
                subscribers.onIndicative(market.book(indicative.instrumentId()));
            }
            case AuctionUncrossedDecoder.TEMPLATE_ID -> {
                uncross.wrapAndApplyHeader(buffer, offset, header);
                subscribers.onUncross(market.book(uncross.instrumentId()), uncross.price(), uncross.volume());
            }
            case ProtectionSetDecoder.TEMPLATE_ID ->
                subscribers.onProtection(market.book(
                        protection.wrapAndApplyHeader(buffer, offset, header).instrumentId()));
            case ReferencePriceSetDecoder.TEMPLATE_ID ->
                subscribers.onProtection(market.book(
                        reference.wrapAndApplyHeader(buffer, offset, header).instrumentId()));
            case NextPhaseSetDecoder.TEMPLATE_ID ->
                subscribers.onNextPhase(market.book(
                        nextPhase.wrapAndApplyHeader(buffer, offset, header).instrumentId()));
            case ExchangeRestoredDecoder.TEMPLATE_ID -> onRestored(buffer, offset);
            case SiteStateChangedDecoder.TEMPLATE_ID ->
                onSite(new SiteStateChangedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case TradeBustedDecoder.TEMPLATE_ID -> applyBust(buffer, offset);
            case PositionChangedDecoder.TEMPLATE_ID -> applyHandover(change.wrapAndApplyHeader(buffer, offset, header));
            default -> dropCopy.onEvent(seq, templateId, buffer, offset);
        }
        return templateId;
    }

    private void onSite(SiteStateChangedDecoder event) {
        // The record of a retired site can be taken over in its turn, and its snapshots keep the retirement.
        if (event.siteState() == SiteState.RETIRED) {
            siteState = event.takeoverId() > takeoverId ? SiteState.RETIRED : siteState;
        } else {
            siteState = event.siteState();
            takeoverId = event.takeoverId();
            site.seen().add(names.clusterId(), takeoverId);
        }
    }

    private void onRestored(DirectBuffer buffer, int offset) {
        generation = new ExchangeRestoredDecoder()
                .wrapAndApplyHeader(buffer, offset, header)
                .generation();
        subscribers.onRestored(generation);
    }

    private void applyChange(int templateId, DirectBuffer buffer, int offset) {
        names.learn(templateId, buffer, offset);
        if (templateId == InstrumentAmendedDecoder.TEMPLATE_ID) {
            applyAmendment(buffer, offset);
            return;
        }
        market.onEvent(templateId, buffer, offset);
        if (templateId == InstrumentDelistedDecoder.TEMPLATE_ID) {
            ReplicaBook book = market.book(EventKey.idOf("instrumentId", templateId, buffer, offset));
            definitions.delist(book.instrumentId);
            bySymbol.remove(book.symbol, book);
            if (!subscribers.isEmpty()) {
                changes.publishDelisted(book, subscribers);
            }
            positions.forgetInstrument(book.instrumentId);
        } else if (templateId == AccountClosedDecoder.TEMPLATE_ID) {
            int accountId = EventKey.idOf("accountId", templateId, buffer, offset);
            definitions.closeAccount(accountId);
            positions.forgetAccount(accountId);
        } else {
            int participantId = EventKey.idOf("participantId", templateId, buffer, offset);
            definitions.closeParticipant(participantId);
            if (!isPastDue) {
                dropCopy.onClosed(participantId);
            }
        }
    }

    private void applyAmendment(DirectBuffer buffer, int offset) {
        InstrumentAmendedDecoder event = new InstrumentAmendedDecoder().wrapAndApplyHeader(buffer, offset, header);
        ReplicaBook book = market.book(event.instrumentId());
        String previousSymbol = book.symbol();
        subscribers.beforeRename(book);
        bySymbol.remove(book.symbol, book);
        market.onEvent(InstrumentAmendedDecoder.TEMPLATE_ID, buffer, offset);
        bySymbol.put(book.symbol, book);
        definitions.amend(event);
        // A public snapshot repeats the last amendment for its rounded prices.
        if (!isLoading) {
            subscribers.onAmended(book, previousSymbol);
        }
    }

    private void applyTrade(DirectBuffer buffer, int offset) {
        trade.wrapAndApplyHeader(buffer, offset, header);
        // An order that the trade ends keeps its fields until the next order is accepted.
        ReplicaOrder buy = market.order(trade.buy().orderId());
        ReplicaOrder sell = market.order(trade.sell().orderId());
        market.onEvent(TradeDecoder.TEMPLATE_ID, buffer, offset);
        ReplicaBook book = market.book(trade.instrumentId());
        book.keep(trade.tradeId(), timeNs, trade.price(), trade.quantity(), trade.aggressor());
        book.recent.name(trade.buy().accountId(), trade.sell().accountId());
        applyFill(buy, trade.quantity());
        applyFill(sell, -trade.quantity());
        subscribers.onTrade(book, trade.tradeId(), trade.price(), trade.quantity(), trade.aggressor());
    }

    /** The order is null where a view hides it. */
    private void applyFill(ReplicaOrder order, long signedQty) {
        if (order != null) {
            positions.open(order.accountId, order.book).fill(trade.price(), signedQty);
            dropCopy.onFill(trade, order);
        }
    }

    /** A close-out, deleveraging or an expiry moves a position without a trade. That position may be wider than any fill. */
    private void applyHandover(PositionChangedDecoder event) {
        if (event.positionCause() != PositionCause.TRADE && event.positionCause() != PositionCause.BUST) {
            rest.read(event.buffer(), event.offset() + PositionChangedDecoder.changeEncodingOffset());
            while (rest.signum() != 0) {
                long part = rest.saturated();
                positions
                        .open(event.accountId(), market.book(event.instrumentId()))
                        .fill(event.price(), part);
                rest.add(-part);
            }
        }
    }

    private void applyBust(DirectBuffer buffer, int offset) {
        ReplicaBook book =
                market.book(bust.wrapAndApplyHeader(buffer, offset, header).instrumentId());
        if (bust.buyAccountId() != ReplicaOrder.ANONYMOUS) {
            positions.open(bust.buyAccountId(), book).bust(bust.price(), bust.quantity());
            dropCopy.onBust(bust, Side.BUY);
        }
        if (bust.sellAccountId() != ReplicaOrder.ANONYMOUS) {
            positions.open(bust.sellAccountId(), book).bust(bust.price(), -bust.quantity());
            dropCopy.onBust(bust, Side.SELL);
        }
        subscribers.onBust(book, bust.tradeId(), bust.price(), bust.quantity());
    }
}
