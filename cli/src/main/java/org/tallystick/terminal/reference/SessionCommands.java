package org.tallystick.terminal.reference;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.entry.ListedSessionStateDecoder;
import org.tallystick.codecs.schema.CommandDefinition;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ShardScope;
import org.tallystick.terminal.desk.TerminalSession;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tally participant sessions} and {@code tally participant remove-session}. */
final class SessionCommands {
    private static final CommandDefinition REMOVAL = DataDictionary.operatorCommand("SessionRemovalRequest");

    private SessionCommands() {}

    /** The sessions of one participant, or for null all that the desk may see. */
    private static List<ListedSessionStateDecoder> sessions(TerminalSession desk, String participant) {
        int id = participant == null
                ? 0
                : desk.directory().participant(participant).id();
        return desk.list(
                ListKind.SESSIONS, ListedSessionStateDecoder::new, each -> id == 0 || each.participantId() == id);
    }

    static boolean isIdle(ListedSessionStateDecoder session) {
        return session.inUse() == 0;
    }

    private static String state(ListedSessionStateDecoder session) {
        if (session.attached() == 1) {
            return session.hasOrders() == 1 ? "attached, live orders" : "attached";
        }
        if (session.hasOrders() == 1) {
            return "live orders";
        }
        return isIdle(session) ? "idle" : "alerts or unfinished work";
    }

    @Command(
            name = "sessions",
            description = {
                "Counts the sessions of each participant, or lists those of one.",
                "A trader sees only its own. An idle session can be removed."
            },
            footer = {"  tally participant sessions", "  tally participant sessions ALICE"})
    static final class ListAll extends DeskCommand {
        @Parameters(paramLabel = "PARTICIPANT", arity = "0..1", description = "List the sessions of this one.")
        private String participant;

        @Override
        protected ShardScope scope() {
            return ShardScope.LIST;
        }

        @Override
        protected int run() {
            List<ListedSessionStateDecoder> all = sessions(desk(), participant);
            Map<Integer, String> owners = directory().participants().stream()
                    .collect(Collectors.toMap(NameDirectory.Participant::id, NameDirectory.Participant::name));
            if (isJson()) {
                return print(new JsonFields().each("sessions", all, each -> json(each, owners)));
            }
            if (participant == null) {
                return printCounts(all, owners);
            }
            TextTable table = new TextTable("number", "session", "state");
            all.forEach(each -> table.row(Integer.toString(each.targetSessionId()), each.name(), state(each)));
            return print(table, participant + " has no sessions", "session", "state");
        }

        private static JsonFields json(ListedSessionStateDecoder session, Map<Integer, String> owners) {
            return new JsonFields()
                    .put("sessionId", session.targetSessionId())
                    .put("participant", owners.get(session.participantId()))
                    .put("name", session.name())
                    .put("attached", session.attached() == 1)
                    .put("hasOrders", session.hasOrders() == 1)
                    .put("idle", isIdle(session));
        }

        private int printCounts(List<ListedSessionStateDecoder> all, Map<Integer, String> owners) {
            TextTable table = new TextTable("participant", "sessions", "attached", "idle");
            all.stream()
                    .collect(Collectors.groupingBy(
                            each -> owners.get(each.participantId()), TreeMap::new, Collectors.toList()))
                    .entrySet()
                    .stream()
                    .sorted(Comparator.comparingInt(owned -> -owned.getValue().size()))
                    .forEach(owned -> table.row(
                            owned.getKey(),
                            owned.getValue().size(),
                            owned.getValue().stream()
                                    .filter(each -> each.attached() == 1)
                                    .count(),
                            owned.getValue().stream()
                                    .filter(SessionCommands::isIdle)
                                    .count()));
            return print(table, "no sessions", "participant");
        }
    }

    @Command(
            name = "remove-session",
            description = {
                "Removes a session that is not in use, or all such sessions.",
                "Its unread reports, limits and block go with it, and its name can be reused.",
                "A key needs the role admin or risk."
            },
            footer = {
                "  tally participant remove-session ALICE desk-7",
                "  tally participant remove-session ALICE --idle",
                "  tally participant remove-session --idle --prefix http-"
            })
    static final class Remove extends DeskCommand {
        /** The responses to this many requests fit into the smallest report ring. */
        private static final int AT_ONCE = 32;

