package org.tallystick.terminal.venue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.StreamSupport;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.console.CommandTree;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.Desks;
import picocli.CommandLine;

/** Runs other {@code tally} commands for a venue, in this process and over shared connections. */
final class OperatorDesk implements AutoCloseable {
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

    /** Runs a command on all shards, and returns its result or throws its failure. */
    JsonNode ask(String command, String... arguments) throws IOException {
        return JSON.readTree(send(command, arguments).orThrow());
    }

    /** Runs a command that adds something. Returns false if the exchange rejected it as a duplicate. */
    boolean add(String command, String... arguments) throws IOException {
        Printed printed = send(command, arguments);
        if (RejectReason.DUPLICATE_ID
                .name()
                .equals(JSON.readTree(printed.out).at("/error/code").asText())) {
            return false;
        }
        printed.orThrow();
        return true;
    }

    /** The rows of a list that have this value in a field. */
    static List<JsonNode> where(Iterable<JsonNode> rows, String field, String value) {
        return StreamSupport.stream(rows.spliterator(), false)
                .filter(row -> row.path(field).asText().equals(value))
                .toList();
    }

    /** Whether a participant or key has exactly these roles, which are separated by commas. */
    static boolean hasRoles(JsonNode row, String roles) {
        Set<String> found = new HashSet<>();
        row.path("roles").forEach(role -> found.add(role.asText()));
        return found.equals(Set.of(roles.split(",")));
    }

    @Override
    public void close() {
        desks.close();
    }
}
