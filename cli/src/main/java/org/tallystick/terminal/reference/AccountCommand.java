package org.tallystick.terminal.reference;

import java.util.List;
import org.tallystick.admin.Definition;
import org.tallystick.admin.ShardRules;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.console.CommandGroup;
import org.tallystick.terminal.desk.AboutAccounts;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ShardScope;
import org.tallystick.terminal.money.BalancesCommand;
import org.tallystick.terminal.money.PositionsCommand;
import org.tallystick.terminal.money.StatementCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tally account}. */
@Command(
        name = "account",
        description = "Adds and lists accounts, and shows their money and positions.",
        subcommands = {
            AccountCommand.Add.class,
            AccountCommand.ListAll.class,
            BalancesCommand.class,
            PositionsCommand.class,
            StatementCommand.class
        })
public final class AccountCommand extends CommandGroup {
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
        protected ShardScope scope() {
            return ShardScope.defining(Definition.Kind.ACCOUNT);
        }

        @Override
        protected boolean givesGenesis() {
            return true;
        }

        @Override
        protected int run() {
            checkName("name", label);
            String name = label.equals(NameDirectory.ANONYMOUS) ? "" : label;
            if (!directory().self().has(NameDirectory.Role.OPERATOR)) {
                throw new CommandFailure(
                        RejectReason.NOT_AUTHORIZED,
                        desk().participant()
                                + " is not an operator. An operator adds the account:\n  tally account add " + label
                                + " --participant " + (ownerName == null ? desk().participant() : ownerName));
            }
            NameDirectory.Participant owner =
                    ownerName == null ? directory().self() : directory().participant(ownerName);
            ShardRules.Defined added = directory().addAccount(shardRules(), owner, name);
            int id = added.id();
            if (!added.isNew() && shardRules() == null) {
                throw new CommandFailure(
                        RejectReason.DUPLICATE_ID, owner.name() + " has an account " + label + " already.");
            }
            return isJson()
                    ? print(AboutAccounts.json(new NameDirectory.Account(id, owner.id(), name), owner.name()))
                    : print(
                            added.isNew()
                                    ? "added the account " + label + " of " + owner.name()
                                    : owner.name() + " has the account " + label + " already");
        }
    }

    @Command(
            name = "list",
            description = "Lists the accounts. A trader sees only its own.",
            footer = "  tally account list")
    static final class ListAll extends AboutAccounts {
        @Override
        protected ShardScope scope() {
            return ShardScope.SHARED_LIST;
        }

        @Override
        protected int run() {
            List<NameDirectory.Account> all = accounts();
            if (isJson()) {
                return print(new JsonFields().each("accounts", all, this::json));
            }
            TextTable table = new TextTable("number", "participant", "account");
            all.forEach(each -> table.row(Integer.toString(each.id()), owner(each), each.label()));
            return print(table, "no accounts", "participant", "account");
        }
    }
}
