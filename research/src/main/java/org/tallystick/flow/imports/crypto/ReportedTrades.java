package org.tallystick.flow.imports.crypto;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.tallystick.flow.imports.crypto.VenueRecord.Kind;

/** The latest trades of an instrument. A log may report each twice: by itself, and within an aggregate. */
final class ReportedTrades {
    private static final int MAX_KEPT = 10_000;
    private static final long KEPT_NS = TimeUnit.MINUTES.toNanos(1);

    private final NavigableMap<Long, LevelEvent> byLastId = new TreeMap<>();
    private boolean hasSingles;

    /** Notes a trade or an aggregate, and returns the quantity that no earlier one has reported. */
    long newQty(LevelEvent trade) {
        hasSingles |= trade.kind() == Kind.TRADE;
        if (trade.id() < 0 || trade.previousId() >= trade.id()) {
            return trade.kind() == Kind.AGGREGATE && hasSingles ? 0 : trade.qty();
        }
        Map.Entry<Long, LevelEvent> around = byLastId.ceilingEntry(trade.id());
        if (around != null && includes(around.getValue(), trade)) {
            return 0;
        }
        long qty = trade.qty();
        if (trade.kind() == Kind.AGGREGATE) {
            Map<Long, LevelEvent> parts = byLastId.subMap(trade.previousId(), false, trade.id(), true);
            for (LevelEvent part : parts.values()) {
                qty = Math.max(0, qty - part.qty());
            }
            parts.clear();
        }
        byLastId.put(trade.id(), trade);
        while (byLastId.size() > MAX_KEPT
                || !byLastId.isEmpty()
                        && trade.timeNs() - byLastId.firstEntry().getValue().timeNs() > KEPT_NS) {
            byLastId.pollFirstEntry();
        }
        return qty;
    }

    /** Some venues give several trades one id. */
    private static boolean includes(LevelEvent earlier, LevelEvent trade) {
        return earlier.previousId() <= trade.previousId()
                && earlier.price() == trade.price()
                && (earlier.kind() != trade.kind()
                        || earlier.timeNs() == trade.timeNs() && earlier.qty() == trade.qty());
    }
}
