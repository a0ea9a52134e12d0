package org.tallystick.terminal.venue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.console.CommandTree;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.Desks;
import org.tallystick.venue.TallyCommands;
import org.tallystick.venue.Venue;
import picocli.CommandLine;

/** Runs other {@code tally} commands for a venue, in this process and over shared connections. */
final class OperatorDesk implements TallyCommands {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final CommandTree commands;
    private final Path folder;
    private final Path key;
    private final Desks desks = new Desks();

    private record Printed(int exitCode, String out, String err) {
        String orThrow() {
            if (exitCode != ExitCodes.DONE) {
                throw new IllegalStateException(
                        err.strip().replaceFirst("^tally: ", "").replaceFirst("\\RSee '.*$", ""));
            }
            return out;
        }
    }

    OperatorDesk(CommandTree commands, Path folder, Path key) {
        this.commands = commands;
        this.folder = folder;
        this.key = key;
    }

    /** Runs a command that needs no key, and throws its failure. */
    static void run(CommandTree commands, String... words) {
        execute(commands, null, List.of(words)).orThrow();
    }

    private static Printed execute(CommandTree commands, Desks desks, List<String> line) {
        List<String> words = new ArrayList<>(line);
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        CommandLine command = commands.take(words)
                .setExpandAtFiles(false)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF));
        if (command.getCommand() instanceof DeskCommand desk) {
            desk.within(desks, null);
        }
        return new Printed(command.execute(words.toArray(String[]::new)), out.toString(), err.toString());
    }

    private Printed send(String command, String... arguments) {
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        words.addAll(List.of("--json", "--timeout=30", "--cluster=" + folder, "--key=" + key));
        words.addAll(List.of(arguments));
        return execute(commands, desks, words);
    }

    @Override
    public String mainClass() {
        return commands.mainClass();
    }

    @Override
    public Path operatorKey() {
        return key;
    }

    @Override
    public void checkFile(Venue venue) throws IOException {
        new ValueChecks(venue, commands).checkFile();
    }

    @Override
    public JsonNode ask(String command, String... arguments) throws IOException {
        return JSON.readTree(send(command, arguments).orThrow());
    }

    @Override
    public boolean add(String command, String... arguments) throws IOException {
        Printed printed = send(command, arguments);
        if (RejectReason.DUPLICATE_ID
                .name()
                .equals(JSON.readTree(printed.out).at("/error/code").asText())) {
            return false;
        }
        printed.orThrow();
        return true;
    }

    @Override
    public void close() {
        desks.close();
    }
}
