package org.tallystick.engine;

import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.ShardConfirmationDecoder;
import org.tallystick.codecs.entry.ShardDeliveryDecoder;
import org.tallystick.codecs.entry.ShardLinkRequestDecoder;
import org.tallystick.codecs.entry.ShardResetRequestDecoder;
import org.tallystick.codecs.entry.ShardTransferRequestDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.ShardTransferStatus;
import org.tallystick.engine.event.ReportEncoder;
import org.tallystick.engine.ledger.Asset;
import org.tallystick.engine.ledger.ShardLink;
import org.tallystick.engine.ledger.ShardLinks;
import org.tallystick.engine.ledger.ShardTransfer;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.request.Problem;
import org.tallystick.engine.risk.Quotas;
import org.tallystick.engine.session.Account;
import org.tallystick.engine.session.Session;

/**
 * Checks and applies the commands that move money between shards. A method that can reject returns the problem, or null
 * on success.
 */
final class ShardCommands {
    private static final String TO_SHARD = "toShard";
    private static final String FROM_SHARD = "fromShard";
    private static final String OTHER_SHARD = "otherShard";
    private static final String NUMBER = "transferNumber";
    private static final Problem REPEATED = new Problem(RejectReason.DUPLICATE_REQUEST, NUMBER);

    private final TradingVenue venue;
    private final ShardLinks links;
    private final ReportEncoder reports;
    private final int ownShard;

    ShardCommands(TradingVenue venue, ReportEncoder reports) {
        this.venue = venue;
        this.reports = reports;
        links = venue.exchange().clearing().shardLinks();
        ownShard = venue.genesis().shard();
    }

    /** The sender may use the account that pays. */
    Problem send(Session sender, Asset asset, ShardTransferRequestDecoder message) {
        int ownerId = venue.accounts().ownerOf(message.accountId());
        int toAccountId = message.toAccountId() == Owner.NO_ID ? message.accountId() : message.toAccountId();
        int receiverId = venue.accounts().ownerOf(toAccountId);
        if (receiverId != ownerId) {
            return new Problem(receiverId == 0 ? RejectReason.UNKNOWN_ACCOUNT : RejectReason.NOT_OWNER, "toAccountId");
        }
        Problem frozen = venue.checkUnfrozen(toAccountId, "toAccountId");
        if (frozen != null) {
            return frozen;
        }
        ShardLink link = links.byShard().get(message.toShard());
        if (link == null) {
            return notLinked(message.toShard(), TO_SHARD);
        }
        ShardLinks.Credit credit =
                new ShardLinks.Credit(asset.id(), toAccountId, message.amount(), message.reference());
        Problem problem = hasRoom(link, ownerId)
                ? links.send(link, message.accountId(), credit, sender.id())
                : new Problem(RejectReason.BOUND_REACHED, TO_SHARD);
        if (problem == null) {
            report(link.underWay().getLast(), ShardTransferStatus.UNDER_WAY);
        }
        return problem;
    }

    private boolean hasRoom(ShardLink link, int ownerId) {
        Quotas quotas = venue.exchange().quotas();
        int used = link.underWay().size();
        if (used < quotas.common(MessageLimits.MAX_SHARD_TRANSFERS)) {
            return true;
        }
        int own = 0;
        for (ShardTransfer transfer : link.underWay()) {
            own += venue.accounts().ownerOf(transfer.accountId()) == ownerId ? 1 : 0;
        }
        return quotas.allows(MessageLimits.MAX_SHARD_TRANSFERS, used, own, 1);
    }

    Problem link(ShardLinkRequestDecoder message) {
        int shard = message.otherShard();
        return shard != ownShard && !links.byShard().containsKey(shard)
                ? links.link(shard, message.otherClusterId())
                : checkLink(shard, message.otherClusterId(), OTHER_SHARD);
    }

    /** The account that paid may be absent. */
    Problem deliver(ShardDeliveryDecoder message, int payerId) {
        Problem problem = checkDelivery(message);
        if (problem == null) {
            links.take(
                    links.byShard().get(message.fromShard()),
                    message.transferHash(),
                    payerId,
                    creditOf(message),
                    statusOf(message));
        }
        return problem;
    }

    static ShardLinks.Credit creditOf(ShardDeliveryDecoder message) {
        return new ShardLinks.Credit(message.assetId(), message.toAccountId(), message.amount(), message.reference());
    }

