package org.tallystick.terminal.cluster;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.tallystick.terminal.console.CommandTree;
import org.tallystick.terminal.console.ExitCodes;

/** The part of a status that names the instruments that lack a protection. Only the leader's lists have them. */
public final class ProtectionStatus {
    /** The command that prints the same table. */
    static final String COMMAND = "instrument protections --missing";

    private ProtectionStatus() {}

    /**
     * Returns the lines of the table, or none if every instrument is protected.
     *
     * @param connection the options that name the exchange and the key
     * @param warnings   receives the reason if the exchange cannot be asked
     */
    public static List<String> lines(CommandTree commands, List<String> connection, Consumer<String> warnings) {
        List<String> words = new ArrayList<>(List.of(COMMAND.split(" ")));
        words.add("--timeout=5");
        words.addAll(connection);
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = commands.take(words)
                .setExpandAtFiles(false)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(words.toArray(String[]::new));
        if (exitCode != ExitCodes.DONE) {
            warnings.accept("the protection of the instruments was not checked: "
                    + err.toString().lines().findFirst().orElse("").replaceFirst("^tally: ", ""));
        }
        // A table has a heading and rows. A single line says that nothing is missing.
        List<String> lines = out.toString().lines().toList();
        return lines.size() > 1 ? lines : List.of();
    }
}
