package org.tallystick.gateway.feed;

import java.util.HashMap;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntHashSet;
import org.tallystick.client.clearing.LedgerReplica;
import org.tallystick.client.market.ReaderState;
import org.tallystick.codecs.events.InstrumentAmendedDecoder;
import org.tallystick.codecs.events.InstrumentDefinedDecoder;
import org.tallystick.codecs.events.InstrumentDelistedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.PositionChangedDecoder;
import org.tallystick.codecs.schema.OrderView;

/**
 * Finds the event from which a participant's view would be wrong in a reader that skips {@code InstrumentAmended}. Its
 * connection ends there. The reader then rejects the next snapshot, which has other instruments, and a new one starts
 * with the current parameters.
 */
final class OlderView {
    private final ReaderState state;
    private final int participantId;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrderView orders = new OrderView();

    /** The symbols under which the reader still shows renamed instruments. */
    private final Map<Integer, String> staleSymbols = new HashMap<>();

    /** Derivatives whose prices or quantities its ledger would truncate to the old tick or lot. */
    private final IntHashSet truncated = new IntHashSet();

    OlderView(ReaderState state, int participantId) {
        this.state = state;
        this.participantId = participantId;
    }

    /** Takes each event of the view. */
    boolean isWrongAfter(int templateId, DirectBuffer buffer, int offset) {
        return switch (templateId) {
            case InstrumentAmendedDecoder.TEMPLATE_ID ->
                onAmended(new InstrumentAmendedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case InstrumentDefinedDecoder.TEMPLATE_ID ->
                staleSymbols.containsValue(new InstrumentDefinedDecoder()
                        .wrapAndApplyHeader(buffer, offset, header)
                        .symbol());
            case InstrumentDelistedDecoder.TEMPLATE_ID -> {
                int id = new InstrumentDelistedDecoder()
                        .wrapAndApplyHeader(buffer, offset, header)
                        .instrumentId();
                staleSymbols.remove(id);
                truncated.remove(id);
                yield false;
            }
            case PositionChangedDecoder.TEMPLATE_ID ->
                !truncated.isEmpty()
                        && truncated.contains(new PositionChangedDecoder()
                                .wrapAndApplyHeader(buffer, offset, header)
                                .instrumentId());
            default ->
                !truncated.isEmpty()
                        && OrderView.isIn(templateId)
                        && truncated.contains(
                                orders.of(templateId, buffer, offset).instrumentId());
        };
    }

    private boolean onAmended(InstrumentAmendedDecoder event) {
        int id = event.instrumentId();
        staleSymbols.putIfAbsent(id, event.previousSymbol());
        staleSymbols.remove(id, event.symbol());
        LedgerReplica ledger = state.feed().ledger();
        if (state.hasFinerUnits()
                && ledger.instrument(id) != null
                && ledger.instrument(id).contract().terms().isDerivative()) {
            truncated.add(id);
            return ledger.isExposed(participantId, id);
        }
        return staleSymbols.containsValue(event.symbol());
    }
}
