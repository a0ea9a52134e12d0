package org.tallystick.simulation.checks;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MoneyHoldChangedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.types.ShardTransferStatus;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.engine.ledger.Asset;
import org.tallystick.engine.ledger.Balance;
import org.tallystick.engine.ledger.ShardLink;
import org.tallystick.engine.ledger.ShardTransfer;
import org.tallystick.simulation.venue.Live;
import org.tallystick.simulation.venue.Part;
import org.tallystick.simulation.venue.SavedShard;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.ShardListener;
import org.tallystick.simulation.venue.Venue;
import org.tallystick.simulation.venue.Violation;

/**
 * What both shards have, with the money in flight, is what was paid in. After a restore the two may differ only by what is
 * listed or was written off, or while the restored shard lets no money leave.
 */
public final class Money implements Part {
    private static final String CONSERVED = "money is conserved across shards";
    private static final Set<TransferKind> SPENDING = EnumSet.of(
            TransferKind.WITHDRAWAL, TransferKind.PAYOUT, TransferKind.TRADE, TransferKind.TRANSFER, TransferKind.HOLD);

    private final Venue venue;
    private final List<Inflows> inflows = List.of(new Inflows(), new Inflows());

    public Money(Venue venue) {
        this.venue = venue;
        venue.shards().forEach(shard -> shard.listen(inflows.get(shard.number())));
    }

    /** The venue pays for a difference. */
    public void onWriteOff(Shard shard, int assetId, long excess) {
        inflows.get(shard.number()).byAsset.merge(assetId, excess, Long::sum);
    }

    @Override
    public void check() {
        if (inflows.stream().anyMatch(each -> each.isHeld)) {
            return;
        }
        Map<Integer, Long> excess = new TreeMap<>();
        for (Shard shard : venue.shards()) {
            shard.ledger().assets().forEach((id, asset) -> excess.merge(id, sum(asset), Long::sum));
            inflows.get(shard.number()).byAsset.forEach((id, amount) -> excess.merge(id, -amount, Long::sum));
            Live.differences(shard)
                    .forEach(each ->
                            excess.merge(each.asset().id(), -each.excess().saturated(), Long::sum));
            ShardLink out = Live.link(shard);
            ShardLink in = Live.link(venue.other(shard));
            for (ShardTransfer transfer : out == null ? List.<ShardTransfer>of() : out.underWay()) {
                boolean hasArrived = in != null
                        && in.taken().number() == transfer.number()
                        && in.taken().status() == ShardTransferStatus.ARRIVED;
                excess.merge(transfer.asset().id(), hasArrived ? 0 : transfer.amount(), Long::sum);
            }
        }
        excess.forEach(
                (id, amount) -> Violation.require(amount == 0, CONSERVED, () -> amount + " too much of asset " + id));
    }

    private static long sum(Asset asset) {
        long sum = asset.fees().cash() + asset.commonPool().cash();
        for (Balance pool : asset.pools().values()) {
            sum += pool.cash();
        }
        for (Balance each = asset.balances().after(0);
                each != null;
                each = asset.balances().after(each.accountId())) {
            sum += each.cash() + each.hold();
        }
        return sum;
    }

    /** What the bank has paid into one shard's present history. */
    private static final class Inflows implements ShardListener {
        private Map<Integer, Long> byAsset = new HashMap<>();
        private Map<Integer, Long> atBackup = Map.of();
        private boolean isHeld;

        @Override
        public void onEvent(FrameHeaderDecoder header, int templateId, DirectBuffer buffer, int offset) {
            if (templateId == MoneyHoldChangedDecoder.TEMPLATE_ID) {
                isHeld = Shard.decode(new MoneyHoldChangedDecoder(), buffer, offset)
                                .held()
                        == 1;
            } else if (templateId == TradeDecoder.TEMPLATE_ID) {
                boolean isCleared =
                        Shard.decode(new TradeDecoder(), buffer, offset).buyFee() != TradeDecoder.buyFeeNullValue();
                requireFree(isCleared, "a trade");
            } else if (templateId == TransferBookedDecoder.TEMPLATE_ID) {
                TransferBookedDecoder transfer = Shard.decode(new TransferBookedDecoder(), buffer, offset);
                requireFree(SPENDING.contains(transfer.transferKind()), transfer.transferKind());
                long inflow = switch (transfer.transferKind()) {
                    case DEPOSIT, INSURANCE -> transfer.amount();
                    case WITHDRAWAL, PAYOUT -> -transfer.amount();
                    default -> 0;
                };
                byAsset.merge(transfer.assetId(), inflow, Long::sum);
            }
        }

        private void requireFree(boolean spends, Object what) {
            Violation.require(!(spends && isHeld), "a restored shard holds its money", what::toString);
        }

        @Override
        public void onBackup(SavedShard backup) {
            atBackup = Map.copyOf(byAsset);
        }

        @Override
        public void onRestore(SavedShard backup) {
            byAsset = new HashMap<>(atBackup);
        }
    }
}
