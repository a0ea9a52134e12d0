package org.tallystick.terminal.shard;

import java.util.stream.Collectors;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.embedded.RemoteShards;
import org.tallystick.embedded.ShardFile;
import org.tallystick.node.Member;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code tally shards list}. */
@Command(name = "list", description = "Shows what the shard file says, without asking any shard.")
final class ShardsListCommand extends TallyCommand {
    @Mixin
    private final ConnectionOptions connection = ConnectionOptions.direct();

    @Override
    public Integer call() {
        TextTable table = new TextTable("shard", "members", "folder");
        try (RemoteShards shards = connection.openShards()) {
            for (ShardFile.Entry entry : shards.file().entries()) {
                table.row(
                        Integer.toString(entry.number()),
                        shards.get(entry.number()).members().stream()
                                .map(Member::toString)
                                .collect(Collectors.joining(",")),
                        entry.cluster() == null ? "-" : entry.cluster());
            }
        }
        sayAll(table.lines("members", "folder"));
        return ExitCodes.DONE;
    }
}
