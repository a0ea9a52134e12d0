package org.tallystick.engine.ledger;

import java.util.Comparator;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.ShardTransferStatus;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.engine.request.EngineClock;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.risk.TraderBlocks;

/** Books the transfers that a restore has lost, and lists what cannot be booked. It never takes more than is available. */
public final class LostTransfers {
    private final Ledger ledger;
    private final ShardLinks links;
    private final LedgerEvents events;
    private final TraderBlocks blocks;
    private final NavigableMap<Long, ShardDifference> byId = new TreeMap<>();
    private final NavigableMap<ShardDifference, ShardDifference> byAccount =
            new TreeMap<>(Comparator.comparingInt(ShardDifference::accountId)
                    .thenComparingInt(each -> each.asset().id())
                    .thenComparing(ShardDifference::ownerName));
    private final NavigableMap<Long, Integer> debtorsById = new TreeMap<>();
    private final NavigableMap<Integer, Integer> debtCounts = new TreeMap<>();
    private long lastId;

    public LostTransfers(Ledger ledger, ShardLinks links, LedgerEvents events, TraderBlocks blocks) {
        this.ledger = ledger;
        this.links = links;
        this.events = events;
        this.blocks = blocks;
    }

    /** By id. For reading only. */
    public NavigableMap<Long, ShardDifference> differences() {
        return byId;
    }

    /** The participants that owe anything, in ascending order. */
    public Iterable<Integer> debtors() {
        return debtCounts.navigableKeySet();
    }

    /** The participant whose money a difference holds; may be absent. */
    public int debtorOf(ShardDifference difference) {
        return debtorsById.getOrDefault(difference.id(), Owner.NO_ID);
    }

    public long lastId() {
        return lastId;
    }

    /** Whether one more difference fits, and the sums of a link, which may be null. */
    public boolean hasRoom(ShardLink link, Asset asset) {
        return byId.size() < MessageLimits.MAX_BALANCES && (link == null || links.hasRoomForSums(link, asset));
    }

    /** Counts the next transfer from a shard, with the outcome that its sender has recorded. It moves no money. */
    public void countReceipt(
            ShardLink link, long hash, int payerId, ShardLinks.Credit credit, ShardTransferStatus status) {
        if (status == ShardTransferStatus.ARRIVED) {
            links.sumsOf(link, ledger.assets().get(credit.assetId())).received().add(credit.amount());
        }
        link.taken = new ShardLink.Taken(link.taken.number() + 1, hash, status);
        events.shardTransferTaken(
                link, credit.assetId(), payerId, credit.accountId(), credit.amount(), credit.reference());
    }

    /** The same for a transfer to a shard. */
    public void countSend(
            ShardLink link, int payerId, ShardLinks.Credit credit, long number, ShardTransferStatus status) {
        link.endedNumber = number;
        Asset asset = ledger.assets().get(credit.assetId());
        if (asset == null) {
            // It came back, and its asset is lost too. The events must still have every number, for the next restore.
            asset = new Asset(credit.assetId(), "", 0, new Balances(), new EngineClock());
        } else {
            ShardLink.Sums sums = links.sumsOf(link, asset);
            sums.sent().add(credit.amount());
            sums.returned().add(status == ShardTransferStatus.ARRIVED ? 0 : credit.amount());
        }
        ShardTransfer transfer = new ShardTransfer(
                link.shard(),
                number,
                asset,
                payerId,
                credit.accountId(),
                credit.amount(),
                credit.reference(),
                0,
                Owner.NO_ID);
        events.shardTransferSent(transfer);
        events.shardTransferEnded(transfer, status);
    }

    /** The listed difference of an account, or a new one of 0, which {@link #update} must then get. */
    public ShardDifference open(Asset asset, int accountId, String ownerName) {
        ShardDifference difference = byAccount.computeIfAbsent(
                new ShardDifference(lastId + 1, asset, accountId, ownerName, new ExactNumber()), fresh -> fresh);
        byId.put(difference.id(), difference);
        lastId = Math.max(lastId, difference.id());
        return difference;
    }

    /** Publishes a changed excess, and holds the owner's money while that is positive. The owner may be absent. */
    public void update(ShardDifference difference, int ownerId) {
        assign(difference, difference.excess().signum() > 0 ? ownerId : Owner.NO_ID);
        if (difference.excess().signum() == 0) {
            byId.remove(difference.id());
            byAccount.remove(difference);
        }
        events.shardDifferenceChanged(difference);
    }

    private void assign(ShardDifference difference, int debtorId) {
        Integer before = debtorsById.remove(difference.id());
        if (before != null) {
            countDebt(before, -1);
        }
        if (debtorId != Owner.NO_ID) {
            debtorsById.put(difference.id(), debtorId);
            countDebt(debtorId, 1);
        }
    }

    private void countDebt(int debtorId, int change) {
        debtCounts.merge(debtorId, change, Integer::sum);
        blocks.holdMoneyOf(debtorId, !debtCounts.remove(debtorId, 0));
    }

    /** How much of a debit, or of a negative credit, an account that exists can take now. */
    public long bookable(Asset asset, int accountId, long debit) {
        if (debit >= 0) {
            return Math.min(debit, ledger.balances().free(asset.balances().row(accountId)));
        }
        return Payments.checkIncoming(asset, -debit) == null && ledger.hasRoom(accountId, asset, null) ? debit : 0;
    }

    /** Books a {@link #bookable} part of a difference. The reference may be absent. */
    public void book(ShardDifference difference, int ownerId, int accountId, long debit, long reference) {
        Asset asset = difference.asset();
        difference.excess().add(-debit);
        update(difference, ownerId);
        int balance = ledger.open(asset, accountId);
        if (debit > 0) {
            links.book(balance, asset.outside.row, debit, TransferKind.TO_SHARD, reference);
        } else {
            links.book(asset.outside.row, balance, -debit, TransferKind.FROM_SHARD, reference);
        }
    }

    /** As a snapshot says, before the differences. */
    public void restoreLastId(long id) {
        lastId = id;
    }

    /** As a snapshot says. */
    public void restore(ShardDifference difference, int debtorId) {
        if (difference.asset() == null
                || difference.id() > lastId
                || byId.ceilingKey(difference.id()) != null
                || byAccount.put(difference, difference) != null) {
            throw new IllegalStateException("bad difference " + difference.id());
        }
        byId.put(difference.id(), difference);
        assign(difference, debtorId);
    }
}
