package org.tallystick.archive.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** Decimals of DuckDB's views in columns of 38 digits; the notional is negative if its sum does not fit. */
record ViewScales(int price, int qty, int notional, int volume, int amount) {
    private static final int DIGITS = 38;

    /** Floating point may find an amount a little below a power of ten that it reaches. */
    private static final double MARGIN = 1 + 1e-9;

    /** What all trades are worth, and the greatest volume of one instrument; an account may be on both sides of a trade. */
    private static final String GREATEST = "SELECT coalesce(max(price_decimals), 0), coalesce(max(qty_decimals), 0),"
            + " coalesce(sum(notional), 0), coalesce(max(volume), 0),"
            + " (SELECT coalesce(max(decimals), 0) FROM assets) FROM ("
            + " SELECT price_decimals, qty_decimals, 0 AS notional, 0 AS volume FROM instruments"
            + " UNION ALL"
            + " SELECT 0, 0, sum(abs(CAST(price_units AS DOUBLE)) * qty_units) / pow(10, price_decimals + qty_decimals),"
            + " 2 * sum(CAST(qty_units AS DOUBLE)) / pow(10, qty_decimals)"
            + " FROM trades JOIN instruments USING (instrument_id) GROUP BY instrument_id, price_decimals, qty_decimals"
            + " UNION ALL"
            + " SELECT 0, 0, 0, sum(CAST(qty_units AS DOUBLE)) / pow(10, qty_decimals)"
            + " FROM orders JOIN instruments USING (instrument_id) GROUP BY instrument_id, qty_decimals) amounts";

    /** The same for all schemas, because a union of decimals with different scales loses digits. */
    static ViewScales read(Connection connection, List<String> schemas) throws SQLException {
        int price = 0;
        int qty = 0;
        int amount = 0;
        double notional = 0;
        double volume = 0;
        for (String schema : schemas) {
            try (Statement statement = connection.createStatement();
                    ResultSet row = statement.executeQuery(
                            GREATEST.replaceAll("\\b(FROM|JOIN) (?=\\w)", "$0" + schema + "."))) {
                if (!row.next()) {
                    throw new SQLException("a query of sums gave no row");
                }
                price = Math.max(price, row.getInt(1));
                qty = Math.max(qty, row.getInt(2));
                notional += row.getDouble(3);
                volume = Math.max(volume, row.getDouble(4));
                amount = Math.max(amount, row.getInt(5));
            }
        }
        return new ViewScales(price, qty, fitting(price + qty, notional), fitting(qty, volume), amount);
    }

    private static int fitting(int wanted, double greatest) {
        int wholeDigits = greatest < 1 ? 0 : (int) Math.log10(greatest * MARGIN) + 1;
        return Math.min(wanted, DIGITS - wholeDigits);
    }

    /** Fills them into the definitions of the views. */
    String fill(String views) {
        return views.replace("${price_scale}", Integer.toString(price))
                .replace("${qty_scale}", Integer.toString(qty))
                .replace("${notional_scale}", Integer.toString(Math.max(0, notional)))
                .replace("${amount_scale}", Integer.toString(amount))
                .replace("${volume_scale}", Integer.toString(volume))
                .replace("${turnover}", notional < 0 ? "DOUBLE" : "DECIMAL(" + DIGITS + ", " + notional + ")");
    }
}
