package org.tallystick.client.relay;

import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.tallystick.client.clearing.Asset;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.entry.ListedShardAssetDecoder;

/** The transfers in one direction. The sender was read before and after the receiver, which is null if it was not read. */
record TransferPair(ShardView before, ShardView receiver, ShardView after, int to) {
    String conflict() {
        return receiver == null ? null : ShardView.conflict(before, receiver, after);
    }

    /** They change whenever a transfer is taken or ends. */
    List<Long> numbers() {
        return List.of(before.endedTo(to), receiver.takenFrom(after.shard()), after.endedTo(to));
    }

    /** By asset. */
    List<TransferSums> sums() {
        Set<Integer> assetIds = new TreeSet<>(after.sumsWith(to).keySet());
        if (receiver != null) {
            assetIds.addAll(receiver.sumsWith(after.shard()).keySet());
        }
        return assetIds.stream().map(this::sums).toList();
    }

    List<TransferSums> wrongSums() {
        return sums().stream().filter(each -> each.excess().signum() != 0).toList();
    }

    private TransferSums sums(int assetId) {
        int from = after.shard();
        Asset asset = after.asset(assetId) == null ? receiver.asset(assetId) : after.asset(assetId);
        Side last = Side.of(asset, after.sumsWith(to).get(assetId));
        BigDecimal underWay = last.underWay;
        BigDecimal received = null;
        if (receiver != null) {
            received = Side.of(asset, receiver.sumsWith(from).get(assetId)).received;
            // Between the readings of the sender, a relay may have booked all that has ended since, and one transfer
            // more.
            BigDecimal least = Side.of(asset, before.sumsWith(to).get(assetId)).arrived();
            boolean isExplained = received.compareTo(last.arrived().add(last.oldest)) == 0
                    || received.compareTo(least) >= 0 && received.compareTo(last.arrived()) <= 0;
            if (isExplained && conflict() == null) {
                underWay = underWay.add(last.arrived()).subtract(received);
            }
        }
        return new TransferSums(asset, from, to, last.sent, received, last.returned, underWay);
    }

    /** What one shard lists of one asset and one other shard. */
    private record Side(
            BigDecimal sent, BigDecimal returned, BigDecimal underWay, BigDecimal oldest, BigDecimal received) {
        static Side of(Asset asset, ListedShardAssetDecoder entry) {
            BigDecimal zero = asset.amount(0);
            return entry == null
                    ? new Side(zero, zero, zero, zero, zero)
                    : new Side(
                            wide(asset, entry, ListedShardAssetDecoder.sentEncodingOffset()),
                            wide(asset, entry, ListedShardAssetDecoder.returnedEncodingOffset()),
                            asset.amount(entry.underWay()),
                            asset.amount(entry.oldestAmount()),
                            wide(asset, entry, ListedShardAssetDecoder.receivedEncodingOffset()));
        }

        private static BigDecimal wide(Asset asset, ListedShardAssetDecoder entry, int offset) {
            return asset.amount(new ExactNumber().read(entry.buffer(), entry.offset() + offset));
        }

        BigDecimal arrived() {
            return sent.subtract(returned).subtract(underWay);
        }
    }
}
