package org.tallystick.archive.store;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.archive.table.Column;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.internal.Resources;

/** How the SQL of the databases differs. */
public enum Dialect {
    /** DuckDB computes timestamps from the nanoseconds when they are read. */
    DUCKDB("//", "epoch_us(%s)"),
    POSTGRES("/", "CAST(extract(epoch FROM %s) * 1000000 AS BIGINT)");

    private static final String POSTGRES_TIERS =
            "json_to_recordset(CAST(m.tiers AS JSON)) AS t (from_value_units BIGINT, initial_ppm INTEGER, maintenance_ppm INTEGER)";
    private static final String DUCKDB_TIERS = """
            (SELECT unnest(from_json(m.tiers,
                '[{"from_value_units": "BIGINT", "initial_ppm": "INTEGER", "maintenance_ppm": "INTEGER"}]'), recursive := true)) t""";

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{(\\w+) ?([^}]*)}");

    private final String division;
    private final String micros;

    Dialect(String division, String micros) {
        this.division = division;
        this.micros = micros;
    }

    /** The whole quotient of two numbers that are not negative. */
    public String quotient(String dividend, String divisor) {
        return dividend + " " + division + " " + divisor;
    }

    /** A timestamp as microseconds since the epoch. */
    public String micros(String timestamp) {
        return String.format(micros, timestamp);
    }

    String timestamp(Column time) {
        return time.timestampName() + " TIMESTAMPTZ "
                + (this == POSTGRES
                        ? "NOT NULL"
                        : "GENERATED ALWAYS AS (make_timestamptz(" + time.name() + " // 1000)) VIRTUAL");
    }

    String type(Column column) {
        return column.isOptional() ? valueType(column) : valueType(column) + " NOT NULL";
    }

    String valueType(Column column) {
        return switch (column.kind()) {
            case NUMBER, TIME, PRICE, QUANTITY, AMOUNT -> "BIGINT";
            case ID -> "INTEGER";
            case DECIMAL -> "NUMERIC(19, " + FieldKind.DECIMALS + ")";
            case WIDE_AMOUNT, WIDE_QUANTITY -> this == POSTGRES ? "NUMERIC(78, 0)" : "TEXT";
            case FLAG -> "BOOLEAN";
            case WORD, TEXT -> "TEXT";
        };
    }

    /**
     * The statements that create or replace the views and functions, each after those that it uses. In shared files, a line that
     * begins with {@code duckdb:} or {@code postgres:} is for that dialect alone.
     */
    List<String> views() {
        String own = name().toLowerCase(Locale.ROOT);
        String all = Stream.of("names", own, "trading", "money")
                .map(part ->
                        Resources.text(Dialect.class, "views-" + part + ".sql").strip())
                .collect(Collectors.joining("\n\n"))
                .replaceAll("\n" + own + ":", "\n")
                .replaceAll("\n(duckdb|postgres):.*", "");
        return List.of(PLACEHOLDER
                .matcher(all)
                .replaceAll(
                        found -> Matcher.quoteReplacement(sqlOf(found.group(1)).formatted(found.group(2))))
                .split("\n\n"));
    }

    /** What a placeholder stands for; {@code %s} is its argument. Any other is left to {@link ViewScales}. */
    private String sqlOf(String placeholder) {
        return switch (placeholder) {
            case "units" -> either("instrument_factors", "instrument_units");
            case "price" -> either("CAST(%s AS DECIMAL(38, 0)) * i.price_factor", "%s * i.price_unit");
            case "qty" -> either("CAST(%s AS DECIMAL(38, 0)) * i.qty_factor", "%s * i.qty_unit");
            case "volume" ->
                either("CAST(rounded(%s, i.volume_divisor) AS DECIMAL(38, 0)) * i.volume_factor", "%s * i.qty_unit");
            case "timestamp" ->
                either("make_timestamptz(%s // 1000)", "TIMESTAMPTZ 'epoch' + %s / 1000 * INTERVAL '1 microsecond'");
            case "first" -> either("arg_min(%s, seq)", "(array_agg(%s ORDER BY seq))[1]");
            case "last" -> either("arg_max(%s, seq)", "(array_agg(%s ORDER BY seq DESC))[1]");
            case "try" -> either("TRY", "");
            case "whole" -> either("HUGEINT", "NUMERIC");
            case "div" -> either("divide", "div");
            case "tiers" -> either(DUCKDB_TIERS, POSTGRES_TIERS);
            default -> "${" + placeholder + "}";
        };
    }

    private String either(String duckdb, String postgres) {
        return this == DUCKDB ? duckdb : postgres;
    }
}
