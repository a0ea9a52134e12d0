package org.tallystick.archive.restore;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.client.EventHandler;
import org.tallystick.client.access.TokenTable;
import org.tallystick.codecs.events.AccountClosedDecoder;
import org.tallystick.codecs.events.CapacitySetDecoder;
import org.tallystick.codecs.events.FreezeChangedDecoder;
import org.tallystick.codecs.events.InstrumentAmendedDecoder;
import org.tallystick.codecs.events.InstrumentDelistedDecoder;
import org.tallystick.codecs.events.KeyRegisteredDecoder;
import org.tallystick.codecs.events.KeyRevokedDecoder;
import org.tallystick.codecs.events.LimitChangedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.MmpGroupSetDecoder;
import org.tallystick.codecs.events.MmpSetDecoder;
import org.tallystick.codecs.events.OrderAcceptedDecoder;
import org.tallystick.codecs.events.OrderCancelledDecoder;
import org.tallystick.codecs.events.ParticipantChangedDecoder;
import org.tallystick.codecs.events.ParticipantClosedDecoder;
import org.tallystick.codecs.events.TokenRegisteredDecoder;
import org.tallystick.codecs.events.TokenRevokedDecoder;
import org.tallystick.codecs.events.TradeBustedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.events.TraderStatusChangedDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.node.storage.StorageException;

/**
 * What a record has after the last event that is restored.
 *
 * @param firstSeq 0 where the record has nothing later. It lies beyond the span's next event where the record was purged
 * @param lastTimeNs log time of the last event
 * @param counts how many of each kind that an operator must follow up, by its name in the plural
 * @param revokedTokens API tokens that the restored exchange does not know as revoked
 * @param damage what ended the reading early, or null
 */
public record LostEvents(
        long firstSeq,
        long lastSeq,
        long lastTimeNs,
        Map<String, Long> counts,
        List<RevokedKey> revokedKeys,
        List<TokenTable.Entry> revokedTokens,
        String damage) {
    private static final int FRAMES_A_REPORT = 4096;

    /** A key that the restored exchange does not know as revoked. */
    public record RevokedKey(String publicKey, String owner, String client) {}

    /**
     * Reads a record from the end of a span on, as far as it can be read.
     *
     * @throws StorageException where it is the record of another cluster or history
     */
    public static LostEvents of(NodeSource record, RecordSpan span, JobProgress progress) {
        Collector lost = new Collector();
        long from = span.eventsTo().eventSeq() + 1;
        long clusterId = EventReader.clusterId(record);
        try (EventReader reader = new EventReader(record, lost)) {
            reader.seekEnd();
            long end = reader.nextSeq();
            reader.seekSeq(from);
            boolean overlaps = reader.nextSeq() == from
                    && reader.position() > record.events().startPosition();
            if (clusterId != 0 && clusterId != span.clusterId()
                    || overlaps && reader.runningHash() != span.eventsTo().runningHash()) {
                throw new StorageException(record.name() + " does not continue "
                        + span.source().name() + ": it is of another cluster or history"
                        + (clusterId == span.clusterId()
                                ? ""
                                : " (cluster " + clusterId + ", not " + span.clusterId() + ")"));
            }
            for (long frames = 0; reader.next(); frames++) {
                if (frames % FRAMES_A_REPORT == 0) {
                    progress.onProgress("reading " + record.name(), "events", reader.nextSeq() - from, end - from);
                }
            }
            return new LostEvents(
                    lost.firstSeq,
                    lost.lastSeq,
                    reader.logTimeNs(),
                    lost.counts,
                    lost.revokedKeys,
                    lost.tokens.all(),
                    reader.damage());
        }
    }

    /** The name under which an event is counted, or null. */
    public static String kindOf(int templateId, DirectBuffer buffer, int offset) {
        return switch (templateId) {
            case OrderAcceptedDecoder.TEMPLATE_ID -> "new orders";
            case OrderCancelledDecoder.TEMPLATE_ID -> "cancels";
            case TradeDecoder.TEMPLATE_ID -> "trades";
            case TradeBustedDecoder.TEMPLATE_ID -> "busts";
            case TransferBookedDecoder.TEMPLATE_ID ->
                kindOfPayment(new TransferBookedDecoder()
                        .wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder())
                        .transferKind());
            case LimitChangedDecoder.TEMPLATE_ID -> "changes of limits";
            case MmpSetDecoder.TEMPLATE_ID, MmpGroupSetDecoder.TEMPLATE_ID -> "changes of market maker protection";
            case TraderStatusChangedDecoder.TEMPLATE_ID -> "blocks, kills and releases";
            case FreezeChangedDecoder.TEMPLATE_ID -> "freezes and releases of money";
            case ParticipantChangedDecoder.TEMPLATE_ID -> "changes of roles and of gateways' lists";
            case AccountClosedDecoder.TEMPLATE_ID, ParticipantClosedDecoder.TEMPLATE_ID -> "closures";
            case InstrumentAmendedDecoder.TEMPLATE_ID, InstrumentDelistedDecoder.TEMPLATE_ID ->
                "amendments and delistings";
            case CapacitySetDecoder.TEMPLATE_ID -> "changes of capacity limits";
            case KeyRegisteredDecoder.TEMPLATE_ID -> "new keys";
            case TokenRegisteredDecoder.TEMPLATE_ID -> "new tokens";
            default -> null;
        };
    }

    private static String kindOfPayment(TransferKind kind) {
        return switch (kind) {
            case DEPOSIT, INSURANCE -> "deposits";
            case WITHDRAWAL, PAYOUT -> "withdrawals and payouts";
            case TO_SHARD, FROM_SHARD, SHARD_RETURN -> "transfers between shards";
            default -> null;
        };
    }

    private static final class Collector implements EventHandler {
        private final Map<String, Long> counts = new LinkedHashMap<>();
        private final List<RevokedKey> revokedKeys = new ArrayList<>();
        private final TokenTable tokens = new TokenTable();
        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private long firstSeq;
        private long lastSeq;

        @Override
        public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
            firstSeq = firstSeq == 0 ? seq : firstSeq;
            lastSeq = seq;
            String kind = kindOf(templateId, buffer, offset);
            if (kind != null) {
                counts.merge(kind, 1L, Long::sum);
            } else if (templateId == KeyRevokedDecoder.TEMPLATE_ID) {
                KeyRevokedDecoder key = new KeyRevokedDecoder().wrapAndApplyHeader(buffer, offset, header);
                revokedKeys.add(new RevokedKey(key.publicKey(), key.owner(), key.client()));
            } else if (templateId == TokenRevokedDecoder.TEMPLATE_ID) {
                tokens.onEvent(seq, 0, templateId, buffer, offset, 0);
            }
        }
    }
}
