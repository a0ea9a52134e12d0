package org.tallystick.terminal.money;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.entry.ListedFreezeDecoder;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ShardScope;
import picocli.CommandLine.Command;

/** {@code tally money freezes}. */
@Command(
        name = "freezes",
        description = "Lists the participants and accounts whose money is frozen.",
        footer = "  tally money freezes")
final class FreezesCommand extends DeskCommand {
    @Override
    protected ShardScope scope() {
        return ShardScope.SHARED_LIST;
    }

    @Override
    protected int run() {
        NameDirectory names = directory().read(ListKind.PARTICIPANTS);
        List<JsonFields> rows = new ArrayList<>();
        TextTable table = new TextTable("participant", "account");
        for (ListedFreezeDecoder each : desk().list(ListKind.FREEZES, ListedFreezeDecoder::new)) {
            String owner = names.participantName(each.participantId());
            String account =
                    each.accountId() > 0 ? directory().account(each.accountId()).label() : null;
            rows.add(new JsonFields().put("participant", owner).put("account", account));
            table.row(owner, account == null ? "all" : account);
        }
        return isJson()
                ? print(new JsonFields().put("freezes", rows))
                : print(table, "nothing is frozen", "participant", "account");
    }
}
