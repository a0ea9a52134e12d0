package org.tallystick.client.relay;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.agrona.concurrent.NanoClock;
import org.tallystick.client.access.Shard;
import org.tallystick.client.clearing.Asset;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.entry.ListedShardAssetDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.RejectReason;

/**
 * Adds up the transfers between shards: for each asset and pair, sent = received + returned + under way. The result is
 * right while money moves, too. The key must be of a participant that sees all accounts. One thread at a time.
 */
@InternalApi
public final class TransferAudit implements AutoCloseable {
    private final ShardSessions sessions;
    private final NanoClock clock;
    private final Duration timeout;

    /**
     * What an audit found.
     *
     * @param sums     by sender, receiver and asset
     * @param problems sentences on what does not add up, and on transfers that cannot move
     * @param away     a sentence for each shard that could not be read
     */
    public record Result(List<TransferSums> sums, List<String> problems, List<String> away) {}

    /**
     * Begins to connect.
     *
     * @param shards      all of the exchange
     * @param sessionName that no other client uses meanwhile
     * @param timeout     how long a shard may take to connect
     * @param clock       for that
     */
    public TransferAudit(List<Shard> shards, String sessionName, Duration timeout, NanoClock clock) {
        sessions = new ShardSessions(shards, () -> sessionName, clock);
        this.clock = clock;
        this.timeout = timeout;
    }

    /** {@return the sums and the problems} It changes nothing. */
    public Result read() {
        connect();
        // No moment is common to two shards, so each sender is read before and after its receivers.
        Map<Integer, ShardView> before = readAll();
        Map<Integer, ShardView> between = readAll();
        Map<Integer, ShardView> after = readAll();
        after.keySet().retainAll(before.keySet());
        after.keySet().retainAll(between.keySet());
        between.keySet().retainAll(after.keySet());
        List<TransferSums> sums = new ArrayList<>();
        Set<String> problems = new LinkedHashSet<>();
        after.forEach((from, sender) -> {
            Set<Integer> others = new TreeSet<>(sender.links().keySet());
            others.addAll(after.keySet());
            others.remove(from);
            others.forEach(to -> addPair(new Pair(before.get(from), between.get(to), sender, to), sums, problems));
        });
        return new Result(
                sums,
                List.copyOf(problems),
                sessions.all().stream()
                        .filter(each -> !after.containsKey(each.number()))
                        .map(ShardSession::obstacle)
                        .toList());
    }

    /** The receiver is null where it was not read. */
    private record Pair(ShardView before, ShardView receiver, ShardView after, int to) {
        String conflict() {
            return receiver == null ? null : ShardView.conflict(before, receiver, after);
        }
    }

    private void addPair(Pair pair, List<TransferSums> all, Set<String> problems) {
        int from = pair.after.shard();
        Set<Integer> assetIds = new TreeSet<>(pair.after.sumsWith(pair.to).keySet());
        if (pair.receiver != null) {
            assetIds.addAll(pair.receiver.sumsWith(from).keySet());
        }
        if (pair.conflict() != null) {
            problems.add(pair.conflict());
        } else if (sessions.get(pair.to) == null && pair.after.oldestTo(pair.to) != null) {
            problems.add(
                    "Shard " + from + " has money in flight to shard " + pair.to + ", which the shard file lacks.");
        }
        for (int assetId : assetIds) {
            TransferSums sums = sums(pair, assetId);
            if (sums.sent().signum() != 0 || sums.excess().signum() != 0) {
                all.add(sums);
            }
            if (sums.excess().signum() != 0) {
                problems.add("The transfers from shard " + from + " to shard " + pair.to + " do not add up: "
                        + sums.asset().text(sums.excess().abs())
                        + (sums.excess().signum() > 0 ? " too much." : " missing."));
            }
        }
    }

    private static TransferSums sums(Pair pair, int assetId) {
        int from = pair.after.shard();
        Asset asset = pair.after.asset(assetId) == null ? pair.receiver.asset(assetId) : pair.after.asset(assetId);
        Side last = Side.of(asset, pair.after.sumsWith(pair.to).get(assetId));
        BigDecimal underWay = last.underWay;
        BigDecimal received = null;
        if (pair.receiver != null) {
            received = Side.of(asset, pair.receiver.sumsWith(from).get(assetId)).received;
            // Between the readings of the sender, a relay may have booked all that has ended since, and one transfer
            // more.
            BigDecimal least =
                    Side.of(asset, pair.before.sumsWith(pair.to).get(assetId)).arrived();
            boolean isExplained = received.compareTo(last.arrived().add(last.oldest)) == 0
                    || received.compareTo(least) >= 0 && received.compareTo(last.arrived()) <= 0;
            if (isExplained && pair.conflict() == null) {
                underWay = underWay.add(last.arrived()).subtract(received);
            }
        }
        return new TransferSums(asset, from, pair.to, last.sent, received, last.returned, underWay);
    }

