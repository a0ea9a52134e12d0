package org.tallystick.terminal.shard;

import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.agrona.concurrent.SystemNanoClock;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.client.access.SessionLease;
import org.tallystick.client.internal.EventRecord;
import org.tallystick.client.internal.NodeEvents;
import org.tallystick.client.internal.WholeRecord;
import org.tallystick.client.relay.RecordedTransfer;
import org.tallystick.client.relay.ShardReconciliation;
import org.tallystick.client.relay.TransferDifference;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.embedded.RemoteShards;
import org.tallystick.embedded.ShardFile;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.log.PurgedEventsOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally shards reconcile}. */
@Command(
        name = "reconcile",
        description = {
            "Books the transfers that restored shards have lost, and releases their money.",
            "It reads them in the other shards' events, and adds the accounts and assets that they need. What an account"
                    + " cannot pay stays listed, and only that participant's money stays held. It is safe to repeat,"
                    + " also beside a relay. The key must be an operator's, with the roles money and view."
        },
        exitCodeList = {
            "0:no shard is held, and nothing is left to book; with --dry-run, the plan is complete",
            "1:a shard is still held or unavailable, or a difference remains",
            "2:usage error"
        },
        footer = {
            "  tally shards reconcile --cluster target/s2 --dry-run",
            "  tally shards reconcile --cluster target/s2",
            "  tally shards reconcile --shard-file shards.properties --key operator.key --backup backups"
        })
final class ReconcileCommand extends DeskCommand {
    @Option(names = "--dry-run", description = "Show the lost transfers, and change nothing.")
    private boolean isDry;

    @Option(
            names = "--without",
            paramLabel = "N",
            description = "Do not compare with shard N, because it is gone forever. Money that was sent to it after the"
                    + " backup then exists twice. Can be repeated.")
    private Set<Integer> without = new TreeSet<>();

    @Option(
            names = "--write-off",
            paramLabel = "SHARD:ID",
            description = "Only remove this difference from the list, because you correct it by hand or bear the loss."
                    + " It moves no money, and releases the participant's.")
    private String writeOff;

    @Mixin
    private PurgedEventsOption backup;

    /** A named backup is checked against each shard whose events are needed. */
    static <T> T with(
            ConnectionOptions connection,
            Set<Integer> without,
            PurgedEventsOption backup,
            Consumer<String> warn,
            Function<ShardReconciliation, T> job) {
        try (RemoteShards shards = connection.openShards();
                SessionLease lease = SessionLease.take("reconcile")) {
            IntFunction<EventRecord> events = shard -> new WholeRecord(
                    new NodeEvents(shards.get(shard)),
                    backup.verified(connection.folder(), shards.get(shard), warn),
                    warn);
            try (ShardReconciliation reconciliation = new ShardReconciliation(
                    shards.all(),
                    without,
                    new RecordedTransfers(events, connection.timeout(), warn),
                    lease.name(),
                    connection.timeout(),
                    SystemNanoClock.INSTANCE)) {
                return job.apply(reconciliation);
            }
        }
    }

    @Override
    protected int run() {
        check(connection().shard() == null, "A reconciliation needs all shards: leave out --shard and TALLY_SHARD");
        check(connection().named() == null, "This command acts for the owner of its key: leave out --as and TALLY_AS");
        check(
                writeOff == null || writeOff.matches("\\d{1,4}:\\d{1,18}"),
                "--write-off '" + writeOff + "': expected a shard and a difference, such as 0:1");
        check(writeOff == null || !isDry && without.isEmpty(), "--write-off: leave out --dry-run and --without");
        check(
                without.stream().allMatch(shard -> shard >= 0 && shard <= MessageLimits.MAX_SHARD),
                "--without: expected 0 to " + MessageLimits.MAX_SHARD);
        ShardFile file = connection().shardFile();
        check(file == null || !without.containsAll(file.numbers()), "--without leaves no shard");
        without.forEach(shard -> warn("the transfers to and from shard " + shard + " are NOT compared"));
        return with(
                connection(),
                without,
                backup,
                this::warn,
                each -> writeOff == null ? show(reconcile(each)) : writeOff(each, file));
    }

