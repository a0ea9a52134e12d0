package org.tallystick.terminal.reference;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.tallystick.admin.Definition;
import org.tallystick.admin.ShardRules;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.console.CommandGroup;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ShardScope;
import org.tallystick.terminal.desk.Wording;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tally participant}. */
@Command(
        name = "participant",
        description = "Adds and lists the firms and people who trade.",
        subcommands = {
            ParticipantCommand.Add.class,
            ParticipantCommand.ListAll.class,
            LimitCommands.SetLimit.class,
            LimitCommands.ListLimits.class,
            LimitCommands.BlockOwner.class,
            LimitCommands.Kill.class,
            LimitCommands.Release.class,
            SessionCommands.ListAll.class,
            SessionCommands.Remove.class
        })
public final class ParticipantCommand extends CommandGroup {
    private static JsonFields json(NameDirectory.Participant firm) {
        return new JsonFields()
                .put("participantId", firm.id())
                .put("name", firm.name())
                .put("roles", firm.roleNames());
    }

    @Command(
            name = "add",
            description = {
                "Adds a participant. A trader gets an account of the same name.",
                "On a local cluster, --as acts for it at once. Elsewhere it needs a key: see 'tally keys'."
            },
            footer = {
                "  tally participant add ALICE",
                "  tally participant add HUB --roles gateway --represents ALICE,BOB",
                "  tally participant add GW --roles gateway,all-traders"
            })
    static final class Add extends DeskCommand {
        @Parameters(paramLabel = "NAME", description = "Up to 24 characters.")
        private String name;

        @Option(
                names = "--roles",
                paramLabel = "ROLE",
                split = ",",
                description = "trader, gateway, consumer, auditor, operator, all-traders, signup; default: trader.")
        private List<String> roleNames;

        @Option(
                names = "--represents",
                paramLabel = "PARTICIPANT",
                split = ",",
                description = "For whom a gateway may open sessions.")
        private List<String> represented = new ArrayList<>();

        @Option(names = "--no-account", description = "Give it no account.")
        private boolean getsNoAccount;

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
            checkName("name", name);
            int roles = NameDirectory.Role.bits((roleNames == null ? List.of("trader") : roleNames)
                    .stream()
                            .map(role -> Wording.value(NameDirectory.Role.class, "role", role))
                            .toList());
            NameDirectory.Participant planned = new NameDirectory.Participant(0, name, roles);
            boolean isGateway = planned.has(NameDirectory.Role.GATEWAY);
            check(represented.isEmpty() || isGateway, "--represents needs --roles gateway");
            check(isGateway || !planned.has(NameDirectory.Role.ALL_TRADERS), "all-traders needs the role gateway too");
            check(
                    represented.size() <= MessageLimits.MAX_GROUP_ENTRIES,
                    "--represents: expected at most " + MessageLimits.MAX_GROUP_ENTRIES + " participants");
            int[] others = represented.stream()
                    .distinct()
                    .mapToInt(other -> directory().participant(other).id())
                    .toArray();
            Definition wanted = Definition.participant(planned, represented);
            ShardRules.Defined added = directory()
                    .add(shardRules(), wanted, id -> desk().session().defineParticipant(id, name, roles, others));
            if (!added.isNew() && shardRules() == null) {
                throw new CommandFailure(
                        RejectReason.DUPLICATE_ID, name + " already exists. See 'tally participant list'.");
            }
            NameDirectory.Participant firm = new NameDirectory.Participant(added.id(), name, roles);
            boolean getsAccount = firm.has(NameDirectory.Role.TRADER) && !getsNoAccount;
            boolean isAccountNew;
            try {
                isAccountNew = getsAccount
                        && directory().addAccount(shardRules(), firm, name).isNew();
            } catch (CommandFailure e) {
                warn(name + " was added. For its account: tally account add " + name + " --participant " + name);
                return fail(json(firm), e);
            }
            return added.isNew() || isJson()
                    ? tell(firm, getsAccount)
                    : print(name + " already exists" + (isAccountNew ? "; added the account " + name : ""));
        }

        private int tell(NameDirectory.Participant firm, boolean hasAccount) {
            return isJson()
                    ? print(json(firm).put("account", hasAccount ? name : null))
                    : print("added " + name + ": " + String.join(", ", firm.roleNames())
                            + (hasAccount ? ", with the account " + name : ""));
        }
    }

    @Command(
            name = "list",
            description = "Lists the participants. A trader sees only itself.",
            footer = "  tally participant list")
    static final class ListAll extends DeskCommand {
        @Override
        protected ShardScope scope() {
            return ShardScope.SHARED_LIST;
        }

        @Override
        protected int run() {
            List<NameDirectory.Participant> all = orNone(() -> directory().participants());
            Map<Integer, String> names = all.stream()
                    .collect(Collectors.toMap(NameDirectory.Participant::id, NameDirectory.Participant::name));
            List<JsonFields> rows = new ArrayList<>();
            TextTable table = new TextTable("number", "participant", "roles");
            for (NameDirectory.Participant firm : all) {
                List<String> listed = firm.represented().stream()
                        .map(id -> names.getOrDefault(id, id.toString()))
                        .toList();
                rows.add(json(firm).optional("represents", listed.isEmpty() ? null : listed));
                table.row(
                        Integer.toString(firm.id()),
                        firm.name(),
                        String.join(", ", firm.roleNames())
                                + (listed.isEmpty() ? "" : " (for " + String.join(", ", listed) + ")"));
            }
            return isJson()
                    ? print(new JsonFields().put("participants", rows))
                    : print(
                            table,
                            "no participants; add one with 'tally participant add ALICE'",
                            "participant",
                            "roles");
        }
    }
}
