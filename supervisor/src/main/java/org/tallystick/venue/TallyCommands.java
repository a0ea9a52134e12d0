package org.tallystick.venue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.StreamSupport;

/** The {@code tally} commands that a supervisor starts as processes, or runs as the venue's operator. */
public interface TallyCommands extends AutoCloseable {
    /** The class that runs a command in a new process. */
    String mainClass();

    /** The operator's key file, which a host need not have. */
    Path operatorKey();

    /** Throws the first mistake of a venue file, including options that a part's command would reject. */
    void checkFile(Venue venue) throws IOException;

    /** Runs a command on all shards, and returns its result or throws its failure. */
    JsonNode ask(String command, String... arguments) throws IOException;

    /** Runs a command that adds something. Returns false if the exchange rejected it as a duplicate. */
    boolean add(String command, String... arguments) throws IOException;

    /** Closes the connections to the exchange. */
    @Override
    void close();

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
}
