package org.tallystick.client.market;

import java.util.Arrays;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.clearing.LedgerView;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.events.ClearingSetDecoder;
import org.tallystick.codecs.events.ClearingSetEncoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderEncoder;

/** Gives the present margin tiers to readers without {@code MarginTermsSet}. They take tiers only from an instrument's definition. */
final class OlderTerms {
    /** The schema version that brought {@code MarginTermsSet}. */
    static final int REPLACEABLE_SINCE = 3;

    private OlderTerms() {}

    /** An outdated {@code ClearingSet} with the present terms, and any other event as it is. */
    static byte[] update(byte[] event, LedgerView ledger) {
        MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(new UnsafeBuffer(event), 0);
        if (header.templateId() != ClearingSetDecoder.TEMPLATE_ID) {
            return event;
        }
        ClearingSetDecoder first = new ClearingSetDecoder().wrapAndApplyHeader(header.buffer(), 0, header);
        ClearedInstrument instrument = ledger.instrument(first.instrumentId());
        if (instrument == null
                || instrument.contract().terms().equals(ClearingTerms.read(first.clearing(), first.limit()))) {
            return event;
        }
        ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();
        ClearingSetEncoder present = new ClearingSetEncoder()
                .wrapAndApplyHeader(bytes, 0, new MessageHeaderEncoder())
                .instrumentId(first.instrumentId());
        int length = instrument.contract().terms().write(present.clearing(), present.limit());
        return Arrays.copyOf(bytes.byteArray(), length);
    }
}
