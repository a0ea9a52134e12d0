package org.tallystick.terminal.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MarkSetDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.codecs.types.TransferKind;

/** The fundings in the event stream of a perpetual with one long and one short, which is due every second. */
final class ScheduledFundings implements EventHandler {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final List<Funding> all = new ArrayList<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private long timeNs;

    private record Funding(long dueNs, long paidNs, List<Long> cents) {}

    @Override
    public void onBegin(FrameHeaderDecoder frame) {
        timeNs = frame.engineTime();
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        if (templateId == MarkSetDecoder.TEMPLATE_ID) {
            MarkSetDecoder mark = new MarkSetDecoder().wrapAndApplyHeader(buffer, offset, header);
            if (mark.markKind() == MarkKind.FUNDING) {
                all.add(new Funding(mark.scheduledTime(), timeNs, new ArrayList<>()));
            }
        } else if (templateId == TransferBookedDecoder.TEMPLATE_ID) {
            TransferBookedDecoder transfer = new TransferBookedDecoder().wrapAndApplyHeader(buffer, offset, header);
            if (transfer.transferKind() == TransferKind.FUNDING) {
                all.get(all.size() - 1).cents.add(transfer.amount());
            }
        }
    }

    int count() {
        return all.size();
    }

    /** One payment makes up the due times without a leader. So the long pays for all the time, and for none twice. */
    void assertEachPaidOnce(long centsPerSecond) {
        long longestNs = 0;
        for (int i = 1; i < all.size(); i++) {
            Funding each = all.get(i);
            long sinceNs = all.get(i - 1).paidNs;
            assertEquals((sinceNs / INTERVAL_NS + 1) * INTERVAL_NS, each.dueNs, all::toString);
            assertTrue(each.paidNs >= each.dueNs && each.cents.size() <= 2, each::toString);
            assertEquals(
                    (double) centsPerSecond * (each.paidNs - sinceNs) / INTERVAL_NS,
                    each.cents.get(0),
                    1,
                    each::toString);
            longestNs = Math.max(longestNs, each.paidNs - sinceNs);
        }
        assertTrue(longestNs > 2 * INTERVAL_NS, () -> "no due time fell into the failover: " + all);
    }
}
