package org.tallystick.engine;

import org.tallystick.codecs.entry.ShardConfirmationDecoder;
import org.tallystick.codecs.entry.ShardDeliveryDecoder;
import org.tallystick.codecs.entry.ShardDifferenceRequestDecoder;
import org.tallystick.codecs.entry.ShardExcessRequestDecoder;
import org.tallystick.codecs.entry.ShardGenerationRequestDecoder;
import org.tallystick.codecs.entry.ShardOutcomeDecoder;
import org.tallystick.codecs.entry.ShardReceiptDecoder;
import org.tallystick.codecs.entry.ShardReleaseRequestDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.ShardTransferStatus;
import org.tallystick.engine.ledger.Asset;
import org.tallystick.engine.ledger.LostTransfers;
import org.tallystick.engine.ledger.ShardDifference;
import org.tallystick.engine.ledger.ShardLink;
import org.tallystick.engine.ledger.ShardLinks;
import org.tallystick.engine.ledger.ShardTransfer;
import org.tallystick.engine.market.Clearing;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.request.Problem;
import org.tallystick.engine.session.Participant;
import org.tallystick.engine.session.Session;

/** The commands between shards that are bound to a generation. A method that rejects returns the problem, otherwise null. */
final class ReconcileCommands {
    private static final Problem OTHER_GENERATION = new Problem(RejectReason.OTHER_GENERATION, "generation");
    private static final Problem REPEATED = Problem.of(RejectReason.DUPLICATE_REQUEST);
    private static final Problem BAD_AMOUNT = new Problem(RejectReason.BAD_VALUE, "amount");

    private final TradingVenue venue;
    private final ShardCommands shards;
    private final Clearing clearing;
    private final LostTransfers lost;

    ReconcileCommands(TradingVenue venue, ShardCommands shards) {
        this.venue = venue;
        this.shards = shards;
        clearing = venue.exchange().clearing();
        lost = clearing.lostTransfers();
    }

    Problem register(ShardGenerationRequestDecoder message) {
        Problem problem = checkLink(
                message.otherShard(),
                message.otherClusterId(),
                "otherShard",
                message.generation(),
                message.previousGeneration());
        if (problem == null) {
            link(message.otherShard()).generation(message.otherGeneration());
        }
        return problem;
    }

    /** It names no generation, so after the sender's restore it could be from the lost history. */
    Problem deliver(ShardDeliveryDecoder message) {
        return isRestored(message.fromShard())
                ? Problem.of(RejectReason.OTHER_GENERATION)
                : shards.deliver(message, Owner.NO_ID);
    }

    /** The same after the receiver's restore. */
    Problem confirm(ShardConfirmationDecoder message) {
        return isRestored(message.toShard()) ? Problem.of(RejectReason.OTHER_GENERATION) : shards.confirm(message);
    }

    private boolean isRestored(int otherShard) {
        return link(otherShard) != null && link(otherShard).generation() != 0;
    }

    /** A receipt begins with the fields of a delivery. */
    Problem receive(ShardReceiptDecoder message, ShardDeliveryDecoder delivery) {
        Problem problem = checkLink(
                message.fromShard(),
                message.otherClusterId(),
                "fromShard",
                message.generation(),
                message.otherGeneration());
        if (problem != null) {
            return problem;
        }
        ShardTransferStatus status = message.transferStatus();
        if (status == ShardTransferStatus.UNDER_WAY) {
            return shards.deliver(delivery, message.accountId());
        }
        ShardLink link = link(message.fromShard());
        Asset asset = asset(message.assetId());
        boolean hasArrived = status == ShardTransferStatus.ARRIVED;
        problem = shards.checkDelivery(delivery);
        problem = problem == null && hasArrived ? checkRoom(link, asset) : problem;
        if (problem != null) {
            return problem;
        }
        if (hasArrived) {
            add(
                    lost.open(asset, message.toAccountId(), message.ownerName()),
                    -message.amount(),
                    message.reference(),
                    message.listOnly() == 0);
        }
        lost.countReceipt(link, message.transferHash(), message.accountId(), ShardCommands.creditOf(delivery), status);
        return null;
    }

