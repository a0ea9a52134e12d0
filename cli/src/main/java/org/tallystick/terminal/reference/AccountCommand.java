package org.tallystick.terminal.reference;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.client.market.AccountPosition;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.console.CommandGroup;
import org.tallystick.terminal.console.TextTable;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.DeskDirectory;
import org.tallystick.terminal.desk.JsonFields;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tally account}. */
@Command(
        name = "account",
        description = "Adds and lists accounts, and shows their positions.",
        subcommands = {AccountCommand.Add.class, AccountCommand.ListAll.class, AccountCommand.ShowPositions.class})
public final class AccountCommand extends CommandGroup {
    private static JsonFields json(DeskDirectory.FirmAccount account, String participant) {
        return new JsonFields()
                .put("accountId", account.id())
                .put("participant", participant)
                .put("account", account.name());
    }

    @Command(
            name = "add",
            description = "Adds an account to a participant. An operator does this.",
            footer = "  tally account add hedge --participant ALICE")
    static final class Add extends DeskCommand {
        @Parameters(paramLabel = "NAME", description = "Up to 24 characters; - for the anonymous account.")
        private String label;

        @Option(names = "--participant", paramLabel = "PARTICIPANT", description = "Its owner; default: you.")
        private String ownerName;

        @Override
        protected boolean givesGenesis() {
            return true;
        }

        @Override
        protected int run() {
            checkName("name", label);
            String name = label.equals(DeskDirectory.ANONYMOUS) ? "" : label;
            if (!directory().self().has(DeskDirectory.FirmRole.OPERATOR)) {
                throw new CommandFailure(
                        RejectReason.NOT_AUTHORIZED,
                        desk().participant() + " is no operator. An operator adds the account:\n  tally account add "
                                + label + " --participant " + (ownerName == null ? desk().participant() : ownerName));
            }
            DeskDirectory.Firm owner =
                    ownerName == null ? directory().self() : directory().participant(ownerName);
            int id = directory().addAccount(owner, name);
            if (id == 0) {
                throw new CommandFailure(
                        RejectReason.DUPLICATE_ID, owner.name() + " has an account " + label + " already.");
            }
            return isJson()
                    ? print(json(new DeskDirectory.FirmAccount(id, owner.id(), name), owner.name()))
                    : print("added the account " + label + " of " + owner.name());
        }
    }

    @Command
    abstract static class AboutAccounts extends DeskCommand {
        final Map<Integer, String> owners = new HashMap<>();

        @Option(names = "--participant", paramLabel = "PARTICIPANT", description = "Only its accounts.")
        private String ownerName;

        final List<DeskDirectory.FirmAccount> accounts() {
            return orNone(() -> {
                int ownerId = ownerName == null
                        ? 0
                        : directory().participant(ownerName).id();
                List<DeskDirectory.FirmAccount> all = directory().accounts();
                directory().participants().forEach(firm -> owners.put(firm.id(), firm.name()));
                return all.stream()
                        .filter(account -> ownerId == 0 || account.participantId() == ownerId)
                        .toList();
            });
        }
    }

    @Command(
            name = "list",
            description = "Lists the accounts. A trader sees only its own.",
            footer = "  tally account list")
    static final class ListAll extends AboutAccounts {
        @Override
        protected int run() {
            List<DeskDirectory.FirmAccount> all = accounts();
            if (isJson()) {
                return print(new JsonFields()
                        .put(
                                "accounts",
                                all.stream()
                                        .map(each -> json(each, owners.get(each.participantId())))
                                        .toList()));
            }
            TextTable table = new TextTable("number", "participant", "account");
            all.forEach(each -> table.row(Integer.toString(each.id()), owners.get(each.participantId()), each.label()));
            return print(table, "no accounts", "participant", "account");
        }
    }

    @Command(
            name = "positions",
            description = {
                "Shows positions and profit.",
                "They come from all trades of the event stream, by average cost. What is open is valued at the last trade price."
            },
            footer = "  tally account positions --as ALICE")
    static final class ShowPositions extends AboutAccounts {
        @Override
        protected int run() {
            List<DeskDirectory.FirmAccount> accounts = accounts();
            List<JsonFields> rows = new ArrayList<>();
            TextTable table = new TextTable("account", "symbol", "position", "average", "realized", "unrealized");
            try (MarketFeed feed = new MarketFeed()) {
                if (!accounts.isEmpty()) {
                    desk().read(feed, err());
                }
                for (DeskDirectory.FirmAccount account : accounts) {
                    String owner = owners.get(account.participantId());
                    for (AccountPosition it : feed.positions().of(account.id())) {
                        rows.add(json(account, owner)
                                .put("symbol", it.book().symbol())
                                .put("quantity", it.quantity())
                                .put("averagePrice", it.averagePrice())
                                .put("realizedProfit", it.realizedProfit())
                                .put("unrealizedProfit", it.unrealizedProfit()));
                        int decimals = it.book().priceDecimals();
                        table.row(
                                account.name().equals(owner) ? owner : owner + "/" + account.label(),
                                it.book().symbol(),
                                it.quantity().toPlainString(),
                                rounded(it.averagePrice(), decimals + 2),
                                rounded(it.realizedProfit(), Math.max(2, decimals)),
                                rounded(it.unrealizedProfit(), Math.max(2, decimals)));
                    }
                }
            }
            return isJson()
                    ? print(new JsonFields().put("positions", rows))
                    : print(table, "no positions", "account", "symbol");
        }

        private static String rounded(BigDecimal value, int decimals) {
            return value == null
                    ? "-"
                    : value.setScale(decimals, RoundingMode.HALF_EVEN).toPlainString();
        }
    }
}
