package org.tallystick.client.relay;

import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.entry.ShardTransferReportDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ShardTransferStatus;

/**
 * A transfer of money between shards, with the outcome.
 *
 * @param fromShard   the sending shard
 * @param toShard     the receiving shard
 * @param number      the transfer's sequence number in this direction
 * @param assetId     the transferred asset
 * @param accountId   the paying account; {@code toAccountId} if recorded by a receiver under version 3 of the rules
 * @param toAccountId the receiving account
 * @param amount      in the asset's smallest unit
 * @param reference   the reference given in the transfer's command, or {@link Long#MIN_VALUE} for none
 * @param status      the outcome
 */
@InternalApi
public record RecordedTransfer(
        int fromShard,
        int toShard,
        long number,
        int assetId,
        int accountId,
        int toAccountId,
        long amount,
        long reference,
        ShardTransferStatus status) {
    /** Stands for a name that no shard has any more. */
    static final String UNKNOWN = "?";

    static RecordedTransfer of(int fromShard, ShardTransferReportDecoder sent, ShardTransferStatus status) {
        return new RecordedTransfer(
                fromShard,
                sent.toShard(),
                sent.transferNumber(),
                sent.assetId(),
                sent.accountId(),
                sent.toAccountId(),
                sent.amount(),
                sent.reference(),
                status);
    }

    boolean hasArrived() {
        return status == ShardTransferStatus.ARRIVED;
    }

    /** The receiver compares symbol and decimals only if it decides the outcome. The caller adds the owner's name. */
    OperatorCommand receipt(ShardView sender, ShardView receiver) {
        return describe(receiver.command("ShardReceipt", sender))
                .set("fromShard", fromShard)
                .set("toClusterId", receiver.clusterId())
                .set("transferHash", 0)
                .set("symbol", UNKNOWN)
                .set("decimals", 0);
    }

    OperatorCommand outcome(ShardView sender, ShardView receiver) {
        return describe(sender.command("ShardOutcome", receiver));
    }

    private OperatorCommand describe(OperatorCommand command) {
        return command.set("toShard", toShard)
                .set("transferNumber", number)
                .set("assetId", assetId)
                .set("accountId", accountId)
                .set("toAccountId", toAccountId)
                .set("amount", amount)
                .set("reference", reference)
                .set("transferStatus", status.value())
                .set("listOnly", 0);
    }
}