    Problem end(ShardOutcomeDecoder message) {
        Problem problem = checkLink(
                message.toShard(),
                message.otherClusterId(),
                "toShard",
                message.generation(),
                message.otherGeneration());
        if (problem != null) {
            return problem;
        }
        ShardLink link = link(message.toShard());
        long next = link.endedNumber() + 1;
        if (message.transferNumber() != next) {
            return message.transferNumber() < next
                    ? REPEATED
                    : new Problem(RejectReason.TRANSFER_OUT_OF_ORDER, "transferNumber", next);
        }
        if (message.transferStatus() == ShardTransferStatus.UNDER_WAY) {
            return new Problem(RejectReason.BAD_VALUE, "transferStatus");
        }
        ShardTransfer oldest = link.underWay().peek();
        if (oldest != null
                && oldest.asset().id() == message.assetId()
                && oldest.toAccountId() == message.toAccountId()
                && oldest.amount() == message.amount()
                && oldest.reference() == message.reference()) {
            shards.end(link, message.transferStatus());
            return null;
        }
        return message.amount() > 0 ? endLost(link, message) : BAD_AMOUNT;
    }

    private Problem endLost(ShardLink link, ShardOutcomeDecoder message) {
        Asset asset = asset(message.assetId());
        boolean hasArrived = message.transferStatus() == ShardTransferStatus.ARRIVED;
        Problem problem = asset != null || hasArrived ? checkRoom(link, asset) : null;
        if (problem != null) {
            return problem;
        }
        if (!link.underWay().isEmpty()) {
            shards.end(link, ShardTransferStatus.NUMBER_TAKEN);
        }
        if (hasArrived) {
            add(
                    lost.open(asset, message.accountId(), message.ownerName()),
                    message.amount(),
                    message.reference(),
                    message.listOnly() == 0);
        }
        ShardLinks.Credit credit =
                new ShardLinks.Credit(message.assetId(), message.toAccountId(), message.amount(), message.reference());
        lost.countSend(link, message.accountId(), credit, message.transferNumber(), message.transferStatus());
        return null;
    }

    /** Books a transfer in full, or lists it: money that is still to be credited may pay for it without any cancel. */
    private void add(ShardDifference difference, long debit, long reference, boolean mayBook) {
        int ownerId = ownerOf(difference);
        int accountId = difference.accountId();
        difference.excess().add(debit);
        if (mayBook
                && venue.accounts().ownerOf(accountId) == ownerId
                && lost.bookable(difference.asset(), accountId, debit) == debit) {
            lost.book(difference, ownerId, accountId, debit, reference);
        } else {
            lost.update(difference, ownerId);
        }
    }

    Problem resolve(Session sender, ShardDifferenceRequestDecoder message) {
        if (message.generation() != venue.generation()) {
            return OTHER_GENERATION;
        }
        ShardDifference difference = lost.differences().get(message.differenceId());
        if (difference == null && message.differenceId() <= lost.lastId()) {
            return REPEATED;
        }
        if (difference == null || difference.asset().id() != message.assetId()) {
            return new Problem(RejectReason.BAD_VALUE, "differenceId");
        }
        int ownerId = ownerOf(difference);
        if (message.writeOff() == 1) {
            difference.excess().set(0);
            lost.update(difference, ownerId);
        } else if (ownerId != Owner.NO_ID) {
            collect(sender, difference, ownerId);
        }
        return null;
    }

