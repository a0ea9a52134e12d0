package org.tallystick.simulation.checks;

import java.util.Map;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.engine.TradingVenue;
import org.tallystick.simulation.venue.Live;
import org.tallystick.simulation.venue.Part;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.ShardListener;
import org.tallystick.simulation.venue.Snapshot;
import org.tallystick.simulation.venue.Venue;
import org.tallystick.simulation.venue.Violation;

/** Each kind of record in a snapshot is as large as what is live allows, however old the venue is. */
public final class Age implements Part {
    private static final String BOUNDED = "state follows what is live";
    private static final int BASE_BYTES = 8 << 10;
    private static final int BYTES_EACH = 200;
    private static final long MOST_MARKET_BYTES = 32L << 20;

    private final Venue venue;

    public Age(Venue venue) {
        this.venue = venue;
        venue.shards()
                .forEach(shard -> shard.listen(new ShardListener() {
                    @Override
                    public void onSnapshot(Snapshot snapshot) {
                        // Older rules remove nothing. What they have left goes with the first delisting.
                        if (shard.rules().has(Rules.Feature.CHANGES)) {
                            measure(shard, snapshot);
                        }
                    }
                }));
    }

    private static void measure(Shard shard, Snapshot snapshot) {
        Map<String, Long> bytes = new TreeMap<>();
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        for (byte[] record : snapshot.records()) {
            bytes.merge(
                    WireSchema.snapshot()
                            .nameOf(header.wrap(new UnsafeBuffer(record), 0).templateId()),
                    (long) record.length,
                    Long::sum);
        }
        bytes.forEach((kind, length) -> {
            long allowed = BASE_BYTES + BYTES_EACH * things(shard, kind);
            Violation.require(
                    length <= allowed,
                    BOUNDED,
                    () -> shard + " has " + length + " bytes of " + kind + ", and may have " + allowed);
        });
        long memory = shard.exchange().memoryBytes();
        Violation.require(
                memory <= MOST_MARKET_BYTES, BOUNDED, () -> "the market of " + shard + " takes " + memory + " bytes");
    }

    /** What is live, or the size of a window over the past that the manual states. A new kind of record has no window. */
    private static long things(Shard shard, String kind) {
        TradingVenue state = shard.engine().venue();
        return switch (kind) {
            case "TradeChunk" -> MessageLimits.MAX_RECENT_TRADES;
            case "DefaultedTradesRecord" -> MessageLimits.MAX_RECENT_TRADES / Long.SIZE;
            case "KeyRecord" -> MessageLimits.MAX_KEYS;
            case "TokenRecord" -> MessageLimits.MAX_TOKENS;
            case "ReportChunk" ->
                2L * state.sessions().count() * state.genesis().ringBytesPerSession() / BYTES_EACH;
            case "InstrumentRecord",
                    "ClearingRecord",
                    "SafeguardsRecord",
                    "SettlementTermsRecord",
                    "ScheduleRecord",
                    "ProtectionRecord" ->
                Live.instruments(shard).size()
                        + (shard.exchange().instruments().ids().retired().isEmpty()
                                ? state.genesis().maxInstruments()
                                : MessageLimits.MAX_EXPIRED_LISTED);
            case "OrderChunk", "TermsChunk" -> shard.exchange().openOrders();
            case "AlertRecord" -> state.alerts().count();
            default -> 2L * state.accounts().count();
        };
    }

    @Override
    public void finish() {
        venue.shards().forEach(Shard::takeSnapshot);
    }
}
