package org.tallystick.archive.store;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import org.tallystick.archive.table.Column;
import org.tallystick.codecs.schema.FieldKind;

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
        String type = switch (column.kind()) {
            case NUMBER, TIME, PRICE, QUANTITY, AMOUNT -> "BIGINT";
            case ID -> "INTEGER";
            case DECIMAL -> "NUMERIC(19, " + FieldKind.DECIMALS + ")";
            case WIDE_AMOUNT, WIDE_QUANTITY -> this == POSTGRES ? "NUMERIC(78, 0)" : "TEXT";
            case FLAG -> "BOOLEAN";
            case WORD, TEXT -> "TEXT";
        };
        return column.isOptional() ? type : type + " NOT NULL";
    }

    /** The statements that create or replace the views and functions: its own, then those about money, which both share. */
    List<String> views() {
        boolean isPostgres = this == POSTGRES;
        String shared = resource("views-money.sql")
                .replace("${try}", isPostgres ? "" : "TRY")
                .replace("${whole}", isPostgres ? "NUMERIC" : "HUGEINT")
                .replace("${tiers}", isPostgres ? POSTGRES_TIERS : DUCKDB_TIERS)
                .replace("${div}", isPostgres ? "div" : "divide");
        String own = resource("views-" + name().toLowerCase(Locale.ROOT) + ".sql");
        return List.of((own + "\n\n" + shared).split("\n\n"));
    }

    private static String resource(String name) {
        try (InputStream in = Dialect.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