        @Parameters(index = "0", paramLabel = "PARTICIPANT", arity = "0..1", description = "Whose session it is.")
        private String participant;

        @Parameters(index = "1", paramLabel = "SESSION", arity = "0..1", description = "Its name, or its number.")
        private String session;

        @Option(names = "--idle", description = "All that can be removed.")
        private boolean isAllIdle;

        @Option(
                names = "--prefix",
                paramLabel = "TEXT",
                description = "With --idle: only names with this prefix. The participant may then be left out.")
        private String prefix;

        @Override
        protected ShardScope scope() {
            return ShardScope.changeOfSession(session);
        }

        @Override
        protected int run() {
            check(isAllIdle == (session == null), "expected either a participant and a session, or --idle");
            check(isAllIdle || prefix == null, "--prefix needs --idle");
            check(participant != null || prefix != null && !prefix.isEmpty(), "--idle needs a participant or --prefix");
            return isAllIdle
                    ? removeIdle(sessions(desk(), participant).stream()
                            .filter(each -> prefix == null || each.name().startsWith(prefix))
                            .toList())
                    : removeOne(directory().session(directory().participant(participant), session));
        }

        private int removeOne(ListedSessionStateDecoder target) {
            RejectReason reason = desk().request(removal(target), this::findOut).reason();
            if (reason != RejectReason.NONE) {
                throw refused(target, reason, "Nothing was changed.");
            }
            return isJson()
                    ? print(new JsonFields().put("removed", 1).put("kept", 0))
                    : print("removed " + participant + "/" + target.name() + ", number " + target.targetSessionId());
        }

        private int removeIdle(List<ListedSessionStateDecoder> all) {
            List<ListedSessionStateDecoder> idle =
                    all.stream().filter(SessionCommands::isIdle).toList();
            int removed = 0;
            int firstRefused = -1;
            RejectReason refusal = RejectReason.NONE;
            for (int from = 0; from < idle.size(); from += AT_ONCE) {
                List<RequestOutcome> answers = desk().requestAll(
                                idle.subList(from, Math.min(from + AT_ONCE, idle.size())).stream()
                                        .map(this::removal)
                                        .toList(),
                                this::findOut);
                for (int i = 0; i < answers.size(); i++) {
                    RejectReason reason = answers.get(i).reason();
                    // Since the list, somebody else may have removed a session, or attached it.
                    if (answers.get(i).status() == RequestOutcome.Status.APPLIED
                            || reason == RejectReason.UNKNOWN_SESSION) {
                        removed++;
                    } else if (reason != RejectReason.SESSION_IN_USE && refusal == RejectReason.NONE) {
                        firstRefused = from + i;
                        refusal = reason;
                    }
                }
            }
            int kept = all.size() - removed;
            JsonFields json = new JsonFields().put("removed", removed).put("kept", kept);
            String text = String.format(Locale.ROOT, "sessions removed: %,d, kept: %,d.", removed, kept);
            if (refusal != RejectReason.NONE) {
                return fail(json, refused(idle.get(firstRefused), refusal, text));
            }
            return isJson()
                    ? print(json)
                    : print(text + (kept == 0 ? "" : " Those are in use: see 'tally " + findOut() + "'."));
        }

        private LongSupplier removal(ListedSessionStateDecoder target) {
            OperatorCommand command = new OperatorCommand(REMOVAL);
            command.set("participantId", target.participantId());
            command.set("targetSessionId", target.targetSessionId());
            return () -> desk().session().command(command);
        }

        private CommandFailure refused(ListedSessionStateDecoder target, RejectReason reason, String lead) {
            String why = switch (reason) {
                case SESSION_IN_USE -> "It is in use" + (isIdle(target) ? "." : ": " + state(target) + ".");
                case NOT_AUTHORIZED ->
                    "Only an operator can remove a session that is blocked, has limits, or is another participant's.";
                default -> desk().facts().sentence("CommandRejected", reason);
            };
            return new CommandFailure(reason, lead + " The session " + target.name() + " stays. " + why);
        }

        private String findOut() {
            return "participant sessions" + (participant == null ? "" : " " + participant);
        }
    }
}