    /** What one shard lists of one asset and one other shard. */
    private record Side(
            BigDecimal sent, BigDecimal returned, BigDecimal underWay, BigDecimal oldest, BigDecimal received) {
        static Side of(Asset asset, ListedShardAssetDecoder entry) {
            BigDecimal zero = asset.amount(0);
            return entry == null
                    ? new Side(zero, zero, zero, zero, zero)
                    : new Side(
                            wide(asset, entry, ListedShardAssetDecoder.sentEncodingOffset()),
                            wide(asset, entry, ListedShardAssetDecoder.returnedEncodingOffset()),
                            asset.amount(entry.underWay()),
                            asset.amount(entry.oldestAmount()),
                            wide(asset, entry, ListedShardAssetDecoder.receivedEncodingOffset()));
        }

        private static BigDecimal wide(Asset asset, ListedShardAssetDecoder entry, int offset) {
            return asset.amount(new ExactNumber().read(entry.buffer(), entry.offset() + offset));
        }

        BigDecimal arrived() {
            return sent.subtract(returned).subtract(underWay);
        }
    }

    /**
     * Lets the transfers from one shard to another go on after one of the two was restored or replaced. The receiver then
     * expects the sender's oldest transfer under way, and their sums begin anew. It books nothing: the
     * {@linkplain TransferSums#excess excess} is for the operator to correct. The key needs the role {@code money}.
     *
     * @param fromShard that sends
     * @param toShard   that receives
     * @return false where the two agree, and nothing was changed
     * @throws IllegalStateException where one of them does not answer, or refuses
     */
    public boolean reset(int fromShard, int toShard) {
        ShardSession from = sessions.get(fromShard);
        ShardSession to = sessions.get(toShard);
        if (from == null || to == null || fromShard == toShard) {
            throw new IllegalArgumentException(
                    "expected two different shards of the file, but got " + fromShard + " and " + toShard);
        }
        connect();
        Pair pair = new Pair(await(from.refresh()), await(to.refresh()), await(from.refresh()), toShard);
        if (pair.conflict() == null) {
            return false;
        }
        OperatorCommand reset = OperatorCommand.of("ShardResetRequest")
                .set("fromShard", fromShard)
                .set("toShard", toShard)
                .set("endedNumber", pair.after.endedTo(toShard))
                .set("takenNumber", pair.receiver.takenFrom(fromShard));
        resetSide(from, pair.after, pair.receiver, reset);
        resetSide(to, pair.receiver, pair.after, reset);
        return true;
    }

    private void resetSide(ShardSession shard, ShardView own, ShardView other, OperatorCommand reset) {
        if (!own.links().containsKey(other.shard())) {
            apply(shard, TransferRoute.link(other));
        }
        apply(shard, reset.copy().set("otherClusterId", other.clusterId()));
    }

    private void apply(ShardSession shard, OperatorCommand command) {
        RejectReason reason = await(shard.command(command)).reason();
        if (reason != RejectReason.NONE) {
            throw new IllegalStateException("Shard " + shard.number() + " rejects the reset (" + reason + ").");
        }
    }

    private void connect() {
        long deadlineNs = clock.nanoTime() + timeout.toNanos();
        while (clock.nanoTime() - deadlineNs < 0
                && !sessions.all().stream().allMatch(each -> each.isAttached() || each.isRefused())) {
            sessions.idle(sessions.poll());
        }
    }

    private Map<Integer, ShardView> readAll() {
        Map<Integer, ShardView> views = new TreeMap<>();
        await(CompletableFuture.allOf(sessions.all().stream()
                .map(each ->
                        each.readAll().handle((view, failure) -> view == null ? null : views.put(each.number(), view)))
                .toArray(CompletableFuture<?>[]::new)));
        return views;
    }

    /** Every request of a session has a time-out. */
    private <T> T await(CompletableFuture<T> answer) {
        while (!answer.isDone()) {
            sessions.idle(sessions.poll());
        }
        try {
            return answer.join();
        } catch (CompletionException e) {
            throw new IllegalStateException(e.getCause().getMessage(), e);
        }
    }

    @Override
    public void close() {
        sessions.close();
    }
}
