package org.tallystick.terminal.shard;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.agrona.concurrent.SystemNanoClock;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.client.access.SessionLease;
import org.tallystick.client.relay.ShardReconciliation;
import org.tallystick.client.relay.TransferAudit;
import org.tallystick.client.relay.TransferSums;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.embedded.RemoteShards;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.log.PurgedEventsOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally shards transfers}. */
@Command(
        name = "transfers",
        description = {
            "Adds up the money that has moved between shards, for each asset and direction.",
            "Sent must be received plus returned plus in flight. The key must be of an operator, an"
                    + " auditor or a consumer."
        },
        exitCodeList = {"0:it adds up", "1:it does not, or a shard is unavailable or holds its money", "2:usage error"},
        footer = {
            "  tally shards transfers --cluster target/s2",
            "  tally shards transfers --reset 0:1 --cluster target/s2"
        })
final class TransfersCommand extends DeskCommand {
    @Option(
            names = "--reset",
            paramLabel = "FROM:TO",
            description = "After one of two shards was replaced: let the transfers in this direction continue. It books"
                    + " nothing, and the difference stays listed. After a restore, prefer 'tally shards reconcile'."
                    + " The key needs the role money.")
    private String reset;

    /** Reads all shards of a command line, which may be down. */
    static <T> T withAudit(ConnectionOptions connection, Function<TransferAudit, T> job) {
        try (RemoteShards shards = connection.openShards();
                SessionLease lease = SessionLease.take("transfers");
                TransferAudit audit =
                        new TransferAudit(shards.all(), lease.name(), connection.timeout(), SystemNanoClock.INSTANCE)) {
            return job.apply(audit);
        }
    }

    @Override
    protected int run() {
        check(
                reset == null || reset.matches("\\d{1,4}:\\d{1,4}"),
                "--reset '" + reset + "': expected two shards, such as 0:1");
        check(connection().named() == null, "This command acts for the owner of its key: leave out --as and TALLY_AS");
        return withAudit(connection(), audit -> reset == null ? show(audit.read()) : reset(audit));
    }

    private int show(TransferAudit.Result result) {
        Integer only = connection().shard();
        List<TransferSums> rows = result.sums().stream()
                .filter(sums -> only == null || only == sums.fromShard() || only == sums.toShard())
                .toList();
        List<String> troubles = Stream.concat(result.problems().stream(), result.away().stream())
                .toList();
        if (isJson()) {
            print(new JsonFields()
                    .each("transfers", rows, TransfersCommand::json)
                    .put("problems", troubles)
                    .put("addsUp", troubles.isEmpty()));
        } else {
            TextTable table = new TextTable("asset", "from", "to", "sent", "received", "returned", "in flight");
            rows.forEach(sums -> table.row(
                    sums.asset().symbol(),
                    Integer.toString(sums.fromShard()),
                    Integer.toString(sums.toShard()),
                    sums.sent().toPlainString(),
                    sums.received() == null ? "?" : sums.received().toPlainString(),
                    sums.returned().toPlainString(),
                    sums.underWay().toPlainString()));
            print(table, troubles.isEmpty() ? "no money has moved between shards" : "no transfers are known", "asset");
        }
        troubles.forEach(this::warn);
        return troubles.isEmpty() ? ExitCodes.DONE : ExitCodes.FAILED;
    }

    private static JsonFields json(TransferSums sums) {
        return new JsonFields()
                .put("asset", sums.asset().symbol())
                .put("fromShard", sums.fromShard())
                .put("toShard", sums.toShard())
                .put("sent", sums.sent())
                .put("received", sums.received())
                .put("returned", sums.returned())
                .put("underWay", sums.underWay())
                .put("excess", sums.excess());
    }

    private int reset(TransferAudit audit) {
        int from = Integer.parseInt(reset.split(":")[0]);
        int to = Integer.parseInt(reset.split(":")[1]);
        TransferAudit.Result before = audit.read();
        List<TransferSums> wrong = before.sums().stream()
                .filter(sums -> sums.fromShard() == from
                        && sums.toShard() == to
                        && sums.excess().signum() != 0)
                .toList();
        boolean isHeld = from != to
                && connection().shardFile().numbers().containsAll(List.of(from, to))
                && Stream.of(from, to).map(TransferAudit::holdOf).anyMatch(before.problems()::contains);
        boolean isReset = isHeld ? listLost(from, to) : audit.reset(from, to);
        if (isJson()) {
            return print(new JsonFields().put("reset", isReset).each("transfers", wrong, TransfersCommand::json));
        }
        if (!isReset) {
            return print("shard " + from + " and shard " + to + " agree on their transfers"
                    + (isHeld ? "" : "; nothing was changed"));
        }
        print("the transfers from shard " + from + " to shard " + to
                + (isHeld ? " agree again" : " continue, and their totals are reset"));
        wrong.forEach(sums -> print("left to correct: "
                + sums.asset().text(sums.excess().abs()) + (sums.excess().signum() > 0 ? " too much" : " missing")));
        return ExitCodes.DONE;
    }

    /** A restored shard keeps its totals, and lists each account's difference, so that no doubled money can leave. */
    private boolean listLost(int from, int to) {
        ShardReconciliation.Result result = ReconcileCommand.with(
                connection(), Set.of(), new PurgedEventsOption(), this::warn, each -> each.list(from, to));
        if (!result.problems().isEmpty()) {
            throw new CommandFailure(RejectReason.MONEY_HELD, String.join("\n", result.problems()));
        }
        result.notes().forEach(this::warn);
        result.differences().forEach(each -> warn(each.text()));
        if (!result.differences().isEmpty()) {
            warn("To correct a difference by hand instead, first run 'tally shards reconcile --write-off SHARD:ID'.");
        }
        result.held().forEach(shard -> warn(TransferAudit.holdOf(shard)));
        result.released().forEach(shard -> warn("Shard " + shard + " has released the money of all who owe nothing."));
        return result.lost().stream()
                .anyMatch(each ->
                        each.transfer().fromShard() == from && each.transfer().toShard() == to);
    }
}
