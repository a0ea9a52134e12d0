package org.tallystick.client;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Int2IntHashMap;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.entry.BusinessMessageRejectDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.ListedClearingDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.NewOrderBracketDecoder;
import org.tallystick.codecs.entry.NewOrderPairDecoder;
import org.tallystick.codecs.entry.OrderEntryDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ListKind;

/**
 * Makes the legs of a bracket reduce-only in a derivative, if they carry {@link OrderBuilder#REDUCES_BY_DEFAULT}. The exchange
 * rejects reduce-only orders in other instruments, so a session lists an instrument's clearing before the first such bracket.
 */
final class LegDefaults {
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int UNKNOWN = -1;

    /** The flags that such a leg gets, by instrument. An instrument never changes its kind. */
    private final Int2IntHashMap flagsByInstrument = new Int2IntHashMap(UNKNOWN);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ReportHeaderDecoder report = new ReportHeaderDecoder();
    private final OrderEntryDecoder entry = new OrderEntryDecoder();
    private boolean mayRest;
    private int askedId;
    private long askedSeq;
    private boolean isListRejected;

    /** Sets whether the rules let reduce-only orders rest. */
    void onAttached(boolean mayReduceOnlyRest) {
        mayRest = mayReduceOnlyRest;
    }

    /** Settles the flags of a message's legs. Returns the instrument that must be {@linkplain #ask listed} first, or 0. */
    int apply(MutableDirectBuffer buffer, int offset) {
        int templateId = header.wrap(buffer, offset).templateId();
        int legs = templateId == NewOrderBracketDecoder.TEMPLATE_ID
                ? 2
                : templateId == NewOrderPairDecoder.TEMPLATE_ID ? 1 : 0;
        for (int leg = 1; leg <= legs; leg++) {
            entry.wrap(
                    buffer,
                    offset + BODY + NewOrderPairDecoder.firstEncodingOffset() + leg * OrderEntryDecoder.ENCODED_LENGTH);
            int flags = entry.flags().getRaw();
            if ((flags & OrderBuilder.REDUCES_BY_DEFAULT) != 0) {
                int added = flagsIn(entry.instrumentId());
                if (added == UNKNOWN) {
                    return entry.instrumentId();
                }
                buffer.putByte(entry.flags().offset(), (byte) (flags & ~OrderBuilder.REDUCES_BY_DEFAULT | added));
            }
        }
        isListRejected &= legs == 0;
        return 0;
    }

    /** If the exchange rejects the list, the safe flag goes out, and the exchange judges the bracket. */
    private int flagsIn(int instrumentId) {
        if (!mayRest || instrumentId < 1) {
            return 0;
        }
        return flagsByInstrument.getOrDefault(instrumentId, isListRejected ? ExchangeCommands.REDUCE_ONLY : UNKNOWN);
    }

    /** Lists an instrument's clearing, unless a question is unanswered. Returns the negative result for the bracket. */
    long ask(ExchangeSession session, int instrumentId) {
        if (askedSeq < session.nextClientSeq() - session.unacknowledged()) {
            long result = session.listing()
                    .begin(ListKind.CLEARING)
                    .instrument(instrumentId)
                    .requestPage();
            if (result < 0) {
                return result;
            }
            askedId = instrumentId;
            askedSeq = result;
        }
        return ExchangeSession.BACK_PRESSURED;
    }

    /** Returns whether the report answers {@link #ask}, and so is not for the listener. */
    boolean onReport(DirectBuffer buffer, int offset, int templateId) {
        if (askedSeq == 0 || report.wrap(buffer, offset + BODY).clientSeq() != askedSeq) {
            return false;
        }
        if (templateId == ListedClearingDecoder.TEMPLATE_ID) {
            ListedClearingDecoder listed = new ListedClearingDecoder().wrapAndApplyHeader(buffer, offset, header);
            boolean isDerivative = listed.clearing().clearingKind() != ClearingKind.SPOT;
            flagsByInstrument.put(listed.instrumentId(), isDerivative ? ExchangeCommands.REDUCE_ONLY : 0);
        } else if (templateId == ListEndDecoder.TEMPLATE_ID) {
            flagsByInstrument.putIfAbsent(askedId, 0);
        } else if (templateId == BusinessMessageRejectDecoder.TEMPLATE_ID) {
            isListRejected = true;
        } else {
            // An expiry, for example, happens in the transaction of whichever request comes next.
            return false;
        }
        return true;
    }
}
