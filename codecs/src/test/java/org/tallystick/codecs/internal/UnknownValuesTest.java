package org.tallystick.codecs.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.entry.BusinessMessageRejectDecoder;
import org.tallystick.codecs.entry.BusinessMessageRejectEncoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.snapshot.SafeguardsRecordDecoder;
import org.tallystick.codecs.types.RejectReason;

/** What a reader makes of an enumeration value that its schema lacks. */
final class UnknownValuesTest {
    private final UnsafeBuffer bytes = new UnsafeBuffer(new byte[1024]);

    private BusinessMessageRejectDecoder reject(int reason) {
        new BusinessMessageRejectEncoder().wrapAndApplyHeader(bytes, 0, new MessageHeaderEncoder());
        bytes.putByte(8 + BusinessMessageRejectEncoder.reasonEncodingOffset(), (byte) reason);
        return new BusinessMessageRejectDecoder().wrapAndApplyHeader(bytes, 0, new MessageHeaderDecoder());
    }

    @Test
    void shouldDecodeAnUnknownValueAsNullAndKeepItsNumber() {
        BusinessMessageRejectDecoder reject = reject(250);

        assertEquals(RejectReason.NULL_VAL, reject.reason());
        assertEquals(250, reject.reasonRaw());
        assertTrue(WireSchema.orderEntry().message("BusinessMessageReject").hasUnknownValue(bytes, 0));
    }

    @Test
    void shouldRejectAnUnknownValueInALookupAndInASnapshot() {
        bytes.putByte(SafeguardsRecordDecoder.heldKindEncodingOffset(), (byte) 250);
        var record = new SafeguardsRecordDecoder().wrap(bytes, 0, SafeguardsRecordDecoder.BLOCK_LENGTH, 3);

        assertThrows(IllegalArgumentException.class, record::heldKind);
        assertThrows(IllegalArgumentException.class, () -> RejectReason.get((short) 250));
    }
}
