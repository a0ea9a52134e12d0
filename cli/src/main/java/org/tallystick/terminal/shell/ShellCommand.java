package org.tallystick.terminal.shell;

import java.io.BufferedReader;
import java.io.IOError;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.tallystick.base.Failures;
import org.tallystick.base.OwnerOnly;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.TallyCommand;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.view.LiveScreen;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** {@code tally shell}. */
@Command(
        name = "shell",
        abbreviateSynopsis = true,
        description = {
            "Takes the trading commands at a prompt, with history and completion.",
            "It keeps its connection, and reports the fills of its orders as they come.",
            "From a pipe or file it runs a script, one command per line, up to the first failure."
        },
        exitCodeList = {
            "0:done",
            "1:the cluster is unavailable; a script ends with the code of its first failed command"
        },
        footer = {"  tally shell --as ALICE", "  echo 'buy 100 ABC at 10.05' | tally shell --json"})
public final class ShellCommand extends TallyCommand {
    @Option(names = "--json", description = "All commands answer in JSON.")
    private boolean isJson;

    @Option(names = "--keep-going", description = "A script continues after a failure.")
    private boolean keepsGoing;

    @Option(names = "--history", paramLabel = "FILE", description = "Default: .tally_history in your home folder.")
    private Path history;

    @Mixin
    private ConnectionOptions connection;

    @Override
    public Integer call() throws Exception {
        Map<String, String> defaults = new HashMap<>();
        for (OptionSpec option : spec().mixins().get("connection").options()) {
            option.originalStringValues().forEach(value -> defaults.put(option.longestName(), value));
        }
        try (Terminal terminal = LiveScreen.systemTerminal();
                TradingShell shell = new TradingShell(commands(), defaults, isJson, terminal, out(), err())) {
            // At the end of the process this thread may be reading, so the shell is closed for it.
            return untilCtrlC(
                    shell::close,
                    Duration.ZERO,
                    () -> terminal == null
                            ? shell.runScript(
                                    new BufferedReader(new ScriptReader(
                                            new InputStreamReader(System.in, Charset.defaultCharset()))),
                                    keepsGoing)
                            : prompt(shell, terminal));
        }
    }

    private int prompt(TradingShell shell, Terminal terminal) {
        terminal.handle(Terminal.Signal.INT, signal -> shell.interrupt());
        if (!connection.isSharded()) {
            connection.builder();
        }
        shell.actAs(connection.named());
        LineReader reader = LineReaderBuilder.builder()
                .terminal(terminal)
                .appName(TallyCommand.NAME)
                .completer(new ShellCompleter(shell))
                .variable(LineReader.HISTORY_FILE, historyFile())
                .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                .option(LineReader.Option.CASE_INSENSITIVE, true)
                .option(LineReader.Option.INSERT_TAB, false)
                .build();
        shell.tellNewsTo(reader::printAbove);
        say("Tab completes, 'help' lists the commands, Ctrl-D exits. Your orders stay.");
        while (!shell.hasEnded()) {
            try {
                // A percent sign begins a code in a prompt.
                if (shell.runScript(reader.readLine(shell.participant().replace("%", "%%") + "> "))
                        == CommandFailure.INTERRUPTED) {
                    say("");
                }
            } catch (UserInterruptException e) {
                // Ctrl-C discards the line.
            } catch (EndOfFileException | IOError e) {
                break;
            }
        }
        return ExitCodes.DONE;
    }

    /** Orders are private, so a new file is for its owner alone. Null where there can be none. */
    private Path historyFile() {
        Path file = history != null
                ? history
                : Path.of(System.getenv().getOrDefault("HOME", System.getProperty("user.home")), ".tally_history");
        try {
            OwnerOnly.claimFile(file);
        } catch (IOException | UnsupportedOperationException e) {
            warn("the history is not saved: " + Failures.messageOf(e));
        }
        return Files.isRegularFile(file) && Files.isWritable(file) ? file : null;
    }
}
