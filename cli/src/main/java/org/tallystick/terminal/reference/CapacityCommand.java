package org.tallystick.terminal.reference;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.base.Phrases;
import org.tallystick.codecs.entry.ListedCapacityDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.CapacityKind;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.Genesis;
import org.tallystick.terminal.console.CommandGroup;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ShardScope;
import org.tallystick.terminal.desk.TerminalSession;
import org.tallystick.terminal.desk.Wording;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code tally capacity}. */
@Command(
        name = "capacity",
        description = "Shows and changes the capacity limits while the exchange trades.",
        subcommands = {CapacityCommand.Show.class, CapacityCommand.Change.class})
public final class CapacityCommand extends CommandGroup {
    private static final String REQUEST = "CapacityRequest";

    private static List<ListedCapacityDecoder> read(TerminalSession desk) {
        return desk.list(ListKind.CAPACITY, ListedCapacityDecoder::new);
    }

    @Command(
            name = "show",
            description = "Lists each limit, its usage, and how far the nodes' memory lets it rise if the others stay.",
            footer = "  tally capacity show")
    static final class Show extends DeskCommand {
        @Override
        protected ShardScope scope() {
            return ShardScope.LIST;
        }

        @Override
        protected int run() {
            List<JsonFields> rows = new ArrayList<>();
            TextTable table = new TextTable("limit", "value", "used", "%", "can rise to");
            for (ListedCapacityDecoder each : read(desk())) {
                Long fitting = each.fitting() == OperatorCommand.ABSENT ? null : each.fitting();
                rows.add(new JsonFields()
                        .put("limit", each.capacityKind())
                        .put("value", each.capacity())
                        .put("used", each.usage())
                        .put("fitting", fitting));
                table.row(
                        Phrases.word(each.capacityKind()),
                        each.capacity(),
                        each.usage(),
                        each.usage() * 100 / each.capacity(),
                        fitting == null ? "node " + each.tightestMember() + " is silent" : fitting);
            }
            return isJson() ? print(new JsonFields().put("limits", rows)) : print(table, "", "limit");
        }
    }

    @Command(
            name = "set",
            description = {
                "Changes a capacity limit, if every node has the memory.",
                "All nodes must be up. A limit cannot fall below its usage. A key needs the role admin."
            },
            footer = "  tally capacity set instruments 2000")
    static final class Change extends DeskCommand {
        /** After a change or an election, the nodes state their memory again. */
        private static final long STATEMENT_NS = TimeUnit.SECONDS.toNanos(5);

        private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(50);

        @Parameters(
                index = "0",
                paramLabel = "LIMIT",
                description =
                        "open-orders, instruments, participants, accounts, sessions, or another that 'capacity show' lists.")
        private String limit;

        @Parameters(index = "1", paramLabel = "VALUE", description = "Its new value.")
        private long value;

        @Override
        protected ShardScope scope() {
            return ShardScope.change(shards -> {
                shards.askAll(this::checked).requireAll("Nothing was changed.");
                return shards.file().numbers();
            });
        }

        private CapacityKind kind() {
            return Wording.value(CapacityKind.class, "limit", limit.replaceFirst("^max-", ""));
        }

        /**
         * The exchange checks the same. Asking first names the node, and leaves all shards unchanged if one lacks the
         * capacity.
         */
        private ListedCapacityDecoder checked(TerminalSession desk) {
            if (value < 1 || value > Genesis.ceiling(kind())) {
                throw new IllegalArgumentException(limit + " " + value + ": expected 1 to " + Genesis.ceiling(kind()));
            }
            long deadlineNs = System.nanoTime() + STATEMENT_NS;
            ListedCapacityDecoder now = read(desk).get(kind().ordinal());
            while (value > now.capacity() && now.fitting() == OperatorCommand.ABSENT) {
                if (System.nanoTime() - deadlineNs > 0) {
                    throw new CommandFailure(
                            RejectReason.MEMBERS_NOT_READY,
                            "Node " + now.tightestMember()
                                    + " has not stated its memory. All nodes must be up to raise a limit.");
                }
                LockSupport.parkNanos(PAUSE_NS);
                now = read(desk).get(kind().ordinal());
            }
            if (value > Math.max(now.capacity(), now.fitting())) {
                throw new CommandFailure(
                        RejectReason.INSUFFICIENT_MEMORY,
                        "The memory of node " + now.tightestMember() + " lets " + limit + " rise to " + now.fitting()
                                + " at most. Restart the nodes one by one with a larger heap"
                                + (kind() == CapacityKind.CONNECTIONS
                                        ? " or a higher setting maxConnections."
                                        : ", or lower another limit."));
            }
            if (value < Math.min(now.usage(), now.capacity())) {
                throw new CommandFailure(
                        RejectReason.BELOW_USAGE,
                        "The limit " + limit + " cannot fall below its usage of " + now.usage() + ".");
            }
            return now;
        }

        @Override
        protected int run() {
            long before = checked(desk()).capacity();
            new OperatorRequest(REQUEST)
                    .units("capacityKind", kind().value())
                    .units("capacity", value)
                    .send(desk(), "Nothing was changed.");
            return isJson()
                    ? print(new JsonFields()
                            .put("limit", kind())
                            .put("value", value)
                            .put("previous", before))
                    : print(Phrases.word(kind()) + ": " + value + " (was " + before + ")");
        }
    }
}
