package org.tallystick.engine;

import java.util.Map;
import org.tallystick.codecs.entry.ListedDifferenceEncoder;
import org.tallystick.codecs.entry.ListedRestoreEncoder;
import org.tallystick.codecs.entry.ListedShardAssetEncoder;
import org.tallystick.codecs.entry.ListedShardEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.ShardTransferReportEncoder;
import org.tallystick.codecs.types.ShardTransferStatus;
import org.tallystick.engine.event.ReportEncoder;
import org.tallystick.engine.ledger.LostTransfers;
import org.tallystick.engine.ledger.ShardDifference;
import org.tallystick.engine.ledger.ShardLink;
import org.tallystick.engine.ledger.ShardTransfer;
import org.tallystick.engine.session.Account;
import org.tallystick.engine.session.RingBudget;

/** The entries of the lists about other shards, for {@link ListPages}. Each method is false where the page is full. */
final class ShardLists {
    private static final int PAIR_BYTES =
            RingBudget.sizeOf(MessageHeaderEncoder.ENCODED_LENGTH + ListedShardEncoder.BLOCK_LENGTH)
                    + RingBudget.sizeOf(MessageHeaderEncoder.ENCODED_LENGTH + ShardTransferReportEncoder.BLOCK_LENGTH);

    private static final int RESTORE_BYTES =
            RingBudget.sizeOf(MessageHeaderEncoder.ENCODED_LENGTH + ListedRestoreEncoder.BLOCK_LENGTH);

    private final ReportEncoder reports;
    private final LedgerLists.Page page;

    ShardLists(ReportEncoder reports, LedgerLists.Page page) {
        this.reports = reports;
        this.page = page;
    }

    /** A link and its oldest transfer must be of one moment, so they stand on one page. */
    boolean listLink(TradingVenue venue, ShardLink link) {
        boolean isRestored = link.generation() != 0;
        if (!page.hasRoom(PAIR_BYTES + (isRestored ? RESTORE_BYTES : 0))) {
            return false;
        }
        if (isRestored) {
            listRestore(link.shard(), link.generation(), 0, false);
        }
        page.offer(reports.wrap(new ListedShardEncoder())
                .otherShard(link.shard())
                .otherClusterId(link.clusterId())
                .sentNumber(link.sentNumber())
                .endedNumber(link.endedNumber())
                .takenNumber(link.taken().number())
                .transferHash(link.taken().hash())
                .transferStatus(link.taken().status()));
        ShardTransfer oldest = link.underWay().peek();
        return oldest == null
                || page.offer(describe(venue, oldest, reports).transferStatus(ShardTransferStatus.UNDER_WAY));
    }

    boolean listOwnRestore(TradingVenue venue) {
        int differences =
                venue.exchange().clearing().lostTransfers().differences().size();
        return venue.generation() == 0 && differences == 0
                || listRestore(
                        venue.genesis().shard(),
                        venue.generation(),
                        differences,
                        venue.exchange().blocks().isMoneyHeld());
    }

    private boolean listRestore(int shard, long generation, int differences, boolean isHeld) {
        return page.offer(reports.wrap(new ListedRestoreEncoder())
                .ofShard(shard)
                .generation(generation)
                .differences(differences)
                .held((short) (isHeld ? 1 : 0)));
    }

    boolean listDifferences(LostTransfers lost) {
        for (ShardDifference each : lost.differences().tailMap(page.place()).values()) {
            page.place(each.id());
            ListedDifferenceEncoder entry = reports.wrap(new ListedDifferenceEncoder())
                    .assetId(each.asset().id())
                    .accountId(each.accountId())
                    .differenceId(each.id())
                    .ownerName(each.ownerName());
            each.excess().write(entry.buffer(), entry.offset() + ListedDifferenceEncoder.excessEncodingOffset());
            if (!page.offer(entry)) {
                return false;
            }
        }
        return true;
    }

    boolean listSums(ShardLink link) {
        ShardTransfer oldest = link.underWay().peek();
        int first = (int) Math.max(0, Math.min(page.place(), Integer.MAX_VALUE));
        for (Map.Entry<Integer, ShardLink.Sums> each :
                link.sums().tailMap(first).entrySet()) {
            int assetId = each.getKey();
            page.place(assetId);
            ListedShardAssetEncoder entry = reports.wrap(new ListedShardAssetEncoder())
                    .assetId(assetId)
                    .otherShard(link.shard())
                    .underWay(link.amountUnderWay(assetId))
                    .oldestAmount(oldest != null && oldest.asset().id() == assetId ? oldest.amount() : 0);
            ShardLink.Sums sums = each.getValue();
            sums.sent().write(entry.buffer(), entry.offset() + ListedShardAssetEncoder.sentEncodingOffset());
            sums.returned().write(entry.buffer(), entry.offset() + ListedShardAssetEncoder.returnedEncodingOffset());
            sums.received().write(entry.buffer(), entry.offset() + ListedShardAssetEncoder.receivedEncodingOffset());
            if (!page.offer(entry)) {
                return false;
            }
        }
        page.place(0);
        return true;
    }

    /** The report of a transfer, but for its status. */
    static ShardTransferReportEncoder describe(TradingVenue venue, ShardTransfer transfer, ReportEncoder reports) {
        Account receiver = venue.accounts().get(transfer.toAccountId());
        return reports.wrap(new ShardTransferReportEncoder())
                .assetId(transfer.asset().id())
                .accountId(transfer.accountId())
                .toAccountId(transfer.toAccountId())
                .amount(transfer.amount())
                .toShard(transfer.toShard())
                .transferNumber(transfer.number())
                .transferHash(transfer.hash(venue.genesis().clusterId()))
                .sentTime(transfer.sentTimeNs())
                .reference(transfer.reference())
                .symbol(transfer.asset().symbol())
                .decimals((short) transfer.asset().decimals())
                .ownerName(venue.participants().get(receiver.participantId()).name())
                .accountName(receiver.name());
    }
}
