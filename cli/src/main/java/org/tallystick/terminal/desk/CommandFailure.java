package org.tallystick.terminal.desk;

import java.util.Collection;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.console.ExitCodes;

/** Why a command ends without its result: a code for scripts, and a message for people. */
public final class CommandFailure extends RuntimeException {
    /** Exit code: a request was sent, and nobody knows yet whether it was applied. */
    public static final int OUTCOME_UNKNOWN = 3;

    /** Exit code after Ctrl-C, as shells have it. */
    public static final int INTERRUPTED = 130;

    private static final long serialVersionUID = 1;

    private final String code;
    private final int exitCode;
    private transient RefusalNews refusal;

    public CommandFailure(RejectReason reason, String message) {
        this(reason.name(), ExitCodes.FAILED, message);
    }

    CommandFailure(String code, int exitCode, String message) {
        super(message);
        this.code = code;
        this.exitCode = exitCode;
    }

    static CommandFailure of(AccessRefusedException refused) {
        return new CommandFailure(refused.reason(), refused.getMessage());
    }

    static CommandFailure unavailable(String message) {
        return new CommandFailure("UNAVAILABLE", ExitCodes.FAILED, message);
    }

    /** Names the command that finds out, which is given without its first word. */
    public static CommandFailure outcomeUnknown(String why, String findOut, String participant) {
        return new CommandFailure(
                "OUTCOME_UNKNOWN",
                OUTCOME_UNKNOWN,
                why + "\nThe request was sent, and its outcome is unknown. Before you repeat it, see:\n  tally "
                        + findOut + " --as " + participant);
    }

    /** A name that the exchange does not have, with the nearest one that it has. */
    static CommandFailure unknown(RejectReason reason, String what, String name, Collection<String> names) {
        String hint = names.isEmpty() ? "Add one with 'tally " + what + " add'." : "See 'tally " + what + " list'.";
        return new CommandFailure(
                reason, "There is no " + what + " '" + name + "'.\n" + Wording.didYouMean(name, names) + hint);
    }

    /** Adds what a limit, a block or a collar says, which may be null. */
    public CommandFailure with(RefusalNews news) {
        refusal = news;
        return this;
    }

    /** Null unless a limit, a block or a collar refused. */
    JsonFields refusal() {
        return refusal == null ? null : refusal.json();
    }

    public String code() {
        return code;
    }

    public int exitCode() {
        return exitCode;
    }

    public boolean is(RejectReason reason) {
        return code.equals(reason.name());
    }
}
