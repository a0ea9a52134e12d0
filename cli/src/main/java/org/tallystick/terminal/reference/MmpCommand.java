package org.tallystick.terminal.reference;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.client.protection.Limit;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.entry.ListedMmpDecoder;
import org.tallystick.codecs.entry.ListedMmpMemberDecoder;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.terminal.console.CommandGroup;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.DeskDirectory;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.MmpNotice;
import org.tallystick.terminal.desk.ShardScope;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tally mmp}. */
@Command(
        name = "mmp",
        description = "Sets market maker protection, which cancels your quotes when they trade too fast.",
        subcommands = {
            MmpCommand.SetLimits.class,
            MmpCommand.Group.class,
            MmpCommand.Reset.class,
            MmpCommand.ListAll.class
        })
public final class MmpCommand extends CommandGroup {
    private static final String GROUP = "group";
    private static final String SYMBOL = "symbol";
    private static final String ACCOUNT = "account";

    /** An own account comes first, although an operator sees others of that name. */
    private static NameDirectory.Account account(DeskDirectory directory, String name) {
        boolean isOwn = name == null
                || directory.ownAccounts().stream().anyMatch(own -> own.label().equals(name));
        return isOwn ? directory.ownAccount(name) : directory.anyAccount(name);
    }

    @Command
    abstract static class Changing extends DeskCommand {
        @Option(
                names = "--account",
                paramLabel = "ACCOUNT",
                description = "Default: your first account. An operator may name OWNER/ACCOUNT.")
        private String accountName;

        @Option(names = "--group", paramLabel = "GROUP", description = "The name of a group of instruments.")
        String group;

        abstract String symbol();

        @Override
        protected final ShardScope scope() {
            return ShardScope.ofSymbolOr(symbol(), ShardScope.CHANGE);
        }

        final int send(OperatorRequest request, String result) {
            request.set("instrumentId", symbol()).set("mmpGroup", group);
            NameDirectory.Account account = account(directory(), accountName);
            request.units("accountId", account.id()).send(desk(), "Nothing was changed.");
            return isJson()
                    ? print(new JsonFields()
                            .put(ACCOUNT, account.name())
                            .put(SYMBOL, symbol())
                            .put(GROUP, group))
                    : print("account " + account.label() + ", " + MmpNotice.scope(symbol(), group) + ": " + result);
        }
    }

    @Command
    abstract static class OfProtection extends Changing {
        @Parameters(
                arity = "0..1",
                paramLabel = "SYMBOL",
                description = "One instrument. Without it and --group: the whole account.")
        private String symbol;

        @Override
        final String symbol() {
            return symbol;
        }
    }

    @Command(
            name = "set",
            description = {
                "Sets or removes the protection of an instrument, a group or a whole account.",
                "It counts the fills of quotes, and of orders marked mmp. At a limit it cancels them all, and rejects new ones until its freeze ends. Each shard counts by itself."
            },
            footer = {
                "  tally mmp set --quantity-limit 500 --window-ms 1000",
                "  tally mmp set ABC --net-limit 200 --window-ms 1000 --freeze-ms 5000",
                "  tally mmp set --group tech --quantity-limit 300 --window-ms 1000",
                "  tally mmp set ABC --remove"
            })
    static final class SetLimits extends OfProtection {
        @Option(names = "--quantity-limit", paramLabel = "QUANTITY", description = "The limit of bought plus sold.")
        private String quantityLimit;

        @Option(names = "--net-limit", paramLabel = "QUANTITY", description = "The limit of their difference.")
        private String netLimit;

        @Option(
                names = "--window-ms",
                paramLabel = "N",
                description = "How long fills are added up, from the first one.")
        private String windowMs;

        @Option(
                names = "--freeze-ms",
                paramLabel = "N",
                description = "How long new orders are rejected. Default: until a reset.")
        private String freezeMs;

        @Option(names = "--remove", description = "Remove the protection.")
        private boolean isRemoval;

        @Override
        protected int run() {
            check(
                    isRemoval
                            == Stream.of(quantityLimit, netLimit, windowMs, freezeMs)
                                    .allMatch(Objects::isNull),
                    "expected either a limit with --window-ms, or --remove");
            return send(
                    new OperatorRequest("MmpRequest")
                            .set("quantityLimit", quantityLimit)
                            .set("netLimit", netLimit)
                            .set("windowMs", windowMs)
                            .set("freezeMs", freezeMs),
                    isRemoval ? "protection removed" : "protection set");
        }
    }

