package org.tallystick.archive.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.tallystick.archive.table.ExportTable;

/**
 * The definitions that merge the tables, views and functions of all shards, each with the column {@code shard} first.
 */
final class UnionViews {
    private static final Pattern VIEW = Pattern.compile("CREATE OR REPLACE VIEW (\\w+)");
    private static final Pattern MACRO = Pattern.compile("CREATE OR REPLACE MACRO (\\w+)\\(seconds\\) AS TABLE");
    private static final Pattern ANY_MACRO = Pattern.compile("CREATE OR REPLACE MACRO (\\w+)");
    private static final Pattern FUNCTION = Pattern.compile(
            "CREATE OR REPLACE FUNCTION (\\w+)\\(seconds BIGINT\\) RETURNS TABLE \\((.*?)\\)\\s+LANGUAGE",
            Pattern.DOTALL);

    private UnionViews() {}

    /** The views of the shards exist already.  */
    static List<String> of(RowStore whole, List<Integer> shards) throws SQLException {
        List<String> definitions = new ArrayList<>();
        for (String name : relations(whole.dialect())) {
            String columns = columns(whole, whole.schemaOf(shards.get(0)) + "." + name);
            definitions.add("CREATE OR REPLACE VIEW " + name + " AS " + union(whole, shards, columns, name));
        }
        for (String definition : whole.dialect().views()) {
            Matcher macro = MACRO.matcher(definition);
            Matcher function = FUNCTION.matcher(definition);
            if (macro.find()) {
                definitions.add(macro.group() + " " + union(whole, shards, "*", macro.group(1) + "(seconds)"));
            } else if (function.find()) {
                definitions.add("CREATE OR REPLACE FUNCTION " + function.group(1)
                        + "(seconds BIGINT) RETURNS TABLE (shard INTEGER, "
                        + function.group(2) + ") LANGUAGE sql STABLE BEGIN ATOMIC "
                        + union(whole, shards, "*", function.group(1) + "(seconds)") + "; END");
            }
        }
        return definitions;
    }

    /** DuckDB looks for the tables and macros in a macro where it is called. So the macro of a shard must name its schema. */
    static String inSchema(String definition, String schema) {
        if (!ANY_MACRO.matcher(definition).find()) {
            return definition;
        }
        String macros = Dialect.DUCKDB.views().stream()
                .map(ANY_MACRO::matcher)
                .filter(Matcher::find)
                .map(macro -> macro.group(1))
                .collect(Collectors.joining("|"));
        return definition
                .replaceAll(
                        "\\b(FROM|JOIN) (" + String.join("|", relations(Dialect.DUCKDB)) + ")\\b",
                        "$1 " + schema + ".$2")
                .replaceAll("\\b(" + macros + ")\\(", schema + ".$1(");
    }

    /** The names of all tables and views. */
    static List<String> relations(Dialect dialect) {
        List<String> names = new ArrayList<>(List.of(StoreTables.CHECKPOINT));
        Arrays.stream(ExportTable.values()).map(ExportTable::tableName).forEach(names::add);
        dialect.views().stream().map(VIEW::matcher).filter(Matcher::find).forEach(view -> names.add(view.group(1)));
        return names;
    }

    /** By name, since a migration appends columns. The genesis has a column {@code shard} of its own, which says the same. */
    private static String columns(RowStore whole, String relation) throws SQLException {
        StringJoiner names = new StringJoiner(", ");
        try (Statement statement = whole.connection().createStatement();
                ResultSet none = statement.executeQuery("SELECT * FROM " + relation + " LIMIT 0")) {
            for (int i = 1; i <= none.getMetaData().getColumnCount(); i++) {
                String name = none.getMetaData().getColumnName(i);
                if (!"shard".equals(name)) {
                    names.add('"' + name + '"');
                }
            }
        }
        return names.toString();
    }

    private static String union(RowStore whole, List<Integer> shards, String columns, String source) {
        return shards.stream()
                .map(shard ->
                        "SELECT " + shard + " AS shard, " + columns + " FROM " + whole.schemaOf(shard) + "." + source)
                .collect(Collectors.joining(" UNION ALL "));
    }
}