    /** A wrong backup must be rejected before anything is booked. */
    private ShardReconciliation.Result reconcile(ShardReconciliation reconciliation) {
        if (isDry || backup.isGiven()) {
            ShardReconciliation.Result plan = reconciliation.plan();
            if (isDry || !plan.problems().isEmpty()) {
                return plan;
            }
        }
        return reconciliation.book();
    }

    private int writeOff(ShardReconciliation reconciliation, ShardFile file) {
        int shard = Integer.parseInt(writeOff.split(":")[0]);
        check(file.numbers().contains(shard), "--write-off " + writeOff + ": there is no shard " + shard);
        TransferDifference gone = reconciliation.writeOff(shard, Long.parseLong(writeOff.split(":")[1]));
        if (gone == null) {
            throw new CommandFailure(
                    RejectReason.BAD_VALUE, "No difference " + writeOff + " is listed. See 'tally shards transfers'.");
        }
        return isJson()
                ? print(new JsonFields().put("writtenOff", json(gone)))
                : print("the difference " + writeOff + " of " + gone.asset().text(gone.excess())
                        + " is written off; no money has moved");
    }

    private int show(ShardReconciliation.Result result) {
        boolean isDone = result.problems().isEmpty()
                && result.held().isEmpty()
                && result.differences().isEmpty()
                && (!isDry || result.lost().isEmpty());
        if (isJson()) {
            print(new JsonFields()
                    .put("dryRun", isDry)
                    .put("reconciled", isDone)
                    .each("transfers", result.lost(), ReconcileCommand::json)
                    .put("released", result.released())
                    .put("held", result.held())
                    .each("differences", result.differences(), ReconcileCommand::json)
                    .put("notes", result.notes())
                    .put("problems", result.problems()));
        } else {
            tell(result);
        }
        result.problems().forEach(this::warn);
        result.differences().forEach(each -> warn(each.text()));
        return isDone || isDry && result.problems().isEmpty() ? ExitCodes.DONE : ExitCodes.FAILED;
    }

    private void tell(ShardReconciliation.Result result) {
        TextTable table =
                new TextTable("shard", "lost", "from", "to", "number", "participant", "account", "amount", "outcome");
        result.lost()
                .forEach(each -> table.row(
                        Integer.toString(each.shard()),
                        step(each),
                        Integer.toString(each.transfer().fromShard()),
                        Integer.toString(each.transfer().toShard()),
                        each.transfer().number(),
                        each.owner(),
                        Integer.toString(
                                each.shard() == each.transfer().toShard()
                                        ? each.transfer().toAccountId()
                                        : each.transfer().accountId()),
                        each.asset().text(each.asset().amount(each.transfer().amount())),
                        each.transfer().status().name()));
        print(
                table,
                result.problems().isEmpty() ? "no lost transfer was found" : "the comparison is incomplete",
                "lost",
                "participant",
                "outcome");
        result.notes().forEach(this::print);
        result.released().forEach(shard -> print("shard " + shard + " has released its money"));
        result.held().forEach(shard -> print("shard " + shard + " still holds its money"));
        if (isDry) {
            print("dry run: nothing was changed");
        } else if (!result.released().isEmpty()) {
            print("'tally shards check' shows lost keys, blocks and freezes");
        }
    }

    private static String step(ShardReconciliation.Lost lost) {
        if (lost.shard() == lost.transfer().toShard()) {
            return "receipt";
        }
        return lost.wasInFlight() ? "confirmation" : "send";
    }

    private static JsonFields json(ShardReconciliation.Lost lost) {
        RecordedTransfer transfer = lost.transfer();
        return new JsonFields()
                .put("shard", lost.shard())
                .put("lost", step(lost))
                .put("fromShard", transfer.fromShard())
                .put("toShard", transfer.toShard())
                .put("number", transfer.number())
                .put("participant", lost.owner())
                .put("accountId", transfer.accountId())
                .put("toAccountId", transfer.toAccountId())
                .put("asset", lost.asset().symbol())
                .put("amount", lost.asset().amount(transfer.amount()))
                .put("status", transfer.status().name());
    }

    private static JsonFields json(TransferDifference difference) {
        boolean hasAccount = difference.accountId() > 0;
        return new JsonFields()
                .put("shard", difference.shard())
                .put("id", difference.id())
                .put("participant", hasAccount ? difference.owner() : null)
                .put("accountId", hasAccount ? difference.accountId() : null)
                .put("asset", difference.asset().symbol())
                .put("excess", difference.excess());
    }
}
