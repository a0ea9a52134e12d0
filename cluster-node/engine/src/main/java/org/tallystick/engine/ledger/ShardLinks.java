package org.tallystick.engine.ledger;

import java.util.BitSet;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.ShardTransferStatus;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.engine.request.EngineClock;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.request.Problem;

/**
 * Money that moves to and from other shards, as {@code docs/reference/clearing.md} specifies. A method that can reject
 * returns the problem, or null on success. The caller has checked who asks, and that the shards are the linked ones.
 */
public final class ShardLinks {
    private final Ledger ledger;
    private final LedgerEvents events;
    private final EngineClock clock;
    private final NavigableMap<Integer, ShardLink> links = new TreeMap<>();
    private final LedgerEvents.Cause cause = new LedgerEvents.Cause();
    private int sumsCount;

    /** What a transfer gives an account of the receiving shard. The reference may be absent. */
    public record Credit(int assetId, int accountId, long amount, long reference) {}

    public ShardLinks(Ledger ledger, LedgerEvents events, EngineClock clock) {
        this.ledger = ledger;
        this.events = events;
        this.clock = clock;
    }

    /** For reading only. */
    public NavigableMap<Integer, ShardLink> byShard() {
        return links;
    }

    /** A transfer from the future ages from now, so that it is noticed if it gets stuck. */
    public void setTimeBack() {
        for (ShardLink link : links.values()) {
            for (int left = link.underWay().size(); left > 0; left--) {
                link.underWay().add(link.underWay().remove().sentBy(clock.nowNs));
            }
        }
    }

    /** The accounts that transfers in flight will credit. */
    public BitSet receivers() {
        BitSet accounts = new BitSet();
        links.values().forEach(link -> link.underWay().forEach(transfer -> accounts.set(transfer.toAccountId())));
        return accounts;
    }

    /** Links a shard that is not linked yet. */
    public Problem link(int shard, long clusterId) {
        if (links.size() >= MessageLimits.MAX_SHARD_LINKS) {
            return Problem.of(RejectReason.BOUND_REACHED);
        }
        links.put(shard, new ShardLink(shard, clusterId));
        events.shardLinked(links.get(shard));
        return null;
    }

    /** Takes the money from its account, and makes it the newest transfer in flight. The link has a free slot for it. */
    public Problem send(ShardLink link, int accountId, Credit credit, int sessionId) {
        Asset asset = ledger.assets().get(credit.assetId);
        int from = asset.balances().row(accountId);
        Problem problem = Payments.checkOutgoing(ledger, asset, accountId, credit.amount);
        if (problem != null || !hasRoomForSums(link, asset)) {
            return problem == null ? Problem.of(RejectReason.BOUND_REACHED) : problem;
        }
        ShardTransfer transfer = new ShardTransfer(
                link.shard(),
                link.sentNumber() + 1,
                asset,
                accountId,
                credit.accountId,
                credit.amount,
                credit.reference,
                clock.nowNs,
                sessionId);
        book(from, asset.outside.row, transfer.amount(), TransferKind.TO_SHARD, transfer.reference());
        sumsOf(link, asset).sent().add(transfer.amount());
        enqueue(link, transfer);
        events.shardTransferSent(transfer);
        return null;
    }

    /**
     * Takes the next transfer of a shard, whose amount is positive.
     *
     * @param status {@code ARRIVED} where this shard has its asset and its account; else why it goes back
     */
    public void take(ShardLink link, long hash, int payerId, Credit credit, ShardTransferStatus status) {
        Asset asset = ledger.assets().get(credit.assetId);
        int accountId = credit.accountId;
        long amount = credit.amount;
        boolean isKnown = status == ShardTransferStatus.ARRIVED;
        boolean isBooked = isKnown
                && Payments.checkIncoming(asset, amount) == null
                && ledger.hasRoom(accountId, asset, null)
                && hasRoomForSums(link, asset);
        if (isBooked) {
            book(asset.outside.row, ledger.open(asset, accountId), amount, TransferKind.FROM_SHARD, credit.reference);
            sumsOf(link, asset).received().add(amount);
        }
        link.taken = new ShardLink.Taken(
                link.taken.number() + 1, hash, isKnown && !isBooked ? ShardTransferStatus.NO_ROOM : status);
        events.shardTransferTaken(link, credit.assetId, payerId, accountId, amount, credit.reference);
    }

