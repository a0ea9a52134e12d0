package org.tallystick.terminal.desk;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import org.tallystick.admin.ShardException;
import org.tallystick.base.Failures;
import org.tallystick.client.ContradictingNodesException;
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
    private static final String UNAVAILABLE = ShardException.UNAVAILABLE;

    private final String code;
    private final int exitCode;
    private transient JsonFields refusal;
    private transient List<String> remedy;

    public CommandFailure(RejectReason reason, String message) {
        this(reason.name(), ExitCodes.FAILED, message);
    }

    public CommandFailure(String code, int exitCode, String message) {
        super(message);
        this.code = code;
        this.exitCode = exitCode;
    }

    static CommandFailure of(AccessRefusedException refused) {
        return new CommandFailure(refused.reason(), refused.getMessage());
    }

    /** Any failure of a command as it is told. */
    static CommandFailure of(Exception failure) {
        if (failure instanceof ContradictingNodesException) {
            return new CommandFailure(
                    "OTHER_HISTORY",
                    ExitCodes.FAILED,
                    failure.getMessage() + ". What was shown may be lost: run the command again.");
        }
        if (failure instanceof ShardException rule) {
            return new CommandFailure(rule.code(), ExitCodes.FAILED, rule.getMessage());
        }
        return failure instanceof CommandFailure known
                ? known
                : new CommandFailure("FAILED", ExitCodes.FAILED, Failures.messageOf(failure));
    }

    /** The same failure in other words. */
    public CommandFailure saying(String message) {
        CommandFailure other = new CommandFailure(code, exitCode, message);
        other.refusal = refusal;
        other.remedy = remedy;
        return other;
    }

    static CommandFailure unavailable(IllegalStateException cause) {
        return unavailable(cause.getMessage());
    }

    static CommandFailure unavailable(String message) {
        return new CommandFailure(UNAVAILABLE, ExitCodes.FAILED, message);
    }

    /** Names the command that finds out, which is given without its first word. */
    public static CommandFailure outcomeUnknown(String why, String findOut, String participant) {
        return new CommandFailure(
                ShardException.OUTCOME_UNKNOWN,
                OUTCOME_UNKNOWN,
                why + "\nThe request was sent, and its outcome is unknown. Before you repeat it, see:\n  tally "
                        + findOut + " --as " + participant);
    }

    /** A name that the exchange does not have, with the nearest one that it has. */
    static CommandFailure unknown(RejectReason reason, String what, String name, Collection<String> names) {
        boolean isAsset = reason == RejectReason.UNKNOWN_ASSET;
        String hint = names.isEmpty()
                ? "Add one with 'tally " + (isAsset ? "money asset" : what + " add") + "'."
                : "See 'tally " + (isAsset ? "money assets" : what + " list") + "'.";
        return new CommandFailure(
                reason, "There is no " + what + " '" + name + "'.\n" + Wording.didYouMean(name, names) + hint);
    }

    /** Adds what a limit, a block, a collar or the check of money says, which may be null. */
    public CommandFailure with(RejectionNotice news) {
        refusal = news == null ? null : news.json();
        return this;
    }

    /** Adds the field that is to blame, and the most that it may be, the step that it is off or what it must exceed. */
    public CommandFailure bounded(String field, String bound) {
        refusal = new JsonFields().put("field", field).put("bound", bound);
        return this;
    }

    /** Adds the words of a command, without the first. It is shown after the message, ready to be pasted. */
    public CommandFailure remediedBy(String... words) {
        remedy = List.of(words);
        return this;
    }

    /** Those words, or null. */
    List<String> remedy() {
        return remedy;
    }

    /** The figures of the refusal, or null. */
    JsonFields refusal() {
        return refusal;
    }

    public String code() {
        return code;
    }

    public int exitCode() {
        return exitCode;
    }

    /** Whether something that the command needs did not answer. */
    public boolean isUnavailable() {
        return UNAVAILABLE.equals(code);
    }

    public boolean is(RejectReason reason) {
        return code.equals(reason.name());
    }

    static CommandFailure sessionRejected(RejectReason reason, String participant, Supplier<List<String>> known) {
        String text = "The exchange rejected a session of " + participant + ": " + reason + ".";
        return switch (reason) {
            case NO_GENESIS ->
                new CommandFailure(reason, "The exchange is empty. Begin with 'tally instrument add ABC'.");
            case BOUND_REACHED ->
                new CommandFailure(
                        reason, text + " An operator finds the unused ones with 'tally participant sessions'.");
            case UNKNOWN_PARTICIPANT -> unknown(reason, "participant", participant, known.get());
            default -> new CommandFailure(reason, text);
        };
    }

    /** The obstacle is why a market feed waits, or null. */
    static CommandFailure timedOut(Duration timeout, String obstacle) {
        String within = " within " + timeout.toSeconds() + " s";
        return unavailable(
                obstacle == null
                        ? "The exchange did not answer" + within + ". See 'tally cluster status'."
                        : "No market data" + within + ": " + obstacle
                                + ". An operator starts one with 'tally feed'; --feed names its address.");
    }
}