    Problem checkDelivery(ShardDeliveryDecoder message) {
        if (message.toShard() != ownShard
                || message.toClusterId() != venue.genesis().clusterId()) {
            return new Problem(RejectReason.OTHER_CLUSTER, message.toShard() == ownShard ? "toClusterId" : TO_SHARD);
        }
        Problem problem = checkLink(message.fromShard(), message.otherClusterId(), FROM_SHARD);
        if (problem != null) {
            return problem;
        }
        ShardLink link = links.byShard().get(message.fromShard());
        ShardLink.Taken last = link.taken();
        if (message.transferNumber() - 1 != last.number()) {
            boolean isLast = message.transferNumber() == last.number() && message.transferHash() == last.hash();
            return isLast ? REPEATED : new Problem(RejectReason.TRANSFER_OUT_OF_ORDER, NUMBER, last.number() + 1);
        }
        return message.amount() <= 0 ? new Problem(RejectReason.BAD_VALUE, "amount") : null;
    }

    /** Ids are meant to be equal on all shards. Where they are not, the money must not reach somebody else. */
    private ShardTransferStatus statusOf(ShardDeliveryDecoder message) {
        Asset asset = venue.exchange().clearing().ledger().assets().get(message.assetId());
        if (asset == null) {
            return ShardTransferStatus.UNKNOWN_ASSET;
        }
        if (!asset.symbol().equals(message.symbol()) || asset.decimals() != message.decimals()) {
            return ShardTransferStatus.OTHER_ASSET;
        }
        Account account = venue.accounts().get(message.toAccountId());
        if (account == null) {
            return ShardTransferStatus.UNKNOWN_ACCOUNT;
        }
        boolean isSame = account.name().equals(message.accountName())
                && venue.participants().get(account.participantId()).name().equals(message.ownerName());
        return isSame ? ShardTransferStatus.ARRIVED : ShardTransferStatus.OTHER_ACCOUNT;
    }

    Problem confirm(ShardConfirmationDecoder message) {
        Problem problem = checkLink(message.toShard(), message.otherClusterId(), TO_SHARD);
        if (problem != null) {
            return problem;
        }
        ShardLink link = links.byShard().get(message.toShard());
        if (message.transferNumber() <= link.endedNumber()) {
            return REPEATED;
        }
        ShardTransfer oldest = link.underWay().peek();
        if (oldest == null
                || message.transferNumber() != oldest.number()
                || message.transferHash() != oldest.hash(venue.genesis().clusterId())) {
            return new Problem(RejectReason.TRANSFER_OUT_OF_ORDER, NUMBER, link.endedNumber() + 1);
        }
        if (message.transferStatus() == ShardTransferStatus.UNDER_WAY) {
            return new Problem(RejectReason.BAD_VALUE, "transferStatus");
        }
        end(link, message.transferStatus());
        return null;
    }

    void end(ShardLink link, ShardTransferStatus status) {
        ShardTransfer oldest = link.underWay().peek();
        links.end(link, status);
        report(oldest, status);
    }

    /** Each side compares its own number, so that a reset fails where a relay has moved money since it was planned. */
    Problem reset(ShardResetRequestDecoder message) {
        if (venue.exchange().blocks().isMoneyHeld()) {
            // It would erase the numbers by which the lost transfers are found.
            return Problem.of(RejectReason.MONEY_HELD);
        }
        boolean isSender = message.fromShard() == ownShard;
        if (!isSender && message.toShard() != ownShard) {
            return new Problem(RejectReason.OTHER_CLUSTER, TO_SHARD);
        }
        int other = isSender ? message.toShard() : message.fromShard();
        ShardLink link = links.byShard().get(other);
        if (link == null) {
            return notLinked(other, isSender ? TO_SHARD : FROM_SHARD);
        }
        if (message.endedNumber() > MessageLimits.MAX_SEQUENCE) {
            return new Problem(RejectReason.BAD_VALUE, "endedNumber");
        }
        long own = isSender ? link.endedNumber() : link.taken().number();
        if (own != (isSender ? message.endedNumber() : message.takenNumber())) {
            return new Problem(RejectReason.TRANSFER_OUT_OF_ORDER, isSender ? "endedNumber" : "takenNumber", own);
        }
        if (isSender) {
            links.resetSent(link, ownShard, message.otherClusterId());
        } else {
            links.resetTaken(link, ownShard, message.otherClusterId(), message.endedNumber());
        }
        return null;
    }

    private Problem notLinked(int shard, String field) {
        return new Problem(shard == ownShard ? RejectReason.BAD_VALUE : RejectReason.UNKNOWN_SHARD, field);
    }

    Problem checkLink(int shard, long clusterId, String field) {
        ShardLink link = links.byShard().get(shard);
        if (link == null) {
            return notLinked(shard, field);
        }
        return link.clusterId() == clusterId ? null : new Problem(RejectReason.OTHER_CLUSTER, "otherClusterId");
    }

    private void report(ShardTransfer transfer, ShardTransferStatus status) {
        reports.append(
                transfer.sessionId(),
                ShardLists.describe(venue, transfer, reports).transferStatus(status));
    }
}
