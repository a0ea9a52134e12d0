package org.tallystick.client.relay;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;
import org.tallystick.client.RequestOutcome;
import org.tallystick.codecs.entry.ListedShardDecoder;
import org.tallystick.codecs.entry.ShardTransferReportDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.ShardTransferStatus;

/**
 * The relay's work for the transfers from one shard to another. Each step follows from what the two shards list, and
 * both reject a step that was taken before. So nothing is lost with the relay, and an old list does no harm.
 */
final class TransferRoute {
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    private final ShardSession from;
    private final ShardSession to;
    private final NanoClock clock;
    private CompletableFuture<?> step = CompletableFuture.completedFuture(null);
    private long nextStepNs;
    private boolean isLinked;
    private boolean isForbidden;
    private String problem;
    private long ended;

    TransferRoute(ShardSession from, ShardSession to, NanoClock clock) {
        this.from = from;
        this.to = to;
        this.clock = clock;
        nextStepNs = clock.nanoTime();
    }

    /** Whether the sender takes transfers, and this key may relay them. */
    boolean isLinked() {
        return isLinked;
    }

    /** Whether the sender has rejected this key as a relay. */
    boolean isForbidden() {
        return isForbidden;
    }

    /** Why nothing moves although both shards respond; or null. */
    String problem() {
        return problem;
    }

    /** The transfers that this relay has ended. */
    long ended() {
        return ended;
    }

    /** Begins the next step, if there is one and the last has ended. */
    void work() {
        ShardView sender = from.view();
        ShardView receiver = to.view();
        if (!step.isDone() || !from.canRelay() || !to.canRelay() || clock.nanoTime() - nextStepNs < 0) {
            return;
        }
        ShardTransferReportDecoder oldest = sender.oldestTo(to.number());
        ListedShardDecoder taken = receiver.links().get(from.number());
        if (sender.isHeld() || receiver.isHeld()) {
            problem = TransferAudit.holdOf((sender.isHeld() ? sender : receiver).shard());
        } else if (ShardView.conflict(sender, receiver, sender) != null) {
            step = examine();

        } else if (!isLinked || !sender.links().containsKey(to.number())) {
            step = send(from, link(receiver), () -> {
                isLinked = true;
            });
        } else if (oldest == null) {
            problem = null;
        } else if (taken == null) {
            step = send(to, link(sender), () -> {});
        } else if (!isRegistered(receiver, sender)) {
            step = register(to, from);
        } else if (!isRegistered(sender, receiver)) {
            step = register(from, to);
        } else if (taken.takenNumber() < oldest.transferNumber()) {
            step = send(to, delivery(oldest, sender, receiver), () -> {});
        } else {
            step = send(from, confirmation(oldest, sender, receiver), () -> ended++);
        }
    }

    static boolean isRegistered(ShardView own, ShardView other) {
        return !own.canReconcile() || own.generationOf(other.shard()) == other.generation();
    }

    private CompletableFuture<?> register(ShardSession shard, ShardSession other) {
        return shard.refresh()
                .thenCompose(own ->
                        other.refresh().thenCompose(later -> send(shard, registration(own, later), () -> {})));
    }

    /** The other shard must have been read later, or this could bring back a generation that has ended. */
    static OperatorCommand registration(ShardView own, ShardView other) {
        return own.command("ShardGenerationRequest", other)
                .set("otherShard", other.shard())
                .set("previousGeneration", own.generationOf(other.shard()));
    }

    /** Lists of different age disagree while another relay works. */
    private CompletableFuture<?> examine() {
        return from.refresh()
                .thenCompose(before -> to.refresh()
                        .thenCompose(receiver -> from.refresh()
                                .thenAccept(after -> holdUp(ShardView.conflict(before, receiver, after)))));
    }

    private CompletableFuture<?> send(ShardSession shard, OperatorCommand command, Runnable onApplied) {
        CompletableFuture<RequestOutcome> answer = shard.command(command);
        // The list follows the command in the session, so it shows the effect after the same round trip.
        return answer.thenAcceptBoth(shard.refresh(), (outcome, view) -> {
            RejectReason reason = outcome.reason();
            isForbidden = reason == RejectReason.NOT_AUTHORIZED || reason == RejectReason.MISSING_ROLE;
            switch (reason) {
                case NONE -> {
                    onApplied.run();
                    holdUp(null);
                }
                // Another relay was first, or a list is older than a restore.
                case DUPLICATE_REQUEST, TRANSFER_OUT_OF_ORDER, OTHER_GENERATION -> holdUp(null);
                default ->
                    holdUp("Shard " + shard.number() + " rejects the relay (" + reason + ")"
                            + (isForbidden ? ": it needs a key of an operator with the role money." : "."));
            }
        });
    }

    private void holdUp(String why) {
        problem = why;
        nextStepNs = clock.nanoTime() + (why == null ? 0 : PAUSE_NS);
    }

    static OperatorCommand link(ShardView other) {
        return OperatorCommand.of("ShardLinkRequest")
                .set("otherShard", other.shard())
                .set("otherClusterId", other.clusterId());
    }

    static OperatorCommand delivery(ShardTransferReportDecoder transfer, ShardView sender, ShardView receiver) {
        OperatorCommand command = receiver.canReconcile()
                ? RecordedTransfer.of(sender.shard(), transfer, ShardTransferStatus.UNDER_WAY)
                        .receipt(sender, receiver)
                        .set("transferHash", transfer.transferHash())
                : about("ShardDelivery", transfer, sender);
        return command.set("assetId", transfer.assetId())
                .set("toAccountId", transfer.toAccountId())
                .set("amount", transfer.amount())
                .set("fromShard", sender.shard())
                .set("toClusterId", receiver.clusterId())
                .set("reference", transfer.reference())
                .set("symbol", transfer.symbol())
                .set("decimals", transfer.decimals())
                .set("ownerName", transfer.ownerName())
                .set("accountName", transfer.accountName());
    }

    static OperatorCommand confirmation(ShardTransferReportDecoder transfer, ShardView sender, ShardView receiver) {
        ShardTransferStatus status = receiver.links().get(sender.shard()).transferStatus();
        return sender.canReconcile()
                ? RecordedTransfer.of(sender.shard(), transfer, status)
                        .outcome(sender, receiver)
                        .set("ownerName", transfer.ownerName())
                : about("ShardConfirmation", transfer, receiver).set("transferStatus", status.value());
    }

    private static OperatorCommand about(String message, ShardTransferReportDecoder transfer, ShardView other) {
        return OperatorCommand.of(message)
                .set("toShard", transfer.toShard())
                .set("otherClusterId", other.clusterId())
                .set("transferNumber", transfer.transferNumber())
                .set("transferHash", transfer.transferHash());
    }
}
