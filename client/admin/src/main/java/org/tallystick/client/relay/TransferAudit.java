package org.tallystick.client.relay;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.agrona.concurrent.NanoClock;
import org.tallystick.client.access.Shard;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.RejectReason;

/**
 * Checks the transfers between shards: for each asset and direction, sent = received + returned + in flight. The result
 * is correct even while money moves. The key must belong to a participant that sees all accounts. The methods block.
 * Not thread-safe.
 */
@InternalApi
public final class TransferAudit implements AutoCloseable {
    private final ShardSessions sessions;
    private final NanoClock clock;
    private final Duration timeout;

    /**
     * What an audit found.
     *
     * @param sums     the totals by sender, receiver and asset
     * @param problems messages about totals that do not add up, and about transfers that cannot move
     * @param away     a message for each shard that could not be read
     */
    public record Result(List<TransferSums> sums, List<String> problems, List<String> away) {}

    /**
     * Creates an audit, which connects to the shards on first use.
     *
     * @param shards      all shards of the exchange
     * @param sessionName a session name that no other client uses meanwhile
     * @param timeout     how long a shard may take to connect
     * @param clock       measures the timeouts
     */
    public TransferAudit(List<Shard> shards, String sessionName, Duration timeout, NanoClock clock) {
        sessions = new ShardSessions(shards, () -> sessionName, clock);
        this.clock = clock;
        this.timeout = timeout;
    }

    /**
     * {@return the message that a restored shard's money is held until a reconciliation}
     *
     * @param shard the shard's number
     */
    public static String holdOf(int shard) {
        return "Shard " + shard + " was restored, and holds its money until you run 'tally shards reconcile'.";
    }

    /** {@return the totals and problems found by reading all shards} Changes nothing. */
    public Result read() {
        sessions.connect(timeout, clock);
        // No moment is common to two shards, so each sender is read before and after its receivers.
        Map<Integer, ShardView> before = sessions.readAll();
        Map<Integer, ShardView> between = sessions.readAll();
        Map<Integer, ShardView> after = sessions.readAll();
        after.keySet().retainAll(before.keySet());
        after.keySet().retainAll(between.keySet());
        between.keySet().retainAll(after.keySet());
        List<TransferSums> sums = new ArrayList<>();
        Set<String> problems = new LinkedHashSet<>();
        after.forEach((from, sender) -> {
            Set<Integer> others = new TreeSet<>(sender.links().keySet());
            others.addAll(after.keySet());
            others.remove(from);
            others.forEach(
                    to -> addPair(new TransferPair(before.get(from), between.get(to), sender, to), sums, problems));
        });
        for (ShardView each : after.values()) {
            if (each.isHeld()) {
                problems.add(holdOf(each.shard()));
            }
            each.differences().forEach(difference -> problems.add(difference.text()));
        }
        return new Result(
                sums,
                List.copyOf(problems),
                sessions.all().stream()
                        .filter(each -> !after.containsKey(each.number()))
                        .map(ShardSession::obstacle)
                        .toList());
    }

    private void addPair(TransferPair pair, List<TransferSums> all, Set<String> problems) {
        int from = pair.after().shard();

        if (pair.conflict() != null) {
            problems.add(pair.conflict());
        } else if (sessions.get(pair.to()) == null && pair.after().oldestTo(pair.to()) != null) {
            problems.add(
                    "Shard " + from + " has money in flight to shard " + pair.to() + ", which the shard file lacks.");
        }
        for (TransferSums sums : pair.sums()) {
            if (sums.sent().signum() != 0 || sums.excess().signum() != 0) {
                all.add(sums);
            }
            if (sums.excess().signum() != 0) {
                problems.add("The transfers from shard " + from + " to shard " + pair.to() + " do not add up: "
                        + sums.asset().text(sums.excess().abs())
                        + (sums.excess().signum() > 0 ? " too much." : " missing."));
            }
        }
    }

