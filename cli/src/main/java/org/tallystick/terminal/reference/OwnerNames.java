package org.tallystick.terminal.reference;

import java.util.HashMap;
import java.util.Map;
import org.tallystick.client.protection.Owner;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.entry.ListedSessionStateDecoder;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.Scope;
import org.tallystick.terminal.desk.DeskDirectory;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ShardScope;
import org.tallystick.terminal.desk.TerminalSession;
import org.tallystick.terminal.desk.Wording;
import picocli.CommandLine.Option;

/** The names of the participants, accounts and sessions that limits and blocks belong to. Each list is asked for once. */
final class OwnerNames {
    private final TerminalSession desk;
    private final Map<Integer, String> participants = new HashMap<>();
    private final Map<Integer, String> sessions = new HashMap<>();

    /** The options that narrow a participant to one of its accounts or sessions. */
    static final class Part {
        @Option(
                names = "--account",
                paramLabel = DictionaryCommand.ANY_ACCOUNT,
                description = "Only this account of the participant, by its name.")
        private String account;

        @Option(
                names = "--session",
                paramLabel = "SESSION",
                description = "Only this session of the participant, by its name or number.")
        private String session;

        void check() {
            Wording.require(account == null || session == null, "--account and --session are mutually exclusive");
        }

        ShardScope scope() {
            return ShardScope.changeOfSession(session);
        }

        Owner of(DeskDirectory directory, NameDirectory.Participant firm) {
            return new Owner(
                    firm.id(),
                    account == null
                            ? Owner.NO_ID
                            : directory.account(firm, account).id(),
                    session == null
                            ? Owner.NO_ID
                            : directory.session(firm, session).targetSessionId());
        }
    }

    OwnerNames(TerminalSession desk) {
        this.desk = desk;
        desk.directory().participants().forEach(firm -> participants.put(firm.id(), firm.name()));
    }

    /** {@code ALICE}, {@code ALICE account hedge} or {@code ALICE session desk}. */
    String text(Owner owner) {
        String participant = participants.get(owner.participantId());
        return switch (owner.scope()) {
            case ACCOUNT -> participant + " account " + account(owner);
            case SESSION -> participant + " session " + session(owner);
            default -> participant;
        };
    }

    JsonFields json(Owner owner) {
        return new JsonFields()
                .put("participant", participants.get(owner.participantId()))
                .put("account", owner.scope() == Scope.ACCOUNT ? account(owner) : null)
                .put("session", owner.scope() == Scope.SESSION ? session(owner) : null);
    }

    private String account(Owner owner) {
        return desk.directory().account(owner.accountId()).label();
    }

    private String session(Owner owner) {
        if (sessions.isEmpty()) {
            desk.list(ListKind.SESSIONS, ListedSessionStateDecoder::new)
                    .forEach(each -> sessions.put(each.targetSessionId(), each.name()));
        }
        return sessions.getOrDefault(owner.sessionId(), Integer.toString(owner.sessionId()));
    }
}
