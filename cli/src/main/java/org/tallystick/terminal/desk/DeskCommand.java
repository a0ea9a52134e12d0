package org.tallystick.terminal.desk;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jline.terminal.Terminal;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Failures;
import org.tallystick.terminal.console.TallyCommand;
import org.tallystick.terminal.console.TextTable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** A command that speaks to an exchange, alone or in a shell, and answers in text or in JSON. */
@Command(
        abbreviateSynopsis = true,
        exitCodeList = {
            "0:done",
            "1:refused, not found, or the cluster is not there",
            "2:wrong usage",
            "3:a request was sent and not answered: its outcome is unknown",
            "130:ended by Ctrl-C"
        })
public abstract class DeskCommand extends TallyCommand {
    /** The code of wrong usage in JSON. */
    public static final String USAGE = "WRONG_USAGE";

    @Option(names = "--json", description = "Answer in JSON, errors too.")
    private boolean isJson;

    @Mixin
    private ConnectionOptions connection;

    private Desks desks;
    private TerminalSession desk;
    private Terminal terminal;
    private boolean isInShell;

    /** Does the job. An {@link IllegalArgumentException} is wrong usage. */
    protected abstract int run() throws IOException;

    /** Lets the command use the connections of a shell, and its terminal, which is null in a script. */
    public final void within(Desks shared, Terminal shellTerminal) {
        desks = shared;
        isInShell = true;
        terminal = shellTerminal;
    }

    @Override
    public final Integer call() throws Exception {
        desk = null;
        if (desks != null) {
            return answer();
        }
        Desks own = new Desks();
        desks = own;
        return untilCtrlC(own::interrupt, Duration.ofSeconds(5), () -> {
            try (own) {
                return answer();
            } finally {
                desks = null;
            }
        });
    }

    private int answer() {
        try {
            return run();
        } catch (ParameterException e) {
            throw e;
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec().commandLine(), e.getMessage(), e);
        } catch (CommandFailure e) {
            return e.exitCode() == CommandFailure.INTERRUPTED ? e.exitCode() : fail(new JsonFields(), e);
        } catch (ContradictingNodesException e) {
            // A shell must not go on with the names and numbers that it has learnt.
            desks.close();
            return fail(
                    new JsonFields(),
                    new CommandFailure(
                            "OTHER_HISTORY",
                            ExitCodes.FAILED,
                            e.getMessage() + ". What was shown may be lost: run the command again."));
        } catch (IOException | RuntimeException e) {
            return fail(new JsonFields(), new CommandFailure("FAILED", ExitCodes.FAILED, Failures.messageOf(e)));
        }
    }

    @Override
    protected final void onWrongUsage(String problem, String[] arguments) {
        // The parser may have stopped before the option.
        if (List.of(arguments).contains("--json")) {
            print(new JsonFields().error(USAGE, problem));
        }
    }

    /** Tells a failure on standard error, and in JSON beside the given fields. */
    protected final int fail(JsonFields fields, CommandFailure failure) {
        if (isJson) {
            print(fields.optional("refusal", failure.refusal()).error(failure.code(), failure.getMessage()));
        }
        String text = "tally: " + failure.getMessage();
        (Wording.isTerminal() ? Wording.wrapped(text) : List.of(text)).forEach(err()::println);
        err().flush();
        return failure.exitCode();
    }

    /** Connects when it is first asked for, so that wrong usage is told at once. */
    protected final TerminalSession desk() {
        if (desk == null) {
            desk = desks.of(connection, givesGenesis());
        }
        return desk;
    }

    /** Whether the command begins an empty exchange. A question does not: a flow may want to begin it. */
    protected boolean givesGenesis() {
        return false;
    }

    protected final DeskDirectory directory() {
        return desk().directory();
    }

    /** A list, which is empty where the exchange has no genesis. */
    protected static <T> List<T> orNone(Supplier<List<T>> list) {
        try {
            return list.get();
        } catch (CommandFailure e) {
            if (e.is(RejectReason.NO_GENESIS)) {
                return List.of();
            }
            throw e;
        }
    }

    protected final ConnectionOptions connection() {
        return connection;
    }

    protected final Desks desks() {
        return desks;
    }

    /** The terminal of the shell that runs this command, or null. */
    protected final Terminal shellTerminal() {
        return terminal;
    }

    /** Whether a shell runs this command, and so reads standard input itself. */
    protected final boolean isInShell() {
        return isInShell;
    }

    protected final boolean isJson() {
        return isJson;
    }

    protected final int print(JsonFields fields) {
        say("%s", fields);
        return ExitCodes.DONE;
    }

    /** Prints sentences. */
    protected final int print(String text) {
        sayAll(Wording.wrapped(text));
        return ExitCodes.DONE;
    }

    /** Prints a table whose named columns begin at the left, or a sentence where it has no rows. */
    protected final int print(TextTable table, String none, String... left) {
        sayAll(table.isEmpty() ? List.of(none) : table.lines(left));
        return ExitCodes.DONE;
    }

    /** Whether the reader of the output has gone, as {@code head} does. */
    protected final boolean isUnread() {
        return out().checkError() || System.out.checkError();
    }

    /** Checks a text for a field of a message, which would cut it or change its characters. */
    protected final void checkText(String what, String text, int most) {
        check(
                text.matches("[ -~]{0," + most + "}"),
                what + " '" + text + "': expected at most " + most + " printable ASCII characters");
    }

    protected final void checkName(String what, String name) {
        check(
                name.matches("[!-~]{1," + MessageLimits.MAX_NAME_LENGTH + "}"),
                "'" + name + "' is no " + what + ": expected 1 to " + MessageLimits.MAX_NAME_LENGTH
                        + " printable ASCII characters without blanks");
    }
}