    /**
     * Lets the transfers from one shard to another resume after one of the two was restored or replaced. The receiver
     * then expects the sender's oldest transfer in flight, and the totals restart. Books nothing: the operator must
     * correct the {@linkplain TransferSums#excess excess}, which stays listed as a difference from version 4 of the
     * rules on. A shard whose money is held needs {@link ShardReconciliation} instead. The key needs the role
     * {@code money}.
     *
     * @param fromShard the sending shard
     * @param toShard   the receiving shard
     * @return false if the two shards agree, so that no reset was needed
     * @throws IllegalArgumentException unless the numbers name two different shards of this audit
     * @throws IllegalStateException if either shard does not respond, is held, or rejects the command
     */
    public boolean reset(int fromShard, int toShard) {
        ShardSession from = sessions.get(fromShard);
        ShardSession to = sessions.get(toShard);
        if (from == null || to == null || fromShard == toShard) {
            throw new IllegalArgumentException(
                    "expected two different shards of the file, but got " + fromShard + " and " + toShard);
        }
        sessions.connect(timeout, clock);
        TransferPair pair = sessions.readPair(fromShard, toShard);
        if (lacksGeneration(pair.after(), pair.receiver()) || lacksGeneration(pair.receiver(), pair.after())) {
            // Otherwise a slow relay could book a transfer of the lost history after the comparison.
            ShardReconciliation.register(sessions, fromShard, toShard);
            ShardReconciliation.register(sessions, toShard, fromShard);
            pair = sessions.readPair(fromShard, toShard);
        }
        boolean isAtRest = pair.numbers().stream().distinct().count() == 1;
        if (pair.conflict() == null && (!isAtRest || pair.wrongSums().isEmpty())) {
            return false;
        }
        if (pair.after().isHeld() || pair.receiver().isHeld()) {
            throw new IllegalStateException(holdOf(pair.after().isHeld() ? fromShard : toShard));
        }
        for (TransferSums sums : pair.wrongSums()) {
            keepListed(pair, sums);
        }
        OperatorCommand reset = OperatorCommand.of("ShardResetRequest")
                .set("fromShard", fromShard)
                .set("toShard", toShard)
                .set("endedNumber", pair.after().endedTo(toShard))
                .set("takenNumber", pair.receiver().takenFrom(fromShard));
        resetSide(from, pair.after(), pair.receiver(), reset);
        resetSide(to, pair.receiver(), pair.after(), reset);
        return true;
    }

    private static boolean lacksGeneration(ShardView own, ShardView other) {
        return own.strangerIn(other) == null
                && other.strangerIn(own) == null
                && !TransferRoute.isRegistered(own, other);
    }

    /** The label stays the same until both sides are reset, so a repeat lists nothing twice. */
    private void keepListed(TransferPair pair, TransferSums sums) {
        ShardView keeper = pair.after().asset(sums.asset().id()) == null ? pair.receiver() : pair.after();
        int hash = Objects.hash(
                pair.numbers(),
                pair.after().clusterId(),
                pair.after().generation(),
                pair.receiver().clusterId(),
                pair.receiver().generation());
        if (keeper.canReconcile()) {
            OperatorCommand listing = keeper.command("ShardExcessRequest")
                    .set("assetId", sums.asset().id())
                    .set(
                            "amount",
                            new ExactNumber()
                                    .set(sums.excess()
                                            .movePointRight(sums.asset().decimals())
                                            .toBigInteger())
                                    .saturated())
                    .set("resetName", sums.fromShard() + "-" + sums.toShard() + "-" + Integer.toHexString(hash));
            sessions.apply(keeper.shard(), Stream.of(listing));
        }
    }

    private void resetSide(ShardSession shard, ShardView own, ShardView other, OperatorCommand reset) {
        if (!own.links().containsKey(other.shard())) {
            apply(shard, TransferRoute.link(other));
        }
        apply(shard, reset.copy().set("otherClusterId", other.clusterId()));
    }

    private void apply(ShardSession shard, OperatorCommand command) {
        RejectReason reason = sessions.await(shard.command(command)).reason();
        if (reason != RejectReason.NONE) {
            throw new IllegalStateException("Shard " + shard.number() + " rejects the reset (" + reason + ").");
        }
    }

    @Override
    public void close() {
        sessions.close();
    }
}