    /**
     * Ends the oldest transfer in flight. A return cannot fail: the balance is there, and the amount is still reserved
     * in the total.
     */
    public void end(ShardLink link, ShardTransferStatus status) {
        ShardTransfer transfer = link.underWay().remove();
        Asset asset = transfer.asset();
        link.endedNumber++;
        asset.underWay -= transfer.amount();
        ledger.release(asset.balances().row(transfer.accountId()));
        if (status != ShardTransferStatus.ARRIVED) {
            int to = ledger.open(asset, transfer.accountId());
            book(asset.outside.row, to, transfer.amount(), TransferKind.SHARD_RETURN, transfer.reference());
            sumsOf(link, asset).returned().add(transfer.amount());
        }
        events.shardTransferEnded(transfer, status);
    }

    /** Forgets the sums of the transfers to a shard that have ended. Those in flight stay. */
    public void resetSent(ShardLink link, int ownShard, long clusterId) {
        link.clusterId = clusterId;
        for (ShardLink.Sums sums : link.sums().values()) {
            sums.sent().set(0);
            sums.returned().set(0);
        }
        for (ShardTransfer transfer : link.underWay()) {
            sumsOf(link, transfer.asset()).sent().add(transfer.amount());
        }
        events.shardTransfersReset(ownShard, link.shard(), clusterId, link.endedNumber);
    }

    /** Forgets what was taken from a shard, and expects the transfer behind a number. */
    public void resetTaken(ShardLink link, int ownShard, long clusterId, long endedNumber) {
        link.clusterId = clusterId;
        link.taken = ShardLink.Taken.upTo(endedNumber);
        for (ShardLink.Sums sums : link.sums().values()) {
            sums.received().set(0);
        }
        events.shardTransfersReset(link.shard(), ownShard, clusterId, endedNumber);
    }

    void book(int from, int to, long amount, TransferKind kind, long reference) {
        ledger.transfer(from, to, amount, kind, cause.set(Owner.NO_ID, reference));
    }

    boolean hasRoomForSums(ShardLink link, Asset asset) {
        return sumsCount < MessageLimits.MAX_SHARD_SUMS || link.sums().containsKey(asset.id());
    }

    ShardLink.Sums sumsOf(ShardLink link, Asset asset) {
        ShardLink.Sums sums = link.sums().get(asset.id());
        if (sums == null) {
            sums = new ShardLink.Sums(new ExactNumber(), new ExactNumber(), new ExactNumber());
            link.sums().put(asset.id(), sums);
            sumsCount++;
        }
        return sums;
    }

    private void enqueue(ShardLink link, ShardTransfer transfer) {
        link.underWay().add(transfer);
        transfer.asset().underWay += transfer.amount();
        ledger.balances().addUsers(transfer.asset().balances().row(transfer.accountId()), 1);
    }

    /** As a snapshot says: a link, without its sums and transfers. */
    public ShardLink restore(int shard, long clusterId, long endedNumber, ShardLink.Taken taken) {
        if (links.size() >= MessageLimits.MAX_SHARD_LINKS || links.ceilingKey(shard) != null) {
            throw new IllegalStateException("bad link to shard " + shard);
        }
        ShardLink link = new ShardLink(shard, clusterId);
        link.endedNumber = endedNumber;
        link.taken = taken;
        links.put(shard, link);
        return link;
    }

    /** As a snapshot says: the sums of an asset, which the caller fills. */
    public ShardLink.Sums restoreSums(ShardLink link, Asset asset) {
        if (asset == null || link.sums().ceilingKey(asset.id()) != null || !hasRoomForSums(link, asset)) {
            throw new IllegalStateException("bad sums of shard " + link.shard());
        }
        return sumsOf(link, asset);
    }

    /** Restores the next transfer in flight from a snapshot, after the balances and the sums. */
    public void restore(ShardLink link, ShardTransfer transfer) {
        Asset asset = transfer.asset();
        if (asset == null
                || !link.sums().containsKey(asset.id())
                || !asset.balances().has(transfer.accountId())
                || link.underWay().size() >= MessageLimits.MAX_SHARD_TRANSFERS
                || Payments.checkIncoming(asset, transfer.amount()) != null) {
            throw new IllegalStateException("bad transfer to shard " + link.shard());
        }
        enqueue(link, transfer);
    }
}
