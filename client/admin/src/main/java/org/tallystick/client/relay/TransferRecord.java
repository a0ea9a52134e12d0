package org.tallystick.client.relay;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.agrona.DirectBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.events.AccountClosedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.ShardTransferEndedDecoder;
import org.tallystick.codecs.events.ShardTransferTakenDecoder;

/**
 * Collects, from one shard's events, the transfers that another shard has lost. The events may arrive in any order, and
 * repeatedly.
 */
@InternalApi
public final class TransferRecord implements EventHandler {
    private final ShardView witness;
    private final int otherShard;
    private final boolean isOfSender;
    private final long first;
    private final long last;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final NavigableMap<Long, Found> found = new TreeMap<>();
    private final Map<Integer, Integer> closedAccounts = new HashMap<>();

    /** Reads the events of a shard's current history. */
    @FunctionalInterface
    public interface Source {
        /**
         * Passes the events of {@link TransferRecord#shard()} to the record, at least the topics money and accounts.
         * May start with the newest events, and stop once {@link TransferRecord#isComplete()} is true.
         *
         * @param record names the shard, and receives the events
         */
        void read(TransferRecord record);
    }

    private record Found(long seq, RecordedTransfer transfer) {}

    TransferRecord(ShardView sender, ShardView receiver) {
        long ended = sender.endedTo(receiver.shard());
        long taken = receiver.takenFrom(sender.shard());
        isOfSender = ended > taken;
        witness = isOfSender ? sender : receiver;
        otherShard = (isOfSender ? receiver : sender).shard();
        first = Math.min(ended, taken) + 1;
        last = Math.max(ended, taken);
    }

    /** {@return the number of the shard whose events this record needs} */
    public int shard() {
        return witness.shard();
    }

    /** {@return the sequence number of the newest event that this record may need} */
    public long lastSeq() {
        return witness.eventSeq();
    }

    /** {@return whether all lost transfers have been found} */
    public boolean isComplete() {
        return found.size() == last - first + 1;
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        if (templateId == ShardTransferEndedDecoder.TEMPLATE_ID && isOfSender) {
            ShardTransferEndedDecoder event =
                    new ShardTransferEndedDecoder().wrapAndApplyHeader(buffer, offset, header);
            add(
                    seq,
                    new RecordedTransfer(
                            shard(),
                            event.toShard(),
                            event.transferNumber(),
                            event.assetId(),
                            event.accountId(),
                            event.toAccountId(),
                            event.amount(),
                            event.reference(),
                            event.transferStatus()));
        } else if (templateId == ShardTransferTakenDecoder.TEMPLATE_ID && !isOfSender) {
            ShardTransferTakenDecoder event =
                    new ShardTransferTakenDecoder().wrapAndApplyHeader(buffer, offset, header);
            int payerId = event.accountId() > 0 ? event.accountId() : event.toAccountId();
            add(
                    seq,
                    new RecordedTransfer(
                            event.fromShard(),
                            shard(),
                            event.transferNumber(),
                            event.assetId(),
                            payerId,
                            event.toAccountId(),
                            event.amount(),
                            event.reference(),
                            event.transferStatus()));
        } else if (templateId == AccountClosedDecoder.TEMPLATE_ID) {
            AccountClosedDecoder event = new AccountClosedDecoder().wrapAndApplyHeader(buffer, offset, header);
            closedAccounts.put(event.accountId(), event.participantId());
        }
    }

    /** A reset can bring a number back, so the newest event counts. */
    private void add(long seq, RecordedTransfer transfer) {
        if ((isOfSender ? transfer.toShard() : transfer.fromShard()) == otherShard
                && transfer.number() >= first
                && transfer.number() <= last) {
            found.merge(transfer.number(), new Found(seq, transfer), (old, next) -> old.seq > seq ? old : next);
        }
    }

    int losingShard() {
        return otherShard;
    }

    List<RecordedTransfer> transfers() {
        return found.values().stream().map(Found::transfer).toList();
    }

    /** The owners of accounts that the shard has closed, by account. */
    Map<Integer, Integer> closedAccounts() {
        return closedAccounts;
    }

    /** Whether the lost transfers are exactly what the totals of the two shards differ by. */
    boolean explains(TransferSums sums) {
        BigDecimal lost = transfers().stream()
                .filter(each ->
                        each.hasArrived() && each.assetId() == sums.asset().id())
                .map(each -> sums.asset().amount(each.amount()))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
        return sums.excess().compareTo(isOfSender ? lost.negate() : lost) == 0;
    }

    String gap() {
        return "The events of shard " + shard() + " have only " + found.size() + " of the transfers " + first + " to "
                + last + " that shard " + otherShard
                + " has lost. If they were purged, give 'tally shards reconcile' a backup of shard " + shard()
                + " with --backup.";
    }
}
