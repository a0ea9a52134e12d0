package org.tallystick.client.relay;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.clearing.Asset;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.ListedAccountDecoder;
import org.tallystick.codecs.entry.ListedAssetDecoder;
import org.tallystick.codecs.entry.ListedDifferenceDecoder;
import org.tallystick.codecs.entry.ListedParticipantDecoder;
import org.tallystick.codecs.entry.ListedRestoreDecoder;
import org.tallystick.codecs.entry.ListedShardAssetDecoder;
import org.tallystick.codecs.entry.ListedShardDecoder;
import org.tallystick.codecs.entry.ShardReceiptDecoder;
import org.tallystick.codecs.entry.ShardTransferReportDecoder;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.OperatorCommand;

/** What one shard has listed about its transfers with the others. */
final class ShardView {
    private static final String RESTORED = " If it was restored from a backup, run 'tally shards reconcile'.";

    private final NavigableMap<Integer, ListedShardDecoder> links = new TreeMap<>();
    private final NavigableMap<Integer, ShardTransferReportDecoder> oldest = new TreeMap<>();
    private final NavigableMap<Integer, NavigableMap<Integer, ListedShardAssetDecoder>> sums = new TreeMap<>();
    private final NavigableMap<Integer, Asset> assets = new TreeMap<>();
    private final NavigableMap<Integer, ListedRestoreDecoder> restores = new TreeMap<>();
    private final NavigableMap<Integer, ListedParticipantDecoder> participants = new TreeMap<>();
    private final NavigableMap<Integer, ListedAccountDecoder> accounts = new TreeMap<>();
    private final List<ListedDifferenceDecoder> differences = new ArrayList<>();
    private ListEndDecoder end;

    void add(RequestOutcome page) {
        page.all(ListedShardDecoder::new).forEach(link -> links.put(link.otherShard(), link));
        page.all(ShardTransferReportDecoder::new).forEach(transfer -> oldest.put(transfer.toShard(), transfer));
        page.all(ListedShardAssetDecoder::new)
                .forEach(entry -> sums.computeIfAbsent(entry.otherShard(), any -> new TreeMap<>())
                        .put(entry.assetId(), entry));
        page.all(ListedAssetDecoder::new)
                .forEach(each -> assets.put(each.assetId(), new Asset(each.assetId(), each.symbol(), each.decimals())));
        page.all(ListedRestoreDecoder::new).forEach(each -> restores.put(each.ofShard(), each));
        page.all(ListedParticipantDecoder::new).forEach(each -> participants.put(each.participantId(), each));
        page.all(ListedAccountDecoder::new).forEach(each -> accounts.put(each.accountId(), each));
        differences.addAll(page.all(ListedDifferenceDecoder::new));
        end = page.first(ListEndDecoder::new);
    }

    int shard() {
        return end.shard();
    }

    long clusterId() {
        return end.clusterId();
    }

    long eventSeq() {
        return end.eventSeq();
    }

    /** Whether its rules have the commands that are bound to a generation. */
    boolean canReconcile() {
        return end.rulesVersion()
                >= DataDictionary.command(ShardReceiptDecoder.TEMPLATE_ID).rules();
    }

    long generation() {
        return generationOf(shard());
    }

    /** As it is registered here. */
    long generationOf(int shard) {
        return restores.containsKey(shard) ? restores.get(shard).generation() : 0;
    }

    boolean isHeld() {
        return restores.containsKey(shard()) && restores.get(shard()).held() != 0;
    }

    boolean hasDifferences() {
        return restores.containsKey(shard()) && restores.get(shard()).differences() > 0;
    }

    List<TransferDifference> differences() {
        return differences.stream()
                .map(each -> TransferDifference.of(shard(), asset(each.assetId()), each))
                .toList();
    }

    NavigableMap<Integer, ListedParticipantDecoder> participants() {
        return participants;
    }

    NavigableMap<Integer, ListedAccountDecoder> accounts() {
        return accounts;
    }

    /** Begins a command for this generation of the shard. */
    OperatorCommand command(String message) {
        return OperatorCommand.of(message).set("generation", generation());
    }

    /** The same for one that relies on what another shard has listed. */
    OperatorCommand command(String message, ShardView other) {
        return command(message).set("otherClusterId", other.clusterId()).set("otherGeneration", other.generation());
    }

    /** Engine time. */
    long timeNs() {
        return end.header().transactTime();
    }

    /** By the number of the other shard. */
    NavigableMap<Integer, ListedShardDecoder> links() {
        return links;
    }

    /** The oldest transfer in flight to a shard, or null. */
    ShardTransferReportDecoder oldestTo(int shard) {
        return oldest.get(shard);
    }

    /** By the id of the asset. */
    NavigableMap<Integer, ListedShardAssetDecoder> sumsWith(int shard) {
        return sums.getOrDefault(shard, Collections.emptyNavigableMap());
    }

    /** Null where it has none with this id. */
    Asset asset(int id) {
        return assets.get(id);
    }

    long sentTo(int shard) {
        return links.containsKey(shard) ? links.get(shard).sentNumber() : 0;
    }

    long endedTo(int shard) {
        return links.containsKey(shard) ? links.get(shard).endedNumber() : 0;
    }

    long takenFrom(int shard) {
        return links.containsKey(shard) ? links.get(shard).takenNumber() : 0;
    }

    /**
     * Why no transfer can go from one shard to another, or null. The answer is certain only if the sender was read before
     * and after the receiver, because a relay may move money meanwhile.
     */
    static String conflict(ShardView before, ShardView receiver, ShardView after) {
        int from = after.shard();
        int to = receiver.shard();
        String stranger = after.strangerIn(receiver) == null ? receiver.strangerIn(after) : after.strangerIn(receiver);
        if (stranger != null) {
            return stranger;
        }
        long taken = receiver.takenFrom(from);
        if (taken < before.endedTo(to)) {
            return "Shard " + to + " has lost transfers: it knows " + taken + " from shard " + from + ", but had taken "
                    + before.endedTo(to) + "." + RESTORED;
        }
        ShardTransferReportDecoder next = after.oldestTo(to);
        boolean isKnown = taken <= after.endedTo(to)
                || next != null
                        && next.transferNumber() == taken
                        && next.transferHash() == receiver.links.get(from).transferHash();
        return isKnown
                ? null
                : "Shard " + from + " has lost transfers: shard " + to + " has taken " + taken
                        + " from it, and its own record agrees only up to " + after.endedTo(to) + "." + RESTORED;
    }

    /** Why the other shard is not the cluster that this one is linked to, or null. */
    String strangerIn(ShardView other) {
        ListedShardDecoder link = links.get(other.shard());
        return link == null || link.otherClusterId() == other.clusterId()
                ? null
                : String.format(
                        "Shard %s is the cluster %016x, but shard %s is linked to %016x under this number."
                                + " Does the shard file name the right clusters?",
                        other.shard(), other.clusterId(), shard(), link.otherClusterId());
    }
}