    /** The owner's other accounts pay last: a lost transfer between them may have funded the one that paid. */
    private void collect(Session sender, ShardDifference difference, int ownerId) {
        int accountId = difference.accountId();
        if (venue.accounts().ownerOf(accountId) == ownerId && isOwedAfterBooking(difference, ownerId, accountId)) {
            cancelOrders(sender, ownerId, accountId);
            isOwedAfterBooking(difference, ownerId, accountId);
        }
        if (isOwedAfterAllAccounts(difference, ownerId)) {
            cancelOrders(sender, ownerId, Owner.NO_ID);
            if (isOwedAfterAllAccounts(difference, ownerId) && lost.debtorOf(difference) != ownerId) {
                lost.update(difference, ownerId);
            }
        }
    }

    private boolean isOwedAfterAllAccounts(ShardDifference difference, int ownerId) {
        boolean isOwed = difference.excess().signum() > 0;
        for (int id = venue.accounts().next(ownerId, 0);
                id != 0 && isOwed;
                id = venue.accounts().next(ownerId, id)) {
            isOwed = isOwedAfterBooking(difference, ownerId, id);
        }
        return isOwed;
    }

    private boolean isOwedAfterBooking(ShardDifference difference, int ownerId, int accountId) {
        long debit =
                lost.bookable(difference.asset(), accountId, difference.excess().saturated());
        if (debit != 0) {
            lost.book(difference, ownerId, accountId, debit, NewOrder.ABSENT);
        }
        return difference.excess().signum() > 0;
    }

    private void cancelOrders(Session sender, int ownerId, int accountId) {
        venue.exchange()
                .controls()
                .cancelAtOnce(new Owner(ownerId, accountId, Owner.NO_ID), sender.id(), sender.participantId());
    }

    Problem list(ShardExcessRequestDecoder message) {
        Asset asset = asset(message.assetId());
        Problem problem = message.generation() == venue.generation() ? checkRoom(null, asset) : OTHER_GENERATION;
        if (problem != null || message.amount() == 0) {
            return problem == null ? BAD_AMOUNT : problem;
        }
        ShardDifference difference = lost.open(asset, Owner.NO_ID, message.resetName());
        if (difference.excess().signum() != 0) {
            return REPEATED;
        }
        difference.excess().set(message.amount());
        lost.update(difference, Owner.NO_ID);
        return null;
    }

    Problem release(Session sender, ShardReleaseRequestDecoder message) {
        if (message.ofShard() != venue.genesis().shard()) {
            return new Problem(RejectReason.OTHER_CLUSTER, "ofShard");
        }
        if (message.generation() != venue.generation()) {
            return OTHER_GENERATION;
        }
        if (!venue.exchange().blocks().isMoneyHeld()) {
            return REPEATED;
        }
        // A debtor's resting order could pass its money to an accomplice.
        lost.debtors().forEach(debtorId -> cancelOrders(sender, debtorId, Owner.NO_ID));
        venue.exchange().holdMoney(false);
        return null;
    }

    /** By name, because this shard may have given the account's id to somebody else. */
    private int ownerOf(ShardDifference difference) {
        Participant owner = venue.participants().byName(difference.ownerName());
        return owner == null || difference.accountId() == Owner.NO_ID ? Owner.NO_ID : owner.id();
    }

    private Problem checkLink(int shard, long clusterId, String field, long generation, long otherGeneration) {
        Problem problem =
                generation == venue.generation() ? shards.checkLink(shard, clusterId, field) : OTHER_GENERATION;
        return problem == null && link(shard).generation() != otherGeneration
                ? new Problem(RejectReason.OTHER_GENERATION, "otherGeneration")
                : problem;
    }

    private Problem checkRoom(ShardLink link, Asset asset) {
        if (asset == null) {
            return new Problem(RejectReason.UNKNOWN_ASSET, "assetId");
        }
        return lost.hasRoom(link, asset) ? null : Problem.of(RejectReason.BOUND_REACHED);
    }

    private ShardLink link(int shard) {
        return clearing.shardLinks().byShard().get(shard);
    }

    private Asset asset(int id) {
        return clearing.ledger().assets().get(id);
    }
}
