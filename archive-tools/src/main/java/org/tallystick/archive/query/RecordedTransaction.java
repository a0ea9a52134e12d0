package org.tallystick.archive.query;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.source.Text;
import org.tallystick.client.EventHandler;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.events.AuctionUncrossedDecoder;
import org.tallystick.codecs.events.CurrentPriceSetDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.InstrumentAmendedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderExpiredDecoder;
import org.tallystick.codecs.events.PhaseChangedDecoder;
import org.tallystick.codecs.events.ProtectionSetDecoder;
import org.tallystick.codecs.events.ReferencePriceSetDecoder;
import org.tallystick.codecs.events.RulesUpgradedDecoder;
import org.tallystick.codecs.events.TradeBustedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.node.storage.StorageException;

/** The transaction that an event is part of, as a node recorded it. */
final class RecordedTransaction implements EventHandler {
    private static final int MOST_KEPT = 12;
    private static final Set<String> ANSWERS =
            Set.of("OrderAccepted", "OrderRejected", "OrderReplaced", "OrderReduced", "OrderChangeRejected");
    private static final Set<Integer> CHANGING_BOOKS = Set.of(
            OrderExpiredDecoder.TEMPLATE_ID, PhaseChangedDecoder.TEMPLATE_ID, AuctionUncrossedDecoder.TEMPLATE_ID);

    final List<FoundEvent> events = new ArrayList<>();
    final Names names = new Names();
    /** Phases that the exchange began by its clock. */
    private final List<FoundEvent> timedPhases = new ArrayList<>();

    /** Instruments whose book an expiry, a phase or an uncross changed before the asked event. */
    private final Set<Long> changedBooks = new HashSet<>();

    private final long seq;

    FoundEvent asked;
    long count;

    /** Null unless the transaction upgraded the rules before the asked event. */
    Rules upgradedTo;

    /** Null unless the transaction amended an instrument before the asked event. */
    InstrumentAmendedDecoder amendment;

    /** Whether the asked event corrects a price after a trade beyond a band. */
    boolean isAtBandEdge;

    /** Whether no bust and no reference price has followed the last trade. */
    private boolean followsTrade;

    /** The last {@code CurrentPriceSet} that a trade caused. */
    private long edgeSeq;

    private FrameHeaderDecoder header;
    private boolean isWhole;

    private RecordedTransaction(long seq) {
        this.seq = seq;
    }

    /** Reads the transaction of an event; a {@link StorageException} if there is none, or it cannot be read. */
    static RecordedTransaction of(NodeSource node, long seq) {
        RecordedTransaction transaction = new RecordedTransaction(seq);
        long logPosition = EventReader.atSeq(node, seq).logPositionBehind();
        try (EventReader reader = new EventReader(node, transaction)) {
            reader.seekLogPosition(logPosition == EventReader.UNKNOWN ? Long.MAX_VALUE : logPosition);
            reader.readWhile(() -> !transaction.isWhole);
            if (transaction.asked == null) {
                throw missing(node, seq, reader);
            }
        }
        return transaction;
    }

    private static StorageException missing(NodeSource node, long seq, EventReader reader) {
        long first = reader.firstSeq();
        if (reader.damage() != null && seq >= first) {
            return new StorageException("the event stream of " + node.name() + " cannot be read at event " + seq + ": "
                    + reader.damage() + ". tally log verify says what is wrong");
        }
        reader.seekEnd();
        long last = reader.nextSeq() - 1;
        if (last < first) {
            return new StorageException(node.name() + " has recorded no event yet");
        }
        return new StorageException(Text.of(
                "%s has no event %,d: it recorded events %,d to %,d. This explains the last one:%n"
                        + "  tally log explain %d %s",
                node.name(), seq, first, last, last, node.option()));
    }

    @Override
    public void onBegin(FrameHeaderDecoder frame) {
        header = frame;
        events.clear();
        timedPhases.clear();
        changedBooks.clear();
        count = 0;
        upgradedTo = null;
        amendment = null;
        followsTrade = false;
    }

    @Override
    public void onEvent(long eventSeq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        count++;
        names.learn(templateId, buffer, offset);
        if (templateId == RulesUpgradedDecoder.TEMPLATE_ID && eventSeq < seq) {
            upgradedTo = new Rules(new RulesUpgradedDecoder()
                    .wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder())
                    .rulesVersion());
        }
        if (templateId == InstrumentAmendedDecoder.TEMPLATE_ID && eventSeq < seq) {
            byte[] copy = new byte[length];
            buffer.getBytes(offset, copy);
            amendment = new InstrumentAmendedDecoder()
                    .wrapAndApplyHeader(new UnsafeBuffer(copy), 0, new MessageHeaderDecoder());
        }
        followEdges(eventSeq, templateId);
        boolean isKept = events.size() < MOST_KEPT || eventSeq == seq;
        boolean changesBook = CHANGING_BOOKS.contains(templateId);
        if (!isKept && !changesBook) {
            return;
        }
        FoundEvent event = FoundEvent.of(eventSeq, templateId, header, names, buffer, offset, length);
        if (isKept) {
            events.add(event);
            asked = eventSeq == seq ? event : asked;
        }
        if (changesBook && eventSeq < seq) {
            changedBooks.add(event.instrumentId());
        }
        String why = templateId == PhaseChangedDecoder.TEMPLATE_ID ? event.word("phaseReason") : null;
        if (why != null && !"PRICE_BAND".equals(why)) {
            timedPhases.add(event);
        }
    }

    private void followEdges(long eventSeq, int templateId) {
        followsTrade = templateId == TradeDecoder.TEMPLATE_ID
                || followsTrade
                        && templateId != TradeBustedDecoder.TEMPLATE_ID
                        && templateId != ReferencePriceSetDecoder.TEMPLATE_ID;
        if (followsTrade && templateId == CurrentPriceSetDecoder.TEMPLATE_ID) {
            edgeSeq = eventSeq;
        }
        if (eventSeq == seq) {
            isAtBandEdge = edgeSeq == (templateId == ProtectionSetDecoder.TEMPLATE_ID ? seq - 1 : seq);
        }
    }

    /** False for most transactions: those that begin with the answer to a new order or a change. */
    boolean mayBeginWithDueEvents() {
        return !ANSWERS.contains(events.get(0).at().event());
    }

    /** Whether the book of the asked event was still as before the transaction, but for its own uncross. */
    boolean isBookAsBefore() {
        return !changedBooks.contains(asked.instrumentId());
    }

    /** The phase that the exchange began by its clock, and that the asked event belongs to; null for none. An uncross comes before it. */
    FoundEvent timedPhase() {
        boolean isUncross = asked.message().templateId() == AuctionUncrossedDecoder.TEMPLATE_ID
                || "NONE".equals(asked.word("aggressor"));
        return timedPhases.stream()
                .filter(phase -> phase.instrumentId().equals(asked.instrumentId()))
                .filter(phase -> isUncross ? phase.at().seq() > seq : phase.at().seq() <= seq)
                .reduce((earlier, later) -> isUncross ? earlier : later)
                .filter(phase -> phase.at().seq() != seq)
                .orElse(null);
    }

    @Override
    public void onCommit(FrameHeaderDecoder frame) {
        isWhole = asked != null;
    }
}
