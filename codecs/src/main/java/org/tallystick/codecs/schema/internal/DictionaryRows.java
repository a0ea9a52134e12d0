package org.tallystick.codecs.schema.internal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text of the data dictionary. It is read without the schemas, which take much longer. */
public final class DictionaryRows {
    public static final String FILE = "/sbe/dictionary.txt";
    public static final String FIELD = "field";
    public static final String COMMAND = "command";
    public static final List<Map<String, String>> ROWS = readRows();

    private static final String PARAMETER = "parameter";
    private static final Map<String, Map<String, String>> PARAMETERS = ROWS.stream()
            .filter(row -> row.containsKey(PARAMETER))
            .collect(Collectors.toMap(row -> row.get(PARAMETER), row -> row));

    private DictionaryRows() {}

    /** {@return the message of each operator command by its words in the terminal, in the order of the table} */
    public static Map<String, String> terminalCommands() {
        Map<String, String> messages = new LinkedHashMap<>();
        for (Map<String, String> row : ROWS) {
            if (row.containsKey(COMMAND) && row.containsKey("description") && row.containsKey("terminal")) {
                messages.put(row.get("terminal"), row.get(COMMAND));
            }
        }
        return messages;
    }

    public static Map<String, String> parameter(String name) {
        return PARAMETERS.getOrDefault(name, Map.of());
    }

    /** Each row by the headings of its section. A cell with a dash is left out. */
    private static List<Map<String, String>> readRows() {
        List<Map<String, String>> rows = new ArrayList<>();
        String[] headings = {};
        for (String line : Resources.text(DictionaryRows.class, FILE).lines().toList()) {
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            String[] cells = Stream.of(line.split("\\|")).map(String::strip).toArray(String[]::new);
            if (List.of(FIELD, COMMAND, PARAMETER).contains(cells[0])) {
                headings = cells;
            } else {
                rows.add(toRow(headings, cells));
            }
        }
        return List.copyOf(rows);
    }

    private static Map<String, String> toRow(String[] headings, String[] cells) {
        if (cells.length != headings.length) {
            throw new IllegalStateException(FILE + ": " + cells[0] + " needs " + headings.length + " cells");
        }
        Map<String, String> row = new HashMap<>();
        for (int i = 0; i < cells.length; i++) {
            if (!"-".equals(cells[i])) {
                row.put(headings[i], cells[i]);
            }
        }
        return row;
    }
}
