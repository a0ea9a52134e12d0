package org.tallystick.client.relay;

import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.entry.ShardTransferReportDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ShardTransferStatus;

/**
 * A transfer between shards, with its outcome.
 *
 * @param fromShard that sent it
 * @param toShard that took it
 * @param number counts the transfers in this direction
 * @param assetId its asset
 * @param accountId that paid. A receiver under version 3 of the rules records only the account that receives
 * @param toAccountId that receives
 * @param amount in the smallest unit
 * @param reference of its command, or {@link Long#MIN_VALUE}
 * @param status its outcome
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
