package org.tallystick.connector;

import java.util.List;
import org.tallystick.client.trading.Ending;
import org.tallystick.codecs.types.CancelReason;

/**
 * An accepted order as one answer shows it.
 *
 * @param clientId     as given to {@link PolledExchange#place}
 * @param version      never falls as the order changes: an event number or the time of the last change; 0 if there is none
 * @param quantity     the total, the filled part included
 * @param fills        those that the answer has, oldest first
 * @param ending       null while the order is open
 * @param cancelReason null unless it was cancelled for a known reason
 */
public record PolledOrder(
        String clientId,
        long orderId,
        int accountId,
        long version,
        long price,
        long quantity,
        long filled,
        List<Part> fills,
        Ending ending,
        CancelReason cancelReason) {
    /**
     * A fill.
     *
     * @param filled the order's filled quantity after it
     */
    public record Part(long price, long quantity, long filled) {}

    /** Whether the answer has every fill after this filled quantity. */
    boolean hasFillsAfter(long known) {
        long reached = known;
        for (Part fill : fills) {
            reached = fill.filled - fill.quantity <= reached ? Math.max(reached, fill.filled) : reached;
        }
        return reached >= filled;
    }
}