    @Command(
            name = GROUP,
            description = {
                "Puts an instrument into a group that has a protection.",
                "Without --group, the instrument leaves its group."
            },
            footer = {"  tally mmp group ABC --group tech", "  tally mmp group ABC"})
    static final class Group extends Changing {
        @Parameters(paramLabel = "SYMBOL", description = "The instrument.")
        private String symbol;

        @Override
        String symbol() {
            return symbol;
        }

        @Override
        protected int run() {
            return send(new OperatorRequest("MmpGroupRequest"), group == null ? "in no group" : "in group " + group);
        }
    }

    @Command(
            name = "reset",
            description = {
                "Ends freezes and clears the counts, so that you can quote again.",
                "With a symbol, it resets every protection that covers that instrument."
            },
            footer = {"  tally mmp reset", "  tally mmp reset --group tech"})
    static final class Reset extends OfProtection {
        @Override
        protected int run() {
            return send(new OperatorRequest("MmpResetRequest"), "reset");
        }
    }

    @Command(
            name = "list",
            description = "Lists protections with their counts and freezes. A trader sees only its own.",
            footer = "  tally mmp list --json")
    static final class ListAll extends DeskCommand {
        @Option(names = "--account", paramLabel = "ACCOUNT", description = "Only those of this account.")
        private String accountName;

        @Override
        protected ShardScope scope() {
            return ShardScope.LIST;
        }

        @Override
        protected int run() {
            int only =
                    accountName == null ? 0 : account(directory(), accountName).id();
            List<ListedMmpDecoder> all =
                    desk().list(ListKind.MMP, ListedMmpDecoder::new, each -> only == 0 || each.accountId() == only);
            Map<Integer, List<ListedMmpMemberDecoder>> members =
                    desk().list(ListKind.MMP, ListedMmpMemberDecoder::new).stream()
                            .collect(Collectors.groupingBy(ListedMmpMemberDecoder::accountId));
            NameDirectory names = directory().read(ListKind.PARTICIPANTS, ListKind.INSTRUMENTS);
            List<JsonFields> rows = new ArrayList<>();
            TextTable table = new TextTable(
                    ACCOUNT, "covers", "quantity", "net", "window ms", "freeze ms", "bought", "sold", "state");
            for (ListedMmpDecoder each : all) {
                NameDirectory.Account account = directory().account(each.accountId());
                String owner = names.participantName(account.participantId());
                List<String> symbols = members.getOrDefault(each.accountId(), List.of()).stream()
                        .filter(member -> member.mmpGroup().equals(each.mmpGroup()))
                        .map(member -> symbolOf(member.instrumentId()))
                        .toList();
                rows.add(json(each, owner, account, symbols));
                table.row(
                        owner + "/" + account.label(),
                        MmpNotice.scope(symbolOf(each.instrumentId()), each.mmpGroup())
                                + (symbols.isEmpty() ? "" : ": " + String.join(" ", symbols)),
                        Objects.toString(Limit.decimalText(each.quantityLimit()), "-"),
                        Objects.toString(Limit.decimalText(each.netLimit()), "-"),
                        each.windowMs(),
                        each.freezeMs() > 0 ? each.freezeMs() : "-",
                        Limit.decimalText(each.boughtQty()),
                        Limit.decimalText(each.soldQty()),
                        each.frozen() == 1 ? MmpNotice.freeze(each.frozenUntil()) : "active");
            }
            return isJson()
                    ? print(new JsonFields().put("protections", rows))
                    : print(table, "no protections", ACCOUNT, "covers", "state");
        }

        private String symbolOf(int instrumentId) {
            return instrumentId < 0
                    ? null
                    : directory().instrument(instrumentId).symbol();
        }

        private JsonFields json(
                ListedMmpDecoder each, String owner, NameDirectory.Account account, List<String> symbols) {
            return new JsonFields()
                    .put("participant", owner)
                    .put(ACCOUNT, account.name())
                    .put(SYMBOL, symbolOf(each.instrumentId()))
                    .put(GROUP, each.mmpGroup().isEmpty() ? null : each.mmpGroup())
                    .put("symbols", symbols)
                    .put("quantityLimit", Limit.decimalText(each.quantityLimit()))
                    .put("netLimit", Limit.decimalText(each.netLimit()))
                    .put("windowMs", each.windowMs())
                    .put("freezeMs", Math.max(0, each.freezeMs()))
                    .put("bought", Limit.decimalText(each.boughtQty()))
                    .put("sold", Limit.decimalText(each.soldQty()))
                    .put("frozen", each.frozen() == 1)
                    .put("frozenUntil", MmpNotice.end(each.frozenUntil()));
        }
    }
}
